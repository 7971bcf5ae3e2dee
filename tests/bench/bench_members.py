"""Consumer group members (KIP-848) and offset commits on one connection, for the benchmarks."""

import socket
import struct
import subprocess
import sys
import time
from dataclasses import dataclass

IN_FLIGHT = 250
PARTITIONS = 10
TOPIC = "bench-groups"


def create_topics(bscope: str, bootstrap: str) -> None:
    topic = f'{{"topics":[{{"name":"{TOPIC}","numPartitions":{PARTITIONS},"replicationFactor":1}}],"timeoutMs":9000}}'
    for request in (["CreateTopics", "--body", topic], ["FindCoordinator", "--body", '{"coordinatorKeys":["g"]}']):
        subprocess.run([bscope, "-b", bootstrap, "--yes", "send", *request], capture_output=True, check=False)


def connect(bootstrap: str) -> socket.socket:
    host, port = bootstrap.rsplit(":", 1)
    return socket.create_connection((host, int(port)))


def string(text: str) -> bytes:
    return struct.pack(">h", len(text)) + text.encode()


def commit_frame(group: str, offset: int, metadata: str = "") -> bytes:
    """OffsetCommit v2 of a group without members."""
    offsets = b"".join(struct.pack(">iq", partition, offset) + string(metadata) for partition in range(PARTITIONS))
    committer = string(group) + struct.pack(">i", -1) + string("") + struct.pack(">q", -1)
    topics = struct.pack(">i", 1) + string(TOPIC) + struct.pack(">i", PARTITIONS) + offsets
    frame = struct.pack(">hhi", 8, 2, offset) + string("bench") + committer + topics
    return struct.pack(">i", len(frame)) + frame


def create_groups(bootstrap: str, count: int) -> None:
    """Groups without members, each with an offset for every partition."""
    missing = list(range(count))
    deadline = time.monotonic() + 600
    with connect(bootstrap) as connection, connection.makefile("rb") as responses:
        while missing:
            if time.monotonic() > deadline:
                sys.exit(f"{len(missing)} groups could not be created")
            sent, missing = missing[:IN_FLIGHT], missing[IN_FLIGHT:]
            connection.sendall(b"".join(commit_frame(f"payments-consumer-{number:05}", number) for number in sent))
            # The last two bytes are an error code: the coordinator loads at first.
            missing += [number for number in sent if responses.read(int.from_bytes(responses.read(4)))[-2:] != b"\0\0"]


def compact(text: str) -> bytes:
    return bytes([len(text) + 1]) + text.encode()


@dataclass
class Member:
    group: str
    id: str
    topic: str
    epoch: int = 0  # -1: it leaves
    assignment: bytes = b"\1"  # as in the response; an empty array at first

    def request(self) -> bytes:
        """ConsumerGroupHeartbeat v1."""
        frame = struct.pack(">hhih", 68, 1, 0, -1) + b"\0" + compact(self.group) + compact(self.id)
        frame += struct.pack(">ixxi", self.epoch, 300_000) + b"\2" + compact(self.topic) + b"\0\0" + self.assignment + b"\0"
        return struct.pack(">i", len(frame)) + frame

    def take(self, response: bytes) -> None:
        error, _, id_size = struct.unpack_from(">hBB", response, 9)
        if error == 0:
            rest = response[13 + max(id_size - 1, 0) :]
            self.epoch, _, has_assignment = struct.unpack_from(">iib", rest)
            self.assignment = rest[9:-2] if has_assignment == 1 else self.assignment
        elif self.epoch > 0:  # the coordinator loads at first
            raise RuntimeError(f"the heartbeat of {self.id} failed with error {error}")


def heartbeat(connection: socket.socket, members: list[Member]) -> None:
    with connection.makefile("rb") as responses:
        for start in range(0, len(members), IN_FLIGHT):
            some = members[start : start + IN_FLIGHT]
            connection.sendall(b"".join(member.request() for member in some))
            for member in some:
                member.take(responses.read(int.from_bytes(responses.read(4))))
