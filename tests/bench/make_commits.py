"""make_commits.py FOLDER: the same offset commits in FOLDER/plain and, each batch with its marker, in FOLDER/transactional."""

import itertools
import struct
import sys
from pathlib import Path

from logs import NOW, crc32c, offset_commit, varint

BATCHES, RECORDS, GROUPS = 500_000, 4, 1000
TRANSACTIONAL, CONTROL = 0x10, 0x20
COMMIT_MARKER = (struct.pack(">hh", 0, 1), bytes(6))


def field(data):
    return varint(len(data)) + data


def batch(records, attributes, producer):
    """The record count, and the bytes after the base offset."""
    checked = struct.pack(">hiqqqhii", attributes, len(records) - 1, NOW, NOW, producer, min(producer, 0), -1, len(records))
    for delta, (key, value) in enumerate(records):
        checked += field(bytes(2) + varint(delta) + field(key) + field(value) + varint(0))
    return len(records), struct.pack(">iibI", 9 + len(checked), 0, 2, crc32c(checked)) + checked


def write(name, batches):
    folder = Path(sys.argv[1], name, "__consumer_offsets-0")
    folder.mkdir(parents=True, exist_ok=True)
    offset = 0
    with (folder / f"{0:020}.log").open("wb") as segment:
        for count, data in list(batches) * (BATCHES // GROUPS):
            segment.write(struct.pack(">q", offset) + data)
            offset += count


commits = [[offset_commit(f"payments-{group}", f"orders-{topic}", group) for topic in range(RECORDS)] for group in range(GROUPS)]
write("plain", (batch(records, 0, -1) for records in commits))
pairs = ((batch(each, TRANSACTIONAL, n), batch([COMMIT_MARKER], TRANSACTIONAL | CONTROL, n)) for n, each in enumerate(commits))
write("transactional", itertools.chain.from_iterable(pairs))
