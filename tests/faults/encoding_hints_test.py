"""Hints name an encoder's mistake, whichever command meets it."""

import csv
import json
import socketserver
import struct
import tempfile
import threading
import unittest
import zlib
from pathlib import Path

from bscope import bscope, command, objects

DATA = Path(__file__).parent / "data" / "pasted"
KINDS = {
    "count-without-1": "missingPlusOne",
    "length-without-1": "missingPlusOne",
    "element-tags": "missingTags",
    "last-tags": "missingTags",
    "field-omitted": "fieldOmitted",
    "header-version": "headerVersion",
    "int16-length": "classicLength",
    "int32-count": "classicLength",
    "size-counts-itself": "sizeCountsItself",
}


def kinds(result):
    return [
        hint["kind"]
        for one in objects(result)
        for diagnostic in one.get("diagnostics", [])
        for hint in diagnostic.get("hints", [])
    ]


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return crc ^ 0xFFFFFFFF


def produce_request(checksum=crc32c, extra_length=0, value_length=10):
    """A body at v3 with one record."""
    covered = struct.pack(">hiqqqhii", 0, 0, 1, 1, -1, -1, -1, 1) + bytes([22, 0, 0, 0, 1, value_length]) + b"hello\0"
    batch = struct.pack(">qiibI", 0, 9 + len(covered) + extra_length, -1, 2, checksum(covered)) + covered
    return (struct.pack(">hhiihciii", -1, 1, 1000, 1, 1, b"t", 1, 0, len(batch)) + batch).hex()


class Decode(unittest.TestCase):
    def test_each_mistake_is_named_and_a_valid_response_has_no_hint(self):
        for row in csv.DictReader((DATA / "one-mistake.tsv").read_text().splitlines(), delimiter="\t"):
            with self.subTest(row["message"], mistake=row["mistake"]):
                decode = ("decode", "--frame", row["message"], "--version", row["version"], row["frame"])
                found = kinds(bscope(*decode, "--format", "json"))
                if row["mistake"] == "ok":
                    valid = row["frame"]
                    self.assertEqual(found, [])
                else:
                    self.assertIn(KINDS[row["mistake"]], found)
                self.assertEqual(bscope(*decode, "--repair").stdout.strip(), valid)

    def test_a_mistake_in_every_array(self):
        # One topic "t" with one partition; its name has the plus one.
        wrong, right = (f"00000000{count}0274{count}000000030000000000" for count in ("01", "02"))
        self.assertEqual(bscope("decode", "OffsetCommitResponse", "--version", 8, wrong, "--repair").stdout.strip(), right)

    def test_mistakes_in_a_batch(self):
        for kind, mistake in {
            "crc32": {"checksum": zlib.crc32},
            "batchLength": {"extra_length": 12},
            "missingZigzag": {"value_length": 5},
        }.items():
            with self.subTest(kind):
                decode = ("decode", "ProduceRequest", "--version", 3, produce_request(**mistake))
                self.assertEqual(kinds(bscope(*decode, "--format", "json")), [kind])
                self.assertEqual(bscope(*decode, "--repair").stdout.strip(), produce_request())

    def test_unnamed_bytes_are_ranked_by_their_repair(self):
        result = bscope("decode", "0000001203a1b2c40000020012000000040000000000", "--format", "json")
        self.assertEqual((json.loads(result.stdout)["candidates"][0]["name"], result.returncode), ("ApiVersionsResponse", 1))

    def test_no_guess_has_an_impossible_port(self):
        lone_message = "[92, 33, 74, 48, 0, 0, 255, 255, 255, 255, 0, 0, 0, 2, 111, 107]"
        self.assertEqual(objects(bscope("decode", lone_message, "--format", "json"))[0]["candidates"], [])

    def test_a_ruled_dump_is_hex(self):
        self.assertIn("ApiVersions", bscope("decode", "--file", DATA / "ruled-dump.txt").stdout)


class UnfinishedBroker(socketserver.StreamRequestHandler):
    """It knows only ApiVersions, and forgets the last tagged fields."""

    def handle(self):
        while (request := self.rfile.read(int.from_bytes(self.rfile.read(4))))[:2] == b"\0\x12":
            version = request[3]
            classic = struct.pack(">hihhh", 35 if version > 4 else 0, 1, 18, 0, 4) + bytes(4 if version in (1, 2) else 0)
            response = request[4:8] + (struct.pack(">hbhhhbi", 0, 2, 18, 0, 4, 0, 0) if version in (3, 4) else classic)
            response += self.server.last_tags if version in (3, 4) else b""
            self.wfile.write(len(response).to_bytes(4) + response)


class Live(unittest.TestCase):
    def test_every_command_has_the_hint(self):
        server = self.enterContext(socketserver.ThreadingTCPServer(("127.0.0.1", 0), UnfinishedBroker))
        server.last_tags = b""
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        broker = ("-b", f"127.0.0.1:{server.server_address[1]}")
        recording = Path(self.enterContext(tempfile.TemporaryDirectory())) / "proxy.bsrec"
        send = ("send", "ApiVersions", "--version", 4)
        client = ("sh", "-c", '"$@" -b "$BROKERSCOPE_BOOTSTRAP"', "sh", *command(*send, "--no-negotiation"))
        bscope(*broker, "proxy", "--listen", 0, "--record", recording, "--", *client)
        for arguments in ((*broker, *send), (*broker, "check"), ("capture", recording)):
            with self.subTest(arguments):
                self.assertIn("missingTags", kinds(bscope(*arguments, "--format", "json")))
                text = bscope(*arguments)
                self.assertRegex(text.stdout + text.stderr, r"(?m)^ *hint: .*tagged fields")
        self.assertRegex(bscope("findings", recording).stdout, "tagged fields.*ApiVersions")
        server.last_tags = b"\0"
        self.assertEqual(bscope(*broker, "proxy", "--listen", 0, "--", *client).returncode, 0)


if __name__ == "__main__":
    unittest.main()
