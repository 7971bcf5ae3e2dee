#!/usr/bin/env python3
"""The manual's "Scenario results" against kfake and Mokapi. Mokapi binds every address, so the brokers run in a network
namespace that has only loopback. Go and npm come from conda-forge if they are missing."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, command, objects, wait_until

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "brokerscope/other-brokers"
MOKAPI = "@go-mokapi/linux-x64@0.52.0"
MOKAPI_ADDRESS = "127.0.0.1:9092"


def run_tool(package, *arguments):
    prefix = CACHE / package
    if not shutil.which(arguments[0]):
        if not prefix.exists():
            subprocess.run(["micromamba", "create", "-y", "-q", "-p", prefix, "-c", "conda-forge", package], check=True)
        arguments = ("micromamba", "run", "-p", prefix, *arguments)
    subprocess.run(arguments, cwd=CACHE, check=True)


def install():
    shutil.copytree(HERE / "kfake", CACHE, dirs_exist_ok=True)
    run_tool("go-nocgo", "go", "build", "-mod=mod", "-o", "kfake", "main.go")
    run_tool("nodejs", "npm", "install", "--silent", "--ignore-scripts", "--prefix", CACHE, MOKAPI)


def documented(column):
    """The scenarios that the table lists as different."""
    page = (HERE.parents[1] / "docs/development/performance.md").read_text()
    rows = [line.split("|")[1:-1] for line in page.split("# Scenario results\n")[1].split("\n#")[0].splitlines()]
    rows = [row for row in rows if len(row) == 3 and row[column].strip() not in ("same", "unsupported")]
    return {name for row in rows for name in re.findall("`(.+?)`", row[0])}


class OtherBrokers(unittest.TestCase):
    def start(self, *arguments, **options):
        process = self.enterContext(subprocess.Popen(arguments, text=True, **options))
        self.addCleanup(process.kill)
        return process

    def assert_as_documented(self, address, column):
        wait_until(lambda: "not Apache Kafka" in bscope("-b", address, "versions").stdout, "the broker")
        arguments = command("-b", address, "--timeout", "12s", "check", "--scenarios", "--yes", "--format", "json")
        results = objects(subprocess.run(arguments, stdout=subprocess.PIPE, text=True, check=False))
        self.assertEqual({one["scenario"] for one in results if one["verdict"] == "differs"}, documented(column))
        self.assertEqual([one["actual"] for one in results if one["verdict"] == "notRun"], [])

    def test_kfake(self):
        broker = self.start(CACHE / "kfake", stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assert_as_documented(broker.stdout.readline().strip(), 1)

    def test_mokapi(self):
        config = Path(self.enterContext(tempfile.TemporaryDirectory())) / "api.json"
        servers = {"broker": {"host": MOKAPI_ADDRESS, "protocol": "kafka"}}
        config.write_text(json.dumps({"asyncapi": "3.0.0", "info": {"title": "scenarios", "version": "1"}, "servers": servers}))
        program = CACHE / "node_modules/@go-mokapi/linux-x64/bin/mokapi"
        program.chmod(0o755)
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        self.start(program, "--providers-file-filename", config, "--api-search-enabled=false", **quiet)
        self.assert_as_documented(MOKAPI_ADDRESS, 2)


if __name__ == "__main__":
    if sys.argv[1:] != ["isolated"]:
        install()
        os.execvp("unshare", ["unshare", "--map-root-user", "--net", sys.executable, __file__, "isolated"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    unittest.main(argv=sys.argv[:1])
