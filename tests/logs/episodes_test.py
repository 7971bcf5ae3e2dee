"""Causes in time, what a line states, and exports. The restart and the first start are real; the other files are generated."""

import unittest

from bscope import bscope, objects
from stored_logs import StoredLogs

OUTAGE = "BROKER_UNRESPONSIVE"
# By files: each finding as "severity code count cause", and a pattern for their messages.
RESULTS = {
    "commits-then-timeout.log": ("warning COMMIT_REJECTED 8, warning POLL_TIMEOUT 1", "TOO_LARGE"),
    "loop-then-timeout.log": ("warning REBALANCE_STORM 14, warning POLL_TIMEOUT 1", "in a row"),
    "controller.log whole-day.log": (
        f"error CONNECTION_FAILED 60, warning {OUTAGE} 2, note CONNECTION_FAILED 4 {OUTAGE}",
        "59 min",
    ),
    "controller.log outage-and-one-line.log": (
        f"warning {OUTAGE} 2, note CONNECTION_FAILED 1, note CONNECTION_FAILED 30 {OUTAGE}",
        "58 s",
    ),
    "orderly-restart.log": ("note BROKER_SHUTDOWN 1, note REQUEST_FAILING 2 BROKER_SHUTDOWN", "back after 11 s"),
    "first-start.log": ("note CONNECTION_FAILED 11, note CONNECTION_FAILED 9", "started afterwards"),
    "ipv6-then-ipv4.log": ("note CONNECTION_FAILED 4", "worked again"),
    "restart-not-sasl.log": ("warning CONNECTION_FAILED 3", "had been working"),
    "closed-at-one-api.log": ("warning CONNECTION_FAILED 30", "FindCoordinator"),
    "unknown-majority.log": ("error RECORD_TOO_LARGE 1, note NOT_OBSERVED 60", "UNKNOWN_TOPIC_ID"),
    "zookeeper-wait.log": ("warning NOT_OBSERVED 1, note NOT_OBSERVED 1", "Timed out waiting"),
    "elasticsearch-two-failures.json": ("error DESERIALIZATION_FAILED 2", "offset 9"),
    "table-blank-in-group.txt": ("note LAG_SNAPSHOT 1, note LAG_SNAPSHOT 1", "89995"),
    "table-kafka-go.txt": ("note LAG_SNAPSHOT 1", r"kafka-go\) on /10.4.0.9"),
    "table-then-reset.txt": ("note LAG_SNAPSHOT 1", "48568"),
}
EXPLANATIONS = {
    "delivery failed: Broker: Policy violation": "A managed service",
    "Protocol parse failure for ApiVersion v3(flex) at 3/6 (f:1)": "harmless",
    "Protocol read buffer underflow for Fetch v11 at 70/72 (f:1)": "Fetch v11, at byte 70",
    "Error getting request for apiKey: OFFSET_COMMIT, apiVersion: 8, connectionId: c": "body of OffsetCommit v8",
    "Received request for api with key 1 (Fetch) and unsupported version 3": "the oldest is v4",
    "Socket server failed to bind to 0.0.0.0:443: Permission denied.": "below 1024",
    "Local: Fatal error": "created again",
    "Local: Purged in queue": "not sent",
    "kafka write errors (3/3)": "print its elements",
    "Broker: Message size too large": "librdkafka: message.max.bytes",
    "[10] Message Size Too Large": "kafka-go: BatchBytes",
}


class Episodes(StoredLogs):
    ARCHIVE = "episodes.tar.xz"

    def test_each_input_has_its_findings(self):
        for names, (expected, pattern) in RESULTS.items():
            with self.subTest(names):
                found = self.findings(*names.split())
                lines = [f"{one['severity']} {one['code']} {one['count']} {one['effectOf'] or ''}".strip() for one in found]
                self.assertEqual(", ".join(lines), expected)
                self.assertRegex(" ".join(one["message"] for one in found), pattern)

    def test_a_finding_says_whether_it_is_over(self):
        for name, ongoing in (("noon-only.log", True), ("first-start.log", False), ("outage-and-one-line.log", None)):
            self.assertIs(self.findings(name)[0]["ongoing"], ongoing, name)

    def test_a_period_narrows_files(self):
        def narrowed(since, until):
            return bscope("findings", self.folder / "whole-day.log", "--since", since, "--until", until, "--format", "json")

        (found,) = objects(narrowed("2026-03-02T11:10", "2026-03-02T11:19"))
        self.assertEqual(found["episodes"], [{"from": "2026-03-02T11:10:00.000Z", "to": "2026-03-02T11:19:00.000Z", "count": 10}])
        self.assertEqual([one["code"] for one in objects(narrowed("2026-04-01", "2026-04-02"))], ["NOT_OBSERVED"])
        self.assertEqual(narrowed("2026-04-02", "2026-04-01").returncode, 2)

    def test_advice_follows_the_line(self):
        for text, expected in EXPLANATIONS.items():
            self.assertIn(expected, bscope("explain", text).stdout)

    def test_exports_keep_their_pods_apart(self):
        for path in (self.folder / "exports").iterdir():
            self.assertEqual(bscope("capture", path, "--fields", "answered").stdout.split(), ["true"] * 80, path.name)

    def test_exports_have_the_time_of_the_event(self):
        for name in ("gcloud.yaml", "fenced.json"):
            self.assertEqual(self.findings(name)[0]["time"], "2026-11-03T08:00:05.000Z")

    def test_an_instance_id_is_no_part_of_the_client_id(self):
        self.assertEqual(bscope("capture", self.folder / "instance-id.log", "--fields", "clientId").stdout, "producer-1\n")

    def test_a_name_becomes_no_option_or_shell_syntax(self):
        for group in ("--yes", "a&b", "%PATH%", "$(id)"):
            name = self.write("table.txt", ["GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG", f"{group} t 0 1 2 1"])
            self.assertEqual(self.findings(name)[0]["next"], "bscope groups describe GROUP -b HOST:PORT")


if __name__ == "__main__":
    unittest.main()
