#!/usr/bin/env python3
"""`bscope check --scenarios` against Apache Kafka, healthy and behind faults. KAFKA_OPTIONS has more options of kafka.sh."""

import os
import signal
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

import relay
from bscope import Follower, Proxy, bscope, objects, wait_until
from real_kafka import kafka

OPTIONS = os.environ.get("KAFKA_OPTIONS", "").split()
FAULTS = dict(line.split(maxsplit=1) for line in Path(__file__).with_name("faults.txt").read_text().splitlines()[1:])
BROKER = {}


def setUpModule():
    name = f"scenarios-{os.getpid()}"
    BROKER.update(kafka("start", "--name", name, "--port", "0", *OPTIONS))
    unittest.addModuleCleanup(kafka, "stop", "--name", name)


def check(*arguments):
    return bscope("check", "--scenarios", "--yes", "--format", "json", *arguments)


class WithKafka(unittest.TestCase):
    def setUp(self):
        self.at = ["-b", BROKER["bootstrap"]]
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def behind(self, rule, *arguments):
        with Proxy(*self.at, rules=[rule]) as proxy:
            return check("-b", proxy.address, *arguments)

    def assert_removed(self, scenario=""):
        name = f"brokerscope-{scenario}"
        wait_until(lambda: self.lacks(["topics"], name) and self.lacks(["groups", "list"], name), f"the removal of {name}")

    def lacks(self, command, name):
        result = bscope(*self.at, *command, "--format", "json")
        return result.returncode == 0 and name not in result.stdout


class Healthy(WithKafka):
    def test_kafka_does_not_differ_from_itself(self):
        result = check(*self.at, "--junit", self.folder / "junit.xml")
        others = {one["scenario"]: one["verdict"] for one in objects(result) if one["verdict"] != "same"}
        is_old = any(word.startswith("3.") for word in OPTIONS)
        self.assertEqual(others, {"transaction-version-2": "unsupported"} if is_old else {}, result.stdout)
        self.assertEqual(result.returncode, 0)
        self.assertNotIn("not removed", result.stderr)
        cases = ElementTree.parse(self.folder / "junit.xml").findall("testsuite/testcase")
        self.assertEqual({case.get("name") for case in cases}, {*FAULTS, *relay.FAULTS})
        self.assert_removed()


class Reports(WithKafka):
    def test_it_needs_consent_and_known_names(self):
        self.assertEqual(bscope(*self.at, "check", "--scenarios").returncode, 2)
        for argument, message in (("--read-only", "read-only"), ("bad-cr", "nearest: bad-crc")):
            result = check(*self.at, argument)
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertIn(message, result.stderr)

    def test_a_saved_difference_repeats_and_cleans_up(self):
        with Proxy(*self.at, rules=[FAULTS["invalid-acks"]]) as proxy:
            result = check("-b", proxy.address, "invalid-acks", "--save", self.folder)
            self.assertEqual(bscope("-b", proxy.address, "--yes", "run", self.folder).returncode, 1)
        (found,) = objects(result)
        self.assertEqual((result.returncode, found["verdict"]), (1, "differs"))
        self.assertEqual((found["expected"], found["actual"]), ("errorCode is INVALID_REQUIRED_ACKS", "errorCode is NONE (0)"))
        self.assertEqual(found["exchange"]["api"]["name"], "Produce")
        self.assertRegex((self.folder / "invalid-acks/report.txt").read_text(), r"00 05 +acks")
        self.assertEqual(bscope(*self.at, "--yes", "run", self.folder).returncode, 0)
        self.assert_removed("invalid-acks")

    def test_what_says_nothing_about_the_rule_is_no_difference(self):
        for rule, verdict, status in (
            ("api:CreateTopics => error INVALID_REPLICATION_FACTOR", "notRun", 1),
            ("api:Produce => error TOPIC_AUTHORIZATION_FAILED", "notRun", 1),
            ("api:Produce => error UNSUPPORTED_VERSION", "unsupported", 0),
            ("=> cap Produce=6", "unsupported", 0),
        ):
            with self.subTest(rule):
                result = self.behind(rule, "zstd")
                self.assertEqual([(one["verdict"], one["leftovers"]) for one in objects(result)], [(verdict, [])])
                self.assertEqual(result.returncode, status)

    def test_a_declined_fetch_session_is_unsupported_but_a_failed_one_is_not(self):
        for action, verdict in (("set response.sessionId=0", "unsupported"), ("error UNKNOWN_SERVER_ERROR", "notRun")):
            self.assertEqual(objects(self.behind(f"api:Fetch => {action}", "fetch-session"))[0]["verdict"], verdict)

    def test_what_cannot_be_removed_is_named(self):
        result = self.behind("api:DeleteTopics => error TOPIC_DELETION_DISABLED", "gzip", "zstd")
        self.assertEqual([one["verdict"] for one in objects(result)], ["same", "notRun"])
        (leftover,) = objects(result)[0]["leftovers"]
        self.assertRegex(result.stderr, f"not removed: {leftover} .*TOPIC_DELETION_DISABLED")
        self.assertFalse(self.lacks(["topics"], leftover.removeprefix("topic ")))

    def test_ctrl_c_removes_the_topic_and_the_group(self):
        rule = "api:OffsetCommit => error COORDINATOR_LOAD_IN_PROGRESS"
        arguments = ["check", "--scenarios", "--yes", "committed-offset", "null-client-id"]
        with Proxy(*self.at, rules=[rule]) as proxy, Follower("-b", proxy.address, *arguments) as run:
            proxy.wait_until(lambda: "OffsetCommit'" in str([one.get("api") for one in proxy.objects]), "a commit")
        self.assertEqual(run.process.returncode, -signal.SIGINT)
        self.assertEqual([(one["verdict"], one["leftovers"]) for one in run.objects], [("notRun", [])] * 2)
        self.assert_removed("committed-offset")

    def test_a_broker_that_exits_ends_the_run(self):
        arguments = ["check", "--scenarios", "--yes", "snappy", "lz4"]
        with Proxy(*self.at, rules=["api:Fetch => drop"]) as proxy, Follower("-b", proxy.address, *arguments) as run:
            proxy.wait_until(lambda: "Produce'" in str([one.get("api") for one in proxy.objects]), "a write")
            proxy.process.kill()
            self.assertEqual(run.process.wait(), 1)
        self.assertEqual([(one["verdict"], len(one["leftovers"])) for one in run.objects], [("notRun", 1), ("notRun", 0)])
        self.assertIn("stopped responding at", run.objects[1]["actual"])


class EveryFault(WithKafka):
    def assert_differs(self, result):
        self.assertEqual([one["verdict"] for one in objects(result)], ["differs"], result.stdout[:900] + result.stderr)
        print(objects(result)[0]["scenario"], objects(result)[0]["actual"], sep=": ")

    def test_each_scenario_notices_its_fault(self):
        for scenario, rule in FAULTS.items():
            with self.subTest(scenario):
                self.assert_differs(self.behind(rule, scenario))
        for scenario in relay.FAULTS:
            with self.subTest(scenario), relay.relay(BROKER["bootstrap"], scenario) as options:
                self.assert_differs(check(*options, scenario))

    def test_the_versions_of_older_releases_give_no_difference(self):
        for release in ("2.1", "2.7"):
            with self.subTest(release):
                result = self.behind(f"=> cap kafka={release}")
                failed = [one["actual"] for one in objects(result) if one["verdict"] in ("differs", "notRun")]
                self.assertEqual((failed, result.returncode), ([], 0))


if __name__ == "__main__":
    unittest.main()
