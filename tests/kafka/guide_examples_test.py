#!/usr/bin/env python3
"""The commands in the guide's `console` blocks print what the guide shows, on a broker that kafka.sh has seeded.

Usage: guide_examples_test.py BROKER_NAME [PAGE...]. In the shown output, "…" stands for any text, and alone on a line for any
lines. Times, durations, rates, addresses and generated ids may differ, and so may the width of columns.
The blocks marked `console workload` run only on the broker of that name, where workload_test.py has started the workload.
"""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from bscope import wait_until
from real_kafka import kafka

PROJECT = Path(__file__).resolve().parents[2]
BROKER = kafka("status", "--name", sys.argv[1])["bootstrap"]
PAGES = [Path(name) for name in sys.argv[2:]] or sorted((PROJECT / "docs/guide").glob("*.md"))
FENCE = "```console workload" if sys.argv[1] == "workload" else "```console"
SHOWN_BROKER = "127.0.0.1:9092"
VOLATILE = re.compile(
    r"\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d(\.\d+)?|\b1\d{12}\b|127\.0\.0\.1:\d+|(?<![\w.])([\d.]+ (ms|s|min|h|d)\b ?)+"
    r"|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|(?<![\w-])[\w-]{21}[AQgw](?![\w-])"
)
RATE = re.compile(r"[\d.]+/s\b")  # whether one is known depends on the time since the seed
# On a busy machine, a broker may not list a new topic yet, and a short watch may end early.
TOO_EARLY = re.compile("not found \\(or hidden|ended before all earlier records")


def normalized(text):
    text = RATE.sub("-", text)
    return "".join(" ".join(VOLATILE.sub(" <> ", line).split()) + "\n" for line in text.splitlines() if line.strip())


def pattern_of(shown):
    lines = normalized(shown).splitlines()
    return "".join(r"(?:.*\n)*?" if line == "…" else ".*".join(map(re.escape, re.split(" ?… ?", line))) + "\n" for line in lines)


def examples_of(page):
    for block in re.findall(rf"^{FENCE}\n(.*?)^```", page.read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE):
        for example in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
            yield re.match(r"((?:.*[\\|]\n)*.*)\n((?s:.*))", example).groups()


def output_of(command, folder, environment):
    words = ["bash", "-c", f"exec 2>&1; {command.replace(SHOWN_BROKER, BROKER)}"]
    options = {"cwd": folder, "env": environment, "stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE}
    outputs = []

    def is_in_time():
        outputs.append(subprocess.run(words, text=True, timeout=120, check=False, **options).stdout)
        return not TOO_EARLY.search(outputs[-1])

    wait_until(is_in_time, lambda: f"the broker:\n{outputs[-1]}")
    return outputs[-1]


class GuideExamples(unittest.TestCase):
    def test_each_command_prints_what_is_shown(self):
        path = f"{Path(os.environ['BSCOPE']).parent}{os.pathsep}{os.environ['PATH']}"
        environment = os.environ | {"PATH": path, "BROKERSCOPE_BOOTSTRAP": BROKER, "TZ": "UTC"}
        for page in PAGES:
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            for name in ("resources", "examples", "scripts"):
                (folder / name).symlink_to(PROJECT / name)
            for command, shown in examples_of(page):
                with self.subTest(page.name, command=command):
                    printed = output_of(command, folder, environment)
                    self.assertTrue(re.fullmatch(pattern_of(shown), normalized(printed)), f"it printed:\n{printed}")

    def test_each_page_starts_with_an_example_or_a_picture(self):
        for page in PAGES:
            opening = page.read_text(encoding="utf-8").split("\n## ")[:2]
            self.assertRegex("".join(opening), r"```console\n|!\[", page.name)

    def test_the_comparison_notices_another_value(self):
        pattern = pattern_of("LAG  AGE\n…\n7  3 min 2 s  a…\n")
        self.assertTrue(re.fullmatch(pattern, normalized("LAG AGE\n1 -\n7 12 ms abc\n")))
        self.assertFalse(re.fullmatch(pattern, normalized("LAG AGE\n8 12 ms abc\n")))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
