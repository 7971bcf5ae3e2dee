#!/usr/bin/env python3
"""What send, run and a replay report of a write that gets no usable response."""

import pathlib
import signal
import subprocess
import tempfile
import unittest

from bscope import bscope, command, objects, wait_until
from fake_cluster import FakeCluster, Partition

UNKNOWN = "Outcome unknown: the request was sent and may have been applied."
NOT_APPLIED = "Not applied: the request was not sent."
TIMED_OUT, TOO_LARGE, TRANSACTIONAL_ID_DENIED = 7, 10, 53
BODY = '{"acks": -1, "topicData": [{"name": "t", "partitionData": [{"index": 0, "records": %s}]}]}'
PLAIN = BODY % '[{"value": "a"}]'
IDEMPOTENT = BODY % '{"producerId": 5, "producerEpoch": 0, "baseSequence": 0, "batch": [{"value": "a"}]}'


class Leader(FakeCluster):
    """`reply` is the partition's response, "close" or "hang"."""

    def __init__(self):
        super().__init__()
        self.apis["Produce"] = (0, 3, 9)
        self.topics["t"] = [Partition()]
        self.reply = {}

    def Produce(self, request):
        if self.reply == "close":
            raise ConnectionAbortedError
        return None if self.reply == "hang" else {"responses": [{"name": "t", "partitionResponses": [self.reply]}]}

    def ListGroups(self, request):
        raise ConnectionAbortedError


class WriteOutcome(unittest.TestCase):
    def setUp(self):
        self.broker = self.enterContext(Leader())
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.options = ["-b", self.broker.address, "--yes"]
        self.request = self.folder / "1.request"
        self.request.write_text(f"api: Produce\n\n{PLAIN}\n")
        self.recording = self.folder / "produce.bsrec"

    def send(self, reply, *options, body=PLAIN):
        self.broker.reply = reply
        return bscope(*self.options, "send", "Produce", "--body", body, *options)

    def outcome(self, reply, *options, **more):
        return objects(self.send(reply, "--format", "json", *options, **more))[0].get("writeOutcome")

    def interrupt(self, *arguments):
        """Ctrl+C once the broker has the request."""
        self.broker.reply = "hang"
        before = self.broker.count("Produce")
        with subprocess.Popen(command(*self.options, *arguments), stdout=subprocess.PIPE, text=True) as process:
            wait_until(lambda: self.broker.count("Produce") > before, "the request")
            process.send_signal(signal.SIGINT)
            return process.communicate(timeout=60)[0]

    def test_a_lost_or_inconclusive_response_is_unknown(self):
        self.assertIn(UNKNOWN, self.send("close").stdout)
        self.assertEqual(self.outcome("close"), "unknown")
        self.assertEqual(self.outcome({"errorCode": TIMED_OUT}), "unknown")

    def test_a_conclusive_response_and_a_read_need_no_outcome(self):
        self.assertIsNone(self.outcome({}))
        self.assertIsNone(self.outcome({"errorCode": TOO_LARGE}))
        read = objects(bscope(*self.options, "send", "ListGroups", "--format", "json"))[0]
        self.assertEqual((read["error"]["code"], read.get("writeOutcome")), ("CONNECTION_CLOSED", None))

    def test_a_request_without_a_route_is_not_applied(self):
        self.assertIn(NOT_APPLIED, self.send({}, "--target", "9").stderr)
        self.assertEqual(self.outcome({}, "--target", "9"), "notApplied")
        self.assertEqual(self.broker.count("Produce"), 0)

    def test_the_timestamp_of_an_earlier_batch_suggests_a_duplicate(self):
        self.assertIn("Possibly not written", self.send({"logAppendTimeMs": 1000}, body=IDEMPOTENT).stdout)
        self.assertIsNone(self.outcome({"logAppendTimeMs": 1000}))
        self.assertIsNone(self.outcome({"logAppendTimeMs": -1}, body=IDEMPOTENT))

    def test_a_missing_transactional_id_is_not_a_missing_acl(self):
        denied = {"errorCode": TRANSACTIONAL_ID_DENIED}
        self.assertNotIn("ACL", self.send(denied, "--record", self.recording).stderr)
        findings = objects(bscope("findings", self.recording, "--format", "json"))
        self.assertEqual([finding["code"] for finding in findings], ["REQUEST_FAILING"])
        named = PLAIN.replace("{", '{"transactionalId": "pay", ', 1)
        self.assertIn("needs WRITE on transactional id pay", self.send(denied, body=named).stderr)

    def test_a_collection_run(self):
        self.broker.reply = "close"
        self.assertIn(UNKNOWN, bscope(*self.options, "run", self.request).stdout)
        self.assertIn('"writeOutcome":"unknown"', self.interrupt("run", self.request, "--format", "json"))
        self.request.write_text(f"api: Produce\ntarget: 9\n\n{PLAIN}\n")
        self.assertIn(NOT_APPLIED, bscope(*self.options, "run", self.request).stdout)

    def test_a_replay(self):
        self.send({}, "--record", self.recording)
        replay = ["recording", self.recording, "--replay"]
        self.broker.reply = "close"
        self.assertIn(UNKNOWN, bscope(*self.options, *replay).stdout)
        interrupted = self.interrupt(*replay, "--format", "json")
        self.assertIn('"outcome":"failed"', interrupted)
        self.assertIn('"writeOutcome":"unknown"', interrupted)
        self.assertIn(NOT_APPLIED, bscope(*self.options, *replay, "--target", "9").stdout)


if __name__ == "__main__":
    unittest.main()
