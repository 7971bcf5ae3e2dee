#!/usr/bin/env python3
"""Java and librdkafka clients through the proxy to three real brokers, one of which restarts."""

import hashlib
import subprocess
import unittest
from base64 import b64decode

from bscope import Proxy, bscope, create_topic, objects, wait_until
from confluent_kafka import Consumer, KafkaException, Producer
from real_kafka import Peer, kafka

NAME = "proxied"
TOPIC = "orders"
COUNT = 300


def checksum(values):
    return hashlib.sha256(b"\n".join(sorted(values))).hexdigest()


def retried(step):
    def succeeds():
        try:
            step(30)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise
            return False
        return True

    wait_until(succeeds, "the transaction coordinator", 240)


class Cluster(unittest.TestCase):
    def setUp(self):
        kafka("stop", "--name", NAME)
        self.addCleanup(kafka, "stop", "--name", NAME)
        settings = ("offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3", "min.insync.replicas=2")
        options = [word for setting in settings for word in ("--set", setting)]
        self.direct = kafka("start", "--brokers", "3", "--name", NAME, "--port", "0", "--timeout", "240", *options)["bootstrap"]
        create_topic(("-b", self.direct), TOPIC, 6, 3)

    def write(self, peer, producer, phase):
        """Returns the committed values."""
        for end in ("commit", "abort"):
            value = f"java-{phase}-{end}-{{n}}"
            sent = peer.do("produce", topic=TOPIC, count=COUNT, key="{n}", value=value, transactionalId="java", end=end)
            self.assertTrue(sent["ok"], sent)
        values = [f"librdkafka-{phase}-{number}".encode() * 50 for number in range(COUNT)]
        producer.begin_transaction()
        for value in values:
            producer.produce(TOPIC, value, key=value)
        retried(producer.commit_transaction)
        return values + [f"java-{phase}-commit-{number}".encode() for number in range(COUNT)]

    def test_transactions_and_both_group_protocols_survive_a_restart(self):
        with Proxy("-b", self.direct) as proxy:
            peer = Peer(proxy.address)
            self.addCleanup(peer.close)
            producer = Producer({"bootstrap.servers": proxy.address, "transactional.id": "librdkafka", "log_level": 0})
            retried(producer.init_transactions)
            committed = {"isolation.level": "read_committed", "auto.offset.reset": "earliest"}
            consumer = Consumer({"bootstrap.servers": proxy.address, "group.id": "librdkafka", "log_level": 0} | committed)
            consumer.subscribe([TOPIC])
            for protocol in ("classic", "consumer"):
                peer.do("joinGroup", client=protocol, group=protocol, protocol=protocol, topics=[TOPIC], config=committed)
            written = self.write(peer, producer, "before")
            kafka("stop", "--name", f"{NAME}-1", "--keep-data")
            written += self.write(peer, producer, "during")
            kafka("start", "--name", f"{NAME}-1", "--timeout", "240")
            written += self.write(peer, producer, "after")

            read = set()

            def has_all():
                read.update(record.value() for record in consumer.consume(500, 0.2) if not record.error())
                return len(read) >= len(written)

            wait_until(has_all, "every record")
            for group in ("classic", "consumer"):
                wait_until(lambda group=group: self.has_read_all(peer, group), f"the {group} group")
            known = {f"{broker.host}:{broker.port}" for broker in consumer.list_topics().brokers.values()}
            consumer.close()
        stored = subprocess.check_output(["kcat", "-b", self.direct, "-C", "-t", TOPIC, "-eq"]).splitlines()
        self.assertEqual({checksum(read), checksum(stored)}, {checksum(written)})
        self.assertEqual(known & set(self.direct.split(",")), set())
        self.assert_nothing_bypassed(proxy.objects, written)

    def has_read_all(self, peer, group):
        peer.do("commit", client=group)
        described = objects(bscope("-b", self.direct, "groups", "describe", group, "--format", "json"))
        return described and [offset["lag"] for offset in described[0].get("offsets", [])] == [0] * 6

    def assert_nothing_bypassed(self, exchanges, written):
        """Every value passed the proxy once towards the brokers, and once to each of the three consumers."""
        batches = {"Produce": b"", "Fetch": b""}
        for exchange in exchanges:
            if exchange["api"]["name"] == "Produce":
                partitions = [p for topic in exchange["request"]["topicData"] for p in topic["partitionData"]]
            elif exchange["api"]["name"] == "Fetch" and exchange["response"]:
                partitions = [p for topic in exchange["response"]["responses"] for p in topic["partitions"]]
            else:
                continue
            batches[exchange["api"]["name"]] += b"".join(b64decode(partition["records"] or "") for partition in partitions)
        self.assertEqual([v for v in written if v not in batches["Produce"] or batches["Fetch"].count(v + b"\0") < 3], [])


if __name__ == "__main__":
    unittest.main()
