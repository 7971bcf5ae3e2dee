"""Lag from the cluster alone, with librdkafka and the broker of `scripts/kafka.sh start --name secure --secure --groups-fast`."""

import json
import os
import subprocess
import tempfile
import threading
import time
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from unittest import mock

from bscope import Proxy, bscope, create_topic, objects, wait_until
from confluent_kafka import Consumer, Producer, TopicPartition
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")
CLUSTER = ("-b", BROKER["bootstrap"])
SETTINGS = {"bootstrap.servers": BROKER["bootstrap"], "log_level": 0}
TEN_MINUTES_MS = 600_000


def now_ms():
    return int(time.time() * 1000)


class JumpingClock:
    """The system clock of the programs that get `environment`. Their steady clocks are not faked."""

    def __init__(self, folder, jump):
        self.file, self.jump_text = Path(folder) / f"clock{jump}", jump
        self.file.write_text("+0")
        library = subprocess.check_output(["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"], text=True).strip()
        self.environment = {"LD_PRELOAD": library, "FAKETIME_TIMESTAMP_FILE": str(self.file)}
        self.environment |= {"FAKETIME_NO_CACHE": "1", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}

    def jump(self):
        self.file.with_suffix(".new").write_text(self.jump_text)
        self.file.with_suffix(".new").replace(self.file)


@contextmanager
def healthy_group(bootstrap, group, topic):
    """Writes, reads and commits partition 1 five times a second, always a few records behind."""
    consumer = Consumer(SETTINGS | {"bootstrap.servers": bootstrap, "group.id": group, "auto.commit.interval.ms": 200})
    consumer.assign([TopicPartition(topic, 1, 0)])
    producer = Producer(SETTINGS)
    is_over = threading.Event()

    def run():
        for _ in range(3):
            producer.produce(topic, b"{}", partition=1)
        while not is_over.wait(0.2):
            producer.produce(topic, b"{}", partition=1)
            consumer.poll(0.1)
        producer.flush()
        consumer.close()

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(run)
        try:
            yield
        finally:
            is_over.set()
        running.result()


class Lag(unittest.TestCase):
    def setUp(self):
        self.name = f"lag-{uuid.uuid4()}"  # of the topic and the group
        self.written_ms = now_ms() - TEN_MINUTES_MS
        create_topic(CLUSTER, self.name, 2)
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

    def restricted_login(self):
        """It may describe only the topic and the group of this test."""
        topic, group, literal, describe, allow = 2, 3, 3, 8, 3
        acl = {"resourceName": self.name, "resourcePatternType": literal, "principal": "User:bob", "host": "*"}
        acl |= {"operation": describe, "permissionType": allow}
        self.send("CreateAcls", creations=[acl | {"resourceType": kind} for kind in (topic, group)])
        return ("-F", Path(BROKER["clients"]) / "restricted.properties")

    def check_a_denied_topic(self, protocol, left_out):
        denied = f"{self.name}-denied"
        create_topic(CLUSTER, denied)
        self.produce([b"x"] * 3)
        self.commit(3)
        member = Consumer(SETTINGS | {"group.id": self.name, "group.protocol": protocol})
        self.addCleanup(member.close)
        member.subscribe([self.name, denied])
        wait_until(lambda: member.poll(0.1) is None and len(member.assignment()) == 3, "an assignment")
        limited = self.restricted_login()

        def listed(login):
            groups = objects(bscope(*login, "groups", "list", "--lag", "--for", "1ms", "--json"))[0]
            return [(one["lag"], one.get("lagIsPartial"), one["verdict"]) for one in groups if one["group"] == self.name]

        wait_until(lambda: listed(limited) == [(0, True, "unknown")], lambda: listed(limited))
        self.assertEqual(listed(CLUSTER), [(0, None, "ok")])
        note = f"leaves out {left_out.format(denied)}: TOPIC_AUTHORIZATION_FAILED"
        result = bscope(*limited, "groups", "list", "--lag")
        self.assertRegex(result.stdout, f"{self.name} .* >=0 +unknown")
        self.assertIn(note, result.stderr)
        self.assertIn(note, bscope(*limited, "findings", "--group", self.name).stdout)
        return self.describe(limited)

    def test_a_denied_topic_of_a_classic_group_makes_the_lag_partial(self):
        rows = self.check_a_denied_topic("classic", "{}-0")["offsets"]
        self.assertEqual([(row["topic"], row["errorCode"]) for row in rows if "errorCode" in row], [(f"{self.name}-denied", 29)])

    def test_a_denied_topic_of_a_consumer_group_makes_the_lag_partial(self):
        self.check_a_denied_topic("consumer", "a topic that its members read")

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
            # Other tests' groups may share its partition of __consumer_offsets, and so be in the recording.
            for stuck in (live, objects(bscope("findings", recording, "--group", self.name, "--format=json"))[0]):
                self.assertEqual(stuck["blockingRecords"], [{"topic": self.name, "partition": 0, "offset": 5}], stuck)
            self.assertIn("is not valid JSON", live["message"])
            self.assertIn(f"bscope -b {BROKER['bootstrap']} fetch", live["next"])
            self.findings((*CLUSTER, "--record", masked := Path(folder) / "masked.bsrec"))
            self.assertEqual([b"{broken" in file.read_bytes() for file in (recording, masked)], [True, False])
            self.assertNotIn("CRC", bscope("groups", "watch", "--file", masked, "--report").stdout)
        listed = objects(bscope(*CLUSTER, "groups", "list", "--lag", "--format", "json"))[0]
        self.assertEqual([(one["lag"], one["verdict"]) for one in listed if one["group"] == self.name], [(6, "stuck")])
        watch = (*CLUSTER, "groups", "watch", self.name, "--since", "1h", "--for", "2s", "--report", "--format", "json")
        wait_until(lambda: any(one.get("lag", {}).get("verdict") == "stuck" for one in objects(bscope(*watch))), "the report")
        self.check_jumps_of_the_clock()

    def check_jumps_of_the_clock(self):
        """Part of the test above, because a group takes 30 s to become stuck."""
        topic = healthy = f"{self.name}-healthy"
        create_topic(CLUSTER, topic, 2)
        commands = (
            ("groups", "list", "--lag"),
            ("findings", "--group", self.name, "--group", healthy),
            ("groups", "watch", self.name, healthy, "--since", "1h", "--report"),
        )
        with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(6) as pool:
            clocks = [JumpingClock(folder, jump) for jump in ("+2h", "-2h")]
            with mock.patch.dict(os.environ, clocks[0].environment):
                proxy = Proxy(*CLUSTER, "--findings")
            with proxy, healthy_group(proxy.address, healthy, topic):
                wait_until(lambda: '"committed"' in bscope(*CLUSTER, "groups", "describe", healthy, "--json").stdout, "a commit")
                runs = [
                    pool.submit(bscope, *CLUSTER, *command, "--for", "8s", "--json", environment=clock.environment)
                    for clock in clocks
                    for command in commands
                ]
                time.sleep(4)
                for clock in clocks:
                    clock.jump()
                results = [objects(run.result()) for run in runs]
        self.assertEqual([one for one in proxy.objects if one.get("severity") in ("warning", "error")], [])
        expected = {self.name: "stuck", healthy: "ok"}
        for (listed,), found, watched in (results[:3], results[3:]):
            self.assertEqual({one["group"]: one["verdict"] for one in listed if one["group"] in expected}, expected)
            self.assertEqual({one["group"]: one["lag"]["verdict"] for one in watched if "rebalances" in one}, expected)
            self.assertEqual([(one["code"], one["subject"]["group"]) for one in found], [("CONSUMER_STUCK", self.name)])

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
        pending = [{"name": transactional_id, "partitions": [{"partitionIndex": 1}]}]
        self.send("OffsetDelete", groupId=self.name, topics=pending)
        self.assertEqual(self.describe()["offsets"], [])
        self.assertEqual([one for one in self.findings().values() if one["severity"] != "note"], [])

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
        limited = self.restricted_login()
        row = self.row_when("lag", 2, limited)
        self.assertEqual((row["ageMs"], row["logStart"]), (None, 0))
        self.assertIn("needs READ", row["ageProblem"])
        self.assertIn("NOT_OBSERVED", self.findings(limited))


if __name__ == "__main__":
    unittest.main()
