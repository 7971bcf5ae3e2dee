#!/usr/bin/env python3
"""Scripted clusters whose advertised addresses lead elsewhere or nowhere."""

import json
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import Follower, Proxy, bscope, command, diagnose, objects
from fake_cluster import OFFSETS, FakeCluster, Partition
from forwarders import PortForward, Socks5

# Far beyond the time that bscope() allows: a command that waits for it fails the test.
NO_TIMEOUT = ("--timeout", "1h")
CHECKS = {"ApiVersions", "Metadata"}


class Cluster(FakeCluster):
    def __init__(self, cluster_id, brokers=1):
        super().__init__(brokers)
        self.id, self.offsets_factor = cluster_id, 1
        self.advertised = {}  # node: (host, port)
        self.apis |= {"ApiVersions": (18, 0, 5), "Metadata": (3, 0, 13), "DescribeConfigs": (32, 1, 4)}
        self.apis |= {"Produce": (0, 3, 9), "InitProducerId": (22, 0, 4)}
        self.topics = {"t": [Partition(leader=brokers)], OFFSETS: [Partition(leader=brokers)]}
        self.groups = {"g": (brokers, {})}

    def at(self, node):
        return ("127.0.0.1", self.port(node))

    def advertise(self, entry):
        return entry | dict(zip(("host", "port"), self.advertised.get(entry["nodeId"], ()), strict=False))

    def used(self):
        return {request.api for request in self.requests} - CHECKS

    def ApiVersions(self, request):
        ids = (request.body.get("clusterId"), request.body.get("nodeId", -1))
        return super().ApiVersions(request) if ids in ((None, -1), (self.id, request.node)) else {"errorCode": 129}

    def Metadata(self, request):
        body = super().Metadata(request)
        return body | {"clusterId": self.id, "brokers": list(map(self.advertise, body["brokers"]))}

    def FindCoordinator(self, request):
        return self.advertise(super().FindCoordinator(request))

    def InitProducerId(self, request):
        return {"producerId": 1}

    def Produce(self, request):
        return {"responses": [{"name": "t", "partitionResponses": [{"index": 0}]}]}

    def DescribeConfigs(self, request):
        resource = {key: request.body["resources"][0][key] for key in ("resourceType", "resourceName")}
        configs = [{"name": "offsets.topic.replication.factor", "value": str(self.offsets_factor)}]
        return {"results": [resource | {"configs": configs}]}


class Addresses(unittest.TestCase):
    def cluster(self, *arguments):
        return self.enterContext(Cluster(*arguments))

    def closed_address(self):
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        return reserved.getsockname()

    def expect(self, status, result, *texts):
        self.assertEqual(result.returncode, status, (result.args, result.stderr))
        for text in texts:
            self.assertIn(text, result.stderr, result.args)

    def test_one_broker_of_several_in_another_cluster_ends_each_command(self):
        remote, local = self.cluster("remote-id", 2), self.cluster("local-id")
        remote.advertised[2] = local.at(1)
        commands = "topics,fetch t,fetch t --follow,groups list,groups describe g,groups watch,offsets,versions"
        for words in (*commands.split(","), "send ListGroups --target 2", "send ListGroups --target 2 --no-negotiation"):
            self.expect(3, bscope("-b", remote.address, *NO_TIMEOUT, *words.split()), "remote-id", "local-id")
        self.assertEqual(local.used(), set())

    def test_another_broker_is_refused_with_both_ids(self):
        cluster = self.cluster("id", 3)
        mapping = ("--resolve", f"*:{cluster.port(2)}=*:{cluster.port(3)}")
        self.expect(3, bscope("-b", cluster.address, *mapping, "send", "ListGroups", "--target", 2), "Broker 2", "broker 3")
        self.assertEqual(diagnose("-b", cluster.address, *mapping)["cause"], "BROKER_MISMATCH")
        with Proxy("-b", cluster.address, *mapping) as proxy:
            self.expect(3, bscope("-b", proxy.address, "send", "ListGroups", "--target", 2))
            proxy.wait_for_message("leads to broker 3")
        self.assertEqual(cluster.used(), set())

    def test_a_bootstrap_connection_is_not_taken_for_the_broker_that_advertises_its_address(self):
        cluster = self.cluster("id", 2)
        cluster.advertised = {1: cluster.at(2), 2: cluster.at(1)}
        self.expect(3, bscope("-b", cluster.address, "send", "ListGroups", "--target", 2), "Broker 2", "broker 1")
        self.assertEqual(cluster.used(), set())

    def test_a_reconnect_is_verified(self):
        remote, local = self.cluster("remote-id"), self.cluster("local-id")
        forward = self.enterContext(PortForward(remote.port(1)))
        remote.advertised[1] = forward.server_address
        with Follower("-b", forward.address, "fetch", "t", "--follow") as fetch, Proxy("-b", forward.address) as proxy:
            fetch.wait_until(lambda: remote.count("Fetch"), "a fetch")
            self.expect(0, bscope("-b", proxy.address, "send", "ListGroups"))
            forward.switch_to(local.port(1))
            self.assertEqual(fetch.process.wait(120), 3)
            self.expect(3, bscope("-b", proxy.address, "send", "ListGroups"))
            proxy.wait_for_message("now leads to cluster local-id")
        self.assertIn("now leads to cluster local-id", "".join(fetch.messages))
        self.assertEqual(local.used(), set())

    def test_the_proxy_finds_the_cluster_id_for_clients_that_never_ask_for_it(self):
        remote, local = self.cluster("remote-id"), self.cluster("local-id")
        remote.advertised[1] = local.at(1)
        for api in ("Metadata", "FindCoordinator"):
            with Proxy("-b", remote.address, awaits_cluster=False) as proxy:
                send = ("--no-negotiation", "--yes", "--format", "json", "send", "--version", 1)
                response = objects(bscope("-b", proxy.address, *send, api))[0]["response"]
                self.expect(3, bscope("-b", f"127.0.0.1:{response.get('brokers', [response])[0]['port']}", *send, "ListGroups"))
                proxy.wait_for_message("leads to cluster local-id")
        self.assertEqual(local.used(), set())

    def test_brokers_without_a_cluster_id_work(self):
        for ids in ((None, "id"), ("id", None)):
            first, second = map(self.cluster, ids)
            first.advertised[1] = second.at(1)
            self.expect(0, bscope("-b", first.address, "send", "ListGroups", "--target", 1))
            self.assertEqual(second.used(), {"ListGroups"})

    def test_a_gateway_works_with_a_warning(self):
        cluster = self.cluster("id", 3)
        cluster.advertised = dict.fromkeys((1, 2, 3), cluster.at(2))
        self.expect(0, bscope("-b", cluster.address, "send", "ListGroups", "--target", 3))
        diagnosis = diagnose("-b", cluster.address)
        self.assertEqual((diagnosis["status"], diagnosis["warnings"][0]["code"]), (0, "SHARED_ADVERTISED_ADDRESS"))
        self.assertIn("1, 2, 3", diagnosis["warnings"][0]["message"])

    def test_an_offsets_topic_that_cannot_be_created_gets_a_warning(self):
        cluster = self.cluster("id")
        for factor, topics, hidden, newest, codes in (
            (3, {}, set(), 13, ["OFFSETS_TOPIC_CANNOT_BE_CREATED"]),
            (3, {}, set(), 2, ["OFFSETS_TOPIC_CANNOT_BE_CREATED"]),
            (1, {}, set(), 13, []),
            (3, cluster.topics, set(), 13, []),
            (3, cluster.topics, {OFFSETS}, 13, []),
        ):
            cluster.offsets_factor, cluster.topics, cluster.hidden = factor, topics, hidden
            cluster.apis["Metadata"] = (3, 0, newest)
            self.assertEqual([warning["code"] for warning in diagnose("-b", cluster.address)["warnings"]], codes)
        self.assertFalse([one for one in cluster.requests if one.api == "Metadata" and one.version < 4 and one.body["topics"]])

    def test_unreachable_addresses_are_explained_without_waiting(self):
        for brokers in (1, 3):
            cluster = self.cluster("id", brokers)
            cluster.advertised = {node: self.closed_address() for node in cluster.servers}
            for words in ("topics", "fetch t", "groups list", "groups describe g", "groups watch", "offsets"):
                result = bscope("-b", cluster.address, *NO_TIMEOUT, *words.split())
                self.expect(3, result, f"{cluster.address} is reachable, but broker", "advertised.listeners", "--resolve")
            producer = self.producer(cluster.address)
            self.assertIn("advertised.listeners", producer.communicate("a\n", 120)[1])
            self.assertEqual(producer.returncode, 3)

    def offered_mappings(self, *addresses):
        """What diagnose offers; it must then pass with them."""
        found = diagnose("-b", ",".join(addresses))
        self.assertEqual(found["cause"], "ADVERTISED_LISTENER_UNREACHABLE")
        mappings = found["by_name"]["brokers"]["details"].get("mappings", [])
        for mapping in mappings:
            self.assertIn(mapping, found["next"])
        if mappings:
            self.assertTrue(diagnose("-b", addresses[0], *(f"--resolve={mapping}" for mapping in mappings))["ok"])
        return mappings

    def test_one_mapping_is_offered_for_ports_that_the_bootstrap_host_publishes(self):
        cluster = self.cluster("id", 3)
        cluster.advertised = {node: ("127.0.0.2", cluster.port(node)) for node in cluster.servers}
        self.assertEqual(self.offered_mappings(cluster.address), ["127.0.0.2:*=127.0.0.1:*"])

    def test_brokers_are_found_among_the_bootstrap_addresses_by_their_ids(self):
        cluster = self.cluster("id", 3)
        cluster.advertised = {node: self.closed_address() for node in cluster.servers}
        addresses = {node: f"127.0.0.1:{cluster.port(node)}" for node in (3, 1, 2)}
        expected = [f"127.0.0.1:{cluster.advertised[node][1]}={address}" for node, address in addresses.items()]
        self.assertCountEqual(self.offered_mappings(*addresses.values()), expected)
        self.assertEqual(self.offered_mappings(addresses[1], addresses[2]), [])

    def test_no_mapping_is_offered_that_is_not_verified(self):
        cluster, other = self.cluster("id", 2), self.cluster("other-id", 2)
        for second in (other.port(2), cluster.port(1)):
            cluster.advertised = {1: ("127.0.0.2", cluster.port(1)), 2: ("127.0.0.3", second)}
            self.assertEqual(self.offered_mappings(cluster.address), [])
        self.assertEqual(other.used(), set())
        # Without ApiVersions v5, only DescribeConfigs could show a broker's id, and these brokers do not report it.
        cluster.apis["ApiVersions"] = (18, 0, 4)
        cluster.advertised[2] = ("127.0.0.3", cluster.port(2))
        self.assertEqual(self.offered_mappings(cluster.address), [])

    def producer(self, address):
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        arguments = command("-b", address, *NO_TIMEOUT, "produce", "t", "--yes", "--format", "json")
        process = subprocess.Popen(arguments, text=True, **pipes)
        self.addCleanup(process.kill)
        return process

    def test_a_producer_outlives_its_bootstrap_server(self):
        cluster = self.cluster("id", 2)
        forward = self.enterContext(PortForward(cluster.port(2)))
        cluster.advertised[2] = forward.server_address
        producer = self.producer(forward.address)
        print("a", file=producer.stdin, flush=True)
        self.assertIn("t", producer.stdout.readline())
        cluster.topics["t"][0].leader = 1
        forward.switch_to(self.closed_address()[1])
        producer.communicate("b\n", 120)
        self.assertEqual((producer.returncode, cluster.count("Produce", 1)), (0, 1))

    def test_one_unreachable_broker_is_explained_while_a_failover_is_awaited(self):
        cluster = self.cluster("id", 2)
        cluster.advertised[2] = self.closed_address()
        with Follower("-b", cluster.address, *NO_TIMEOUT, "fetch", "t") as fetch:
            fetch.wait_for_message("but broker 2 advertises")
            cluster.topics["t"][0].leader = 1
            self.assertEqual(fetch.process.wait(120), 0)

    def behind_socks(self, login=None):
        cluster = self.cluster("id")
        cluster.advertised[1] = ("broker.invalid", 9092)
        return cluster, self.enterContext(Socks5(dict.fromkeys(("bootstrap.invalid", "broker.invalid"), cluster.port(1)), login))

    def test_socks5_resolves_the_names(self):
        cluster, socks = self.behind_socks()
        options = ("-b", "bootstrap.invalid", "--socks5", socks.address)
        self.assertTrue(diagnose(*options)["ok"])
        with Proxy(*options) as proxy:
            self.expect(0, bscope("-b", proxy.address, "send", "ListGroups", "--target", 1))
        profiles = Path(self.enterContext(tempfile.TemporaryDirectory()), "profiles.json")
        profiles.write_text(json.dumps({"profiles": [{"name": "p", "bootstrap": "bootstrap.invalid", "socks5": socks.address}]}))
        self.expect(0, bscope("--profile", "p", "topics", environment={"BROKERSCOPE_PROFILES": str(profiles)}))
        self.assertEqual(cluster.used(), {"ListGroups", "ListOffsets"})
        self.expect(3, bscope("-b", "other.invalid", "--socks5", socks.address, "topics"), "other.invalid", "SOCKS5 proxy")

    def test_a_socks5_password_is_sent_but_never_printed(self):
        _, socks = self.behind_socks(("me", "made:up@\u20ac"))
        for status, login, address in (
            (0, "me:made:up@\u20ac@", socks.address),
            (3, "me:made-wrong@", socks.address),
            (3, "", socks.address),
            (2, "me:made-up@", "no-port"),
        ):
            result = bscope("-b", "bootstrap.invalid", *NO_TIMEOUT, "--socks5", login + address, "diagnose")
            self.expect(status, result)
            self.assertNotIn("made", result.stdout + result.stderr)


if __name__ == "__main__":
    unittest.main()
