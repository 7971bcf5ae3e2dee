"""A guess never outranks a fact. data/damaged has made-up inputs that fail as those of public reports do."""

import json
import struct
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects

DATA = Path(__file__).parent / "data" / "damaged"


def identified(*arguments):
    result = bscope("decode", *arguments, "--format", "json")
    return json.loads(result.stdout)["candidates"][0], result.returncode


def hints(result):
    return [
        hint for one in objects(result) for diagnostic in one.get("diagnostics", []) for hint in diagnostic.get("hints", [])
    ]


def metadata_without_tags(topics):
    """The body of a Metadata v12 response whose partitions lack their tag sections."""
    partitions = b"".join(struct.pack(">hiii", 0, index, 1, 0) + b"\2\0\0\0\1\2\0\0\0\1\1" for index in range(10))
    topic = b"\0\0\7orders" + struct.pack(">QQ", 7, 9) + b"\0\x0b" + partitions + b"\x80\0\0\0\0"
    count = bytes([(topics + 1) & 0x7F | 0x80, (topics + 1) >> 7])
    return b"\0\0\0\0\1\0\0\0\0\1" + count + topic * topics + b"\0"


class Identification(unittest.TestCase):
    def test_damaged_kafka_bytes_are_no_registry_value(self):
        for name, expected in {
            "a1-surplus-byte.hex": ("ApiVersionsResponse", 1),
            "a2-cut-response.hex": ("MetadataResponse", 1),
            "a3-cut-batch.hex": ("RecordSet", 0),
            "f1-cut-fetch-body.txt": ("FetchResponse", 1),
            "f2-lone-record.hex": ("Record", 0),
        }.items():
            with self.subTest(name):
                best, status = identified("--file", DATA / name)
                self.assertEqual((best["name"], status), expected)

    def test_the_size_and_the_text_of_a_cut_frame_are_evidence(self):
        for frame, name in {
            # Only this layout ends after the stated 44 bytes. Produce has the same start, and needs more.
            "0000002c71fd87c90000000100086b61666b612d676f00000001000000030000" + "ff" * 8 + "00" * 7: "ListOffsetsResponse",
            # It ends within a member id.
            "0000002f115644430000000000000000196f704242367a6a6932546a7a645a6a4a4f": "ConsumerGroupHeartbeatResponse",
        }.items():
            with self.subTest(name):
                self.assertEqual(identified(frame)[0]["name"], name)

    def test_a_response_of_zeros_is_not_named_a_produce_request(self):
        text = bscope("decode", "0000001600000003" + "00" * 18).stdout
        self.assertRegex(text, r"Identified: .*\(guess\)")

    def test_a_cut_body_shows_the_start_of_its_batch(self):
        self.assertRegex(bscope("decode", "--file", DATA / "f1-cut-fetch-body.txt").stdout, "offsets 60 to 89")

    def test_a_plain_token_is_masked(self):
        text = bscope("decode", "--file", DATA / "a4-plain-token.hex").stdout
        self.assertIn("PLAIN token", text)
        self.assertNotRegex(text, "real-password|6e ?6f ?74")

    def test_a_damaged_plain_token_is_masked_too(self):
        for size in (15, 12):
            text = bscope("decode", (struct.pack(">i", size) + b"\0alice\0s3cret").hex()).stdout
            self.assertIn("PLAIN token", text)
            self.assertNotRegex(text, "s3cre|73 ?33 ?63")

    def test_a_line_break_after_a_frame_does_not_change_its_version(self):
        frame = (
            "000000550b612dcc00000000000000010000000100066b61666b613100002384ffffffff0000000100000001000000066f7264657273"
            "0000000001000000000000000000010000000100000001000000010000000100000000"
        )
        self.assertEqual(identified(frame + "0a")[0]["version"], identified(frame)[0]["version"])
        self.assertEqual(bscope("decode", frame + "0a", "--repair").stdout.strip(), frame)

    def test_a_request_header_outranks_any_response(self):
        for row in (DATA / "misidentified.tsv").read_text().splitlines():
            name, frame = row.split("\t")
            with self.subTest(frame):
                best, status = identified(frame)
                self.assertEqual((best["name"], best["guess"], status), (name, False, 1))


class Hints(unittest.TestCase):
    def test_the_simplest_reading_is_first(self):
        offsets = ("decode", "--frame", "ListOffsetsResponse", "--version", 0)
        for kind, arguments in {
            "otherVersion": ("capture", DATA / "b1-answered-in-v0.pcap"),
            "headerTags": ("decode", "FetchRequest", "--version", 16, "--file", DATA / "b2-header-tags-before-body.hex"),
            "surplusBytes": (*offsets, "--file", DATA / "b3-offset-without-count.hex"),
            "otherFraming": ("decode", "ApiVersionsResponse", "--version", 0, "0000000a00000007000000000000"),
            "cut": ("decode", "--frame", "MetadataResponse", "--version", 4, "--file", DATA / "a2-cut-response.hex"),
        }.items():
            with self.subTest(kind):
                self.assertEqual(hints(bscope(*arguments, "--format", "json"))[0]["kind"], kind)
        self.assertIn("hint: fits v0", bscope("findings", DATA / "b1-answered-in-v0.pcap").stdout)

    def test_a_request_in_the_layout_of_the_last_classic_version(self):
        frame = "00000033000900065ff2e04c00086d79636c69656e74000762696c6c696e670000000100066f7264657273000000020000000000000001"
        self.assertRegex(bscope("decode", frame).stdout, r"hint: fits v\d-5 of OffsetFetchRequest")

    def test_a_repair_in_json(self):
        (repaired,) = objects(bscope("decode", "--file", DATA / "b4-varlong-in-one-byte.hex", "--repair", "--format", "json"))
        self.assertEqual(repaired["hint"]["kind"], "varintAsByte")
        self.assertEqual(bscope("decode", repaired["hex"]).returncode, 0)

    def test_a_limit_is_no_result(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "body.bin"
        decode = ("decode", "MetadataResponse", "--version", 12, "--file", path, "--repair")
        path.write_bytes(metadata_without_tags(2000))
        self.assertIn("ends with tagged fields", bscope(*decode).stderr)
        path.write_bytes(b"\xff" * (2**24 + 1))
        self.assertIn("no search for a mistake was made", bscope(*decode).stderr)

    def test_the_spare_bytes_of_librdkafka_are_a_note(self):
        result = bscope("findings", DATA / "list-topics.bsrec.zst")
        self.assertRegex(result.stdout, "(?s)note MALFORMED_FRAME.*librdkafka")
        self.assertEqual(result.returncode, 0)
        self.assertEqual(hints(bscope("capture", DATA / "list-topics.bsrec.zst", "--format", "json")), [])


class Conclusions(unittest.TestCase):
    def test_the_ledger_counts_what_the_log_holds(self):
        for name, expected in {
            "two-clusters": (0, 0),
            "truncated": (15, 0),
            "appendtime-first": (0, 4),
            "same-sequence-twice": (0, 3),
        }.items():
            with self.subTest(name):
                (row,) = objects(bscope("capture", DATA / f"{name}.pcap", "--delivery", "--format", "json"))
                self.assertEqual((row["lost"], row["duplicated"]), expected)

    def test_a_late_new_leader_is_no_outage(self):
        self.assertNotIn("BROKER_UNRESPONSIVE", bscope("findings", DATA / "c1-leave-then-restart").stdout)

    def test_a_log_directory_is_no_partition(self):
        self.assertIn("no partitions of __consumer_offsets", bscope("offsets", "--file", DATA / "d1-no-offsets-topic").stderr)

    def test_advice_agrees_with_the_text(self):
        for name, advice in {
            "e1-record-structure.log": "encodes these records wrongly",
            "e2-padded-level.log": "transaction.timeout.ms",
            "e3-transaction-coordinator.log": "HOST:PORT __transaction_state",
            "e4-consumer-protocol-off.log": "group.version",
        }.items():
            with self.subTest(name):
                self.assertIn(advice, bscope("explain", (DATA / name).read_text()).stdout)

    def test_zeros_in_both_directions_are_no_exchange(self):
        self.assertEqual(bscope("capture", DATA / "g1-little-endian.pcap").stdout, "")


if __name__ == "__main__":
    unittest.main()
