"""Which schema a record is read with. It needs only Python's own library, so the newest toolchain runs it too."""

import json
import struct
import unittest
import uuid

from bscope import bscope
from logs import batch, varint
from payloads import PayloadTest, framed, record_schema, records_of

GUID = uuid.UUID(int=9)
ORDER = record_schema("Order", total="Money")
MONEY = [{"name": "Money", "subject": "money", "version": 1}]
# As Java's serializer registers `map<string, string> tags = 2`.
CRATE = """syntax = "proto3";
package depot;
message Crate {
  repeated .depot.Crate.TagsEntry tags = 2;
  message TagsEntry {
    option map_entry = true;
    string key = 1;
    string value = 2;
  }
  message Seal { string code = 1; }
  message Lid { string colour = 1; }
}
"""


def registered(subject, version, schema_id, schema, **more):
    value = {"subject": subject, "version": version, "id": schema_id, "schema": json.dumps(schema), **more}
    return {"keytype": "SCHEMA", "subject": subject, "version": version}, value


def removed(subject, version):
    return {"keytype": "SCHEMA", "subject": subject, "version": version}, None


def subject_deleted(subject, version):
    return {"keytype": "DELETE_SUBJECT", "subject": subject}, {"subject": subject, "version": version}


def counter(name):
    return record_schema("Money", **{name: "int"})


class SchemasTopic(PayloadTest):
    def read(self, log, value, *arguments, **options):
        (schemas := self.folder / "_schemas-0").mkdir(exist_ok=True)
        batches = [
            batch(offset, key=json.dumps(key).encode(), value=content and json.dumps(content).encode())
            for offset, (key, content) in enumerate(log)
        ]
        (schemas / "00000000000000000000.log").write_bytes(b"".join(batches))
        return self.decode([value], *arguments, topic="orders", **options)[0]["decoded"]

    def test_latest_is_no_deleted_version(self):
        log = [registered("orders-value", number, number, counter(f"v{number}")) for number in (1, 2)]
        again = registered("orders-value", 1, 3, counter("again"))
        for more, expected in (
            ([removed("orders-value", 2)], {"v1": 1}),
            ([subject_deleted("orders-value", 2)], None),
            ([subject_deleted("orders-value", 2), removed("orders-value", 2), removed("orders-value", 1), again], {"again": 1}),
        ):
            self.assertEqual(self.read(log + more, b"\2", "--value-as", "latest"), expected)
            self.assertEqual(self.read(log + more, framed(2, b"\2")), {"v2": 1})

    def test_a_reference_outlives_its_version_number(self):
        log = [registered("money", 1, 1, counter("cents")), registered("orders-value", 1, 2, ORDER, references=MONEY)]
        log += [removed("orders-value", 1), removed("money", 1)]
        log += [registered("money", 1, 3, counter("euros")), registered("orders-value", 1, 4, ORDER, references=MONEY)]
        self.assertEqual(self.read(log, framed(2, b"\2")), {"total": {"cents": 1}})
        self.assertEqual(self.read(log, framed(4, b"\2")), {"total": {"euros": 1}})

    def test_contexts(self):
        log = [registered("money", 1, 1, counter("cents")), registered("other-value", 1, 2, counter("other"))]
        log += [registered(":.eu:money", 1, 1, counter("euros"))]
        log += [registered(":.eu:orders-value", 1, 2, ORDER, references=MONEY, guid=str(GUID))]
        self.assertEqual(self.read(log, b"\2", header=(b"__value_schema_id", b"\1" + GUID.bytes)), {"total": {"euros": 1}})
        self.assertEqual(self.read(log, framed(2, b"\2")), {"total": {"euros": 1}})
        self.assertIsNone(self.read([*log, registered(":.us:orders-value", 1, 2, counter("dollars"))], framed(2, b"\2")))
        self.assertIn(":.eu:orders-value", self.result.stderr)


class SchemaFiles(PayloadTest):
    def write(self, name, schema):
        (self.folder / name).write_text(schema if isinstance(schema, str) else json.dumps(schema))
        return self.folder / name

    def read(self, *values, **options):
        return [each["decoded"] for each in self.decode(values, "--schema-registry", self.folder, **options)]

    def test_map_entries_that_java_spells_out(self):
        self.write("5.proto", CRATE)
        found = self.read(framed(5, b"\0\x12\6\n\1a\x12\1b"), framed(5, b"\4\0\2\n\1s"), framed(5, b"\4\0\4\n\1r"))
        self.assertEqual(found, [{"tags": {"a": "b"}}, {"code": "s"}, {"colour": "r"}])

    def test_built_in_imports(self):
        types = "CalendarPeriod Color Date DateTime DayOfWeek Decimal Expr Fraction Interval LatLng Money Month PhoneNumber"
        names = [*types.split(), "PostalAddress", "Quaternion", "TimeOfDay"]
        files = {"CalendarPeriod": "calendar_period", "PhoneNumber": "phone_number", "PostalAddress": "postal_address"}
        text = 'syntax = "proto3"; import "confluent/meta.proto";'
        text += "".join(f'import "google/type/{files.get(name, name.lower())}.proto";' for name in names)
        text += 'message All { option (confluent.message_meta) = { doc: "d", params: [{ key: "k", value: "v" }] };'
        self.write("1.proto", text + "".join(f"google.type.{name} f{n} = {n};" for n, name in enumerate(names, 1)) + "}")
        empty = b"".join(bytes([n << 3 | 2, 0]) for n in (2, 3, 4, 6, 7, 8, 10, 11, 13, 14, 15))
        body = b"\x08\1\x28\3\x60\2\x4a\4\n\2\x08\1" + empty
        (found,) = self.read(framed(1, b"\0" + body + b"\x82\1\0"))
        self.assertEqual((found["f1"], found["f5"], found["f12"]), ("DAY", "WEDNESDAY", "FEBRUARY"))
        self.assertEqual(found["f9"], {"start_time": "1970-01-01T00:00:01Z"})
        self.assertNotIn("diagnostics", records_of(self.result)[0]["valuePayload"])

    def test_apicurios_type_header(self):
        self.write("7.proto", CRATE + "message Payment { string account = 1; }")
        for name, expected in ((b"Payment", {"account": "a"}), (b"Lid", {"colour": "a"})):
            header = [(b"apicurio.protobuf.type", name), (b"apicurio.value.globalId", struct.pack(">q", 7))]
            in_body = bytes([len(name) + 2, 10, len(name)]) + name
            self.assertEqual(self.read(b"\n\1a", in_body + b"\n\1a", header=header), [expected] * 2)
        header = [(b"apicurio.key.globalId", struct.pack(">q", 7)), (b"apicurio.protobuf.type.key", b"Payment")]
        self.decode([b"v"], "--schema-registry", self.folder, key=b"\n\1a", header=header)
        self.assertEqual(records_of(self.result)[0]["keyPayload"]["decoded"], {"account": "a"})

    def test_apicurios_json_encoding(self):
        self.write("8.avsc", record_schema("Ping", n=["null", "int"], raw="bytes"))
        header = [(b"apicurio.value.globalId", struct.pack(">q", 8)), (b"apicurio.value.encoding", b"JSON")]
        value = b'{"n":{"int":5},"raw":"\\u00ff"}'
        self.assertEqual(self.read(value, header=header) + self.read(framed(8, value)), [{"n": 5, "raw": "/w=="}] * 2)
        self.assertEqual(len(self.decode([value], "--schema-registry", self.folder, "--filter", "value.n:5", header=header)), 1)
        self.read(b'{"n":"five","raw":""}', header=header)
        self.assertEqual(self.result.returncode, 1)

    def test_comments_and_the_ending_avro(self):
        schema = '/* "a" */ {"type": "map", // by name\n "doc": "http://x", "values": "int"}'
        header = b"Obj\1\2" + varint(11) + b"avro.schema" + varint(len(schema)) + schema.encode() + bytes(17)
        (self.folder / "data.avro").write_bytes(header)
        for path in (self.write("1.avsc", schema), self.write("2.avro", schema), self.folder / "data.avro"):
            self.assertEqual(self.decode([b"\2\2a\4\0"], "--value-as", path)[0]["decoded"], {"a": 2})
        self.assertEqual(self.read(framed(2, b"\0")), [{}])

    def test_types_from_the_files_beside(self):
        order = self.write("3.avsc", ORDER | {"namespace": "shop"})
        self.write("a.avsc", record_schema("shop.Money", amount="shop.Amount"))
        self.write("b.avsc", record_schema("shop.Amount", cents="int"))
        self.write("broken.avsc", "{")
        expected = {"total": {"amount": {"cents": 1}}}
        self.assertEqual(self.decode([b"\2"], "--value-as", order)[0]["decoded"], expected)
        self.assertEqual(self.read(framed(3, b"\2"), b"\xc3\1" + bytes.fromhex("4d54184575fc9f46") + b"\2"), [expected] * 2)
        self.write("c.avsc", record_schema("shop.Money", euros="int"))
        self.assertIn("define shop.Money", bscope("decode", "--value-as", order, "02").stderr)
        self.write("Money.avsc", record_schema("shop.Money", named="int"))
        self.assertEqual(self.read(framed(3, b"\2")), [{"total": {"named": 1}}])

    def test_a_filter_compares_decimals_exactly(self):
        decimal = {"type": "bytes", "logicalType": "decimal", "precision": 38, "scale": 18}
        self.write("1.avsc", record_schema("Fee", amount=decimal))
        one = 10**18
        values = [framed(1, varint(16) + n.to_bytes(16, signed=True)) for n in (-one // 2, 0, one + 1, 5 * one // 2, 10 * one)]
        expected = {"=2.5": 1, ":10": 1, ":-0": 1, "!=2.50": 4, "<=1": 2, ">1": 3, "<-0.49": 1, ">=9.99999999999999999999": 1}
        for test, count in (expected | {':"2.5"': 0}).items():
            found = self.decode(values, "--schema-registry", self.folder, "--filter", "value.amount" + test)
            self.assertEqual(len(found), count, test)

    def test_a_filter_without_its_schema_gives_status_1(self):
        self.write("1.avsc", counter("cents"))
        values = [framed(1, b"\2"), framed(2, b"\4")]
        for text, count, status in (("value.cents:1", 1, 1), ("value.cents:9", 0, 1), ("offset:1", 1, 0)):
            found = self.decode(values, "--schema-registry", self.folder, "--filter", text)
            self.assertEqual((len(found), self.result.returncode), (count, status), text)
        self.decode(values, "--filter", "value.cents:1")
        self.assertIn("--filter: 2 records could not be evaluated", self.result.stderr)
        self.assertEqual((len(self.decode([framed(2, b'{"a":1}')], "--filter", "value.a:1")), self.result.returncode), (1, 0))

    def test_a_path_that_no_schema_has_is_refused(self):
        self.write("1.avsc", counter("cents"))
        self.write("2.avsc", counter("euros"))
        values = [framed(1, b"\2"), framed(2, b"\4")]
        for text, status in (("value.euros:9", 0), ("-value.euro:9", 2), ("value.euro:9", 2)):
            self.decode(values, "--schema-registry", self.folder, "--filter", text)
            self.assertEqual(self.result.returncode, status, text)
        self.assertIn("nearest: value.euros", self.result.stderr)
        for text in ("value.euro:9", "value.euro>9"):  # plain JSON may have any field
            self.decode([*values, b'{"a":1}'], "--schema-registry", self.folder, "--filter", text)
            self.assertEqual(self.result.returncode, 0, text)
        self.write("crate.proto", CRATE)
        for choice, text, nearest in (
            ("1.avsc", "value.cent", "value.cents"),
            ("crate.proto:Crate", "value.tag.a:b", "value.tags.a"),
        ):
            self.decode([], "--value-as", self.folder / choice, "--filter", text)
            self.assertEqual(self.result.returncode, 2)
            self.assertIn("nearest: " + nearest, self.result.stderr)


if __name__ == "__main__":
    unittest.main()
