#!/usr/bin/env python3
"""`bscope findings` on stored traffic of real clients. record_findings.py regenerates the recordings."""

import json
import unittest
from pathlib import Path

from bscope import bscope, objects
from warnings_test import ROWS

PROJECT = Path(__file__).resolve().parents[2]
RECORDINGS = Path(__file__).parent / "recordings"
CATALOG = {name.split("/")[0] for name in json.loads((PROJECT / "resources/findings.json").read_text())}


def findings(path):
    result = bscope("findings", path, "--format", "json")
    return result.returncode, {finding["code"]: finding for finding in objects(result)}


def code_of(path):
    return path.name.split(".")[0].split("__")[0].upper()


class Findings(unittest.TestCase):
    def test_every_finding_has_a_recording_and_is_documented(self):
        covered = {code_of(path) for path in RECORDINGS.glob("*.bad.*")} | {"MEMBER_DEPARTED", "BROKER_SHUTDOWN"}
        covered |= {warning.partition("@")[0] for _, warnings, _ in ROWS for warning in warnings} & CATALOG
        covered |= {"HOT_PARTITION", "CLOCK_OFFSET"}  # see lag_test.py and tests/unit/core/groups/lag
        covered |= {"RECORDS_LOST", "RECORDS_REORDERED"}  # see delivery_test.py
        covered.add("COMMIT_OFF_BY_ONE")  # see the patterns in known_warnings.txt
        covered.add("TASK_RESTORING")  # see group_kinds_test.py
        covered.add("UNEVEN_ASSIGNMENT")  # see tests/kafka/assignors_test.py
        self.assertEqual(covered | {"OFFSET_RESET", "LAG_SNAPSHOT"}, CATALOG)  # only text logs show these: see tests/logs
        manual = (PROJECT / "docs/reference/findings.md").read_text()
        self.assertEqual([code for code in CATALOG if f"`{code}`" not in manual], [])

    def test_a_problem_is_found_with_its_evidence(self):
        for path in sorted(RECORDINGS.glob("*.bad.*")):
            with self.subTest(path.name):
                status, found = findings(path)
                self.assertIn(code_of(path), found)
                self.assertEqual(status, int(any(finding["severity"] != "note" for finding in found.values())))
                self.assertTrue(found[code_of(path)]["evidence"])

    def test_the_healthy_twin_has_no_warning(self):
        for bad in sorted(RECORDINGS.glob("*.bad.*")):
            with self.subTest(bad.name):
                status, found = findings(bad.with_name(bad.name.replace(".bad.", ".healthy.")))
                self.assertEqual(status, 0, found)
                self.assertNotIn(code_of(bad), found)

    def test_other_healthy_clients_have_no_warning(self):
        for client in ("franz-go", "kafka-go", "kafka-python"):
            self.assertEqual(findings(PROJECT / f"tests/faults/data/{client}.pcapng")[0], 0, client)

    def test_a_killed_member_is_named_with_its_last_heartbeat(self):
        capture = PROJECT / "tests/kafka/data/groups/classic-range.pcap"
        timeout = findings(capture)[1]["SESSION_TIMEOUT"]
        self.assertEqual(timeout["subject"], {"clientId": "b", "group": "classic-range", "topic": None, "broker": None})
        shown = [
            bscope("capture", capture, "--filter", f"frame:{n}", "--fields", "api,clientId").stdout for n in timeout["evidence"]
        ]
        self.assertEqual(shown, ["Heartbeat\tb\n", "Heartbeat\ta\n"])

    def test_an_injected_error_is_marked(self):
        message = lambda code: findings(RECORDINGS / f"{code.lower()}.bad.bsrec.xz")[1][code]["message"]  # noqa: E731
        self.assertIn("Injected by the proxy", message("STALE_LEADER"))
        self.assertIn("Injected by the proxy", message("SESSION_TIMEOUT"))
        self.assertNotIn("proxy", message("RECORD_TOO_LARGE"))

    def test_numbered_producers_count_as_one_subject(self):
        finding = findings(RECORDINGS / "client_per_record.bad.bsrec.xz")[1]["CLIENT_PER_RECORD"]
        self.assertEqual((finding["subject"]["clientId"], finding["count"]), ("producer-*", 12))


if __name__ == "__main__":
    unittest.main()
