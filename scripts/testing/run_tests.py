#!/usr/bin/env python3
"""Builds what the selected tests of a configured folder need, and runs them in one ctest run. scripts/test.sh calls it."""

import argparse
import functools
import os
import re
import subprocess
import sys
import threading
import time
from pathlib import Path

from test_catalog import Test, cases_in_sources, listed_tests
from test_selection import EXCLUDED_BY_LEVEL, TOOLS, Tool, matches, select

PROJECT = Path(__file__).resolve().parents[2]
# Compilers are a tenth faster with huge pages.
BUILD_ENVIRONMENT = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864"}
# Tests with brokers wait much of their time, and clang-tidy takes only what the others leave.
EXTRA_JOBS = 2


def report(message: str) -> None:
    print(f"test: {message}", file=sys.stderr, flush=True)


@functools.cache
def check_tool(tool: Tool) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["bash", "-c", tool.check], cwd=PROJECT, capture_output=True, text=True, check=False)


def missing_tools(tests: list[Test]) -> list[Tool]:
    needed = [tool for tool in TOOLS if any(matches(tool.needed_by, test) for test in tests)]
    return [tool for tool in needed if check_tool(tool).returncode != 0]


def build_targets(build: Path, targets: list[str]) -> None:
    """Ninja's progress goes to a terminal only. Its errors are always printed."""
    report(f"building {build.name}")
    start = time.monotonic()
    command = ["ninja", "-C", str(build), *([] if sys.stderr.isatty() else ["--quiet"]), *targets]
    if subprocess.run(command, stdout=sys.stderr, env=os.environ | BUILD_ENVIRONMENT, check=False).returncode != 0:
        sys.exit(f"test: The {build.name} build failed: see the errors above.")
    report(f"building {build.name} took {time.monotonic() - start:.0f} s")


def prepare(build: Path, other_builds: list[Path], tests: list[Test]) -> None:
    """Downloads run beside the build, so that no test's time limit includes one."""
    downloads = threading.Thread(target=missing_tools, args=(tests,), daemon=True)
    downloads.start()
    for other in other_builds:
        build_targets(other, ["all"])
    targets = sorted({target for test in tests for target in test.targets})
    if targets:
        build_targets(build, targets)
    downloads.join()


def runnable(tests: list[Test]) -> list[Test]:
    """Names the tests that lack a tool. With CI=true that is a failure."""
    skipped: set[Test] = set()
    for tool in missing_tools(tests):
        affected = [test for test in tests if matches(tool.needed_by, test)]
        skipped.update(affected)
        sys.stderr.write(check_tool(tool).stderr)
        report(f"Missing: {tool.name}. These tests are skipped:" + "".join(f"\n  {test.name}" for test in affected))
    if skipped and os.environ.get("CI") == "true":
        sys.exit("test: With CI=true, a test that cannot run is a failure.")
    return [test for test in tests if test not in skipped]


def run_ctest(build: Path, tests: list[Test]) -> int:
    jobs = (os.cpu_count() or 1) + EXTRA_JOBS
    # An empty range, followed by single test numbers.
    numbers = "0,0,0," + ",".join(str(test.number) for test in tests)
    command = ["ctest", "--test-dir", str(build), "--output-on-failure", "--no-tests=error", "-j", str(jobs), "-I", numbers]
    return subprocess.run(command, check=False).returncode


def regular_expression(text: str) -> re.Pattern[str]:
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(f"invalid regular expression: {error}") from None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, prog="test", usage=argparse.SUPPRESS)
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("--also-build", type=Path, action="append", default=[], help="another folder to build whole")
    parser.add_argument("--level", choices=EXCLUDED_BY_LEVEL, default="basic")
    parser.add_argument("--filter", type=regular_expression, help="run the tests whose name matches")
    options = parser.parse_args()
    expected = select([*listed_tests(options.build), *cases_in_sources(options.build)], options.level, options.filter)
    if expected:
        prepare(options.build, options.also_build, expected)
    selected = select(list(listed_tests(options.build)), options.level, options.filter)
    if not selected:
        sys.exit("test: No test matches. Names look like dev/unit/core/base:Suite.Case; those of asan/ need --all.")
    tests = runnable(selected)
    if not tests:
        sys.exit("test: None of the tests can run. `scripts/install.sh secure test` installs the optional tools.")
    status = run_ctest(options.build, tests)
    if len(tests) < len(selected):
        report(f"Skipped for a missing tool: {len(selected) - len(tests)} of {len(selected)} tests, named before the run.")
    return status


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("test: Interrupted.")
