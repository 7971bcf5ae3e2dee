#!/usr/bin/env python3
"""Whose fault it is, in stored runs with franz-go, sarama, kafka-go, aiokafka, Spring and Streams."""

import unittest

from diagnosis_test import departures, events, findings


def text_of(found):
    return " ".join(f"{one['message']} {one['advice']}" for one in found)


class Production(unittest.TestCase):
    def test_timeouts_are_the_effects_of_the_broker_for_a_named_group_too(self):
        for name in ("wire", "logs"):
            broker, *others = findings(f"production-broker-stall-{name}", "--group", "f05-spring")
            self.assertEqual((broker["subject"]["broker"], "SESSION_TIMEOUT" in broker["effects"]), (1, True))
            self.assertEqual(
                {one["effectOf"] for one in others if one["code"] not in ("OFFSET_RESET", "NOT_OBSERVED")},
                {"BROKER_UNRESPONSIVE"},
            )

    def test_timeouts_of_several_processes_do_not_get_the_topic_of_one(self):
        found = findings("production-broker-stall-logs")
        self.assertEqual({one["subject"]["topic"] for one in found if one["code"] == "BROKER_UNRESPONSIVE"}, {None})

    def test_records_of_a_quiet_topic_do_not_show_why_a_member_departed(self):
        for name, group in (("kill", "p05-spring-kill"), ("clean-close", "h41-spring-quiet44")):
            found = findings(f"production-{name}-on-quiet-topic", "--group", group)
            self.assertEqual([(one["severity"], one["code"]) for one in found], [("note", "MEMBER_DEPARTED")])

    def test_an_eager_member_revokes_what_it_keeps_too(self):
        changes = events("production-thawed-kafka-3-9", "assignment", "eager")
        kept = next(one for one in changes if one["removed"] and "regained" in one)
        revoked = [number for key in ("removed", "regained") for numbers in kept[key].values() for number in numbers]
        self.assertCountEqual(revoked, range(4))

    def test_nobody_departs_in_a_scale_up(self):
        self.assertEqual(departures("production-kip848-scale-up"), [])

    def test_go_clients_get_no_java_settings(self):
        text = text_of(findings("production-hung-consumer-prefetching") + findings("production-crash-loop-wrong-record"))
        self.assertIn("lower MaxWait in the ReaderConfig", text)
        self.assertNotRegex(text, r"session\.timeout|group\.protocol|enable\.auto")


if __name__ == "__main__":
    unittest.main()
