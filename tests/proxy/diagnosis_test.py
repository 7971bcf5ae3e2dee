#!/usr/bin/env python3
"""Findings and causes in stored runs whose truth is known: Kafka 4.4.0 with Java, librdkafka, kafkajs, sarama and aiokafka."""

import unittest
from pathlib import Path

from bscope import bscope, objects

SCENARIOS = Path(__file__).parent / "scenarios"
# All codes of a run, the planted one first, and a pattern for its message and advice.
PROBLEMS = {
    "assignors": ("REQUEST_FAILING", "offers cooperative-sticky, the group uses range,roundrobin"),
    "bad-session-timeout": ("REQUEST_FAILING", "session.timeout.ms = 4000"),
    "blocked-read-committed": ("BLOCKED_BY_TRANSACTION", "-0 at offset 117 for 1 min 14 s"),
    "commit-backwards": ("COMMIT_BACKWARDS", "-1 from 70 to 2"),
    "consumed-twice": ("RECORDS_REPEATED", "^216 offsets.*-0 offsets 0 to 53.*kafkajs: autoCommit"),
    "duplicate-instance": ("DUPLICATE_INSTANCE_ID COMMIT_REJECTED RECORDS_REPEATED", "group.instance.id: web-1"),
    "duplicate-instance-848": ("DUPLICATE_INSTANCE_ID", "UNRELEASED_INSTANCE_ID"),
    "fenced-commit": ("DUPLICATE_INSTANCE_ID COMMIT_REJECTED RECORDS_REPEATED", "pod-0 got its commit rejected"),
    "growing-lag": ("LAG_GROWING", "from 62 to 290"),
    "hanging-aiokafka": ("CONSUMER_STUCK", "committed at offset 134"),
    "invalid-record": ("REQUEST_FAILING", "INVALID_RECORD; 20 occurrences"),
    "kafkajs-client-per-record": ("CLIENT_PER_RECORD", "30 of 30"),
    "kafkajs-retry": ("RETRY_WITHOUT_IDEMPOTENCE RECORDS_DUPLICATED", "written: 2"),
    "killed-member": ("SESSION_TIMEOUT", "^a timed out"),
    "long-join": ("SLOW_REJOIN", "7.3 s for generation 2.*session timeout"),
    "no-coordinator": ("REQUEST_FAILING", "COORDINATOR_NOT_AVAILABLE.*27 occurrences"),
    "not-enough-replicas": ("REQUEST_FAILING", "NOT_ENOUGH_REPLICAS.*57 occurrences.*min.insync.replicas"),
    "offsets-lost": ("OFFSETS_LOST RECORDS_REPEATED", "offsets.retention.minutes"),
    "partition-not-fetched": ("PARTITION_NOT_FETCHED", "parcels-1 .* 1 min 5[45] s"),
    "paused-848": ("PARTITION_NOT_FETCHED", "-0 was assigned"),
    "poll-timeout-848": ("POLL_TIMEOUT", "^a stopped polling"),
    "records-skipped": ("RECORDS_SKIPPED", "^145 offsets.*-0 offsets 28 to 100"),
    "restart-loop": ("RESTART_LOOP", "^b keeps leaving.* 7 times"),
    "rewound": ("RECORDS_REPEATED", "-0 offsets 0 to"),
    "share-lock-expired": ("RECORDS_REPEATED", "share.record.lock.duration.ms"),
    "share-poison": ("RECORDS_REPEATED", "delivered 5 times"),
    "silent-reset": ("RECORDS_SKIPPED", "^207 offsets.*committed 16, log start 180, resumed at 223"),
    "slow-handler": ("SESSION_TIMEOUT", "Slow processing.*kafkajs: sessionTimeout"),
    "slow-java": ("LAG_GROWING", "from 14 to 97"),
    "stalled-aiokafka": ("POLL_TIMEOUT", "^stall(·....)? stopped polling"),
    "stuck-offset": ("CONSUMER_STUCK", "11 times at offset 7"),
    "sync-refused": ("REQUEST_FAILING REBALANCE_STORM", "SyncGroup failed with UNKNOWN_SERVER_ERROR.*max.message.bytes"),
}


def path_of(name):
    return next(SCENARIOS.glob(f"{name}.*"))


def findings(name, *options):
    return objects(bscope("findings", path_of(name), "--format", "json", *options))


def events(name, kind, *groups):
    every = objects(bscope("groups", "watch", *groups, "--file", path_of(name), "--format", "json"))
    return [event for event in every if event["event"] == kind]


def departures(name, *groups):
    return [event["reason"] for event in events(name, "memberLeft", *groups)]


class Findings(unittest.TestCase):
    def test_each_problem_is_named_and_nothing_else(self):
        for name, (codes, pattern) in PROBLEMS.items():
            with self.subTest(name):
                found = {one["code"]: one for one in findings(f"problem-{name}")}
                self.assertEqual(set(found), set(codes.split()))
                self.assertRegex("{message} {advice}".format(**found[codes.split()[0]]), pattern)
                self.assertTrue(
                    all(one["evidence"] and (one["severity"] == "note") == (name == "rewound") for one in found.values())
                )

    def test_deployments_are_healthy(self):
        names = [path.name.split(".")[0] for path in SCENARIOS.glob("healthy-*")]
        found = [(name, one["severity"], one["code"]) for name in names for one in findings(name)]
        self.assertEqual(found, [("healthy-streams-close", "note", "SESSION_TIMEOUT")])

    def test_a_member_that_fetches_leaves_nothing_unread(self):
        self.assertIn("kept fetching", findings("fetching-without-heartbeats")[0]["message"])

    def test_an_effect_refers_to_its_cause(self):
        for effect in findings("problem-duplicate-instance")[1:]:
            self.assertIn("DUPLICATE_INSTANCE_ID", effect["advice"])

    def test_segments_have_records_as_evidence(self):
        killed = findings("offsets-run-a", "--group", "rd-coop")[0]
        self.assertEqual((killed["subject"]["clientId"], killed["certainty"], len(killed["records"])), ("carl", "inferred", 2))
        self.assertRegex(findings("expired-group")[0]["message"], "3 committed offsets .* 65 s after")

    def test_expectations_decide_the_status(self):
        for options, status in {
            "--expect OFFSETS_LOST": 1,
            "--expect OFFSETS_LOST --ignore RECORDS_REPEATED": 0,
            "--ignore OFFSETS_LOST,RECORDS_REPEATED --expect THROTTLED": 1,
            "--group misspelled": 1,
            "--ignore OFFSET_LOST": 2,
        }.items():
            self.assertEqual(bscope("findings", path_of("problem-offsets-lost"), *options.split()).returncode, status, options)


class Causes(unittest.TestCase):
    def test_records_alone_distinguish_the_timeouts(self):
        session, poll = "sessionTimeout", "pollTimeout"
        self.assertEqual(departures("offsets-run-a", "java-coop"), ["left", session, poll, session, poll])
        self.assertEqual(departures("offsets-run-a", "rd-coop"), ["left", session, poll, "staticReplaced", poll])
        # The session timeout of a consumer group is in no record.
        self.assertEqual(departures("offsets-run-a", "rd-next"), ["unknown", session, poll, "staticReplaced", poll])

    def test_added_partitions_and_the_unread_time(self):
        rebalances = events("offsets-run-a", "rebalanceEnded", "rd-coop")
        self.assertEqual(rebalances[9]["why"], "metadataChanged")
        self.assertEqual({round(move["unreadMs"] / 1000) for move in rebalances[5]["moved"]}, {47})

    def test_connect_assignments_are_differences(self):
        rebalances = events("connect-group", "rebalanceEnded")
        self.assertEqual([one["why"] for one in rebalances], ["joined", *["configChanged"] * 3, "rejoined", "left"])
        self.assertLess(max(one["durationMs"] for one in rebalances), 1000)
        self.assertEqual([one["generationId"] for one in events("connect-group", "assignment") if one["removed"]], [4])

    def test_nothing_is_invented(self):
        self.assertEqual([one["why"] for one in events("expired-group", "rebalanceEnded")], ["joined", "left"] * 2)
        self.assertEqual(departures("problem-slow-handler"), ["sessionTimeout", "left", "left"])
        self.assertEqual(departures("problem-poll-timeout-848"), ["pollTimeout", "left", "left"])
        self.assertEqual(departures("problem-dropped-leave"), [])
        self.assertIsNone(events("problem-long-join", "rebalanceEnded")[0]["slowestMember"])

    def test_a_leave_counts_without_its_response(self):
        self.assertEqual(departures("healthy-connect-deploy", "app92075"), ["left", "left"])

    def test_refusals_and_join_loops_are_events(self):
        self.assertEqual({(one["clientId"], one["error"]) for one in events("problem-assignors", "memberRefused")}, {("b", 23)})
        self.assertGreaterEqual(len(events("problem-sync-refused", "rebalanceStarted")), 23)


if __name__ == "__main__":
    unittest.main()
