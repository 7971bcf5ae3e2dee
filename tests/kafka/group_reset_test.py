#!/usr/bin/env python3
"""`groups reset` against a real broker."""

import json
import subprocess
import sys
import time
import unittest
import uuid

from bscope import bscope, objects, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", sys.argv.pop(1))["bootstrap"]


def run(*arguments):
    return bscope("-b", BROKER, "--format", "json", *arguments)


def send(api, body):
    wait_until(lambda: run("send", api, "--body", json.dumps(body), "--yes").returncode == 0, api)


def now():
    return f"@{time.time_ns() // 1_000_000}"


class Reset(unittest.TestCase):
    def setUp(self):
        self.name = f"reset-{uuid.uuid4()}"
        send("CreateTopics", {"topics": [{"name": self.name, "numPartitions": 2, "replicationFactor": 1}], "timeoutMs": 30_000})
        for partition in "01":
            subprocess.run(["kcat", "-b", BROKER, "-P", "-t", self.name, "-p", partition], input=b"x\n" * 10, check=True)
        wait_until(lambda: self.reset("--topic", self.name + ":0", "--to", "4", "--yes").returncode == 0, "the coordinator")

    def reset(self, *options):
        return run("groups", "reset", self.name, *options)

    def plan(self, *options, status=2):
        result = self.reset(*options)
        self.assertEqual(result.returncode, status, result.stderr)
        return [(one["partition"], one["from"], one["to"]) for one in objects(result)]

    def committed(self):
        return [one[1] for one in self.plan("--topic", self.name, "--to", "latest")]

    def refused(self, pattern, *options):
        result = self.reset(*options, "--yes")
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, pattern)

    def test_a_plan_changes_nothing(self):
        for target, offset in {"earliest": 0, "latest": 10, "7": 7, "+2": 6, "-3": 1, "-99": 0, "@1": 0, now(): 10}.items():
            self.assertEqual(self.plan("--to", target), [(0, 4, offset)], target)
        self.plan("--to", "0", "--yes", "--read-only")
        self.assertEqual(self.committed(), [4, None])

    def test_a_moment_is_restored_and_the_reset_undone(self):
        moment = now()
        self.plan("--topic", self.name, "--to", "9", "--yes", status=0)
        restored = self.reset("--as-of", moment, "--yes")
        self.assertEqual(self.committed(), [4, None])
        self.plan("--as-of", restored.stderr.split()[-1], "--yes", status=0)
        self.assertEqual(self.committed(), [9, 9])

    def test_nothing_is_guessed(self):
        moment = now()
        self.plan("--to", "8", "--yes", status=0)
        topic = {"name": self.name, "partitions": [{"partitionIndex": 0, "offset": 6}]}
        send("DeleteRecords", {"topics": [topic], "timeoutMs": 30_000})
        self.refused("removed offset 4: the log starts at 6", "--as-of", moment)
        self.refused("beyond the log end, 10", "--to", "11")
        self.refused("no committed offsets at that time", "--as-of", "@1000")
        self.refused("no committed offset to shift", "--topic", self.name, "--to", "+1")
        self.refused("topic absent does not exist", "--topic", "absent", "--to", "0")
        self.assertEqual(self.committed(), [8, None])

    def test_an_active_group_is_refused(self):
        consumer = ["kcat", "-q", "-b", BROKER, "-X", "client.id=worker", "-G", self.name, self.name]
        with subprocess.Popen(consumer, stdout=subprocess.DEVNULL) as member:
            try:
                wait_until(lambda: "worker" in run("groups", "describe", self.name).stdout, "the member")
                self.refused("the group is active .*1 member: worker", "--to", "earliest")
            finally:
                member.terminate()


if __name__ == "__main__":
    unittest.main()
