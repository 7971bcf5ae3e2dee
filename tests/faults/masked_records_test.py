#!/usr/bin/env python3
"""Records that are masked on screen are masked in recordings and exports, and a masked batch is no corrupt one."""

import gzip
import json
import stat
import struct
import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope, objects
from fake_cluster import FakeCluster, Partition

SECRET = b'{"key":"c2VjcmV0LWtleQ==","algorithm":"HmacSHA256"}'
HEADER_SIZE, GZIP = 61, 1


def compressed(offset, *batches):
    """One gzip batch with the record of each."""
    records = gzip.compress(b"".join(batch[HEADER_SIZE:] for batch in batches))
    checked = struct.pack(">hiqqqhii", GZIP, 0, logs.NOW, logs.NOW, -1, -1, -1, len(batches)) + records
    return struct.pack(">qiibI", offset, 9 + len(checked), 0, 2, logs.crc32c(checked)) + checked


class MaskedRecords(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def record(self, secret_batch, *options):
        recording = self.folder / "run.bsrec"
        recording.unlink(missing_ok=True)
        with FakeCluster() as cluster:
            cluster.topics["configs"] = [Partition(batches=[logs.batch(0, b"connector-a", b"public"), secret_batch])]
            shown = bscope("-b", cluster.address, "--record", recording, *options, "fetch", "configs")
        self.assertEqual("c2VjcmV0" in shown.stdout, "--unmask" in options, shown)
        return recording

    def test_the_settings_of_connectors_and_tasks(self):
        for kind in (b"connector", b"task"):
            batch = logs.batch(1, kind + b"-a", b'{"properties":{"database.password":"c2VjcmV0","%s.class":"X"}}' % kind)
            self.assertNotIn(b"c2VjcmV0", self.record(batch).read_bytes())
            self.assertNotIn(compressed(1, batch)[-20:], self.record(compressed(1, batch)).read_bytes())
            self.assertIn(b"c2VjcmV0", self.record(batch, "--unmask").read_bytes())
            several = self.record(compressed(1, logs.batch(1), batch), "--unmask")
            self.assertIn('"records":"***"', bscope("capture", several, "--json", "--filter", "api:Fetch").stdout)

    def test_the_hex_of_an_identified_login(self):
        body = '{"authBytes":"AGFsaWNlAGh1bnRlcjI="}'  # alice, hunter2
        frame = bscope("encode", "SaslAuthenticate", "--version", "2", "--frame", "--body", body).stdout.strip()
        for digits in (frame, frame[8:], frame * 2, b"\0\0\0\x0e\0alice\0hunter2".hex()):
            self.assertNotIn(b"hunter2".hex(), bscope("decode", digits, "--json").stdout)
            self.assertEqual(json.loads(bscope("decode", digits, "--json", "--unmask").stdout)["hex"], digits)

    def test_the_session_key_of_connect(self):
        plain = logs.batch(1, b"session-key", SECRET)
        legacy = logs.message_v0(1, b"session-key", SECRET)
        for batch in (plain, compressed(1, plain), compressed(1, logs.batch(1), plain), legacy):
            with self.subTest(batch):
                hidden = batch[-20:]
                recording = self.record(batch)
                self.assertIn(b"public", recording.read_bytes())
                self.assertNotIn(hidden, recording.read_bytes())
                for arguments in (["recording"], ["capture", "--verbose"], ["capture", "--json"]):
                    result = bscope(*arguments, recording, "--filter", "api:Fetch")
                    self.assertEqual(result.returncode, 0, result)
                    self.assertNotRegex(result.stdout, "(?i)mismatch|computed|! error")
                recording = self.record(batch, "--unmask")
                export = self.folder / "export"
                for options in ([], ["--unmask"]):
                    bscope("recording", recording, "--to", "pcapng", "--output", export, *options)
                    self.assertEqual(hidden in export.read_bytes(), bool(options))
                    self.assertEqual(stat.S_IMODE(export.stat().st_mode), 0o600)

    def test_a_workspace_without_record_contents_has_no_wrong_checksum(self):
        workspace = Path(__file__).parents[1] / "compatibility/a8fda1d4/workspace.bsrec"
        (produce,) = objects(bscope("capture", workspace, "--filter", "api:Produce", "--json"))
        self.assertNotIn("CRC", json.dumps(produce["diagnostics"]))
        self.assertNotIn("2a2a2a2a", bscope("capture", workspace, "--filter", "api:Produce").stdout)


if __name__ == "__main__":
    unittest.main()
