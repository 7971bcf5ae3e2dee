#!/usr/bin/env python3
"""Runs two commands in turns with their output discarded, and prints their median times and the median ratio of the pairs.

Usage: bench_pairs.py TITLE NAME COMMAND NAME COMMAND. Each command is one argument, quoted as for a shell.
With BENCH_CLOCK=processor, the times are user plus system time.
"""

import os
import shlex
import statistics
import sys
import time
from collections.abc import Callable
from typing import NamedTuple

MIN_PAIRS = 3
MAX_PAIRS = 51
ENOUGH_SECONDS = 20
ACCEPTED_STATUSES = (0, 1)  # 1: the data has errors


class Run(NamedTuple):
    seconds: float
    peak_mebibytes: float


def measure(command: str) -> Run:
    words = shlex.split(command)
    discard_output = [(os.POSIX_SPAWN_OPEN, sys.stdout.fileno(), os.devnull, os.O_WRONLY, 0)]
    start = time.monotonic()
    _, status, usage = os.wait4(os.posix_spawnp(words[0], words, os.environ, file_actions=discard_output), 0)
    seconds = time.monotonic() - start
    if os.environ.get("BENCH_CLOCK") == "processor":
        seconds = usage.ru_utime + usage.ru_stime
    if (code := os.waitstatus_to_exitcode(status)) not in ACCEPTED_STATUSES:
        sys.exit(f"bench_pairs.py: {words[0]} ended with status {code}")
    return Run(seconds, usage.ru_maxrss / 1024)


def summary(name: str, runs: list[Run]) -> str:
    seconds = statistics.median(run.seconds for run in runs)
    return f"  {name:18} {seconds:8.4g} s {max(run.peak_mebibytes for run in runs):6.0f} MiB"


def compare(title: str, their_name: str, run_theirs: Callable[[], Run], our_name: str, run_ours: Callable[[], Run]) -> None:
    theirs: list[Run] = []
    ours: list[Run] = []
    deadline = time.monotonic() + ENOUGH_SECONDS
    while len(ours) < MIN_PAIRS or (len(ours) < MAX_PAIRS and time.monotonic() < deadline):
        theirs.append(run_theirs())
        ours.append(run_ours())
    ratios = sorted(their.seconds / our.seconds for their, our in zip(theirs, ours, strict=True))
    print(title, summary(their_name, theirs), summary(our_name, ours), sep="\n")
    print(f"  ratio {statistics.median(ratios):.3g}, the median of {len(ratios)} pairs from {ratios[0]:.3g} to {ratios[-1]:.3g}")


def main(title: str, their_name: str, their_command: str, our_name: str, our_command: str) -> None:
    compare(title, their_name, lambda: measure(their_command), our_name, lambda: measure(our_command))


if __name__ == "__main__":
    main(*sys.argv[1:])
