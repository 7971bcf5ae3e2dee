"""A relay on loopback with the delay and the bandwidth of a VPN. It can present one broker as several, or as an older one."""

import contextlib
import json
import queue
import socket
import struct
import subprocess
import threading
import time

from bscope import command

ROUND_TRIP_SECONDS = 0.1
BYTES_PER_SECOND = 20e6 / 8
CHUNK_BYTES = 16_384
METADATA, API_VERSIONS = 3, 18
FIRST_VERSION_WITH_NODE_ID = 5  # of ApiVersions
# Fetch, ListOffsets, Metadata, OffsetFetch, FindCoordinator, DescribeGroups, ListGroups and DescribeQuorum.
KAFKA_2_8 = {1: 12, 2: 6, 3: 11, 9: 7, 10: 3, 15: 5, 16: 4, 55: 0}


def in_background(function, *arguments):
    def run():
        with contextlib.suppress(OSError):
            function(*arguments)

    threading.Thread(target=run, daemon=True).start()


class SlowLink:
    def __init__(self, upstream_port, max_brokers=1):
        self.upstream_port = upstream_port
        self.brokers = 1
        self.max_versions = {}
        self.bytes = 0  # in both directions
        self.busy_until = {True: 0.0, False: 0.0}  # by whether it is the direction of requests
        self.lock = threading.Lock()
        self.codec = subprocess.Popen(command("batch"), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        listeners = [socket.create_server(("127.0.0.1", 0)) for _ in range(max_brokers)]
        self.ports = [listener.getsockname()[1] for listener in listeners]
        self.address = f"127.0.0.1:{self.ports[0]}"
        for listener in listeners:
            in_background(self.accept, listener)

    def accept(self, listener):
        while True:
            client, _ = listener.accept()
            in_background(self.connect, client)

    def connect(self, client):
        time.sleep(ROUND_TRIP_SECONDS)  # the TCP handshake
        broker = socket.create_connection(("127.0.0.1", self.upstream_port))
        requests = queue.SimpleQueue()
        in_background(self.forward, client, broker, requests, True)
        self.forward(broker, client, requests, False)

    def forward(self, source, target, requests, is_request):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        chunks = queue.SimpleQueue()
        in_background(self.deliver, chunks, target)
        with source.makefile("rb") as frames, contextlib.suppress(OSError):
            while size := frames.read(4):
                frame = size + frames.read(int.from_bytes(size, "big"))
                frame = self.request(frame, requests) if is_request else self.response(frame, *requests.get())
                for start in range(0, len(frame), CHUNK_BYTES):
                    chunks.put(self.transmit(frame[start : start + CHUNK_BYTES], is_request))
        chunks.put(None)

    def transmit(self, chunk, is_request):
        """All connections share the bandwidth. Returns the chunk with the time of its arrival."""
        with self.lock:
            self.bytes += len(chunk)
            sent = max(self.busy_until[is_request], time.monotonic()) + len(chunk) / BYTES_PER_SECOND
            self.busy_until[is_request] = sent
        time.sleep(max(0, sent - time.monotonic() - ROUND_TRIP_SECONDS / 10))
        return sent + ROUND_TRIP_SECONDS / 2, chunk

    @staticmethod
    def deliver(chunks, target):
        for arrival, chunk in iter(chunks.get, None):
            time.sleep(max(0, arrival - time.monotonic()))
            target.sendall(chunk)
        target.shutdown(socket.SHUT_RDWR)

    def convert(self, line):
        with self.lock:
            print(json.dumps(line), file=self.codec.stdin, flush=True)
            return json.loads(self.codec.stdout.readline())

    def edited(self, frame, name, version, edit):
        message = {"name": name, "version": version, "frame": True}
        decoded = self.convert(message | {"op": "decode", "hex": frame.hex()})
        edit(decoded["json"])
        encoded = self.convert(message | {"op": "encode", "header": decoded["header"], "json": decoded["json"]})
        return bytes.fromhex(encoded["hex"])

    def request(self, frame, requests):
        key, version = struct.unpack_from(">hh", frame, 4)
        requests.put((key, version))
        if key == API_VERSIONS and version >= FIRST_VERSION_WITH_NODE_ID and self.brokers > 1:
            return self.edited(frame, "ApiVersionsRequest", version, lambda body: body.update(nodeId=min(1, body["nodeId"])))
        return frame

    def response(self, frame, key, version):
        if key == API_VERSIONS and self.max_versions:
            return self.edited(frame, "ApiVersionsResponse", version, self.lower_versions)
        if key == METADATA and self.brokers > 1:
            return self.edited(frame, "MetadataResponse", version, self.spread_leaders)
        return frame

    def lower_versions(self, body):
        for api in body["apiKeys"]:
            api["maxVersion"] = self.max_versions.get(api["apiKey"], api["maxVersion"])

    def spread_leaders(self, body):
        nodes = enumerate(self.ports[: self.brokers], 1)
        body["brokers"] = [body["brokers"][0] | {"nodeId": node, "port": port} for node, port in nodes]
        for topic in body["topics"]:
            for partition in [] if topic["isInternal"] else topic["partitions"]:
                leader = 1 + partition["partitionIndex"] % self.brokers
                partition.update(leaderId=leader, replicaNodes=[leader], isrNodes=[leader])
