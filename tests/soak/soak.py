"""soak.py MINUTES: scripts/soak.sh runs it. The exit status is 1 if a check fails."""

import collections
import itertools
import json
import os
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack
from pathlib import Path

from bscope import bscope, command, wait_until
from confluent_kafka import Consumer, Producer
from real_kafka import kafka

NAME = "soak"
TOPIC = "soak"
SESSION_MS = 20_000
FAULT_SECONDS = 75
# The medians of the middle and the last third may differ by this much: timelines and Traffic grow up to their limits.
MAX_GROWTH_MB = 32
LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="soak" password="secret"'
CLIENT = {"log_level": 0, "socket.timeout.ms": 10_000, "topic.metadata.refresh.interval.ms": 5000}
problems = []


def start_cluster(folder):
    """Returns the options that connect to it."""
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=broker -keyout key.pem -out ca.pem"
    subprocess.run([*request.split(), "-addext", "subjectAltName=IP:127.0.0.1"], cwd=folder, check=True, capture_output=True)
    (folder / "broker.pem").write_text((folder / "key.pem").read_text() + (folder / "ca.pem").read_text())
    trust = ["ssl.truststore.type=PEM", f"ssl.truststore.location={folder}/ca.pem"]
    settings = [
        *trust,
        "ssl.keystore.type=PEM",
        f"ssl.keystore.location={folder}/broker.pem",
        "listener.security.protocol.map=PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT",
        "sasl.enabled.mechanisms=PLAIN",
        "sasl.mechanism.inter.broker.protocol=PLAIN",
        f'listener.name.plaintext.plain.sasl.jaas.config={LOGIN} user_soak="secret";',
        f"connections.max.reauth.ms={SESSION_MS}",
        "offsets.topic.num.partitions=6",
        "min.insync.replicas=2",
    ]
    options = [word for setting in settings for word in ("--set", setting)]
    bootstrap = kafka("start", "--brokers", "3", "--name", NAME, "--port", "0", "--timeout", "300", *options)["bootstrap"]
    client = [
        f"bootstrap.servers={bootstrap}",
        "security.protocol=SASL_SSL",
        "sasl.mechanism=PLAIN",
        f"sasl.jaas.config={LOGIN};",
    ]
    (folder / "client.properties").write_text("\n".join(client + trust) + "\n")
    config = ["--config", str(folder / "client.properties")]
    topic = {"topics": [{"name": TOPIC, "numPartitions": 6, "replicationFactor": 3}], "timeoutMs": 30_000}
    attempts = []

    def exists():
        """A request that timed out may have created it."""
        result = bscope(*config, "--yes", "send", "CreateTopics", "--body", json.dumps(topic))
        attempts.append(result.stdout[-500:] + result.stderr)
        if "Sanitizer" in result.stderr:
            problems.append(result.stderr)
        return "TOPIC_ALREADY_EXISTS" in result.stdout

    wait_until(exists, lambda: f"the topic:\n{attempts[0]}\n{attempts[-1]}")
    return config


class Exchanges:
    """Checks that each request is there once, and that its response is about the same partitions or groups."""

    def __init__(self, source):
        self.source, self.apis = source, collections.Counter()
        self.ids, self.predecessors = collections.Counter(), collections.Counter()

    def take(self, line):
        exchange = json.loads(line)
        api, request, response = (exchange.get("api") or {}).get("name"), exchange.get("request"), exchange.get("response")
        self.apis[api] += 1
        # Connections can share a name, even at the same time: a client's port may connect to two ports of the proxy that
        # lead to one broker. Each starts with ApiVersions, and every other request needs a predecessor of its own.
        if request is not None and not api.startswith("Sasl"):
            connection, correlation_id = exchange["connection"], exchange["correlationId"]
            self.ids[connection, correlation_id] += 1
            self.predecessors[connection, correlation_id - 1] += api != "ApiVersions"
        is_mispaired = any(one["code"].startswith("CORRELATION") for one in exchange["diagnostics"])
        if is_mispaired or (request and response and self.subjects(api, request) != self.subjects(api, response)):
            problems.append(f"{self.source}: mispaired: {line[:600]}")

    @staticmethod
    def subjects(api, body):
        if api == "Produce":
            topics = body.get("topicData") or body["responses"]
            return {one["index"] for topic in topics for one in topic.get("partitionData") or topic["partitionResponses"]}
        if api == "OffsetCommit":
            return {one["partitionIndex"] for topic in body["topics"] for one in topic["partitions"]}
        if api == "DescribeGroups":
            return {group if isinstance(group, str) else group["groupId"] for group in body["groups"]}
        return None

    def check_sequences(self):
        for connection, correlation_id in self.predecessors - self.ids:
            problems.append(f"{self.source}: {connection} lacks id {correlation_id}, or repeats the next")

    def report(self):
        print(f"{self.source}: {self.apis.total()} exchanges: {dict(self.apis.most_common(8))}")


class Program:
    def __init__(self, stack, folder, name, arguments, take=None):
        self.name, self.log, self.megabytes = name, folder / f"{name}.log", []
        homes = {f"XDG_{kind}_HOME": str(folder / "home") for kind in ("CONFIG", "DATA", "CACHE")}
        # The sanitizer keeps each distinct allocation stack, and frames beyond Qt's, which has no frame pointers, are random.
        sanitizer = "quarantine_size_mb=16" + (":malloc_context_size=2" if name == "window" else "")
        environment = os.environ | homes | {"QT_QPA_PLATFORM": "offscreen", "ASAN_OPTIONS": sanitizer}
        with self.log.open("w") as log:
            output = subprocess.PIPE if take else subprocess.DEVNULL
            self.process = subprocess.Popen(arguments, env=environment, stdout=output, stderr=log, text=True)
        stack.callback(self.process.kill)
        self.reader = threading.Thread(target=self.read, args=(take,), daemon=True)
        self.reader.start()

    def read(self, take):
        for line in self.process.stdout or ():
            take(line)

    def sample(self):
        if self.process.poll() is not None:
            sys.exit(f"{self.name} ended with status {self.process.returncode}:\n{self.log.read_text()[-8000:]}")
        pages = int(Path(f"/proc/{self.process.pid}/statm").read_text().split()[1])
        self.megabytes.append(pages * os.sysconf("SC_PAGE_SIZE") / 1e6)

    def stop(self, expected_status):
        self.process.send_signal(signal.SIGINT if expected_status == 0 else signal.SIGTERM)
        if self.process.wait(120) != expected_status or "Sanitizer" in self.log.read_text():
            problems.append(f"{self.name} ended with status {self.process.returncode}:\n{self.log.read_text()[-8000:]}")
        self.reader.join()
        third = len(self.megabytes) // 3
        first, middle, last = (statistics.median(self.megabytes[at : at + third]) for at in (0, third, 2 * third))
        print(f"{self.name}: {first:.0f}, {middle:.0f} and {last:.0f} MB in the three thirds")
        if last - middle > MAX_GROWTH_MB:
            problems.append(f"{self.name}: memory grew by {last - middle:.0f} MB")


class Clients:
    """Through the proxy: a producer, a consumer that must see every acknowledged record, and members that come and go."""

    def __init__(self, address):
        self.config = CLIENT | {"bootstrap.servers": address}
        self.acknowledged, self.consumed, self.members = set(), set(), 0
        self.is_stopping, self.is_stopped = threading.Event(), threading.Event()
        jobs = [(self.produce, ()), (self.audit, ()), *((self.churn, (number,)) for number in range(6))]
        self.threads = [threading.Thread(target=job, args=arguments, daemon=True) for job, arguments in jobs]
        for thread in self.threads:
            thread.start()

    def produce(self):
        # Not idempotent: before 2.3, librdkafka can then fail for good after a disconnection.
        producer = Producer(self.config | {"acks": "all", "linger.ms": 100})

        def delivered(error, record):
            if error is None:
                self.acknowledged.add((record.partition(), record.value()))

        for number in itertools.takewhile(lambda _: not self.is_stopping.wait(0.02), itertools.count()):
            producer.produce(TOPIC, f"{number:0200}".encode(), partition=number % 6, on_delivery=delivered)
            producer.poll(0)
        producer.flush(120)

    def consumer(self, group, **settings):
        consumer = Consumer(self.config | {"group.id": group, "session.timeout.ms": 10_000} | settings)
        consumer.subscribe([TOPIC])
        return consumer

    def audit(self):
        consumer = self.consumer("audit", **{"auto.offset.reset": "earliest"})
        while not self.is_stopped.is_set():
            self.consumed |= {
                (record.partition(), record.value()) for record in consumer.consume(1000, 0.5) if not record.error()
            }
        consumer.close()

    def churn(self, number):
        # Debian's librdkafka aborts when a member with the sticky assignor closes before its first assignment.
        strategy = ("range", "roundrobin")[number % 2]
        while not self.is_stopping.is_set():
            consumer = self.consumer(strategy, **{"partition.assignment.strategy": strategy})
            self.members += 1
            end = time.monotonic() + random.uniform(5, 60)
            while time.monotonic() < end and not self.is_stopping.is_set():
                consumer.consume(1000, 0.5)
            consumer.close()

    def stop(self):
        self.is_stopping.set()
        self.threads[0].join()
        wait_until(lambda: self.acknowledged <= self.consumed, "every acknowledged record")
        self.is_stopped.set()
        self.threads[1].join(60)
        print(f"clients: {len(self.acknowledged)} records acknowledged and consumed, {self.members} members came and went")
        if not self.acknowledged:
            problems.append("no record was acknowledged")


def inject_faults(end, faults):
    for node, is_kill in zip(itertools.cycle((1, 2, 3)), itertools.cycle((True, False))):
        time.sleep(FAULT_SECONDS / 2)
        if time.monotonic() + FAULT_SECONDS > end:
            return
        pid = int(kafka("status", "--name", f"{NAME}-{node}")["pid"])
        os.kill(pid, signal.SIGKILL if is_kill else signal.SIGSTOP)
        time.sleep(FAULT_SECONDS / 3)
        if is_kill:
            kafka("start", "--name", f"{NAME}-{node}", "--timeout", "300")
        else:
            os.kill(pid, signal.SIGCONT)
        faults["killed" if is_kill else "frozen"] += 1


def soak(stack, folder, seconds):
    stack.callback(kafka, "stop", "--name", NAME)
    config = start_cluster(folder)
    proxied, watched, events = Exchanges("proxy"), Exchanges("watch"), collections.Counter()
    arguments = command(*config, "--record", folder / "proxy.bsrec", "proxy", "--listen", "0", "--format", "json")
    proxy = Program(stack, folder, "proxy", arguments, proxied.take)
    arguments = command(*config, "--record", folder / "watch.bsrec", "groups", "watch", "--format", "json")
    watch = Program(stack, folder, "watch", arguments, lambda line: events.update([json.loads(line)["event"]]))
    window = Program(stack, folder, "window", [os.environ["BROKERSCOPE"], *config, "--page", "groups"])
    wait_until(lambda: "bootstrap.servers=" in proxy.log.read_text(), "the proxy")
    clients = Clients(proxy.log.read_text().split("bootstrap.servers=")[1].split()[0])
    end, faults = time.monotonic() + seconds, collections.Counter()
    injector = threading.Thread(target=inject_faults, args=(end, faults), daemon=True)
    injector.start()
    while time.monotonic() < end:
        for program in (proxy, watch, window):
            program.sample()
        time.sleep(2)
    injector.join()
    clients.stop()
    # A watch has a connection to each broker for polling, and others for records.
    sockets = sum(os.readlink(file).startswith("socket:") for file in Path(f"/proc/{window.process.pid}/fd").iterdir())
    window.stop(-signal.SIGTERM)
    watch.stop(0)
    proxy.stop(0)
    with subprocess.Popen(
        command("capture", folder / "watch.bsrec", "--format", "json"), stdout=subprocess.PIPE, text=True
    ) as read:
        for line in read.stdout:
            watched.take(line)
    proxied.check_sequences()
    proxied.report()
    watched.report()
    print(f"brokers: {dict(faults)}; events of the watch: {dict(events.most_common(6))}; sockets of the window: {sockets}")
    if not 3 <= sockets <= 20 or not events["memberJoined"] or watched.apis["SaslAuthenticate"] <= watched.apis["ApiVersions"]:
        problems.append("the window is not connected as expected, no member was seen, or nothing re-authenticated")


def thread_failed(failure):
    problems.append(f"{failure.thread.name}: {failure.exc_value}")


threading.excepthook = thread_failed
work = Path(tempfile.mkdtemp(prefix="soak-"))
print(f"Logs and recordings are in {work}; they stay there unless all checks pass.", flush=True)
with ExitStack() as cleanup:
    soak(cleanup, work, float(sys.argv[1]) * 60)
if not problems:
    shutil.rmtree(work)
print(*problems[:20], f"{len(problems)} problems", sep="\n")
sys.exit(1 if problems else 0)
