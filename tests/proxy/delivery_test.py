"""What became of the records in recordings of real clients, and where their time went."""

import unittest
from pathlib import Path

from bscope import bscope, objects

# Lost, duplicated and reordered records, and the findings above notes.
FATES = {
    "sequence-reused": ((1, 1, 0), {"RECORDS_LOST", "RECORDS_DUPLICATED"}),
    "same-offset-twice": ((1, 0, 0), {"RECORDS_LOST"}),
    "retry-overtaken": ((0, 0, 5), {"RECORDS_REORDERED"}),
    "harmless-gap": ((0, 0, 0), set()),
    "harmless-retry": ((0, 0, 0), set()),
}


def run(command, name, *options):
    return bscope(command, Path(__file__).parent / "delivery" / f"{name}.bsrec.xz", *options, "--format", "json")


class Delivery(unittest.TestCase):
    def test_counts_and_findings(self):
        for name, (counts, codes) in FATES.items():
            with self.subTest(name):
                result = run("capture", name, "--delivery")
                (row,) = objects(result)
                self.assertEqual((row["lost"], row["duplicated"], row["reordered"]), counts)
                self.assertEqual(result.returncode, int(any(counts)))
                self.assertEqual({one["code"] for one in objects(run("findings", name)) if one["severity"] != "note"}, codes)

    def test_a_retry_is_followed_to_another_partition(self):
        (row,) = objects(run("capture", "repartitioned", "--delivery"))
        self.assertEqual([row[key] for key in ("lost", "duplicated", "refused", "unconfirmed")], [14, 15, 0, 0])

    def test_requests_that_end_out_of_order_are_not_reordered(self):
        (row,) = objects(run("capture", "pipelined", "--delivery"))
        self.assertEqual(row["reordered"], 0)

    def test_a_loss_cites_both_frames(self):
        loss = objects(run("findings", "sequence-reused"))[0]
        self.assertEqual((loss["severity"], loss["evidence"]), ("error", [7, 11]))

    def test_the_longest_stage_has_its_setting(self):
        for name, stage, mean, setting in (
            ("linger", "producer", 551, "linger.ms"),
            ("min-bytes", "fetchHeld", 744, "fetch.min.bytes="),
        ):
            (row,) = objects(run("capture", name, "--delivery"))
            self.assertAlmostEqual(row["meanMs"][stage], mean, delta=mean / 20)
            self.assertIn(setting, row["message"])

    def test_a_handler_behind_a_prefetch_is_not_visible(self):
        for name in ("healthy-confluent", "slow-handler-confluent"):
            (row,) = objects(run("capture", name, "--delivery"))
            self.assertLess(sum(row["meanMs"].values()), 50)
            self.assertIn("processing after delivery are not visible", row["message"])


if __name__ == "__main__":
    unittest.main()
