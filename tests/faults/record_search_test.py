#!/usr/bin/env python3
"""Filters of exchanges look into their records, and report those that they could not search."""

import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope
from fake_cluster import FakeCluster, Partition
from masked_records_test import SECRET, compressed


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
        for text in ("key:a value~plum", "api:Fetch -value~plum", "header~a", "plum", "value.order.id:1"):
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
                    self.assertIn("not searched in 1 exchange: masked as secret", result.stderr)

    def test_what_cannot_be_decompressed_is_reported(self):
        packed = compressed(0, logs.batch(0, b"a", b"apple"))
        self.record(packed[:61] + bytes(len(packed) - 61))
        self.assertIn("not decompressible", self.search("value~apple").stderr)
        self.assertNotIn("not searched", self.search("value~apple api:Produce").stderr)

    def test_what_is_over_a_limit_is_reported(self):
        self.record(compressed(0, logs.batch(0, b"a", bytes(2000) + b"apple")))
        result = bscope("--limit", "decompressed=1000", "capture", self.recording, "--filter", "value~apple")
        self.assertIn("not searched in 1 exchange: over a limit", result.stderr)

    def test_a_name_is_no_client_address(self):
        self.record(logs.batch(0))
        for text in ("client != tiny", "client:cafe", "client~tiny", "client:app-*"):
            result = self.search(text)
            self.assertEqual(result.returncode, 2)
            self.assertIn("clientId", result.stderr)
        for text in ("client:10.0.0.1:1", "client:127.*", "client~fe80", 'client:"[::1]:9"'):
            self.assertEqual(self.search(text).returncode, 0)


if __name__ == "__main__":
    unittest.main()
