"""Fills a broker with many groups and their past hour, and keeps them running.

Each partition gets one record per second, and each group has one member that commits every 5 s. Three groups have a problem.
"""

import socket
import struct
import time
from collections.abc import Callable
from dataclasses import dataclass

import logs
from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

PARTITIONS = range(15)
OFFSETS_PARTITIONS = 50
HISTORY_SECONDS = 3600
STEP_SECONDS = 5
SESSION_MS = 900_000
TOPICS = ["team-orders"] + [f"events-{number}" for number in range(18)]
SCANS = "team-scans"  # a topic that gets one batch of 480 kB per minute
SCANS_SINCE = HISTORY_SECONDS - 600
PROBLEMS = {"team-stuck": "stuck", "zz-stuck": "stuck", "team-slow": "growing"}


def keeping_up(second, _partition):
    return second - 3


def stuck(second, partition):
    return min(second - 3, HISTORY_SECONDS - 600 if partition == 3 else second)


def slow(second, _partition):
    return second - 3 - max(0, second - HISTORY_SECONDS + 1200) // 2


def scanning(minutes_behind):
    return lambda second, _partition: second - SCANS_SINCE - 60 * minutes_behind


@dataclass
class Group:
    name: str
    topic: str
    position: Callable = keeping_up
    commit_seconds: int = STEP_SECONDS

    def offsets(self, second):
        """What it commits then."""
        is_due = (second + 300) % self.commit_seconds == 0
        return [(partition, max(0, self.position(second, partition))) for partition in PARTITIONS if is_due]

    def offsets_partition(self):
        java_hash = 0
        for byte in self.name.encode():
            java_hash = (java_hash * 31 + byte + 2**31) % 2**32 - 2**31
        return abs(java_hash) % OFFSETS_PARTITIONS

    def metadata_record(self, time_ms):
        """Its member has the group's name as its id."""
        name = logs.string(self.name)
        value = struct.pack(">h", 2) + logs.string("consumer") + struct.pack(">i", 1) + logs.string("range") + name
        value += struct.pack(">qi", time_ms, 1) + name + name + logs.string("/127.0.0.1") + struct.pack(">i", SESSION_MS) * 2
        value += logs.sized(logs.subscription(self.topic)) + logs.sized(logs.assignment(self.topic, PARTITIONS))
        return struct.pack(">h", 2) + name, value

    def commit_request(self, offsets):
        """OffsetCommit v5."""
        name = logs.string(self.name)
        frame = struct.pack(">hhi", 8, 5, 0) + name + name + struct.pack(">i", 1) + name
        frame += struct.pack(">i", 1) + logs.string(self.topic) + struct.pack(">i", len(offsets))
        return logs.sized(frame + b"".join(struct.pack(">iq", *offset) + logs.string("") for offset in offsets))


def make_groups(count):
    groups = [Group("team-ok", TOPICS[0]), Group("team-sink", TOPICS[0], commit_seconds=600)]
    groups += [Group("team-stuck", TOPICS[0], stuck), Group("zz-stuck", TOPICS[1], stuck), Group("team-slow", TOPICS[0], slow)]
    groups += [Group(f"team-scans-{minutes}", SCANS, scanning(minutes)) for minutes in range(2, 7)]
    return groups + [Group(f"service-{number}", TOPICS[1 + number % 18]) for number in range(count - len(groups))]


class BusyCluster:
    def __init__(self, bootstrap, group_count):
        self.bootstrap = bootstrap
        self.groups = make_groups(group_count)
        self.origin = int(time.time()) - HISTORY_SECONDS
        self.second = 0
        self.failed_commits = None  # in the latest step that was on time
        # Only this client id may write to internal topics.
        self.settings = {"bootstrap.servers": bootstrap, "client.id": "__admin_client", "log_level": 0}
        self.producer = Producer(self.settings | {"batch.num.messages": 60, "linger.ms": 2000, "acks": 1})

    def time_ms(self, second):
        return (self.origin + second) * 1000

    def produce(self, topic, seconds, size):
        for partition in PARTITIONS:
            for second in range(self.second - seconds, self.second):
                self.producer.produce(topic, b"x" * size, partition=partition, timestamp=self.time_ms(second))

    def step(self):
        self.second += STEP_SECONDS
        for topic in TOPICS:
            self.produce(topic, STEP_SECONDS, 130)
        if self.second > SCANS_SINCE and self.second % 60 == 0:
            self.produce(SCANS, 60, 8000)

    def write_past(self):
        """__consumer_offsets must exist, and the broker loads these groups when it is restarted."""
        admin = AdminClient(self.settings)
        for created in admin.create_topics([NewTopic(topic, len(PARTITIONS), 1) for topic in [*TOPICS, SCANS]]).values():
            created.result()
        while self.second < HISTORY_SECONDS:
            self.step()
            time_ms = self.time_ms(self.second)
            for group in self.groups:
                records = [group.metadata_record(time_ms)] if self.second == STEP_SECONDS else []
                prefix = struct.pack(">h", 1) + logs.string(group.name) + logs.string(group.topic)
                for partition, offset in group.offsets(self.second):
                    records.append((prefix + struct.pack(">i", partition), struct.pack(">hqihq", 3, offset, -1, 0, time_ms)))
                home = group.offsets_partition()
                for key, value in records:
                    self.producer.produce("__consumer_offsets", value, key, home, timestamp=time_ms)
            if len(self.producer) > 50_000:
                self.producer.flush()
        self.producer.flush()

    def run(self, stopped):
        host, port = self.bootstrap.split(":")
        with socket.create_connection((host, int(port))) as connection, connection.makefile("rb") as responses:
            while not stopped.wait(self.origin + self.second + STEP_SECONDS - time.time()):
                self.step()
                self.producer.flush()
                failed = 0
                for group in self.groups:
                    if offsets := group.offsets(self.second):
                        connection.sendall(group.commit_request(offsets))
                        failed += responses.read(int.from_bytes(responses.read(4), "big"))[-2:] != bytes(2)
                if time.time() < self.origin + self.second + STEP_SECONDS:
                    self.failed_commits = failed
