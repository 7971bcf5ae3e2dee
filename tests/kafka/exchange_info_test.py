#!/usr/bin/env python3
"""On a broker of its own: the line that Compose, Traffic and bscope show for what clients and operators send."""

import json
import os
import re
import unittest

from bscope import bscope, objects, wait_until
from real_kafka import kafka

BROKER = {}
YEAR_2100 = 4102444800000
ANY_ACL = {"resourceTypeFilter": 1, "resourceNameFilter": None, "patternTypeFilter": 1, "principalFilter": None}
ANY_ACL |= {"hostFilter": None, "operation": 1, "permissionType": 1}


def setUpModule():
    name = f"info-{os.getpid()}"
    authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"
    options = ["--groups-fast", "--set", authorizer, "--set", "super.users=User:ANONYMOUS"]
    BROKER.update(kafka("start", "--name", name, "--port", "0", *options))
    unittest.addModuleCleanup(kafka, "stop", "--name", name)
    wait_until(lambda: run("OffsetFetch", {"groupId": "g", "topics": None}, 3).returncode == 0, "the group coordinator")


def run(api, body, version=None):
    options = [] if version is None else ["--version", version]
    return bscope("-b", BROKER["bootstrap"], "send", api, "--format", "json", "--yes", "--body", json.dumps(body), *options)


def one_partition(topic, **fields):
    return [{"name": topic, "partitions": [{"partitionIndex": 0, **fields}]}]


class ExchangeInfo(unittest.TestCase):
    def send(self, api, body, expected, version=None):
        """Sends once, and returns the response. A # in `expected` stands for any word."""
        result = run(api, body, version)
        self.assertTrue(result.stdout, result.stderr)
        exchange = objects(result)[-1]
        self.assertRegex(exchange["info"], self.pattern(expected))
        return exchange["response"]

    def read(self, api, body, expected, version=None):
        """Repeats a read until the broker has caught up with the last change."""
        lines = []

        def matches():
            result = run(api, body, version)
            lines.append(objects(result)[-1]["info"] if result.stdout else result.stderr)
            return re.match(self.pattern(expected), lines[-1])

        wait_until(matches, lambda: f"{expected!r}; the last line was {lines[-1]!r}")

    @staticmethod
    def pattern(expected):
        return "^" + re.escape(expected).replace(r"\#", r"\S+") + "$"

    def create(self, topic):
        body = {"topics": [{"name": topic, "numPartitions": 1, "replicationFactor": 1}], "timeoutMs": 30000}
        self.send("CreateTopics", body, f"{topic}: 1 topic created, 1 partition, replication factor 1")
        self.read("ListOffsets", {"replicaId": -1, "topics": one_partition(topic, timestamp=-1)}, f"{topic}-0 latest @ 0")
        return body

    def produce(self, topic, records, expected, **fields):
        body = {"acks": -1, "timeoutMs": 30000, **fields}
        body["topicData"] = [{"name": topic, "partitionData": [{"index": 0, "records": records}]}]
        self.send("Produce", body, expected, 11)

    def test_topics_and_records(self):
        creation = self.create("t")
        self.send("CreateTopics", creation, "TOPIC_ALREADY_EXISTS for t")
        self.produce("t", [{"value": "a"}, {"value": "b"}], "t-0 @ 0, 2 records")
        future = {"replicaId": -1, "topics": one_partition("t", timestamp=YEAR_2100)}
        self.send("ListOffsets", future, "t-0: no record at or after 2100-01-01T00:00:00.000Z")
        self.send("DeleteRecords", {"topics": one_partition("t", offset=1), "timeoutMs": 30000}, "t-0 starts at 1")
        self.read("Fetch", self.fetch("t", 0), "OFFSET_OUT_OF_RANGE for t-0 @ 0", 12)
        self.read("Fetch", self.fetch("t", 2), "t-0 @ 2, 0 records, caught up", 12)
        logs = {"topics": [{"topic": "t", "partitions": [0]}]}
        self.send("DescribeLogDirs", logs, "1 log dir, 1 replica with # B, # # free")
        partitions = {"topics": [{"name": "t", "count": 3, "assignments": None}], "timeoutMs": 30000}
        self.send("CreatePartitions", partitions, "t: 1 topic extended to 3 partitions")
        self.read("DescribeTopicPartitions", {"topics": [{"name": "t"}]}, "t: 3 partitions")
        move = {"topics": one_partition("t", replicas=[1])}
        self.send("AlterPartitionReassignments", move, "t-0: reassignment to 1 accepted")
        election = {"topicPartitions": [{"topic": "t", "partitions": [0]}]}
        self.send("ElectLeaders", election, "ELECTION_NOT_NEEDED for t-0 · PREFERRED election")
        deletion = {"topics": [{"name": "t"}, {"name": "none"}], "timeoutMs": 30000}
        self.send("DeleteTopics", deletion, "UNKNOWN_TOPIC_OR_PARTITION for none · t: 1 topic deleted")

    @staticmethod
    def fetch(topic, offset, **fields):
        partitions = [{"partition": 0, "fetchOffset": offset, "partitionMaxBytes": 65536}]
        return {"topics": [{"topic": topic, "partitions": partitions}], **fields}

    def test_transaction(self):
        self.create("x")
        self.produce("x", [{"value": "a"}], "x-0 @ 0, 1 record")
        start = {"transactionalId": "tx", "transactionTimeoutMs": 600000}
        self.read("InitProducerId", start, "tx: producer #, epoch #")
        started = self.send("InitProducerId", start, "tx: producer #, epoch #")
        producer = {"producerId": started["producerId"], "producerEpoch": started["producerEpoch"]}
        add = {"v3AndBelowTransactionalId": "tx", "v3AndBelowTopics": [{"name": "x", "partitions": [0]}]}
        add |= {"v3AndBelowProducerId": producer["producerId"], "v3AndBelowProducerEpoch": producer["producerEpoch"]}
        self.send("AddPartitionsToTxn", add, "tx: add x-0", 3)
        batch = {**producer, "baseSequence": 0, "transactional": True, "batch": [{"value": "b"}]}
        self.produce("x", batch, "tx: x-0 @ 1, 1 record", transactionalId="tx")
        self.send("Fetch", self.fetch("x", 1, isolationLevel=1), "x-0 @ 1, 0 records, open transaction at offset 1", 12)
        producers = {"topics": [{"name": "x", "partitionIndexes": [0]}]}
        self.send("DescribeProducers", producers, "x-0: 1 producer, 1 open transaction since offset 1")
        self.send("ListTransactions", {}, "1 transaction, 1 ongoing")
        self.send("DescribeTransactions", {"transactionalIds": ["tx"]}, "tx: Ongoing, 1 partition, producer #, since #")
        self.send("EndTxn", {"transactionalId": "tx", **producer, "committed": True}, "tx: committed, producer #", 3)
        self.read("DescribeProducers", producers, "x-0: 1 producer, no open transaction")

    def test_group(self):
        self.create("o")
        self.send("OffsetFetch", {"groups": [{"groupId": "g", "topics": None}]}, "g: no committed offsets", 9)
        commit = {"groupId": "g", "topics": one_partition("o", committedOffset=7)}
        self.send("OffsetCommit", commit, "g: o-0 → 7", 9)
        self.send("OffsetFetch", {"groups": [{"groupId": "g", "topics": None}]}, "g: o-0 @ 7", 9)
        self.send("DescribeGroups", {"groups": ["g"]}, "g: Empty, 0 members")
        self.send("OffsetDelete", {"groupId": "g", "topics": one_partition("o")}, "g: o-0 offset deleted")
        join = {"groupId": "j", "sessionTimeoutMs": 30000, "rebalanceTimeoutMs": 30000, "protocolType": "other"}
        join["protocols"] = [{"name": "p", "metadata": ""}]
        member = self.send("JoinGroup", join, "j: generation 1, leader, 1 member", 3)["memberId"]
        self.send("LeaveGroup", {"groupId": "j", "memberId": member}, "j: leave of #", 2)
        self.send("DeleteGroups", {"groupsNames": ["j"]}, "j: 1 group deleted")

    def test_settings(self):
        self.create("c")
        topic = {"resourceType": 2, "resourceName": "c"}
        change = {"resources": [{**topic, "configs": [{"name": "retention.ms", "value": "1000"}]}]}
        self.send("IncrementalAlterConfigs", change, "c: retention.ms, 1 resource altered")
        self.read("DescribeConfigs", {"resources": [{**topic, "configurationKeys": ["retention.ms"]}]}, "c: retention.ms=1000")
        entity = [{"entityType": "user", "entityName": "u"}]
        quota = {"entries": [{"entity": entity, "ops": [{"key": "producer_byte_rate", "value": 1024}]}]}
        self.send("AlterClientQuotas", quota, "user u: producer_byte_rate, 1 update applied")
        self.read("DescribeClientQuotas", {}, "1 quota for user u: producer_byte_rate=1024")

    def test_acls(self):
        acl = {"resourceType": 2, "resourceName": "a", "resourcePatternType": 3, "principal": "User:u", "host": "*"}
        acl |= {"operation": 3, "permissionType": 2}
        self.send("CreateAcls", {"creations": [acl]}, "User:u on a: 1 ACL created")
        self.read("DescribeAcls", ANY_ACL, "1 ACL on 1 resource, 1 DENY")
        self.send("DeleteAcls", {"filters": [ANY_ACL]}, "1 ACL deleted")
        self.read("DescribeAcls", ANY_ACL, "no matching ACLs")

    def test_quorum(self):
        quorum = {"topics": [{"topicName": "__cluster_metadata", "partitions": [{"partitionIndex": 0}]}]}
        self.send("DescribeQuorum", quorum, "leader 1, epoch 1, 1 voter, max lag 0")


if __name__ == "__main__":
    unittest.main()
