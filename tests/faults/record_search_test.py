#!/usr/bin/env python3
"""Filters of exchanges look into their records, and all filters report what they could not evaluate."""

import struct
import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope
from fake_cluster import FakeCluster, Partition
from masked_records_test import SECRET, compressed

SAMPLES = Path(__file__).parents[2] / "resources/samples"


class RecordSearch(unittest.TestCase):
    def record(self, *batches):
        self.recording = Path(self.enterContext(tempfile.TemporaryDirectory())) / "run.bsrec"
        with FakeCluster() as cluster:
            cluster.topics["t"] = [Partition(batches=list(batches))]
            bscope("-b", cluster.address, "--record", self.recording, "--unmask", "fetch", "t")

    def search(self, text, program="capture"):
        return bscope(program, self.recording, "--filter", text, "--fields", "api")

    def test_records_match_compressed_or_not(self):
        packed = compressed(1, logs.batch(1, b"b", b'{"order":{"id":4711}}'), logs.batch(1, b"c", b"Plum"))
        self.record(logs.batch(0, b"a", b"apple"), packed)
        for text in ("key:a", "value~plum", "text~4711", "value.order.id>4000", "key:c api:Fetch -value~apple",
                     "(key:x or key:b) header.requestApiKey:1"):
            for program in ("capture", "recording"):
                with self.subTest((text, program)):
                    result = self.search(text, program)
                    self.assertEqual((result.stdout, result.stderr), ("Fetch\n", ""))
        for text in ("key:a value~plum", "api:Fetch -value~plum", "header~a", "plum", "value.order.id:1",
                     "(key:a api:Fetch) value~plum"):
            with self.subTest(text):
                self.assertEqual(self.search(text).stdout, "")

    def test_secrets_cannot_be_found(self):
        secret = logs.batch(0, b"session-key", SECRET)
        for batch in (secret, compressed(0, secret), compressed(0, logs.batch(0), secret)):
            self.record(batch)
            for text in ("value~c2VjcmV0", "text~c2VjcmV0", "value.key~c2VjcmV0"):
                with self.subTest((batch, text)):
                    result = self.search(text)
                    self.assertEqual(result.stdout, "")
                    self.assertRegex(result.stderr, "1 exchange could not be evaluated .*masked as secret")

    def test_what_cannot_be_decompressed_is_reported(self):
        packed = compressed(0, logs.batch(0, b"a", b"apple"))
        self.record(packed[:61] + bytes(len(packed) - 61))
        for text in ("value~apple", "api:Fetch -value~apple"):
            result = self.search(text)
            self.assertEqual((result.stdout, result.returncode), ("", 1))
            self.assertRegex(result.stderr, "1 exchange could not be evaluated .*gzip")
        self.assertEqual(self.search("unknown(value~apple)").stdout, "Fetch\n")
        self.assertNotIn("could not be evaluated", self.search("value~apple api:Produce").stderr)

    def test_what_is_over_a_limit_is_reported(self):
        self.record(compressed(0, logs.batch(0, b"a", bytes(2000) + b"apple")))
        result = bscope("--limit", "decompressed=1000", "capture", self.recording, "--filter", "value~apple")
        self.assertRegex(result.stderr, '1 exchange could not be evaluated .*"decompressed" limit')

    def test_a_name_is_no_client_address(self):
        self.record(logs.batch(0))
        for text in ("client != tiny", "client:cafe", "client~tiny", "client:app-*"):
            result = self.search(text)
            self.assertEqual(result.returncode, 2)
            self.assertIn("clientId", result.stderr)
        for text in ("client:10.0.0.1:1", "client:127.*", "client~fe80", 'client:"[::1]:9"'):
            self.assertEqual(self.search(text).returncode, 0)


def member_record(record_type, member, value):
    return struct.pack(">h", record_type) + logs.string("g") + logs.string(member), value


def member_metadata(member, client_id):
    """ConsumerGroupMemberMetadata v0."""
    compact = lambda text: bytes([len(text) + 1]) + text.encode()  # noqa: E731
    fields = bytes(2) + compact(client_id) + compact("/10.0.0.7") + b"\1\0" + struct.pack(">i", 1000) + bytes(2)
    return member_record(5, member, bytes(2) + fields)


class Outcomes(unittest.TestCase):
    def run_on(self, topic, partitions, *arguments):
        """The partitions are lists of keys and values."""
        with FakeCluster() as cluster:
            cluster.topics[topic] = [
                Partition(batches=[logs.batch(offset, *record) for offset, record in enumerate(records)])
                for records in partitions
            ]
            return bscope("-b", cluster.address, *arguments)

    def fetch(self, values, text, *arguments):
        result = self.run_on(
            "t", [[(None, value) for value in values]], "fetch", "t", "--print", "%o ", "--filter", text, *arguments
        )
        return result.stdout.split(), result.returncode, result.stderr

    def offsets(self, records, *arguments):
        result = self.run_on("__consumer_offsets", [records], "offsets", "--oneline", *arguments)
        return [line.split()[0] for line in result.stdout.splitlines()], result.returncode, result.stderr

    def test_matches_are_printed_and_the_others_counted(self):
        values = [b'{"s":"FAILED"}', b"[INFO] started", b'{"s":"FAILED"', b"\x89PNG\0", None, b'{"t":1}']
        found, status, messages = self.fetch(values, "value.s:FAILED")
        self.assertEqual((found, status), (["0"], 1))
        self.assertIn("2 records could not be evaluated (first: partition 0, offset 2: value.s: invalid JSON", messages)
        self.assertIn("--filter 'unknown(value.s:FAILED)'", messages)
        self.assertEqual(self.fetch(values, "-value.s:FAILED")[:2], (["1", "4", "5"], 1))
        self.assertEqual(self.fetch(values, "unknown(value.s:FAILED)"), (["2", "3"], 0, ""))
        self.assertEqual(self.fetch(values, "value.s:FAILED", "--from", 4)[:2], ([], 0))

    def test_an_empty_result_says_what_was_searched(self):
        result = self.run_on("t", [[(None, b"a")] * 400] * 3, "fetch", "t", "--filter", "time>13:12 time<13:13")
        self.assertEqual((result.stdout, result.returncode), ("", 0))
        self.assertIn("No match in 1,200 records of 3 partitions\ntime>13:12 skips all of 13:12", result.stderr)
        self.assertIn("UTC", result.stderr)

    def test_a_folder_is_not_taken_for_searched(self):
        result = bscope("dump", SAMPLES / "shop-orders-0", "--filter", "value.status:PAID")
        self.assertEqual((result.stdout, result.returncode), ("", 2))

    def test_a_misspelled_group_gets_a_suggestion(self):
        found, status, messages = self.offsets([logs.offset_commit("payments", "t")], "--filter", "Group:paymnets")
        self.assertEqual((found, status), ([], 0))
        self.assertIn('Did you mean "payments"?', messages)
        sample = SAMPLES / "__consumer_offsets-0"
        for status, *arguments in (
            (0, "offsets", "--group", "biling", "--file"),
            (1, "offsets", "--state", "--group", "biling", "--file"),
            (1, "offsets", "--history", "biling", "--file"),
            (1, "groups", "watch", "biling", "--file"),
            (1, "groups", "simulate", "biling", "--file"),
            (1, "findings", "--group", "biling"),
        ):
            with self.subTest(arguments):
                result = bscope(*arguments, sample)
                self.assertEqual(result.returncode, status)
                self.assertIn('Did you mean "billing"?', result.stderr)

    def test_a_member_is_found_by_its_client_id(self):
        records = [member_metadata("AAA", "web-7d9f"), member_metadata("BBB", "web-x2k4"), member_record(7, "AAA", None)]
        self.assertEqual(self.offsets(records, "--filter", "member:web-7d9f"), (["0:0", "0:2"], 0, ""))
        self.assertEqual(self.offsets(records, "--filter", "member:10.0.0.7")[0], ["0:0", "0:1", "0:2"])
        self.assertIn('Did you mean "web-x2k4"?', self.offsets(records, "--filter", "member:x2k4")[2])

    def test_paths_of_an_internal_topic(self):
        key, value = logs.offset_commit("h", "t")
        records = [logs.group_metadata("g", 1, {"m": [0]}, "orders"), (key, value[:5])]
        self.assertEqual(self.offsets(records, "--filter", "value.members.subscription.topics:orders"), (["0:0"], 0, ""))
        self.assertEqual(self.offsets(records, "--filter", "-value.offset:5")[:2], (["0:0"], 1))
        self.assertEqual(self.offsets(records, "--filter", "value.offset:5", "--type", "GroupMetadata")[:2], ([], 0))
        _, status, messages = self.offsets(records, "--filter", "value.ofset>1")
        self.assertEqual(status, 2)
        self.assertIn("nearest: value.offset", messages)

    def test_columns_of_a_malformed_record_are_unknown(self):
        key, value = logs.group_metadata("g", 1, {"m": [0]}, "orders")
        records = [(b"\0", b""), (key, value[:9])]
        self.assertEqual(self.offsets(records, "--filter", "unknown(type:OffsetCommit)")[0], ["0:0"])
        self.assertEqual(self.offsets(records, "--filter", "unknown(topic:orders)")[0], ["0:0", "0:1"])


if __name__ == "__main__":
    unittest.main()
