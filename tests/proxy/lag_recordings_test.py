#!/usr/bin/env python3
"""Recordings of `bscope findings` on Kafka 4.4.0, with one reading of librdkafka groups whose truth is known."""

import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects
from diagnosis_test import findings, path_of

# What each group's findings must match, as "severity code message". The other groups are healthy.
GROUPS = {
    "hang": "^warning CONSUMER_STUCK .* at offset 25",
    "crash-loop": "^warning RESTART_LOOP 7 members died .* Offset 25 is not valid JSON.* warning CONSUMER_STUCK",
    "evicted": "^warning CONSUMER_STUCK .* at offset 25 .*not valid JSON",
    "stall-over": "^note CONSUMER_STUCK .* at offset 25 for 1 min 40 s.* is over",
    "lost-and-resumed": "^warning RECORDS_EXPIRED .*from 31 to 106, across the log start 80",
    "beyond-end": "^warning OFFSET_OUT_OF_RANGE .*committed at 500000",
    "slow-on-mirror": "^note NOT_OBSERVED",
    "hang-clock-ahead": "^note NOT_OBSERVED",
}


def texts_by_group(name):
    texts = {}
    for one in findings(name):
        group = (one["subject"]["group"] or "").removeprefix("664-")
        texts[group] = f"{texts.get(group, '')}{one['severity']} {one['code']} {one['message']} "
    return texts


class LagRecordings(unittest.TestCase):
    def test_each_group_has_its_true_findings(self):
        texts = texts_by_group("lag-truth")
        self.assertCountEqual(texts, GROUPS)
        for group, pattern in GROUPS.items():
            self.assertRegex(texts[group], pattern)
            self.assertNotIn("GROUP_STOPPED", texts[group])

    def test_only_consumers_that_omit_the_plus_one_are_off_by_one(self):
        """Each group reads a topic of its name. `obo-*` commit the record's offset, and `fails-*` hang on the last record.

        `txn-old*` read short transactions that are stamped 10 minutes back, without DescribeTransactions. `grown*` got
        two partitions, `first-start` is new, `slow` needs 1.8 s for each record, and `marker` reads transactions.
        """
        for name, expected in {
            "lag-everyday": {"printer"},
            "lag-last-record": {"obo-one3", "obo-three3", "obo-txn3", "obo-rare3"},
            "scene-last-record-and-new-partitions": {"obo-one", "obo-three"},
        }.items():
            groups = {group for group, text in texts_by_group(name).items() if "note COMMIT_OFF_BY_ONE" in text}
            self.assertEqual(groups, expected, name)

    def test_a_logged_count_of_members_ends_a_membership(self):
        for name, time in {"log-member-lost-in-reload": "09:00:01.200", "log-member-lost-in-join": "09:00:04.400"}.items():
            events = objects(bscope("groups", "watch", "--file", path_of(name), "--format", "json"))
            departures = [one["time"][11:23] for one in events if one["event"] == "memberLeft"]
            self.assertEqual(departures, [time, "10:30:00.000"])

    def test_an_outage_that_is_over_stays_and_excuses_no_other(self):
        text = texts_by_group("lag-two-outages")["connect-archive-sink"]
        self.assertRegex(text, "^warning GROUP_STOPPED .* 2 min 43 s ago")
        self.assertRegex(text, r"note GROUP_STOPPED .* 6 partitions .* stopped for 4 min \d+ s; the lag reached \d{4}")

    def test_a_partition_without_a_commit_makes_the_total_a_lower_bound(self):
        watch = ("groups", "watch", "readings", "--file", path_of("lag-uncommitted"), "--report")
        lag = objects(bscope(*watch, "--format=json"))[-1]["lag"]
        self.assertEqual((lag["lag"], lag["lagIsPartial"], lag["verdict"]), (0, True, "unknown"))
        self.assertIn("The lag leaves out meters-3", bscope(*watch).stdout)

    def test_negative_lags_in_a_table_are_no_lag_of_zero(self):
        with tempfile.TemporaryDirectory() as folder:
            table = Path(folder) / "table.txt"
            table.write_text(
                "GROUP    TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG    CONSUMER-ID  HOST  CLIENT-ID\n"
                "resizer  photos  0          900             16              -884   -            -     -\n"
                "resizer  photos  1          750             12              -738   -            -     -\n"
            )
            self.assertRegex(bscope("findings", table).stdout, "shows a lag of >=0.* leaves out photos-0, photos-1")

    def test_the_scheduled_delay_of_connect(self):
        report = bscope("groups", "watch", "connect-cluster", "--file", path_of("lag-connect-delay"), "--report").stdout
        self.assertIn(
            "  connect-127.0.0.1:51957 left or timed out. 1 connector and 3 tasks had no worker for 5 min.", report
        )
        self.assertIn("The scheduled delay ended (inferred). 1 connector and 3 tasks were assigned.", report)

    def test_groups_that_fail_together_are_one_finding(self):
        for name, code, broker in (("lag-min-isr-during", "BELOW_MIN_ISR", 3), ("lag-min-isr-after", "CLUSTER_DISRUPTED", None)):
            causes = {(one["code"], one["subject"]["broker"]) for one in findings(name) if one["effectOf"] != code}
            self.assertEqual(causes, {(code, broker), ("GROUP_STOPPED", None)})

    def test_a_topic_below_its_minimum_isr(self):
        (found,) = (one for one in findings("lag-topic-isr") if one["code"] == "BELOW_MIN_ISR")
        self.assertEqual((found["severity"], found["subject"]["topic"]), ("error", "orders"))

    def test_compaction_is_reported_and_hides_no_stopped_group(self):
        texts = texts_by_group("lag-compacted")
        self.assertRegex(texts[""], "^note NOT_OBSERVED .*complete only from 2026-12-31T23:43:37")
        self.assertRegex(texts["mailer"], "^warning GROUP_STOPPED")

    def test_a_pending_commit_blocks_its_group_through_a_restart_of_the_coordinator(self):
        """Three brokers. "healthy" commits in short transactions, and "assign-after" uses assign() in an Empty group."""
        (held,) = (one for one in findings("lag-pending-commit") if one["subject"]["group"])
        self.assertEqual((held["code"], held["count"], held["blockingRecords"]), ("BLOCKED_BY_TRANSACTION", 1, []))
        self.assertRegex(held["message"], r"held-tx \(producer id 0\) .* group held .* Compaction of __consumer_offsets-23")
        lines = objects(bscope("groups", "watch", "--file", path_of("lag-pending-commit"), "--report", "--format=json"))
        reports = {one["group"]: one for one in lines if "rebalances" in one}
        verdicts = {group: report["lag"]["verdict"] for group, report in reports.items()}
        self.assertEqual(verdicts, {"held": "blocked", "healthy": "ok", "assign-after": "ok"})
        self.assertEqual(reports["assign-after"]["events"], [])


if __name__ == "__main__":
    unittest.main()
