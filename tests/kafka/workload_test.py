#!/usr/bin/env python3
"""`scripts/kafka.sh workload`, which scripts/run.sh starts, on the broker that the fixture `workload` started."""

import subprocess
import sys
import unittest
from pathlib import Path

from bscope import Follower, bscope, objects, wait_until

PROJECT = Path(__file__).resolve().parents[2]
KAFKA = PROJECT / "scripts/kafka.sh"
FAULTY_CLIENT = PROJECT / "scripts/samples/faulty_client.py"
GUIDE_EXAMPLES = PROJECT / "tests/kafka/guide_examples_test.py"
NAME = "workload"
GROUP_TYPES = {"analytics": "classic", "recommendations": "consumer"}
INITIAL_MEMBERS = 3
DEPLOYED_MEMBERS = 16


class Workload(unittest.TestCase):
    def setUp(self):
        status = subprocess.run([KAFKA, "status", "--name", NAME], stdout=subprocess.PIPE, text=True, check=True).stdout
        self.bootstrap = dict(line.split("=", 1) for line in status.splitlines())["bootstrap"]

    def group_states(self):
        groups = objects(bscope("-b", self.bootstrap, "groups", "list", "--format", "json"))[0]
        return {group["group"]: group["state"] for group in groups}

    def check_deployments(self):
        with Follower("-b", self.bootstrap, "groups", "watch", "enricher", "--since", "10m") as watch:

            def reasons():
                return [event["reason"] for event in watch.objects if event["event"] == "memberLeft"]

            watch.wait_until(lambda: len(reasons()) >= 2 * DEPLOYED_MEMBERS, "two deployments", 240)
        self.assertNotIn("sessionTimeout", reasons()[:DEPLOYED_MEMBERS])
        self.assertIn("sessionTimeout", reasons()[DEPLOYED_MEMBERS:])

    def check_faulty_client(self):
        for fixes, expected in (
            ([], "closed the connection"),
            (["--fix", "length"], "refused the record with error 2"),
            (["--fix", "length", "checksum"], "is at offset"),
        ):
            command = [sys.executable, FAULTY_CLIENT, self.bootstrap, *fixes]
            result = subprocess.run(command, capture_output=True, text=True, check=False)
            self.assertIn(expected, result.stdout + result.stderr)

    def test_members_join_leave_and_time_out_until_stdin_closes(self):
        workload = subprocess.Popen([KAFKA, "workload", "--name", NAME], stdin=subprocess.PIPE)
        self.addCleanup(workload.wait)
        self.addCleanup(workload.kill)
        wait_until(lambda: workload.poll() is not None or self.group_states().keys() >= GROUP_TYPES.keys(), "the groups")
        self.assertIsNone(workload.poll())

        with Follower("-b", self.bootstrap, "groups", "watch", *GROUP_TYPES, "--since", "10m") as watch:

            def events(group, name):
                return [event for event in watch.objects if (event.get("group"), event["event"]) == (group, name)]

            def has_every_change(group):
                reasons = {event["reason"] for event in events(group, "memberLeft")}
                return len(events(group, "memberJoined")) > INITIAL_MEMBERS and reasons >= {"left", "sessionTimeout"}

            watch.wait_until(lambda: all(map(has_every_change, GROUP_TYPES)), "a join, a leave and a session timeout", 240)

        for group, group_type in GROUP_TYPES.items():
            with self.subTest(group):
                joins = events(group, "memberJoined")
                self.assertEqual({(event["type"], event["clientId"]) for event in joins}, {(group_type, group)})
                self.assertTrue(events(group, "committed"))

        def stuck_groups():
            findings = objects(bscope("-b", self.bootstrap, "findings", "--format", "json"))
            return {finding["subject"]["group"] for finding in findings if finding["code"] == "CONSUMER_STUCK"}

        wait_until(lambda: stuck_groups() == {"invoicing"}, "the stuck partition")

        subprocess.run([sys.executable, GUIDE_EXAMPLES, NAME], check=True)
        self.check_faulty_client()
        self.check_deployments()

        workload.communicate(timeout=120)
        self.assertEqual(workload.returncode, 0)

    def test_bootstrap_option_is_refused(self):
        command = [KAFKA, "workload", "--bootstrap", self.bootstrap]
        result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, 2)
        self.assertIn("only on a broker that this script started", result.stderr)


if __name__ == "__main__":
    unittest.main()
