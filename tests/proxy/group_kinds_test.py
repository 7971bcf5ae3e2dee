#!/usr/bin/env python3
"""Kafka Streams, share groups and migrations, in recordings and logs of Java 4.4.0 clients."""

import unittest

from bscope import bscope, objects
from diagnosis_test import events, findings, path_of


def with_code(name, code):
    return [one for one in findings(name) if one["code"] == code]


def warnings(name):
    return [(one["code"], one["subject"]["group"]) for one in findings(name) if one["severity"] != "note"]


def report(name, group):
    return objects(bscope("groups", "watch", group, "--file", path_of(name), "--report", "--format", "json"))[-1]


def watch_text(name, group, *options):
    return bscope("groups", "watch", group, "--file", path_of(name), *options).stdout


class Streams(unittest.TestCase):
    def test_a_restoring_task_is_not_stuck(self):
        self.assertEqual(warnings("lag-streams-restoring"), [])
        (found,) = with_code("lag-streams-restoring", "TASK_RESTORING")
        self.assertIn("1_3 is restoring: 9,737 of 15,053", found["message"])

    def test_classic_members_have_tasks_and_standbys(self):
        self.assertRegex(watch_text("lag-streams-watch", "views-old"), r"#1 assigned [01]_\d.* \(standby 1_\d")

    def test_every_probe_is_the_trigger_of_its_rebalance(self):
        self.assertEqual(watch_text("lag-streams-watch", "views-old").count("started: probing rebalance"), 3)

    def test_many_generations_of_one_rebalance_are_a_storm(self):
        (storm,) = with_code("lag-streams-rebalance-loop", "REBALANCE_STORM")
        self.assertRegex(storm["message"], r"One rebalance went through \d\d generations")
        self.assertEqual([group for code, group in warnings("lag-streams-watch") if code == "REBALANCE_STORM"], ["views-old"])

    def test_a_task_that_may_have_no_state_is_not_called_restoring(self):
        messages = " ".join(one["message"] for one in with_code("lag-streams-rebalance-loop", "TASK_RESTORING"))
        self.assertRegex(messages, r"1_\d is probably restoring")
        self.assertNotRegex(messages, r"0_\d is")

    def test_a_restore_begins_no_earlier_than_its_takeover(self):
        (event,) = (one for one in report("lag-streams-restoring", "views-new-b")["events"] if "restoring" in one["message"])
        self.assertGreater(event["from"], "2027-01-02T11:09:49")

    def test_standbys_are_not_left_unread(self):
        (timeout,) = (one for one in with_code("lag-streams-watch", "SESSION_TIMEOUT") if one["subject"]["group"] == "views-new")
        self.assertIn("4 tasks", timeout["message"])

    def test_both_closed_and_killed_classic_instances_time_out(self):
        timeouts = [one for one in with_code("lag-streams-watch", "SESSION_TIMEOUT") if one["subject"]["group"] == "views-old"]
        self.assertEqual([one["message"][:19] for one in timeouts], ["2 members timed out"])


class ShareGroups(unittest.TestCase):
    def rows(self, *options):
        arguments = ["offsets", "--topic", "__share_group_state", "--file", path_of("lag-share-state"), "--format", "json"]
        return {one["offset"]: one["info"] for one in objects(bscope(*arguments, *options))}

    def test_rows_say_what_happened_to_a_record(self):
        rows = self.rows()
        self.assertEqual(rows[90], "jobs-0: 100 available again, delivery 2 was released or timed out")
        self.assertEqual(rows[93], "jobs-0: 100 archived after 5 deliveries")
        self.assertIn(93, self.rows("--filter", "archived"))
        self.assertNotIn(90, self.rows("--filter", "archived"))

    def test_a_drop_says_that_its_limit_is_assumed(self):
        (drop,) = with_code("lag-share-state", "RECORDS_DROPPED")
        self.assertRegex(drop["message"], "archived 1 of its records .* default delivery limit.* jobs-0 at offset 100")
        self.assertIn("could not be read", drop["advice"])

    def test_without_the_state_topic_the_group_is_not_called_healthy(self):
        notes = {one["subject"]["group"]: one["message"] for one in with_code("lag-streams-watch", "NOT_OBSERVED")}
        self.assertIn("whether records are dropped cannot be seen", notes["resizer"])

    def test_the_first_assignment_has_a_trigger(self):
        self.assertEqual(len(events("lag-streams-watch", "rebalanceStarted", "resizer")), 2)
        self.assertNotIn("unknown trigger", watch_text("lag-streams-watch", "resizer"))


class Migrations(unittest.TestCase):
    def test_a_refusal_is_one_error_from_each_source(self):
        for name in ("migration-refused", "migration-broker", "migration-client"):
            with self.subTest(name):
                self.assertEqual(warnings(name), [("MIGRATION_REFUSED", "ledger")])
                self.assertRegex(with_code(name, "MIGRATION_REFUSED")[0]["message"], "consumer protocol: .* custom assignor")

    def test_a_capture_names_the_assignor(self):
        self.assertIn("weighted", with_code("migration-refused", "MIGRATION_REFUSED")[0]["message"])

    def test_a_half_migrated_group_names_its_classic_members(self):
        members = report("lag-migration-half-done", "billing-b")["members"]
        protocols = {one["clientId"]: one["groupProtocol"] for one in members}
        self.assertEqual(protocols, {"billing-1": "consumer", "billing-2": "classic", "billing-3": "classic"})
        text = watch_text("lag-migration-half-done", "billing-b", "--report")
        self.assertIn("2 of 3 still classic: billing-2, billing-3", text)


class CommitOwners(unittest.TestCase):
    def test_a_commit_names_the_owner_of_its_partition(self):
        records = objects(bscope("offsets", "--file", path_of("lag-streams-watch"), "--format", "json"))
        lines = "\n".join(one.get("info", "") for one in records)
        for owner in ("ledger-3·6282", "531b11b0 #1", "101d4624 #1"):
            self.assertRegex(lines, rf"clicks-\d: \d+, owner {owner}\n")


if __name__ == "__main__":
    unittest.main()
