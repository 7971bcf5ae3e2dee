#!/usr/bin/env python3
"""Findings and causes in stored runs whose truth is known: Kafka 4.4.0 with Java, librdkafka, kafkajs, sarama and aiokafka."""

import unittest
from pathlib import Path

from bscope import bscope, objects

SCENARIOS = Path(__file__).parent / "scenarios"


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
    def test_an_effect_refers_to_its_cause(self):
        for effect in findings("problem-duplicate-instance")[1:]:
            self.assertIn("DUPLICATE_INSTANCE_ID", effect["advice"])

    def test_segments_have_records_as_evidence(self):
        killed = findings("offsets-run-a", "--group", "rd-coop")[0]
        self.assertEqual((killed["subject"]["clientId"], killed["certainty"], len(killed["records"])), ("carl", "inferred", 2))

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
