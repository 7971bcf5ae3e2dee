"""Writes generated orders with Confluent's Avro serializer, or prints them with fastavro. For the sample and the benchmark.

Usage, with the interpreter that `kafka.sh serializers` prints: avro_orders.py write|read BOOTSTRAP REGISTRY TOPIC COUNT
"""

import decimal
import io
import json
import random
import sys
import time
from importlib import import_module

# They are in that interpreter only, and not in the type checker's.
kafka, registries, avro, fastavro = map(
    import_module, ("confluent_kafka", "confluent_kafka.schema_registry", "confluent_kafka.schema_registry.avro", "fastavro")
)

ITEM = {"type": "record", "name": "Item", "fields": [{"name": "sku", "type": "string"}, {"name": "count", "type": "int"}]}
FIELDS = {
    "id": "long",
    "status": {"type": "enum", "name": "Status", "symbols": ["PAID", "SHIPPED", "FAILED"]},
    "total": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2},
    "placed": {"type": "long", "logicalType": "timestamp-millis"},
    "items": {"type": "array", "items": ITEM},
    "note": ["null", "string"],
}
SCHEMA = {"type": "record", "name": "shop.Order", "fields": [{"name": name, "type": kind} for name, kind in FIELDS.items()]}


def write(bootstrap: str, registry: str, topic: str, count: int) -> None:
    rng = random.Random(1)
    client = registries.SchemaRegistryClient({"url": registry})
    serialize = avro.AvroSerializer(client, json.dumps(SCHEMA), conf={"subject.name.strategy.type": "TOPIC"})
    producer = kafka.Producer({"bootstrap.servers": bootstrap, "queue.buffering.max.messages": 0})
    for number in range(count):
        status = rng.choices(["PAID", "SHIPPED", "FAILED"], [5, 4, 1])[0]
        order = {
            "id": 1000 + number,
            "status": status,
            "total": decimal.Decimal(rng.randrange(500, 30000)).scaleb(-2),
            "placed": int(time.time() * 1000),
            "items": [
                {"sku": sku, "count": rng.randint(1, 4)} for sku in rng.sample(["kettle", "mug", "teapot"], rng.randint(1, 3))
            ],
            "note": "card declined" if status == "FAILED" else None,
        }
        value = serialize(order, kafka.serialization.SerializationContext(topic, "value"))
        producer.produce(topic, value, f"customer-{rng.randrange(40)}")
    # Apicurio has no such topic.
    registered = {"subject": f"{topic}-value", "version": 1, "id": int.from_bytes(value[1:5]), "schema": json.dumps(SCHEMA)}
    producer.produce("_schemas", json.dumps(registered), json.dumps({"keytype": "SCHEMA"}), 0)
    producer.flush()


def read(bootstrap: str, _registry: str, topic: str, count: int) -> None:
    """The fastest way: in batches, with a parsed schema, and without the deserializer's own work."""
    schema, encode = fastavro.parse_schema(SCHEMA), json.JSONEncoder(default=str).encode
    consumer = kafka.Consumer({"bootstrap.servers": bootstrap, "group.id": "bench", "fetch.queue.backoff.ms": 10})
    consumer.assign([kafka.TopicPartition(topic, 0, 0)])
    while count > 0:
        records = consumer.consume(min(count, 10000))
        count -= len(records)
        print("\n".join(encode(fastavro.schemaless_reader(io.BytesIO(record.value()[5:]), schema)) for record in records))


if __name__ == "__main__":
    {"write": write, "read": read}[sys.argv[1]](sys.argv[2], sys.argv[3], sys.argv[4], int(sys.argv[5]))
