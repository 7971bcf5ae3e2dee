#!/usr/bin/env python3
"""The proxy at each of its limits in docs/reference/limits.md, with the memory capped. The test plays client and broker."""

import contextlib
import itertools
import resource
import select
import signal
import socket
import struct
import subprocess
import threading
import unittest

from bscope import Proxy, command, wait_until
from logs import heartbeat, sized, string

MIB = 1 << 20
TIMEOUT_SECONDS = 120
UNSUPPORTED_VERSION = 35


def cap_memory(process, max_mib=256):
    resource.prlimit(process.pid, resource.RLIMIT_DATA, (max_mib * MIB, max_mib * MIB))


def response(correlation_id, body=bytes(2)):
    return sized(struct.pack(">i", correlation_id) + body)


def broker_entry(node, port):
    return struct.pack(">i", node) + string("127.0.0.1") + struct.pack(">i", port)


def receive(peer, size):
    with peer.makefile("rb", buffering=0) as stream:
        data = bytearray()
        while len(data) < size and (chunk := stream.read(size - len(data))):
            data += chunk
        return bytes(data)


def send_until_blocked(peer, frames):
    """Returns the number of whole frames sent. Too short a wait only makes the test more lenient."""
    peer.setblocking(False)
    for count, frame in enumerate(frames):
        rest = memoryview(frame)
        while rest:
            if not select.select([], [peer], [], 3)[1]:
                peer.settimeout(TIMEOUT_SECONDS)
                return count
            rest = rest[peer.send(rest) :]
    raise AssertionError("the proxy took everything")


def in_background(job, *arguments):
    def run():
        with contextlib.suppress(OSError):
            job(*arguments)

    threading.Thread(target=run, daemon=True).start()


def discard(peer):
    while peer.recv(MIB):
        pass


class ProxyLimits(unittest.TestCase):
    def setUp(self):
        socket.setdefaulttimeout(TIMEOUT_SECONDS)
        self.listener = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=4096))
        self.upstream = f"127.0.0.1:{self.listener.getsockname()[1]}"

    def start(self, *arguments, max_mib=256):
        proxy = self.enterContext(Proxy("-b", self.upstream, *arguments, awaits_cluster=False))
        self.serve_discovery()
        cap_memory(proxy.process, max_mib)
        return proxy

    def serve_discovery(self):
        """The proxy's first connection is its own: it asks for the brokers, and closes."""
        node = broker_entry(0, self.listener.getsockname()[1])
        with self.listener.accept()[0] as peer:
            while size := receive(peer, 4):
                api_key, version, correlation_id = struct.unpack_from(">hhi", receive(peer, int.from_bytes(size)))
                versions = struct.pack(">hi6h", UNSUPPORTED_VERSION if version else 0, 2, 3, 0, 0, 18, 0, 0)
                peer.sendall(response(correlation_id, {18: versions, 3: struct.pack(">i", 1) + node + bytes(4)}[api_key]))

    def dial(self, address):
        host, port = address.split(":")
        return self.enterContext(socket.create_connection((host, int(port))))

    def connect(self, address):
        """The client's and the broker's end."""
        return self.dial(address), self.enterContext(self.listener.accept()[0])

    def assert_forwards(self, client, broker):
        client.sendall(heartbeat(7))
        self.assertEqual(receive(broker, len(heartbeat(7))), heartbeat(7))
        broker.sendall(response(7))
        self.assertEqual(receive(client, len(response(7))), response(7))

    def test_a_broker_that_does_not_read(self):
        proxy = self.start()
        client, _ = self.connect(proxy.address)
        send_until_blocked(client, (heartbeat(number, bytes(MIB)) for number in range(48)))
        self.assert_forwards(*self.connect(proxy.address))

    def test_a_client_that_does_not_read(self):
        proxy = self.start()
        client, broker = self.connect(proxy.address)
        requests = b"".join(map(heartbeat, range(48)))
        client.sendall(requests)
        receive(broker, len(requests))
        sent = send_until_blocked(broker, (response(number, bytes(MIB)) for number in range(48)))
        for number in range(sent):
            self.assertEqual(receive(client, 8 + MIB)[:8], struct.pack(">ii", 4 + MIB, number))

    def test_bytes_without_a_response(self):
        proxy = self.start()
        client, broker = self.connect(proxy.address)
        in_background(discard, broker)
        send_until_blocked(client, (heartbeat(number, bytes(MIB)) for number in range(112)))
        self.assert_forwards(*self.connect(proxy.address))

    def test_requests_without_a_response(self):
        proxy = self.start()
        client, broker = self.connect(proxy.address)
        in_background(discard, broker)
        send_until_blocked(client, itertools.repeat(b"".join(map(heartbeat, range(1000))), 2000))
        self.assert_forwards(*self.connect(proxy.address))

    def test_output_that_nobody_reads(self):
        arguments = command("proxy", "-b", self.upstream, "--listen", "0")
        process = self.enterContext(subprocess.Popen(arguments, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(process.kill)
        address = next(line for line in process.stderr if "bootstrap.servers=" in line).split("=")[1].strip()
        self.serve_discovery()
        cap_memory(process, 512)
        client, broker = self.connect(address)
        requests, responses = b"".join(map(heartbeat, range(1000))), b"".join(map(response, range(1000)))
        for _ in range(300):
            client.sendall(requests)
            self.assertEqual(receive(broker, len(requests)), requests)
            broker.sendall(responses)
            self.assertEqual(receive(client, len(responses)), responses)
        process.send_signal(signal.SIGINT)
        messages = process.communicate(timeout=TIMEOUT_SECONDS)[1]
        self.assertIn("forwarded but not shown", messages)
        self.assertIn("300000 exchanges on 1 connection", messages)

    def test_frame(self):
        proxy = self.start()
        client, broker = self.connect(proxy.address)
        for sender, receiver, frame in (
            (client, broker, heartbeat(1, bytes(100 * MIB))),
            (broker, client, response(1, bytes(100 * MIB))),
        ):
            in_background(sender.sendall, frame)
            self.assertTrue(receive(receiver, len(frame)) == frame)
        proxy.wait_for_message("a client's data is not Kafka requests")
        proxy.wait_for_message("is passed on unread")

    def test_broker_ports(self):
        proxy = self.start()
        client, broker = self.connect(proxy.address)
        request = sized(struct.pack(">hhi", 3, 0, 1) + string("c") + bytes(4))
        client.sendall(request)
        self.assertEqual(receive(broker, len(request)), request)
        # Nobody connects to their ports of the proxy, so these addresses are never dialled.
        brokers = [broker_entry(0, self.listener.getsockname()[1]), *(broker_entry(node, node) for node in range(1, 1001))]
        metadata = response(1, struct.pack(">i", len(brokers)) + b"".join(brokers) + bytes(4))
        broker.sendall(metadata)
        rewritten = receive(client, len(metadata))
        ports = [port for _, _, port in struct.iter_unpack(">i11si", rewritten[12:-4])]
        self.assertEqual(len(set(ports)), 1001)
        self.assertEqual(f"127.0.0.1:{ports[-1]}", proxy.address)
        proxy.wait_for_message("there is no free port for 127.0.0.1:1000")

    def start_from_a_shell(self, *arguments):
        """With the soft limit that a Linux shell has."""
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (1024, hard))
        proxy = self.start(*arguments, max_mib=512)
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        return proxy

    def test_more_connections_than_the_soft_limit_allows(self):
        proxy = self.start_from_a_shell()
        for _ in range(600):
            self.assert_forwards(*self.connect(proxy.address))

    def test_a_low_limit_on_open_files(self):
        proxy = self.start()
        proxy.wait_for_message("forwards to broker 0")
        resource.prlimit(proxy.process.pid, resource.RLIMIT_NOFILE, (128, 128))
        clients = [self.dial(proxy.address) for _ in range(128)]
        proxy.wait_for_message("more than 47 connections are open")
        proxy.wait_for_message("raise the limit of 128 open files")
        self.assertEqual({client.recv(1) for client in clients[47:]}, {b""})
        for client in clients[:47]:
            client.sendall(heartbeat(7))
        for _ in range(47):
            broker = self.enterContext(self.listener.accept()[0])
            self.assertEqual(receive(broker, len(heartbeat(7))), heartbeat(7))
        self.assertEqual(sum("warning" in message for message in proxy.messages), 1, proxy.messages)

    def test_connections(self):
        """Each takes two files, beside the spare ones and that of the broker port."""
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        expected = min(10_000, (hard - 1024 - 1) // 2)
        proxy = self.start_from_a_shell("--timeout", "10m")
        proxy.wait_for_message("forwards to broker 0")
        first = self.connect(proxy.address)
        for _ in range(10_000):
            self.dial(proxy.address)
        wait_until(lambda: any("warning" in message for message in proxy.messages), "a warning")
        self.assertIn(f"more than {expected} connections are open", "".join(proxy.messages))
        self.assert_forwards(*first)


if __name__ == "__main__":
    unittest.main()
