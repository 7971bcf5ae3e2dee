"""Logs as people bring them, from reports.tar.xz.

clients/ is real output with Kafka 3.9.2: a joins, b joins, b stalls and returns (not with franz-go), b closes, a closes.
cases/ has one problem per file, as real output or in the software's wording.
"""

import json
import unittest

from bscope import bscope, objects
from stored_logs import StoredLogs, only, reasons

STALLS = "pollTimeout left"
DEPARTURES_OF_B = {
    **dict.fromkeys(("java-2.1", "java-2.3", "java-2.5", "java-2.7"), STALLS),
    **{f"kafka-python-{release}": STALLS for release in ("1.4.7", "2.0.2", "2.2", "2.3", "3.0")},
    "kafka-python-2.1": "pollTimeout",  # it crashed while closing
    **dict.fromkeys(("aiokafka-0.8.0", "aiokafka-0.15"), "left left"),
    **dict.fromkeys(("franz-basic", "franz-slog", "franz-eager"), "left"),
    **dict.fromkeys(("kafkajs-pino", "kafkajs-text", "kafkajs-inspect"), "unknown left"),
}


class Reports(StoredLogs):
    ARCHIVE = "reports.tar.xz"

    def test_each_client_has_a_timeline(self):
        events = objects(self.run_watch([f"clients/{group}-b.log" for group in DEPARTURES_OF_B]))
        for group, departures in DEPARTURES_OF_B.items():
            with self.subTest(group):
                own = [one for one in events if one["group"] == group]
                self.assertEqual(reasons(own), departures)
                self.assertTrue(only(own, "assignment"))
                self.assertEqual(len(only(own, "rebalanceStarted")), len(only(own, "rebalanceEnded")))

    def test_clients_add_no_member_to_those_of_the_coordinator(self):
        def members(name):
            events = [one for one in objects(self.run_watch([name])) if one["group"] in DEPARTURES_OF_B]
            self.assertEqual(only(events, "violation"), [])
            return [(one["time"], one["member"]) for one in only(events, "memberJoined") + only(events, "memberLeft")]

        self.assertEqual(members("clients"), members("clients/broker.log"))

    def test_joins_departures_and_rebalances(self):
        for name, joins, departures, rebalances in [
            ("java-2.6", 3, "left left left", 6),
            ("kafka-python-2.0", 4, "left pollTimeout left left", 8),
            ("kafka-python-3", 4, "left pollTimeout left left", 8),
            ("kafkajs-winston", 1, "left", 4),
            ("threads-close", 3, "left left left", 2),
            ("threads-broker", 1, "left left left", 2),  # 3.9 logs no further join of an empty group
            ("last-leave", 2, "left left", 3),
        ]:
            events = objects(self.run_watch([f"cases/{name}.log"]))
            self.assertEqual(
                (len(only(events, "memberJoined")), reasons(events), len(only(events, "rebalanceEnded")), only(events, "blind")),
                (joins, departures, rebalances, []),
                name,
            )

    def test_a_stack_trace_counts_once_in_any_wrapper(self):
        for wrap in (
            lambda line: "app-1  | " + line,
            lambda line: "2026-12-30T08:19:06.000Z stdout F " + line,
            lambda line: json.dumps({"pod": "a", "message": line}),
            lambda line: json.dumps({"log": line + "\n"}, separators=(",", ":")),
        ):
            found = self.findings(self.write("wrapped.log", map(wrap, self.lines("cases/poison.log"))))
            self.assertEqual(
                [(one["code"], one["count"]) for one in found if one["severity"] != "note"], [("CONSUMER_STUCK", 30)]
            )

    def test_a_seek_without_a_group_is_nothing(self):
        result = bscope("findings", self.folder / "cases/seek.log")
        self.assertEqual((result.returncode, result.stdout), (0, ""))

    def test_a_slow_loop_must_be_steady(self):
        for minutes, codes in [(range(0, 40, 5), ["REBALANCE_STORM"]), ((0, 1, 2, 14, 15, 27, 28, 42), [])]:
            lines = [
                line.replace("06:00:", f"06:{minute:02}:").replace("8123400", str(at + 5)).replace("8123401", str(at + 6))
                for at, minute in enumerate(minutes)
                for line in self.lines("cases/loop-excerpt.log")[:3]
            ]
            self.assertEqual([one["code"] for one in self.findings(self.write("slow.log", lines))], codes)

    def test_unknown_wordings_are_counted_and_leave_no_rebalance_open(self):
        lines = [
            line.replace("joined group with generation", "joined as number") for line in self.lines("clients/java-2.3-a.log")
        ]
        name = self.write("unknown.log", lines)
        self.assertEqual(sum(one["count"] for one in self.findings(name) if one["title"] == "Lines not understood"), 5)
        events = self.watch("java-2.3", name)
        self.assertEqual(
            [one["durationMs"] for one in only(events, "rebalanceEnded")], [None] * len(only(events, "rebalanceStarted"))
        )

    def test_a_table_is_one_moment(self):
        [finding] = self.findings("cases/table.txt")
        self.assertRegex(finding["message"], "lag of 48568.*48567, is in boxes-1")

    def test_a_padded_table_without_members(self):
        rows = ("GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID", "g t 0 5 105 100 -", "g t 1 - 50 - -")
        [finding] = self.findings(self.write("empty.txt", ("".join(cell.ljust(16) for cell in row.split()) for row in rows)))
        self.assertRegex(finding["message"], "lag of >=100.*without an owner: 2 of 2.*without a committed offset: 1 of 2")

    def test_other_failures_are_not_blamed_on_kafka(self):
        lines = [
            f"2026-03-04 13:{minute:02}:00 {text}"
            for minute in range(10)
            for text in (
                "ERROR orders-kafka-consumer dial tcp 10.0.0.1:4000: connect: connection refused",
                "ERROR kafka handler: dial tcp 10.0.0.1:5432: connect: connection refused",
                "ERROR [org.springframework.kafka.KafkaListenerEndpointContainer#0-0-C-1] "
                "PKIX path building failed, INVALID_REQUEST",
                "DEBUG org.apache.kafka.common.errors.UnsupportedVersionException: The node does not support X",
                "INFO no messages received from kafka within the allocated time for partition 0 of t at offset 4: "
                "[7] Request Timed Out",
            )
        ]
        self.assertEqual({one["code"] for one in self.findings(self.write("other.log", lines))}, {"NOT_OBSERVED"})

    def test_messages_fit(self):
        lines = bscope("findings", self.folder / "cases/folder").stderr.splitlines()
        self.assertEqual(
            [line for line in lines if "no group" in line], ["bscope: 8 other files have no group events and no known errors"]
        )
        self.assertNotIn("coordinator", bscope("findings", self.folder / "cases/expiring.log").stderr)
        self.assertIn(
            "this is text", bscope("findings", self.folder / self.write("list.txt", ["Flour, water and salt"] * 3)).stderr
        )


class Explain(unittest.TestCase):
    def test_codes_names_and_exceptions(self):
        for text in (
            "27",
            "rebalance_in_progress",
            "org.apache.kafka.common.errors.RebalanceInProgressException",
            "[a,REBALANCE_IN_PROGRESS]",
        ):
            [one] = objects(bscope("explain", text, "--format", "json"))
            self.assertEqual(one["error"], {"code": 27, "name": "REBALANCE_IN_PROGRESS"}, text)

    def test_a_clock_time_beside_a_date_is_of_that_day(self):
        text = "2025-06-05 17:52:21 6/6 brokers are down\n17:52:28 6/6 brokers are down"
        self.assertIn("2 occurrences in 7.0 s", bscope("explain", text).stdout)

    def test_unknown_text(self):
        for text in ("", "9999", "1.27", "error=invalid_request", "KAFKA_REQUEST_TIMED_OUT_MS=5"):
            result = bscope("explain", text)
            self.assertEqual((result.returncode, result.stdout), (1, ""), text)

    def test_shell_syntax_stays_out_of_the_next_command(self):
        [one] = objects(bscope("explain", "Topic a;`id`$x not present in metadata after 60000 ms.", "--format", "json"))
        self.assertEqual(one["next"], "bscope topics -b HOST:PORT")


if __name__ == "__main__":
    unittest.main()
