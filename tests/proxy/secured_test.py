#!/usr/bin/env python3
"""librdkafka through the proxy to the broker of `scripts/kafka.sh start --name secure --secure --groups-fast`."""

import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from bscope import Proxy, bscope, create_topic, objects, wait_until
from confluent_kafka import Consumer, Producer
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")
FILES = Path(BROKER["clients"])
PLAINTEXT = ("-b", BROKER["bootstrap"])


def kcat(address, *arguments, values=None):
    command = ["kcat", "-b", address, "-m", "60", *map(str, arguments)]
    return subprocess.run(command, input=values, capture_output=True, text=True, timeout=120, check=False)


class Secured(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.topic = f"proxied-{time.time_ns()}"
        create_topic(PLAINTEXT, self.topic, 2)
        self.addCleanup(
            bscope, *PLAINTEXT, "send", "DeleteTopics", "--yes", "--body", f'{{"topics":[{{"name":"{self.topic}"}}]}}'
        )

    def stored(self):
        return sorted(kcat(BROKER["bootstrap"], "-C", "-t", self.topic, "-eq").stdout.split())

    def test_a_client_with_tls_alone_uses_the_proxys_login(self):
        certificate = self.folder / "proxy.pem"
        for offer, trusted in (
            (("--tls-generate", certificate), certificate),
            (("--tls-cert", FILES / "broker.pem", "--advertise", "localhost"), FILES / "ca.crt"),
        ):
            with Proxy("--config", FILES / "scram-512-jks.properties", *offer) as proxy:
                tls = ("-X", "security.protocol=ssl", "-X", f"ssl.ca.location={trusted}")
                self.assertEqual(kcat(proxy.address, *tls, "-P", "-t", self.topic, values="a\n").returncode, 0)
            self.assertIn("Produce", {exchange["api"]["name"] for exchange in proxy.objects})
        self.assertEqual(self.stored(), ["a", "a"])

    def test_a_connection_outlives_its_sasl_session(self):
        with Proxy("--config", FILES / "short-session.properties") as proxy:
            producer = Producer({"bootstrap.servers": proxy.address, "log_level": 0})
            written, end = 0, time.monotonic() + 6  # several sessions
            while time.monotonic() < end:
                producer.produce(self.topic, b"a", partition=0)
                self.assertEqual(producer.flush(60), 0)
                written += 1
                time.sleep(0.1)
        self.assertEqual(len(self.stored()), written)
        self.assertEqual(len({one["connection"] for one in proxy.objects if one["api"]["name"] == "Produce"}), 1)

    def test_a_clients_own_login_passes_through_and_is_masked(self):
        recording = self.folder / "run.bsrec"
        with Proxy("--config", FILES / "plain.properties", "--sasl-passthrough", "--record", recording) as proxy:
            login = ("-F", FILES / "plain.conf", "-b", proxy.address)
            self.assertEqual(kcat(proxy.address, *login, "-P", "-t", self.topic, values="a\n").returncode, 0)
        self.assertIn("SaslAuthenticate", {exchange["api"]["name"] for exchange in proxy.objects})
        self.assertNotIn(b"alice-secret", recording.read_bytes())

    def test_a_refused_login_is_reported(self):
        with Proxy("-F", FILES / "plain.conf", "-X", "sasl.password=wrong", awaits_cluster=False) as proxy:
            self.assertEqual(bscope("-b", proxy.address, "send", "Metadata").returncode, 3)
            proxy.wait_for_message("alice")

    def test_read_only_mode_lets_clients_read_but_not_write(self):
        kcat(BROKER["bootstrap"], "-P", "-t", self.topic, values="a\n")
        with Proxy(*PLAINTEXT, "--read-only") as proxy:
            self.assertIn("Topic authorization failed", kcat(proxy.address, "-P", "-t", self.topic, values="b\n").stderr)
            self.assertEqual(kcat(proxy.address, "-C", "-t", self.topic, "-eq").stdout, "a\n")
        self.assertEqual(self.stored(), ["a"])

    def test_read_only_mode_finds_existing_coordinators_whoever_logs_in(self):
        login = ("--config", FILES / "plain.properties")
        own_login = (*login, "-X", "security.protocol=SASL_PLAINTEXT")
        find = ("send", "FindCoordinator", "--yes", "--body", '{"coordinatorKeys":["billing"]}')
        for proxy_options, client_options in (((), ()), (("--sasl-passthrough",), own_login)):
            with Proxy(*login, "--read-only", *proxy_options) as proxy:
                result = bscope(*client_options, "-b", proxy.address, *find)
                self.assertEqual(result.returncode, 0, (result.stdout, proxy.messages))

    def test_records_sent_just_before_closing_arrive(self):
        with Proxy(*PLAINTEXT, rules=["api:Produce => delay 300ms"]) as proxy:
            kcat(proxy.address, "-P", "-t", self.topic, "-X", "acks=0", values="a\nb\n")
            wait_until(lambda: self.stored() == ["a", "b"], "both records")

    def test_it_refuses_what_it_cannot_listen_on(self):
        taken = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        for listen, cause in (("0.0.0.0:1", "--allow-remote"), (BROKER["bootstrap"], "own address"), (taken, "in use")):
            result = bscope(*PLAINTEXT, "proxy", "--listen", listen)
            self.assertEqual(result.returncode, 2)
            self.assertIn(cause, result.stderr)

    def test_dropped_heartbeats_end_in_a_finding_and_on_the_timeline(self):
        recording = self.folder / "run.bsrec"
        rule = "clientId:b => preset heartbeats-dropped"
        with Proxy(*PLAINTEXT, "--findings", "--record", recording, rules=[rule]) as proxy:
            members = []

            def poll_until(condition, what):
                proxy.wait_until(lambda: [member.poll(0.02) for member in members] and condition(), what)

            for client, session in (("a", 30000), ("b", 1500)):
                settings = {"client.id": client, "session.timeout.ms": session, "heartbeat.interval.ms": 200, "log_level": 0}
                members.append(Consumer({"bootstrap.servers": proxy.address, "group.id": self.topic} | settings))
                self.addCleanup(members[-1].close)
                members[-1].subscribe([self.topic])
                poll_until(members[0].assignment, "an assignment")
            poll_until(lambda: proxy.objects, "a finding")
        finding = proxy.objects[0]
        self.assertEqual((finding["code"], finding["subject"]["clientId"]), ("SESSION_TIMEOUT", "b"))
        evidence = " or ".join(f"frame:{number}" for number in finding["evidence"])
        self.assertIn(f"altered by the proxy: {rule}", bscope("capture", recording, "--filter", evidence).stdout)
        clients = bscope("capture", recording, "--filter", "software~confluent-kafka-python", "--fields", "connection").stdout
        self.assertRegex(clients, r"^127\.0\.0\.1:\d+-")
        events = objects(bscope("groups", "watch", "--file", recording, "--format", "json"))
        self.assertIn("sessionTimeout", [event["reason"] for event in events if event["event"] == "memberLeft"])


if __name__ == "__main__":
    unittest.main()
