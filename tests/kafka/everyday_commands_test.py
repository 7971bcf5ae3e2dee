#!/usr/bin/env python3
"""topics, produce, fetch, groups and send against real brokers, with kcat as the other side."""

import json
import subprocess
import sys
import unittest
from base64 import b64encode

from bscope import command, objects, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", sys.argv.pop(1))["bootstrap"]


def run(*arguments, given=""):
    return subprocess.run(command("-b", BROKER, *arguments), input=given, capture_output=True, text=True, timeout=120)


def send(api, body, *options):
    return run("send", api, "--body", json.dumps(body), "--yes", "--format", "json", *options)


def kcat(*arguments, given=""):
    return subprocess.check_output(["kcat", "-b", BROKER, *arguments], input=given, text=True, timeout=120)


def read(topic, form):
    return kcat("-C", "-e", "-q", "-t", topic, "-f", form)


class Commands(unittest.TestCase):
    def topic(self, partitions=1, suffix="", **configs):
        name = self.id().rsplit(".", 1)[1] + suffix
        entries = [{"name": key.replace("_", "."), "value": value} for key, value in configs.items()]
        topic = {"name": name, "numPartitions": partitions, "replicationFactor": 1, "configs": entries}
        self.assertEqual(send("CreateTopics", {"topics": [topic], "timeoutMs": 30_000}).returncode, 0)
        self.addCleanup(send, "DeleteTopics", {"topics": [{"name": name}], "timeoutMs": 30_000})
        wait_until(lambda: run("topics", name).returncode == 0, name)
        return name

    def produce(self, target, given, *options):
        result = run("produce", target, "--yes", *options, given=given)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result

    def test_a_dry_run_writes_nothing(self):
        name = self.topic(partitions=3)
        options = ("-K:", "--json", "-y")
        planned = run("produce", name, "--dry-run", *options, given="k:1\nk:2\n")
        self.assertEqual((planned.returncode, read(name, "%s")), (0, ""), planned.stderr)
        (written,) = objects(run("produce", name, *options, given="k:1\nk:2\n"))
        self.assertEqual(objects(planned), [{key: written[key] for key in ("topic", "partition", "count")}])

        reset = ("groups", "reset", name, "--topic", f"{name}:{written['partition']}", "--json", "--yes")
        self.assertEqual(run(*reset, "--to-latest").returncode, 0)
        for _ in range(2):
            plan = run(*reset, "--to", "beginning", "--dry-run")
            self.assertEqual((plan.returncode, [(row["from"], row["to"]) for row in objects(plan)]), (0, [(2, 0)]), plan.stderr)
        for action in (["describe"], ["reset", "--to", "0"]):
            self.assertIn(f'Did you mean "{name}"?', run("groups", *action, name[:-1]).stderr)

    def test_findings_reads_the_history_of_a_cluster(self):
        name = self.topic()
        self.produce(name, "a\nb\n")
        for offset in (70, 2):
            body = {"groupId": name, "topics": [{"name": name, "partitions": [{"committedOffset": offset}]}]}
            wait_until(lambda body=body: send("OffsetCommit", body, "--version", "8").returncode == 0, "a commit")
        result = run("findings", "--read-only", "--group", name, "--expect", "COMMIT_BACKWARDS", "--format", "json")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("-0 from 70 to 2", objects(result)[0]["message"])
        self.assertIn("no data found", run("findings", "--group", "misspelled").stderr)

    def test_keys_go_where_the_default_partitioner_puts_them(self):
        ours, theirs = self.topic(7), self.topic(7, "-kcat")
        lines = "".join(f"{'ké'[n % 2] * (n % 9)}{n}:value:{n}\n" for n in range(200))
        self.produce(ours, lines, "--key-separator", ":")
        kcat("-P", "-t", theirs, "-K", ":", "-X", "partitioner=murmur2", given=lines)
        placed = sorted(read(ours, "%p %o %k %s\n").splitlines())
        self.assertEqual(len(placed), 200)
        self.assertEqual(placed, sorted(read(theirs, "%p %o %k %s\n").splitlines()))

    def test_keys_go_where_the_configurations_partitioner_puts_them(self):
        keyed = "".join(f"ké{n**3}:{n}\n" for n in range(100))
        for name in ("consistent", "consistent_random", "murmur2", "murmur2_random", "fnv1a", "fnv1a_random"):
            topic, setting = self.topic(7, f"-{name}"), ("-X", f"partitioner={name}")
            lines = keyed if name.endswith("_random") else keyed + ":empty key\nnull key\n"
            self.produce(topic, lines, "-K", ":", *setting)
            kcat("-P", "-t", topic, "-K", ":", *setting, given=lines)
            places = read(topic, "%p %s\n").splitlines()
            self.assertEqual((len(places), len(set(places))), (2 * lines.count("\n"), lines.count("\n")), name)

    def test_every_codec_and_acks_arrives_in_order(self):
        topic, lines = self.topic(), "".join(f"{n:0200}\n" for n in range(4000))
        for codec, acks in (("none", "all"), ("gzip", "1"), ("snappy", "-1"), ("lz4", "1"), ("zstd", "0")):
            self.produce(topic, lines, "--compression", codec, "--acks", acks)
        wait_until(lambda: read(topic, "%s\n") == lines * 5, "all records")

    def test_print_is_as_kcats(self):
        topic, form = self.topic(), r"%t %p %o %T %k(%K) %s(%S) %h\t\n"
        self.produce(topic, "a\tb\r\nno key\n\n\tx\x1b", "--key-separator", r"\t", "--header", "h=1=2", "--header", "n")
        self.assertEqual(run("fetch", topic, "--print", form).stdout, read(topic, form))
        self.assertEqual(read(topic, "%K %s|"), "1 b|-1 no key|-1 |0 x\x1b|")
        self.assertEqual(read(topic, "%h|"), "h=1=2,n=NULL|" * 4)

    def test_from_minus_n_counts_in_each_partition(self):
        topic = self.topic(3)
        self.produce(f"{topic}:0", "a\nb\nc\n")
        self.produce(f"{topic}:1", "d\n")
        self.assertEqual(sorted(run("fetch", topic, "--from", "-2", "--print", "%s").stdout), ["b", "c", "d"])
        listed = objects(run("topics", topic, "--format", "json"))[0][0]
        self.assertEqual([(one["logStart"], one["logEnd"]) for one in listed["partitions"]], [(0, 3), (0, 1), (0, 0)])
        self.assertIn([topic, "3", "1", "0", "4"], [line.split() for line in run("topics").stdout.splitlines()])

    def test_fetched_json_is_produced_again(self):
        source, copy = self.topic(), self.topic(1, "-copy")
        records = [{"key": "k", "value": {"base64": "AP8K"}, "headers": {"h": None}}, {"value": "é", "timestamp": 17 * 10**11}]
        sent = send("Produce", {"acks": 1, "topicData": [{"name": source, "partitionData": [{"records": records}]}]})
        self.assertEqual((sent.returncode, sent.stderr), (0, ""))
        fetched = run("fetch", source, "--format", "json")
        self.assertEqual([one["value"] for one in objects(fetched)], ["AP8K", b64encode("é".encode()).decode()])
        written = self.produce(copy, fetched.stdout, "--input", "json", "--format", "json")
        self.assertEqual(objects(written), [{"topic": copy, "partition": 0, "baseOffset": 0, "count": 2}])
        expected = [one | {"topic": copy, "sequence": one["offset"]} for one in objects(fetched)]
        self.assertEqual(objects(run("fetch", copy, "--format", "json")), expected)

    def test_batches_fit_the_topics_max_message_bytes(self):
        topic, lines = self.topic(max_message_bytes="2000"), "".join(f"{n:0100}\n" for n in range(200))
        for acks in ("all", "1", "0"):
            self.produce(topic, lines, "--acks", acks)
        wait_until(lambda: read(topic, "%s\n") == lines * 3, "all records")
        refused = run("produce", topic, "--yes", "--acks", "0", given=f"a\n{'x' * 3000}\nb\n")
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stderr, "MESSAGE_TOO_LARGE.*line 2; 1 later record")

    def test_a_copy_keeps_its_partitions_or_warns(self):
        source, copy = self.topic(3), self.topic(3, "-copy")
        kcat("-P", "-t", source, "-K", ":", given="".join(f"k{n}:v\n" for n in range(30)) + "no key\n")
        fetched = run("fetch", source, "--format", "json").stdout
        self.assertNotIn("warning", self.produce(copy, fetched, "--input", "json", "--keep-partitions").stderr)
        self.assertCountEqual(read(copy, "%p %o %k\n").splitlines(), read(source, "%p %o %k\n").splitlines())
        self.assertIn("--keep-partitions", self.produce(copy, fetched, "--input", "json").stderr)

    def test_a_failure_names_its_cause_and_keeps_what_came_before(self):
        topic = self.topic(max_message_bytes="1000")
        for arguments, given, status, message in (
            ([topic], "a\n", 2, "Pass --yes"),
            ([topic, "--yes", "--read-only"], "a\n", 2, "read-only"),
            ([topic + "x", "--yes"], "a\n", 1, f'Did you mean "{topic}"'),
            ([topic + ":1", "--yes"], "a\n", 1, "has no partition 1 (partition count: 1)"),
            ([topic, "--yes"], "a" * 2000, 1, "1 record rejected: MESSAGE_TOO_LARGE"),
            ([topic, "--yes", "--input", "json-base64"], '{"value":"YQ=="}\n\n{"value":1}\n{}\n', 2, "line 3: "),
        ):
            result = run("produce", *arguments, given=given)
            self.assertEqual(result.returncode, status, result.stderr)
            self.assertIn(message, result.stderr)
        self.assertEqual(read(topic, "%s\n"), "a\n")

    def test_groups_are_described_together_and_listed_with_their_lag(self):
        topic = self.topic(2)
        self.produce(f"{topic}:0", "a\nb\nc\n")
        self.produce(f"{topic}:1", "d\n")
        lags = {f"{topic}-한글": 3, f"{topic}-b": 1}
        for group, lag in lags.items():
            partitions = [{"partitionIndex": 0, "committedOffset": 4 - lag}, {"partitionIndex": 1, "committedOffset": 0}]
            body = {"groupId": group, "topics": [{"name": topic, "partitions": partitions}]}
            wait_until(lambda body=body: send("OffsetCommit", body).returncode == 0, "the commit")
        listed = objects(run("groups", "list", "--lag", "--format", "json"))[0]
        self.assertEqual({one["group"]: one["lag"] for one in listed if one["group"] in lags}, lags)
        for selection in (["--all"], lags):
            described = objects(run("groups", "describe", *selection, "--format", "json"))
            totals = {one["group"]: sum(part["lag"] for part in one["offsets"]) for one in described if one["group"] in lags}
            self.assertEqual(totals, lags)
        asked = {"groups": [{"groupId": f"{topic}-b", "topics": [{"name": topic, "partitionIndexes": [0]}]}]}
        self.assertIn('"committedOffset":3', send("OffsetFetch", asked).stdout)

    def test_an_unknown_topic_name_is_reported_where_an_id_is_sent(self):
        result = send("Fetch", {"topics": [{"topic": "no-such-topic", "partitions": [{}]}]})
        self.assertIn("no ID for topic no-such-topic", result.stderr)
        self.assertNotIn("omitted", result.stderr)

    def test_a_missing_partition_is_named_by_its_topic_where_an_id_is_sent(self):
        topic = self.topic()
        result = run("send", "Fetch", "--body", json.dumps({"topics": [{"topic": topic, "partitions": [{"partition": 9}]}]}))
        self.assertIn(f"leader of {topic}-9 is unknown", result.stdout)


if __name__ == "__main__":
    unittest.main()
