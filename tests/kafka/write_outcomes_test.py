#!/usr/bin/env python3
"""Faults and signals at random moments: what `produce` and `groups reset` report agrees with a real broker.

SEED gives other moments, and ROUNDS more of them. Each outcome is right as long as the broker agrees with it.
"""

import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import uuid

from bscope import Proxy, bscope, command, objects, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", sys.argv.pop(1))["bootstrap"]
SEED = int(os.environ.get("SEED", "1"))
ROUNDS = int(os.environ.get("ROUNDS", "4"))
LINES = 60_000
PARTITIONS = 4
FAULTS = ["drop response", "drop", "close response", "close", "error NOT_LEADER_OR_FOLLOWER", "error NOT_COORDINATOR"]


def number(pattern, text):
    match = re.search(pattern, text)
    return int(match[1]) if match else 0


class WriteOutcomes(unittest.TestCase):
    def setUp(self):
        self.random = random.Random(SEED)
        self.name = f"outcomes-{uuid.uuid4()}"
        body = {"topics": [{"name": self.name, "numPartitions": PARTITIONS, "replicationFactor": 1}], "timeoutMs": 30_000}
        bscope("-b", BROKER, "send", "CreateTopics", "--body", json.dumps(body), "--yes")
        wait_until(lambda: bscope("-b", BROKER, "topics", self.name).returncode == 0, "the topic")

    def run_whole(self, arguments, stdin=subprocess.DEVNULL):
        """The seconds that an undisturbed run takes, over which the signals are spread."""
        start = time.monotonic()
        subprocess.run(command("-b", BROKER, *arguments), stdin=stdin, capture_output=True, check=True)
        return time.monotonic() - start

    def run_disturbed(self, api, arguments, seconds, stdin=subprocess.DEVNULL):
        """Its last message. There is none if the signal came before the command had begun."""
        skipped = self.random.randrange(3) if api == "Produce" else 0
        rules = [f"api:{api} => {self.random.choice(FAULTS)} skip={skipped} count=1"] if self.random.random() < 0.5 else []
        with Proxy("-b", BROKER, rules=rules) as proxy:
            process = subprocess.Popen(
                command("-b", proxy.address, "--timeout", "3s", *arguments),
                stdin=stdin,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.PIPE,
                text=True,
            )
            if not rules or self.random.random() < 0.5:
                time.sleep(self.random.uniform(0, 1.2 * seconds))
                process.send_signal(self.random.choice([signal.SIGINT, signal.SIGTERM]))
            messages = process.communicate()[1].splitlines()
        print(rules, process.returncode, messages[-1:], file=sys.stderr)
        return messages[-1] if messages else ""

    def test_produce(self):
        arguments = ["produce", self.name, "--key-separator", ":", "--yes"]
        with tempfile.TemporaryFile("w+") as lines:
            lines.writelines(f"k{line}:{line}\n" for line in range(1, LINES + 1))
            lines.seek(0)
            seconds = self.run_whole(arguments, lines)
            for round_number in range(ROUNDS):
                os.lseek(lines.fileno(), 0, os.SEEK_SET)
                since = f"@{time.time_ns() // 1_000_000}"
                summary = self.run_disturbed("Produce", [*arguments, "--header", f"r={round_number}"], seconds, lines)
                records = bscope("-b", BROKER, "fetch", self.name, "--from", since, "--print", "%h %s\n").stdout
                self.check_produced(summary, [int(line) for line in re.findall(rf"r={round_number} (\d+)", records)])

    def check_produced(self, summary, stored):
        written = number(r"wrote (\d+)", summary)
        unknown = number(r"(\d+) may have been written", summary)
        not_written = number(r"(\d+) not written", summary)
        self.assertEqual(len(stored), len(set(stored)), summary)
        self.assertTrue(written <= len(stored) <= written + unknown, f"{summary}: {len(stored)} stored")
        if accepted := written + unknown + not_written:
            self.assertEqual(accepted + 1, number(r"stopped before line (\d+)", summary) or LINES + 1, summary)
            self.assertLessEqual(max(stored, default=0), accepted, summary)

    def committed(self):
        described = objects(bscope("-b", BROKER, "--format", "json", "groups", "describe", self.name))[0]
        return {one["committed"] for one in described["offsets"]}

    def test_reset(self):
        for partition in range(PARTITIONS):
            produce = command("-b", BROKER, "produce", f"{self.name}:{partition}", "--yes", "--quiet")
            subprocess.run(produce, input=b"x\n" * (ROUNDS + 1), check=True)
        arguments = ["groups", "reset", self.name, "--topic", self.name, "--yes", "--to"]
        self.run_whole([*arguments, 0])
        seconds = self.run_whole([*arguments, 0])
        possible = [{0}]
        for target in range(1, ROUNDS + 1):
            summary = self.run_disturbed("OffsetCommit", [*arguments, target], seconds)
            if f"reset {PARTITIONS} partitions" in summary:
                possible = [{target}]
            elif "may have been applied" in summary:
                possible.append({target})
            self.assertIn(self.committed(), possible, summary)


if __name__ == "__main__":
    unittest.main()
