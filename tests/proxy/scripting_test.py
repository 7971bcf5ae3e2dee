"""The proxy as a script uses it, with the broker of `scripts/kafka.sh start --name secure --secure --groups-fast`."""

import contextlib
import json
import os
import re
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from bscope import Follower, Proxy, bscope, command, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", "secure")
UPSTREAM = ("-b", BROKER["bootstrap"])
PROXY = ("proxy", "--listen", "0")


def connect(address):
    return socket.create_connection(("127.0.0.1", int(str(address).split(":")[-1])), timeout=60)


def error_code(connection):
    """Of an ApiVersions v0 exchange."""
    connection.sendall(struct.pack(">ihhih", 10, 18, 0, 1, -1))
    with connection.makefile("rb") as stream:
        return int.from_bytes(stream.read(int.from_bytes(stream.read(4)))[4:6])


def free_port():
    """With the next one, and below those that the system hands out."""
    for port in range(24000 + os.getpid() % 500 * 10, 32000, 10):
        with (
            contextlib.suppress(OSError),
            socket.create_server(("127.0.0.1", port)),
            socket.create_server(("127.0.0.1", port + 1)),
        ):
            return port
    raise AssertionError("no free port")


class Scripting(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.ready = self.folder / "ready.json"

    def await_ready(self):
        wait_until(self.ready.exists, "the ready file")
        return json.loads(self.ready.read_text())

    def test_the_example_of_the_manual(self):
        page = (Path(__file__).parents[2] / "docs/guide/testing.md").read_text()
        example = re.search(r"```python\n(.*?)```", page, re.DOTALL)[1]
        self.assertLessEqual(example.count("\n"), 40)
        (self.folder / "example_test.py").write_text(example)
        path = f"{Path(os.environ['BSCOPE']).parent}:{os.environ['PATH']}"
        environment = os.environ | {"KAFKA": BROKER["bootstrap"], "PATH": path}
        run = subprocess.run(
            [sys.executable, "-m", "pytest"], cwd=self.folder, env=environment, capture_output=True, text=True, check=False
        )
        self.assertIn(" 2 passed", run.stdout)

    def test_a_brokers_port_listens_before_any_metadata_request(self):
        port = free_port()
        for _ in range(2):
            with Follower(
                "proxy", *UPSTREAM, "--listen", port, "--ready-file", self.ready, "--rule", "brokerId:1 => error 42 skip=1"
            ):
                self.assertEqual(self.await_ready(), {"bootstrap": f"127.0.0.1:{port}", "brokers": [{"id": 1, "port": port + 1}]})
                with connect(port + 1) as connection:
                    self.assertEqual([error_code(connection), error_code(connection)], [0, 42])
            self.assertFalse(self.ready.exists())

    def test_another_file_is_not_replaced(self):
        self.ready.write_text("notes")
        self.assertEqual(bscope(*PROXY, *UPSTREAM, "--ready-file", self.ready).returncode, 2)
        self.assertEqual(self.ready.read_text(), "notes")

    def test_rules_change_on_an_open_connection(self):
        rules = self.folder / "faults.rules"
        rules.touch()
        with Proxy(*UPSTREAM, "--rules", rules) as proxy, connect(proxy.address) as connection:
            for text, acknowledgement, code in (
                ("=> error 42", "1 rule in force", 42),
                ("=> error 42", "1 rule in force", 42),
                ("\n=> eror 43", "line 2, column 4", 42),
                ("frame>1 => close", "frame does not work in a rule", 0),
            ):
                proxy.change_rules(rules, text, acknowledgement)
                self.assertEqual(error_code(connection), code)
        self.assertIn("3 hits: => error 42\n", proxy.messages)

    def test_the_status_with_a_command(self):
        client = ("sh", "-c", '"$BSCOPE" -b "$BROKERSCOPE_BOOTSTRAP" send Metadata')
        for status, arguments in (
            (0, ("--rule", "api:Metadata => delay 1ms", "--", *client)),
            (1, ("--rule", "api:Produce => delay 1ms", "--", *client)),
            (7, ("--rule", "api:Produce => delay 1ms", "--", "sh", "-c", "exit 7")),
            (137, ("--", "sh", "-c", "kill -9 $$")),
            (2, ("--", self.folder / "missing")),
            (2, ("--",)),
            (2, ("--rule", "=> bandwidth 1Mb/s", "--", "true")),
        ):
            with self.subTest(arguments):
                self.assertEqual(bscope(*UPSTREAM, *PROXY, *arguments).returncode, status)
        self.assertEqual(bscope(*PROXY, *UPSTREAM, "--", "echo", "[a,b]", "--", "--help").stdout, "[a,b] -- --help\n")

    def test_the_command_cleans_up_after_ctrl_c(self):
        script = "trap 'sleep 0.5; exit 5' INT; echo ready; while :; do sleep 0.1; done"
        arguments = command(*PROXY, *UPSTREAM, "--quiet", "--", "sh", "-c", script)
        with subprocess.Popen(arguments, stdout=subprocess.PIPE, start_new_session=True) as process:
            process.stdout.readline()
            os.killpg(process.pid, signal.SIGINT)
            self.assertEqual(process.wait(), 5)

    def test_the_command_needs_a_cluster(self):
        with socket.create_server(("127.0.0.1", 0)) as silent:
            result = bscope(*PROXY, "-b", f"127.0.0.1:{silent.getsockname()[1]}", "--timeout", "300ms", "--", "echo", "ran")
        self.assertEqual((result.returncode, result.stdout), (3, ""))

    def test_sigterm_with_unread_output(self):
        arguments = command(*PROXY, *UPSTREAM, "--format", "json", "--ready-file", self.ready)
        process = self.enterContext(subprocess.Popen(arguments, stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.kill)
        with connect(self.await_ready()["bootstrap"]) as connection:
            self.assertEqual({error_code(connection) for _ in range(400)}, {0})
        process.terminate()
        self.assertEqual(process.wait(60), 0)


if __name__ == "__main__":
    unittest.main()
