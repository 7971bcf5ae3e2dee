#!/usr/bin/env python3
"""Share group layouts that changed after Kafka 4.0 without a new version, and records that fit no layout."""

import struct
import tempfile
import unittest
from pathlib import Path

import logs
from bscope import bscope, objects

DATA = Path(__file__).parent / "data" / "kafka-4.0.2"
TOPIC_ID = bytes(range(16))
SHARE = "__share_group_state"


def share_key(record_type):
    return struct.pack(">h", record_type) + logs.string("g") + TOPIC_ID + bytes(4)


class Layouts(unittest.TestCase):
    def offsets(self, topic, records, *options):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / f"{topic}-0"
        folder.mkdir()
        (folder / f"{0:020}.log").write_bytes(b"".join(logs.batch(n, *record) for n, record in enumerate(records)))
        return bscope("offsets", "--file", folder, "--topic", topic, "--format", "json", *options)

    def test_a_brokers_files_decode(self):
        for topic in ("__consumer_offsets", SHARE):
            for options in (("--format", "text"), ("--format", "json"), ("--state", "--format", "json")):
                result = bscope("offsets", "--file", DATA, "--topic", topic, *options)
                self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual([(one["startOffset"], one["doubtful"]) for one in objects(result)], [(15, 0)])

    def test_state_partition_metadata_has_no_initializing_topics(self):
        value = b"\0\0\2" + TOPIC_ID + b"\2t\2\0\0\0\7\0\1\0"
        result = self.offsets("__consumer_offsets", [(b"\0\x0f" + logs.string("g"), value)])
        self.assertEqual(objects(result)[0]["value"]["initializedTopics"][0]["partitions"], [7])

    def test_a_state_summary_decodes_with_and_without_a_leader_epoch(self):
        for epoch in (b"", b"\0\0\0\5"):
            body = b"\2" + TOPIC_ID + b"\2" + struct.pack(">ihbi", 0, 35, 0, 3) + epoch + struct.pack(">q", 15) + bytes(3)
            frame = logs.sized(bytes(5) + body).hex()
            result = bscope("decode", "ReadShareGroupStateSummaryResponse", "--version", "0", "--frame", frame)
            self.assertNotIn("! error", result.stdout)
            self.assertRegex(result.stdout, r"(?is)UNSUPPORTED_VERSION.*startOffset\D+15")
            self.assertEqual("Kafka 4.0" in result.stdout, not epoch)

    def test_a_share_record_that_does_not_decode_sets_nothing(self):
        snapshot = struct.pack(">hHiiq", 0, 1, 2, 3, 15) + b"\1\0"
        update = struct.pack(">hHiq", 0, 1, 3, 20) + b"\1\0"
        for last, expected in (((share_key(1), update + b"x"), 15), ((share_key(0), snapshot + b"x"), None)):
            state = objects(self.offsets(SHARE, [(share_key(0), snapshot), last], "--state"))[0]
            self.assertEqual((state.get("startOffset"), state["doubtfulFacts"]["startOffset"]), (expected, "0:1"))

    def test_a_metadata_record_that_does_not_decode_sets_nothing(self):
        records = [(None, b"\1\2\0\5good" + TOPIC_ID + b"\0"), (None, b"\1\2\0\7broken" + TOPIC_ID[::-1])]
        state = self.offsets("__cluster_metadata", records, "--state").stdout
        self.assertIn("good", state)
        self.assertNotIn("broken", state)


if __name__ == "__main__":
    unittest.main()
