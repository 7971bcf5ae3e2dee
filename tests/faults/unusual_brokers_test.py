#!/usr/bin/env python3
"""bscope against clusters that fail, hide things or differ from Apache Kafka."""

import json
import time
import unittest

import logs
from bscope import Follower, bscope, objects, wait_until
from fake_cluster import OFFSETS, FakeCluster, Partition

TWO_MEMBERS = {"a": [0], "b": [1]}


class WithCluster(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(FakeCluster(brokers=3))
        self.at = ["-b", self.cluster.address]

    def run_json(self, *arguments, status=0):
        result = bscope(*self.at, *arguments, "--format", "json")
        self.assertEqual(result.returncode, status, result.stderr)
        return objects(result)


class HiddenOffsetsTopic(unittest.TestCase):
    def test_brokers_that_hang_do_not_delay_a_look_up(self):
        for coordinator in (2, 18, 35):
            with self.subTest(coordinator), FakeCluster(brokers=36) as cluster:
                cluster.hidden.add(OFFSETS)
                cluster.groups["g"] = (coordinator, {})
                cluster.frozen.update(set(cluster.servers) - {1, coordinator})
                result = bscope("-b", cluster.address, "--timeout", "10m", "send", "OffsetFetch", "--body", '{"groupId":"g"}')
                self.assertEqual((result.returncode, cluster.count("OffsetFetch", coordinator)), (0, 1), result.stderr)


class Diagnosis(WithCluster):
    def test_a_broker_that_advertises_the_port_of_its_controller(self):
        served = self.cluster.ApiVersions
        controller = {"apiKeys": [{"apiKey": key, "minVersion": 0, "maxVersion": 0} for key in (18, 55)]}
        self.cluster.ApiVersions = lambda request: controller if request.node == 2 else served(request)
        (found,) = self.run_json("diagnose", status=3)
        self.assertEqual((found["cause"], found["steps"][-1]["step"]), ("CONTROLLER_LISTENER", "brokers"))
        self.assertIn("advertised.listeners", found["next"])


class Following(WithCluster):
    def setUp(self):
        super().setUp()
        self.partition = Partition(leader=2, batches=[logs.batch(0), logs.batch(1)])
        self.cluster.topics["t"] = [self.partition]

    def append(self, value=b"v"):
        self.partition.batches.append(logs.batch(len(self.partition.batches), value=value, epoch=self.partition.epoch))

    def expect_offsets(self, follower, offsets):
        follower.wait_until(lambda: len(follower.objects) >= len(offsets), f"offsets {offsets}", 30)
        self.assertEqual([record["offset"] for record in follower.objects], offsets)

    def test_a_leader_that_hangs_is_left_before_the_timeout(self):
        for topic in ("t", "t:0"):
            self.partition.leader, self.partition.batches = 1, [logs.batch(0)]
            self.cluster.frozen.clear()
            with self.subTest(topic), Follower(*self.at, "--timeout", "10m", "fetch", topic, "--follow") as follower:
                self.expect_offsets(follower, [0])
                self.cluster.frozen.add(1)
                self.partition.leader, self.partition.epoch = 3, self.partition.epoch + 1
                self.append()
                self.expect_offsets(follower, [0, 1])

    def test_a_partition_that_is_offline_beyond_the_timeout_is_waited_for(self):
        with Follower(*self.at, "--timeout", "3s", "fetch", "t", "--follow") as follower:
            self.expect_offsets(follower, [0, 1])
            self.partition.leader, self.partition.epoch = -1, 1
            follower.wait_for_message("no leader (retrying)")
            self.partition.leader, self.partition.epoch = 3, 2
            self.append()
            self.expect_offsets(follower, [0, 1, 2])
        self.assertEqual(follower.process.returncode, 0)

    def test_truncation_is_reported_and_the_new_records_are_read(self):
        with Follower(*self.at, "fetch", "t", "--follow") as follower:
            self.expect_offsets(follower, [0, 1])
            self.cluster.topics["t"] = [Partition(3, 1, [logs.batch(0), logs.batch(1, epoch=1), logs.batch(2, epoch=1)])]
            self.expect_offsets(follower, [0, 1, 1, 2])
            follower.wait_for_message("t-0: the log was truncated from offset 2 to 1")

    def test_records_that_retention_removes_during_a_fetch_give_status_1(self):
        fetched, listed = self.cluster.fetched, self.cluster.ListOffsets

        def list_offsets(request):
            response = listed(request)
            partition = response["topics"][0]["partitions"][0]
            partition["offset"] = max(partition["offset"], min(self.cluster.count("Fetch"), 1))
            return response

        self.cluster.ListOffsets = list_offsets
        self.cluster.fetched = lambda request, topic, wanted: (
            fetched(request, topic, wanted) if wanted["fetchOffset"] > 0 else {"partitionIndex": 0, "errorCode": 1}
        )
        self.assertEqual([record["offset"] for record in self.run_json("fetch", "t", status=1)], [1])

    def test_a_broker_without_isolation_levels_is_read_by_default(self):
        self.cluster.apis["Fetch"] = (1, 0, 3)
        self.cluster.fetched = lambda request, topic, wanted, fetched=self.cluster.fetched: fetched(
            request, topic, wanted | {"currentLeaderEpoch": 0}
        )
        self.assertEqual(len(self.run_json("fetch", "t")), 2)

    def redirect(self, replica):
        fetched = self.cluster.fetched
        self.cluster.fetched = lambda request, topic, wanted: (
            {"partitionIndex": 0, "preferredReadReplica": replica} if request.node == 2 else fetched(request, topic, wanted)
        )

    def test_the_preferred_replica_is_read(self):
        self.redirect(3)
        self.assertEqual(len(self.run_json("--timeout", "5s", "fetch", "t")), 2)
        self.assertEqual((self.cluster.count("Fetch", 2), self.cluster.count("Fetch", 3)), (1, 1))

    def test_a_preferred_replica_that_does_not_exist_is_no_busy_loop(self):
        self.redirect(9)
        result = bscope(*self.at, "--timeout", "2s", "fetch", "t")
        self.assertIn("preferredReadReplica 9", result.stderr)
        self.assertLess(self.cluster.count("Fetch"), 30)

    def test_throttling_is_named(self):
        self.cluster.Fetch = lambda request: {"throttleTimeMs": 60_000}
        result = bscope(*self.at, "--timeout", "3s", "fetch", "t")
        self.assertEqual((result.returncode, self.cluster.count("Fetch")), (1, 1))
        self.assertIn("throttles this client", result.stderr)
        with Follower(*self.at, "--timeout", "3s", "fetch", "t", "--follow") as follower:
            follower.wait_for_message("throttleTimeMs 60000")

    def test_a_version_that_does_not_decode_is_left(self):
        broken = {"Metadata": 12, "Fetch": 12, "ListOffsets": 5}
        self.cluster.trailer = lambda request: b"\0" if request.version >= broken.get(request.api, 99) else b""
        result = bscope(*self.at, "--timeout", "5s", "fetch", "t", "--format", "json")
        self.assertEqual((result.returncode, len(objects(result))), (0, 2), result.stderr)
        for fallback in ("Metadata v11 instead of v13", "Fetch v11 instead of v12", "ListOffsets v4 instead of v5"):
            self.assertIn(fallback, result.stderr)
        self.assertEqual(self.run_json("send", "Metadata", status=1)[0]["api"]["version"], 13)


class FailedRequests(WithCluster):
    def test_refused_metadata_is_no_empty_cluster(self):
        self.cluster.Metadata = lambda request: {"errorCode": 129}
        for arguments in (["fetch", "t"], ["offsets"], ["groups", "list"], ["groups", "describe", "g"]):
            with self.subTest(arguments):
                result = bscope(*self.at, "--timeout", "2s", *arguments)
                self.assertIn(result.returncode, (1, 3))
                self.assertIn("REBOOTSTRAP_REQUIRED", result.stderr.splitlines()[-1])
                self.assertEqual(result.stdout, "")

    def test_refused_lists_are_not_no_groups(self):
        self.cluster.ListGroups = lambda request: {"errorCode": 31}
        result = bscope(*self.at, "--timeout", "10m", "groups", "list")
        self.assertEqual((result.returncode, result.stdout), (3, ""))
        self.assertIn("CLUSTER_AUTHORIZATION_FAILED", result.stderr)

    def test_groups_of_offline_partitions_are_missed_aloud(self):
        self.cluster.topics[OFFSETS] = [Partition(1), Partition(-1)]
        result = bscope(*self.at, "groups", "list")
        self.assertEqual((result.returncode, result.stdout), (3, ""))
        self.assertIn("1 of the 2 partitions of __consumer_offsets have no leader", result.stderr)


class DeadBrokers(WithCluster):
    def setUp(self):
        super().setUp()
        self.cluster.topics[OFFSETS] = [Partition(1), Partition(2)]
        self.cluster.groups = {"g": (1, TWO_MEMBERS), "h": (2, TWO_MEMBERS)}

    def test_one_that_coordinates_nothing_is_not_waited_for(self):
        self.cluster.kill(3)
        self.assertEqual([group["group"] for group in self.run_json("groups", "list")[0]], ["g", "h"])

    def test_describe_needs_the_coordinator_alone(self):
        self.cluster.kill(2)
        self.cluster.frozen.add(3)
        self.assertEqual(len(self.run_json("groups", "describe", "g")[0]["members"]), 2)

    def test_a_bootstrap_address_that_hangs_is_tried_last(self):
        self.cluster.frozen.add(3)
        self.at = ["-b", f"127.0.0.1:{self.cluster.port(3)},{self.cluster.address}", "--timeout", "1h"]
        self.assertEqual(len(self.run_json("groups", "describe", "g")[0]["members"]), 2)

    def test_lag_is_read_again_from_the_successor_of_a_leader_that_hangs(self):
        self.cluster.topics["t"] = [Partition(3, batches=[logs.batch(0)])] * 2
        self.cluster.frozen.add(3)
        with Follower(*self.at, "--timeout", "1h", "groups", "describe", "g") as describing:
            describing.wait_until(lambda: self.cluster.count("OffsetFetch") > 1, "the commits again")
            self.cluster.topics["t"][0].leader = 2
            describing.process.wait()
        self.assertEqual(describing.process.returncode, 0, describing.messages)
        self.assertEqual(describing.objects[0]["offsets"][0]["lag"], 1)

    def test_a_missing_log_end_is_a_failure(self):
        self.cluster.topics["t"] = [Partition(3)] * 2
        self.cluster.kill(3)
        result = bscope(*self.at, "groups", "describe", "g")
        self.assertEqual(result.returncode, 3)
        self.assertIn("log end offsets are missing: cannot connect", result.stderr)

    def test_a_listed_group_that_its_coordinator_does_not_know_stays_in_the_list(self):
        self.cluster.described = lambda node, group: {"groupId": group, "errorCode": 69}
        result = bscope(*self.at, "groups", "list")
        self.assertNotIn("no groups", result.stdout)
        self.assertIn("group h: listed by broker 2 but unknown to its coordinator", result.stderr)

    def fail_over(self):
        self.cluster.groups["h"] = (3, {"a": [0, 1]})
        self.cluster.topics[OFFSETS][1] = Partition(3, 1)
        self.cluster.fenced.add(2)

    def test_list_has_the_groups_that_others_took_over(self):
        self.cluster.kill(2)
        with Follower(*self.at, "groups", "list") as listing:
            listing.wait_until(lambda: self.cluster.count("ListGroups", 3) > 0, "a list")
            self.fail_over()
            listing.process.wait()
        self.assertEqual(listing.process.returncode, 0, listing.messages)
        self.assertEqual([(group["group"], group["coordinator"]) for group in listing.objects[0]], [("g", 1), ("h", 3)])

    def test_a_watch_leaves_a_coordinator_that_hangs_and_reports_the_whole_gap(self):
        with Follower(*self.at, "--timeout", "10m", "groups", "watch", "h", "--source", "describe") as watch:
            events = lambda name: [event for event in watch.objects if event["event"] == name]  # noqa: E731
            watch.wait_for_message("2 members")
            self.cluster.frozen.add(2)
            watch.wait_until(lambda: events("blind"), "the gap", 30)
            self.fail_over()
            watch.wait_until(lambda: events("memberLeft"), "the new coordinator", 30)
        began, ended = events("blind")[:2]
        self.assertEqual((began["from"], began["to"]), (ended["from"], None))
        self.assertIn("is not responding", began["why"])
        self.assertEqual([(event["from"], event["to"]) for event in events("coordinatorChanged")], [(2, 3)])


class NoOffsetsTopic(WithCluster):
    """As franz-go's kfake."""

    def setUp(self):
        super().setUp()
        self.cluster.groups = {"g": (2, TWO_MEMBERS)}

    def test_a_group_is_described(self):
        self.cluster.topics["t"] = [Partition(2), Partition(2)]
        self.cluster.fenced = set(self.cluster.servers) - {self.cluster.groups["g"][0]}  # its list is the last response
        result = bscope(*self.at, "groups", "describe", "g", "--format", "json")
        self.assertEqual((result.returncode, result.stderr, len(json.loads(result.stdout)["members"])), (0, "", 2))

    def test_a_watch_invents_nothing(self):
        with Follower(*self.at, "groups", "watch", "g") as watch:
            watch.wait_until(lambda: self.cluster.count("DescribeGroups") > 2, "three responses")
        others = {(event["event"], event["source"]) for event in watch.objects if event["event"] != "state"}
        self.assertLessEqual(others, {("blind", "offsets")})

    def test_read_only_mode_routes_to_the_coordinator(self):
        sent = self.run_json("--read-only", "send", "OffsetFetch", "--body", '{"groupId":"g","topics":null}')
        self.assertEqual(sent[0]["broker"]["id"], 2)

    def test_a_hidden_topic_is_not_said_to_be_missing(self):
        self.cluster.hidden.add(OFFSETS)
        result = bscope(*self.at, "--read-only", "send", "FindCoordinator", "--body", '{"key":"nobody"}')
        self.assertEqual((result.returncode, self.cluster.count("FindCoordinator")), (2, 0))
        self.assertIn("unless it exists (this user is not authorised to describe it)", result.stderr)


class WithoutHistory(WithCluster):
    def setUp(self):
        super().setUp()
        self.cluster.groups = {"g": (1, TWO_MEMBERS)}
        self.cluster.topics["t"] = [Partition(), Partition(2)]

    def test_groups_without_an_offsets_topic_show_that_it_is_hidden(self):
        (finding,) = self.run_json("findings", "--for", "2s", status=1)
        self.assertIn("hides __consumer_offsets", finding["message"])
        result = bscope(*self.at, "offsets", "--answers")
        self.assertEqual((result.returncode, "hides __consumer_offsets" in result.stderr), (1, True))

    def test_a_denied_topic_is_asked_for_ever_less_and_hides_no_members(self):
        self.cluster.hidden.add(OFFSETS)
        result = bscope(*self.at, "groups", "watch", "g", "--report", "--for", "6s")
        self.assertIn("source offsets: TOPIC_AUTHORIZATION_FAILED", result.stdout)
        self.assertNotIn("all others", result.stdout)
        self.assertLessEqual(sum(OFFSETS in str(request.body) for request in self.cluster.requests), 4)

    def test_all_leaders_are_asked_at_once(self):
        honest = self.cluster.ListOffsets

        def after_the_other(request):
            wait_until(lambda: self.cluster.count("ListOffsets", 3 - request.node), "the other leader's request")
            return honest(request)

        self.cluster.ListOffsets = after_the_other
        self.assertEqual(self.run_json("groups", "list", "--lag")[0][0]["verdict"], "ok")

    def test_a_leader_that_only_we_cannot_reach_is_our_gap(self):
        self.cluster.kill(2)
        codes = {finding["code"] for finding in self.run_json("findings", "--group", "g", "--for", "2s", status=1)}
        self.assertEqual(codes, {"NOT_OBSERVED"})


class OffsetsRecords(WithCluster):
    def setUp(self):
        super().setUp()
        self.cluster.groups = {"g": (1, TWO_MEMBERS)}
        self.records = Partition()
        # "g" hashes to partition 3.
        self.cluster.topics = {OFFSETS: [Partition(), self.records, Partition(), Partition(2)], "t": [Partition()]}
        self.write(*logs.offset_commit("g", "t"))

    def write(self, key, value):
        self.records.batches.append(logs.batch(len(self.records.batches), key, value, timestamp=int(time.time() * 1000)))

    def test_a_group_is_found_in_another_partition_than_its_hash(self):
        self.assertEqual([record["partition"] for record in self.run_json("offsets", "--group", "g")], [1])
        self.assertEqual(len(self.run_json("offsets", "--group", "g", "--state")), 1)
        self.assertIn(self.run_json("groups", "describe", "g")[0]["offsetsPartition"], (1, None))
        with Follower(*self.at, "groups", "watch", "g", "--since", "1h") as watch:
            commits = lambda: [event for event in watch.objects if event["event"] == "committed"]  # noqa: E731
            watch.wait_until(commits, "the past", 30)
            self.write(*logs.offset_commit("g", "t", 6))
            watch.wait_until(lambda: len(commits()) == 2, "a live commit", 30)
        self.assertNotIn("coordinatorChanged", [event["event"] for event in watch.objects])

    def test_a_live_watch_reads_all_partitions_until_it_has_found_the_group(self):
        with Follower(*self.at, "groups", "watch", "g") as watch:
            commits = lambda: [event for event in watch.objects if event["event"] == "committed"]  # noqa: E731
            watch.wait_until(lambda: self.cluster.count("Fetch", 1), "a fetch", 30)
            for count in (1, 2, 3):
                self.write(*logs.offset_commit("g", "t", count))
                watch.wait_until(lambda count=count: len(commits()) == count, "a commit", 30)
        last = [request for request in self.cluster.requests if request.api == "Fetch" and request.node == 1][-1]
        self.assertEqual([one["partition"] for one in last.body["topics"][0]["partitions"]], [1])

    def test_offsets_of_hidden_topics_are_not_of_deleted_ones(self):
        self.cluster.hidden.add("secret")
        self.write(*logs.offset_commit("g", "secret"))
        self.write(*logs.offset_commit("g", "deleted"))
        result = bscope(*self.at, "offsets", "--answers", "--format", "json")
        self.assertEqual([row["topic"] for row in objects(result) if row["answer"] == "offsetOfMissingTopic"], ["deleted"])
        self.assertIn("cannot determine whether topic secret exists: TOPIC_AUTHORIZATION_FAILED", result.stderr)


class OtherImplementations(WithCluster):
    def test_an_end_offset_that_fetch_contradicts_drops_no_record(self):
        self.cluster.topics["t"] = [Partition(batches=[logs.batch(offset) for offset in range(12)])]
        honest = self.cluster.ListOffsets
        self.cluster.ListOffsets = lambda request: json.loads(json.dumps(honest(request)).replace("12", "1"))
        result = bscope(*self.at, "fetch", "t", "--format", "json")
        self.assertEqual(([one["offset"] for one in objects(result)], result.returncode), (list(range(12)), 1))
        self.assertIn("Fetch gives the end offset 12, and a later ListOffsets gives 1", result.stderr)

    def test_a_log_that_grows_is_no_contradiction(self):
        batches = [logs.batch(0)]
        self.cluster.topics["t"] = [Partition(batches=batches)]
        fetch = self.cluster.Fetch
        self.cluster.Fetch = lambda request: batches.append(logs.batch(len(batches))) or fetch(request)
        self.assertEqual([one["offset"] for one in self.run_json("fetch", "t")], [0])

    def test_groups_that_cannot_be_described_are_not_healthy(self):
        self.cluster.topics = {OFFSETS: [Partition()], "t": [Partition()]}
        self.cluster.groups["g"] = (1, TWO_MEMBERS)
        respond = self.cluster.respond
        self.cluster.respond = lambda node, frame: respond(node, frame)[: 20 if frame[5] == 15 else None]
        for cause in ("malformed response", "does not support DescribeGroups"):
            (finding,) = self.run_json("findings", status=1)
            self.assertEqual(finding["code"], "NOT_OBSERVED")
            self.assertIn(cause, finding["message"])
            self.cluster.apis.pop("DescribeGroups", None)

    def test_the_gap_before_the_first_group_ends_once(self):
        self.cluster.apis["ListGroups"] = (16, 0, 5)
        listed = self.cluster.ListGroups
        self.cluster.ListGroups = lambda r: {"groups": [one | {"groupType": "classic"} for one in listed(r)["groups"]]}
        with Follower(*self.at, "groups", "watch", "g") as watch:
            watch.wait_until(lambda: watch.objects, "the gap")
            self.cluster.groups["g"] = (1, TWO_MEMBERS)
            watch.wait_until(lambda: "'b'" in str(watch.objects), "the members")
        self.assertEqual(sum("no broker lists a group" in str(one) for one in watch.objects), 2, watch.objects)

    def test_check_stops_at_the_request_that_ends_the_broker(self):
        def crash(request):
            self.cluster.kill(request.node)
            raise OSError

        self.cluster.ListGroups = crash
        result = bscope(*self.at, "check", "Metadata", "ListGroups", "ApiVersions")
        rows = [line.split()[:3] for line in result.stdout.splitlines()]
        self.assertEqual((rows, result.returncode), ([["ok", "Metadata", "v4-13"], ["BAD", "ListGroups", "v0"]], 1))
        self.assertIn("stopped responding after ListGroups v0; the remaining 8 versions were not run", result.stderr)


class ZooKeeperBrokers(WithCluster):
    def test_check_expects_their_refusals(self):
        self.cluster.topics = {OFFSETS: [Partition()], "t": [Partition()]}
        for key, api in enumerate(("LeaderAndIsr", "StopReplica", "UpdateMetadata"), 4):
            self.cluster.apis[api] = (key, 0, 1)
            setattr(self.cluster, api, lambda request: {"errorCode": 11})
        self.cluster.apis["OffsetFetch"] = (9, 0, 0)
        self.cluster.OffsetFetch = lambda request: {"topics": [{"name": "t", "partitions": [{"errorCode": 3}]}]}
        self.assertEqual(len(self.run_json("check", "--yes", "LeaderAndIsr", "StopReplica", "UpdateMetadata", "OffsetFetch")), 7)

    def test_a_bad_line_says_what_was_expected(self):
        self.cluster.ListGroups = lambda request: {"errorCode": 42}
        self.assertIn("at errorCode; expected: answered", bscope(*self.at, "check", "ListGroups").stdout.splitlines()[0])


if __name__ == "__main__":
    unittest.main()
