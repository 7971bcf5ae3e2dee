#!/usr/bin/env python3
"""Findings and events in stored runs of librdkafka 2.16 and Kafka 4.4.0, whose truth is known from the consumers' callbacks."""

import unittest

from bscope import bscope, objects
from diagnosis_test import SCENARIOS, departures, findings, path_of


def reports(name, *groups):
    every = objects(bscope("groups", "watch", *groups, "--file", path_of(name), "--report", "--format", "json"))
    return [one for one in every if "events" in one]


def sentences(name, group):
    return [event["message"] for event in reports(name, group)[0]["events"]]


def finding(name, code, group=None):
    (found,) = [one for one in findings(name) if (one["code"], one["subject"]["group"]) == (code, group)]
    return found


class Brokers(unittest.TestCase):
    def test_a_member_that_died_before_a_restart_is_not_its_effect(self):
        timeout = finding("scene-killed-before-restart", "SESSION_TIMEOUT", "fraud")
        self.assertEqual((timeout["severity"], timeout["subject"]["clientId"]), ("warning", "fraud-2"))
        self.assertNotIn("BROKER_UNRESPONSIVE", timeout["advice"])

    def test_a_group_that_kept_committing_is_not_affected(self):
        self.assertEqual(finding("scene-killed-before-restart", "BROKER_UNRESPONSIVE")["affectedGroups"], [])

    def test_a_missing_broker_is_the_context_of_a_named_group(self):
        codes = {one["code"] for one in findings("scene-killed-before-restart", "--group", "fraud")}
        self.assertEqual(codes, {"SESSION_TIMEOUT", "BROKER_UNRESPONSIVE"})

    def test_a_new_coordinator_starts_the_sessions_again(self):
        for group in ("mailer", "geo"):
            with self.subTest(group):
                self.assertEqual(departures("scene-killed-then-coordinator-moves", group), ["sessionTimeout"])
                self.assertEqual(finding("scene-killed-then-coordinator-moves", "SESSION_TIMEOUT", group)["severity"], "warning")

    def test_records_alone_show_that_a_coordinator_moved(self):
        self.assertEqual(sentences("scene-recreated-topic", "staging")[0], "The coordinator moved (inferred).")


class Groups(unittest.TestCase):
    def test_a_slow_revocation_names_its_member(self):
        slow = finding("scene-slow-revocation", "SLOW_REJOIN", "indexer")
        self.assertEqual((slow["severity"], slow["subject"]["clientId"]), ("warning", "indexer-1"))
        self.assertIn("waited 34 s for indexer-1 to revoke", slow["message"])

    def test_a_deleted_group_gets_no_advice_about_retention(self):
        lost = finding("scene-slow-revocation", "OFFSETS_LOST", "reports")
        self.assertIn("was deleted", lost["message"])
        self.assertNotIn("Raise", lost["advice"])

    def test_a_recreated_topic_has_one_lane_for_each_name(self):
        (report,) = reports("scene-recreated-topic", "staging")
        self.assertEqual(sorted(one["partition"] for one in report["partitions"]), [0, 1, 2])
        self.assertEqual(report["rebalances"][-1]["why"], "metadataChanged")
        self.assertNotIn("unowned", str(report["partitions"][2]))
        text = " ".join(sentences("scene-recreated-topic", "staging"))
        self.assertIn("The topic staging-in was deleted and created again.", text)


class Events(unittest.TestCase):
    def test_a_deployment_is_one_event(self):
        self.assertRegex(sentences("scene-recreated-topic", "catalog")[1], "^3 members were replaced one by one in 75 s")

    def test_a_group_that_was_empty_in_between_was_not_deployed(self):
        said = " ".join(sentences("scene-slow-revocation", "reports"))
        self.assertRegex(said, "was deleted, and returned without its offsets. Both members left")
        self.assertNotIn("replaced", said)

    def test_events_are_plain_sentences_with_the_newest_first(self):
        count = 0
        for name in sorted({path.name.split(".")[0] for path in SCENARIOS.iterdir()}):
            for report in reports(name):
                times = [event["from"] for event in report["events"] if event["from"]]
                self.assertEqual(times, sorted(times, reverse=True), name)
                for event in report["events"]:
                    count += 1
                    self.assertRegex(event["message"], r"\.$", name)
                    if not event["findings"]:  # those name error codes
                        self.assertNotRegex(event["message"], r"\+\d|[A-Z]+_[A-Z]+|\d{4}-\d\d-\d\dT", name)
        self.assertGreater(count, 300)


if __name__ == "__main__":
    unittest.main()
