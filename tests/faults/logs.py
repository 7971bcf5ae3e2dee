"""Record batches, and records of __consumer_offsets."""

import struct
import zlib

NOW = 1_700_000_000_000


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def varint(number):
    number, out = number << 1 ^ number >> 63, b""
    while number > 0x7F:
        out += bytes([number & 0x7F | 0x80])
        number >>= 7
    return out + bytes([number])


def string(text):
    return struct.pack(">h", len(text.encode())) + text.encode()


def sized(data):
    return struct.pack(">i", -1) if data is None else struct.pack(">i", len(data)) + data


def heartbeat(correlation_id, trailer=b""):
    """A request frame, v0."""
    return sized(struct.pack(">hhi", 12, 0, correlation_id) + string("c") + string("g") + bytes(4) + string("m") + trailer)


def batch(offset, key=None, value=b"v", epoch=0, timestamp=NOW, header=None):
    """One record. `header` may be a list."""
    field = lambda data: varint(-1) if data is None else varint(len(data)) + data  # noqa: E731
    listed = header if isinstance(header, list) else [] if header is None else [header]
    pairs = [each if isinstance(each, tuple) else (each, each) for each in listed]
    headers = varint(len(pairs)) + b"".join(field(name) + field(content) for name, content in pairs)
    record = bytes(3) + field(key) + field(value) + headers
    checked = struct.pack(">hiqqqhii", 0, 0, timestamp, timestamp, -1, -1, -1, 1) + field(record)
    return struct.pack(">qiibI", offset, 9 + len(checked), epoch, 2, crc32c(checked)) + checked


def message_v0(offset, key, value):
    checked = bytes(2) + sized(key) + sized(value)
    return struct.pack(">qiI", offset, 4 + len(checked), zlib.crc32(checked)) + checked


def subscription(topic, user_data=None):
    return struct.pack(">hi", 0, 1) + string(topic) + sized(user_data)


def assignment(topic, partitions, user_data=None):
    numbers = struct.pack(f">i{len(partitions)}i", len(partitions), *partitions)
    return struct.pack(">hi", 0, 1) + string(topic) + numbers + sized(user_data)


def offset_commit(group, topic, offset=5, metadata=""):
    """Key and value."""
    key = struct.pack(">h", 1) + string(group) + string(topic) + struct.pack(">i", 0)
    return key, struct.pack(">hqi", 3, offset, 0) + string(metadata) + struct.pack(">q", NOW)


def group_metadata(group, generation, members, topic="t", assignor="range"):
    """Key and value v0; `members` has the partitions of each member id."""
    value = struct.pack(">h", 0) + string("consumer") + struct.pack(">i", generation) + string(assignor)
    value += string(next(iter(members))) + struct.pack(">i", len(members))
    for member, partitions in members.items():
        value += string(member) * 3 + struct.pack(">i", 10_000)
        value += sized(subscription(topic)) + sized(assignment(topic, partitions))
    return struct.pack(">h", 2) + string(group), value
