#!/usr/bin/env python3
"""On three brokers with different settings and a restricted user: the logs hold no change that its preview left out,
and no command writes to a second cluster without naming it."""

import json
import os
import pty
import random
import re
import subprocess
import tempfile
import unittest
import uuid
from pathlib import Path

from bscope import Proxy, bscope, command, objects, wait_until
from real_kafka import kafka

SEED = int(os.environ.get("SEED", "1"))
STEPS = int(os.environ.get("STEPS", "45"))
BROKERS = (1, 2, 3)
TOPICS, GROUPS = ("a", "b", "c", "hidden"), ("g", "h")
ELR = "eligible.leader.replicas.version"
ADDRESS = {}
# The tests are User:ANONYMOUS, to whom ACLs apply. The quorum needs a super user to start, so the nodes log in.
RESTRICTED = (
    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found=true",
    "super.users=User:node",
    "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT",
    "sasl.mechanism.controller.protocol=PLAIN",
    "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
    "listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
    ' username="node" password="node" user_node="node";',
    "auto.leader.rebalance.enable=false",
)
# Records that no effect names, and what a caveat must mention for each.
COVERED = {
    ("DeleteTopics", "OffsetCommit"): "groups that lose their offsets",
    ("DeleteGroups", "OffsetCommit"): "topics that ACLs hide",
    ("OffsetCommit", "OffsetCommit"): "restarts its retention|restarts the retention",
    ("AlterConfigs", "ClearElrRecord"): "eligible leader replicas",
    ("IncrementalAlterConfigs", "ClearElrRecord"): "eligible leader replicas",
    ("AlterConfigs", "ConfigRecord broker"): "even if its value is the same",
    ("IncrementalAlterConfigs", "ConfigRecord broker"): "even if its value is the same",
    ("UpdateFeatures", "FeatureLevelRecord"): "stores the level again",
}


def run(api, body, *options, at="main"):
    return bscope("-b", ADDRESS[at], "--unmask", "send", api, "--format", "json", "--body", json.dumps(body), *options)


def send(api, body, *options, at="main"):
    return objects(run(api, body, "--yes", *options, at=at))[0]["response"]


def preview(api, body, *options):
    return objects(run(api, body, "--dry-run", *options))[0]


def on_terminal(arguments, typed):
    keyboard, terminal = pty.openpty()
    os.write(keyboard, typed)
    return subprocess.run(command(*arguments), stdin=terminal, capture_output=True, text=True, timeout=120, check=False)


def alter(kind, name, *configs):
    return {"resources": [{"resourceType": kind, "resourceName": name, "configs": list(configs)}]}


def creation(name, *replicas):
    assignments = [{"partitionIndex": index, "brokerIds": [broker]} for index, broker in enumerate(replicas)]
    return {"topics": [{"name": name, "numPartitions": -1, "replicationFactor": -1, "assignments": assignments}]}


def commit(group, topic, offset):
    return {"groupId": group, "topics": [{"name": topic, "partitions": [{"committedOffset": offset}]}]}


def acl(name, operation, permission):
    resource = {"resourceType": "TOPIC", "resourceName": name, "resourcePatternType": "LITERAL"}
    return resource | {"principal": "User:ANONYMOUS", "host": "*", "operation": operation, "permissionType": permission}


def setting(broker, topic, name):
    body = {"resources": [{"resourceType": "TOPIC", "resourceName": topic, "configurationKeys": [name]}]}
    configs = send("DescribeConfigs", body, "--target", broker)["results"][0]["configs"]
    return configs[0]["value"] if configs else None


def settle():
    """Until no replica moves, and each broker has applied the metadata log up to now."""
    wait_until(lambda: not send("ListPartitionReassignments", {"topics": None})["topics"], "the reassignments")
    mark = str(uuid.uuid4().int >> 80)
    send("IncrementalAlterConfigs", alter("TOPIC", "marker", {"name": "flush.ms", "value": mark}))
    for broker in BROKERS:
        wait_until(lambda broker=broker: setting(broker, "marker", "flush.ms") == mark, f"broker {broker}")


def setUpModule():
    authorizer = [word for line in RESTRICTED for word in ("--set", line)]
    for role, options in (("main", ["--brokers", "3", "--timeout", "180", *authorizer]), ("other", [])):
        name = f"gate-{role}-{os.getpid()}"
        ADDRESS[role] = kafka("start", "--name", name, "--port", "0", "--groups-fast", *options)["bootstrap"].split(",")[0]
        unittest.addModuleCleanup(kafka, "stop", "--name", name)
    wait_until(lambda: len(send("Metadata", {"topics": []})["brokers"]) == len(BROKERS), "the brokers")
    send("CreateTopics", creation("marker", 1))
    send("IncrementalAlterConfigs", alter("BROKER", "2", {"name": "log.retention.ms", "value": "5000000"}))
    send("CreateAcls", {"creations": [acl("hidden", "ALL", "ALLOW"), acl("hidden", "DESCRIBE", "DENY")]})
    send("CreateTopics", creation("hidden", 3))
    settle()
    wait_until(lambda: run("OffsetCommit", commit("marker", "marker", 0), "--yes").returncode == 0, "the coordinator")


class Logs:
    """What the metadata log and __consumer_offsets gain, as (kind, resource, name, new value)."""

    def __init__(self):
        self.data = Path(kafka("status", "--name", f"gate-main-{os.getpid()}-1")["data"])
        self.seen = set()
        self.topics, self.offsets = {}, {}
        self.changes()

    def new_records(self, log, records):
        for record in records:
            if record.get("decoded") and (log, record["offset"]) not in self.seen:
                self.seen.add((log, record["offset"]))
                yield record["decoded"]

    def of_metadata(self, kind, value):
        topic = self.topics.get(value.get("topicId"))
        match kind:
            case "TopicRecord":
                self.topics[value["topicId"]] = value["name"]
                return kind, f"topic {value['name']}", "partitions", ...
            case "PartitionRecord" | "RemoveTopicRecord":
                return kind, f"topic {topic}", "partitions", None if kind == "RemoveTopicRecord" else ...
            case "PartitionChangeRecord" if value.get("replicas") is not None:
                return kind, f"partition {topic}-{value['partitionId']}", "replicas", ...
            case "ConfigRecord":
                owner = "topic" if value["resourceType"] == 2 else "broker"
                new = ... if value["value"] is None else value["value"]
                return f"{kind} {owner}", f"{owner} {value['resourceName'] or '<default>'}", value["name"], new
            case "ClientQuotaRecord":
                new = None if value["remove"] else str(int(value["value"]))
                return kind, f"client-id {value['entity'][0]['entityName']}", value["key"], new
            case "AccessControlEntryRecord":
                self.topics[value["id"]] = value["resourceName"]
                return kind, f"topic {value['resourceName']}", "User:ANONYMOUS READ from *", "ALLOW"
            case "RemoveAccessControlEntryRecord":
                return kind, f"topic {self.topics[value['id']]}", "User:ANONYMOUS READ from *", None
            case "FeatureLevelRecord":
                return kind, "cluster", value["name"], str(value["featureLevel"])
            case "NoOpRecord" | "PartitionChangeRecord" | "BrokerRegistrationChangeRecord":
                return None  # elections and fencing, which a busy machine causes too
        return kind, "", "", ...

    def changes(self):
        batches = objects(bscope("--unmask", "dump", *self.data.glob("__cluster_metadata-0/*.log"), "--format", "json"))
        metadata = [record for batch in batches if batch.get("control") is False for record in batch["records"]]
        found = [self.of_metadata(record["type"], record["value"]) for record in self.new_records("metadata", metadata)]
        offsets = objects(bscope("-b", ADDRESS["main"], "fetch", "__consumer_offsets", "--format", "json"))
        for record in self.new_records("offsets", offsets):
            key, value = record["key"], record["value"]
            if record["type"] == "OffsetCommit":
                place = f"group {key['group']}", f"{key['topic']}-{key['partition']}"
                new = value and str(value["offset"])
                is_same, self.offsets[place] = self.offsets.get(place) == new, new
                found.append(("OffsetCommit" if is_same or new is None else "NewOffset", *place, new))
            elif key.get("group") in GROUPS and value is None:
                found.append(("GroupRemoval", f"group {key['group']}", "state", None))
        return [change for change in found if change and change[1] != "topic marker"]


def random_write(rng):
    topic, group, broker = rng.choice(TOPICS), rng.choice(GROUPS), str(rng.choice(BROKERS))
    own = rng.choice(TOPICS[:-1])

    def configs(names, is_incremental):
        chosen = [{"name": name, "value": rng.choice(values)} for name, values in rng.sample(names, rng.randint(1, 2))]
        return [one | {"configOperation": rng.choice(["SET", "DELETE"])} for one in chosen] if is_incremental else chosen

    of_topic = [("retention.ms", ["86400000", "5000000"]), ("segment.ms", ["3600000"]), ("min.insync.replicas", ["1", "2"])]
    of_broker = [("log.retention.ms", ["5000000", "6000000"]), ("max.connections", ["900"]), ("min.insync.replicas", ["1"])]
    operations = [{"key": "producer_byte_rate", "value": rng.choice([1000, 2000]), "remove": rng.random() < 0.3}]
    any_read = {"resourceTypeFilter": "TOPIC", "resourceNameFilter": None, "patternTypeFilter": "ANY", "principalFilter": None}
    writes = [
        ("CreateTopics", creation(own, *rng.sample(BROKERS, rng.randint(1, 2)))),
        ("DeleteTopics", {"topics": [{"name": own}], "timeoutMs": 30_000}),
        ("CreatePartitions", {"topics": [{"name": topic, "count": rng.randint(1, 4), "assignments": None}], "timeoutMs": 30_000}),
        ("AlterConfigs", alter("TOPIC", topic, *configs(of_topic, False))),
        ("IncrementalAlterConfigs", alter("TOPIC", topic, *configs(of_topic, True))),
        ("AlterConfigs", alter("BROKER", broker, *configs(of_broker, False))),
        ("IncrementalAlterConfigs", alter("BROKER", rng.choice([broker, ""]), *configs(of_broker, True))),
        ("OffsetCommit", commit(group, topic, rng.randint(1, 2))),
        ("OffsetDelete", {"groupId": group, "topics": [{"name": topic, "partitions": [{"partitionIndex": 0}]}]}),
        ("DeleteGroups", {"groupsNames": [group]}),
        ("AlterClientQuotas", {"entries": [{"entity": [{"entityType": "client-id", "entityName": group}], "ops": operations}]}),
        ("CreateAcls", {"creations": [acl(f"unused-{own}", "READ", "ALLOW")]}),
        ("DeleteAcls", {"filters": [any_read | {"hostFilter": None, "operation": "READ", "permissionType": "ALLOW"}]}),
        ("AlterPartitionReassignments", {"topics": [{"name": topic, "partitions": [{"replicas": rng.sample(BROKERS, 2)}]}]}),
        ("UpdateFeatures", {"featureUpdates": [{"feature": ELR, "maxVersionLevel": rng.randint(0, 1), "upgradeType": 2}]}),
        ("UpdateFeatures", {"featureUpdates": [{"feature": ELR, "maxVersionLevel": 1, "upgradeType": 1}]}),
    ]
    return rng.choices(writes, weights=[3, 1, 1, 2, 3, 1, 2, 5, 2, 1, 1, 1, 1, 1, 1, 1])[0]


class RandomWrites(unittest.TestCase):
    def check_change(self, api, shown, change):
        kind, resource, name, new = change
        listed = [one["to"] for one in shown["effects"] if (one["resource"], one["name"]) == (resource, name)]
        if listed:
            self.assertTrue(new is ... or listed[-1] in (new, "unknown"), change)
        else:
            self.assertIn((api, kind), COVERED, change)
            self.assertRegex(" ".join(shown["caveats"]), COVERED[api, kind], change)
            self.assertTrue(api != "DeleteGroups" or name.startswith("hidden"), change)

    def check_defaults(self, shown):
        """A setting that is reset has the promised value on each broker that holds the topic."""
        for effect in shown["effects"]:
            kind, _, topic = effect["resource"].partition(" ")
            if kind == "topic" and topic != "hidden" and re.match("left out|override removed", effect.get("note", "")):
                (described,) = send("Metadata", {"topics": [{"name": topic}], "allowAutoTopicCreation": False})["topics"]
                for broker in {node for partition in described["partitions"] for node in partition["replicaNodes"]}:
                    value = setting(broker, topic, effect["name"])
                    if effect["to"] != value:
                        self.assertRegex(effect["note"], f" {value} on broker [^;]*{broker}")

    def test_every_change_was_listed_or_covered_by_a_caveat(self):
        rng, logs, kinds = random.Random(SEED), Logs(), set()
        for step in range(STEPS):
            api, body = random_write(rng)
            version = ["--version", 9] if api == "OffsetCommit" else []  # by name, because a hidden topic has no known id
            shown = preview(api, body, *version)
            is_accepted = run(api, body, "--yes", *version).returncode == 0
            settle()
            changes = logs.changes()
            if api == "DeleteTopics" and is_accepted:
                name = body["topics"][0]["name"] + "-0"
                wait_until(
                    lambda found=changes, name=name: found.extend(logs.changes())
                    or not any(offset for (_, partition), offset in logs.offsets.items() if partition == name),
                    "the removal of the offsets",
                )
            with self.subTest(seed=SEED, step=step, api=api, body=body, preview=shown):
                for change in changes:
                    kinds.add(change[0])
                    self.check_change(api, shown, change)
                if is_accepted:
                    self.check_defaults(shown)
        self.assertGreater(len(kinds), 4, kinds)


class KnownEffects(unittest.TestCase):
    def test_defaults_are_those_of_the_brokers_that_hold_the_topic(self):
        send("IncrementalAlterConfigs", alter("BROKER", "2", {"name": "log.retention.ms", "value": "5000000"}))
        for topic, replicas, expected in (("on-2", [2], "5000000"), ("on-1-2", [1, 2], "unknown")):
            send("CreateTopics", creation(topic, *replicas))
            send("AlterConfigs", alter("TOPIC", topic, {"name": "retention.ms", "value": "86400000"}))
            settle()
            (effect,) = preview("AlterConfigs", alter("TOPIC", topic))["effects"]
            self.assertEqual(effect["to"], expected)
        self.assertIn("5000000 on broker 2; 604800000 on broker 1", effect["note"])

    def test_an_offset_that_an_acl_hides_is_unknown(self):
        send("OffsetCommit", commit("known", "hidden", 3), "--version", 9)
        deletion = {"groupId": "known", "topics": [{"name": "hidden", "partitions": [{"partitionIndex": 0}]}]}
        for shown in (preview("OffsetDelete", deletion), preview("OffsetCommit", commit("known", "hidden", 4), "--version", 9)):
            self.assertEqual((shown["effects"][0]["from"], shown["complete"]), ("unknown", False))
        shown = preview("DeleteGroups", {"groupsNames": ["known"]})
        self.assertEqual((shown["complete"], "ACLs hide" in shown["caveats"][0]), (True, True))

    def test_an_equal_offset_may_have_effects(self):
        (effect,) = preview("OffsetCommit", commit("marker", "marker", 0) | {"retentionTimeMs": 1}, "--version", 2)["effects"]
        self.assertEqual((effect["from"], effect["to"], effect["note"]), ("0", "0", "expires after 1 ms"))
        start = {"groupId": "share", "topics": [{"topicName": "marker", "partitions": [{"startOffset": 0}]}]}
        wait_until(
            lambda: run("AlterShareGroupOffsets", start, "--yes").returncode == 0
            and preview("AlterShareGroupOffsets", start)["effects"][0]["from"] == "0",
            "the share group",
        )
        self.assertTrue(preview("AlterShareGroupOffsets", start)["irreversible"])

    def test_init_producer_id_warns_of_a_live_producer(self):
        body = {"transactionalId": "live", "transactionTimeoutMs": 600_000}
        producer = wait_until(lambda: (got := send("InitProducerId", body))["errorCode"] == 0 and got, "the coordinator")
        shown = preview("InitProducerId", body | {"transactionalId": "unused"})
        self.assertEqual((shown["effects"][0]["from"], shown["irreversible"], shown["complete"]), (None, False, True))
        ids = {key: producer[key] for key in ("producerId", "producerEpoch")}
        self.assertEqual(send("AddOffsetsToTxn", {"transactionalId": "live", "groupId": "none"} | ids)["errorCode"], 0)
        shown = preview("InitProducerId", body)
        self.assertEqual((shown["effects"][0]["from"], shown["irreversible"]), ("Ongoing", True))
        self.assertRegex(shown["warnings"][0], "aborted.*fenced")

    def test_a_join_lists_a_new_type_and_internal_topics(self):
        join = {"memberId": "m", "memberEpoch": 0}
        (effect,) = preview("ConsumerGroupHeartbeat", join | {"groupId": "marker"})["effects"]
        self.assertEqual((effect["from"], effect["to"]), ("classic", "consumer"))
        topology = {"subtopologies": [{"stateChangelogTopics": [{"name": "app-changelog"}]}]}
        effects = preview("StreamsGroupHeartbeat", join | {"groupId": "app", "topology": topology})["effects"]
        self.assertEqual([one["resource"] for one in effects], ["group app", "topic app-changelog"])

    def test_eligible_leader_replicas_remove_the_overrides_of_brokers(self):
        send("UpdateFeatures", {"featureUpdates": [{"feature": ELR, "maxVersionLevel": 0, "upgradeType": 2}]})
        settle()
        send("IncrementalAlterConfigs", alter("BROKER", "1", {"name": "min.insync.replicas", "value": "2"}))
        self.addCleanup(settle)
        self.addCleanup(send, "AlterConfigs", alter("BROKER", "1"))
        settle()
        effects = preview("UpdateFeatures", {"featureUpdates": [{"feature": ELR, "maxVersionLevel": 1}]})["effects"]
        self.assertIn(("broker 1", "2", None), [(one["resource"], one["from"], one["to"]) for one in effects])

    def test_the_last_of_a_repeated_key_is_shown(self):
        twice = alter("TOPIC", "marker", {"name": "segment.ms", "value": "100000"}, {"name": "segment.ms", "value": "200000"})
        self.assertIn("200000", [one["to"] for one in preview("AlterConfigs", twice)["effects"]])


class Commands(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.topic = f"t-{uuid.uuid4().hex[:8]}"

    def exists(self, at):
        """The controller knows at once."""
        result = send("CreateTopics", creation(self.topic, 1) | {"validateOnly": True}, at=at)["topics"][0]
        return result["errorCode"] != 0

    def routes(self):
        body = creation(self.topic, 1) | {"timeoutMs": 30_000}
        (self.folder / "1.request").write_text(f"api: CreateTopics\ntarget: {ADDRESS['other']}\n\n{json.dumps(body)}")
        recording = self.folder / "run.bsrec"
        self.assertEqual(run("CreateTopics", body, "--yes", "--record", recording, at="other").returncode, 0)
        target = ["--target", ADDRESS["other"]]
        return [
            ["send", "CreateTopics", "--body", json.dumps(body), *target],
            ["send", "CreateTopics", "--body", json.dumps(body), "--version", "6..7", "--repeat", 2, *target],
            ["run", self.folder / "1.request"],
            ["recording", recording, "--replay", *target],
        ]

    def test_each_route_names_another_cluster_first(self):
        other_id = send("Metadata", {"topics": []}, at="other")["clusterId"]
        for route in self.routes():
            with self.subTest(route=route):
                send("DeleteTopics", {"topics": [{"name": self.topic}], "timeoutMs": 30_000}, at="other")
                arguments = ["-b", ADDRESS["main"], *route]
                shown = objects(bscope(*arguments, "--dry-run", "--format", "json"))[0]
                self.assertEqual(shown["destination"], {"address": ADDRESS["other"], "clusterId": other_id, "sameCluster": False})
                self.assertEqual("request" in shown, route[0] != "send")
                asked = on_terminal(arguments, b"n\n")
                self.assertIn(f"another cluster (ID {other_id})", asked.stderr.splitlines()[0])
                self.assertEqual((asked.returncode, self.exists("other")), (2, False))
                self.assertIn(f"another cluster (ID {other_id})", bscope(*arguments, "--yes").stderr)
                self.assertEqual((self.exists("other"), self.exists("main")), (True, False))

    def test_an_address_from_a_response_is_checked_when_its_turn_comes(self):
        (self.folder / "1.request").write_text(f"api: Metadata\ntarget: {ADDRESS['other']}\nset: port = response.brokers[0].port")
        body = json.dumps(creation(self.topic, 1) | {"timeoutMs": 30_000})
        (self.folder / "2.request").write_text("api: CreateTopics\ntarget: 127.0.0.1:{{port}}\n\n" + body)
        arguments = ["-b", ADDRESS["main"], "run", self.folder]
        (shown,) = objects(bscope(*arguments, "--dry-run", "--format", "json"))
        self.assertIsNone(shown["destination"]["sameCluster"])
        self.assertEqual((shown["effects"][0]["from"], shown["complete"]), ("unknown", False))
        self.assertIn("belongs to another cluster", on_terminal(arguments, b"y\n").stdout)
        self.assertFalse(self.exists("other"))
        refused = bscope(*arguments, "--yes")
        self.assertIn("belongs to another cluster", refused.stdout)
        self.assertEqual((refused.returncode, self.exists("other")), (2, False))

    def test_a_write_is_refused_without_the_field_that_makes_it_harmless(self):
        def level():
            features = send("ApiVersions", {"clientSoftwareName": "t", "clientSoftwareVersion": "1"}, at="other")
            return {one["name"]: one["maxVersionLevel"] for one in features["finalizedFeatures"]}["group.version"]

        body = {"featureUpdates": [{"feature": "group.version", "maxVersionLevel": 0, "allowDowngrade": True}]}
        body["validateOnly"] = True
        (self.folder / "1.request").write_text(f"api: CreateTopics\n\n{json.dumps(creation(self.topic, 1))}")
        (self.folder / "2.request").write_text(f"api: UpdateFeatures\n\n{json.dumps(body)}")
        with Proxy("-b", ADDRESS["other"], rules=["api:ApiVersions => cap UpdateFeatures=0"]) as proxy:
            send_it = ["send", "UpdateFeatures", "--body", json.dumps(body)]
            unnegotiated = [*send_it, "--no-negotiation", "--version", 0]
            for arguments in (send_it, [*send_it, "--dry-run"], unnegotiated, ["run", self.folder]):
                with self.subTest(arguments):
                    result = bscope("-b", proxy.address, "--yes", *arguments)
                    self.assertEqual(result.returncode, 2, result)
                    self.assertIn("validateOnly does not exist in version 0", result.stderr)
        self.assertEqual((level(), self.exists("other")), (1, False))

    def test_several_versions_skip_those_that_would_write(self):
        body = {"topics": [{"name": self.topic}], "allowAutoTopicCreation": False}
        for versions, first in (("all", 4), ("2..5", 4)):
            result = run("Metadata", body, "--version", versions, "--quiet", at="other")
            self.assertEqual(objects(result)[0]["api"]["version"], first, result)
            self.assertIn("skipped v3: the write is refused: allowAutoTopicCreation", result.stderr)
        self.assertEqual(run("Metadata", body, "--version", "0..3", "--yes", at="other").returncode, 2)
        self.assertFalse(self.exists("other"))

    def test_a_run_produces_by_name_to_a_topic_that_it_creates_again(self):
        produce = {"acks": 1, "topicData": [{"name": self.topic, "partitionData": [{"records": [{"value": "v"}]}]}]}
        send("CreateTopics", creation(self.topic, 1) | {"timeoutMs": 30_000}, at="other")
        deletion = {"topics": [{"name": self.topic}], "timeoutMs": 30_000}
        (self.folder / "1.request").write_text(f"api: DeleteTopics\n\n{json.dumps(deletion)}")
        patient = creation(self.topic, 1) | {"timeoutMs": 30_000}
        (self.folder / "2.request").write_text(f"api: CreateTopics\n\n{json.dumps(patient)}")
        error = "response.responses[0].partitionResponses[0].errorCode"
        (self.folder / "3.request").write_text(
            f"api: Produce\nversion: 13\nretry: while {error} != NONE for 30s\nexpect: {error} == NONE\n\n{json.dumps(produce)}"
        )
        result = bscope("-b", ADDRESS["other"], "--yes", "run", self.folder)
        self.assertEqual(result.returncode, 0, result)

    def test_a_run_states_what_only_sending_decides(self):
        body = json.dumps(creation("t-{{nowMs}}", 1))
        (self.folder / "1.request").write_text(f"api: CreateTopics\nowner: 1\nretry: while latency > 1s for 2s\n\n{body}")
        (shown,) = objects(bscope("-b", ADDRESS["main"], "run", self.folder, "--dry-run", "--format", "json"))
        self.assertEqual([one["resource"] for one in shown["effects"]], ["partition unknown-0"])
        self.assertRegex(" ".join(shown["caveats"]), "each attempt may write.*owner")

    def test_the_records_of_a_producer_that_the_run_creates_are_listed(self):
        (self.folder / "1.request").write_text('api: InitProducerId\nset: id = response.producerId\n\n{"transactionalId":null}')
        records = {"producerId": "{{id}}", "producerEpoch": 0, "baseSequence": 0, "batch": [{"value": "{{id}}"}]}
        body = {"topicData": [{"name": "marker", "partitionData": [{"records": records}]}]}
        (self.folder / "2.request").write_text(f"api: Produce\n\n{json.dumps(body)}")
        (effect,) = objects(bscope("-b", ADDRESS["main"], "run", self.folder, "--dry-run", "--format", "json"))[1]["effects"]
        self.assertEqual((effect["resource"], effect["to"]), ("partition marker-0", "1"))

    def test_a_look_up_creates_no_topic_in_another_cluster_unasked(self):
        result = run("FindCoordinator", {"coordinatorKeys": ["g"]}, "--target", ADDRESS["other"])
        self.assertEqual(result.returncode, 2, result)
        self.assertIn(f"__consumer_offsets in the cluster of {ADDRESS['other']}", result.stderr)

    def test_an_invalid_command_sends_nothing(self):
        body = creation(self.topic, 1)
        (self.folder / "1.request").write_text(f"api: CreateTopics\n\n{json.dumps(body)}")
        (self.folder / "2.request").write_text("api: ApiVersions\nassert: response.errorCode == 99\n")
        for arguments, message in (
            (["send", "CreateTopics", "--body", json.dumps(body | {"validateOnly": None})], "validateOnly: .*null"),
            (["send", "CreateTopics", "--body", json.dumps(body), "--format", "table", "--rows", "x"], "--rows"),
            (["run", self.folder], "2.request:2:1: "),
            (
                ["send", "AlterConfigs", "--body",
                 json.dumps(alter("BROKER", "1", {"name": "ssl.key.password", "value": "***"}))],
                "a secret is still masked",
            ),
        ):
            result = bscope("-b", ADDRESS["other"], "--yes", *arguments)
            self.assertEqual((result.returncode, self.exists("other")), (2, False), result)
            self.assertRegex(result.stderr, message)


if __name__ == "__main__":
    unittest.main()
