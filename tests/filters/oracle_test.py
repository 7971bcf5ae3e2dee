"""Random filters on random records: bscope must agree with reference_filter.py. SEED=N selects other inputs."""

import os
import re
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path
from random import Random

import logs
from bscope import bscope, objects
from random_inputs import Filters, random_records
from reference_filter import MATCH, MISS, UNKNOWN, parse

SEED = int(os.environ.get("SEED", "1"))
RECORDS = 80
FILTERS = 150


@dataclass(frozen=True)
class Search:
    status: int
    messages: str
    offsets: frozenset[int]

    @classmethod
    def run(cls, segment, text):
        result = bscope("dump", segment, "--format", "json", f"--filter={text}")
        offsets = frozenset(record["offset"] for batch in objects(result) for record in batch.get("records", []))
        return cls(result.returncode, result.stderr, offsets)

    @property
    def unknown_count(self):
        found = re.search(r"([0-9,]+) records? could not be evaluated", self.messages)
        return int(found[1].replace(",", "")) if found else 0


@dataclass(frozen=True)
class Case:
    """A filter, with bscope's results for it and for `unknown(FILTER)`."""

    text: str
    matches: Search
    unknowns: Search

    def outcome(self, offset):
        return MATCH if offset in self.matches.offsets else UNKNOWN if offset in self.unknowns.offsets else MISS


def batch(record):
    return logs.batch(record.offset, record.key, record.value, timestamp=record.time, header=list(record.headers))


class Oracle(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        random = Random(SEED)
        cls.records, cls.twins = random_records(random, RECORDS)
        filters = Filters(random, cls.records)
        texts = [filters.filter() for _ in range(FILTERS)]
        with tempfile.TemporaryDirectory() as folder:
            segment = Path(folder) / "t-0" / "00000000000000000000.log"
            segment.parent.mkdir()
            segment.write_bytes(b"".join(map(batch, cls.records)))
            cls.cases = [Case(text, Search.run(segment, text), Search.run(segment, f"unknown({text})")) for text in texts]

    def test_every_record_has_the_documented_outcome(self):
        for case in self.cases:
            with self.subTest(seed=SEED, filter=case.text):
                evaluate = parse(case.text)
                for record in self.records:
                    self.assertIn(case.outcome(record.offset), evaluate(record), f"\n{record}\n{case.matches.messages}")

    def test_the_count_and_the_status_agree_with_the_list_of_unknown_records(self):
        for case in self.cases:
            with self.subTest(seed=SEED, filter=case.text):
                matches, unknowns = case.matches, case.unknowns
                self.assertFalse(matches.offsets & unknowns.offsets)
                self.assertEqual(matches.unknown_count, len(unknowns.offsets), matches.messages)
                self.assertEqual(matches.status, 1 if unknowns.offsets else 0, matches.messages)
                self.assertEqual((unknowns.status, unknowns.unknown_count), (0, 0), unknowns.messages)

    def test_the_order_of_object_members_changes_no_outcome(self):
        self.assertTrue(self.twins, f"seed {SEED}")
        for case in self.cases:
            if "offset" in case.text.lower():
                continue
            with self.subTest(seed=SEED, filter=case.text):
                for first, second in self.twins:
                    self.assertEqual(
                        case.outcome(first), case.outcome(second), f"\n{self.records[first]}\n{self.records[second]}"
                    )

    def test_the_inputs_are_selective(self):
        seen = [{case.outcome(record.offset) for record in self.records} for case in self.cases]
        self.assertGreater(sum({MATCH, MISS} <= outcomes for outcomes in seen), FILTERS // 2, f"seed {SEED}")
        self.assertGreater(sum({MATCH, MISS, UNKNOWN} <= outcomes for outcomes in seen), FILTERS // 3, f"seed {SEED}")

    def test_the_reference_rarely_allows_several_outcomes(self):
        allowed = [evaluate(record) for evaluate in (parse(case.text) for case in self.cases) for record in self.records]
        self.assertLess(sum(len(outcomes) > 1 for outcomes in allowed), len(allowed) // 20, f"seed {SEED}")


if __name__ == "__main__":
    unittest.main()
