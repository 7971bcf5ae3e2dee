#!/usr/bin/env python3
"""Reads Ninja's output, and prints a line for each twentieth of its steps, with the time that is left at the speed so far.

Usage: build_progress.py BUILD_FOLDER TARGET. scripts/run.sh calls it.
"""

import contextlib
import math
import re
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

PROGRESS_LINES = 20
# The speed is not known before this share of the source text is compiled.
MIN_MEASURED_SHARE = 0.1
STEP = re.compile(r"\[(\d+)/(\d+)\]")
UNIT_OBJECT = re.compile(r"(\S+/Unity/unity_\d+_cxx\.cxx)\.o\b")
INCLUDED_SOURCE = re.compile(r'^#include "(.+)"', re.MULTILINE)


def unit_sizes(build: Path, target: str) -> dict[str, int]:
    """The bytes of source text in each unit of the target. Steps differ a hundredfold in their time, but bytes do not."""
    sizes = {}
    # Without them the progress has no estimate, which is no reason to stop the build.
    with contextlib.suppress(OSError, subprocess.CalledProcessError):
        commands = subprocess.check_output(["ninja", "-C", build, "-t", "commands", target], text=True)
        for unit in set(UNIT_OBJECT.findall(commands)):
            sources = map(Path, INCLUDED_SOURCE.findall((build / unit).read_text()))
            sizes[unit] = sum(source.stat().st_size for source in sources if source.exists())
    return sizes


class Estimate:
    def __init__(self, sizes: dict[str, int]) -> None:
        self.pending = dict(sizes)
        self.total = sum(sizes.values())
        self.compiled = 0
        self.start: float | None = None
        self.latest = 0.0

    def finish(self, unit: str, now: float) -> None:
        """The clock starts with the first finished unit, because the precompiled headers and several units begin before it."""
        size = self.pending.pop(unit, 0)
        if self.start is None:
            self.start = now
        else:
            self.compiled += size
        self.latest = now

    def seconds_left(self, steps_left: int) -> float | None:
        if self.start is None or self.compiled <= MIN_MEASURED_SHARE * self.total:
            return None
        # A later build leaves out the units that have not changed.
        size_left = sum(sorted(self.pending.values(), reverse=True)[:steps_left])
        return size_left * (self.latest - self.start) / self.compiled


def progress_lines(timed_lines: Iterable[tuple[float, str]], estimate: Estimate) -> Iterator[str]:
    shown = 0
    for now, line in timed_lines:
        step = STEP.match(line)
        if step is None:
            continue
        if unit := UNIT_OBJECT.search(line):
            estimate.finish(unit[1], now)
        done, steps = int(step[1]), int(step[2])
        if steps < PROGRESS_LINES or PROGRESS_LINES * done // steps <= shown:
            continue
        shown = PROGRESS_LINES * done // steps
        text = f"step {done} of {steps}"
        if seconds := estimate.seconds_left(steps - done):
            text += f", about {math.ceil(seconds / 60)} min left"
        yield text


def main() -> None:
    estimate = Estimate(unit_sizes(Path(sys.argv[1]), sys.argv[2]))
    timed_lines = ((time.monotonic(), line.decode(errors="replace")) for line in sys.stdin.buffer)
    for text in progress_lines(timed_lines, estimate):
        print(f"run: {text}", file=sys.stderr, flush=True)


if __name__ == "__main__":
    main()
