#!/usr/bin/env python3
"""On a broker of its own: a dry run changes nothing and lists what sending changes, and no example does harm."""

import base64
import hashlib
import json
import os
import pty
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from bscope import Follower, Proxy, bscope, command, objects, wait_until
from real_kafka import kafka

VERSION = sys.argv.pop(1)
BROKER = {}
EXAMPLES = json.loads((Path(__file__).parents[2] / "resources/minimal_requests.json").read_text())["examples"]
ANY_ACL = {"resourceTypeFilter": 1, "resourceNameFilter": None, "patternTypeFilter": 1, "principalFilter": None}
ANY_ACL |= {"hostFilter": None, "operation": 1, "permissionType": 1}
SOME_ID = "AAAAAAAAAAAAAAAAAAABAA"


def setUpModule():
    name = f"previews-{os.getpid()}"
    authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"
    options = ["--version", VERSION, "--groups-fast", "--set", authorizer, "--set", "super.users=User:ANONYMOUS"]
    BROKER.update(kafka("start", "--name", name, "--port", "0", *options))
    unittest.addModuleCleanup(kafka, "stop", "--name", name)
    wait_until(
        lambda: run("OffsetFetch", {"groupId": "g", "topics": None}, "--yes", "--version", 3).returncode == 0,
        "the group coordinator",
    )


def run(api, body, *options, at=None):
    given = [] if body is None else ["--body", json.dumps(body)]
    return bscope("-b", at or BROKER["bootstrap"], "send", api, "--format", "json", *given, *options)


def send(api, body=None, *options, at=None):
    return objects(run(api, body, "--yes", *options, at=at))[0]["response"]


def create(topic, configs=None):
    listed = [{"name": name, "value": value} for name, value in (configs or {}).items()]
    send("CreateTopics", {"topics": [{"name": topic, "numPartitions": 2, "replicationFactor": 1, "configs": listed}]})
    wait_until(lambda: bscope("-b", BROKER["bootstrap"], "topics", topic).returncode == 0, topic)
    subprocess.run(command("-b", BROKER["bootstrap"], "produce", f"{topic}:0", "--yes", "--quiet", "--key-separator", ":"),
                   input=b"k:v\n" * 5, check=True)  # fmt: skip


def metadata_records():
    result = bscope("--unmask", "dump", *Path(BROKER["data"]).glob("__cluster_metadata-0/*.log"), "--format", "json")
    records = [record for batch in objects(result) if not batch["control"] for record in batch["records"]]
    return [record["decoded"] for record in records if record["decoded"]["type"] != "NoOpRecord"]


def settings(kind, name):
    (result,) = send("DescribeConfigs", {"resources": [{"resourceType": kind, "resourceName": name, "configurationKeys": None}]})[
        "results"
    ]
    return {(f"{kind} {name}", one["name"]): one["value"] for one in result["configs"]}


def partition_counts():
    return {(f"topic {topic['name']}", "partitions"): len(topic["partitions"]) for topic in send("Metadata")["topics"]}


def offsets(group):
    topics = send("OffsetFetch", {"groupId": group, "topics": None}, "--version", 3)["topics"]
    return {
        (f"group {group}", f"{t['name']}-{p['partitionIndex']}"): p["committedOffset"] for t in topics for p in t["partitions"]
    }


def log_offset(topic, time):
    body = {"replicaId": -1, "topics": [{"name": topic, "partitions": [{"timestamp": time}]}]}
    return send("ListOffsets", body)["topics"][0]["partitions"][0]["offset"]


def commit(group, topic, *committed):
    partitions = [{"partitionIndex": index, "committedOffset": offset} for index, offset in enumerate(committed)]
    return {"groupId": group, "topics": [{"name": topic, "partitions": partitions}]}


def alter(kind, name, *configs):
    return {"resources": [{"resourceType": kind, "resourceName": name, "configs": list(configs)}]}


class Previews(unittest.TestCase):
    def check(self, api, body, read, count):
        """`read` gives the state by resource and name, and `count` of its values are to change."""

        def state():
            return {key: str(value) for key, value in read().items() if value is not None}

        before, records = state(), metadata_records()
        result = run(api, body, "--dry-run")
        self.assertEqual(result.returncode, 0, result)
        self.assertEqual(run(api, body, "--dry-run", "--read-only").stdout, result.stdout)
        self.assertEqual((state(), metadata_records()), (before, records))
        (preview,) = objects(result)
        listed = {(one["resource"], one["name"]): (one["from"], one["to"]) for one in preview["effects"]}
        self.assertEqual(len(preview["effects"]), count, preview)
        sent = run(api, body, "--yes")
        self.assertEqual(sent.returncode, 0, sent)

        def changes():
            after = state()
            return {key: (before.get(key), after.get(key)) for key in before | after if before.get(key) != after.get(key)}

        wait_until(lambda: changes() == listed, lambda: f"{listed}, not {changes()}", 30)
        return preview

    def test_settings_of_a_topic(self):
        create("s", {"cleanup.policy": "compact", "retention.ms": "-1", "segment.ms": "86400000", "flush.ms": "9"})
        kept, new = {"name": "flush.ms", "value": "9"}, {"name": "max.message.bytes", "value": "5000"}
        self.check("AlterConfigs", alter("topic", "s", new) | {"validateOnly": True}, lambda: settings("topic", "s"), 0)
        self.check("AlterConfigs", alter("topic", "s", kept, new), lambda: settings("topic", "s"), 4)
        for name, operation, value in (
            ("cleanup.policy", 2, "compact"),
            ("cleanup.policy", 3, "delete"),
            ("max.message.bytes", 1, None),
        ):
            body = alter("topic", "s", {"name": name, "configOperation": operation, "value": value})
            self.check("IncrementalAlterConfigs", body, lambda: settings("topic", "s"), 1)

    def test_only_a_lower_retention_is_irreversible(self):
        create("r", {"retention.ms": "604800000", "retention.bytes": "-1", "delete.retention.ms": "1000"})
        for name, value, is_irreversible in (
            ("retention.ms", "2592000000", False),
            ("retention.ms", "-1", False),
            ("retention.ms", "1000", True),
            ("retention.bytes", "1000000", True),
            ("delete.retention.ms", "2000", False),
            ("cleanup.policy", "compact", True),
        ):
            result = run("IncrementalAlterConfigs", alter("topic", "r", {"name": name, "value": value}), "--dry-run")
            self.assertEqual(json.loads(result.stdout)["irreversible"], is_irreversible, (name, value))

    def test_settings_of_a_broker(self):
        for name, count in (("max.connections", 1), ("max.connections.per.ip", 2)):
            self.check(
                "AlterConfigs", alter("broker", "1", {"name": name, "value": "900"}), lambda: settings("broker", "1"), count
            )
        result = run("AlterConfigs", alter("broker", "1", {"name": "ssl.key.password", "value": "hunter2"}), "--dry-run")
        self.assertIn('"to":"***"', result.stdout)
        self.assertNotIn("hunter2", result.stdout + result.stderr)

    def test_acls(self):
        def acls():
            resources = send("DescribeAcls", ANY_ACL)["resources"]
            names = [f"topic {one['resourceName']}" + " (PREFIXED)" * (one["patternType"] == 4) for one in resources]
            return {
                (name, f"{acl['principal']} READ from *"): "ALLOW"
                for name, one in zip(names, resources, strict=True)
                for acl in one["acls"]
            }

        acl = {"resourceType": 2, "principal": "User:a", "host": "*", "operation": "READ", "permissionType": "ALLOW"}
        creations = [
            acl | {"resourceName": name, "resourcePatternType": pattern} for name, pattern in (("ab", 3), ("a", 4), ("b", 3))
        ]
        self.check("CreateAcls", {"creations": creations[:1]}, acls, 1)
        self.check("CreateAcls", {"creations": creations}, acls, 2)
        filters = [ANY_ACL | {"resourceNameFilter": "ab", "patternTypeFilter": pattern} for pattern in ("MATCH", "LITERAL")]
        self.check("DeleteAcls", {"filters": filters}, acls, 2)

    def test_many_acl_filters_match_what_the_broker_matches(self):
        """Beyond five filters, Brokerscope reads the ACLs once and filters them itself."""
        rng = random.Random(int(os.environ.get("SEED", "1")))
        choices = {"resourceType": [2, 3], "resourceName": ["m", "ma", "mab", "*"], "principal": ["User:m", "User:*"]}
        choices |= {"host": ["*", "10.0.0.1"], "operation": [2, 3], "permissionType": [2, 3]}
        creations = [
            {key: rng.choice(values) for key, values in choices.items()} | {"resourcePatternType": rng.choice([3, 4])}
            for _ in range(150)
        ]
        send("CreateAcls", {"creations": creations})
        self.addCleanup(send, "DeleteAcls", {"filters": [ANY_ACL | {"principalFilter": name} for name in choices["principal"]]})
        wait_until(lambda: not objects(run("CreateAcls", {"creations": creations}, "--dry-run"))[0]["effects"], "the ACLs")

        def deleted(filters):
            (preview,) = objects(run("DeleteAcls", {"filters": filters}, "--dry-run"))
            self.assertTrue(preview["complete"], preview)
            return {(one["resource"], one["name"], one["from"]) for one in preview["effects"]}

        def any_filter():
            one = {"patternTypeFilter": rng.choice([1, 2, 2, 3, 4])}
            for key, values in choices.items():
                if rng.random() < 0.7:
                    one[key if key in ANY_ACL else key + "Filter"] = rng.choice(values)
            return ANY_ACL | one

        matched = 0
        for _ in range(12):
            filters = [any_filter() for _ in range(3)]
            by_broker = deleted(filters)
            self.assertEqual(deleted(filters * 2), by_broker, filters)
            matched += len(by_broker)
        self.assertGreater(matched, 0)

    def test_quotas(self):
        def quotas():
            entries = send("DescribeClientQuotas", {"components": []})["entries"]
            return {
                (f"user {e['entity'][0]['entityName'] or '<default>'}", q["key"]): int(q["value"])
                for e in entries
                for q in e["values"]
            }

        for operation in ({"value": 10_000_000}, {"value": 20_000_000}, {"remove": True}):
            ops = [{"key": "consumer_byte_rate"} | operation]
            entries = [{"entity": [{"entityType": "user", "entityName": name}], "ops": ops} for name in ("a", None)]
            self.check("AlterClientQuotas", {"entries": entries}, quotas, 2)

    def test_records_partitions_and_topics(self):
        create("r")
        for offset, count in ((2, 1), (1, 0), (-1, 1)):
            body = {"topics": [{"name": "r", "partitions": [{"offset": offset}]}], "timeoutMs": 30_000}
            preview = self.check(
                "DeleteRecords", body, lambda: {("partition r-0", "log start offset"): log_offset("r", -2)}, count
            )
            self.assertEqual(preview["irreversible"], count > 0)
        create("d")
        preview = self.check("DeleteTopics", {"topics": [{"name": "d"}], "timeoutMs": 30_000}, partition_counts, 1)
        self.assertEqual(preview["effects"][0]["note"], "up to 5 records")
        self.check("CreateTopics", {"topics": [{"name": "n", "numPartitions": 3, "replicationFactor": 1}]}, partition_counts, 1)
        body = {"topics": [{"name": "r", "count": 4, "assignments": None}], "timeoutMs": 30_000}
        self.check("CreatePartitions", body, partition_counts, 1)

    def test_offsets_and_groups(self):
        def group():
            return offsets("g") | {
                (f"group {one['groupId']}", "state"): one["groupState"]
                for one in send("ListGroups")["groups"]
                if one["groupId"] == "g"
            }

        create("o")
        self.check("OffsetCommit", commit("g", "o", 1, 0), lambda: offsets("g"), 2)
        self.check("OffsetCommit", commit("g", "o", 4, 0), group, 1)
        self.check("OffsetDelete", {"groupId": "g", "topics": [{"name": "o", "partitions": [{"partitionIndex": 1}]}]}, group, 1)
        self.check("DeleteGroups", {"groupsNames": ["g"]}, group, 2)

    def test_a_name_and_an_id_that_disagree_are_both_named(self):
        for topic in ("named", "meant"):
            create(topic)
        (meant,) = send("Metadata", {"topics": [{"name": "meant"}]})["topics"]
        partition = {"index": 1, "records": [{"key": "k", "value": "paid"}]}
        body = {"acks": 1, "topicData": [{"name": "named", "topicId": meant["topicId"], "partitionData": [partition]}]}
        self.assertIn(r'key \"k\", value \"paid\"', run("Produce", body, "--dry-run", "--version", 9).stdout)
        if not VERSION.startswith("3."):  # Produce v13 has the ids
            for options in (["--yes"], ["--dry-run"], ["--yes", "--target", BROKER["bootstrap"]]):
                refused = run("Produce", body, *options)
                self.assertEqual(refused.returncode, 2, refused)
                self.assertRegex(refused.stderr, "the write is refused: it names topic named.*belongs to topic meant")
            self.assertNotIn("paid", bscope("-b", BROKER["bootstrap"], "fetch", "meant").stdout)
        fetched = {"topic": "named", "topicId": meant["topicId"], "partitions": [{"partitionMaxBytes": 1000}]}
        result = run("Fetch", {"topics": [fetched]}, "--version", 13)
        self.assertEqual(result.returncode, 0, result)
        self.assertRegex(result.stdout + result.stderr, "names topic named.*belongs to topic meant")
        self.assertEqual(objects(result)[0]["response"]["responses"][0]["topicId"], meant["topicId"])

    def test_lost_metadata_of_a_commit_is_listed(self):
        create("c")
        body = commit("c", "c", 1)
        body["topics"][0]["partitions"][0]["committedMetadata"] = "checkpoint"
        send("OffsetCommit", body)
        (effect,) = objects(run("OffsetCommit", commit("c", "c", 1), "--dry-run"))[0]["effects"]
        self.assertEqual((effect["name"], effect["from"], effect["to"]), ("c-0 metadata", "checkpoint", ""))

    def test_topics_that_a_read_would_create_are_listed(self):
        for api, body, topic in (
            ("FindCoordinator", {"keyType": 1, "coordinatorKeys": ["x"]}, "__transaction_state"),
            ("DescribeTransactions", {"transactionalIds": ["x"]}, "__transaction_state"),
            ("Metadata", {"topics": [{"name": "typo"}, {"name": "__consumer_offsets"}]}, "typo"),
        ):
            (effect,) = objects(run(api, body, "--dry-run"))[0]["effects"]
            self.assertEqual(effect["resource"], f"topic {topic}")
            self.assertNotIn((f"topic {topic}", "partitions"), partition_counts())

    def test_reassignments(self):
        def replicas():
            (topic,) = (one for one in send("Metadata")["topics"] if one["name"] == "m")
            return {
                (f"partition m-{p['partitionIndex']}", "replicas"): ", ".join(map(str, p["replicaNodes"]))
                for p in topic["partitions"]
            }

        # Broker 2 never starts, so the reassignment stays in progress.
        create("m")
        features = [{"name": one["name"], "maxSupportedVersion": 99} for one in send("ApiVersions")["supportedFeatures"]]
        broker = {"brokerId": 2, "clusterId": send("Metadata")["clusterId"], "incarnationId": SOME_ID, "logDirs": [SOME_ID]}
        self.assertEqual(send("BrokerRegistration", broker | {"features": features}, at=BROKER["controller"])["errorCode"], 0)
        self.addCleanup(send, "UnregisterBroker", {"brokerId": 2})
        for wanted in ([1, 2], None):
            self.check(
                "AlterPartitionReassignments", {"topics": [{"name": "m", "partitions": [{"replicas": wanted}]}]}, replicas, 1
            )

    if VERSION >= "4":

        def test_features(self):
            def levels():
                return {("cluster", one["name"]): one["maxVersionLevel"] for one in send("ApiVersions")["finalizedFeatures"]}

            update = {"feature": "transaction.version", "maxVersionLevel": 1, "upgradeType": 2}
            self.check("UpdateFeatures", {"featureUpdates": [update]}, levels, 1)

        def test_share_offsets(self):
            def starts():
                (group,) = send("DescribeShareGroupOffsets", {"groups": [{"groupId": "sh", "topics": None}]})["groups"]
                return {("group sh", f"{t['topicName']}-0"): t["partitions"][0]["startOffset"] for t in group["topics"]}

            def start_at(offset):
                return {"groupId": "sh", "topics": [{"topicName": "q", "partitions": [{"startOffset": offset}]}]}

            create("q")
            wait_until(
                lambda: run("AlterShareGroupOffsets", start_at(1), "--yes").returncode == 0 and 1 in starts().values(),
                "the group",
            )
            self.check("AlterShareGroupOffsets", start_at(3), starts, 1)
            self.check("DeleteShareGroupOffsets", {"groupId": "sh", "topics": [{"topicName": "q"}]}, starts, 1)

    def test_a_credential_is_derived_from_a_password(self):
        def users():
            return {
                (f"user {one['user']}", "SCRAM-SHA-512"): "***"
                for one in send("DescribeUserScramCredentials", {"users": None})["results"]
            }

        upsertion = {"name": "u", "mechanism": 2, "iterations": 4096}
        self.assertIn("could not log in", run("AlterUserScramCredentials", {"upsertions": [upsertion]}, "--dry-run").stdout)
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "password"
        file.write_bytes("pässword\r\n".encode("utf-8-sig"))
        result = run("AlterUserScramCredentials", {"upsertions": [upsertion]}, "--yes", "--unmask", "--scram-password-file", file)
        salt, salted = (
            base64.b64decode(objects(result)[0]["request"]["upsertions"][0][key]) for key in ("salt", "saltedPassword")
        )
        self.assertEqual(salted, hashlib.pbkdf2_hmac("sha512", "pässword".encode(), salt, 4096))
        wait_until(users, "the credential")
        self.check("AlterUserScramCredentials", {"deletions": [{"name": "u", "mechanism": 2}]}, users, 1)

    def test_what_cannot_be_read_is_unknown(self):
        create("u")
        for api, body, read in (
            ("AlterConfigs", alter("topic", "u"), "DescribeConfigs"),
            ("DeleteAcls", {"filters": [ANY_ACL]}, "DescribeAcls"),
            ("DeleteRecords", {"topics": [{"name": "u", "partitions": [{}]}]}, "ListOffsets"),
            ("OffsetCommit", commit("u", "u", 1), "OffsetFetch"),
            ("DeleteGroups", {"groupsNames": ["u"]}, "DescribeGroups"),
        ):
            with (
                self.subTest(api),
                Proxy("-b", BROKER["bootstrap"], rules=[f"api:{read} => error CLUSTER_AUTHORIZATION_FAILED"]) as proxy,
            ):
                result = run(api, body, "--dry-run", at=proxy.address)
                (preview,) = objects(result)
                self.assertEqual((result.returncode, preview["complete"], preview["effects"][0]["from"]), (1, False, "unknown"))
                self.assertIn("CLUSTER_AUTHORIZATION_FAILED", preview["problem"])

    def test_a_missing_offset_makes_the_preview_incomplete(self):
        create("i")
        with Proxy(
            "-b", BROKER["bootstrap"], rules=["api:ListOffsets => set response.topics[0].partitions[0].offset=-1"]
        ) as proxy:
            result = run("DeleteRecords", {"topics": [{"name": "i", "partitions": [{}]}]}, "--dry-run", at=proxy.address)
        self.assertEqual(result.returncode, 1)
        self.assertIn("no offset", objects(result)[0]["problem"])

    def test_the_question_has_the_preview_and_yes_reads_nothing(self):
        create("t", {"cleanup.policy": "compact"})
        keyboard, terminal = pty.openpty()
        os.write(keyboard, b"n\n")
        arguments = command("-b", BROKER["bootstrap"], "send", "AlterConfigs", "--body", json.dumps(alter("topic", "t")))
        result = subprocess.run(arguments, stdin=terminal, capture_output=True, text=True, check=False)
        self.assertRegex(result.stderr, r"(?s)cleanup.policy +compact +delete +left out.*\[y/N\].*not sent")
        recording = Path(self.enterContext(tempfile.TemporaryDirectory())) / "sent.bsrec"
        subprocess.run([*arguments, "--yes", "--record", recording], stdin=terminal, capture_output=True, check=True)
        sent = {one["api"]["name"] for one in objects(bscope("recording", recording, "--to", "json"))}
        self.assertEqual(sent - {"ApiVersions", "DescribeCluster", "Metadata"}, {"AlterConfigs"})


class OwnReads(unittest.TestCase):
    def test_one_transient_fault_changes_no_result(self):
        create("f")
        send("OffsetCommit", commit("f", "f", 2, 0))
        records = json.dumps({"topics": [{"name": "f", "partitions": [{"offset": 3}]}]})
        describe, reset = ["groups", "describe", "f", "--for", "1ms"], ["groups", "reset", "f", "--to", "earliest"]
        readers = {
            ("ListOffsets", "NOT_LEADER_OR_FOLLOWER"): [
                describe,
                reset,
                ["topics", "f"],
                ["send", "DeleteRecords", "--dry-run", "--body", records],
            ],
            ("OffsetFetch", "COORDINATOR_LOAD_IN_PROGRESS"): [
                describe,
                reset,
                ["send", "DeleteGroups", "--dry-run", "--body", '{"groupsNames":["f"]}'],
            ],
        }

        def outcome(address, arguments):
            result = bscope("-b", address, *arguments, "--format", "json")
            output = re.sub(r'"address":"[^"]*"', "", result.stdout)  # the proxy's
            return result.returncode, re.findall(r'"lag":\w+', output) if arguments is describe else output

        for (api, error), commands in readers.items():
            for arguments in commands:
                expected = outcome(BROKER["bootstrap"], arguments)
                self.assertTrue(expected[1], arguments)
                for fault in (f"error {error}", "close"):
                    rule = f"api:{api} => {fault} count=1"
                    with self.subTest(rule, command=arguments[:2]), Proxy("-b", BROKER["bootstrap"], rules=[rule]) as proxy:
                        self.assertEqual(outcome(proxy.address, arguments), expected)

    def test_a_recording_of_the_metadata_log_has_no_secret_that_is_masked_on_screen(self):
        setting = {"name": "listener.name.plaintext.ssl.key.password", "value": "hunter2-of-the-key"}
        for configs in ([setting], [setting | {"configOperation": "DELETE"}]):
            send("IncrementalAlterConfigs", {"resources": [{"resourceType": "BROKER", "resourceName": "1", "configs": configs}]})
        for options in (["--unmask"], []):
            with tempfile.TemporaryDirectory() as folder:
                recording = Path(folder) / "run.bsrec"
                arguments = ["-b", BROKER["bootstrap"], "offsets", "--topic", "__cluster_metadata", "--record", recording]
                wait_until(lambda arguments=arguments, options=options: setting["name"] in bscope(*arguments, *options).stdout,
                           "the record")
                self.assertEqual(setting["value"].encode() in recording.read_bytes(), bool(options))
                self.assertIn(b"metadata.version", recording.read_bytes())

    def test_fetch_reads_the_metadata_log(self):
        create("in-the-log")
        fetch = ["-b", BROKER["bootstrap"], "fetch", "__cluster_metadata"]
        self.assertIn('"name":"in-the-log"', bscope(*fetch, "--format", "json").stdout)
        self.assertEqual(len(objects(bscope(*fetch, "--from", "-2", "--format", "json"))), 2)
        beyond = bscope(*fetch, "--from", 10**9)
        self.assertEqual((beyond.returncode, "OFFSET_OUT_OF_RANGE" in beyond.stderr), (1, True), beyond)
        with Follower(*fetch, "--follow") as follower:
            create("followed")
            follower.wait_until(lambda: "'name': 'followed'" in str(follower.objects), "the new topic")
        self.assertIn("controllers' log", bscope("-b", BROKER["bootstrap"], "topics", "__cluster_metadata").stderr)


class UneditedExamples(unittest.TestCase):
    def send_all(self):
        for address in (BROKER["bootstrap"], BROKER["controller"]):
            for api in send("ApiVersions", at=address)["apiKeys"]:
                run(api["apiKey"], None, "--yes", "--version", "all", at=address)
        topic_id = next(one["topicId"] for one in send("Metadata")["topics"] if one["name"] == "a")
        values = {"topicId": topic_id, "exampleTopicId": "A" * 22, "partition": 0, "brokerId": 1, "morePartitions": 3}
        values |= {"records": [{"value": "x"}], "subscription": "AAAAAAABAAFh/////w==", "memberId": SOME_ID}
        for example in EXAMPLES:
            body = re.sub(r'"\$\{(\w+)}"', lambda name: json.dumps(values.get(name[1], "a")), json.dumps(example["body"]))
            versions = [] if example["versions"].endswith("+") else ["--version", example["versions"].split("-")[-1]]
            result = run(example["key"], json.loads(body), "--yes", *versions)
            self.assertNotEqual(result.returncode, 2, result.stderr)

    def test_they_change_only_what_is_named_brokerscope(self):
        create("a")  # the first topic, which examples refer to
        send("OffsetCommit", commit("a", "a", 3))
        known = len(metadata_records())
        self.send_all()
        self.assertEqual((log_offset("a", -2), log_offset("a", -1), offsets("a")), (0, 5, {("group a", "a-0"): 3}))
        own = set()
        for record in metadata_records()[known:]:
            value = record["value"]
            identity = value.get("topicId") or value.get("id")
            if value.get("resourceName", value.get("name", value.get("topicName", ""))).startswith(("brokerscope-", "__")):
                self.assertNotEqual(record["type"], "UserScramCredentialRecord")
                own.add(identity)
            elif record["type"] != "ProducerIdsRecord":
                self.assertIn(identity, own - {None}, record)


if __name__ == "__main__":
    unittest.main()
