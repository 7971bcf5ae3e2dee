"""The same lines give the same timeline in every layout, encoding and time zone."""

import gzip
import json
import subprocess
import unittest
from datetime import datetime, timedelta

from bscope import command, objects
from stored_logs import BROKER, DORA, StoredLogs, only, reasons

HOUR = timedelta(hours=1)


def kafka(time, text):
    return f"[{time:%F %T},{time.microsecond // 1000:03}] {text}"


def quoted(text):
    return '"' + text.replace('"', '""') + '"'


def wrapped(line):
    return "\n".join(line[at : at + 100].rstrip() for at in range(0, len(line), 100))


LAYOUTS = {
    "Strimzi": lambda time, text: f"{time:%F %T,%f} {text} [data-plane-kafka-request-handler-3]",
    "log4j DATE": lambda time, text: f"{time:%d %b %Y %T,%f} [main] {text}",
    "zone": lambda time, text: f"{time - 5.5 * HOUR:%FT%T.%f}-0530 {text}",
    "two lines": lambda time, text: f"{time:%b %d, %Y %I:%M:%S.%f %p} some.Logger log\n{text}",
    "colours": lambda time, text: f"\x1b[36mapp-1  |\x1b[0m \x1b[2m{time:%F %T.%f}\x1b[0;39m \x1b[32m{text}\x1b[m",
    "grep": lambda time, text: f"server.log.2026-12-27-23:1204:{kafka(time, text)}",
    "journald": lambda time, text: f"{time:%b %d %T} node-1 java[812]: {kafka(time, text)}",
    "kubectl": lambda time, text: f"[pod/a-0/a] {time:%FT%T.%f}000Z {kafka(time + HOUR, text)}",
    "CRI": lambda time, text: f"{time:%FT%T.%f}000Z stdout P {text[:95]}\n{time:%FT%T.%f}000Z stdout F {text[95:]}",
    "Docker": lambda time, text: json.dumps({"log": kafka(time + HOUR, text) + "\n", "time": f"{time:%FT%T.%f}Z"}),
    "nested JSON": lambda time, text: json.dumps({"log": json.dumps({"msg": text, "ts": f"{time:%FT%T.%f}Z"})}),
    "escaped JSON": lambda time, text: json.dumps({"m": kafka(time, text)}).replace("'", "\\u0027").replace("=", "\\u003d"),
    "indented JSON": lambda time, text: json.dumps({"text": text, "a": {"b": 1}, "time": f"{time:%FT%T.%f}Z"}, indent=2),
    "logfmt": lambda time, text: f"ts={time:%FT%T.%f}Z msg={json.dumps(text)} app=a",
    "Kibana CSV": lambda time, text: f'{quoted(text)};"{time:%b %d, %Y @ %T.%f}";other',
    "terminal": lambda time, text: wrapped(kafka(time, text)),
    "web page": lambda time, text: kafka(time, text).replace(" ", "\u00a0"),
}


def story(events):
    return [{key: value for key, value in event.items() if key != "line"} for event in events]


class Wrappers(StoredLogs):
    def rewrite(self, name, layout):
        entries = [(datetime.fromisoformat(line[1:24]), line[26:]) for line in self.lines(name) if line.startswith("[2026")]
        return self.write("other-" + name, [layout(time, text) for time, text in entries])

    def story(self, *names):
        return story(self.watch("java-eager", *names))

    def test_layouts(self):
        for name in (BROKER, DORA):
            expected = self.story(name)
            for title, layout in LAYOUTS.items():
                with self.subTest(title, name=name):
                    self.assertEqual(self.story(self.rewrite(name, layout)), expected)

    def test_stored_wrappers(self):
        for name in ("compose.log", "ecs.jsonl", "newest-first.csv", "spring-dora.log"):
            self.assertEqual(self.story("wrapped-" + name), self.story(DORA if "dora" in name else BROKER), name)

    def test_quotes_in_quoted_lines(self):
        name = "librdkafka-cgrp-eager-dora.log"
        for lines in (map(quoted, reversed(self.lines(name))), [json.dumps([{"line": line} for line in self.lines(name)])]):
            self.assertEqual(story(self.watch("rd-eager", self.write("quoted", lines))), story(self.watch("rd-eager", name)))

    def test_encodings(self):
        text = "\r\n".join(self.lines(BROKER))
        broken = text.replace("-da45ad1a-08", "-da45ad1a-\r\n08").encode()
        for content in (*map(text.encode, ("utf-8-sig", "utf-16")), gzip.compress(text.encode()), broken):
            self.assertEqual(self.story(self.write("encoded", content)), self.story(BROKER))
        self.assertEqual(self.story(self.write("encoded", ("\ufeff" + text).encode("utf-16-be"))), self.story(BROKER))
        for encoding, cause in (("utf-16-be", "UTF-16 without a byte order mark"), ("utf-32", "UTF-32")):
            result = self.run_watch([self.write("encoded", text.encode(encoding))], "java-eager")
            self.assertEqual(result.returncode, 2)
            self.assertIn(cause, result.stderr)

    def test_rotated_files_in_a_folder(self):
        for name in (BROKER, DORA):
            lines = self.lines(name)
            self.write(f"rotated/{name}", lines[40:])
            self.write(f"rotated/{name}.1.gz", gzip.compress("\n".join(lines[:40]).encode()))
        self.assertEqual(only(self.story("rotated"), "memberLeft"), only(self.story(BROKER, DORA), "memberLeft"))

    def test_standard_input(self):
        arguments = command("groups", "watch", "java-eager", "--file", "-", "--format", "json")
        result = subprocess.run(arguments, input="\n".join(self.lines(BROKER)), capture_output=True, text=True, check=True)
        self.assertEqual(story(objects(result)), self.story(BROKER))

    def test_overlong_lines_and_binary_parts_are_counted(self):
        lines = self.lines(BROKER)
        result = self.run_watch([self.write("damaged", [*lines[:50], "x" * 2**21, "\0\1" * 999, *lines[50:]])], "java-eager")
        self.assertEqual(story(objects(result)), self.story(BROKER))
        self.assertIn("skipped 1 over 1 MiB and 1 with binary data", result.stderr)

    def test_the_zone_is_stated_and_can_be_set(self):
        local = self.rewrite(BROKER, lambda time, text: kafka(time + HOUR, text))
        self.assertIn("times read as UTC", self.run_watch([local]).stderr)
        self.assertEqual(self.run_watch([local], "--log-zone", "utc").stdout, self.run_watch([local]).stdout)
        for zone in ("+01:00", "+1", "Europe/Berlin"):
            self.assertEqual(story(objects(self.run_watch([local], "java-eager", "--log-zone", zone))), self.story(BROKER))
        self.assertEqual(self.run_watch([local], "--log-zone", "Mars/Tharsis").returncode, 2)

    def test_files_are_aligned(self):
        expected = self.story(BROKER, DORA)
        self.assertEqual(self.story(BROKER, self.rewrite(DORA, lambda time, text: kafka(time - 8 * HOUR, text))), expected)
        self.assertEqual(self.story(BROKER, self.rewrite(DORA, lambda time, text: f"{time:%T.%f} {text}")), expected)
        local = self.rewrite(BROKER, lambda time, text: kafka(time + 9 * HOUR, text))
        self.assertEqual(self.story(local, "wrapped-spring-dora.log"), expected)
        for layout in (lambda time, text: kafka(time + timedelta(seconds=47), text), lambda _, text: text):
            events = self.story(BROKER, self.rewrite(DORA, layout))
            for name in ("memberJoined", "memberLeft", "rebalanceStarted"):
                self.assertEqual(only(events, name), only(expected, name))

    def test_lines_without_times_keep_their_order(self):
        events = self.story(self.rewrite(BROKER, lambda _, text: text))
        self.assertEqual(reasons(events), reasons(self.story(BROKER)))
        self.assertEqual([(one["time"], one["durationMs"]) for one in only(events, "rebalanceEnded")], [(None, None)] * 13)


if __name__ == "__main__":
    unittest.main()
