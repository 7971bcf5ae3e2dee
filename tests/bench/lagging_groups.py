"""Creates 200 groups that lag in 15 partitions each, with 60 commits per partition: lagging_groups.py BOOTSTRAP"""

import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

NAMES = [f"prod.eu-west.billing.invoices-{number:03}" for number in range(200)]
PARTITIONS = 15
COMMITS = 60
RECORDS = 100  # per partition
SETTINGS = {"bootstrap.servers": sys.argv[1], "log_level": 0}

admin = AdminClient(SETTINGS)
for created in admin.create_topics([NewTopic(name, PARTITIONS, 1) for name in NAMES], request_timeout=300).values():
    created.result()
producer = Producer(SETTINGS)
for name in NAMES:
    for number in range(RECORDS * PARTITIONS):
        producer.produce(name, b'{"invoice": %d}' % number, partition=number % PARTITIONS)
    producer.flush()
    consumer = Consumer(SETTINGS | {"group.id": name})
    for offset in range(COMMITS):
        consumer.commit(offsets=[TopicPartition(name, partition, offset) for partition in range(PARTITIONS)], asynchronous=False)
    consumer.close()
