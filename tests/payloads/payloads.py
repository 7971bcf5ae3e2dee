"""Values to segments, and segments to what bscope makes of them."""

import struct
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects
from logs import batch

DATA = Path(__file__).parent / "data"


def framed(schema_id, body):
    return struct.pack(">bi", 0, schema_id) + body


def record_schema(name, /, **fields):
    return {"type": "record", "name": name, "fields": [{"name": key, "type": each} for key, each in fields.items()]}


def records_of(result):
    return [record for each in objects(result) for record in each["records"]]


class PayloadTest(unittest.TestCase):
    maxDiff = 3000

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def segment(self, values, topic=None, **options):
        folder = self.folder / f"{topic}-0" if topic else self.folder
        folder.mkdir(exist_ok=True)
        path = folder / "00000000000000000000.log"
        path.write_bytes(b"".join(batch(offset, value=value, **options) for offset, value in enumerate(values)))
        return path

    def decode(self, values, *arguments, settings=None, **options):
        """The payloads; self.result is the run."""
        self.result = bscope("dump", self.segment(values, **options), "--format", "json", *arguments, settings=settings)
        return [record.get("valuePayload") for record in records_of(self.result)]
