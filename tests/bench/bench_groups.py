#!/usr/bin/env python3
"""What 1,000 active and 20,000 idle groups cost: bench_groups.py BOOTSTRAP BSCOPE... scripts/bench.sh groups runs it."""

import json
import os
import shlex
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from bench_members import TOPIC, Member, connect, create_groups, create_topics, heartbeat
from bench_pairs import measure

BOOTSTRAP, *PROGRAMS = sys.argv[1:]
GROUPS = 20_000
ACTIVE_GROUPS = [f"active-{number}" for number in range(1000)]
MEMBERS = 5
HEARTBEAT_SECONDS = 6  # one group rebalances in each interval: 1 % a minute
WARM_UP_SECONDS = 20
MEASURED_SECONDS = 80  # every group is described once


def cpu_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def peak_megabytes(pid: int) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) * 1024 / 1e6


def idle_watch(program: str) -> tuple[float, float]:
    """Percent of a core after the warm-up, and the peak memory in MB."""
    with subprocess.Popen([program, "-b", BOOTSTRAP, "groups", "watch"], stdout=subprocess.DEVNULL) as watch:
        time.sleep(WARM_UP_SECONDS)
        before = cpu_seconds(watch.pid)
        time.sleep(MEASURED_SECONDS)
        measured = 100 * (cpu_seconds(watch.pid) - before) / MEASURED_SECONDS, peak_megabytes(watch.pid)
        watch.terminate()
    return measured


def active_watch(program: str, connection: socket.socket) -> tuple[float, float, int, int]:
    """As idle_watch(), then how many joins and departures it reported, and how many there were."""
    members = [Member(group, f"{group}-{number}", TOPIC) for group in ACTIVE_GROUPS for number in range(MEMBERS)]
    while any(member.assignment == b"\1" for member in members):
        heartbeat(connection, members)

    def interval() -> None:
        end = time.monotonic() + HEARTBEAT_SECONDS
        heartbeat(connection, members)
        time.sleep(max(0, end - time.monotonic()))

    expected = set()
    command = [program, "-b", BOOTSTRAP, "groups", "watch", "--format", "json"]
    with tempfile.TemporaryFile() as output:
        with subprocess.Popen(command, stdout=output) as watch:
            try:
                for _ in range(WARM_UP_SECONDS // HEARTBEAT_SECONDS + 1):
                    interval()
                before, start = cpu_seconds(watch.pid), time.monotonic()
                for at in range(0, len(members), len(members) * HEARTBEAT_SECONDS // MEASURED_SECONDS):
                    old = members[at]
                    heartbeat(connection, [Member(old.group, old.id, TOPIC, -1)])
                    members[at] = Member(old.group, f"{old.id}-new", TOPIC)
                    expected |= {("memberLeft", old.id), ("memberJoined", members[at].id)}
                    interval()
                measured = 100 * (cpu_seconds(watch.pid) - before) / (time.monotonic() - start), peak_megabytes(watch.pid)
            finally:
                watch.terminate()
        output.seek(0)
        seen = {(event["event"], event.get("member")) for event in map(json.loads, output)}
    heartbeat(connection, [Member(member.group, member.id, TOPIC, -1) for member in members])
    delete = ["--yes", "send", "DeleteGroups", "--body", json.dumps({"groupsNames": ACTIVE_GROUPS})]
    subprocess.run([program, "-b", BOOTSTRAP, *delete], stdout=subprocess.DEVNULL, check=True)
    return *measured, len(expected & seen), len(expected)


def diff_broker(program: str) -> tuple[float, float]:
    """Seconds, and the peak memory in MB."""
    run = measure(shlex.join([program, "-b", BOOTSTRAP, "offsets", "--diff-broker"]))
    return run.seconds, run.peak_mebibytes * 2**20 / 1e6


create_topics(PROGRAMS[0], BOOTSTRAP)
for bscope in PROGRAMS:
    with connect(BOOTSTRAP) as coordinator:
        print(bscope)
        print(
            "  active watch            {:5.1f} % of a core {:5.0f} MB, {} of {} changes".format(
                *active_watch(bscope, coordinator)
            ),
            flush=True,
        )
create_groups(BOOTSTRAP, GROUPS)
for bscope in PROGRAMS:
    print(bscope)
    print("  idle watch              {:5.1f} % of a core {:5.0f} MB".format(*idle_watch(bscope)))
    print("  offsets --diff-broker   {:5.1f} s           {:5.0f} MB".format(*diff_broker(bscope)), flush=True)
