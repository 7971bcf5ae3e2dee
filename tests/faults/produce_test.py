#!/usr/bin/env python3
"""produce against a broker that fails before and after the append."""

import base64
import collections
import random
import signal
import struct
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from bscope import bscope, command, objects, wait_until
from fake_cluster import FakeCluster, Partition

NOT_LEADER, TIMED_OUT, TOO_LARGE, LOADING, DENIED, OUT_OF_ORDER, DUPLICATE, UNKNOWN_PRODUCER = 6, 7, 10, 14, 31, 45, 46, 59
CORRUPT, REPLICA_NOT_AVAILABLE, FENCED_EPOCH, INVALID_RECORD, THROTTLED = 2, 9, 74, 87, 89
CLOSE = "close"
LINES = [f"k{n}:value" for n in range(40)]


class Leader(FakeCluster):
    """Checks sequence numbers as Kafka does. Each request takes the next error of its list."""

    def __init__(self):
        super().__init__()
        self.apis |= {"Produce": (0, 3, 9), "InitProducerId": (22, 0, 4)}
        self.log, self.init_errors, self.errors, self.sequences = [], [], [], {}
        self.topics["t"] = [Partition(batches=self.log)]
        self.max_bytes = 1 << 20
        self.throttle_ms = 0

    def InitProducerId(self, request):
        return {"errorCode": self.init_errors.pop(0)} if self.init_errors else {"producerId": self.count("InitProducerId")}

    def Produce(self, request):
        error = self.errors.pop(0) if self.errors else 0
        if error in (0, NOT_LEADER, TIMED_OUT, CLOSE):
            error = self.append(base64.b64decode(request.body["topicData"][0]["partitionData"][0]["records"])) or error
        if error == CLOSE:
            raise ConnectionAbortedError
        return {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error}]}], "throttleTimeMs": self.throttle_ms}

    def append(self, batch):
        producer, _, first, count = struct.unpack_from(">qhii", batch, 43)
        latest = self.sequences.setdefault(producer, collections.deque(maxlen=5))
        if len(batch) > self.max_bytes:
            return TOO_LARGE
        if producer >= 0 and latest and first != latest[-1].stop:
            return 0 if range(first, first + count) in latest else OUT_OF_ORDER
        latest.append(range(first, first + count))
        self.log += [struct.pack(">q", len(self.log)) + batch[8:]] + [b""] * (count - 1)
        return 0


class Leaders(FakeCluster):
    """Brokers that count the records of each partition."""

    def __init__(self, leaders):
        super().__init__(brokers=max(leaders))
        self.apis |= {"Produce": (0, 3, 9), "InitProducerId": (22, 0, 4)}
        self.topics["t"] = [Partition(leader) for leader in leaders]
        self.counts, self.silent, self.errors = collections.Counter(), set(), []

    def InitProducerId(self, request):
        return {"producerId": self.count("InitProducerId")}

    def Produce(self, request):
        error = self.errors.pop(0) if self.errors else 0
        responses = []
        for one in request.body["topicData"][0]["partitionData"]:
            code = error if self.topics["t"][one["index"]].leader == request.node else NOT_LEADER
            if code == 0:
                self.counts[one["index"]] += struct.unpack_from(">i", base64.b64decode(one["records"]), 57)[0]
            responses.append({"index": one["index"], "errorCode": code})
        return None if request.node in self.silent else {"responses": [{"name": "t", "partitionResponses": responses}]}


class ManyPartitions(unittest.TestCase):
    def start(self, leaders, *options, stdin=subprocess.PIPE):
        self.cluster = self.enterContext(Leaders(leaders))
        arguments = command("-b", self.cluster.address, "produce", "t", "--yes", "--key-separator", ":", *options)
        self.process = subprocess.Popen(arguments, stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.addCleanup(self.process.communicate)
        self.addCleanup(self.process.kill)

    def start_with_file(self, leaders, lines, *options):
        file = self.enterContext(tempfile.TemporaryFile("w+"))
        file.writelines(lines)
        file.seek(0)
        self.start(leaders, *options, stdin=file)

    def write(self, text, total):
        self.process.stdin.write(text)
        self.process.stdin.flush()
        wait_until(lambda: self.cluster.counts.total() == total, f"{total} records")

    def end(self, status):
        """The last message."""
        self.messages = self.process.stderr.read()
        self.assertEqual(self.process.wait(), status, self.messages)
        return self.messages.splitlines()[-1]

    def test_a_broker_gets_one_request_for_all_its_partitions(self):
        self.start_with_file([1, 2, 3] * 100, (f"k{n}:v\n" for n in range(10_000)))
        self.assertEqual(self.end(0), "wrote 10000 records to t")
        self.assertEqual([self.cluster.count("Produce", node) for node in (1, 2, 3)], [1, 1, 1])
        self.assertEqual((len(self.cluster.counts), self.cluster.counts.total()), (300, 10_000))

    def test_records_without_a_key_avoid_a_partition_without_a_leader(self):
        self.start_with_file([1, -1, 1], (f"{n}\n" for n in range(60_000)))
        self.assertEqual(self.end(0), "wrote 60000 records to t")
        self.assertEqual(set(self.cluster.counts), {0, 2})

    def test_a_key_without_a_leader_is_not_written_and_stops_no_other(self):
        self.start_with_file([1, -1], ["k1:x\n", "a:x\n"], "--timeout", "2s")
        self.assertEqual(self.end(1), "bscope: wrote 1 record to t; 1 not written")
        self.assertIn("t-1: 1 record rejected: LEADER_NOT_AVAILABLE (5): not sent", self.messages)

    def test_added_partitions_are_used(self):
        self.start([1, 1], "-X", "metadata.max.age.ms=0")
        self.write("k1:x\n", 1)
        self.cluster.topics["t"] += [Partition(), Partition(), Partition()]
        self.write("k1:x\n", 2)
        self.assertEqual(self.cluster.counts, {1: 1, 2: 1})

    def test_a_gap_in_the_sequence_is_retried_and_reported(self):
        self.start([1])
        self.write("first\n", 1)
        self.cluster.errors = [OUT_OF_ORDER]
        self.write("second\n", 2)
        self.assertRegex(
            self.process.communicate()[1], "(?s)records before line 2 may be lost.*wrote 2 records to t; up to 1 may be lost"
        )
        self.assertEqual(self.process.returncode, 1)

    def test_a_closed_pipe_does_not_stop_the_writes(self):
        self.start([1], "--format", "json")
        self.process.stdout.close()
        self.write("first\n", 1)
        self.write("second\n", 2)
        self.process.stdin.close()
        self.process.stdin = self.process.stdout = None
        self.assertEqual(self.end(0), "wrote 2 records to t")

    def test_an_interrupt_reports_the_lines_and_drops_a_partial_one(self):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.start([1], "--quiet")
            self.write("first\nsecond\nthi", 2)
            self.process.send_signal(number)
            self.assertEqual(self.end(-number), "bscope: interrupted: wrote 2 records to t; stopped before line 3")
            self.assertEqual(self.cluster.counts.total(), 2)

    def test_nothing_is_sent_after_an_interrupt_before_the_first_batch(self):
        self.start([1], "--timeout", "10m")
        self.cluster.InitProducerId = lambda request: None
        self.write("first\n", 0)
        wait_until(lambda: self.cluster.count("InitProducerId"), "the request")
        self.process.send_signal(signal.SIGINT)
        self.assertEqual(self.end(-signal.SIGINT), "bscope: interrupted: wrote 0 records to t; stopped before line 1")

    def test_a_silent_broker_delays_no_other_and_leaves_its_records_unknown(self):
        self.start([1, 2], "--timeout", "10m")
        self.cluster.silent = {2}
        self.write("k1:x\n", 1)
        self.write("k1:y\na:x\n", 2)
        self.process.send_signal(signal.SIGINT)
        summary = "wrote 1 record to t; 1 may have been written; 1 not written; stopped before line 4"
        self.assertEqual(self.end(-signal.SIGINT), "bscope: interrupted: " + summary)


class Produce(unittest.TestCase):
    def setUp(self):
        self.broker = self.enterContext(Leader())
        self.command = command("-b", self.broker.address, "produce", "t", "--yes", "--format", "json")

    def produce(self, *options, given=None, errors=(), status=0):
        self.broker.log.clear()
        self.broker.errors = list(errors)
        given = "\n".join([*LINES, ""]).encode() if given is None else given
        result = subprocess.run([*self.command, *options], input=given, capture_output=True, timeout=120, check=False)
        result.stderr = result.stderr.decode()
        self.assertEqual(result.returncode, status, result.stderr)
        return result

    def written(self, form="%s"):
        return bscope("-b", self.broker.address, "fetch", "t", "--print", form + "\n").stdout.splitlines()

    def assert_duplicate_reported(self, reason, *options, errors=(NOT_LEADER,), status=1):
        result = self.produce("--quiet", *options, errors=errors, status=status)
        self.assertEqual("wrote 40 records to t; 40 may have been written twice" in result.stderr, status == 1)
        self.assertEqual(self.written(), LINES * 2)
        self.assertRegex(result.stderr, f"possible duplicate.*lines 1 to 40.*{reason}")
        self.assertTrue(objects(result)[0]["possibleDuplicate"])

    def test_a_resent_batch_with_old_timestamps_is_a_possible_duplicate(self):
        for hours, errors, is_reported in ((36, [CLOSE], True), (36, [CORRUPT], False), (36, [], False), (0, [CLOSE], False)):
            with self.subTest(hours=hours, errors=errors):
                line = b'{"value":"v","timestamp":%d}\n' % ((time.time() - hours * 3600) * 1000)
                result = self.produce("--input", "json-text", given=line, errors=errors, status=int(is_reported))
                self.assertEqual(objects(result)[0].get("possibleDuplicate", False), is_reported)
                self.assertEqual("producer.id.expiration.ms" in result.stderr, is_reported)

    def test_timestamps_are_times_or_milliseconds(self):
        lines = b'{"timestamp":"2026-03-04T08:00:00Z"}\n{"timestamp":"1970-01-02"}\n{"timestamp":631152000000}\n'
        self.produce("--input", "json-text", given=lines)
        self.assertEqual(self.written("%T"), ["1772611200000", "86400000", "631152000000"])
        for form in ("json", "json-text", "json-base64"):
            for number in (b"1772611200", b'"1772611200"', b"1772611200000000"):
                result = self.produce("--input", form, given=b'{"timestamp":%s}' % number, status=2)
                self.assertRegex(result.stderr, "line 1: timestamp.*seconds, write 1772611200000 ")
                self.assertEqual(self.written(), [])
        self.produce("--input", "json", given=b'{"offset":0,"timestamp":1772611200}')
        self.assertEqual(self.written("%T"), ["1772611200"])

    def test_aborted_records_and_markers_are_skipped_and_pending_ones_refused(self):
        lines = (
            b'{"offset":0,"value":"YQ==","transaction":"committed"}\n{"offset":1,"value":"Yg==","transaction":"aborted"}\n'
            b'{"offset":2,"control":{"type":0},"transactional":true,"transaction":"aborted"}\n{"offset":3,"value":"Yw=="}\n'
        )
        skipped = "skipped 1 aborted record and 1 transaction marker\n"
        self.assertIn(skipped, self.produce("--input", "json", "--dry-run", given=lines).stderr)
        self.assertEqual(self.produce("--input", "json", given=lines).stderr, "wrote 2 records to t; " + skipped)
        self.assertEqual(self.written(), ["a", "c"])
        for state in (b"pending", b"ABORTED"):
            self.produce("--input", "json", given=b'{"offset":0,"value":"YQ==","transaction":"%s"}' % state, status=2)
            self.assertEqual(self.written(), [])

    def test_a_closed_standard_input_is_unreadable(self):
        self.command = ["sh", "-c", 'exec "$@" <&-', "sh", *self.command]
        self.assertIn("standard input", self.produce(status=2).stderr)

    def test_no_connection_takes_the_place_of_a_closed_output(self):
        self.command = ["sh", "-c", 'exec "$@" >&- 2>&-', "sh", *self.command]
        self.produce(status=2)
        self.assertEqual(self.written(), LINES)

    def test_a_line_is_refused_at_the_limit_before_it_ends(self):
        arguments = [*self.command, "--limit", "frame=10000"]
        with subprocess.Popen(arguments, stdin=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0) as process:
            process.stdin.write(b"a" * 20_000)
            self.assertEqual(process.wait(120), 2)
            self.assertIn(b"line 1: longer than the limit frame=10000", process.stderr.read())

    def test_a_retry_after_the_append_is_written_once(self):
        self.broker.init_errors = [LOADING]
        for errors in (
            [NOT_LEADER, TIMED_OUT, CLOSE],
            [CLOSE, DUPLICATE],
            [UNKNOWN_PRODUCER],
            [DENIED],
            [OUT_OF_ORDER],
            [CORRUPT, REPLICA_NOT_AVAILABLE, FENCED_EPOCH, THROTTLED],
        ):
            self.assertEqual(self.produce(errors=errors).stderr, "wrote 40 records to t\n")
            self.assertEqual(self.written(), LINES)

    def produce_many_batches(self, errors, status=0):
        lines = [f"{n:010000}" for n in range(500)]
        self.broker.log.clear()
        self.broker.errors = errors
        with tempfile.TemporaryFile("w+") as file:
            print(*lines, sep="\n", file=file)
            file.seek(0)
            result = subprocess.run(self.command, stdin=file, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(result.returncode, status, result.stderr)
        return result.stderr

    def test_batches_in_flight_behind_a_failure_are_written_once_and_in_order(self):
        for seed in range(3):
            errors = random.Random(seed).choices([0, 0, 0, NOT_LEADER, TIMED_OUT, CLOSE, CORRUPT], k=10)
            self.assertEqual(self.produce_many_batches(errors), "wrote 500 records to t\n", seed)
            self.assertEqual([line.lstrip("0") or "0" for line in self.written()], [str(n) for n in range(500)], seed)

    def test_batches_behind_a_rejected_one_are_not_written(self):
        messages = self.produce_many_batches([0, 0, 0, INVALID_RECORD], status=1)
        self.assertIn(f"wrote {len(self.broker.log)} records", messages)
        self.assertNotIn("may have been", messages)

    def test_a_throttling_broker_is_reported_and_gets_no_request_meanwhile(self):
        self.broker.throttle_ms = 3_600_000
        with subprocess.Popen(
            self.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        ) as process:
            print("x" * 400_000, "y" * 400_000, sep="\n", file=process.stdin, flush=True)
            self.assertIn("throttled by broker 1", process.stderr.readline())
            process.send_signal(signal.SIGINT)
            self.assertIn("wrote 1 record to t;", process.stderr.read())
        self.assertEqual(self.broker.count("Produce"), 1)

    def test_a_request_stays_within_the_configured_size(self):
        self.produce("-X", "max.request.size=2500", given=(b"x" * 1000 + b"\n") * 20)
        self.assertEqual(len(self.broker.log), 20)
        self.assertLessEqual(max(map(len, self.broker.log)), 2500)

    def test_a_key_needs_a_partition_if_the_partitioner_is_unknown(self):
        for setting in ("partitioner.class=com.example.ByRegion", "partitioner=random", "partitioner=murmur2x"):
            for options in ([], ["--dry-run"]):
                self.assertIn(setting, self.produce("-X", setting, "-K:", *options, status=2).stderr)
                self.assertEqual(self.written(), [])
        self.produce("-X", setting)
        self.produce("-X", setting, "-K:", "--partitioner", "java")
        self.produce("-X", setting, "--input", "json-text", "--keep-partitions", given=b'{"key":"k","partition":0}')
        self.command[self.command.index("t")] = "t:0"
        self.produce("-X", setting, "-K:")

    def test_each_possible_duplicate_is_reported(self):
        self.assert_duplicate_reported("acks=1", "--acks", "1", status=0)
        self.assert_duplicate_reported("producer id expired", errors=[CLOSE, UNKNOWN_PRODUCER])
        self.broker.init_errors = [DENIED]
        self.assert_duplicate_reported("CLUSTER_AUTHORIZATION_FAILED")
        del self.broker.apis["InitProducerId"]
        self.assert_duplicate_reported("does not support InitProducerId")

    def test_an_unknown_outcome_is_final_without_idempotence(self):
        for error, status in ((CLOSE, 3), (TIMED_OUT, 1)):
            self.assertIn("may have been written", self.produce("--acks", "1", errors=[error], status=status).stderr)
            self.assertEqual(self.written(), LINES)

    def test_other_failures_are_not_retried(self):
        self.assertIn("40 may have been written", self.produce(errors=[DUPLICATE], status=1).stderr)
        self.assertNotIn("may have been written", self.produce(errors=[INVALID_RECORD], status=1).stderr)
        self.broker.trailer = lambda request: b"x" if request.api == "Produce" else b""
        self.produce(status=3)
        self.assertEqual(self.broker.count("Produce"), 3)

    def test_a_split_keeps_the_order_and_stops_at_a_record_that_is_too_large(self):
        self.broker.max_bytes = 300
        given = "\n".join([*LINES, "x" * 300, "later", ""]).encode()
        result = self.produce(given=given, errors=[0, 0, 0, NOT_LEADER, 0, CLOSE], status=1)
        self.assertRegex(result.stderr, "MESSAGE_TOO_LARGE.*line 41; 1 later record")
        self.assertEqual(self.written(), LINES)

    def test_a_recording_that_cannot_grow_fails_and_shows_its_loss(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "run.bsrec"
        self.command = ["sh", "-c", 'ulimit -f 16; exec "$@"', "sh", *self.command]
        result = self.produce("--record", path, "--quiet", given=b"x" * 20_000, status=2)
        self.assertRegex(result.stderr, "(?s)File too large.*recording is incomplete: 1 exchange")
        listing = bscope("recording", path)
        self.assertIn("1 exchange not recorded: the run is incomplete", listing.stderr)
        self.assertEqual(listing.returncode, 1)

    def test_a_duration_has_several_units_and_a_maximum(self):
        for duration in ("1d", "1h30m", "23h59m60s", "1s500ms", "90"):
            self.produce("--timeout", duration, given=b"")
        for duration in ("48h", "2d", "1d1ms", "9" * 30):
            self.assertIn("maximum of 24h", self.produce("--timeout", duration, status=2).stderr)
        for duration in ("30m1h", "1h1h", "1h30", "h", "0", "-1s", "1.5s"):
            self.assertIn("not a duration", self.produce("--timeout=" + duration, status=2).stderr)

    def test_an_interrupted_send_names_its_write(self):
        self.broker.Produce = lambda request: None
        body = '{"acks":1,"topicData":[{"name":"t","partitionData":[{"index":0,"records":[{"value":"v"}]}]}]}'
        arguments = command("-b", self.broker.address, "send", "Produce", "--body", body, "--yes")
        with subprocess.Popen(arguments, stderr=subprocess.PIPE, text=True) as process:
            wait_until(lambda: self.broker.count("Produce"), "the request")
            process.terminate()
            self.assertEqual(process.stderr.read(), "bscope: interrupted: Produce may have been sent and applied\n")
        self.assertEqual(process.returncode, -signal.SIGTERM)

    def test_a_byte_order_mark_selects_the_encoding(self):
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            self.produce("--key-separator", ":", given="\ufeffk:é😀\r\nk:\u0a0a".encode(encoding))
            self.assertEqual(self.written("%k=%s"), ["k=é😀", "k=\u0a0a"])
        for tail in (b"b", b"\x00\xd8", b"\x00\xdcb\x00"):
            self.assertIn("line 2: invalid UTF-16", self.produce(given=b"\xff\xfea\x00\n\x00" + tail, status=2).stderr)
            self.assertEqual(self.written(), ["a"])
        self.assertIn("UTF-32", self.produce(given="a\n".encode("utf-32"), status=2).stderr)
        for encoding in ("utf-16-le", "utf-16-be"):
            self.assertIn("without a byte order mark", self.produce(given="ab\n".encode(encoding), status=2).stderr)
            self.assertEqual(self.written(), [])
        self.produce(given=b"a\0b\n")
        self.assertEqual(self.written(), ["a\0b"])

    def test_a_lone_carriage_return_is_data_and_gives_one_warning(self):
        stderr = self.produce("--quiet", given=b"a\r\nb\rc\nd\re\r").stderr
        self.assertRegex(stderr, r"^bscope: warning: line 2: a carriage return \(CR\) .* tr '\\r' '\\n'\n$")
        self.assertEqual(self.written("%S"), ["1", "3", "3"])
        self.assertEqual(self.produce("--quiet", given=b"a\r\nb\r").stderr, "")
        refused = self.produce("--input", "json-text", given=b'{"value":"a"}\r{"value":"b"}\r', status=2)
        self.assertIn("line 1: a carriage return", refused.stderr)

    def test_a_line_is_written_while_the_next_character_is_incomplete(self):
        data = "a\n😀".encode("utf-16")
        with subprocess.Popen([*self.command, "--quiet"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as process:
            process.stdin.write(data[:-1])
            wait_until(lambda: self.broker.log, "the first line")
            process.communicate(data[-1:])
        self.assertEqual(self.written(), ["a", "😀"])

    def test_base64_is_not_assumed(self):
        refused = self.produce("--input", "json", given=b'{"key":"user","value":"paid"}', status=2)
        self.assertRegex(refused.stderr, "line 1: .*json-text.*json-base64")
        self.assertEqual(self.written(), [])
        self.produce("--input", "json-base64", given=b'{"value":"YQ=="}\n' * 2)
        self.assertEqual(self.written(), ["a", "a"])
        explicit = b'{"offset":1,"value":"YQ=="}\n{"key":null,"value":{"base64":"YQ=="}}'
        self.assertNotIn("warning", self.produce("--input", "json", given=explicit).stderr)
        self.produce("--input", "json-text", given=b'{"key":{"base64":"YQ=="},"value":"paid","headers":{"h":"text"}}')
        self.assertEqual(self.written("%k %s %h"), ["a paid h=text"])

    def test_input_that_does_not_fit_the_options_is_refused(self):
        for options, given, message in (
            ("json", b'{"value":"not base64!"}', "use --input json-text"),
            ("json-text", b'{"offset":1,"value":"YQ=="}', "use --input json\n"),
            ("json-text", b'{"value":"v","value":"w"}', '"value" is not allowed twice'),
            ("json-text", b'{"partition":0}', "needs --keep-partitions"),
            ("json --keep-partitions", b'{"partition":-1}', 'needs a "partition"'),
            ("json-text --keep-partitions", b'{"partition":1}', "line 1: topic t has no partition 1"),
            ("text --keep-partitions", b"a", "needs JSON input"),
        ):
            self.assertIn(message, self.produce("--input", *options.split(), given=given, status=2).stderr)
        self.assertEqual(self.broker.count("Produce"), 0)


if __name__ == "__main__":
    signal.signal(signal.SIGHUP, signal.SIG_DFL)  # bscope would inherit it from nohup
    unittest.main()
