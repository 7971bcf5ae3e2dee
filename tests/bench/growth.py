"""How cost grows with the input: growth.py ratios|limit BSCOPE FOLDER. The inputs are written to FOLDER.

ratios  compares the processor time for an input with that for ten times the input; fails if a ratio exceeds MAX_RATIO
limit   analyses a text log beyond the limits on lines and groups; fails if that needs more than the memory cap
"""

import os
import resource
import struct
import subprocess
import sys
import uuid
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from random import Random

from logs import NOW, assignment, batch, sized, string, subscription

FACTOR, MAX_RATIO, RUNS = 10, 15, 3
TOPIC = "orders"
GENERATION_MS, JOIN_MS, SESSION_MS = 20_000, 1_000, 10_000
FETCH, HEARTBEAT, JOIN_GROUP, SYNC_GROUP, OFFSET_COMMIT = 1, 12, 11, 14, 8
COMMANDS = {"findings": ["findings"], "report": ["groups", "watch", "--report", "--file"]}


@dataclass(frozen=True)
class Size:
    groups: int = 1
    members: int = 5
    restarts: int = 3
    partitions: int = 1  # per member


USUAL_SIZES = {
    "members": Size(members=500),
    "restarts": Size(restarts=500),
    "groups": Size(groups=300, members=3, restarts=1),
    "partitions": Size(partitions=2_000),
}
BEYOND_LIMITS = Size(groups=140_000, members=1, restarts=1)  # 2.1 million lines
MEMORY_CAP_MIB = 4096  # as in docs/reference/limits.md


@dataclass(frozen=True)
class Member:
    client: str
    id: str
    connection: int
    partitions: range


@dataclass(frozen=True)
class Generation:
    group: str
    number: int
    time_ms: int  # when its rebalance starts
    members: list
    failed: Member | None  # the member whose session expired
    joined: list


def generations(size):
    """Classic groups, in the order of time. In each restart a member times out, and its successor joins."""
    random = Random(1)

    def new_member(group, slot):
        client = f"worker-{slot}"
        partitions = range(slot * size.partitions, (slot + 1) * size.partitions)
        return Member(client, f"{client}-{uuid.UUID(int=random.getrandbits(128))}", group * size.members + slot, partitions)

    groups = [[new_member(group, slot) for slot in range(size.members)] for group in range(size.groups)]
    for restart in range(size.restarts + 1):
        for group, members in enumerate(groups):
            failed, joined = None, list(members)
            if restart > 0:
                slot = restart % size.members
                failed, members[slot] = members[slot], new_member(group, slot)
                joined = [members[slot]]
            time_ms = NOW + restart * GENERATION_MS + group * JOIN_MS // size.groups
            yield Generation(f"billing-{group}", restart + 1, time_ms, list(members), failed, joined)


def array(items):
    items = list(items)
    return struct.pack(">i", len(items)) + b"".join(items)


def write_log(path, size):
    """The coordinator's lines, and those of Java clients."""
    lines = []
    for one in generations(size):
        name, start, end = one.group, one.time_ms, one.time_ms + JOIN_MS
        reason = f"Adding new member {one.joined[0].id} with group instance id null; client reason: not provided"
        if one.failed:
            lines.append((start, f"Member {one.failed.id} in group {name} has failed, removing it from the group."))
            reason = f"removing member {one.failed.id} on heartbeat expiration."
        state = f"in state PreparingRebalance with old generation {one.number - 1}"
        lines.append((start, f"Preparing to rebalance group {name} {state} (reason: {reason})."))
        for member in one.joined:
            text = f"Pending dynamic member with id {member.id} joins group {name} in Stable state. Adding to the group now."
            lines.append((start + 1, text))
        lines.append((end, f"Stabilized group {name} generation {one.number} with {len(one.members)} members."))
        leader = f"leader {one.members[0].id} for group {name} for generation {one.number}"
        count = f"The group has {len(one.members)} members, 0 of which are static."
        lines.append((end + 1, f"Assignment received from {leader}. {count}"))
        for member in one.members:
            client = f"[Consumer clientId={member.client}, groupId={name}]"
            generation = f"Generation{{generationId={one.number}, memberId='{member.id}', protocol='range'}}"
            partitions = ", ".join(f"{TOPIC}-{number}" for number in member.partitions)
            lines.append((end, f"{client} Successfully joined group with generation {generation}"))
            lines.append((end + 2, f"{client} Successfully synced group in generation {generation}"))
            lines.append((end + 3, f"{client} Notifying assignor about the new Assignment(partitions=[{partitions}])"))
    with path.open("w") as log:
        for time_ms, text in sorted(lines, key=lambda line: line[0]):
            log.write(f"[{datetime.fromtimestamp(time_ms / 1000, UTC).isoformat(timespec='milliseconds')}] INFO {text}\n")


def write_segment(path, size):
    """The metadata record of each generation, and a commit of each member."""
    records = []
    for one in generations(size):
        value = struct.pack(">h", 0) + string("consumer") + struct.pack(">i", one.number) + string("range")
        value += string(one.members[0].id) + array(
            string(member.id) + string(member.client) + string("/10.0.0.1") + struct.pack(">i", SESSION_MS)
            + sized(subscription(TOPIC)) + sized(assignment(TOPIC, member.partitions))
            for member in one.members
        )  # fmt: skip
        records.append((one.time_ms + JOIN_MS, struct.pack(">h", 2) + string(one.group), value))
        for slot, member in enumerate(one.members):
            time_ms = one.time_ms + 2 * JOIN_MS + slot
            key = struct.pack(">h", 1) + string(one.group) + string(TOPIC) + struct.pack(">i", member.partitions[0])
            records.append((time_ms, key, struct.pack(">hqi", 3, one.number, 0) + string("") + struct.pack(">q", time_ms)))
    segment = path / "__consumer_offsets-0" / f"{0:020}.log"
    segment.parent.mkdir(parents=True, exist_ok=True)
    with segment.open("wb") as file:
        for offset, (time_ms, key, value) in enumerate(sorted(records, key=lambda record: record[0])):
            file.write(batch(offset, key, value, timestamp=time_ms))


def exchanges(one):
    """Member, API, times, and the bodies of request and response, all in version 0 (OffsetCommit: 2)."""
    group, number, no_error = string(one.group), struct.pack(">i", one.number), bytes(2)
    leader, metadata = one.members[0], sized(subscription(TOPIC))
    for slot, member in enumerate(one.members):
        everyone = one.members if member is leader else []
        # The members' requests are spread over the join phase.
        sent_ms, joined_ms = one.time_ms + slot * JOIN_MS // len(one.members), one.time_ms + JOIN_MS
        protocols = string("consumer") + array([string("range") + metadata])
        join = group + struct.pack(">i", SESSION_MS) + string(member.id) + protocols
        listed = array(string(each.id) + metadata for each in everyone)
        joined = no_error + number + string("range") + string(leader.id) + string(member.id) + listed
        yield member, JOIN_GROUP, sent_ms, joined_ms, join, joined
        identity = group + number + string(member.id)
        assigned = array(string(each.id) + sized(assignment(TOPIC, each.partitions)) for each in everyone)
        synced = no_error + sized(assignment(TOPIC, member.partitions))
        yield member, SYNC_GROUP, joined_ms + 1, sent_ms + JOIN_MS + 2, identity + assigned, synced
        yield member, HEARTBEAT, sent_ms + 3 * JOIN_MS, sent_ms + 3 * JOIN_MS + 1, identity, no_error
        offsets = array(struct.pack(">iq", partition, one.number) + string("") for partition in member.partitions)
        results = array(struct.pack(">i", partition) + no_error for partition in member.partitions)
        commit = identity + struct.pack(">q", -1) + array([string(TOPIC) + offsets])
        yield member, OFFSET_COMMIT, sent_ms + 4 * JOIN_MS, sent_ms + 4 * JOIN_MS + 1, commit, array([string(TOPIC) + results])


def write_capture(path, size):
    """One connection per client."""
    frames = []
    for correlation_id, exchange in enumerate(each for one in generations(size) for each in exchanges(one)):
        member, api, sent_ms, answered_ms, request, response = exchange
        header = struct.pack(">hhi", api, 2 if api == OFFSET_COMMIT else 0, correlation_id) + string(member.client)
        frames.append((sent_ms, member.connection, False, sized(header + request)))
        frames.append((answered_ms, member.connection, True, sized(struct.pack(">i", correlation_id) + response)))
    write_frames(path, frames)


def write_scan(path, size):
    """One connection fetches the partitions singly, twice, without a session (Fetch v4)."""
    frames, partitions = [], size.partitions
    for number in range(2 * partitions):
        offset, partition, time_ms = number // partitions, struct.pack(">i", number % partitions), NOW + 2 * number
        header = struct.pack(">hhi", FETCH, 4, number) + string("scanner")
        asked = array([string(TOPIC) + array([partition + struct.pack(">qi", offset, 1 << 20)])])
        records = sized(batch(offset, b"key", b"value", timestamp=NOW))
        fetched = array([string(TOPIC) + array([partition + struct.pack(">hqqi", 0, 2, 2, 0) + records])])
        frames.append((time_ms, 0, False, sized(header + struct.pack(">iiiib", -1, 500, 1, 1 << 20, 0) + asked)))
        frames.append((time_ms + 1, 0, True, sized(struct.pack(">ii", number, 0) + fetched)))
    write_frames(path, frames)


def write_frames(path, frames):
    """A pcap file of raw IP packets. A frame is its time, its connection, whether it is a response, and its bytes."""
    max_payload, client_port, broker_port, syn, syn_ack, push_ack = 60_000, 10_000, 9092, 0x02, 0x12, 0x18
    sequences = {}

    def packet(time_ms, connection, is_response, flags, payload=b""):
        ports = (broker_port, client_port + connection) if is_response else (client_port + connection, broker_port)
        sequence = sequences.get((connection, is_response), 0)
        sequences[connection, is_response] = sequence + (len(payload) or 1)
        acknowledged = sequences.get((connection, not is_response), 0)
        tcp = struct.pack(">HHIIBBHHH", *ports, sequence, acknowledged, 0x50, flags, 65535, 0, 0) + payload
        ip = struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(tcp), 0, 0, 64, 6, 0) + bytes([127, 0, 0, 1]) * 2 + tcp
        return struct.pack("<4I", time_ms // 1000, time_ms % 1000 * 1000, len(ip), len(ip)) + ip

    with path.open("wb") as file:
        file.write(struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, 101))
        for time_ms, connection, is_response, frame in sorted(frames, key=lambda frame: frame[0]):
            if (connection, False) not in sequences:
                file.write(packet(time_ms, connection, False, syn) + packet(time_ms, connection, True, syn_ack))
            for start in range(0, len(frame), max_payload):
                file.write(packet(time_ms, connection, is_response, push_ack, frame[start : start + max_payload]))


WRITERS = {"log": write_log, "capture": write_capture, "segment": write_segment}
SCANS = {"scan": write_scan}


def write_inputs(folder, dimension, source):
    """The paths of the usual input and of the large one."""
    usual = USUAL_SIZES[dimension]
    large = replace(usual, **{dimension: getattr(usual, dimension) * FACTOR})
    paths = [folder / f"{source}-{dimension}-{getattr(size, dimension)}" for size in (usual, large)]
    for path, size in zip(paths, (usual, large), strict=True):
        (WRITERS | SCANS)[source](path, size)
    return paths


def processor_seconds(command):
    discard = [(os.POSIX_SPAWN_OPEN, stream, os.devnull, os.O_WRONLY, 0) for stream in (1, 2)]
    _, status, usage = os.wait4(os.posix_spawn(command[0], command, os.environ, file_actions=discard), 0)
    if os.waitstatus_to_exitcode(status) not in (0, 1):  # 1: there are findings
        sys.exit(f"growth.py: failed: {' '.join(command)}")
    return usage.ru_utime + usage.ru_stime


def check_ratios(bscope, folder):
    worst = 0
    print(f"{'grows in':<11}{'source':<9}{'command':<9}{'usual':>9}{f'{FACTOR} times':>10}{'ratio':>7}")
    for dimension in USUAL_SIZES:
        for source in WRITERS | SCANS if dimension == "partitions" else WRITERS:
            paths = write_inputs(folder, dimension, source)
            for name, arguments in COMMANDS.items():
                runs = [[processor_seconds([bscope, *arguments, str(path)]) for path in paths] for _ in range(RUNS)]
                usual, large = map(min, zip(*runs, strict=True))
                worst = max(worst, large / usual)
                print(f"{dimension:<11}{source:<9}{name:<9}{usual:>7.3f} s{large:>8.3f} s{large / usual:>7.1f}", flush=True)
    print(f"The highest ratio is {worst:.1f}; the limit is {MAX_RATIO}.")
    return 1 if worst > MAX_RATIO else 0


def check_limit(bscope, folder):
    log = folder / "log-beyond-limits"
    write_log(log, BEYOND_LIMITS)
    resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_CAP_MIB << 20, MEMORY_CAP_MIB << 20))
    process = subprocess.run([bscope, "findings", log], capture_output=True, text=True, check=False)
    findings = process.stdout.count("SESSION_TIMEOUT")
    peak_mib = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024
    print(f"{process.stderr}{findings} findings; peak memory {peak_mib} MiB, under a cap of {MEMORY_CAP_MIB} MiB.")
    return 0 if findings > 0 and "lines about groups" in process.stderr else 1


if __name__ == "__main__":
    checks = {"ratios": check_ratios, "limit": check_limit}
    if len(sys.argv) != 4 or sys.argv[1] not in checks:
        sys.exit(__doc__)
    inputs = Path(sys.argv[3])
    inputs.mkdir(parents=True, exist_ok=True)
    sys.exit(checks[sys.argv[1]](sys.argv[2], inputs))
