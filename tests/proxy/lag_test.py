"""Lag from the cluster alone, with librdkafka and the broker of `scripts/kafka.sh start --name secure --secure --groups-fast`."""

import json
import tempfile
import time
import unittest
import uuid
from pathlib import Path

from bscope import bscope, objects, wait_until
from confluent_kafka import Consumer, Producer, TopicPartition
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")
CLUSTER = ("-b", BROKER["bootstrap"])
SETTINGS = {"bootstrap.servers": BROKER["bootstrap"], "log_level": 0}
TEN_MINUTES_MS = 600_000


def now_ms():
    return int(time.time() * 1000)


class Lag(unittest.TestCase):
    def setUp(self):
        self.name = f"lag-{uuid.uuid4()}"  # of the topic and the group
        self.written_ms = now_ms() - TEN_MINUTES_MS
        self.send("CreateTopics", topics=[{"name": self.name, "numPartitions": 2, "replicationFactor": 1}], timeoutMs=60000)
        self.consumer = Consumer(SETTINGS | {"group.id": self.name, "enable.auto.commit": False})
        self.addCleanup(self.consumer.close)

    def send(self, api, **body):
        result = bscope(*CLUSTER, "send", api, "--yes", "--body", json.dumps(body))
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def produce(self, values, partition=0, producer=None):
        producer = Producer(SETTINGS) if producer is None else producer
        for value in values:
            producer.produce(self.name, value, partition=partition, timestamp=self.written_ms)
        producer.flush()

    def commit(self, offset, partition=0):
        self.consumer.commit(offsets=[TopicPartition(self.name, partition, offset)], asynchronous=False)

    def join(self):
        self.consumer.subscribe([self.name])
        wait_until(lambda: self.consumer.poll(0.1) or self.consumer.assignment(), "an assignment")

    def describe(self, connection=CLUSTER):
        return objects(bscope(*connection, "groups", "describe", self.name, "--format", "json"))[0]

    def row_when(self, key, value, connection=CLUSTER):
        def matching():
            return [row for row in self.describe(connection)["offsets"] or [] if row[key] == value]

        return wait_until(matching, lambda: self.describe(connection))[0]

    def findings(self, connection=CLUSTER):
        return {one["code"]: one for one in objects(bscope(*connection, "findings", "--group", self.name, "--format", "json"))}

    def test_a_stuck_record_is_the_same_in_every_command(self):
        self.produce([b"{}"] * 5 + [b"{broken"] + [b"{}"] * 5)
        self.join()
        for _ in range(10):
            self.commit(5)
        time.sleep(25)  # saves polling: a stall counts after 30 s
        row = self.row_when("verdict", "stuck")
        self.assertEqual((row["unreadOffset"], row["owner"]), (5, self.describe()["members"][0]["memberId"]))
        with tempfile.TemporaryDirectory() as folder:
            recording = Path(folder) / "lag.bsrec"
            live = self.findings((*CLUSTER, "--read-only", "--unmask", "--record", recording))["CONSUMER_STUCK"]
            for stuck in (live, objects(bscope("findings", recording, "--format=json"))[0]):
                self.assertEqual(stuck["blockingRecords"], [{"topic": self.name, "partition": 0, "offset": 5}])
            self.assertIn("is not valid JSON", live["message"])
            self.assertIn(f"bscope -b {BROKER['bootstrap']} fetch", live["next"])
            self.findings((*CLUSTER, "--record", masked := Path(folder) / "masked.bsrec"))
            self.assertEqual([b"{broken" in file.read_bytes() for file in (recording, masked)], [True, False])
            self.assertNotIn("CRC", bscope("groups", "watch", "--file", masked, "--report").stdout)
        listed = objects(bscope(*CLUSTER, "groups", "list", "--lag", "--format", "json"))[0]
        self.assertEqual([(one["lag"], one["verdict"]) for one in listed if one["group"] == self.name], [(6, "stuck")])
        watch = (*CLUSTER, "groups", "watch", self.name, "--since", "1h", "--for", "2s", "--report", "--format", "json")
        wait_until(lambda: any(one.get("lag", {}).get("verdict") == "stuck" for one in objects(bscope(*watch))), "the report")

    def test_the_age_is_exact_in_large_batches_too(self):
        for partition in (0, 1):
            self.produce([b"x" * 300_000] * 2, partition)
            self.commit(1, partition)
        before, rows, after = now_ms(), self.describe()["offsets"], now_ms()
        self.assertEqual([before <= self.written_ms + row["ageMs"] <= after for row in rows], [True, True])

    def test_no_batch_is_fetched_twice_and_none_with_no_records(self):
        self.produce([b"business record"] * 5)
        self.commit(0)
        for options, copies in ((("--for", "2s"), 5), (("--no-records",), 0)):
            with tempfile.TemporaryDirectory() as folder:
                recording = Path(folder) / "lag.bsrec"
                result = bscope(*CLUSTER, "--unmask", "--record", recording, "groups", "describe", self.name, *options)
                self.assertEqual((result.returncode, recording.read_bytes().count(b"business record")), (0, copies))
                self.assertEqual("reading records is turned off" in result.stdout, copies == 0)

    def test_markers_and_aborted_records_are_no_lag_but_an_open_transaction_blocks(self):
        producer = Producer(SETTINGS | {"transactional.id": self.name, "transaction.timeout.ms": TEN_MINUTES_MS})
        producer.init_transactions()
        for end in (producer.commit_transaction, producer.abort_transaction):
            producer.begin_transaction()
            self.produce([b"x"] * 3, producer=producer)
            end()
        for _ in range(10):
            self.commit(3)
        row = self.row_when("lag", 5)
        self.assertEqual((row["verdict"], row["ageMs"]), ("ok", None))
        producer.begin_transaction()
        self.addCleanup(producer.abort_transaction)
        self.produce([b"x"], producer=producer)
        upstream = Consumer(SETTINGS | {"group.id": f"{self.name}-upstream"})
        self.addCleanup(upstream.close)
        for _ in range(10):
            upstream.commit(offsets=[TopicPartition(self.name, 1, 0)], asynchronous=False)
        producer.send_offsets_to_transaction([TopicPartition(self.name, 1, 1)], upstream.consumer_group_metadata())
        began_ms = now_ms()
        verdict = self.describe()["offsets"][0]["verdict"]
        self.assertTrue(verdict != "blocked" or now_ms() - began_ms > 20_000, "the record's timestamp does not date it")
        time.sleep(25)  # saves polling: a transaction counts after 30 s
        self.assertIn(f"a transaction of {self.name}", self.row_when("verdict", "blocked")["reason"])
        self.assertIn("open at offset 8", self.findings()["BLOCKED_BY_TRANSACTION"]["message"])
        self.commit(7)  # the marker
        self.row_when("verdict", "blocked", (*CLUSTER, "--no-records"))
        self.name += "-upstream"
        self.assertIn("holds the group's commit in __consumer_offsets-", self.row_when("verdict", "blocked")["reason"])
        held = self.findings()["BLOCKED_BY_TRANSACTION"]["message"]
        transactional_id = self.name.removesuffix("-upstream")
        self.assertRegex(held, rf"of {transactional_id} \(producer id \d+\) .* group {self.name} .* Compaction")

    def test_deleted_records_are_counted(self):
        self.produce([b"x"] * 1000)
        self.commit(10)
        self.send("DeleteRecords", topics=[{"name": self.name, "partitions": [{"offset": -1}]}], timeoutMs=60000)
        self.assertEqual(self.row_when("verdict", "expired")["logStart"], 1000)
        self.assertRegex(self.findings()["RECORDS_EXPIRED"]["message"], "^990 offsets")

    def test_added_partitions_have_no_owner(self):
        self.produce([b"x"])
        self.commit(0)
        self.join()
        first = [TopicPartition(self.name, 0)]
        wait_until(lambda: self.consumer.poll(0.1) or self.consumer.position(first)[0].offset == 1, "a record")
        self.send("CreatePartitions", topics=[{"name": self.name, "count": 3, "assignments": None}], timeoutMs=60000)
        wait_until(lambda: "unassigned" in [row["verdict"] for row in self.describe()["uncommitted"]], self.describe)
        self.assertIn(f"no member owns {self.name}-2", self.findings()["PARTITION_UNASSIGNED"]["message"])

    def test_without_read_the_rest_is_given(self):
        self.produce([b"x"] * 3)
        self.commit(1)
        topic, group, literal, describe, allow = 2, 3, 3, 8, 3
        acl = {"resourceName": self.name, "resourcePatternType": literal, "principal": "User:bob", "host": "*"}
        acl |= {"operation": describe, "permissionType": allow}
        self.send("CreateAcls", creations=[acl | {"resourceType": kind} for kind in (topic, group)])
        limited = ("-F", Path(BROKER["clients"]) / "restricted.properties")
        row = self.row_when("lag", 2, limited)
        self.assertEqual((row["ageMs"], row["logStart"]), (None, 0))
        self.assertIn("needs READ", row["ageProblem"])
        self.assertIn("NOT_OBSERVED", self.findings(limited))


if __name__ == "__main__":
    unittest.main()
