"""A real broker and registry: Confluent's deserializers read what we produce."""

import base64
import io
import json
import os
import struct
import subprocess
import unittest
import urllib.request

import avro.io
import avro.schema
from bscope import bscope, command, objects, wait_until
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf.json_format import MessageToDict
from payloads import DATA, PayloadTest, framed, record_schema
from random_schemas import avro_record, compile_proto, fill, json_text, proto_text, respelled, respelled_proto
from real_kafka import kafka


class Apicurio(PayloadTest):
    @classmethod
    def setUpClass(cls):
        name = f"registry-{os.getpid()}"
        cls.addClassCleanup(kafka, "stop", "--name", name)
        broker = kafka("start", "--name", name, "--port", "0", "--timeout", "240", "--registry")
        cls.settings = {"bootstrap.servers": broker["bootstrap"], "schema.registry.url": broker["registry"]}
        cls.registry = SchemaRegistryClient({"url": broker["registry"], "timeout": 120})
        for entry in map(json.loads, (DATA / "schemas/registry.jsonl").read_text().splitlines()):
            references = [SchemaReference(each["name"], each["subject"], each["version"]) for each in entry["references"]]
            schema = Schema((DATA / "schemas" / entry["file"]).read_text(), entry["schemaType"], references)
            assert cls.registry.register_schema(entry["subject"], schema) == entry["id"]
        topics = [{"name": topic, "numPartitions": 1, "replicationFactor": 1} for topic in ("avro", "_schemas")]
        bscope(
            "send", "CreateTopics", "--yes", "--body", json.dumps({"topics": topics, "timeoutMs": 60000}), settings=cls.settings
        )
        wait_until(lambda: bscope("topics", "avro", "_schemas", settings=cls.settings).returncode == 0, "the topics")

    def produce(self, values, *arguments, topic="avro"):
        lines = "".join(json_text(value) + "\n" for value in values)
        run = command("produce", topic, "--yes", *arguments, settings=self.settings)
        return subprocess.run(run, input=lines, text=True, capture_output=True, check=False)

    def round_trip(self, values, choice, given=None):
        produced = self.produce(given or values, "--value-as", choice)
        self.assertEqual(produced.returncode, 0, produced.stderr)
        local = [] if isinstance(choice, str) else ["--value-as", choice]
        fetched = objects(bscope("fetch", "avro", "--from", -len(values), "--format", "json", *local, settings=self.settings))
        self.assertEqual([record["valuePayload"]["decoded"] for record in fetched], values)
        return [base64.b64decode(record["value"]) for record in fetched]

    def test_deserializers(self):
        context, by_topic = SerializationContext("avro", MessageField.VALUE), {"subject.name.strategy.type": "TOPIC"}
        shipment, reading = {"order": 5, "to": {"city": "Oslo", "dock": -1}}, {"sensor": "s"}
        self.assertEqual(
            AvroDeserializer(self.registry, conf=by_topic)(self.round_trip([shipment], "latest")[0], context), shipment
        )
        read_json = JSONDeserializer(None, schema_registry_client=self.registry, conf=by_topic)
        self.assertEqual(read_json(self.round_trip([reading], "id:9")[0], context), reading)
        size = compile_proto(DATA / "schemas/6.proto", "depot.Size")
        self.assertEqual(ProtobufDeserializer(size)(self.round_trip([{"width": 3}], "id:6:Size")[0], context).width, 3)
        self.round_trip([{"total": {"cents": "-250"}, "issued": "2026-03-01T12:00:00.500Z"}], "id:8")

    def test_random_avro(self):
        parts = {f"f{i}": avro_record() for i in range(30)}
        schema = {"type": "record", "name": "All", "fields": [{"name": name, "type": part[0]} for name, part in parts.items()]}
        (path := self.folder / "all.avsc").write_text(json.dumps(schema))
        rows = [{name: part[1]() for name, part in parts.items()} for _ in range(20)]
        given = [{name: respelled(*pair) for name, pair in row.items()} for row in rows]
        written = self.round_trip([{name: pair[1] for name, pair in row.items()} for row in rows], path, given)
        reader = avro.io.DatumReader(avro.schema.parse(path.read_text()))
        for value, row in zip(written, rows, strict=True):
            self.assertEqual(reader.read(avro.io.BinaryDecoder(io.BytesIO(value))), {name: pair[0] for name, pair in row.items()})

    def test_random_protobuf(self):
        for _ in range(8):
            (path := self.folder / "random.proto").write_text(proto_text())
            kind = compile_proto(path, "p.M0")
            messages = [fill(kind()) for _ in range(20)]
            pool = kind.DESCRIPTOR.file.pool
            given = [respelled_proto(each, MessageToDict(each, descriptor_pool=pool)) for each in messages]
            shown = [MessageToDict(each, preserving_proto_field_name=True, descriptor_pool=pool) for each in messages]
            for value, expected in zip(self.round_trip(shown, path, given), shown, strict=True):
                read = kind.FromString(value)
                self.assertEqual(MessageToDict(read, preserving_proto_field_name=True, descriptor_pool=pool), expected)

    def test_a_blank_line_is_no_json(self):
        run = command("produce", "avro", "--yes", "--value-as", "id:9", settings=self.settings)
        result = subprocess.run(run, input='\n{"sensor":"s"}\n \n\n', text=True, capture_output=True, check=False)
        self.assertEqual(result.returncode, 0, result.stderr)

    def test_a_filter_without_its_schema_gives_status_1(self):
        self.produce([{"value": base64.b64encode(framed(4242, b"\2")).decode()}], "--input", "json-base64")
        self.assertEqual(bscope("fetch", "avro", "--from", -1, "--filter", "value.a:1", settings=self.settings).returncode, 1)

    def test_references_have_groups_and_versions(self):
        url = self.settings["schema.registry.url"].split("/ccompat")[0] + "/registry/v2"

        def create(group, name, schema, references=()):
            headers = {"Content-Type": "application/create.extended+json", "X-Registry-ArtifactId": name}
            headers |= {"X-Registry-ArtifactType": "AVRO", "X-Registry-Version": "1.0.0"}
            body = json.dumps({"content": json.dumps(schema), "references": references}).encode()
            with urllib.request.urlopen(urllib.request.Request(f"{url}/groups/{group}/artifacts", body, headers)) as response:
                return json.load(response)

        create("default", "Coin", record_schema("Coin", cents="long"))
        create("billing", "Coin", record_schema("Coin", euros="long"))
        reference = {"groupId": "billing", "artifactId": "Coin", "version": "1.0.0", "name": "Coin"}
        ids = create("billing", "Bill", record_schema("Bill", total="Coin"), [reference])
        for kind in ("globalId", "contentId"):
            header = (f"apicurio.value.{kind}".encode(), struct.pack(">q", ids[kind]))
            (found,) = self.decode([b"\x18"], "--schema-registry", url, header=header)
            self.assertEqual(found["decoded"], {"total": {"euros": 12}}, self.result.stderr)

    def test_the_field_that_does_not_fit_is_named(self):
        (events := self.folder / "events.avsc").write_text(
            json.dumps([{"type": "record", "name": name, "fields": []} for name in "AB"])
        )
        self.assertEqual(self.produce([{"B": {}}], "--value-as", events).returncode, 0)
        for value, choice, field in (
            ({}, events, "fits both A and B"),
            ({"order": 5, "to": {"city": "Oslo", "dock": "4"}}, "id:5", "to.dock: expected int"),
            ({"order": 5}, "id:5", "to: missing"),
            ({"size": {"width": "wide"}}, "id:6", "size.width"),
            ({"colour": 1}, "id:6", "colour"),
            ({"sensor": "s", "flags": ["a", 1]}, "id:9", "flags[1]: expected string"),
        ):
            result = self.produce([value], "--value-as", choice)
            self.assertEqual(result.returncode, 2)
            self.assertIn(field, result.stderr)

    def test_global_ids(self):
        (found,) = self.decode([struct.pack(">bq", 0, 5) + b"\2\2x\4"], settings=self.settings)
        self.assertEqual(found["decoded"], {"order": 1, "to": {"city": "x", "dock": 2}})

    def test_schemas_in_the_cluster_and_copies(self):
        schema = {"subject": "s", "version": 1, "id": 77, "schema": (DATA / "schemas/1.avsc").read_text()}
        as_json = ("--input", "json-text", "--key-as", "json", "--value-as", "json")
        self.produce([{"key": {"keytype": "SCHEMA"}, "value": schema}], *as_json, topic="_schemas")
        self.produce([{"value": base64.b64encode(framed(77, b"\6Rio\4")).decode()}], "--input", "json-base64")
        fetch = ("-b", self.settings["bootstrap.servers"], "fetch", "avro", "--filter", "value.city:Rio")
        self.produce(objects(bscope(*fetch, "--format", "json")), "--input", "json")
        self.assertEqual(bscope(*fetch, "--print", "%{value.city} %{value};").stdout, 'Rio {"city":"Rio","dock":2};' * 2)


if __name__ == "__main__":
    unittest.main()
