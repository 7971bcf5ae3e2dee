#!/usr/bin/env python3
"""produce against a broker that fails before and after the append."""

import base64
import struct
import subprocess
import unittest

from bscope import bscope, command, objects, wait_until
from fake_cluster import FakeCluster, Partition

NOT_LEADER, TIMED_OUT, TOO_LARGE, LOADING, DENIED, OUT_OF_ORDER, DUPLICATE, UNKNOWN_PRODUCER = 6, 7, 10, 14, 31, 45, 46, 59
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

    def InitProducerId(self, request):
        return {"errorCode": self.init_errors.pop(0)} if self.init_errors else {"producerId": self.count("InitProducerId")}

    def Produce(self, request):
        error = self.errors.pop(0) if self.errors else 0
        if error in (0, NOT_LEADER, TIMED_OUT, CLOSE):
            error = self.append(base64.b64decode(request.body["topicData"][0]["partitionData"][0]["records"])) or error
        if error == CLOSE:
            raise ConnectionAbortedError
        return {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error}]}]}

    def append(self, batch):
        producer, _, first, count = struct.unpack_from(">qhii", batch, 43)
        last = self.sequences.get(producer, range(0))
        if len(batch) > self.max_bytes:
            return TOO_LARGE
        if producer >= 0 and first != last.stop:
            return 0 if last == range(first, first + count) else OUT_OF_ORDER
        self.sequences[producer] = range(first, first + count)
        self.log += [struct.pack(">q", len(self.log)) + batch[8:]] + [b""] * (count - 1)
        return 0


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

    def assert_duplicate_reported(self, reason, *options, errors=(NOT_LEADER,)):
        result = self.produce("--quiet", *options, errors=errors)
        self.assertEqual(self.written(), LINES * 2)
        self.assertRegex(result.stderr, f"possible duplicate.*lines 1 to 40.*{reason}")
        self.assertTrue(objects(result)[0]["possibleDuplicate"])

    def test_a_retry_after_the_append_is_written_once(self):
        self.broker.init_errors = [LOADING]
        for errors in ([NOT_LEADER, TIMED_OUT, CLOSE], [CLOSE, DUPLICATE], [UNKNOWN_PRODUCER], [DENIED]):
            self.assertEqual(self.produce(errors=errors).stderr, "wrote 40 records to t\n")
            self.assertEqual(self.written(), LINES)

    def test_each_possible_duplicate_is_reported(self):
        self.assert_duplicate_reported("acks=1", "--acks", "1")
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
        self.assertNotIn("may have been written", self.produce(errors=[OUT_OF_ORDER], status=1).stderr)
        self.broker.trailer = lambda request: b"x" if request.api == "Produce" else b""
        self.produce(status=3)
        self.assertEqual(self.broker.count("Produce"), 2)

    def test_a_split_keeps_the_order_and_stops_at_a_record_that_is_too_large(self):
        self.broker.max_bytes = 300
        given = "\n".join([*LINES, "x" * 300, "later", ""]).encode()
        result = self.produce(given=given, errors=[0, 0, 0, NOT_LEADER, 0, CLOSE], status=1)
        self.assertRegex(result.stderr, "MESSAGE_TOO_LARGE.*line 41; 1 later record")
        self.assertEqual(self.written(), LINES)

    def test_a_byte_order_mark_selects_the_encoding(self):
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            self.produce("--key-separator", ":", given="\ufeffk:é😀\r\nk:\u0a0a".encode(encoding))
            self.assertEqual(self.written("%k=%s"), ["k=é😀", "k=\u0a0a"])
        for tail in (b"b", b"\x00\xd8", b"\x00\xdcb\x00"):
            self.assertIn("line 2: invalid UTF-16", self.produce(given=b"\xff\xfea\x00\n\x00" + tail, status=2).stderr)
            self.assertEqual(self.written(), ["a"])
        self.assertIn("UTF-32", self.produce(given="a\n".encode("utf-32"), status=2).stderr)
        self.assertIn("without a byte order mark", self.produce(given="a\n".encode("utf-16-le")).stderr)

    def test_a_line_is_written_while_the_next_character_is_incomplete(self):
        data = "a\n😀".encode("utf-16")
        with subprocess.Popen([*self.command, "--quiet"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as process:
            process.stdin.write(data[:-1])
            wait_until(lambda: self.broker.log, "the first line")
            process.communicate(data[-1:])
        self.assertEqual(self.written(), ["a", "😀"])

    def test_base64_is_not_assumed_silently(self):
        self.assertEqual(self.produce("--input", "json", given=b'{"value":"YQ=="}\n' * 2).stderr.count("json-text"), 1)
        self.assertEqual(self.written(), ["a", "a"])
        explicit = b'{"offset":1,"value":"YQ=="}\n{"key":null,"value":{"base64":"YQ=="}}'
        self.assertNotIn("warning", self.produce("--input", "json", given=explicit).stderr)
        self.produce("--input", "json-text", given=b'{"key":{"base64":"YQ=="},"value":"paid","headers":{"h":"text"}}')
        self.assertEqual(self.written("%k %s %h"), ["a paid h=text"])

    def test_input_that_does_not_fit_the_options_is_refused(self):
        for options, given, message in (
            ("json", b'{"value":"not base64!"}', "use --input json-text"),
            ("json-text", b'{"offset":1,"value":"YQ=="}', "use --input json\n"),
            ("json-text", b'{"partition":0}', "needs --keep-partitions"),
            ("json --keep-partitions", b'{"partition":-1}', 'needs a "partition"'),
            ("json-text --keep-partitions", b'{"partition":1}', "line 1: topic t has no partition 1"),
            ("text --keep-partitions", b"a", "needs JSON input"),
        ):
            self.assertIn(message, self.produce("--input", *options.split(), given=given, status=2).stderr)
        self.assertEqual(self.broker.count("Produce"), 0)


if __name__ == "__main__":
    unittest.main()
