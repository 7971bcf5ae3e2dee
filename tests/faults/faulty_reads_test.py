#!/usr/bin/env python3
"""bscope names a broker's fault, where it could take the result for an empty topic or a quiet cluster."""

import unittest

import logs
from bscope import Follower, bscope
from fake_cluster import FakeCluster, Partition, encoded


class WithOneBroker(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(FakeCluster())
        self.partition = Partition(batches=[logs.batch(offset) for offset in range(3)])
        self.cluster.topics["t"] = [self.partition]

    def bscope(self, *arguments):
        return bscope("-b", self.cluster.address, *arguments)


class Fetching(WithOneBroker):
    def expect(self, offsets, message):
        result = self.bscope("fetch", "t", "--print", "%o ")
        self.assertIn(message, result.stderr)
        self.assertEqual((result.returncode, result.stdout.split()), (1, offsets))

    def respond_with(self, batches):
        fetched = {"partitionIndex": 0, "highWatermark": 3, "records": encoded(b"".join(batches))}
        self.cluster.fetched = lambda *_: fetched

    def list_offsets(self, start, end):
        def listed(request):
            is_end = request.body["topics"][0]["partitions"][0]["timestamp"] == -1
            return {"topics": [{"name": "t", "partitions": [{"partitionIndex": 0, "offset": end if is_end else start}]}]}

        self.cluster.ListOffsets = listed

    def test_the_fetch_offset_is_ignored(self):
        self.respond_with(self.partition.batches[:1])
        self.expect(["0"], "the broker ignores the fetch offset 1")

    def test_batches_come_twice(self):
        self.respond_with(self.partition.batches * 2)
        self.expect(["0", "1", "2"], "the broker repeats or reorders records: offset 0 follows offset 2")

    def test_the_end_is_not_listed(self):
        self.list_offsets(0, -1)
        self.expect([], "the broker lists -1 as the log end offset")

    def test_the_start_is_not_listed(self):
        self.list_offsets(-1, 3)
        self.expect([], "the broker lists -1 as the log start offset")


class ClosingOnListGroups(WithOneBroker):
    def setUp(self):
        super().setUp()
        self.cluster.groups["g"] = (1, {"a": [0]})
        self.cluster.ListGroups = self.close

    @staticmethod
    def close(request):
        raise OSError

    def expect_unobserved(self, *arguments):
        with Follower("-b", self.cluster.address, *arguments) as watch:
            watch.wait_for_message("groups may be missing, because they cannot be listed")
        messages = "".join(watch.messages)
        self.assertIn(f"no group could be observed: {self.cluster.address} closed the connection", messages)
        self.assertNotIn("does not exist", messages)
        self.assertEqual(watch.process.returncode, 3)

    def test_a_watch_of_all_groups(self):
        self.expect_unobserved("groups", "watch")

    def test_a_watch_of_one_group(self):
        self.expect_unobserved("groups", "watch", "g")

    def test_a_watch_goes_on_when_the_broker_has_recovered(self):
        with Follower("-b", self.cluster.address, "groups", "watch", "g") as watch:
            watch.wait_for_message("cannot be listed")
            del self.cluster.ListGroups
            watch.wait_for_message("g: classic, Stable, 1 member")
        self.assertEqual(watch.process.returncode, 0)

    def test_findings(self):
        result = self.bscope("findings")
        self.assertEqual(result.returncode, 3, result.stderr)
        self.assertNotIn("lists no groups", result.stdout)


if __name__ == "__main__":
    unittest.main()
