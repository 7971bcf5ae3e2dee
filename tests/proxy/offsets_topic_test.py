#!/usr/bin/env python3
"""Five partitions of __consumer_offsets from Kafka 4.4.0 whose truth is known. The log cleaner has compacted 12 and 41."""

import tarfile
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects
from diagnosis_test import SCENARIOS


class OffsetsTopic(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.data = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with tarfile.open(SCENARIOS / "offsets-compacted.tar.xz") as archive:
            for member in filter(tarfile.TarInfo.isfile, archive):
                (cls.data / member.name).parent.mkdir(exist_ok=True)
                (cls.data / member.name).write_bytes(archive.extractfile(member).read())

    def offsets(self, *options, folder=""):
        return objects(bscope("offsets", "--file", self.data / folder, "--format=json", *options))

    def answers(self, kind, folder=""):
        return [one for one in self.offsets("--answers", folder=folder) if one["answer"] == kind]

    def test_a_rate_does_not_depend_on_compaction_or_on_other_partitions(self):
        first, second, *_ = self.answers("hottestCommitter")
        self.assertEqual((first["group"], second["group"]), ("lake-sink", "prod.search.sync"))
        self.assertEqual(self.answers("hottestCommitter", "__consumer_offsets-12")[0], second)
        self.assertAlmostEqual(second["perSecond"], 418, delta=1)

    def test_a_state_that_compaction_has_thinned_is_doubtful(self):
        for time, doubtful in (("04:36:00", 1), ("04:45:00", 0)):
            (state,) = self.offsets("--group", "lake-sink", "--at", f"@2027-01-04T{time}Z")
            self.assertEqual(state["doubtful"], doubtful, time)

    def test_a_reset_is_one_answer_and_one_event_in_either_direction(self):
        resets = [(one["group"], one["partitionsBack"], one["partitionsForward"]) for one in self.answers("reset")]
        self.assertEqual(resets, [("lake-backfill", 500, 0), ("shipping", 0, 12)])
        lines = objects(bscope("groups", "watch", "--file", self.data, "--report", "--format=json"))
        events = [(one["group"], event["message"]) for one in lines for event in one.get("events", [])]
        self.assertCountEqual([group for group, message in events if "reset" in message], ["lake-backfill", "shipping"])

    def test_healthy_transactions_are_no_duplicates(self):
        batches = objects(bscope("dump", self.data / "__consumer_offsets-6/00000000000000000000.log", "--format=json"))
        self.assertEqual([one["diagnostics"] for one in batches], [[]] * 20)

    def test_a_tombstone_says_how_long_the_group_was_empty(self):
        self.assertRegex(self.offsets("--group", "legacy-export")[-1]["info"], "after being empty for 4 min 56 s$")


if __name__ == "__main__":
    unittest.main()
