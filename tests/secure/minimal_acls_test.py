#!/usr/bin/env python3
"""The ACL table of docs/guide/production.md, on the secure broker: each task works with its ACLs, and not with one fewer."""

import functools
import json
import re
import subprocess
import time
import unittest
import uuid
from pathlib import Path

from bscope import Follower, Proxy, command, objects, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")
ADMIN = ["-b", BROKER["bootstrap"]]
RUN = f"acls-{uuid.uuid4().hex[:8]}"
TOPIC, IDLE_GROUP, LIVE_GROUP = f"{RUN}-topic", f"{RUN}-group-idle", f"{RUN}-group-live"
RESOURCES = {
    "topic": ("TOPIC", TOPIC, "LITERAL"),
    "group": ("GROUP", f"{RUN}-group", "PREFIXED"),
    "`__consumer_offsets`": ("TOPIC", "__consumer_offsets", "LITERAL"),
}
PASSWORD = "acls-secret"


def run(*arguments, stdin="a record\n"):
    return subprocess.run(command(*arguments), input=stdin, capture_output=True, text=True, timeout=120, check=False)


def send(api, body, *options):
    result = run(*ADMIN, "--yes", "send", api, "--format", "json", "--body", json.dumps(body), *options, stdin=PASSWORD)
    return objects(result)[0]["response"] if result.returncode == 0 else None


@functools.cache
def login_with(acls):
    """The connection options of a new user. Its credential follows its ACLs in the metadata log."""
    user = f"{RUN}-{uuid.uuid4().hex[:8]}"
    for operation, resource in acls:
        acl = dict(zip(("resourceType", "resourceName", "resourcePatternType"), RESOURCES[resource], strict=True))
        acl |= {"principal": f"User:{user}", "host": "*", "operation": operation, "permissionType": "ALLOW"}
        assert send("CreateAcls", {"creations": [acl]})
    credential = {"name": user, "mechanism": 1, "iterations": 4096}
    assert send("AlterUserScramCredentials", {"upsertions": [credential]}, "--scram-password-file", "-")
    login = ["-F", f"{BROKER['clients']}/scram-256.properties", "-X", f"sasl.username={user}", "-X", f"sasl.password={PASSWORD}"]
    wait_until(lambda: run(*login, "send", "ApiVersions").returncode == 0, "the credential")
    return login


def join():
    """A new member, which rebalances the live group."""
    member = {"groupId": LIVE_GROUP, "memberId": uuid.uuid4().hex, "memberEpoch": 0, "rebalanceTimeoutMs": 60000}
    assert send("ConsumerGroupHeartbeat", member | {"subscribedTopicNames": [TOPIC], "topicPartitions": []})


def setUpModule():
    assert send("CreateTopics", {"topics": [{"name": TOPIC, "numPartitions": 1, "replicationFactor": 1}]})
    wait_until(lambda: run(*ADMIN, "--yes", "produce", TOPIC).returncode == 0, "the topic")
    commit = {"groupId": IDLE_GROUP, "topics": [{"name": TOPIC, "partitions": [{"partitionIndex": 0, "committedOffset": 0}]}]}
    wait_until(lambda: send("OffsetCommit", commit, "--version", 8), "the commit")
    session = {"name": "consumer.session.timeout.ms", "value": "60000"}
    group = {"resourceType": "GROUP", "resourceName": LIVE_GROUP, "configs": [session]}
    assert send("IncrementalAlterConfigs", {"resources": [group]})


def prints(pattern, *arguments):
    def task(login):
        result = run(*login, *arguments)
        output = result.stdout + result.stderr
        return result.returncode == 0 and bool(re.search(pattern, output)), output

    return task


def lists_groups(login):
    """The status is 1 while the live group has a topic that the user may not describe."""
    listed = run(*login, "groups", "list").stdout
    return IDLE_GROUP in listed, listed


def describes_members(login):
    join()
    return prints("CURRENT-ASSIGNMENT", "groups", "describe", LIVE_GROUP, "--for", "1ms")(login)


def watches(login):
    join()
    with Follower(*login, "groups", "watch", LIVE_GROUP) as watch:

        def sees_a_join():
            return any(event["event"] == "memberJoined" for event in watch.objects)

        def is_decided():
            join()
            gaps = [json.dumps(event) for event in watch.objects if event["event"] == "blind"]
            return sees_a_join() or any("AUTHORIZATION_FAILED" in gap and "__consumer_offsets" not in gap for gap in gaps)

        watch.wait_until(is_decided, "a join or a denial")
    return sees_a_join(), "".join(watch.messages)


def reads_past_rebalances(login):
    join()
    with Follower(*login, "groups", "watch", LIVE_GROUP, "--since", "1h", "--source", "offsets") as watch:

        def assignments():
            return [event for event in watch.objects if event["event"] == "assignment"]

        wait_until(lambda: assignments() or "not authorised to READ" in "".join(watch.messages), "an assignment or a denial")
    return TOPIC in json.dumps(assignments()), "".join(watch.messages)


def restores(login):
    return prints("reset 1 partition", "--yes", "groups", "reset", IDLE_GROUP, "--as-of", f"@{time.time_ns() // 10**6}")(login)


def fetches_through_the_proxy(login):
    with Proxy(*login) as proxy:
        return prints("a record", "fetch", TOPIC)(["-b", proxy.address])


LAG = ["groups", "describe", IDLE_GROUP, "--for", "1ms"]
SETTINGS = json.dumps({"resources": [{"resourceType": "TOPIC", "resourceName": TOPIC, "configs": []}]})
PREVIEW = ["send", "AlterConfigs", "--dry-run", "--body", SETTINGS]
GROUP_DENIED, TOPIC_DENIED, NO_OFFSETS = "GROUP_AUTHORIZATION_FAILED", "TOPIC_AUTHORIZATION_FAILED", "no committed offsets"
# Each task, and what it prints without each of its ACLs, in the order of the table.
TASKS = {
    "connect, and see brokers and versions": (prints("broker 1", "versions"), []),
    "list topics": (prints(TOPIC, "topics"), ["no topics"]),
    "read records": (prints("a record", "fetch", TOPIC), [TOPIC_DENIED]),
    "produce": (prints("wrote 1 record", "--yes", "produce", TOPIC), ["hidden by ACLs"]),
    "list groups": (lists_groups, ["no groups"]),
    "describe members": (describes_members, [GROUP_DENIED, "members unknown"]),
    "see lag": (prints(r'"lag":[1-9]', *LAG, "--format", "json"), [GROUP_DENIED, ""]),
    "see ages and unread records": (prints(r'"ageMs":\d', *LAG, "--format", "json"), [GROUP_DENIED, ""]),
    "watch rebalances by polling": (watches, ["DESCRIBE on group", "DESCRIBE on the topic"]),
    "see past rebalances": (reads_past_rebalances, [TOPIC_DENIED, ""]),
    "browse `__consumer_offsets`": (prints(TOPIC, "offsets", "--group", IDLE_GROUP), [TOPIC_DENIED]),
    "reset offsets": (prints("reset 1 partition", "--yes", "groups", "reset", IDLE_GROUP, "--to", 0), [GROUP_DENIED, NO_OFFSETS]),
    "restore the offsets of a past moment": (restores, [GROUP_DENIED, "not visible", "cannot read __consumer_offsets"]),
    "preview a change of topic settings": (prints("dry run", *PREVIEW), ["incomplete"]),
    "proxy a client that fetches": (fetches_through_the_proxy, [TOPIC_DENIED]),
}


def documented_acls():
    page = (Path(__file__).parents[2] / "docs/guide/production.md").read_text()
    rows = [line.strip("| ").split(" | ") for line in page.split("| task | ACLs |")[1].split("\n\n")[0].splitlines()[2:]]
    return {task: re.findall(r"([A-Z_]+) on (?:the )?([^ ,]+)", acls) for task, acls, *_ in rows}


class MinimalAcls(unittest.TestCase):
    def test_each_set_is_sufficient(self):
        self.assertEqual(list(documented_acls()), list(TASKS))
        for name, acls in documented_acls().items():
            with self.subTest(name):
                self.assertTrue(*TASKS[name][0](login_with(frozenset(acls))))

    def test_each_acl_is_necessary(self):
        for name, acls in documented_acls().items():
            task, symptoms = TASKS[name]
            for (operation, resource), symptom in zip(acls, symptoms, strict=True):
                with self.subTest(name, without=f"{operation} on {resource}"):
                    others = frozenset(acls) - {(operation, resource)}
                    works, output = task(login_with(others))
                    self.assertFalse(works, output)
                    self.assertIn(symptom, output)
                    if operation != "DESCRIBE":
                        self.assertFalse(*task(login_with(others | {("DESCRIBE", resource)})))


if __name__ == "__main__":
    unittest.main()
