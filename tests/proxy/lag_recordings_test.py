#!/usr/bin/env python3
"""Recordings of `bscope findings` on Kafka 4.4.0, with one reading of librdkafka groups whose truth is known."""

import unittest

from diagnosis_test import findings

# What each group's findings must match, as "severity code message". The other groups are healthy.
GROUPS = {
    "hang": "^warning CONSUMER_STUCK .* at offset 25",
    "crash-loop": "^warning CONSUMER_STUCK .* at offset 25 .*not valid JSON",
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


if __name__ == "__main__":
    unittest.main()
