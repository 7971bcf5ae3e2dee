"""A consumer of confluent-kafka or kafka-python. scene.py describes its argument, commands and output."""

import json
import logging
import select
import sys
import time

OPTIONS = json.loads(sys.argv[1])
SETTINGS = {
    "bootstrap.servers": OPTIONS["bootstrap"],
    "group.id": OPTIONS["group"],
    "client.id": OPTIONS["name"],
    "auto.offset.reset": OPTIONS["reset"],
    "enable.auto.commit": OPTIONS["commits"],
    "auto.commit.interval.ms": OPTIONS["commitMs"],
    "max.poll.interval.ms": OPTIONS["pollMs"],
}
if OPTIONS["protocol"] == "consumer":
    SETTINGS["group.protocol"] = "consumer"
else:
    SETTINGS |= {"session.timeout.ms": OPTIONS["sessionMs"], "heartbeat.interval.ms": 2000}
if OPTIONS["protocol"] == "cooperative":
    SETTINGS["partition.assignment.strategy"] = "cooperative-sticky"
if OPTIONS["instance"]:
    SETTINGS["group.instance.id"] = OPTIONS["instance"]

if OPTIONS["client"] == "librdkafka":
    from confluent_kafka import Consumer, TopicPartition

    consumer = Consumer(SETTINGS | ({"debug": "cgrp"} if OPTIONS["debugs"] else {}))

    def poll():
        record = consumer.poll(0.1)
        return None if record is None or record.error() else (record.partition(), record.offset())

    def seek(partition, offset):
        consumer.seek(TopicPartition(OPTIONS["topic"], partition, offset))
else:
    from kafka import KafkaConsumer, TopicPartition

    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s %(message)s")
    consumer = KafkaConsumer(**{name.replace(".", "_"): value for name, value in SETTINGS.items()})

    def poll():
        return next(((one.partition, one.offset) for batch in consumer.poll(2000, 1).values() for one in batch), None)

    def seek(partition, offset):
        consumer.seek(TopicPartition(OPTIONS["topic"], partition), offset)


consumer.subscribe([OPTIONS["topic"]])
while True:
    command = sys.stdin.readline().split() or ["close"] if select.select([sys.stdin], [], [], 0)[0] else [""]
    if command[0] == "close":
        consumer.close()
        break
    if command[0] == "stall":
        time.sleep(int(command[1]) / 1000)
    elif command[0] == "pause":
        first = TopicPartition(OPTIONS["topic"], 0)
        consumer.pause([first] if OPTIONS["client"] == "librdkafka" else first)
    elif command[0] == "rewind":
        seek(0, 0)
        OPTIONS["delayMs"] = 1000
    if record := poll():
        print(*record, flush=True)
        time.sleep(OPTIONS["delayMs"] / 1000)
        if record == (0, OPTIONS["poison"]):
            time.sleep(1)
            seek(*record)
