#!/usr/bin/env python3
"""bscope follows three real brokers that are killed, frozen and restarted."""

import itertools
import json
import os
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import Follower, bscope, command, objects, wait_until
from real_kafka import KAFKA, Peer, kafka

NODES = (1, 2, 3)
FAILING_NODES = NODES[: int(os.environ.get("FAILING_NODES", len(NODES)))]
NAME = f"failover{len(FAILING_NODES)}"
SETTINGS = (
    "broker.session.timeout.ms=4000",
    "broker.heartbeat.interval.ms=500",
    "offsets.topic.num.partitions=3",
    "min.insync.replicas=2",
    "group.consumer.session.timeout.ms=300000",
    "group.consumer.max.session.timeout.ms=300000",
    "group.consumer.min.heartbeat.interval.ms=200",
    "group.consumer.heartbeat.interval.ms=300",
    "unclean.leader.election.interval.ms=1000",
)
# Clients leave a frozen broker soon, and no member is lost however slow the machine is.
QUICK = {"request.timeout.ms": "3000", "socket.connection.setup.timeout.ms": "1000", "metadata.max.age.ms": "1000"}
PATIENT = QUICK | {"max.block.ms": "120000", "delivery.timeout.ms": "120000"}
CLASSIC = QUICK | {"session.timeout.ms": "300000", "heartbeat.interval.ms": "300"}


class Cluster(unittest.TestCase):
    """The tests run in the order of their names: the first needs a cluster without internal topics."""

    @classmethod
    def setUpClass(cls):
        kafka("stop", "--name", NAME)
        cls.addClassCleanup(kafka, "stop", "--name", NAME)
        settings = [word for setting in SETTINGS for word in ("--set", setting)]
        cls.bootstrap = kafka("start", "--brokers", "3", "--name", NAME, "--port", "0", "--timeout", "240", *settings)[
            "bootstrap"
        ]
        cls.addresses = dict(zip(NODES, cls.bootstrap.split(","), strict=True))

    def send(self, api, body, *options, node=None):
        at = self.addresses[node] if node else self.bootstrap
        sent = objects(
            bscope("-b", at, "--timeout", "10s", *options, "send", api, "--body", json.dumps(body), "--format", "json")
        )
        return sent[0].get("response") or {} if sent else {}

    def topics(self, node=None):
        return {topic["name"]: topic for topic in self.send("Metadata", {"topics": None}, node=node).get("topics", [])}

    def partitions(self, node=None):
        return [partition for topic in self.topics(node).values() for partition in topic["partitions"]]

    def create(self, name, replicas, **configs):
        topic = {
            "name": name,
            "numPartitions": -1,
            "replicationFactor": -1,
            "assignments": [{"partitionIndex": i, "brokerIds": nodes} for i, nodes in enumerate(replicas)],
            "configs": [{"name": key.replace("_", "."), "value": value} for key, value in configs.items()],
        }
        self.send("CreateTopics", {"topics": [topic], "timeoutMs": 30_000}, "--yes")
        wait_until(lambda: all(name in self.topics(node) for node in NODES), f"topic {name}")

    def signal(self, node, number):
        os.kill(int(kafka("status", "--name", f"{NAME}-{node}")["pid"]), number)

    def kill(self, node):
        self.signal(node, signal.SIGKILL)
        status = [KAFKA, "status", "--name", f"{NAME}-{node}"]
        wait_until(lambda: subprocess.run(status, capture_output=True).returncode != 0, "the end of the process")

    def restart(self, node):
        kafka("start", "--name", f"{NAME}-{node}", "--timeout", "240")

    def wait_for_failover(self, lost):
        def is_done():
            partitions = self.partitions(lost % 3 + 1)
            return partitions and all(one["leaderId"] > 0 and lost not in one["isrNodes"] for one in partitions)

        wait_until(is_done, f"the failover from {lost}")

    def wait_for_health(self):
        def is_healthy(node):
            partitions = self.partitions(node)
            return partitions and all(len(one["isrNodes"]) == len(one["replicaNodes"]) for one in partitions)

        wait_until(lambda: all(map(is_healthy, NODES)), "all replicas")

    def balance(self):
        self.wait_for_health()
        self.send("ElectLeaders", {"topicPartitions": None, "timeoutMs": 30_000}, "--yes")

    def kcat(self, topic):
        reading = ["kcat", "-b", self.bootstrap, "-C", "-e", "-q", "-t", topic, "-f", "%p %o\n"]
        return sorted(tuple(map(int, line.split())) for line in subprocess.check_output(reading, text=True).splitlines())

    def test_1_read_only_mode_creates_no_topic(self):
        self.create("orders", [[1, 2, 3], [2, 3, 1], [3, 1, 2]])
        frame = lambda api: bscope("encode", api, "--version", "0", "--frame", "--format", "hex").stdout.strip()  # noqa: E731
        request = Path(self.enterContext(tempfile.TemporaryDirectory()), "two.request")
        request.write_text(f"raw: {frame('ApiVersions')}{frame('FindCoordinator')}\n")
        named = {"groups": [{"groupId": "s", "topics": [{"topicName": "orders", "partitions": [0]}]}]}
        for arguments, topic in (
            (["--no-negotiation", "send", "FindCoordinator"], "__consumer_offsets"),
            (["run", request], "__consumer_offsets"),
            (["send", "DescribeShareGroupOffsets", "--target", "1", "--body", json.dumps(named)], "__share_group_state"),
        ):
            with self.subTest(arguments):
                result = bscope("-b", self.bootstrap, "--read-only", *arguments)
                self.assertNotEqual(result.returncode, 0)
                self.assertIn(f"would create {topic}", result.stdout + result.stderr)
        self.assertEqual(list(self.topics()), ["orders"])

    def test_1_send_reports_what_one_broker_cannot_cover(self):
        def messages(api, body):
            return bscope("-b", self.bootstrap, "send", api, "--body", json.dumps(body)).stderr

        def fetch(*partitions):
            return messages("Fetch", {"topics": [{"topic": "orders", "partitions": [{"partition": n} for n in partitions]}]})

        self.assertIn("led by brokers 1, 3", fetch(0, 2))
        self.assertEqual(fetch(1), "")
        self.assertIn("ListGroups covers only the broker that receives it, one of 3", messages("ListGroups", {}))

    def test_2_nothing_is_lost_repeated_or_invented(self):
        members, producer = Peer(self.bootstrap), Peer(self.bootstrap)
        self.addCleanup(members.close)
        self.addCleanup(producer.close)
        joined = {"classic": [], "consumer": []}

        def join():
            for protocol, names in joined.items():
                names.append(f"{protocol}-{len(names)}")
                config = (CLASSIC if protocol == "classic" else QUICK) | {"enable.auto.commit": "true"}
                config |= {"auto.commit.interval.ms": "500"}
                members.do("joinGroup", client=names[-1], group=protocol, protocol=protocol, topics=["orders"], config=config)

        def is_stable(group):
            described = objects(bscope("-b", self.bootstrap, "groups", "describe", group, "--format", "json"))
            return described and described[0]["state"] == "Stable" and len(described[0]["members"]) == len(joined[group])

        join()
        wait_until(lambda: all(map(is_stable, joined)), "stable groups")
        at = ["-b", self.bootstrap]
        records = self.enterContext(Follower(*at, "fetch", "orders", "--follow"))
        offsets = self.enterContext(Follower(*at, "offsets", "--follow"))
        metadata = self.enterContext(Follower(*at, "offsets", "--topic", "__cluster_metadata", "--follow"))
        watch = self.enterContext(Follower(*at, "groups", "watch", *joined))
        events = lambda *names: [event for event in watch.objects if event["event"] in names]  # noqa: E731
        watch.wait_until(lambda: len({event["group"] for event in events("committed")}) == 2, "commits of both groups")

        # A record that a failover delays corrects what Describe showed first, so an event may be printed again as a correction.
        def rebalances():
            return {(event["group"], event["number"]): event["why"] for event in events("rebalanceEnded")}

        def produce(lost=None):
            # A new producer may pick a frozen bootstrap server again and again.
            config = PATIENT | {"bootstrap.servers": ",".join(self.addresses[node] for node in NODES if node != lost)}
            for partition in range(3):
                result = producer.do("produce", topic="orders", partition=partition, count=5, config=config)
                self.assertTrue(result["ok"], result)
            produced = 15 * next(rounds)
            records.wait_until(lambda: len(records.objects) >= produced, f"{produced} records")

        self.create("retried", [[1, 2, 3], [2, 3, 1], [3, 1, 2]])
        rounds = itertools.count(1)
        for node in FAILING_NODES:
            self.balance()
            produce()
            self.signal(node, signal.SIGSTOP)
            self.wait_for_failover(node)
            produce(node)
            join()
            count = 2 * (len(joined["classic"]) - 1)
            watch.wait_until(lambda count=count: len(rebalances()) >= count, "the rebalances of a join", 240)
            self.signal(node, signal.SIGCONT)
            self.balance()
            self.kill(node)
            # The cluster names the dead leader until its session ends.
            arguments = command(*at, "produce", f"retried:{node - 1}", "--yes", "--timeout", "60s")
            written = subprocess.run(arguments, input="a\n", capture_output=True, text=True)
            self.assertEqual(written.returncode, 0, written.stderr)
            self.wait_for_failover(node)
            produce(node)
            self.restart(node)
        self.wait_for_health()
        produce()

        self.assertEqual(self.kcat("retried"), [(node - 1, 0) for node in FAILING_NODES])
        members.close()
        for follower, topic in ((records, "orders"), (offsets, "__consumer_offsets")):
            read = lambda follower=follower: sorted((one["partition"], one["offset"]) for one in follower.objects)  # noqa: E731
            follower.wait_until(lambda read=read, topic=topic: len(read()) >= len(self.kcat(topic)), f"all of {topic}")
            self.assertEqual(read(), self.kcat(topic))
        self.create("last", [[1]])
        metadata.wait_until(
            lambda: any((one.get("value") or {}).get("name") == "last" for one in metadata.objects), "the last topic"
        )
        places = [one["offset"] for one in metadata.objects]
        self.assertEqual(places, sorted(set(places)))
        self.assertEqual(events("memberLeft", "violation", "groupDeleted"), [])
        joins = events("memberJoined")
        story = "\n".join(map(json.dumps, joins))
        self.assertEqual(len({event["member"] for event in joins}), 2 * len(FAILING_NODES), story)
        uncorrected = [event["member"] for event in joins if not event.get("correction")]
        self.assertEqual(len(uncorrected), len(set(uncorrected)), story)
        self.assertEqual(rebalances(), {(group, number): "joined" for group in joined for number in FAILING_NODES})

    def test_3_an_unclean_election_is_reported(self):
        self.create("unclean", [[1, 2]], unclean_leader_election_enable="true", min_insync_replicas="1")

        def produce(values, node):
            subprocess.run(["kcat", "-b", self.addresses[node], "-P", "-t", "unclean"], input=values, check=True)

        produce(b"a\nb\n", 1)
        with Follower("-b", self.addresses[3], "fetch", "unclean", "--follow") as follower:
            self.kill(2)
            self.wait_for_failover(2)
            produce(b"lost\nlost\n", 1)
            follower.wait_until(lambda: len(follower.objects) == 4, "the records of the first leader")
            self.kill(1)
            self.restart(2)
            follower.wait_for_message("the log was truncated from offset 4 to 2")
            produce(b"c\n", 2)
            follower.wait_until(lambda: len(follower.objects) == 5, "the record of the second leader")
        self.assertEqual([record["offset"] for record in follower.objects], [0, 1, 2, 3, 2])


if __name__ == "__main__":
    unittest.main()
