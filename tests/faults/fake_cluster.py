"""A cluster on loopback whose responses a test decides. `bscope batch` is its codec."""

import base64
import contextlib
import json
import socketserver
import struct
import subprocess
import threading
import time
from dataclasses import dataclass, field

import logs
from bscope import command

OFFSETS = "__consumer_offsets"
APIS = {
    "Fetch": (1, 4, 12),
    "ListOffsets": (2, 1, 5),
    "Metadata": (3, 4, 13),
    "OffsetFetch": (9, 2, 7),
    "FindCoordinator": (10, 0, 3),
    "DescribeGroups": (15, 0, 5),
    "ListGroups": (16, 0, 4),
    "ApiVersions": (18, 0, 3),
    "OffsetForLeaderEpoch": (23, 2, 4),
}


def encoded(data):
    return base64.b64encode(data).decode()


@dataclass
class Partition:
    leader: int = 1
    epoch: int = 0
    batches: list = field(default_factory=list)  # one record each, from offset 0


@dataclass
class Request:
    node: int
    api: str
    version: int
    body: dict


class FakeCluster:
    """Each API is the method of its name. It returns the body of the response, or None to leave the request hanging."""

    def __init__(self, brokers=1):
        self.apis = dict(APIS)
        self.topics = {}  # name: [Partition]
        self.hidden = set()  # topics that the client may not describe
        self.groups = {}  # id: (coordinator, {member id: partitions})
        self.frozen = set()
        self.fenced = set()
        self.requests = []
        self.name = "t"  # of the groups' topic, their assignor, and the rack
        self.trailer = lambda request: b""  # behind a response
        self.lock = threading.Lock()
        self.codec = subprocess.Popen(command("batch"), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.servers = {node: self.serve(node) for node in range(1, brokers + 1)}
        self.address = f"127.0.0.1:{self.port(1)}"

    def __enter__(self):
        return self

    def __exit__(self, *error):
        for node in self.servers:
            self.kill(node)
        with self.lock:
            self.codec.communicate()

    def port(self, node):
        return self.servers[node].server_address[1]

    def kill(self, node):
        self.servers[node].shutdown()
        self.servers[node].server_close()

    def count(self, api, node=None):
        return sum(request.api == api and node in (None, request.node) for request in self.requests)

    def convert(self, **line):
        with self.lock:
            print(json.dumps(line | {"frame": True}), file=self.codec.stdin, flush=True)
            result = json.loads(self.codec.stdout.readline())
        assert result["ok"], result
        return result

    def serve(self, node):
        cluster = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                with contextlib.suppress(OSError, ValueError):
                    while size := self.rfile.read(4):
                        response = cluster.respond(node, size + self.rfile.read(int.from_bytes(size, "big")))
                        if response is None:
                            self.rfile.read()
                        else:
                            self.wfile.write(struct.pack(">i", len(response)) + response)

        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        return server

    def respond(self, node, frame):
        key, version, correlation = struct.unpack_from(">hhi", frame, 4)
        api = next(name for name, listed in self.apis.items() if listed[0] == key)
        if node in self.frozen:
            return None
        if version > self.apis[api][2]:
            return struct.pack(">ihi", correlation, 35, 0)
        request = Request(node, api, version, self.convert(op="decode", hex=frame.hex())["json"])
        self.requests.append(request)
        if (body := getattr(self, api)(request)) is None:
            return None
        line = {"name": f"{api}Response", "version": version, "json": body, "header": {"correlationId": correlation}}
        return bytes.fromhex(self.convert(op="encode", **line)["hex"])[4:] + self.trailer(request)

    def ApiVersions(self, request):
        return {"apiKeys": [{"apiKey": key, "minVersion": low, "maxVersion": high} for key, low, high in self.apis.values()]}

    def Metadata(self, request):
        named = request.body["topics"]
        names = [name for name in self.topics if name not in self.hidden] if named is None else [t["name"] for t in named]
        brokers = [node for node in self.servers if node not in self.fenced]
        return {
            "brokers": [{"nodeId": node, "host": "127.0.0.1", "port": self.port(node), "rack": self.name} for node in brokers],
            "topics": [self.topic_metadata(name) for name in names],
        }

    def topic_metadata(self, name):
        if name in self.hidden or name not in self.topics:
            return {"name": name, "errorCode": 29 if name in self.hidden else 3}
        partitions = enumerate(self.topics[name])
        listed = [{"partitionIndex": i, "leaderId": one.leader, "leaderEpoch": one.epoch} for i, one in partitions]
        return {"name": name, "partitions": listed}

    def ListOffsets(self, request):
        def offset(topic, wanted):
            end = len(self.topics[topic][wanted["partitionIndex"]].batches)
            return {"partitionIndex": wanted["partitionIndex"], "offset": end if wanted["timestamp"] == -1 else 0}

        topics = request.body["topics"]
        return {"topics": [{"name": t["name"], "partitions": [offset(t["name"], p) for p in t["partitions"]]} for t in topics]}

    def Fetch(self, request):
        responses = [
            {"topic": t["topic"], "partitions": [self.fetched(request, t["topic"], p) for p in t["partitions"]]}
            for t in request.body["topics"]
        ]
        partitions = [partition for response in responses for partition in response["partitions"]]
        if not any(one.get("records") or "errorCode" in one or "preferredReadReplica" in one for one in partitions):
            time.sleep(0.05)
        return {"responses": responses}

    def fetched(self, request, topic, wanted):
        partition = self.topics[topic][wanted["partition"]]
        if wanted["currentLeaderEpoch"] < partition.epoch:
            return {"partitionIndex": wanted["partition"], "errorCode": 74}
        records = encoded(b"".join(partition.batches[wanted["fetchOffset"] :]))
        return {"partitionIndex": wanted["partition"], "highWatermark": len(partition.batches), "records": records}

    def OffsetForLeaderEpoch(self, request):
        def end(topic, wanted):
            epochs = [struct.unpack_from(">i", one, 12)[0] for one in self.topics[topic][wanted["partition"]].batches]
            older = [epoch for epoch in epochs if epoch <= wanted["leaderEpoch"]]
            return {"partition": wanted["partition"], "leaderEpoch": max(older, default=0), "endOffset": len(older)}

        topics = request.body["topics"]
        return {"topics": [{"topic": t["topic"], "partitions": [end(t["topic"], p) for p in t["partitions"]]} for t in topics]}

    def FindCoordinator(self, request):
        node = self.groups.get(request.body["key"], (1,))[0]
        return {"nodeId": node, "host": "127.0.0.1", "port": self.port(node)}

    def ListGroups(self, request):
        own = [group for group, (coordinator, _) in self.groups.items() if coordinator == request.node]
        return {"groups": [{"groupId": group, "protocolType": "consumer", "groupState": "Stable"} for group in own]}

    def DescribeGroups(self, request):
        return {"groups": [self.described(request.node, group) for group in request.body["groups"]]}

    def described(self, node, group):
        coordinator, members = self.groups.get(group, (None, {}))
        if coordinator != node:
            return {"groupId": group, "errorCode": 16}
        listed = [
            {
                "memberId": member,
                "clientId": member,
                "clientHost": member,
                "memberMetadata": encoded(logs.subscription(self.name)),
                "memberAssignment": encoded(logs.assignment(self.name, partitions)),
            }
            for member, partitions in members.items()
        ]
        return {
            "groupId": group,
            "groupState": "Stable",
            "protocolType": "consumer",
            "protocolData": self.name,
            "members": listed,
        }

    def OffsetFetch(self, request):
        committed = {"partitionIndex": 0, "committedOffset": 0, "metadata": self.name}
        return {"topics": [{"name": self.name, "partitions": [committed]}]}
