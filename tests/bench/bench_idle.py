#!/usr/bin/env python3
"""Processor time and memory of idle windows that watch one cluster at the same time. scripts/bench.sh idle runs it.

Usage: bench_idle.py BOOTSTRAP MINUTES BROKERSCOPE [BASELINE]. Each program runs twice: visible, and minimized.
"""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from bench_memory import heap_megabytes

STATES = ("visible", "minimized")
WARM_UP_SECONDS = 30
SAMPLE_SECONDS = 60
# User and system time in /proc/PID/stat, counted from after the program's name.
TIME_FIELDS = slice(11, 13)


@contextmanager
def running(command: list[str], environment: dict[str, str]) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen(command, env=os.environ | environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


def first_line(process: subprocess.Popen[str]) -> str:
    assert process.stdout is not None
    return process.stdout.readline().strip()


def open_window(stack: ExitStack, program: str, bootstrap: str, state: str) -> int:
    """Starts the program on a display of its own, and returns its process id."""
    home = stack.enter_context(tempfile.TemporaryDirectory())
    server = stack.enter_context(running(["Xvfb", "-displayfd", "1", "-screen", "0", "1366x768x24"], {}))
    environment = {f"XDG_{kind}_HOME": home for kind in ("CONFIG", "DATA", "CACHE")}
    environment |= {"DISPLAY": ":" + first_line(server), "QT_QPA_PLATFORM": "xcb"}
    first_line(stack.enter_context(running(["openbox", "--startup", "echo ready"], environment)))
    window = stack.enter_context(running([program, "--bootstrap", bootstrap, "--page", "groups"], environment))
    action = "windowminimize" if state == "minimized" else "windowactivate"
    search = ["xdotool", "search", "--sync", "--onlyvisible", "--name", "Brokerscope"]
    subprocess.run([*search, action, "--sync"], env=os.environ | environment, check=True, timeout=SAMPLE_SECONDS)
    return window.pid


def processor_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[TIME_FIELDS])) / os.sysconf("SC_CLK_TCK")


def percent_of_core(pids: list[int]) -> dict[int, float]:
    before = {pid: processor_seconds(pid) for pid in pids}
    time.sleep(SAMPLE_SECONDS)
    return {pid: 100 * (processor_seconds(pid) - before[pid]) / SAMPLE_SECONDS for pid in pids}


def main(bootstrap: str, minutes: str, *programs: str) -> None:
    samples = []
    with ExitStack() as stack:
        windows = {state: [open_window(stack, program, bootstrap, state) for program in programs] for state in STATES}
        pids = [pid for state in STATES for pid in windows[state]]
        print("minute", *(f"{state + suffix:>20}" for state in STATES for suffix in ("", " baseline")[: len(programs)]))
        time.sleep(WARM_UP_SECONDS)
        for minute in range(1, int(minutes) + 1):
            samples.append(percent_of_core(pids))
            print(f"{minute:6}", *(f"{samples[-1][pid]:8.2f} % {heap_megabytes(pid):6.1f} MB" for pid in pids), flush=True)
    for state, (ours, *baselines) in windows.items():
        print(f"{state}: {statistics.median(sample[ours] for sample in samples):.2f} % of a core")
        for baseline in baselines:
            print(f"  {statistics.median(sample[ours] / sample[baseline] for sample in samples):.2f} of the baseline")


if __name__ == "__main__":
    main(*sys.argv[1:])
