"""One scenario's group, topic, proxy and consumers, and the script's own record of what it did to them.

A consumer is a process that gets its options as one JSON argument and prints a line per record. It obeys lines on
standard input: close, stall MS, pause (partition 0) and rewind (partition 0 to offset 0).
"""

import json
import os
import subprocess
import sys
import threading
import time
from pathlib import Path

from bscope import Proxy, bscope
from confluent_kafka import Producer

HERE = Path(__file__).parent
JAVA_LOG = [f"-Dorg.slf4j.simpleLogger.{one}" for one in ("showDateTime=true", "dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS")]
PROGRAMS = {
    "java": ["java", "-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", *JAVA_LOG, "Member"],
    "librdkafka": [sys.executable, HERE / "member.py"],
    "kafka-python": [sys.executable, HERE / "member.py"],
    "kafkajs": ["node", HERE / "member.js"],
}
PRODUCTION_PROGRAMS = {"spring": [*PROGRAMS["java"][:-1], "SpringMember"]}
PRODUCTION_PROGRAMS |= dict.fromkeys(("franz-go", "sarama", "kafka-go"), (os.environ["GO_MEMBER"],))


class Member:
    def __init__(self, options, log):
        self.name = options["name"]
        command = [*(PROGRAMS | PRODUCTION_PROGRAMS)[options["client"]], json.dumps(options)]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        self.consumes = threading.Event()
        threading.Thread(target=lambda: [self.consumes.set() for _ in self.process.stdout], daemon=True).start()

    def send(self, command):
        os.write(self.process.stdin.fileno(), command.encode() + b"\n")


class Scene:
    def __init__(self, stack, random, options, folder):
        self.stack, self.random, self.group, self.broker = stack, random, options["group"], options["bootstrap"]
        self.client, self.session = options["client"], options["sessionMs"] / 1000
        self.poll = self.session + random.randint(12, 18)
        self.partitions = random.randint(4, 8)
        self.departures = []  # client id and reason
        topic = {"name": self.group, "numPartitions": self.partitions, "replicationFactor": -1}
        self.request("CreateTopics", {"topics": [topic], "timeoutMs": 20000})
        proxy = stack.enter_context(Proxy("-b", self.broker, "--findings", "--record", folder / f"{self.group}.bsrec"))
        self.logs = folder / self.group
        self.logs.mkdir()
        self.options = options | {"bootstrap": proxy.address, "topic": self.group, "pollMs": int(self.poll * 1000)}
        self.options |= {"commits": True, "commitMs": random.choice((1000, 2000, 3000)), "reset": "earliest"}
        self.options |= {"delayMs": 0, "poison": -1, "instance": None, "debugs": random.random() < 0.5}
        self.traffic = lambda _round, _partition: 1  # how many records are written
        ended = threading.Event()
        stack.callback(ended.set)
        interval = random.uniform(0.5, 0.9)
        uses_transactions = random.random() < 0.3 and "," not in self.broker  # they would not survive a failing broker
        threading.Thread(target=self.produce, args=(ended, interval, uses_transactions), daemon=True).start()

    def request(self, api, body):
        result = bscope("-b", self.broker, "send", api, "--yes", "--body", json.dumps(body))
        assert result.returncode == 0, result.stdout + result.stderr

    def produce(self, ended, interval, uses_transactions):
        """One round per interval; with transactions, every fifth is aborted."""
        settings = {"transactional.id": self.group} if uses_transactions else {}
        producer = Producer({"bootstrap.servers": self.broker, "log_level": 0} | settings)
        if uses_transactions:
            producer.init_transactions()
        rounds = 0
        while not ended.wait(interval):
            rounds += 1
            if uses_transactions:
                producer.begin_transaction()
            for partition in range(self.partitions):
                for _ in range(self.traffic(rounds, partition)):
                    producer.produce(self.group, b"x", partition=partition)
            producer.flush(1)
            if uses_transactions:
                producer.commit_transaction() if rounds % 5 else producer.abort_transaction()

    def start(self, name, waits=True, **options):
        with (self.logs / f"{len(list(self.logs.iterdir()))}.log").open("w") as log:
            member = Member(self.options | {"name": name} | options, log)
        self.stack.callback(member.process.wait)
        self.stack.callback(member.process.kill)
        assert not waits or member.consumes.wait(90), f"{name} consumes nothing"
        return member

    def close(self, member, reason="left"):
        member.send("close")
        member.process.wait(60)
        self.departures.append((member.name, reason))

    def wait(self, seconds):
        time.sleep(seconds + self.random.uniform(0, 3))
