"""`check --producer`, with the broker named "secure"."""

import sys
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")["bootstrap"]
EXAMPLE = (sys.executable, Path(__file__).parents[2] / "examples/producer.py")
KCAT = 'kcat -P -b "$BROKERSCOPE_BOOTSTRAP" -t "$BROKERSCOPE_TOPIC"'


class ProducerCheck(unittest.TestCase):
    def check(self, *arguments):
        result = bscope("-b", BROKER, "check", "--producer", "--yes", "--format", "json", *arguments)
        self.assertNotIn("not removed", result.stderr)
        self.results = objects(result)
        return result.returncode, [one["verdict"] for one in self.results]

    def test_a_retry_duplicates_and_the_ledger_agrees(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        options = ("--record", folder / "run.bsrec", "--junit", folder / "run.xml")
        self.assertEqual(self.check("timeout-after-write", *options, "--", *EXAMPLE), (1, ["ok", "duplicated"]))
        rows = objects(bscope("capture", folder / "run.bsrec", "--delivery", "--format", "json"))
        self.assertEqual([row["duplicated"] for row in rows], [one["duplicated"] for one in self.results])
        self.assertEqual((folder / "run.xml").read_text().count("<failure"), 1)

    def test_idempotence_holds_and_a_reported_failure_is_no_loss(self):
        outcome = self.check("closed-after-write", "batch-refused", "--", *EXAMPLE, "enable.idempotence=true")
        self.assertEqual(outcome, (0, ["ok", "ok", "failed"]))

    def test_a_swallowed_failure_is_a_loss(self):
        self.assertEqual(self.check("batch-refused", "--allow", "lost", "--", "sh", "-c", f"{KCAT}; true"), (0, ["ok", "lost"]))

    def test_a_program_that_bypasses_the_proxy_is_not_tested(self):
        self.assertEqual(
            self.check("leader-moved", "--", "sh", "-c", f"BROKERSCOPE_BOOTSTRAP={BROKER}; {KCAT}"), (1, ["ok", "notRun"])
        )

    def test_a_program_that_hangs_is_ended(self):
        self.assertEqual(self.check("--wait", "1s", "--", "sleep", 1000), (1, ["notRun"] * 9))
        self.assertIn("was ended", self.results[0]["message"])


if __name__ == "__main__":
    unittest.main()
