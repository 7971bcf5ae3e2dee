#!/usr/bin/env python3
"""Each stored recording and log whose truth is known has the warnings of known_warnings.txt, and no others."""

import re
import tarfile
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bscope import bscope, objects

HERE = Path(__file__).parent
LOGS = HERE.parent / "logs"
ARCHIVES = {path.name.split(".")[0]: path for path in LOGS.glob("*.tar.xz")} | {"protocol": LOGS / "protocol/runs.tar.xz"}


def read_rows():
    for line in (HERE / "known_warnings.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            source, warnings, pattern = (part.strip() for part in [*line.split("|", 2), "", ""][:3])
            expected = []
            for word in warnings.split():
                warning, _, count = word.partition("*")
                expected += [warning] * int(count or 1)
            yield source.split(), expected, pattern


ROWS = list(read_rows())


def warnings_of(findings, expected):
    """A warning is named with its group where the row does so."""
    for one in findings:
        if one["severity"] != "note":
            with_group = f"{one['code']}@{one['subject']['group']}"
            yield with_group if with_group in expected else one["code"]


def text_of(findings):
    return "\n".join(f"{one['subject']}\n{one['message']} {one['advice']} {one['next'] or ''}" for one in findings)


class KnownWarnings(unittest.TestCase):
    def paths_of(self, name, folder):
        archive, _, member = name.rpartition(":")
        if archive and not (folder / archive).exists():
            with tarfile.open(ARCHIVES[archive]) as files:
                files.extractall(folder / archive)
        paths = sorted((folder / archive).glob(member) if archive else (HERE / "scenarios").glob(f"{name}.*"))
        self.assertTrue(paths, name)
        return paths

    def test_each_input_has_its_warnings_and_no_others(self):
        with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(2) as pool:
            runs = [
                (path, expected, pattern, pool.submit(bscope, "findings", path, *options, "--format", "json"))
                for (name, *options), expected, pattern in ROWS
                for path in self.paths_of(name, Path(folder))
            ]
            for path, expected, pattern, run in runs:
                with self.subTest(f"{path.parent.name}/{path.name}"):
                    self.assertIn(run.result().returncode, (0, 1), run.result().stderr)
                    findings = objects(run.result())
                    self.assertCountEqual(warnings_of(findings, expected), expected)
                    if pattern:
                        self.assertRegex(text_of(findings), re.compile(pattern, re.DOTALL | re.MULTILINE))
                    if path.name.startswith("problem-") and ".bsrec" in path.name:
                        self.assertTrue(all(one["evidence"] for one in findings))

    def test_each_stored_scenario_has_a_row(self):
        stored = {path.name.split(".")[0] for path in (HERE / "scenarios").iterdir()}
        self.assertEqual(stored - {source[0] for source, _, _ in ROWS}, set())


if __name__ == "__main__":
    unittest.main()
