#!/usr/bin/env python3
"""bscope names a broker's fault, where it could take the result for an empty topic or a quiet cluster."""

import unittest

import logs
from bscope import bscope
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


if __name__ == "__main__":
    unittest.main()
