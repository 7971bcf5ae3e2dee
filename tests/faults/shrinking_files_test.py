#!/usr/bin/env python3
"""A file that is truncated while it is read never passes for a whole one."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope, command
from fake_cluster import FakeCluster, Partition

# Far more than a pipe and the buffers of a reader hold together.
BATCH_COUNT, VALUE = 6000, b"v" * 4000


def numbered(batch):
    """The base offset is outside the checksum."""
    return [offset.to_bytes(8, "big") + batch[8:] for offset in range(BATCH_COUNT)]


class ShrinkingFiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        batches = numbered(logs.batch(0, value=VALUE))
        cls.segment = b"".join(batches)
        cls.commits = b"".join(numbered(logs.batch(0, *logs.offset_commit("g", "t", metadata=VALUE.decode()))))
        whole = cls.folder / "whole"
        with FakeCluster() as cluster:
            cluster.topics["t"] = [Partition(batches=batches[:20])]
            fetch = {"topics": [{"topic": "t", "partitions": [{"currentLeaderEpoch": 0, "partitionMaxBytes": 1 << 20}]}]}
            send = ["send", "Fetch", "--body", json.dumps(fetch), "--repeat", 200, "--show", "timing"]
            bscope("-b", cluster.address, "--record", whole, *send)
        cls.recording = whole.read_bytes()
        bscope("recording", whole, "--to", "pcapng", "--output", cls.folder / "capture")
        cls.capture = (cls.folder / "capture").read_bytes()

    def write(self, name, content):
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        return path

    def expect_reported(self, name, content, *arguments):
        self.assertEqual(bscope(*arguments, self.write(name, content)).returncode, 0)
        for size in (0, len(content) * 3 // 4):
            with self.subTest(arguments=arguments, size=size):
                path = self.write(name, content)
                pipe = subprocess.PIPE
                with subprocess.Popen(command(*arguments, path), stdout=pipe, stderr=pipe) as process:
                    process.stdout.read(1)
                    os.truncate(path, size)
                    output = b"".join(process.communicate())
                self.assertEqual(process.returncode, 1, output[-300:])
                self.assertIn(f"{path} was truncated while it was read".encode(), output[-3000:])

    def test_a_recording(self):
        self.expect_reported("run.bsrec", self.recording, "recording", "--to", "json")
        self.expect_reported("run.bsrec", self.recording, "recording", "--json", "--filter", "api:Fetch")

    def test_a_capture(self):
        self.expect_reported("run.pcapng", self.capture, "capture", "--json", "--filter", "api:Fetch")

    def test_a_segment(self):
        self.expect_reported("t-0/00000000000000000000.log", self.segment, "dump", "--json")
        self.expect_reported("__consumer_offsets-0/00000000000000000000.log", self.commits, "offsets", "--json", "--file")


if __name__ == "__main__":
    unittest.main()
