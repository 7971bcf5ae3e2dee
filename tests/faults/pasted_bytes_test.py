#!/usr/bin/env python3
"""`bscope decode` with bytes as people paste them. data/pasted/notations has one Produce request in each notation."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, command

DATA = Path(__file__).parent / "data" / "pasted"
PRODUCE = (DATA / "notations" / "plain.txt").read_text().strip()


def text(name):
    return (DATA / name).read_text().strip()


def identify(*arguments):
    return json.loads(bscope("decode", *arguments, "--format", "json").stdout)


def names(found):
    return [(candidate["name"], candidate["version"], candidate["framing"]) for candidate in found["candidates"]]


class Notations(unittest.TestCase):
    def test_every_notation_gives_the_same_request_from_a_file_and_from_an_argument(self):
        for path in sorted((DATA / "notations").iterdir()):
            if path.stem in ("od-x", "hexdump-plain"):
                continue
            for arguments in (("--file", path), (path.read_text().rstrip("\n"),)):
                with self.subTest(path.name, how=arguments[0][:6]):
                    found = identify(*arguments)
                    is_cut, is_packet = path.stem.endswith("-cut"), path.stem in ("tcpdump-X", "ws-whole-packet")
                    self.assertEqual(found["hex"][-len(PRODUCE) :], PRODUCE[:100] if is_cut else PRODUCE)
                    self.assertEqual(found["truncated"], is_cut)
                    self.assertEqual(names(found)[0], ("ProduceRequest", 3, "packet" if is_packet else "frame"))

    def test_byte_swapped_words_are_refused(self):
        result = bscope("decode", "--file", DATA / "notations" / "od-x.txt")
        self.assertEqual(result.returncode, 2)
        self.assertIn("byte order", result.stderr)

    def test_standard_input_may_be_binary(self):
        result = subprocess.run(command("decode"), input=bytes.fromhex(PRODUCE), capture_output=True, check=True)
        self.assertIn(b"Notation: binary, 193 bytes\nIdentified: ProduceRequest v3\n", result.stdout)

    def test_a_decimal_list_is_not_read_as_hex_and_the_other_reading_is_named(self):
        result = bscope("decode", "SyncGroupResponse", "--version", 1, text("decimal-list.txt"), "--format", "json")
        self.assertEqual(json.loads(result.stdout)["json"]["errorCode"], 27)
        self.assertIn("read as decimal list, 11 bytes", result.stderr)
        self.assertIn("also decodes as hex list", result.stderr)

    def test_a_named_frame_may_be_a_dump_or_a_text_file(self):
        for arguments in (
            ("--hex", "--file", DATA / "wireshark-offsets.txt"),
            (text("spaced-hex.txt"),),
            ("--file", DATA / "spaced-hex.txt"),
        ):
            found = identify("--frame", *arguments)
            self.assertEqual((found["ok"], found["name"], found["version"]), (True, "HeartbeatRequest", 1))

    def test_a_binary_file_that_is_also_text_stays_binary_if_it_decodes(self):
        with tempfile.NamedTemporaryFile() as file:
            file.write(b"12")
            file.flush()
            found = identify("HeartbeatResponse", "--version", 0, "--file", file.name)
        self.assertEqual(found["json"]["errorCode"], 0x3132)


class Identification(unittest.TestCase):
    def test_a_response_is_a_guess(self):
        found = identify(text("response-frame.hex"))
        self.assertEqual(names(found)[0], ("MetadataResponse", 1, "frame"))
        self.assertTrue(found["candidates"][0]["guess"])

    def test_framings(self):
        self.assertEqual(names(identify(text("no-size-prefix.hex")))[0], ("HeartbeatRequest", 1, "header"))
        self.assertEqual(names(identify(text("version-prefix-offset-value.hex")))[0], ("OffsetCommitValue", 4, "versioned"))
        self.assertEqual(names(identify(PRODUCE[100:]))[0], ("RecordSet", 0, "records"))
        self.assertEqual(
            names(identify(text("two-frames.hex"))), [("ApiVersionsRequest", 0, "frame"), ("HeartbeatRequest", 1, "frame")]
        )

    def test_a_response_after_its_request_is_no_guess(self):
        response = identify(text("spaced-hex.txt"), "0000000a 00000004 00000000 001b")["candidates"][1]
        self.assertEqual((response["name"], response["version"], response["guess"]), ("HeartbeatResponse", 1, False))

    def test_other_protocols_are_named(self):
        for data, name in (
            (text("tls-alert.hex"), "TLS alert (handshake_failure)"),
            (b"HTTP/1.1 400 Bad".hex(), "HTTP response"),
            ("6082021106092a864886f712010202", "GSSAPI"),
        ):
            self.assertIn(name, identify(data)["notKafka"])
            self.assertEqual(bscope("decode", data).returncode, 1)

    def test_a_version_prefix_needs_no_version(self):
        found = identify("OffsetCommitValue", "--hex", "--file", DATA / "version-prefix-offset-value.hex")
        self.assertEqual(found["json"]["offset"], 4711)

    def test_an_assignment_without_a_protocol_type_is_marked_as_assumed(self):
        result = bscope("decode", "SyncGroupResponse", "--version", 1, text("sync-response-assignment.hex"))
        self.assertIn("orders", result.stdout)
        self.assertIn('assumed protocol type "consumer"', result.stderr)

    def test_a_producer_batch_is_not_called_compacted(self):
        output = bscope("decode", text("produce-last-offset-delta.hex")).stdout
        self.assertIn("lastOffsetDelta 1 disagrees with the record count 1", output)
        self.assertNotIn("compaction", output)


class Hints(unittest.TestCase):
    def test_a_failed_decode_says_what_would_fit(self):
        for arguments, data, hint in (
            (("SyncGroupResponse", "--version", 0), text("response-no-size-prefix.hex"), "response header (correlation id 9"),
            (("FetchResponse", "--version", 1), text("wrong-version.hex"), "fits v0"),
            (
                ("ApiVersionsResponse", "--frame", "--version", 4),
                text("tag-buffer-missing.hex"),
                "the body ends with tagged fields",
            ),
            (("ApiVersionsResponse", "--version", 3), text("apiversions-fallback-body.hex"), "v0 fallback"),
            (("OffsetCommitValue", "--version", 4), text("version-prefix-offset-value.hex"), "its int16 version"),
            (("HeartbeatResponse", "--frame", "--version", 4), "0000000b 00000001 00000000 001b 00", "Insert 00 at byte 8"),
            (("--frame",), text("tls-alert.hex"), "TLS alert"),
        ):
            with self.subTest(hint):
                result = bscope("decode", *arguments, data)
                self.assertEqual(result.returncode, 1)
                self.assertIn(hint, result.stderr)

    def test_a_second_lz4_frame(self):
        """Kafka 4.4.0 responds to this batch with INVALID_RECORD."""
        header = "0000000000000000 00000067 00000000 02 8cb21172 0003 00000001" + "0000018bcfe56800" * 2 + "ff" * 14 + "00000002"
        frames = "04224d186440a7080000800e0000000102760000000000f3c91196 04224d186440a7080000800e00000201027600000000006743cad1"
        result = bscope("records", header + frames)
        self.assertIn("at byte 88, records: a second LZ4 frame", result.stdout + result.stderr)

    def test_two_frames_are_both_printed(self):
        result = bscope("decode", "--frame", text("two-frames.hex"))
        self.assertEqual(result.returncode, 0)
        self.assertRegex(result.stdout, "(?s)ApiVersionsRequest.*HeartbeatRequest")


class JsonBodies(unittest.TestCase):
    def encode(self, body):
        return bscope("encode", "HeartbeatRequest", "--version", 0, "--body", body)

    def test_comments_trailing_commas_and_whole_numbers(self):
        expected = self.encode('{"groupId": "a,}//", "generationId": 3}').stdout
        self.assertEqual(expected, "0005612c7d2f2f000000030000\n")
        for number in ("3.0", '"3"', "3e0"):
            self.assertEqual(self.encode(f'{{"groupId": "a,}}//", /* x */ "generationId": {number}, // y\n}}').stdout, expected)

    def test_what_is_not_whole_or_not_json_is_refused(self):
        for body in ('{"generationId": 3.5}', '{"generationId": "3x"}', '{"generationId": 1e30}', "{,}"):
            self.assertEqual(self.encode(body).returncode, 2, body)


if __name__ == "__main__":
    unittest.main()
