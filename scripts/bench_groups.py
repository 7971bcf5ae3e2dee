#!/usr/bin/env python3
"""What 20,000 idle groups cost: bench_groups.py BOOTSTRAP BSCOPE... scripts/bench.sh groups runs it."""

import os
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path

BOOTSTRAP, *PROGRAMS = sys.argv[1:]
GROUPS = 20_000
PARTITIONS = 10
TOPIC = "bench-groups"
IN_FLIGHT = 500
WARM_UP_SECONDS = 20
MEASURED_SECONDS = 80  # every group is described once


def string(text: str) -> bytes:
    return struct.pack(">h", len(text)) + text.encode()


def commit_frame(number: int) -> bytes:
    """OffsetCommit v2 of a group without members."""
    offsets = b"".join(struct.pack(">iq", partition, number) + string("") for partition in range(PARTITIONS))
    group = string(f"payments-consumer-{number:05}") + struct.pack(">i", -1) + string("") + struct.pack(">q", -1)
    topics = struct.pack(">i", 1) + string(TOPIC) + struct.pack(">i", PARTITIONS) + offsets
    frame = struct.pack(">hhi", 8, 2, number) + string("bench") + group + topics
    return struct.pack(">i", len(frame)) + frame


def create_groups() -> None:
    topic = f'{{"topics":[{{"name":"{TOPIC}","numPartitions":{PARTITIONS},"replicationFactor":1}}],"timeoutMs":9000}}'
    for request in (["CreateTopics", "--body", topic], ["FindCoordinator", "--body", '{"coordinatorKeys":["g"]}']):
        subprocess.run([PROGRAMS[0], "-b", BOOTSTRAP, "--yes", "send", *request], capture_output=True, check=False)
    host, port = BOOTSTRAP.rsplit(":", 1)
    missing = list(range(GROUPS))
    deadline = time.monotonic() + 600
    with socket.create_connection((host, int(port))) as connection, connection.makefile("rb") as responses:
        while missing:
            if time.monotonic() > deadline:
                sys.exit(f"{len(missing)} groups could not be created")
            sent, missing = missing[:IN_FLIGHT], missing[IN_FLIGHT:]
            connection.sendall(b"".join(map(commit_frame, sent)))
            # The last two bytes are an error code: the coordinator loads at first.
            missing += [number for number in sent if responses.read(int.from_bytes(responses.read(4)))[-2:] != b"\0\0"]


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


def diff_broker(program: str) -> tuple[float, float]:
    """Seconds, and the peak memory in MB."""
    command: list[str | Path] = [Path(__file__).with_name("bench_run.py"), program, "-b", BOOTSTRAP, "offsets", "--diff-broker"]
    seconds, mebibytes = subprocess.check_output([sys.executable, *command], text=True).split()
    return float(seconds), float(mebibytes) * 2**20 / 1e6


create_groups()
for bscope in PROGRAMS:
    print(bscope)
    print("  idle watch              {:5.1f} % of a core {:5.0f} MB".format(*idle_watch(bscope)))
    print("  offsets --diff-broker   {:5.1f} s           {:5.0f} MB".format(*diff_broker(bscope)), flush=True)
