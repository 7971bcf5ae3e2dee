"""fill_offsets.py BOOTSTRAP RECORDS: commits so many offsets, and prints the name of a quiet group.

Nine tenths are of one busy group, behind an open transaction. The quiet group shares that partition. The rest are of
150 other groups, and the broker compacts most of them.
"""

import os
import struct
import sys
import time

from bench_members import connect, string
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

BOOTSTRAP, RECORDS = sys.argv[1], int(sys.argv[2])
SETTINGS = {"bootstrap.servers": BOOTSTRAP, "log_level": 0}
TOPIC, PARTITIONS = "views", 200
BUSY = "view-counter"
OTHERS = [f"prod.service-{number:03}" for number in range(150)]
OFFSETS_PARTITIONS = 50
IN_FLIGHT = 100
DAY_MS = 86_400_000


def offsets_partition(group):
    code = 0
    for letter in group:
        code = (31 * code + ord(letter)) % 2**32
    return abs(code - 2**32 if code >= 2**31 else code) % OFFSETS_PARTITIONS


def beside_busy(stem):
    return next(name for number in range(10_000) if offsets_partition(name := f"{stem}-{number}") == offsets_partition(BUSY))


def commit_frame(group, partitions, offset):
    """OffsetCommit v2 of a group without members."""
    offsets = b"".join(struct.pack(">iqh", partition, offset, 0) for partition in range(partitions))
    frame = struct.pack(">hhi", 8, 2, 0) + string("bench") + string(group) + struct.pack(">ihq", -1, 0, -1)
    frame += struct.pack(">i", 1) + string(TOPIC) + struct.pack(">i", partitions) + offsets
    return struct.pack(">i", len(frame)) + frame


def commits(quiet):
    for number in range(RECORDS // PARTITIONS):
        yield commit_frame(BUSY if number % 10 else OTHERS[number // 10 % len(OTHERS)], PARTITIONS, number)
        if number % 500 == 0:
            yield commit_frame(quiet, 12, number)


def send(frames):
    deadline = time.monotonic() + 1800
    with connect(BOOTSTRAP) as connection, connection.makefile("rb") as responses:
        while sent := [frame for _, frame in zip(range(IN_FLIGHT), frames, strict=False)]:
            # The last two bytes are an error code: a coordinator loads at first.
            while sent:
                if time.monotonic() > deadline:
                    sys.exit("fill_offsets.py: the broker does not accept the commits")
                connection.sendall(b"".join(sent))
                sent = [frame for frame in sent if responses.read(int.from_bytes(responses.read(4)))[-2:] != b"\0\0"]


admin = AdminClient(SETTINGS)
admin.create_topics([NewTopic(TOPIC, PARTITIONS, 1)], request_timeout=300)[TOPIC].result()
held = Consumer(SETTINGS | {"group.id": beside_busy("scoring")})
send(iter([commit_frame(beside_busy("scoring"), 1, 0)]))  # waits until the coordinator has loaded
held.commit(offsets=[TopicPartition(TOPIC, 0, 10)], asynchronous=False)
producer = Producer(SETTINGS | {"transactional.id": "scoring-tx", "transaction.timeout.ms": DAY_MS})
producer.init_transactions(120)
producer.begin_transaction()
producer.send_offsets_to_transaction([TopicPartition(TOPIC, 0, 20)], held.consumer_group_metadata(), 120)
send(commits(beside_busy("invoices")))
print(beside_busy("invoices"), flush=True)
os._exit(0)  # leaves the transaction open
