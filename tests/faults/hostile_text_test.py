#!/usr/bin/env python3
"""One hostile string as every name that a peer chooses, through every command that prints one."""

import json
import re
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import logs
from bscope import bscope
from fake_cluster import OFFSETS, FakeCluster, Partition

HOSTILE = "=evil\x1b]0;T\x07\x1b[31m\u009b\u202e\x7f\rFORGED<img src='x'>&\nFORGED"
CONTROLS = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]|^FORGED", re.MULTILINE)


class HostileText(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.cluster = cluster = cls.enterClassContext(FakeCluster())
        commit = logs.offset_commit(HOSTILE, HOSTILE, metadata=HOSTILE)
        records = [
            logs.group_metadata(HOSTILE, 1, {HOSTILE: [0]}, HOSTILE, HOSTILE),
            commit,
            logs.group_metadata(HOSTILE, 2, {HOSTILE + "2": [0]}, HOSTILE, HOSTILE + "2"),
            logs.offset_commit(HOSTILE, HOSTILE, 3, HOSTILE),
            logs.offset_commit(HOSTILE, HOSTILE + "gone"),
            (commit[0], None),
        ]
        data = HOSTILE.encode()
        plain = [Partition(batches=[logs.batch(0, data, data, header=data)])]
        offsets = [Partition(batches=[logs.batch(i, *record, timestamp=logs.NOW + i) for i, record in enumerate(records)])]
        cluster.name, cluster.groups = HOSTILE, {HOSTILE: (1, {HOSTILE: [0]})}
        cluster.topics = {OFFSETS: offsets, "t": plain, HOSTILE: plain}
        for topic in (OFFSETS, "t"):
            (cls.folder / f"{topic}-0").mkdir()
            cls.log(topic).write_bytes(b"".join(cluster.topics[topic][0].batches))

    @classmethod
    def log(cls, topic):
        return cls.folder / f"{topic}-0" / "00000000000000000000.log"

    def expect_text(self, *arguments, formats=("text", "json")):
        for form in formats:
            with self.subTest(arguments=arguments, format=form):
                result = bscope(*arguments, *(["--format", form] if form else []))
                output = result.stdout + result.stderr
                self.assertIn("evil", output)
                self.assertEqual([line for line in output.split("\n") if CONTROLS.search(line)], [])

    def test_files(self):
        offsets = self.log(OFFSETS)
        for arguments in (["dump", offsets], ["records", offsets], ["groups", "watch", "--report", "--file", offsets]):
            self.expect_text(*arguments)
        self.expect_text("dump", self.log("t"), formats=["text"])
        for option in ([], ["--state"], ["--answers"], ["--history", HOSTILE]):
            self.expect_text("offsets", "--file", offsets, *option)

    def test_a_map_key_in_the_path_of_an_error(self):
        (self.folder / "schemas").mkdir()
        (self.folder / "schemas" / "5.avsc").write_text('{"type":"map","values":"string"}')
        key = HOSTILE.encode()
        truncated = b"\0\0\0\0\5\2" + bytes([2 * len(key)]) + key + b"\x28ab"
        (self.folder / "map-0").mkdir()
        self.log("map").write_bytes(logs.batch(0, None, truncated))
        self.expect_text("dump", self.log("map"), "--schema-registry", self.folder / "schemas")
        self.expect_text("decode", truncated.hex(), "--value-as", "auto", "--schema-registry", self.folder / "schemas")

    def test_the_password_of_a_mistyped_address_is_masked(self):
        address = "ada:s3c@ret@" + self.cluster.address
        for arguments in (
            ["-b", self.cluster.address, "fetch", "t", "--schema-registry", address],
            ["-b", self.cluster.address, "fetch", "t", "--schema-registry=ftp://" + address],
            ["-b", self.cluster.address, "fetch", "t", address],
            ["-b", self.cluster.address, "send", "Metadata", "--target", address + "x"],
        ):
            result = bscope(*arguments)
            self.assertNotRegex(result.stdout + result.stderr, "s3c|ret@")
        self.assertIn('unexpected argument "ada:***@127', bscope("apis", address).stderr)

    def test_cluster_and_recording(self):
        recording = self.folder / "all.bsrec"
        at = ["-b", self.cluster.address, "--record", recording]
        for arguments in (
            ["groups", "list"],
            ["groups", "describe", HOSTILE],
            ["groups", "watch", "--since", "1h", "--for", "3s", "--report"],
            ["fetch", OFFSETS],
            ["offsets", "--answers"],
            ["offsets", "--diff-broker"],
            ["versions"],
            ["send", "Metadata", "--body", '{"topics":null}', "--show", "request,response,hex"],
            ["send", "DescribeGroups", "--body", json.dumps({"groups": [HOSTILE]})],
            ["--client-id", HOSTILE, "send", "ListGroups"],
            ["send", "DeleteGroups", "--dry-run", "--body", json.dumps({"groupsNames": [HOSTILE]})],
        ):
            self.expect_text(*at, *arguments)
        self.expect_text(*at, "fetch", "t", formats=["text"])
        self.expect_text(*at, "send", "ListGroups", formats=["table"])
        self.expect_text("recording", recording, "--to", "json", formats=[None])
        capture = self.folder / "all.pcapng"
        bscope("recording", recording, "--to", "pcapng", "--output", capture)
        for option in (["--verbose"], ["--fields", "response.groups[].groupId,response.brokers"]):
            self.expect_text("capture", capture, *option)

    def test_error_messages_and_junit(self):
        request, junit = self.folder / "refused.request", self.folder / "junit.xml"
        request.write_text('api: FindCoordinator\nexpect: response.errorMessage == "none"\n\n{"key":"g"}\n')
        with FakeCluster() as cluster:
            cluster.topics[OFFSETS] = [Partition()]
            cluster.FindCoordinator = lambda request: {"errorCode": 42, "errorMessage": HOSTILE}
            self.expect_text("-b", cluster.address, "send", "FindCoordinator")
            self.expect_text("-b", cluster.address, "run", request, "--junit", junit)
        self.assertEqual(list(ElementTree.parse(junit).iter("img")), [])


if __name__ == "__main__":
    unittest.main()
