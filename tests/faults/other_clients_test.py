#!/usr/bin/env python3
"""Traffic and records of clients other than Java's and librdkafka. data/NAME.txt has what really happened."""

import json
import struct
import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope, objects
from fake_cluster import OFFSETS, FakeCluster, Partition, encoded

DATA = Path(__file__).parent / "data"


def diagnostics(client):
    exchanges = objects(bscope("capture", DATA / f"{client}.pcapng", "--format", "json"))
    return {(found["severity"], found["code"]) for exchange in exchanges for found in exchange["diagnostics"]}


def events(path, *names):
    return [event for event in objects(bscope("groups", "watch", "--file", path, "--format", "json")) if event["event"] in names]


def tree(client):
    return bscope("capture", DATA / f"{client}.pcapng", "--verbose").stdout


class OtherClients(unittest.TestCase):
    def test_franz_go_has_sticky_user_data_under_cooperative_sticky(self):
        self.assertEqual({severity for severity, _ in diagnostics("franz-go")}, {"note"})
        self.assertIn("contains StickyAssignorUserData v1", tree("franz-go"))
        self.assertIn("Generation: 3\n", tree("franz-go"))

    def test_a_second_round_is_noticed_from_its_own_beginning(self):
        second = events(DATA / "franz-go.pcapng", "rebalanceEnded")[1]
        self.assertAlmostEqual(max(phase["ms"] for phase in second["phases"] if phase["phase"] == "notice"), 500, delta=10)

    def test_kafka_go_declares_v1_and_writes_v0(self):
        self.assertEqual({found for found in diagnostics("kafka-go") if found[0] != "note"}, {("warning", "OLDER_LAYOUT")})
        self.assertFalse(any("undecoded" in event for event in events(DATA / "kafka-go.pcapng", "memberJoined")))

    def test_describe_shows_the_assignment_whatever_the_subscription(self):
        for metadata in (b"\0\1" + logs.subscription("t")[2:], b"\0\0\0"):
            with self.subTest(metadata), FakeCluster() as cluster:
                cluster.topics[OFFSETS], cluster.groups = [Partition()], {"g": (1, {"a": [0, 1, 2]})}
                group = cluster.described(1, "g")
                group["members"][0]["memberMetadata"] = encoded(metadata)
                cluster.described = lambda node, name, group=group: group
                self.assertIn("t 0-2", bscope("-b", cluster.address, "groups", "describe", "g").stdout)

    def test_kafka_python_puts_a_version_before_its_user_data(self):
        self.assertEqual({severity for severity, _ in diagnostics("kafka-python")}, {"note"})
        self.assertIn("contains StickyAssignorUserData v1, 34 bytes, after version 1", tree("kafka-python"))

    def test_the_leader_rejoined(self):
        causes = [event["why"] for event in events(DATA / "kafka-python.pcapng", "rebalanceStarted")]
        self.assertEqual(causes, ["joined", "leaderRejoined", "joined", "left", "left"])

    def test_sarama_repeats_its_user_data_in_the_assignment(self):
        sticky = struct.pack(">i", 1) + logs.string("t") + struct.pack(">iii", 1, 0, 7)
        body = {"protocolType": "consumer", "protocolName": "sticky", "assignment": encoded(logs.assignment("t", [0], sticky))}
        wire = bscope("encode", "SyncGroupResponse", "--version", "5", "--body", json.dumps(body), "--format", "hex").stdout
        self.assertIn("Generation: 7", bscope("decode", "SyncGroupResponse", "--version", "5", wire).stdout)

    def test_the_late_response_of_a_frozen_coordinator_is_stale(self):
        path = DATA / "frozen-coordinator.pcapng"
        self.assertEqual(len(events(path, "rebalanceStarted")), 4)
        self.assertEqual([event["event"] for event in events(path, "memberJoined", "memberLeft")].count("memberJoined"), 2)
        self.assertEqual([event["reason"] for event in events(path, "memberLeft")], ["left", "left"])
        self.assertEqual([event for event in events(path, "blind") if "clock" in event["why"]], [])

    def test_records_without_timestamps_give_generations_in_offset_order(self):
        generations = [{"a": [0, 1]}, {"a": [0], "b": [1]}, {"b": [0, 1]}]
        with tempfile.TemporaryDirectory() as folder:
            log = Path(folder, f"{OFFSETS}-0", "00000000000000000000.log")
            log.parent.mkdir()
            old = [logs.message_v0(i, *logs.group_metadata("g", i + 1, members)) for i, members in enumerate(generations)]
            log.write_bytes(b"".join(old) + logs.batch(3, *logs.group_metadata("g", 4, {"b": [0], "c": [1]})))
            ended, left = events(log, "rebalanceEnded"), events(log, "memberLeft")
        found = [(event["generationId"], event["time"]) for event in ended]
        self.assertEqual(found, [(1, None), (2, None), (3, None), (4, "2023-11-14T22:13:20.000Z")])
        self.assertEqual([event["durationMs"] for event in ended[:3]], [None] * 3)
        self.assertEqual([(event["member"], event["reason"]) for event in left], [("a", "unknown")])


if __name__ == "__main__":
    unittest.main()
