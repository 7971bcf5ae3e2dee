#!/usr/bin/env python3
"""Regenerates tests/proxy/recordings: real clients through `bscope proxy`, each problem with its healthy twin.

Usage: BSCOPE=build/dev/app/cli/bscope PYTHONPATH=tests/support $(scripts/kafka.sh serializers) \
    tests/proxy/record_findings.py [SCENARIO...]
"""

import json
import lzma
import sys
import tempfile
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from bscope import Proxy, bscope, wait_until
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from real_kafka import Peer, kafka

RECORDINGS = Path(__file__).parent / "recordings"
NAME = "findings"
SCENARIOS = {}
CLASSIC = {"session.timeout.ms": 2000, "heartbeat.interval.ms": 200}


class Scene:
    """One run: a proxy that records, a topic and a group of its own, and clients that end with it."""

    def __init__(self, broker, stack, name, is_bad, recording):
        self.broker, self.stack, self.is_bad, self.recording = broker, stack, is_bad, recording
        self.topic = self.group = f"{name}-{time.time_ns() % 100000}"
        self.consumers, self.address = [], None

    def send(self, api, body):
        result = bscope("-b", self.broker["bootstrap"], "send", api, "--yes", "--body", json.dumps(body))
        assert result.returncode == 0, result.stdout + result.stderr

    def create(self, topic, configs=None):
        entries = [{"name": name, "value": value} for name, value in (configs or {}).items()]
        self.send(
            "CreateTopics",
            {"topics": [{"name": topic, "numPartitions": 2, "replicationFactor": 1, "configs": entries}], "timeoutMs": 9000},
        )

    def start(self, *rules, upstream=(), configs=None):
        """The rules apply to the bad run alone."""
        self.create(self.topic, configs)
        options = (*(upstream or ("-b", self.broker["bootstrap"])), "--record", self.recording)
        self.address = self.stack.enter_context(Proxy(*options, rules=rules if self.is_bad else ())).address

    def pick(self, bad, healthy):
        return bad if self.is_bad else healthy

    def settings(self, client, more):
        return {"bootstrap.servers": self.address, "client.id": client, "log_level": 0} | (more or {})

    def producer(self, more=None):
        return Producer(self.settings("app", more))

    def write(self, producer, count=1, size=10, timeout=20):
        for _ in range(count):
            producer.produce(self.topic, b"x" * size, partition=0)
        producer.flush(timeout)

    def consumer(self, client="app", more=None, topic=None, subscribes=True):
        base = {"group.id": self.group, "auto.offset.reset": "earliest", "enable.auto.commit": False} | CLASSIC
        consumer = Consumer(self.settings(client, base | (more or {})))
        self.consumers.append(consumer)
        self.stack.callback(lambda: consumer in self.consumers and self.close(consumer))
        if subscribes:
            consumer.subscribe([topic or self.topic])
        return consumer

    def close(self, consumer):
        self.consumers.remove(consumer)
        consumer.close()

    def poll(self, seconds=0.0):
        deadline = time.monotonic() + seconds
        while [consumer.poll(0.02) for consumer in self.consumers] and time.monotonic() < deadline:
            pass

    def settle(self, *consumers):
        wait_until(lambda: self.poll() or all(consumer.assignment() for consumer in consumers), "assignments")

    def java(self, *clients, protocol="classic", config=None):
        peer = Peer(self.address)
        self.stack.callback(peer.close)
        for client in clients:
            self.join(peer, client, protocol, config)
        for client in clients[:2]:
            wait_until(lambda client=client: peer.do("describeMember", client=client)["assignment"], "an assignment")
        return peer

    def join(self, peer, client, protocol="classic", config=None):
        timeouts = CLASSIC if protocol == "classic" else {}
        settings = {key: str(value) for key, value in ({"client.id": client} | timeouts | (config or {})).items()}
        assert peer.do("joinGroup", client=client, group=self.group, protocol=protocol, topics=[self.topic], config=settings)[
            "ok"
        ]


def scenario(play):
    """The function's name is the finding's code, with a variant after two underscores."""
    SCENARIOS[play.__name__] = play
    return play


@scenario
def client_per_record(scene):
    scene.start()
    for number in range(scene.pick(12, 1)):
        producer = scene.producer({"client.id": f"producer-{number + 1}"})
        for _ in range(scene.pick(1, 12)):
            scene.write(producer)


@scenario
def tiny_batches(scene):
    scene.start()
    producer = scene.producer({"linger.ms": scene.pick(0, 20)})
    for _ in range(scene.pick(400, 1)):
        scene.write(producer, scene.pick(1, 400))


@scenario
def uncompressed_bulk(scene):
    scene.start()
    producer = scene.producer({"compression.type": scene.pick("none", "zstd")})
    for _ in range(25):
        scene.write(producer, 10, 1000)


@scenario
def acks_zero(scene):
    scene.start()
    scene.write(scene.producer({"acks": scene.pick(0, "all")}))
    time.sleep(0.5)


@scenario
def retry_without_idempotence(scene):
    scene.start("api:Produce => close response count=1")
    scene.write(scene.producer())


@scenario
def duplicate_batch(scene):
    scene.start("api:Produce => close response count=1")
    scene.write(scene.producer({"enable.idempotence": True}))


@scenario
def sequence_gap(scene):
    scene.start("api:Produce requestBytes>500 => error NONE")  # acknowledged, but not written
    producer = scene.producer({"enable.idempotence": True})
    for size in (10, 600, 10):
        with suppress(KafkaException, SystemError):
            scene.write(producer, size=size, timeout=3)


@scenario
def stale_leader(scene):
    scene.start("api:Produce => error NOT_LEADER_OR_FOLLOWER count=12")
    scene.write(scene.producer({"retry.backoff.ms": 10}), timeout=30)


@scenario
def record_too_large(scene):
    scene.start(configs={"max.message.bytes": "1000"})
    scene.write(scene.producer(), size=scene.pick(2000, 500))


@scenario
def producer_fenced(scene):
    scene.start()
    first = scene.producer({"transactional.id": scene.topic})
    first.init_transactions()
    scene.producer({"transactional.id": scene.topic + scene.pick("", "-2")}).init_transactions()
    with suppress(KafkaException, SystemError):
        first.begin_transaction()
        scene.write(first, timeout=3)
        first.commit_transaction(3)


@scenario
def transaction_left_open(scene):
    scene.start()
    producer = scene.producer({"transactional.id": scene.topic, "transaction.timeout.ms": 3000})
    producer.init_transactions()
    producer.list_topics(scene.topic)
    producer.begin_transaction()
    scene.write(producer)
    if not scene.is_bad:
        producer.commit_transaction()
    time.sleep(3.5)
    producer.list_topics(scene.topic)


@scenario
def commit_per_record(scene):
    scene.start()
    scene.write(scene.producer(), 70)
    consumer = scene.consumer()
    for number in range(70):
        record = consumer.poll(30)
        if scene.is_bad or number == 69:
            consumer.commit(record, asynchronous=False)


@scenario
def commit_rejected(scene):
    scene.start()
    member = scene.consumer()
    scene.settle(member)
    committer = scene.consumer("tool", subscribes=False) if scene.is_bad else member
    with suppress(KafkaException):
        committer.commit(offsets=[TopicPartition(scene.topic, 0, 0)], asynchronous=False)


@scenario
def rebalance_storm(scene):
    scene.start()
    for _ in range(scene.pick(11, 2)):
        consumer = scene.consumer()
        scene.settle(consumer)
        scene.close(consumer)


@scenario
def poll_timeout(scene):
    scene.start()
    peer = scene.java("app", config={"max.poll.interval.ms": scene.pick(2000, 60000)})
    peer.do("setPolling", client="app", on=False)
    time.sleep(4)


@scenario
def poll_timeout__librdkafka(scene):
    scene.start()
    scene.settle(scene.consumer(more={"max.poll.interval.ms": scene.pick(2000, 60000)}))
    time.sleep(4)
    scene.poll(4)


@scenario
def session_timeout(scene):
    scene.start("clientId:b => preset heartbeats-dropped")
    scene.settle(scene.consumer("a"))
    scene.consumer("b")
    scene.poll(6)


@scenario
def session_timeout__consumer_protocol(scene):
    scene.start()
    scene.java("a", protocol="consumer")
    other = scene.java("b", protocol="consumer")
    time.sleep(1)
    if not scene.is_bad:
        other.do("leave", client="b")
    other.close()
    time.sleep(4)


@scenario
def slow_rejoin(scene):
    scene.start()
    peer = scene.java("a", "b")
    peer.do("setPolling", client="a", on=not scene.is_bad)
    scene.join(peer, "c")
    time.sleep(scene.pick(6.5, 1))
    peer.do("setPolling", client="a", on=True)
    time.sleep(1)


@scenario
def busy_fetching(scene):
    scene.start()
    scene.settle(scene.consumer(more={"fetch.wait.max.ms": scene.pick(1, 500)}))
    scene.poll(1.5)


@scenario
def fetch_session_churn(scene):
    scene.start("api:Fetch request.sessionEpoch>0 => set response.errorCode=FETCH_SESSION_ID_NOT_FOUND")
    scene.java("app", config={"fetch.max.wait.ms": 50})
    time.sleep(3)


@scenario
def offset_out_of_range(scene):
    scene.start()
    scene.consumer(subscribes=False).assign([TopicPartition(scene.topic, 0, scene.pick(1000, 0))])
    scene.poll(2)


@scenario
def subscriptions_differ(scene):
    scene.start()
    scene.create(scene.topic + "-2")
    scene.settle(scene.consumer("a"), scene.consumer("b", topic=scene.topic + scene.pick("-2", "")))


@scenario
def idle_members(scene):
    scene.start()
    for client in scene.pick("abc", "ab"):
        scene.consumer(client)
    scene.poll(8)


@scenario
def metadata_storm(scene):
    scene.start()
    producer = scene.producer()
    for _ in range(scene.pick(60, 3)):
        producer.list_topics(scene.topic)


@scenario
def reconnect_storm(scene):
    scene.start()
    for _ in range(scene.pick(45, 3)):
        scene.producer().list_topics(scene.topic)


@scenario
def throttled(scene):
    scene.start()
    entity = [{"entityType": "client-id", "entityName": "limited"}]
    scene.send("AlterClientQuotas", {"entries": [{"entity": entity, "ops": [{"key": "producer_byte_rate", "value": 1000}]}]})
    time.sleep(1)
    scene.write(scene.producer({"client.id": scene.pick("limited", "app")}), size=12000)


@scenario
def acl_denied(scene):
    scene.start(upstream=("--config", Path(scene.broker["clients"], scene.pick("restricted", "scram-256") + ".properties")))
    scene.write(scene.producer(), timeout=3)


@scenario
def login_failures(scene):
    lines = Path(scene.broker["clients"], "plain.conf").read_text().splitlines()
    login = dict(line.split("=", 1) for line in lines if "=" in line)
    scene.start(upstream=("-b", login.pop("bootstrap.servers")))
    scene.write(scene.producer(login | scene.pick({"sasl.password": "wrong"}, {})), timeout=5)


@scenario
def unknown_topic_polling(scene):
    scene.start()
    consumer = scene.consumer(subscribes=False)
    for _ in range(12):
        consumer.list_topics(scene.topic + scene.pick("-misspelled", ""))


@scenario
def removed_api_version(scene):
    scene.start()
    scene.write(scene.producer({"api.version.request": not scene.is_bad, "broker.version.fallback": "0.9.0"}), timeout=2)


@scenario
def malformed_frame(scene):
    scene.start()
    scene.write(scene.producer({"security.protocol": scene.pick("SSL", "PLAINTEXT")}), timeout=2)


def main():
    RECORDINGS.mkdir(exist_ok=True)
    broker = kafka("start", "--name", NAME, "--port", "0", "--secure", "--groups-fast", "--timeout", "240")
    try:
        for name in sys.argv[1:] or SCENARIOS:
            for is_bad in (True, False):
                with tempfile.TemporaryDirectory() as folder:
                    recording = Path(folder, "run.bsrec")
                    with ExitStack() as stack:
                        SCENARIOS[name](Scene(broker, stack, name, is_bad, recording))
                    target = RECORDINGS / f"{name}.{'bad' if is_bad else 'healthy'}.bsrec.xz"
                    target.write_bytes(lzma.compress(recording.read_bytes()))
                    print(target.name, flush=True)
    finally:
        kafka("stop", "--name", NAME)


if __name__ == "__main__":
    main()
