#!/usr/bin/env python3
"""Broker files and jars as people copy them."""

import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

import logs
from bscope import bscope, command, objects
from fake_cluster import FakeCluster

DATA = Path(__file__).parent / "data" / "copied"


class CopiedFiles(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        path = self.root / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        return path

    def test_empty_checkpoints_have_no_entries(self):
        self.write("cleaner-offset-checkpoint", b"")
        self.write("orders-0/leader-epoch-checkpoint", b"")
        result = bscope("dump", self.root)
        self.assertEqual((result.returncode, result.stdout.count("0 entries")), (0, 2), result.stdout)

    def test_apple_double_files_are_skipped(self):
        self.write("__consumer_offsets-7/00000000000000000000.log", logs.batch(0, *logs.offset_commit("billing", "orders")))
        self.write("__consumer_offsets-7/._00000000000000000000.log", b"\0\5\x16\7\0\2\0\0Mac OS X" + bytes(48))
        result = bscope("offsets", "--file", self.root, "--state")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("group billing", result.stdout)

    def test_tiered_storage_names(self):
        result = bscope("dump", DATA / "tiered-names")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("offsets 100 to 101", result.stdout)

    def test_a_foreign_segment_is_refused_under_any_name(self):
        redpanda = DATA / "foreign-segment" / "4-1-v1.log"
        for path, reason in ((redpanda, "Redpanda"), (self.write("x.log", redpanda.read_bytes()), "not a Kafka segment")):
            for words in (("dump",), ("offsets", "--file"), ("groups", "watch", "--file")):
                result = bscope(*words, path)
                self.assertEqual((result.returncode, result.stdout), (2, ""))
                self.assertIn(reason, result.stderr)
        self.assertEqual(bscope("offsets", "--file", redpanda.parent).returncode, 2)
        piped = subprocess.run(command("dump", "-"), input=redpanda.read_bytes(), capture_output=True, check=False)
        self.assertEqual((piped.returncode, piped.stdout), (2, b""))

    def test_linked_lz4_blocks_get_a_warning(self):
        result = bscope("dump", *(DATA / "lz4-blocks" / "orders-0").glob("*.log"), "--format", "json")
        self.assertIn("LZ4_LINKED_BLOCKS", result.stdout)

    def test_clear_elr_raises_the_partition_epoch(self):
        result = bscope("offsets", "--file", DATA / "clear-elr" / "__cluster_metadata-0", "--state")
        self.assertRegex(result.stdout, r"partitionEpoch +6 ")

    def test_a_broker_that_the_log_lacks_is_named_by_its_id(self):
        cluster = self.enterContext(FakeCluster())
        described = {"Acls": 29, "Configs": 32, "ClientQuotas": 48, "UserScramCredentials": 50, "Quorum": 55, "Cluster": 60}
        for name, key in described.items():
            cluster.apis[f"Describe{name}"] = (key, 0, 1)
            setattr(cluster, f"Describe{name}", lambda _: {})
        cluster.DescribeCluster = lambda _: {"brokers": [{"brokerId": 1}]}
        log = DATA / "clear-elr" / "__cluster_metadata-0"
        result = bscope("-b", cluster.address, "offsets", "--file", log, "--diff-broker", "--format", "json")
        self.assertEqual([(one["brokerId"], one["log"], one["broker"]) for one in objects(result)], [("1", None, "there")])

    def test_group_events_show_the_date_where_it_changes(self):
        result = bscope("groups", "watch", "--file", DATA / "three-days" / "__consumer_offsets-7")
        dates = [line for line in result.stdout.splitlines() if line.startswith("--")]
        self.assertEqual(dates, ["-- 2023-11-14 (UTC)", "-- 2023-11-17 (UTC)"])

    def test_commits_show_their_offsets(self):
        watch = ("groups", "watch", "--file", DATA / "three-days" / "__consumer_offsets-7")
        self.assertIn("offsets committed: orders-0 at 250", bscope(*watch).stdout)
        last = objects(bscope(*watch, "--format", "json"))[-1]
        self.assertEqual(last["offsets"], [{"topic": "orders", "partition": 0, "offset": 250}])

    def test_the_state_has_subscription_and_assignment_decoded(self):
        state = ("offsets", "--file", DATA / "three-days" / "__consumer_offsets-7", "--state")
        self.assertIn('10000,"subscribedTopics":["orders"],"assignedPartitions":{"orders":[0,1]}}', bscope(*state).stdout)
        member = objects(bscope(*state, "--format", "json"))[0]["members"]["m-1"]
        self.assertEqual((member["subscription"], member["subscribedTopics"]), ("AAAAAAABAAZvcmRlcnP/////", ["orders"]))

    def test_records_reads_any_notation(self):
        batch = logs.batch(0, b"key", b"value")
        for given in (str(list(batch)), repr(batch), self.write("bytes.txt", batch.hex(" ").encode())):
            result = bscope("records", given, "--format", "json")
            self.assertEqual([one["crc"]["ok"] for one in objects(result)], [True], result.stderr)

    def test_a_damaged_jar_is_noticed(self):
        jar = self.root / "own.jar"
        with zipfile.ZipFile(jar, "w") as archive:
            archive.writestr(
                "common/message/Own.json",
                '{"type":"data","name":"Own","validVersions":"0","flexibleVersions":"none",'
                '"fields":[{"name":"Count","type":"int32","versions":"0+"}]}',
            )
        self.assertEqual(bscope("--schemas", jar, "schema", "Own").returncode, 0)
        jar.write_bytes(jar.read_bytes().replace(b"int32", b"int64"))
        result = bscope("--schemas", jar, "schema", "Own")
        self.assertEqual(result.returncode, 2)
        self.assertIn("CRC", result.stderr)


class LiveLogDirectory(unittest.TestCase):
    def test_many_partitions_with_preallocated_indexes_are_listed_in_order(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for partition in range(200):
            (folder / f"orders-{partition}").mkdir()
            (folder / f"orders-{partition}/{0:020}.log").write_bytes(logs.batch(0))
            with (folder / f"orders-{partition}/{0:020}.index").open("wb") as index:
                if partition == 150:
                    index.seek(80_000)
                    index.write(b"\xff")
                index.truncate(100_000)
        result = bscope("dump", folder, "--format", "json")
        indexes = [file for file in objects(result) if file["kind"] == "index"]
        self.assertEqual([file["partition"] for file in indexes], list(range(200)))
        self.assertEqual([file["entries"] for file in indexes], [0] * 150 + [10_001] + [0] * 49)
        self.assertEqual(result.returncode, 1)


if __name__ == "__main__":
    unittest.main()
