"""Info begins with an encoder's mistake.

data/mistakes has two recordings of the proxy: a faulty client with Kafka 4.4.0, and a faulty broker. The client ID of
each exchange names its mistake, and the text file beside a recording has the right Info of each frame.
"""

import json
import socket
import socketserver
import struct
import tempfile
import threading
import unittest
from pathlib import Path

from bscope import Follower, bscope, objects, wait_until

DATA = Path(__file__).parent / "data"
MISTAKES = DATA / "mistakes"
API_VERSIONS = struct.pack(">hhih", 18, 0, 7, 6)  # a client ID of six bytes follows
LISTED = struct.pack(">hihhh", 0, 1, 18, 0, 0)


def framed(message, surplus=0):
    return struct.pack(">i", len(message) + surplus) + message


class Recorded(unittest.TestCase):
    def test_info_of_each_mistake(self):
        for name in ("client", "broker"):
            found = objects(bscope("capture", MISTAKES / f"{name}.bsrec.zst", "--format", "json"))
            expected = [line.split("\t") for line in (MISTAKES / f"{name}.txt").read_text().splitlines()]
            for exchange, (mistake, info) in zip(found, expected, strict=True):
                with self.subTest(name, mistake=mistake):
                    self.assertEqual(exchange["info"], info)

    def test_text_and_filters_have_the_same_info(self):
        result = bscope("capture", MISTAKES / "client.bsrec.zst", "--filter", 'clientId:crcIeee info~"Wrong checksum"')
        self.assertIn("  Wrong checksum: CRC-32 instead of CRC-32C · CORRUPT_MESSAGE for scratch-0\n", result.stdout)

    def test_a_finding_starts_with_the_mistake(self):
        findings = objects(bscope("findings", MISTAKES / "client.bsrec.zst", "--format", "json"))
        messages = [one["message"] for one in findings if one["code"] == "MALFORMED_FRAME"]
        self.assertTrue(any(one.startswith("Malformed request: the count of topics is missing") for one in messages))

    def test_real_clients_have_no_mistake(self):
        for name in ("franz-go", "kafka-go", "kafka-python"):
            with self.subTest(name):
                result = bscope("capture", DATA / f"{name}.pcapng", "--fields", "info")
                self.assertNotRegex(result.stdout, "Malformed|Irregular|Wrong c")


class MisframingBroker(socketserver.StreamRequestHandler):
    """It knows only ApiVersions. The client ID selects its mistake."""

    def handle(self):
        while (request := self.rfile.read(int.from_bytes(self.rfile.read(4))))[:2] == b"\0\x12":
            response = request[4:8] + (LISTED if request[3] == 0 else struct.pack(">h", 35) + LISTED[2:])
            wrong = {
                b"short-": framed(response, -4),
                b"little": struct.pack("<i", len(response)) + response,
                b"nosize": response,
                b"zeroid": framed(bytes(4) + LISTED),
            }
            self.wfile.write(wrong.get(request[10:], framed(response)))


class Proxied(unittest.TestCase):
    def test_mistakes_that_break_the_framing(self):
        server = self.enterContext(socketserver.ThreadingTCPServer(("127.0.0.1", 0), MisframingBroker))
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        ready = Path(self.enterContext(tempfile.TemporaryDirectory())) / "ready.json"
        broker = f"127.0.0.1:{server.server_address[1]}"
        proxy = self.enterContext(Follower("-b", broker, "proxy", "--listen", 0, "--ready-file", ready))
        wait_until(ready.exists, "the proxy")
        port = int(json.loads(ready.read_text())["bootstrap"].rpartition(":")[2])
        for request, cause in (
            (framed(API_VERSIONS + b"client", 4), "Malformed request: the size counts its own 4 bytes"),
            (framed(API_VERSIONS + b"client", -4), "Malformed request: the size is 12, but 16 bytes follow it"),
            (API_VERSIONS + b"client", "Malformed request: the size prefix is missing"),
            (framed(API_VERSIONS + b"short-"), "Malformed response: the size is 12, but 16 bytes follow it"),
            (framed(API_VERSIONS + b"little"), "Malformed response: the size is little-endian"),
            (framed(API_VERSIONS + b"nosize"), "Malformed response: the size prefix is missing"),
            (framed(API_VERSIONS + b"zeroid"), "Wrong correlation ID: the response has 0 instead of 7"),
        ):
            with self.subTest(cause), socket.create_connection(("127.0.0.1", port)) as client:
                client.sendall(request)
                if not cause.startswith("Malformed request"):
                    client.recv(4096)
                client.shutdown(socket.SHUT_WR)
                wait_until(lambda cause=cause: any(one["info"].startswith(cause) for one in proxy.objects), cause, 10)


class Pasted(unittest.TestCase):
    def test_an_array_without_its_count(self):
        for count in (1, 30):
            with self.subTest(count):
                head, topics = struct.pack(">hhih4s", 3, 1, 9, 4, b"demo"), b"\0\6orders" * count
                result = bscope("decode", "--frame", framed(head + topics).hex(), "--repair")
                self.assertEqual(result.stdout.strip(), framed(head + count.to_bytes(4) + topics).hex())

    def test_a_dump_without_its_first_line_has_a_batch(self):
        result = bscope("decode", "--file", DATA / "pasted" / "dump-without-first-line.txt")
        self.assertRegex(result.stdout, "(?s)16 bytes before its first line are missing.*byte 47.*RecordSet")

    def test_bytes_with_remarks(self):
        for name in ("remarks.txt", "remarks.yml"):
            with self.subTest(name):
                found = objects(bscope("decode", "--file", DATA / "pasted" / name, "--format", "json"))[0]
                self.assertEqual(found["hex"], "0000000e000a000000000007ffff00026731")

    def test_a_stated_reason_replaces_general_advice(self):
        reason = "A manual partition assignment was specified, but replication factor was not set to -1."
        text = f"org.apache.kafka.common.errors.InvalidRequestException: {reason}"
        found = objects(bscope("explain", text, "--format", "json"))[0]
        self.assertIn(reason, found["advice"])
        self.assertIsNone(found["next"])


if __name__ == "__main__":
    unittest.main()
