#!/usr/bin/env python3
"""The window's memory beyond its limits: bench_memory.py BOOTSTRAP BSCOPE BROKERSCOPE. scripts/bench.sh memory runs it."""

import os
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from bench_members import TOPIC, Member, commit_frame, connect, create_topics, heartbeat

STEPS = 9
MEMBERS_PER_STEP = 5000
METADATA = "m" * 1500  # in each commit, to fill Traffic


def heap_megabytes(pid: int) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().split("RssAnon:")[1].split()[0]) * 1024 / 1e6


def join_commit_and_leave(connection: socket.socket, number: int) -> None:
    member = Member("churn", f"member-{number}", TOPIC)
    while member.assignment == b"\1":
        heartbeat(connection, [member])
    connection.sendall(commit_frame("commits", number, METADATA))
    with connection.makefile("rb") as responses:
        responses.read(int.from_bytes(responses.read(4)))
    heartbeat(connection, [Member(member.group, member.id, TOPIC, -1)])


def main(bootstrap: str, bscope: str, brokerscope: str) -> None:
    create_topics(bscope, bootstrap)
    with tempfile.TemporaryDirectory() as home, connect(bootstrap) as connection:
        join_commit_and_leave(connection, 0)
        homes = {f"XDG_{kind}_HOME": home for kind in ("CONFIG", "DATA", "CACHE")}
        command = [brokerscope, "--bootstrap", bootstrap, "--page", "groups"]
        with subprocess.Popen(command, env=os.environ | homes | {"QT_QPA_PLATFORM": "offscreen"}) as window:
            try:
                for number in range(1, STEPS * MEMBERS_PER_STEP + 1):
                    join_commit_and_leave(connection, number)
                    if number % MEMBERS_PER_STEP == 0:
                        print(f"{number:6} members joined and left {heap_megabytes(window.pid):5.0f} MB", flush=True)
            finally:
                window.terminate()


if __name__ == "__main__":
    main(*sys.argv[1:])
