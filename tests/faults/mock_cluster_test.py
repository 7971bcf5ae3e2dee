#!/usr/bin/env python3
"""bscope against librdkafka's mock cluster."""

import re
import subprocess
import unittest

from bscope import bscope, objects


class MockCluster(unittest.TestCase):
    def setUp(self):
        mock = ["kcat", "-X", "test.mock.num.brokers=3", "-b", "127.0.0.1:1", "-P", "-t", "t"]
        kcat = self.enterContext(subprocess.Popen(mock, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(kcat.kill)
        announcement = next(line for line in kcat.stderr if "Mock cluster enabled" in line)
        self.address = re.findall(r"127\.0\.0\.1:\d+", announcement)[-1]

    def test_records_are_fetched(self):
        subprocess.run(["kcat", "-b", self.address, "-P", "-t", "t"], input=b"a\nb\n", check=True)
        result = bscope("-b", self.address, "fetch", "t", "--format", "json")
        self.assertEqual((result.returncode, len(objects(result))), (0, 2), result.stderr)
        self.assertIn("Using ApiVersions v0", result.stderr)

    def test_versions_of_all_brokers(self):
        self.assertEqual(len(objects(bscope("-b", self.address, "versions", "--format", "json"))[0]["brokers"]), 3)

    def test_what_it_does_not_serve_is_said_without_waiting(self):
        for arguments in (["list"], ["describe", "g"]):
            result = bscope("-b", self.address, "--timeout", "10m", "groups", *arguments)
            self.assertNotEqual(result.returncode, 0)
            self.assertIn("does not support", result.stderr)


if __name__ == "__main__":
    unittest.main()
