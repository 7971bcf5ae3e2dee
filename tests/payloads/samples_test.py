"""Records that confluent-kafka-python 2.16 and MirrorMaker wrote, other framings, bad input, and pasted bytes."""

import json
import struct
import unittest
import uuid
import zlib

from bscope import bscope
from logs import varint
from payloads import DATA, PayloadTest, framed, records_of

SCHEMAS = ("--schema-registry", DATA / "schemas")
OSLO, PLACE = b"\x08Oslo\x08", {"city": "Oslo", "dock": 4}


def dump(folder, *arguments):
    return records_of(bscope("dump", next((DATA / folder).iterdir()), "--format", "json", *arguments))


class Samples(PayloadTest):
    def local(self, name, schema, *values):
        (self.folder / name).write_text(schema if isinstance(schema, str) else json.dumps(schema))
        return self.decode(values, "--schema-registry", self.folder)

    def test_serializers(self):
        found = [record for name in ("avro-0", "protobuf-0", "json-0") for record in dump(name, *SCHEMAS)]
        for record, line in zip(found, (DATA / "expected.jsonl").read_text().splitlines(), strict=True):
            for side in ("key", "value"):
                expected = json.loads(line)[side]
                for name in ("format", "schemaId", "decoded", "message", "messageIndexes"):
                    wanted = expected.get(name) if expected and expected["format"] != "raw" else None
                    self.assertEqual(record.get(f"{side}Payload", {}).get(name), wanted)

    def test_schemas_beside_the_partition(self):
        self.assertEqual(dump("registry-logdir/parcels-0")[0]["valuePayload"]["decoded"], {"label": "parcels-a", "amount": 250})

    def test_mirrormaker_is_not_schema_1(self):
        for topic, field, value in (
            ("heartbeats", "timestamp", 1700000123456),
            ("east.checkpoints.internal", "downstreamOffset", 47950),
            ("mm2-offset-syncs.west.internal", "upstreamOffset", 48200),
        ):
            self.assertEqual(dump(f"mirror/{topic}-0", *SCHEMAS)[0]["valuePayload"]["decoded"][field], value)

    def test_an_id_is_a_guess_unless_a_header_has_it(self):
        self.assertEqual([record["valuePayload"]["guess"] for record in dump("json-0")], [True, True, False])

    def test_other_framings(self):
        version = uuid.UUID(int=77)
        schema = (DATA / "schemas/1.avsc").read_text()
        (self.folder / f"{version}.avsc").write_text(schema)
        glue = [b"\3\0" + version.bytes + OSLO, b"\3\5" + version.bytes + zlib.compress(OSLO)]
        found = self.local("1.avsc", schema, struct.pack(">bq", 0, 1) + OSLO, *glue)
        found += self.decode([OSLO], *SCHEMAS, header=(b"apicurio.value.contentId", struct.pack(">q", 1)))
        found += self.decode([OSLO, framed(99, OSLO)], "--value-as", self.folder / "1.avsc")
        self.assertEqual([each["decoded"] for each in found], [PLACE] * 6)
        self.assertEqual(
            [each["framing"] for each in found], ["apicurio", "glue", "glue", "apicurio-header", "none", "confluent"]
        )

    def test_ways_to_name_a_message(self):
        schema = 'syntax = "proto3"; message A { int32 a = 1; map<int32, int32> m = 2; message B { int32 b = 1; } }'
        java, python, apicurio = b"\4\0\0", b"\4\0\2", b"\5\n\3A.B"
        found = self.local("1.proto", schema, *(framed(1, prefix + b"\x08\7") for prefix in (java, python, apicurio, b"")))
        self.assertEqual([each["decoded"] for each in found], [{"b": 7}] * 3 + [{"a": 7}])

    def test_unknown_fields_are_listed(self):
        (found,) = self.decode([framed(6, b"\0\x08\7\x48\5")], *SCHEMAS)
        self.assertEqual(found["unknownFields"], [{"message": "depot.Parcel", "number": 9, "offset": 8, "size": 2, "value": 5}])

    def test_a_bad_record_has_what_was_read_and_the_failing_byte(self):
        found = self.decode([framed(5, b"\2\x20Oslo"), framed(6, b"\0\x08\7\x3a\1\x0f"), framed(9, b'{"a":[1,x]}')], *SCHEMAS)
        self.assertEqual(self.result.returncode, 1)
        self.assertEqual(
            [(each["decoded"], each["diagnostics"][0]["path"], each["diagnostics"][0]["offset"]) for each in found],
            [({"order": 1, "to": {}}, "to.city", 6), ({"id": 7, "size": {}}, "size", 10), ({"a": [1]}, "a[1]", 13)],
        )

    def test_blocks_with_a_size(self):
        (found,) = self.local("1.avsc", {"type": "array", "items": "int"}, framed(1, b"\3\4\2\4\2\6\0"))
        self.assertEqual(found["decoded"], [1, 2, 3])

    def test_limits(self):
        for name, schema, reason in (
            ("1.avsc", {"type": "array", "items": "null"}, "too many values"),
            ("2.avsc", {"type": "record", "name": "R", "fields": [{"name": "r", "type": "R"}]}, "512 levels"),
            ("3.proto", "message M {" * 100000, "nested too deeply"),
        ):
            (found,) = self.local(name, schema, framed(int(name[0]), varint(2**60)))
            self.assertIn(reason, found["diagnostics"][0]["message"])

    def test_filters(self):
        for folder, text, offsets in (
            ("avro-0", "value.state:SENT", [3]),
            ("avro-0", "value.tags:steel value.id>1003", [3, 5]),
            ("avro-0", "value.placed>2026-02-01 -value.note:null", [2]),
            ("avro-0", "key:o2", [1]),
            ("protobuf-0", "value.total.cents<0", [4]),
            ("protobuf-0", "value.state:NEW", [1, 2]),
        ):
            self.assertEqual([record["offset"] for record in dump(folder, *SCHEMAS, "--filter", text)], offsets, text)
        self.assertIn("text~producer", bscope("dump", self.segment([b"producer"]), "--filter", "producer").stderr)

    def test_filters_take_any_json_key(self):
        keys = ("order-id", "@type", "名前", "a.b c")
        path = self.segment([json.dumps(dict.fromkeys(keys, value)).encode() for value in ("A1", "B2")])
        for name in ("order-id", "order_id", "@type", "名前", '"a.b c"', "'a.b c'"):
            found = records_of(bscope("dump", path, "--format", "json", "--filter", f"value.{name}:A1"))
            self.assertEqual([record["offset"] for record in found], [0], name)

    def test_connects_session_key_is_masked(self):
        path = self.segment([b'{"key":"c2VjcmV0","algorithm":"HmacSHA256"}'], key=b"session-key")
        self.assertNotIn("c2VjcmV0", bscope("dump", path, "--value-as", "json").stdout)
        self.assertTrue(records_of(bscope("dump", path, "--format", "json"))[0]["masked"])
        self.assertIn("c2VjcmV0", bscope("dump", path, "--unmask").stdout)

    def test_pasted_bytes(self):
        for name, expected in {
            "version-range.hex": "Identified: ProduceResponse v0 ",
            "short-subscription.txt": "states v1 and has the layout of v0\nIdentified: ConsumerProtocolSubscription",
            "apiversions-header-v1.hex": "hint: header v0 has no tagged fields. Remove byte 8",
            "cut-message-set.txt": "Offset: 70411",
            "cut-assignment.txt": "Identified: ConsumerProtocolAssignment",
            "size-in-error.txt": "Not Kafka: a TLS",
            "unknown-bytes.txt": '|...kind...."box"|',
            "registry-avro.txt": "Schema Registry framing: schema ID 4711 (guess)",
            "registry-protobuf.hex": '"index 0"\n  1: "parcels-b"\n  2: 250',
            "registry-json.txt": 'label: "parcels-c"',
            "mirror-checkpoint-value.hex": "UpstreamOffset: 48211",
        }.items():
            self.assertIn(expected, bscope("decode", "--file", DATA / "pasted" / name).stdout)
        self.assertIn("HTTP response", bscope("decode", "1213486160").stdout)
        self.assertEqual(bscope("decode", "--frame", "0000000a0012000000000001ffff" * 2).stdout.count("ApiVersionsRequest"), 2)


if __name__ == "__main__":
    unittest.main()
