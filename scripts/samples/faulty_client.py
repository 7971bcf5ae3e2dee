#!/usr/bin/env python3
"""A producer without a client library, with two encoding mistakes, for the tutorial. It needs a cluster of one broker.

It asks for the metadata of the topic "clicks", and then writes one record to partition 0 over the same connection.
"""

import argparse
import socket
import struct
import sys
import time
import zlib

CLIENT_ID = b"click-tracker"
TOPIC = b"clicks"
VALUE = b'{"click":1,"page":"/help"}'
METADATA_V9, PRODUCE_V7 = (3, 9), (0, 7)  # API key and version; only the first is flexible
NO_TAGS = b"\0"
NONE = -1  # a null string, or no producer id, epoch or sequence
MAGIC = 2
ACKS_ALL = -1
TIMEOUT_S = 30
CRC32C_POLYNOMIAL = 0x82F63B78
ALL_BITS = 0xFFFFFFFF


def crc32c(data: bytes) -> int:
    crc = ALL_BITS
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (CRC32C_POLYNOMIAL * (crc & 1))
    return crc ^ ALL_BITS


def string(text: bytes) -> bytes:
    return struct.pack(">h", len(text)) + text


def sized(data: bytes) -> bytes:
    return struct.pack(">i", len(data)) + data


def small_varint(value: int) -> bytes:
    """The zigzag encoding of -64 to 63, which is one byte."""
    return bytes([(value << 1) ^ (value >> 31)])


def header(api: tuple[int, int], correlation_id: int) -> bytes:
    return struct.pack(">hhi", *api, correlation_id) + string(CLIENT_ID)


def metadata_request(fixes: list[str]) -> bytes:
    # The first mistake: a compact string starts with its length plus one.
    length = len(TOPIC) + 1 if "length" in fixes else len(TOPIC)
    one_topic = bytes([1 + 1, length]) + TOPIC + NO_TAGS
    options = struct.pack("???", False, False, False)  # create no topic, and list no authorized operations
    return header(METADATA_V9, correlation_id=1) + NO_TAGS + one_topic + options + NO_TAGS


def record_batch(fixes: list[str]) -> bytes:
    # Attributes, timestamp delta, offset delta, a null key, the value and no headers.
    record = b"\0" + b"".join(map(small_varint, (0, 0, NONE, len(VALUE)))) + VALUE + small_varint(0)
    now_ms = int(time.time() * 1000)
    # Attributes, last offset delta, two timestamps, producer id, epoch, sequence and the count of records.
    checked = struct.pack(">hiqqqhii", 0, 0, now_ms, now_ms, NONE, NONE, NONE, 1) + small_varint(len(record)) + record
    # The second mistake: Kafka's checksum is CRC-32C, and zlib's is CRC-32.
    crc = crc32c(checked) if "checksum" in fixes else zlib.crc32(checked)
    base_offset = struct.pack(">q", 0)
    return base_offset + sized(struct.pack(">ibI", NONE, MAGIC, crc) + checked)


def produce_request(fixes: list[str]) -> bytes:
    options = struct.pack(">hhi", NONE, ACKS_ALL, TIMEOUT_S * 1000)  # the first is the transactional id
    one_partition = struct.pack(">ii", 1, 0) + sized(record_batch(fixes))
    one_topic = struct.pack(">i", 1) + string(TOPIC) + one_partition
    return header(PRODUCE_V7, correlation_id=2) + options + one_topic


def exchange(connection: socket.socket, request: bytes) -> bytes:
    connection.sendall(sized(request))
    with connection.makefile("rb") as stream:
        size = stream.read(4)
        if not size:
            sys.exit("The broker closed the connection.")
        return stream.read(int.from_bytes(size))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("address", metavar="HOST:PORT", help="the proxy or the broker")
    parser.add_argument("--fix", nargs="+", choices=["length", "checksum"], default=[], help="the mistakes to leave out")
    arguments = parser.parse_args()
    host, _, port = arguments.address.rpartition(":")
    try:
        with socket.create_connection((host, int(port)), TIMEOUT_S) as connection:
            exchange(connection, metadata_request(arguments.fix))
            response = exchange(connection, produce_request(arguments.fix))
    except (OSError, ValueError) as error:
        sys.exit(f"{arguments.address}: {error}")
    # The correlation id, one topic and one partition precede the result.
    *_, error_code, offset = struct.unpack_from(f">ii{len(string(TOPIC))}siihq", response)
    if error_code != 0:
        sys.exit(f"The broker refused the record with error {error_code}.")
    print(f"The record is at offset {offset}.")


if __name__ == "__main__":
    main()
