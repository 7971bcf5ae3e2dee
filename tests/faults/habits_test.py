#!/usr/bin/env python3
"""bscope as someone types it who knows kcat and kubectl: help, completions, short options and a terminal."""

import json
import os
import pty
import subprocess
import tempfile
import unittest
from contextlib import suppress
from pathlib import Path

import logs
from bscope import bscope, command, objects
from fake_cluster import FakeCluster, Partition

COMMANDS = json.loads(bscope("help", "--format", "json").stdout)["commands"]
ACTIONS = next(one["actions"] for one in COMMANDS if one["name"] == "groups")


def on_terminal(*arguments):
    controller, terminal = pty.openpty()
    environment = {key: value for key, value in os.environ.items() if key != "NO_COLOR"} | {"TERM": "xterm"}
    with subprocess.Popen(command(*arguments), stdin=subprocess.DEVNULL, stdout=terminal, stderr=terminal, env=environment):
        os.close(terminal)
        output = b""
        with suppress(OSError):
            while chunk := os.read(controller, 4096):
                output += chunk
    os.close(controller)
    return output.decode()


class Help(unittest.TestCase):
    def test_every_page_fits_100_columns_and_has_no_parser_notation(self):
        pages = [[], *([one["name"]] for one in COMMANDS), *(["groups", one["name"]] for one in ACTIONS)]
        for words in pages:
            with self.subTest(words):
                text = bscope("help", *words).stdout
                self.assertEqual(bscope(*words, "--help").stdout, text)
                self.assertEqual([line for line in text.splitlines() if len(line) > 100], [])
                self.assertNotRegex(text, r":U?INT|TEXT:|in \[\d")
                self.assertIn("Examples:", text)

    def test_every_command_comes_before_the_options(self):
        commands = bscope("--help").stdout.split("options:")[0]
        for one in COMMANDS:
            self.assertIn(f"\n  {one['name']} ", commands)

    def test_an_action_shows_and_takes_only_its_own_options(self):
        self.assertNotIn("--lag", bscope("groups", "reset", "--help").stdout)
        whole = bscope("groups", "--help").stdout
        for option in {option for action in ACTIONS for option in action["options"]}:
            self.assertIn(option, whole)
        refused = bscope("groups", "--to", "latest", "list")
        self.assertEqual((refused.returncode, refused.stderr), (2, "bscope: --to applies only to groups reset\n"))

    def test_the_words_of_other_tools_lead_to_ours(self):
        for words, ours in ((["fetch", "t", "-o1"], "--from"), (["fetch", "t", "-f", "%s"], "--print"), (["lag"], "groups")):
            self.assertRegex(bscope(*words).stderr, f'did you mean "{ours}')

    def test_bash_completes_actions_and_values(self):
        script = bscope("completions", "bash").stdout
        cases = {
            "groups ''": "list describe watch reset simulate",
            "cons": "consume",
            "fetch t --isolation = read_c": "read_committed",
            "groups reset --dr": "--dry-run",
            "groups list --dr": "",
            "consume t --isolation read_c": "read_committed",
            "groups simulate --assignor coo": "cooperative-sticky",
            "produce t --input json-t": "json-text",
            "recording f --to pc": "pcapng",
            "send Metadata --format c": "csv",
        }
        for line, expected in cases.items():
            call = f'COMP_WORDS=(bscope {line}); COMP_CWORD={len(line.split())}; _bscope; echo "${{COMPREPLY[*]}}"'
            self.assertEqual(subprocess.check_output(["bash"], input=script + call, text=True).strip(), expected, line)


class WindowsPaths(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_wildcards_are_expanded_where_the_shell_does_not(self):
        for offset in (7, 0):
            (self.folder / f"{offset:020}.log").write_bytes(logs.batch(offset))
        (self.folder / "notes.txt").write_text("not a segment")
        named = bscope("dump", *sorted(self.folder.glob("*.log")), "--format", "json")
        self.assertEqual(len(objects(named)), 2)
        for pattern in ("*.log", "0" * 19 + "?.LOG"):
            self.assertEqual(bscope("dump", self.folder / pattern, "--format", "json").stdout, named.stdout)

    def test_each_command_reads_the_matches_and_names_a_pattern_without_any(self):
        (self.folder / "match.bin").write_bytes(b"\xff" * 64)
        for words in (["dump"], ["capture"], ["findings"], ["offsets", "--file"], ["groups", "watch", "--file"]):
            with self.subTest(words):
                expanded, named = (bscope(*words, self.folder / name) for name in ("*.bin", "match.bin"))
                self.assertEqual((expanded.stdout, expanded.stderr), (named.stdout, named.stderr))
                self.assertIn("*.pcap", bscope(*words, self.folder / "*.pcap").stderr)

    def test_a_path_that_lost_its_backslashes_or_kept_its_quotes_gets_advice(self):
        config = self.folder / "client.properties"
        for path, advice in (
            (r"C:\certs\ca.jks", "write each backslash twice"),
            (r"certs\trust.jks", "write each backslash twice"),
            ('"C:/my certs/ca.jks"', "Remove the quotes"),
            (r"C:\\certs\\ca.jks", "its permissions"),
        ):
            with self.subTest(path), FakeCluster() as cluster:
                config.write_text(f"security.protocol=SSL\nssl.truststore.location={path}\n")
                self.assertIn(advice, bscope("-b", cluster.address, "-F", config, "topics").stderr)


class WithCluster(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(FakeCluster())
        self.cluster.topics["orders"] = [Partition(batches=[logs.batch(n, value=b'{"a":"\x1b"}') for n in range(2)])]
        self.cluster.topics["t"] = [Partition(batches=[logs.batch(0, value=b'{"a":1}')])]
        self.cluster.groups["billing"] = (1, {})
        self.at = ["-b", self.cluster.address]

    def test_other_spellings_give_the_same_output(self):
        for theirs, ours in (
            ("topics list", "topics"),
            ("topics describe orders", "topics orders"),
            ("consume orders --from earliest -n 1 --json", "fetch orders --from beginning --max 1 --format json"),
        ):
            result = bscope(*self.at, *theirs.split())
            self.assertEqual((result.returncode, result.stdout), (0, bscope(*self.at, *ours.split()).stdout), result.stderr)
        self.cluster.topics["list"] = [Partition()]
        self.assertNotIn("orders", bscope(*self.at, "topics", "list").stdout)

    def test_the_variable_is_the_last_source_of_an_address(self):
        variable = {"BROKERSCOPE_BOOTSTRAP": self.cluster.address}
        for words in (["apis"], ["groups", "simulate", "--members", "1", "--partitions", "t=1"]):
            self.assertEqual(bscope(*words, environment=variable).returncode, 0)
        self.assertEqual(self.cluster.requests, [])
        self.assertIn("orders", bscope("topics", environment=variable).stdout)
        self.assertIn(self.cluster.address, bscope("produce", "orders", environment=variable).stderr)
        with FakeCluster() as other:
            self.assertNotIn("orders", bscope("-b", other.address, "topics", environment=variable).stdout)

    def test_a_missing_topic_gets_one_sentence(self):
        for words in (["topics"], ["fetch"], ["produce", "-y"]):
            result = bscope(*self.at, *words, "ordrs")
            self.assertIn('Topic "ordrs" not found (or hidden by ACLs). Did you mean "orders"?', result.stderr)
            self.assertEqual(result.returncode, 1)

    def test_the_example_for_jq_has_the_value(self):
        (record,) = objects(bscope(*self.at, "fetch", "t", "--json", "--value-as", "json"))
        self.assertEqual(record["valuePayload"]["decoded"], {"a": 1})

    def test_only_a_terminal_gets_readable_records(self):
        self.assertRegex(on_terminal(*self.at, "fetch", "t"), r'0:0 \d{4}-\d\d-\d\dT.* value \{"a":1\}')
        self.assertRegex(bscope(*self.at, "fetch", "t").stdout, r'0:0 \d+ .* value "\{\\"a\\":1\}"')
        self.assertNotIn("\x1b", on_terminal(*self.at, "fetch", "orders"))

    def test_a_wait_shows_its_progress_on_a_terminal(self):
        self.cluster.frozen.add(1)
        self.assertRegex(on_terminal(*self.at, "--timeout", "4s", "topics"), r"\rconnecting.*: \d s")
        self.assertNotIn("\r", bscope(*self.at, "--timeout", "2s", "topics").stderr)


if __name__ == "__main__":
    unittest.main()
