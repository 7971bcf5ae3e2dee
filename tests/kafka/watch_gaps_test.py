#!/usr/bin/env python3
"""Watches that lose their network or sleep at random times end as one that is started afterwards. SEED=N plays others.

The argument is the number of brokers. Of three, one is restarted during the scene.
"""

import os
import random
import signal
import sys
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from bscope import Follower, bscope, objects, wait_until
from real_kafka import Peer, kafka

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "routing"))
from forwarders import PortForward

BROKERS = int(sys.argv.pop(1))
SEED = int(os.environ.get("SEED", "1"))
SCENE_SECONDS = 50
SESSION_MS = 6_000
PARTITIONS = 6
GROUPS = {"old": "classic", "new": "consumer"}


class Network(PortForward):
    """A route to one broker that can be closed, or drop what is sent without a word."""

    def __init__(self, port):
        self.is_closed = False
        self.is_passing = threading.Event()
        self.is_passing.set()
        super().__init__(port)

    def destination(self, client):
        if self.is_closed:
            raise ConnectionRefusedError
        return self.port

    def forward(self, data, target):
        self.is_passing.wait()
        target.sendall(data)


class Watch:
    def __init__(self, stack, ports, *groups):
        self.networks = [stack.enter_context(Network(port)) for port in ports]
        routes = [word for one in self.networks for word in ("--resolve", f"127.0.0.1:{one.port}={one.address}")]
        self.bscope = Follower("-b", f"127.0.0.1:{ports[0]}", *routes, "groups", "watch", *groups, "--report")
        stack.callback(self.bscope.process.kill)

    def cut(self, is_over):
        for network in self.networks:
            network.is_closed = not is_over
            network.switch_to(network.port)

    def stall(self, is_over):
        for network in self.networks:
            network.is_passing.set() if is_over else network.is_passing.clear()

    def sleep(self, is_over):
        self.bscope.process.send_signal(signal.SIGCONT if is_over else signal.SIGSTOP)
        self.cut(is_over)

    def disturb(self, interruption, chance):
        time.sleep(chance.uniform(2, 12))
        interruption(self, is_over=False)
        time.sleep(chance.uniform(15, 36))
        interruption(self, is_over=True)

    def has_seen(self, group, client):
        return any(one.get("group") == group and client in str(one) for one in self.bscope.objects)

    def reports(self):
        self.bscope.__exit__()
        return reports_in(self.bscope.objects)


def reports_in(lines):
    return {line["group"]: line for line in lines if "rebalances" in line and "states" in line}


def story(report):
    """The joins, departures, causes and assignments, without the times that only polls can show."""
    clients = {member["member"]: member["clientId"] for member in report["members"]}
    owners = {}
    for lane in report["partitions"]:
        held = [clients[one["owner"]] for one in lane["intervals"] if one["owner"]]
        owners[lane["partition"]] = [owner for at, owner in enumerate(held) if held[at - 1 : at] != [owner]]
    triggers = {
        (clients[trigger["member"]], trigger["reason"])
        for rebalance in report["rebalances"]
        for trigger in rebalance["triggers"]
        if trigger["member"]
    }
    return {"members": sorted(clients.values()), "owners": owners, "triggers": sorted(triggers)}


class InterruptedWatches(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.name = f"gaps-{os.getpid()}"
        options = ["--groups-fast", "--set", "offsets.topic.num.partitions=3"]
        options += ["--set", f"group.consumer.session.timeout.ms={SESSION_MS}"]
        options += ["--brokers", str(BROKERS)] if BROKERS > 1 else []
        started = kafka("start", "--name", self.name, "--port", "0", *options)
        self.addCleanup(kafka, "stop", "--name", self.name)
        self.bootstrap = started["bootstrap"]
        self.peer = Peer(self.bootstrap)
        self.addCleanup(self.peer.close)
        self.alive = {group: [] for group in GROUPS}
        self.do("createTopic", topic="orders", partitions=PARTITIONS)
        # A watch that starts before __consumer_offsets exists begins with a gap.
        look_up = ["send", "FindCoordinator", "--version", "3", "--body", '{"key":"new"}', "--yes"]
        wait_until(lambda: bscope("-b", self.bootstrap, *look_up).returncode == 0, "a coordinator")

    def do(self, command, **arguments):
        response = self.peer.do(command, **arguments)
        self.assertTrue(response["ok"], response)

    def join(self, group, client):
        config = {"client.id": client, "enable.auto.commit": "true", "auto.commit.interval.ms": "500"}
        if GROUPS[group] == "classic":
            config |= {"session.timeout.ms": str(SESSION_MS), "heartbeat.interval.ms": "500"}
        self.do("joinGroup", client=client, group=group, protocol=GROUPS[group], topics=["orders"], config=config)
        self.alive[group].append(client)

    def play(self, chance):
        """Each step joins a member to a group, or has its newest one leave or die."""
        end = time.monotonic() + SCENE_SECONDS
        for step in range(sys.maxsize):
            group = list(GROUPS)[step % len(GROUPS)]
            if time.monotonic() > end:
                return
            if len(self.alive[group]) > 1 and chance.random() < 0.7:
                self.do("leave", client=self.alive[group].pop(), remain=chance.random() < 0.5)
            else:
                self.join(group, f"{group}-{step}")
            time.sleep(chance.uniform(4, 6))

    def restart_a_broker(self):
        time.sleep(SCENE_SECONDS / 3)
        kafka("stop", "--name", f"{self.name}-2", "--keep-data")
        kafka("start", "--name", f"{self.name}-2")

    def watch_afterwards(self):
        arguments = ["groups", "watch", "--since", "1h", "--for", "3s", "--report", "--format", "json"]
        return reports_in(objects(bscope("-b", self.bootstrap, *arguments)))

    def test_each_ends_with_the_story_of_a_later_watch(self):
        print(f"seed {SEED}")
        ports = [int(address.split(":")[1]) for address in self.bootstrap.split(",")]
        with ExitStack() as stack, ThreadPoolExecutor(8) as pool:
            cases = [(Watch.cut, []), (Watch.stall, []), (Watch.sleep, []), (Watch.cut, ["new"])]
            watches = [Watch(stack, ports, *groups) for _, groups in cases]
            self.join_and_await(watches, "first")
            jobs = [
                pool.submit(watch.disturb, interruption, random.Random(f"{SEED}/{at}"))
                for at, (watch, (interruption, _)) in enumerate(zip(watches, cases, strict=True))
            ]
            jobs += [pool.submit(self.restart_a_broker)] if BROKERS > 1 else []
            self.play(random.Random(SEED))
            for job in jobs:
                job.result()
            self.join_and_await(watches, "last")
            wait_until(self.is_settled, "stable groups")
            expected = self.watch_afterwards()
            for watch, (interruption, groups) in zip(watches, cases, strict=True):
                reports = watch.reports()
                for group in groups or GROUPS:
                    with self.subTest(interruption=interruption.__name__, group=group):
                        self.assertEqual(story(reports[group]), story(expected[group]))
                        if interruption is not Watch.stall:  # it delivers the responses that it has held
                            self.assertEqual(reports[group]["status"]["tooLate"], 0)
                        self.assertEqual([gap for gap in reports[group]["blind"] if gap["total"]], [])

    def join_and_await(self, watches, name):
        for group in GROUPS:
            self.join(group, f"{group}-{name}")
        for watch in watches:
            watch.bscope.wait_until(lambda watch=watch: watch.has_seen("new", f"new-{name}"), name)

    def is_settled(self):
        """No member has died without being removed, and no rebalance goes on."""
        arguments = ["--format", "json", "groups", "describe", *GROUPS, "--for", "1s"]
        return all(
            group["state"] == "Stable" and len(group["members"]) == len(self.alive[group["group"]])
            for group in objects(bscope("-b", self.bootstrap, *arguments))
        )


if __name__ == "__main__":
    unittest.main()
