"""For `bscope check --producer -- python3 producer.py [SETTING=VALUE ...]`. It needs confluent-kafka."""

import os
import sys

from confluent_kafka import Message, Producer


def report(error: object, message: Message) -> None:
    print("failed" if error else "ok", message.value().decode(), flush=True)


settings = dict(argument.split("=", 1) for argument in sys.argv[1:])
producer = Producer({"bootstrap.servers": os.environ["BROKERSCOPE_BOOTSTRAP"], **settings})
for line in sys.stdin:
    producer.produce(os.environ["BROKERSCOPE_TOPIC"], line.strip(), on_delivery=report)
    producer.poll(0)
producer.flush()
