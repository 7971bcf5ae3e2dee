"""Runs the bscope that $BSCOPE names."""

import json
import os
import signal
import subprocess
import tempfile
import threading
import time
from pathlib import Path


def command(*arguments, settings=None):
    overrides = [word for key, value in (settings or {}).items() for word in ("-X", f"{key}={value}")]
    return [os.environ["BSCOPE"], *overrides, *map(str, arguments)]


def bscope(*arguments, settings=None, environment=None):
    return subprocess.run(
        command(*arguments, settings=settings),
        env={**os.environ, **(environment or {})},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def without_duplicate_keys(pairs):
    members = dict(pairs)
    assert len(members) == len(pairs), f"a duplicate key in {pairs}"
    return members


def objects(result):
    return [json.loads(line, object_pairs_hook=without_duplicate_keys) for line in result.stdout.splitlines()]


def diagnose(*arguments, **options):
    """The JSON, with the exit status and the steps by name."""
    result = bscope(*arguments, "diagnose", "--format", "json", **options)
    diagnosis = json.loads(result.stdout)
    return diagnosis | {"status": result.returncode, "by_name": {step["step"]: step for step in diagnosis["steps"]}}


def wait_until(condition, what, seconds=120):
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting for {what() if callable(what) else what}")
        time.sleep(0.05)
    return value


def create_topic(connection, name, partitions=1, replicas=1):
    """The controller responds before the brokers know the topic, so this waits until its leaders answer."""
    topic = {"name": name, "numPartitions": partitions, "replicationFactor": replicas}
    created = bscope(*connection, "send", "CreateTopics", "--yes", "--body", json.dumps({"topics": [topic], "timeoutMs": 60_000}))
    assert created.returncode == 0, created.stdout + created.stderr
    wait_until(lambda: bscope(*connection, "fetch", name).returncode == 0, f"the leaders of {name}")


class Follower:
    """A bscope that runs until the block ends; its JSON lines and its messages grow meanwhile."""

    def __init__(self, *arguments):
        self.objects, self.messages = [], []
        pipe = subprocess.PIPE
        self.process = subprocess.Popen(
            command(*arguments, "--format", "json"), stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe, text=True
        )
        self.readers = [
            threading.Thread(target=self.read, args=(self.process.stdout, self.objects, json.loads)),
            threading.Thread(target=self.read, args=(self.process.stderr, self.messages, str)),
        ]
        for reader in self.readers:
            reader.start()

    @staticmethod
    def read(stream, into, parse):
        with stream:
            for line in stream:
                into.append(parse(line))

    def wait_until(self, condition, what, seconds=120):
        ended = lambda: self.process.poll() is not None  # noqa: E731
        wait_until(lambda: condition() or ended(), lambda: f"{what}: {self.messages}", seconds)
        assert condition(), f"bscope ended before {what}: {self.messages}"

    def wait_for_message(self, text):
        self.wait_until(lambda: any(text in message for message in self.messages), text)

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.process.send_signal(signal.SIGINT)
        self.process.wait()
        for reader in self.readers:
            reader.join()


class Proxy(Follower):
    """`bscope proxy` on free ports; `address` is for the clients.

    The proxy listens before it knows the brokers and topics. With `awaits_cluster` it knows them on return,
    except with --sasl-passthrough.
    """

    def __init__(self, *arguments, rules=(), awaits_cluster=True):
        self.folder = tempfile.TemporaryDirectory()
        ready_file = Path(self.folder.name) / "ready.json"
        if awaits_cluster:
            arguments += ("--ready-file", ready_file)
        super().__init__("proxy", "--listen", "0", *arguments, *(word for rule in rules for word in ("--rule", rule)))
        self.wait_for_message("bootstrap.servers=")
        self.address = next(line for line in self.messages if "bootstrap.servers=" in line).split("=")[1].strip()
        if awaits_cluster:
            self.wait_until(ready_file.exists, "the ready file")

    def __exit__(self, *error):
        super().__exit__(*error)
        self.folder.cleanup()

    def change_rules(self, path, text, acknowledgement="reloaded"):
        seen = len(self.messages)
        path.with_suffix(".new").write_text(text)
        path.with_suffix(".new").replace(path)
        self.wait_until(lambda: any(acknowledgement in line for line in self.messages[seen:]), acknowledgement)
