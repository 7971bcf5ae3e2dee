#!/usr/bin/env python3
"""Two real clusters, as with a port forward beside a local Kafka: the remote broker advertises the local one's address."""

import json
import socket
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import Proxy, bscope, command, diagnose, objects, wait_until
from real_kafka import kafka


def send(address, api, body, *options):
    return bscope("-b", address, "--yes", "--format", "json", "send", api, "--body", json.dumps(body), *options)


def metadata(address):
    return objects(send(address, "Metadata", {"topics": None}))[0]["response"]


def topics(address):
    return {topic["name"] for topic in metadata(address)["topics"]}


def pipe(text, *arguments):
    return subprocess.run(arguments, input=text, capture_output=True, text=True, timeout=120, check=False)


class TwoClusters(unittest.TestCase):
    @classmethod
    def start(cls, name, *options):
        cls.addClassCleanup(kafka, "stop", "--name", name)
        address = kafka("start", "--name", name, "--port", "0", "--groups-fast", "--timeout", "120", *options)["bootstrap"]
        topic = {"name": "orders", "numPartitions": 1, "replicationFactor": 1}
        send(address, "CreateTopics", {"topics": [topic], "timeoutMs": 60000}, "--target", "any")
        wait_until(lambda: bscope("-b", address, "--resolve", f"*:*={address}", "topics", "orders").returncode == 0, "the topic")
        return address

    @classmethod
    def setUpClass(cls):
        cls.local = cls.start("routing-local")
        cls.remote = cls.start("routing-remote", "--set", f"advertised.listeners=PLAINTEXT://{cls.local}")
        cls.ids = [metadata(address)["clusterId"] for address in (cls.remote, cls.local)]

    def tearDown(self):
        listed = objects(bscope("-b", self.local, "topics", "--format", "json"))[0]
        self.assertEqual([(topic["name"], topic["partitions"][0]["logEnd"]) for topic in listed], [("orders", 0)])

    def test_no_command_touches_the_other_cluster(self):
        self.assertEqual(diagnose("-b", self.remote)["cause"], "CLUSTER_MISMATCH")
        for words in (
            'send DeleteTopics --body {"topics":[{"name":"orders"}]}',
            'send DeleteTopics --body {"topics":[{"name":"orders"}]} --no-negotiation --target controller',
            "produce orders",
            "fetch orders",
            "groups list",
            "topics",
            "check ListOffsets DeleteTopics",
            "diagnose",
        ):
            result = pipe("a\n", *command("-b", self.remote, "--yes", "--timeout", "1h", *words.split()))
            self.assertEqual(result.returncode, 3, (words, result.stderr))
            for text in (*self.ids, f"--resolve {self.local}={self.remote}"):
                self.assertIn(text, result.stdout + result.stderr, words)

    def test_a_target_by_address_may_be_any_cluster(self):
        response = objects(send(self.remote, "Metadata", {}, "--target", self.local))[0]["response"]
        self.assertEqual(response["clusterId"], self.ids[1])

    def test_a_proxied_client_writes_only_once_the_address_is_mapped(self):
        with Proxy("-b", self.remote) as proxy:
            producer = ["kcat", "-b", proxy.address, "-P", "-t", "orders", "-m", "60"]
            with subprocess.Popen(producer, stdin=subprocess.PIPE, stderr=subprocess.DEVNULL) as kcat:
                kcat.stdin.write(b"refused\n")
                kcat.stdin.close()
                try:
                    proxy.wait_for_message(f"leads to cluster {self.ids[1]}")
                finally:
                    kcat.kill()
        mapped = ("-b", self.remote, "--resolve", f"*:*={self.remote}")
        with Proxy(*mapped) as proxy:
            self.assertEqual(pipe("mapped\n", "kcat", "-b", proxy.address, "-P", "-t", "orders", "-m", "60").returncode, 0)
        self.assertEqual(bscope(*mapped, "fetch", "orders", "--print", "%s").stdout, "mapped")

    def test_the_read_only_proxy_creates_no_internal_topic(self):
        topic_id = metadata(self.local)["topics"][0]["topicId"]
        with Proxy("-b", self.local, "--read-only") as proxy:
            for key_type, key, code in ((0, "g", 30), (1, "t", 53), (2, f"g:{topic_id}:0", 30)):
                body = {"keyType": key_type, "coordinatorKeys": [key]}
                self.assertEqual(objects(send(proxy.address, "FindCoordinator", body))[0]["errors"][0]["code"], code)
                self.assertEqual(send(self.local, "FindCoordinator", body, "--read-only").returncode, 2)

    def test_the_read_only_proxy_serves_old_metadata_versions(self):
        with Proxy("-b", self.local, "--read-only") as proxy:
            for version in range(5):
                result = send(proxy.address, "Metadata", {"topics": [{"name": "orders"}, {"name": "new"}]}, "--version", version)
                entries = objects(result)[0]["response"]["topics"]
                listed = {one["name"]: (one["errorCode"], len(one["partitions"])) for one in entries}
                self.assertEqual(listed, {"orders": (0, 1), "new": (3, 0)})
        self.assertEqual(topics(self.local), {"orders"})

    def test_a_token_without_a_handshake_is_not_recorded(self):
        recording = Path(self.enterContext(tempfile.TemporaryDirectory()), "run.bsrec")
        plain, bearer = b"\0a\0MADE-UP-PASSWORD", b"n,,\1auth=Bearer MADE-UP\1\1"
        streams = (struct.pack(">i", len(plain)) + plain, struct.pack(">i", len(bearer)) + bearer, bearer)
        with Proxy("-b", self.local, "--sasl-passthrough", "--record", recording) as proxy:
            for stream in streams:
                client = self.enterContext(socket.create_connection(("127.0.0.1", int(proxy.address.split(":")[1]))))
                client.sendall(stream)
            proxy.wait_until(lambda: len(proxy.objects) == len(streams), "the exchanges")
        for output in (recording.read_bytes(), json.dumps([proxy.objects, proxy.messages]).encode()):
            self.assertNotIn(b"ADE-", output)
            self.assertNotIn(b"ADE-".hex().encode(), output)


if __name__ == "__main__":
    unittest.main()
