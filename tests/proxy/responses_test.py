"""What librdkafka sees of the responses that rules make, with the broker named "secure"."""

import json
import socket
import struct
import unittest
import uuid

from bscope import Proxy, bscope, objects, wait_until
from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")["bootstrap"]
TIMEOUT = 60


class Responses(unittest.TestCase):
    def setUp(self):
        self.topic = f"responses-{uuid.uuid4()}"
        admin = AdminClient({"bootstrap.servers": BROKER})
        admin.create_topics([NewTopic(self.topic, 3)])[self.topic].result()
        self.addCleanup(lambda: admin.delete_topics([self.topic])[self.topic].result())
        wait_until(lambda: bscope("-b", BROKER, "fetch", self.topic).returncode == 0, "the topic's leaders")

    def start(self, rule):
        self.proxy = self.enterContext(Proxy("-b", BROKER, rules=[rule]))
        return {"bootstrap.servers": self.proxy.address}

    def metadata(self, actions):
        return AdminClient(self.start(f"api:Metadata topic:{self.topic} => {actions}")).list_topics(self.topic, TIMEOUT)

    def produce(self, settings, partitions=(0,)):
        errors = {}
        producer = Producer(settings)
        for partition in partitions:
            producer.produce(
                self.topic,
                b"value",
                partition=partition,
                on_delivery=lambda error, sent: errors.update({sent.partition(): error and error.code()}),
            )
        self.assertEqual(producer.flush(TIMEOUT), 0)
        return errors

    def stored_partitions(self):
        return sorted(record["partition"] for record in objects(bscope("-b", BROKER, "fetch", self.topic, "--format", "json")))

    def altered_response(self):
        return wait_until(lambda: [one for one in self.proxy.objects if "altered" in json.dumps(one)], "the altered exchange")[0][
            "response"
        ]

    def test_an_unknown_tag_is_skipped(self):
        seen = self.metadata('set response.topics[]._unknownTags=[{"tag": 9, "hex": "0102"}]')
        self.assertEqual(len(seen.topics[self.topic].partitions), 3)
        self.assertIn("_unknownTags", json.dumps(self.altered_response()))

    def test_elements_are_removed_and_added(self):
        seen = self.metadata("remove response.topics[].partitions[2] and set response.topics[].partitions[].isrNodes=[7, 8]")
        self.assertEqual([one.isrs for one in seen.topics[self.topic].partitions.values()], [[7, 8], [7, 8]])

    def test_a_leaderless_partition(self):
        seen = self.metadata(
            "set response.topics[].partitions[1].errorCode=5 and set response.topics[].partitions[1].leaderId=-1"
        )
        failed = [(one.leader, one.error.code()) for one in seen.topics[self.topic].partitions.values() if one.error]
        self.assertEqual(failed, [(-1, KafkaError.LEADER_NOT_AVAILABLE)])

    def test_brokers_are_listed_beside_a_topics_error(self):
        seen = self.metadata("error LEADER_NOT_AVAILABLE")
        self.assertEqual(seen.topics[self.topic].error.code(), KafkaError.LEADER_NOT_AVAILABLE)
        (broker,) = seen.brokers.values()
        self.assertNotEqual(f"{broker.host}:{broker.port}", BROKER)

    def test_a_leader_hint(self):
        self.assertEqual(self.produce(self.start("api:Produce => error NOT_LEADER_OR_FOLLOWER leader=1:0 count=1")), {0: None})
        response = json.dumps(self.altered_response())
        for part in ('"currentLeader": {"leaderId": 1, "leaderEpoch": 0}', '"nodeEndpoints": [{"nodeId": 1', '"baseOffset": -1'):
            self.assertIn(part, response)

    def test_one_partition_of_a_request_fails(self):
        settings = self.start("api:Produce partition:1 => error INVALID_RECORD only=matching")
        self.assertEqual(self.produce(settings, (0, 1)), {0: None, 1: KafkaError.INVALID_RECORD})
        partitions = [{"index": index, "records": [{"value": "v"}]} for index in (1, 2)]
        body = {"acks": -1, "timeoutMs": 60000, "topicData": [{"name": self.topic, "partitionData": partitions}]}
        sent = bscope("-b", self.proxy.address, "send", "Produce", "--version", 9, "--yes", "--body", json.dumps(body))
        self.assertIn("INVALID_RECORD", sent.stdout, sent.stderr)
        self.assertEqual(self.stored_partitions(), [0, 2])

    def test_an_error_after_the_write_makes_a_duplicate(self):
        self.produce(self.start("api:Produce error:NONE => error response NOT_ENOUGH_REPLICAS_AFTER_APPEND count=1"))
        self.assertEqual(self.stored_partitions(), [0, 0])

    def test_other_records_arrive_in_chunks(self):
        settings = self.start(
            'api:Fetch => set response.responses[].partitions[].records=[{"value": "poison"}] and pieces response 7'
        )
        consumer = Consumer(settings | {"group.id": self.topic, "enable.auto.commit": False})
        self.addCleanup(consumer.close)
        consumer.assign([TopicPartition(self.topic, 0, 0)])
        self.assertEqual(consumer.poll(TIMEOUT).value(), b"poison")

    def test_a_chunk_arrives_alone(self):
        self.start("=> pieces response 3 every 1h")
        with socket.create_connection(("127.0.0.1", int(self.proxy.address.split(":")[1])), TIMEOUT) as connection:
            connection.sendall(struct.pack(">ihhih", 10, 18, 0, 1, -1))
            self.assertEqual(len(connection.recv(100)), 3)

    def test_a_rule_that_cannot_apply_says_why(self):
        self.metadata("set response.topics[].partitions[9].leaderId=1")
        self.proxy.wait_for_message("did not apply")


if __name__ == "__main__":
    unittest.main()
