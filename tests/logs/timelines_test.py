"""What logs show of groups whose story is known, alone and together."""

import re
import unittest
from pathlib import Path

from stored_logs import BROKER, DORA, StoredLogs, only, reasons

SHORT = "staticReplaced left sessionTimeout"
UNSTATED = "left sessionTimeout left staticReplaced sessionTimeout"
# The departures, and the last generation or epoch of each group.
BROKER_LOGS = [
    ("4.4.0-classic-java", "left sessionTimeout pollTimeout sessionTimeout sessionTimeout", {"java-eager": 13, "java-coop": 19}),
    ("4.4.0-classic-librdkafka", UNSTATED, {"rd-eager": 11, "rd-coop": 16}),
    ("4.4.0-kip848", "left sessionTimeout left sessionTimeout sessionTimeout", {"java-next": 14}),
    ("4.4.0-kip848", UNSTATED, {"rd-next": 12}),
    ("3.9.2-classic-java", "left sessionTimeout pollTimeout staticReplaced sessionTimeout", {"java-eager": 11, "java-coop": 16}),
    ("3.9.2-classic-librdkafka", UNSTATED, {"rd-eager": 11, "rd-coop": 16}),
    ("3.9.2-kip848", SHORT, {"java-next": 7}),
    ("2.8.2-classic", SHORT, {"java-eager": 7, "java-coop": 10, "rd-eager": 7, "rd-coop": 10}),
]


def triggers(events):
    return [event["why"] for event in only(events, "rebalanceEnded")]


class Timelines(StoredLogs):
    def test_broker_logs(self):
        for name, departures, groups in BROKER_LOGS:
            for group, last in groups.items():
                with self.subTest(name, group=group):
                    events = self.watch(group, f"broker-{name}.log")
                    self.assertEqual(reasons(events), departures)
                    self.assertEqual(len(only(events, "memberJoined")), 5 if departures == SHORT else 7)
                    self.assertEqual(events[-1].get("epoch") or events[-1]["generationId"], last)
                    self.assertEqual(triggers(events).count("metadataChanged"), 0 if "2.8" in name else 1)
                    self.assertNotIn("unknown", triggers(events))
                    self.assertEqual({event["source"] for event in events}, {"brokerLog"})
                    self.assertEqual(bool(only(events, "assignment")), name == "3.9.2-kip848")

    def test_the_timeout_that_librdkafka_logs_after_it_was_fenced_is_a_replacement(self):
        fenced = "Broker: Static consumer fenced by other consumer with same group.instance.id"
        lines = [
            f"%0|1799072713.584|FATAL|a#consumer-1| [thrd:main]: Fatal error: {fenced}: OffsetCommit failed: {fenced}",
            "%4|1799072724.722|SESSTMOUT|a#consumer-1| [thrd:main]: Consumer group session timed out (in join-state steady) "
            "after 13017 ms without a successful response from the group coordinator (broker 1, last error was Success): "
            "revoking assignment and rejoining group",
        ]
        self.assertEqual(reasons(self.watch("g", self.write("fenced.log", lines))), "staticReplaced")
        self.assertEqual(reasons(self.watch("g", self.write("silent.log", lines[1:]))), "sessionTimeout")

    def test_client_logs(self):
        for group, name, departures, joins in [
            ("java-eager", "java-2.8.2-eager-bert", "left", 1),
            ("java-eager", "java-3.9.2-eager-dora", "pollTimeout", 2),
            ("java-coop", "java-4.4.0-coop-dora", "pollTimeout", 2),
            ("java-eager", "java-4.4.0-eager-anna", "unknown unknown unknown unknown unknown", 7),
            ("java-eager", "java-4.4.0-eager-stan2", "pollTimeout", 1),
            ("java-next", "java-4.4.0-next-bert", "left", 1),
            ("java-next", "java-4.4.0-next-dora", "pollTimeout", 2),
            ("rd-eager", "librdkafka-cgrp-eager-dora", "pollTimeout", 2),
            ("rd-next", "librdkafka-cgrp-next-dora", "pollTimeout", 2),
            ("depot-sink", "java-client", "pollTimeout left", 2),
            ("stalled.kafka-python.eager", "stalled-kafka-python", "pollTimeout", 2),
            ("stalled.kafkajs.eager", "stalled-kafkajs", "unknown", 2),
        ]:
            with self.subTest(name):
                events = self.watch(group, name + ".log")
                self.assertEqual((reasons(events), len(only(events, "memberJoined"))), (departures, joins))
                self.assertTrue(only(events, "assignment"))

    def test_sarama_shows_generations_and_topic_growth(self):
        self.assertEqual(triggers(self.watch("go-shop", "sarama-a.log")), ["unknown", "unknown", "metadataChanged", "unknown"])

    def test_durations(self):
        for group, name, durations in [
            ("depot-web", "broker-4.4.log", [451, 7359, 1]),
            ("depot-web", "librdkafka.log", [7446, None]),
            ("depot-api", "broker-3.9.log", [180, 2683, 28, 1]),
            ("rd-next", "broker-4.4.0-kip848.log", [None] * 11),
        ]:
            self.assertEqual([one["durationMs"] for one in only(self.watch(group, name), "rebalanceEnded")], durations)

    def test_the_reason_of_a_client_outranks_that_of_the_broker(self):
        for group, broker, client, index, certainty in [
            ("rd-eager", "classic-librdkafka", "librdkafka-cgrp-eager-dora", 2, "observed"),
            ("rd-coop", "classic-librdkafka", "librdkafka-default-coop-dora", 2, "inferred"),
            ("rd-next", "kip848", "librdkafka-cgrp-next-dora", 2, "observed"),
            ("java-next", "kip848", "java-4.4.0-next-dora", 2, "observed"),
            ("java-eager", "classic-java", "java-4.4.0-eager-stan2", 4, "observed"),
        ]:
            with self.subTest(client):
                alone = self.watch(group, f"broker-4.4.0-{broker}.log")
                both = self.watch(group, client + ".log", f"broker-4.4.0-{broker}.log")
                expected = reasons(alone).split()
                expected[index] = "pollTimeout"
                self.assertEqual(reasons(both).split(), expected)
                self.assertEqual(only(both, "memberLeft")[index]["certainty"], certainty)
                self.assertEqual(len(triggers(both)), len(triggers(alone)))

    def test_a_line_without_a_group_is_not_given_to_a_namesake(self):
        events = self.watch("rd-eager", "broker-4.4.0-classic-librdkafka.log", "librdkafka-default-coop-dora.log")
        self.assertEqual(reasons(events), UNSTATED)
        self.assertIn("add this member's log", only(events, "memberLeft")[2]["words"])

    def test_a_poll_timeout_after_the_removal_is_not_its_cause(self):
        late = self.write("late.log", [line.replace("08:38:25", "08:39:25") for line in self.lines("java-4.4.0-eager-stan2.log")])
        self.assertEqual(reasons(self.watch("java-eager", BROKER, late)), reasons(self.watch("java-eager", BROKER)))

    def test_logs_and_records_give_each_event_once(self):
        for group, logs in [
            ("java-coop", [BROKER, "java-4.4.0-coop-dora.log"]),
            ("rd-coop", ["broker-4.4.0-classic-librdkafka.log", "librdkafka-default-coop-dora.log"]),
            ("rd-next", ["broker-4.4.0-kip848.log", "librdkafka-cgrp-next-dora.log"]),
        ]:
            with self.subTest(group):
                alone, both = self.watch(group, *logs), self.watch(group, "offsets-run-a.tar.xz", *logs, logs[0])
                # Only its commits show that the static member stopped polling.
                self.assertEqual(reasons(both).split(), [*reasons(alone).split()[:-1], "pollTimeout"])
                self.assertEqual(triggers(both), [*triggers(alone)[:-1], "pollTimeout"])
                self.assertEqual(len(only(both, "memberJoined")), 7)
                self.assertTrue(all(one["moved"] and one["durationMs"] for one in only(both, "rebalanceEnded")))
                records, client = (self.watch(group, "offsets-run-a.tar.xz", *more) for more in ([], logs[1:]))
                self.assertEqual(len(triggers(client)), len(triggers(records)))
                self.assertEqual(len(reasons(client).split()), 5)

    def test_moves_are_known_only_with_all_assignments(self):
        for client, is_known in [("java-4.4.0-eager-anna.log", True), (DORA, False)]:
            for rebalance in only(self.watch("java-eager", BROKER, client), "rebalanceEnded"):
                self.assertEqual((bool(rebalance["moved"]), "movesUnknown" in rebalance), (is_known, not is_known))

    def test_excerpts(self):
        for name, pattern, departures, rebalances in [
            (BROKER, "08:29:36|08:30:4", "left sessionTimeout", 2),
            (BROKER, "Preparing", "left sessionTimeout left sessionTimeout sessionTimeout", 13),
            (BROKER, "Preparing|Stabilized", "left sessionTimeout left sessionTimeout sessionTimeout", 13),
            (BROKER, "has failed", "sessionTimeout sessionTimeout sessionTimeout", 3),
            (DORA, "WARN", "pollTimeout", 1),
            (DORA, "08:33:02", "pollTimeout", 1),
        ]:
            with self.subTest(pattern):
                events = self.watch("java-eager", self.write("part.log", filter(re.compile(pattern).search, self.lines(name))))
                self.assertEqual((reasons(events), len(only(events, "rebalanceStarted"))), (departures, rebalances))
                self.assertTrue(all((one["durationMs"] or 0) < 5000 for one in only(events, "rebalanceEnded")))

    def test_missing_generations_are_a_gap(self):
        events = self.watch("java-eager", self.write("gap.log", [line for line in self.lines(BROKER) if " 08:28:" not in line]))
        self.assertEqual([one["why"] for one in only(events, "blind")], ["the logs lack generations 3 to 4"])

    def test_a_rebalance_does_not_last_from_the_end_of_one_source_to_the_next(self):
        recording = Path(__file__).parents[1] / "proxy/scenarios/lag-min-isr-during.bsrec.zst"
        lines = [re.sub(r"\d{4}-\d\d-\d\d", "2027-01-02", line, count=1) for line in self.lines(BROKER) if "java-eager" in line]
        log = self.write("later.log", [line.replace("java-eager", "shipping") for line in lines])
        events = self.watch("shipping", recording, log)
        self.assertEqual(only(events, "blind")[-1]["why"], "one source ends in a rebalance, and the next one begins later")
        cut = only(events, "rebalanceEnded")[1]
        self.assertIsNone(cut["durationMs"])
        self.assertEqual([phase for phase in cut["phases"] if phase["ms"] > 60_000], [])
        codes = {one["code"] for one in self.findings(recording, log) if one["subject"]["group"] == "shipping"}
        self.assertEqual(codes & {"CONSUMER_STUCK", "SLOW_REJOIN"}, {"CONSUMER_STUCK"})

    def test_a_group_that_starts_again(self):
        events = self.watch("java-eager", "broker-3.9.2-classic-java.log", BROKER)
        self.assertEqual((len(triggers(events)), len(only(events, "memberJoined"))), (24, 14))

    def test_findings_cite_both_lines_and_no_text(self):
        client = self.write("secret.log", ["password=hunter2", *self.lines(DORA)])
        findings = [one for one in self.findings(BROKER, client) if one["subject"]["group"] == "java-eager"]
        codes = {"POLL_TIMEOUT", "SESSION_TIMEOUT", "COMMIT_REJECTED", "RECORDS_SKIPPED"}  # partitions were added
        self.assertEqual({one["code"] for one in findings}, codes)
        cited = next(one["lines"] for one in findings if one["code"] == "POLL_TIMEOUT")
        self.assertEqual(len({line["file"] for line in cited}), 2)
        for line in cited:
            self.assertIn("poll timeout has expired", self.lines(line["file"])[line["line"] - 1])
        self.assertNotIn("hunter2", self.run_watch([BROKER, client], "--report").stdout)

    def test_several_scenarios_on_one_broker(self):
        for files, group, codes, pattern in [
            ("pod1", "podsn", "POLL_TIMEOUT COMMIT_REJECTED", ""),
            ("merged", "pods", "POLL_TIMEOUT", "stopped polling Process"),
            ("server merged", "podsn", "POLL_TIMEOUT COMMIT_REJECTED", ""),
            ("server rdpydbg", "rdpydbg", "POLL_TIMEOUT", ""),
            ("server rdpy", "rdpy", "POLL_TIMEOUT", ""),
            ("server kp", "kp", "POLL_TIMEOUT", "^kafka-python"),
            ("server app", "shr", "POLL_TIMEOUT", "^h1"),
            ("server app", "rev", "POLL_TIMEOUT", "rebalance listener"),
            ("app", "rev", "POLL_TIMEOUT", "^r1"),
            ("server app", "slow", "SLOW_REJOIN", "for w1"),
            ("restart rdrs", "rdrs", "SESSION_TIMEOUT POLL_TIMEOUT", "no response from its coordinator.*raise session"),
        ]:
            with self.subTest(files, group=group):
                found = self.findings(*(f"mixed-{name}.log" for name in files.split()))
                found = [one for one in found if one["subject"]["group"] == group and one["severity"] != "note"]
                self.assertEqual(" ".join(one["code"] for one in found), codes)
                self.assertRegex(found[0]["message"] + " " + found[0]["advice"], pattern or ".")

    def test_triggers_of_rarer_rebalances(self):
        both = ("mixed-server.log", "mixed-app.log")
        self.assertEqual(triggers(self.watch("mig", *both)), ["joined", "migration", "left", "migration", "left"])
        self.assertIn("subscriptionChanged", triggers(self.watch("subn", *both)))
        self.assertEqual(
            triggers(self.watch("rdcoop", "mixed-rdcoop.log")), ["joined", "joined", "pollTimeout", "joined", "left", "left"]
        )
        self.assertEqual(len(only(self.watch("rdrs", "mixed-restart.log"), "coordinatorChanged")), 1)

    def test_offsets_out_of_range(self):
        for client, offsets in [
            ("java", " from offset 3 to 10"),
            ("kafka-python", " from offset 3 to 10"),
            ("librdkafka", " from offset 3"),
            ("kafkajs", ""),
        ]:
            finding = self.findings(f"range-{client}.log")[0]
            self.assertEqual(finding["code"], "OFFSET_OUT_OF_RANGE")
            self.assertIn(f"orders-0{offsets}:", finding["message"])

    def test_a_reset_without_a_committed_offset_is_a_note(self):
        [reset] = [one for one in self.findings("java-client.log") if one["code"] == "OFFSET_RESET"]
        self.assertEqual(reset["severity"], "note")
        self.assertTrue(reset["lines"])

    def test_a_log_without_group_events_names_the_logger(self):
        result = self.run_watch([self.write("quiet.log", self.lines(BROKER)[:2])])
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, "2 lines, 1 used; no group events.*kafka.coordinator.group.*debug=cgrp")


if __name__ == "__main__":
    unittest.main()
