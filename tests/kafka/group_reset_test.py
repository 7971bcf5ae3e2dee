#!/usr/bin/env python3
"""`groups reset` against a real broker."""

import json
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import uuid
from datetime import datetime
from pathlib import Path

from bscope import Proxy, bscope, command, create_topic, objects, wait_until
from real_kafka import kafka

BROKER = kafka("status", "--name", sys.argv.pop(1))["bootstrap"]


def run(*arguments):
    return bscope("-b", BROKER, "--format", "json", *arguments)


def send(api, body):
    def attempt():
        result = run("send", api, "--body", json.dumps(body), "--yes")
        return result.returncode == 0 and objects(result)[0]["response"]

    return wait_until(attempt, api)


def now():
    return f"@{time.time_ns() // 1_000_000}"


class Reset(unittest.TestCase):
    def setUp(self):
        self.name = f"reset-{uuid.uuid4()}"
        create_topic(("-b", BROKER), self.name, 2)
        for partition in "01":
            subprocess.run(["kcat", "-b", BROKER, "-P", "-t", self.name, "-p", partition], input=b"x\n" * 10, check=True)
        self.plan("--topic", self.name + ":0", "--to", "4", "--yes", status=0)

    def reset(self, *options):
        return run("groups", "reset", self.name, *options)

    def plan(self, *options, status=2):
        result = self.reset(*options)
        self.assertEqual(result.returncode, status, result.stderr)
        return [(one["partition"], one["from"], one["to"]) for one in objects(result)]

    def committed(self):
        return [one[1] for one in self.plan("--topic", self.name, "--to", "latest")]

    def refused(self, pattern, *options):
        result = self.reset(*options, "--yes")
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, pattern)

    def test_a_plan_changes_nothing(self):
        for target, offset in {"earliest": 0, "latest": 10, "7": 7, "+2": 6, "-3": 1, "-99": 0, "@0": 0, now(): 10}.items():
            self.assertEqual(self.plan("--to", target), [(0, 4, offset)], target)
        self.plan("--to", "0", "--yes", "--read-only")
        self.assertEqual(self.committed(), [4, None])

    def test_a_moment_is_restored_and_the_reset_undone(self):
        moment = now()
        self.plan("--topic", self.name, "--to", "9", "--yes", status=0)
        restored = self.reset("--as-of", moment, "--yes")
        self.assertEqual(self.committed(), [4, None])
        self.plan("--as-of", restored.stderr.split()[-1], "--yes", status=0)
        self.assertEqual(self.committed(), [9, 9])

    def test_another_groups_offsets_are_copied(self):
        self.plan("--topic", self.name + ":1", "--to", "8", "--yes", status=0)
        source, self.name, topic = self.name, self.name + "-copy", self.name
        self.assertEqual(self.plan("--from-group", source, "--topic", topic + ":1"), [(1, None, 8)])
        self.plan("--from-group", source, "--yes", status=0)
        self.assertEqual(self.plan("--to", "0"), [(0, 4, 0), (1, 8, 0)])
        self.refused('Group "nobody" not found', "--from-group", "nobody")

    def test_a_plan_and_an_export_are_read_from_a_file(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "offsets"
        path.write_text(self.reset("--topic", self.name, "--to", "7").stdout)
        self.plan("--from-file", path, "--yes", status=0)
        self.assertEqual(self.committed(), [7, 7])
        path.write_text(f"other,{self.name},0,1\n{self.name},{self.name},1,2\n")
        self.assertEqual(self.plan("--from-file", path), [(1, 7, 2)])
        path.write_text(f"{self.name},0,1\n{self.name},1,11\n")
        self.refused("offset 11 is beyond the log end", "--from-file", path)
        path.write_text(f"{self.name},0,1\n{self.name},1,x\n")
        self.refused('line 2: the offset "x"', "--from-file", path)
        self.assertEqual(self.committed(), [7, 7])

    def test_a_number_that_is_not_in_milliseconds_is_refused(self):
        for number, advice in {
            "1798624800": "1970-01-21.*in seconds, write @1798624800000 or @2026-12-30T10:00:00",
            "20261230": "a date, write @2026-12-30",
            "1798624800000000000": "nanoseconds, write @1798624800000 ",
        }.items():
            for option in ("--to", "--as-of"):
                result = self.reset(option, "@" + number, "--yes")
                self.assertEqual((result.returncode, result.stdout), (2, ""))
                self.assertRegex(result.stderr, advice)
        self.assertEqual(self.committed(), [4, None])

    def test_the_plan_states_the_time_as_read(self):
        result = bscope("-b", BROKER, "groups", "reset", self.name, "--to", "@2020-06-01 10:00", environment={"TZ": "XYZ-2"})
        self.assertIn("--to is read as 2020-06-01T10:00:00.000Z (UTC; local time 2020-06-01T12:00:00+02:00)", result.stderr)
        self.assertEqual(objects(self.reset("--to", "@2020-06-01T10:00+02"))[0]["time"], "2020-06-01T08:00:00.000Z")

    def commit(self, api, offset, metadata="", **fields):
        partition = {"partitionIndex": 0, "committedOffset": offset, "committedMetadata": metadata}
        send(api, {"groupId": self.name, "topics": [{"name": self.name, "partitions": [partition]}]} | fields)

    def stored(self):
        one = objects(run("groups", "describe", self.name))[0]["offsets"][0]
        return one["committed"], one["metadata"]

    def test_the_undo_time_is_that_of_a_record_and_not_of_our_clock(self):
        hint = self.reset("--to", "earliest", "--yes").stderr.split()[-1]
        undo_ms = round(datetime.fromisoformat(hint[1:]).timestamp() * 1000)
        records = objects(run("offsets", "--from", f"@{undo_ms}"))
        self.assertIn(undo_ms, [one["timestamp"] for one in records])
        self.assertEqual(self.plan("--as-of", hint), [(0, 0, 4)])

    def test_no_undo_is_offered_that_would_be_refused(self):
        self.commit("OffsetCommit", 500)
        self.assertRegex(self.reset("--to", "latest", "--yes").stderr, "cannot undo this: .*-0, 500, is outside its log\n$")

    def test_an_unchanged_offset_is_committed_too(self):
        self.commit("OffsetCommit", 4, "a")
        moment = now()
        self.commit("OffsetCommit", 4, "b")
        self.plan("--to", "4", "--yes", status=0)
        self.assertEqual(self.stored(), (4, "b"))
        self.plan("--as-of", moment, "--yes", status=0)
        self.assertEqual(self.stored(), (4, "a"))

    def test_a_pending_transactional_commit_does_not_win(self):
        started = send("InitProducerId", {"transactionalId": self.name, "transactionTimeoutMs": 600_000})
        producer = {"transactionalId": self.name} | {key: started[key] for key in ("producerId", "producerEpoch")}
        send("AddOffsetsToTxn", producer | {"groupId": self.name})
        self.commit("TxnOffsetCommit", 9, **producer)
        self.plan("--to", "4", "--yes", status=0)
        send("EndTxn", producer | {"committed": True})
        send("OffsetFetch", {"groups": [{"groupId": self.name, "topics": None}], "requireStable": True})
        self.assertEqual(self.stored()[0], 4)

    def through(self, rule, *options, api="OffsetCommit"):
        proxy = self.enterContext(Proxy("-b", BROKER, rules=[f"api:{api} => {rule}"]))
        return ["-b", proxy.address, "groups", "reset", self.name, "--to", "7", "--yes", *options]

    def test_a_moved_coordinator_is_retried_and_a_rejection_is_final(self):
        result = bscope(*self.through("error GROUP_AUTHORIZATION_FAILED count=1"))
        self.assertEqual((result.returncode, self.committed()), (1, [4, None]))
        self.assertIn("nothing was reset: the coordinator returned GROUP_AUTHORIZATION_FAILED", result.stderr)
        result = bscope(*self.through("error NOT_COORDINATOR count=2"))
        self.assertEqual((result.returncode, self.committed()), (0, [7, None]))

    def test_without_the_coordinators_time_the_undo_hint_has_an_offset(self):
        result = bscope(*self.through("cap ListOffsets=6", api="ApiVersions"))
        self.assertEqual(self.committed(), [7, None])
        self.plan(*result.stderr.split()[-4:], "--yes", status=0)
        self.assertEqual(self.committed(), [4, None])

    def test_a_lost_response_before_the_commit_changes_nothing(self):
        result = bscope(*self.through("drop response", "--timeout", "2s", api="OffsetFetch"))
        self.assertEqual((result.returncode, result.stderr.splitlines()[-1]), (3, "bscope: nothing was reset"))

    def test_a_lost_response_leaves_the_outcome_unknown(self):
        result = bscope(*self.through("drop response", "--timeout", "5s"))
        self.assertEqual(result.returncode, 3)
        self.assertRegex(result.stderr, "the reset may have been applied: .*no response.* undo it with --as-of @")
        self.assertEqual(self.plan("--as-of", result.stderr.split()[-1]), [(0, 7, 4)])

    def test_an_interrupt_during_the_commit_leaves_the_outcome_unknown(self):
        arguments = command(*self.through("drop response", "--timeout", "10m"))
        with subprocess.Popen(arguments, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
            wait_until(lambda: self.committed() == [7, None], "the commit")
            process.send_signal(signal.SIGINT)
            self.assertRegex(process.stderr.read(), "interrupted: the reset may have been applied.* undo it with --as-of @")
        self.assertEqual(process.returncode, -signal.SIGINT)

    def test_nothing_is_guessed(self):
        moment = now()
        self.plan("--to", "8", "--yes", status=0)
        topic = {"name": self.name, "partitions": [{"partitionIndex": 0, "offset": 6}]}
        send("DeleteRecords", {"topics": [topic], "timeoutMs": 30_000})
        self.refused("removed offset 4: the log starts at 6", "--as-of", moment)
        self.refused("beyond the log end, 10", "--to", "11")
        self.refused("no committed offsets at that time", "--as-of", "@2001-02-03")
        self.refused("no committed offset to shift", "--topic", self.name, "--to", "+1")
        self.refused('Topic "absent" not found', "--topic", "absent", "--to", "0")
        self.assertEqual(self.committed(), [8, None])

    def test_an_active_group_is_refused(self):
        consumer = ["kcat", "-q", "-b", BROKER, "-X", "client.id=worker", "-G", self.name, self.name]
        with subprocess.Popen(consumer, stdout=subprocess.DEVNULL) as member:
            try:
                wait_until(lambda: "worker" in run("groups", "describe", self.name).stdout, "the member")
                self.refused("the group is active .*1 member: worker", "--to", "earliest")
            finally:
                member.terminate()


if __name__ == "__main__":
    unittest.main()
