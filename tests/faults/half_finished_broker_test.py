#!/usr/bin/env python3
"""A broker that responds to ApiVersions and fails at Metadata is a target like any other."""

import contextlib
import socket
import socketserver
import struct
import threading
import unittest

from bscope import Proxy, bscope, command, diagnose

METADATA, FIND_COORDINATOR, HEARTBEAT, SASL_HANDSHAKE, API_VERSIONS, DELETE_GROUPS = 3, 10, 12, 17, 18, 42
VERSIONS = {
    METADATA: (9, 9),
    FIND_COORDINATOR: (0, 0),
    HEARTBEAT: (0, 0),
    SASL_HANDSHAKE: (1, 1),
    API_VERSIONS: (0, 0),
    DELETE_GROUPS: (0, 0),
}
FAULTS = {
    "malformed": "tagged fields",
    "silent": "no response",
    "closes": "closed the connection",
    "unadvertised": "does not advertise Metadata",
}
HEARTBEAT_BODY = ("--yes", "--body", '{"groupId":"g","memberId":"m"}')


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        with contextlib.suppress(OSError):
            while request := self.rfile.read(int.from_bytes(self.rfile.read(4))):
                key, version = struct.unpack(">hh", request[:4])
                self.server.seen.append(key)
                if key == METADATA and self.server.fault == "silent":
                    continue
                if (body := self.server.body(key, version)) is None:
                    return
                self.wfile.write((len(body) + 4).to_bytes(4) + request[4:8] + body)


class HalfFinishedBroker(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, fault, port=0):
        super().__init__(("127.0.0.1", port), Handler)
        self.fault, self.seen = fault, []
        self.coordinator_port = self.server_address[1]
        self.at = ("-b", f"127.0.0.1:{self.server_address[1]}", "--timeout", "1s")
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()

    def body(self, key, version):
        """None closes the connection."""
        if key == API_VERSIONS:
            apis = {api: span for api, span in VERSIONS.items() if api != METADATA or self.fault != "unadvertised"}
            rows = b"".join(struct.pack(">hhh", api, *span) for api, span in apis.items())
            return struct.pack(">hi", 35 if version > 0 else 0, len(apis)) + rows
        if key == METADATA and self.fault in ("malformed", "none"):
            broker = struct.pack(">iB9siB", 1, 10, b"127.0.0.1", self.server_address[1], 0)
            tags = b"" if self.fault == "malformed" else b"\0"
            return b"\0" + struct.pack(">iB", 0, 2) + broker + tags + b"\5mine" + struct.pack(">iBiB", 1, 1, 0, 0)
        if key == SASL_HANDSHAKE:
            return struct.pack(">hih5s", 0, 1, 5, b"PLAIN") if self.fault == "sasl" else struct.pack(">hi", 34, 0)
        if key == FIND_COORDINATOR:
            return struct.pack(">hih9si", 0, 1, 9, b"127.0.0.1", self.coordinator_port)
        return {HEARTBEAT: bytes(2), DELETE_GROUPS: bytes(8)}.get(key)


def call(port, key, body):
    with socket.create_connection(("127.0.0.1", port)) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">ihhih", 10 + len(body), key, 0, 1, -1) + body)
        return stream.read(int.from_bytes(stream.read(4)))[4:]


class WithoutMetadata(unittest.TestCase):
    def test_every_command_names_the_fault_and_goes_on(self):
        send = ("send", "Heartbeat", *HEARTBEAT_BODY)
        blind = (*send, "--version", 0, "--no-negotiation")
        client = ("sh", "-c", '"$@" -b "$BROKERSCOPE_BOOTSTRAP"', "sh", *command(*blind))
        for fault, expected in FAULTS.items():
            with self.subTest(fault), HalfFinishedBroker(fault) as broker:
                found = diagnose(*broker.at)
                self.assertFalse(found["by_name"]["metadata"]["ok"])
                self.assertRegex(str(found), expected)
                self.assertNotRegex(str(found), "TLS|Check the port")
                sent = bscope(*broker.at, *send)
                self.assertEqual(sent.returncode, 0, sent)
                self.assertRegex(sent.stderr, expected)
                proxied = bscope(*broker.at, "proxy", "--listen", 0, "--", *client)
                self.assertEqual(proxied.returncode, 0, proxied)
                self.assertEqual(broker.seen.count(HEARTBEAT), 2)

    def test_a_listener_that_requires_sasl_keeps_its_advice(self):
        with HalfFinishedBroker("sasl") as broker:
            self.assertIn("SASL_REQUIRED", str(diagnose(*broker.at)))
            self.assertEqual(bscope(*broker.at, "send", "Heartbeat", *HEARTBEAT_BODY).returncode, 3)

    def test_writes_need_consent_and_read_only_mode_refuses_them(self):
        delete = ("send", "DeleteGroups", "--body", '{"groupsNames":["g"]}')
        with HalfFinishedBroker("malformed") as broker:
            for options in ((), ("--yes", "--read-only")):
                self.assertNotEqual(bscope(*broker.at, *delete, *options).returncode, 0)
            self.assertNotIn(DELETE_GROUPS, broker.seen)
            self.assertEqual(bscope(*broker.at, *delete, "--yes").returncode, 0)
            self.assertIn(DELETE_GROUPS, broker.seen)

    def test_the_proxy_uses_no_address_that_it_cannot_verify(self):
        with HalfFinishedBroker("malformed") as broker, HalfFinishedBroker("none") as other, Proxy(*broker.at) as proxy:
            broker.coordinator_port = other.server_address[1]
            coordinator = call(int(proxy.address.split(":")[1]), FIND_COORDINATOR, b"\0\1g")
            self.assertEqual(call(int.from_bytes(coordinator[-4:]), HEARTBEAT, b"\0\1g\0\0\0\0\0\1m"), bytes(2))
            self.assertIn(HEARTBEAT, broker.seen)
            self.assertEqual(other.seen, [])


if __name__ == "__main__":
    unittest.main()
