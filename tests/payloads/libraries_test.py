"""Our walkers against Apache Avro's and Google's own libraries."""

import io
import json
import unittest

import avro.io
import avro.schema
from fastavro.schema import fingerprint, to_parsing_canonical_form
from google.protobuf.json_format import MessageToDict
from payloads import PayloadTest, framed
from random_schemas import avro_record, compile_proto, fill, proto_text


class Libraries(PayloadTest):
    def compare(self, cases):
        found = self.decode([value for value, _ in cases], "--schema-registry", self.folder)
        for payload, (value, expected) in zip(found, cases, strict=True):
            self.assertEqual((payload["decoded"], payload.get("diagnostics")), (expected, None), value.hex())

    def test_avro(self):
        cases = []
        for schema_id in range(1, 101):
            schema, generate = avro_record()
            (self.folder / f"{schema_id}.avsc").write_text(json.dumps(schema))
            writer = avro.io.DatumWriter(avro.schema.parse(json.dumps(schema)))
            for _ in range(4):
                value, shown = generate()
                writer.write(value, avro.io.BinaryEncoder(out := io.BytesIO()))
                cases.append((framed(schema_id, out.getvalue()), shown))
            if schema_id < 10:
                crc = bytes.fromhex(fingerprint(to_parsing_canonical_form(schema), "CRC-64-AVRO"))
                cases.append((b"\xc3\x01" + crc + out.getvalue(), shown))
        self.compare(cases)

    def test_protobuf(self):
        cases = []
        for schema_id in range(1, 26):
            (path := self.folder / f"{schema_id}.proto").write_text(proto_text())
            kind = compile_proto(path, "p.M0")
            # Messages that follow each other merge.
            for parts in (1, 1, 2, 3):
                body = b"".join(fill(kind()).SerializeToString() for _ in range(parts))
                shown = MessageToDict(
                    kind.FromString(body), preserving_proto_field_name=True, descriptor_pool=kind.DESCRIPTOR.file.pool
                )
                cases.append((framed(schema_id, b"\0" + body), shown))
        self.compare(cases)


if __name__ == "__main__":
    unittest.main()
