#!/usr/bin/env python3
"""bscope spares the queues and quotas that it shares with a cluster's applications."""

import unittest

import logs
from bscope import bscope, objects
from fake_cluster import FakeCluster, Partition

PARTITIONS = 70
MAX_LOOKUPS = 32
EARLIEST_LOCAL = -4
UNKNOWN_SERVER_ERROR = -1
TIME = "@2020-01-01T00:00:00Z"


class SharedCluster(FakeCluster):
    """The group g has read nothing of its topic, whose partitions have two records each."""

    def __init__(self):
        super().__init__()
        self.apis["ListOffsets"] = (2, 1, 8)
        self.topics["t"] = [Partition(batches=[logs.batch(0), logs.batch(1)]) for _ in range(PARTITIONS)]
        self.groups["g"] = (1, {})
        self.remote = set()  # partitions whose first record is only in remote storage
        self.rejected = set()
        self.throttle_ms = 0

    def described(self, node, group):
        return super().described(node, group) | {"groupState": "Empty"}

    def OffsetFetch(self, request):
        committed = [{"partitionIndex": index, "committedOffset": 0} for index in range(PARTITIONS)]
        return {"topics": [{"name": "t", "partitions": committed}]}

    def ListOffsets(self, request):
        """It rejects each look-up by time once."""
        response = super().ListOffsets(request)
        for wanted, listed in zip(request.body["topics"][0]["partitions"], response["topics"][0]["partitions"], strict=True):
            lookup = (wanted["partitionIndex"], wanted["timestamp"])
            if wanted["timestamp"] == EARLIEST_LOCAL:
                listed["offset"] = int(wanted["partitionIndex"] in self.remote)
            elif wanted["timestamp"] >= 0 and lookup not in self.rejected:
                self.rejected.add(lookup)
                listed["errorCode"] = UNKNOWN_SERVER_ERROR
        return response

    def Fetch(self, request):
        return {"throttleTimeMs": self.throttle_ms} if self.throttle_ms else super().Fetch(request)

    def partitions_in(self, api):
        return [request.body["topics"][0]["partitions"] for request in self.requests if request.api == api]


class WithSharedCluster(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(SharedCluster())

    def bscope(self, *arguments):
        result = bscope("-b", self.cluster.address, *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result


class TieredStorage(WithSharedCluster):
    def expect_few_lookups_with_retries(self):
        requests = [
            [(one["partitionIndex"], one["timestamp"]) for one in partitions if one["timestamp"] >= 0]
            for partitions in self.cluster.partitions_in("ListOffsets")
        ]
        self.assertEqual(max(map(len, requests)), MAX_LOOKUPS)
        lookups = [lookup for request in requests for lookup in request]
        self.assertEqual({lookups.count(lookup) for lookup in self.cluster.rejected}, {2})

    def test_a_fetch_from_a_time(self):
        self.assertEqual(len(objects(self.bscope("fetch", "t", "--from", TIME, "--format", "json"))), 2 * PARTITIONS)
        self.expect_few_lookups_with_retries()

    def test_a_reset_to_a_time(self):
        self.bscope("groups", "reset", "g", "--to", TIME, "--dry-run")
        self.expect_few_lookups_with_retries()

    def test_a_survey_of_lag_fetches_no_remote_record(self):
        self.cluster.remote = set(range(1, PARTITIONS))
        result = self.bscope("groups", "describe", "g", "--for", "1ms", "--format", "json")
        self.expect_few_lookups_with_retries()
        fetched = {one["partition"] for partitions in self.cluster.partitions_in("Fetch") for one in partitions}
        self.assertEqual(fetched, {0})
        problems = [one.get("ageProblem") for one in objects(result)[0]["offsets"]]
        self.assertEqual(problems.count("the record is in remote storage, and was not fetched"), PARTITIONS - 1)


class Quotas(WithSharedCluster):
    def test_the_first_throttled_response_ends_the_reading_of_records(self):
        self.cluster.throttle_ms = 700
        result = self.bscope("groups", "list", "--lag", "--for", "1ms", "--format", "json")
        self.assertEqual(self.cluster.count("Fetch"), 1)
        self.assertIn(f"{self.cluster.address} throttled this client for 700 ms", result.stderr)
        self.assertEqual(objects(result)[0][0]["lag"], 2 * PARTITIONS)


if __name__ == "__main__":
    unittest.main()
