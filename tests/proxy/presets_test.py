"""Each preset's effect on real clients, and their recovery, with the broker named secure."""

import tempfile
import time
import unittest
from pathlib import Path

from bscope import Proxy, bscope, create_topic, objects, wait_until
from confluent_kafka import Consumer, Producer
from real_kafka import Peer, kafka

UPSTREAM = ("-b", kafka("status", "--name", "secure")["bootstrap"])
CLASSIC = {"session.timeout.ms": "6000", "heartbeat.interval.ms": "200"}


def consumer_config(protocol):
    return ({} if protocol == "share" else {"auto.offset.reset": "earliest"}) | (CLASSIC if protocol == "classic" else {})


class Java:
    def __init__(self, address, name, protocol):
        self.peer, self.name = Peer(address), name
        self.peer.do(
            "joinGroup", client="c", group=name, protocol=protocol, topics=[name], polling=False, config=consumer_config(protocol)
        )

    def produce(self):
        config = {"enable.idempotence": "false", "request.timeout.ms": "5000"}
        assert self.peer.do("produce", topic=self.name, value="v", config=config)["ok"]

    def poll(self):
        count = self.peer.do("poll", client="c", timeoutMs=200).get("records", 0)
        if count:
            self.peer.do("commit", client="c")
        return count

    def close(self):
        self.peer.close()


class Librdkafka:
    def __init__(self, address, name, protocol):
        config = {"bootstrap.servers": address, "socket.timeout.ms": 5000, "log_level": 0}
        self.producer, self.name = Producer(config), name
        self.consumer = Consumer(config | consumer_config(protocol) | {"group.id": name, "group.protocol": protocol})
        self.consumer.subscribe([name])

    def produce(self):
        self.producer.produce(self.name, b"v")
        assert self.producer.flush(60) == 0

    def poll(self):
        return sum(not record.error() for record in self.consumer.consume(100, 0.2))

    def close(self):
        self.consumer.close()
        del self.producer


class Presets(unittest.TestCase):
    def start(self, client, protocol, rules=""):
        self.name = f"preset-{time.time_ns()}"
        create_topic(UPSTREAM, self.name)
        self.rules = Path(self.enterContext(tempfile.TemporaryDirectory())) / "faults.rules"
        self.rules.write_text(rules)
        self.proxy = self.enterContext(Proxy(*UPSTREAM, "--rules", self.rules))
        self.client = client(self.proxy.address, self.name, protocol)
        self.addCleanup(self.client.close)
        self.expect_delivery()

    def expect_delivery(self):
        while self.client.poll():
            pass
        wait_until(lambda: self.client.produce() or self.client.poll(), "a record")

    def poll_until(self, condition, what):
        wait_until(lambda: not self.client.poll() and condition(), what)

    def inject(self, rule):
        self.first = len(self.proxy.objects)
        self.proxy.change_rules(self.rules, rule)

    def responses(self, api):
        return [each["response"] for each in self.proxy.objects[self.first :] if api in each["api"]["name"] and each["response"]]

    def members(self):
        return objects(bscope(*UPSTREAM, "groups", "describe", self.name, "--format", "json"))[0]["members"]

    def stored(self):
        return len(bscope(*UPSTREAM, "fetch", self.name).stdout.splitlines())

    def moved_partitions(self):
        topics = [topic for response in self.responses("Fetch") for topic in response.get("responses", [])]
        return sum(partition["errorCode"] == 6 for topic in topics for partition in topic["partitions"])

    def check(self, client, protocol):
        self.start(client, protocol)
        self.inject(f"topic:{self.name} => preset leader-moved")
        self.poll_until(lambda: self.moved_partitions() == 3 and self.responses("Metadata"), "a search for the leader")
        self.expect_delivery()

        self.inject(f"group:{self.name} => preset coordinator-lost")
        self.poll_until(lambda: self.responses("FindCoordinator"), "a search for the coordinator")
        self.expect_delivery()

        self.inject("=> preset throttled")
        self.expect_delivery()
        self.poll_until(
            lambda: all(any(each.get("throttleTimeMs") == 500 for each in self.responses(api)) for api in ("Produce", "Fetch")),
            "throttle times",
        )

        before = self.stored()
        self.inject("=> preset response-lost")
        self.client.produce()
        self.assertEqual(self.stored(), before + 2)
        self.expect_delivery()

        member = wait_until(self.members, "the member")[0]["memberId"]
        self.inject("=> preset heartbeats-dropped")
        self.poll_until(lambda: member not in str(self.members()), "the session timeout")
        self.inject("")
        self.poll_until(self.members, "the member's return")
        self.expect_delivery()

    def check_old_broker(self, client):
        self.start(client, "classic", "=> preset old-broker")
        wanted = {("Produce", 7), ("Fetch", 11), ("JoinGroup", 5)}
        wait_until(
            lambda: wanted <= {(each["api"]["name"], each["api"]["version"]) for each in self.proxy.objects}, "old versions"
        )
        self.assertLessEqual(max(each["api"]["key"] for each in self.proxy.objects), 44)

    def test_java_classic(self):
        self.check(Java, "classic")

    def test_java_consumer(self):
        self.check(Java, "consumer")

    def test_java_share(self):
        self.check(Java, "share")

    def test_java_old_broker(self):
        self.check_old_broker(Java)

    def test_librdkafka_classic(self):
        self.check(Librdkafka, "classic")

    def test_librdkafka_consumer(self):
        self.check(Librdkafka, "consumer")

    def test_librdkafka_old_broker(self):
        self.check_old_broker(Librdkafka)


if __name__ == "__main__":
    unittest.main()
