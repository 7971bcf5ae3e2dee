#!/usr/bin/env python3
"""scripts/kafka.sh resumes a named broker that was killed."""

import os
import signal
import subprocess
import unittest

from bscope import bscope, wait_until
from real_kafka import KAFKA, kafka


class Resume(unittest.TestCase):
    def test_a_killed_broker_keeps_its_port_and_data(self):
        first = kafka("start", "--name", "resumed", "--port", "0")
        self.addCleanup(kafka, "stop", "--name", "resumed")
        body = '{"topics":[{"name":"survivor","numPartitions":1,"replicationFactor":1}]}'
        self.assertEqual(bscope("-b", first["bootstrap"], "--yes", "send", "CreateTopics", "--body", body).returncode, 0)
        os.kill(int(first["pid"]), signal.SIGKILL)
        status = [KAFKA, "status", "--name", "resumed"]
        wait_until(lambda: subprocess.run(status, capture_output=True, check=False).returncode != 0, "its end")
        self.assertEqual(kafka("start", "--name", "resumed")["bootstrap"], first["bootstrap"])
        self.assertIn("survivor", bscope("-b", first["bootstrap"], "topics").stdout)


if __name__ == "__main__":
    unittest.main()
