#!/usr/bin/env python3
"""On a broker of its own: whether it migrates a group, removes a member or drops a record, against what bscope says."""

import base64
import json
import os
import sys
import unittest
import uuid

from bscope import bscope, objects, wait_until
from real_kafka import Peer, kafka

VERSION = sys.argv.pop(1)
POLICY = sys.argv.pop(1)
BROKER = {}
MAX_SIZE = 2
LONG_SESSION_MS = 600_000
TOPIC_RESOURCE, LITERAL, READ, DENY = 2, 3, 3, 2
MIGRATES = POLICY != "disabled"


def setUpModule():
    name = f"actions-{os.getpid()}"
    settings = [
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "allow.everyone.if.no.acl.found=true",
        "group.coordinator.rebalance.protocols=classic,consumer" + ("" if VERSION.startswith("3.") else ",share,streams"),
        f"group.consumer.migration.policy={POLICY}",
        f"group.consumer.max.size={MAX_SIZE}",
    ]
    options = [word for setting in settings for word in ("--set", setting)]
    BROKER.update(kafka("start", "--name", name, "--port", "0", "--version", VERSION, "--groups-fast", *options))
    unittest.addModuleCleanup(kafka, "stop", "--name", name)
    BROKER["peer"] = Peer(BROKER["bootstrap"], "members")
    unittest.addModuleCleanup(BROKER["peer"].close)


def run(*arguments):
    return bscope("-b", BROKER["bootstrap"], "--format", "json", *arguments)


def send(api, body, *options):
    return objects(run("send", api, "--body", json.dumps(body), "--yes", *options))[0]["response"]


def do(command, **arguments):
    answer = BROKER["peer"].do(command, **arguments)
    assert "error" not in answer, answer
    return answer


class OfOneGroup(unittest.TestCase):
    def setUp(self):
        self.name = f"g-{uuid.uuid4()}"
        do("createTopic", topic=self.name, partitions=2)

    def describe(self):
        return objects(run("groups", "describe", self.name, "--for", "1s"))[0]

    def join(self, protocol, count=1, **options):
        for number in range(count):
            client = f"{self.name}-{number}"
            do("joinGroup", client=client, group=self.name, protocol=protocol, topics=[self.name], **options)
            self.addCleanup(BROKER["peer"].do, "leave", client=client)


class Migration(OfOneGroup):
    def join_by_hand(self, protocol_type="consumer", user_data="ffffffff"):
        """One classic member without partitions, which stays without heartbeats."""
        join = {"groupId": self.name, "sessionTimeoutMs": LONG_SESSION_MS, "rebalanceTimeoutMs": LONG_SESSION_MS}
        join |= {"protocolType": protocol_type, "protocols": [{"name": "own", "metadata": "AAAAAAAA/////w=="}]}
        joined = wait_until(lambda: (one := send("JoinGroup", join, "--version", 3))["errorCode"] == 0 and one, "JoinGroup")
        assignment = base64.b64encode(bytes.fromhex("000000000000" + user_data)).decode()
        sync = {key: joined[key] for key in ("memberId", "generationId")} | {"groupId": self.name}
        send("SyncGroup", sync | {"assignments": [{"memberId": joined["memberId"], "assignment": assignment}]}, "--version", 2)

    def expect(self, possible, obstacle):
        migration = self.describe()["migration"]
        self.assertEqual(migration["possible"], possible, migration)
        self.assertIn(obstacle, " ".join(migration["obstacles"]))
        join = {"groupId": self.name, "memberId": "AAAAAAAAAAAAAAAAAAAAAg", "memberEpoch": 0, "rebalanceTimeoutMs": 1000}
        response = send("ConsumerGroupHeartbeat", join | {"subscribedTopicNames": [self.name], "topicPartitions": []})
        self.assertEqual(response["errorCode"] == 0, possible, response)

    def test_a_plain_group_depends_on_the_policy(self):
        self.join_by_hand()
        self.expect(MIGRATES, "" if MIGRATES else "group.consumer.migration.policy is")

    def test_user_data_prevents_it_from_kafka_4_on(self):
        self.join_by_hand(user_data="00000001aa")
        if VERSION.startswith("3."):
            self.assertIn("would discard the user data", self.describe()["migration"]["loss"])
            self.expect(True, "")
        else:
            self.expect(False, "the assignor own puts user data")

    def test_a_malformed_assignment_prevents_it(self):
        self.join_by_hand(user_data="00")
        self.expect(False, "malformed")

    def test_another_protocol_type_prevents_it(self):
        self.join_by_hand(protocol_type="other")
        self.expect(False, "its protocol type is other")

    def test_a_full_group_is_not_joined(self):
        self.join("classic", MAX_SIZE, config={"session.timeout.ms": str(LONG_SESSION_MS)})
        do("awaitStable", group=self.name, members=MAX_SIZE, partitions=2)
        self.expect(False, "group.consumer.max.size is 2")

    def test_an_empty_group_is_converted_whatever_the_policy(self):
        reset = ["groups", "reset", self.name, "--topic", self.name, "--to", "0", "--yes"]
        wait_until(lambda: run(*reset).returncode == 0, "the reset")
        self.expect(True, "")


@unittest.skipUnless(MIGRATES, "the policy makes no difference")
class Removal(OfOneGroup):
    def remove(self, *options):
        (member,) = self.describe()["members"]
        identity = {"memberId": member["memberId"], "groupInstanceId": member["instanceId"]}
        body = json.dumps({"groupId": self.name, "members": [identity]})
        return run("send", "LeaveGroup", "--version", 3, "--body", body, *options)

    def test_a_static_member_that_is_gone_is_previewed_and_removed(self):
        self.join("classic", config={"group.instance.id": "web-1", "session.timeout.ms": str(LONG_SESSION_MS)})
        do("awaitStable", group=self.name, members=1, partitions=2)
        do("leave", client=self.name + "-0", remain=True)
        self.assertRegex(self.remove("--dry-run").stdout, r"member web-1.* at /127\.0\.0\.1")
        self.assertEqual(len(self.describe()["members"]), 1)
        self.assertEqual(self.remove("--yes").returncode, 0)
        self.assertEqual(self.describe()["members"], [])

    def test_only_kafka_4_removes_a_member_of_the_consumer_protocol(self):
        member = {"groupId": self.name, "memberId": "AAAAAAAAAAAAAAAAAAAAAw", "instanceId": "web-1", "memberEpoch": 0}
        member |= {"rebalanceTimeoutMs": 1000, "subscribedTopicNames": [self.name], "topicPartitions": []}
        settings = {"consumer.session.timeout.ms": "60000"}
        if not VERSION.startswith("3."):
            do("setConfig", resource="group", name=self.name, config=settings)
        wait_until(lambda: send("ConsumerGroupHeartbeat", member)["errorCode"] == 0, "the join")
        body = {"groupId": self.name, "members": [{"memberId": "", "groupInstanceId": "web-1"}]}
        response = send("LeaveGroup", body, "--version", 3)
        errors = [one["errorCode"] for one in (response, *response["members"])]
        self.assertEqual(errors == [0, 0], not VERSION.startswith("3."))


@unittest.skipUnless(MIGRATES and not VERSION.startswith("3."), "share groups need Kafka 4")
class Drops(OfOneGroup):
    def consume(self, *acknowledgements, partition=0):
        settings = {"share.auto.offset.reset": "earliest", "share.delivery.count.limit": "2"}
        do("setConfig", resource="group", name=self.name, config=settings)
        do("produce", topic=self.name, partition=partition, count=3, value="x")
        self.join("share", polling=False)
        self.acknowledge(*acknowledgements)

    def acknowledge(self, *acknowledgements):
        for acknowledgement in acknowledgements:
            self.assertEqual(do("poll", client=self.name + "-0", min=3, timeoutMs=120_000)["records"], 3)
            do("commit", client=self.name + "-0", type=acknowledgement)

    def findings(self):
        return {one["code"]: one for one in objects(run("findings", "--group", self.name, "--since", "1h"))}

    def drop_of(self, count):
        def found():
            drop = self.findings().get("RECORDS_DROPPED")
            return drop and f" {count} of its records" in drop["message"] and drop

        return wait_until(found, f"{count} drops")

    def verdict(self):
        return self.describe()["offsets"][0]

    def test_records_at_the_groups_own_limit_are_a_warning(self):
        self.consume("release", "release")
        drop = self.drop_of(3)
        self.assertEqual(drop["severity"], "warning")
        self.assertIn(f"dropped 3 of its records at the delivery limit. The last is {self.name}-0 at offset 2", drop["message"])

    def test_the_last_drop_is_the_latest_in_any_partition(self):
        self.consume("release", "release", partition=1)
        do("produce", topic=self.name, partition=0, count=3, value="x")
        self.acknowledge("release", "release")
        self.assertIn(f"The last is {self.name}-0 at offset 2", self.drop_of(6)["message"])

    def test_rejected_records_are_none(self):
        self.consume("reject")
        wait_until(lambda: self.verdict()["verdict"] == "ok", "the verdict")
        self.assertEqual(self.findings(), {})

    def test_a_denied_state_topic_is_not_health(self):
        self.consume("accept")
        acl = {"resourceType": TOPIC_RESOURCE, "resourceName": "__share_group_state", "resourcePatternType": LITERAL}
        acl |= {"principal": "User:ANONYMOUS", "host": "*", "operation": READ, "permissionType": DENY}
        send("CreateAcls", {"creations": [acl]})
        everything = {"resourceTypeFilter": 1, "patternTypeFilter": 1, "operation": 1, "permissionType": 1}
        everything |= {"resourceNameFilter": None, "principalFilter": None, "hostFilter": None}
        self.addCleanup(wait_until, lambda: "NOT_OBSERVED" not in self.findings(), "the end of the denial")
        self.addCleanup(send, "DeleteAcls", {"filters": [everything]})
        note = wait_until(lambda: self.findings().get("NOT_OBSERVED"), "the note")
        self.assertRegex(note["message"], "whether records are dropped cannot be seen.*TOPIC_AUTHORIZATION_FAILED")
        self.assertEqual(self.verdict()["verdict"], "unknown")


if __name__ == "__main__":
    unittest.main()
