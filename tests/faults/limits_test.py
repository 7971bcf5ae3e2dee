#!/usr/bin/env python3
"""Input just above each limit of docs/reference/limits.md, with the limit at its default and the memory capped."""

import gzip
import io
import resource
import socket
import struct
import subprocess
import tarfile
import tempfile
import unittest
import zipfile
from pathlib import Path

from bscope import command
from logs import NOW, batch, crc32c, group_metadata, heartbeat, offset_commit, string, varint

MIB = 1 << 20
TIMEOUT_SECONDS = 120
SEGMENT = "0" * 20 + ".log"
PCAP_HEADER = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 0xFFFFFFFF, 101)


def zstd_batch(value_bytes, block_bytes, window_log=20):
    """One record whose value is a run of "a", in RLE blocks of that size."""

    def block(kind, size, content, is_last=False):
        return (size << 3 | kind << 1 | is_last).to_bytes(3, "little") + content

    head = bytes(3) + varint(-1) + varint(value_bytes)
    head = varint(len(head) + value_bytes + 1) + head
    frame = struct.pack("<IBB", 0xFD2FB528, 0, window_log - 10 << 3) + block(0, len(head), head)
    frame += b"".join(block(1, min(block_bytes, value_bytes - at), b"a") for at in range(0, value_bytes, block_bytes))
    checked = struct.pack(">hiqqqhii", 4, 0, NOW, NOW, -1, -1, -1, 1) + frame + block(0, 1, b"\0", True)
    return struct.pack(">qiibI", 0, 9 + len(checked), 0, 2, crc32c(checked)) + checked


def ip_packet(payload, protocol=6, identification=0, flags=0):
    header = struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(payload), identification, flags, 64, protocol, 0)
    return header + bytes([127, 0, 0, 1]) * 2 + payload


def pcap_record(packet):
    return struct.pack("<4I", 1, 0, len(packet), len(packet)) + packet


def pcapng_block(kind, body):
    return struct.pack("<II", kind, 12 + len(body)) + body + struct.pack("<I", 12 + len(body))


def tcp_packet(port, sequence, payload=b"", flags=0x18, is_reply=False):
    ports = (9092, port) if is_reply else (port, 9092)
    tcp = struct.pack(">HHIIBBHHH", *ports, sequence, 1, 0x50, flags, 65535, 0, 0) + payload
    return pcap_record(ip_packet(tcp))


class Limits(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def file(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        return path

    def own_address(self):
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        return f"127.0.0.1:{server.getsockname()[1]}"

    def assert_reports(self, message, *arguments, status=1, max_mib=256):
        def cap_memory():
            resource.setrlimit(resource.RLIMIT_DATA, (max_mib * MIB, max_mib * MIB))

        with tempfile.TemporaryFile() as output:
            streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
            process = subprocess.run(command(*arguments), preexec_fn=cap_memory, timeout=TIMEOUT_SECONDS, check=False, **streams)
            output.seek(max(0, output.tell() - 16 * MIB))
            text = output.read().decode()
        self.assertTrue(message in text, f"{message!r} is not in: {text[-600:]}")
        self.assertEqual(process.returncode, status, text[-600:])

    def assert_json_is_refused(self, message, text, **options):
        body = self.file("body.json", text)
        self.assert_reports(message, "encode", "Metadata", "--version", "12", "--body", body, status=2, **options)

    def test_frame(self):
        frame = self.file("frame", struct.pack(">ihhi", 100 * MIB + 1, 3, 0, 1) + bytes(100 * MIB - 7))
        self.assert_reports(
            'size 104857601 exceeds the "frame" limit of 104857600', "decode", "--frame", "--file", frame, max_mib=1024
        )

    def test_identification(self):
        zeros = self.file("zeros", bytes(99 * MIB))
        self.assert_reports("with errors (guess)", "decode", "--file", zeros, max_mib=1024)

    def test_nodes(self):
        self.assert_json_is_refused('"nodes" limit of 4000000', b'{"topics":[' + b"0," * 4_000_000 + b"0]}", max_mib=512)

    def test_depth(self):
        self.assert_json_is_refused('65 exceeds the "depth" limit of 64', b'{"topics":' + b"[" * 130 + b"]" * 130 + b"}")

    def test_json_input(self):
        self.assert_json_is_refused('"jsonInput" limit of 268435456', b"{}".ljust(256 * MIB + 1), max_mib=1024)

    def test_diagnostics(self):
        body = self.file("body", struct.pack(">i", 1001) + b"\0\1\xff" * 1001)
        self.assert_reports('"diagnostics" limit of 1000', "decode", "MetadataRequest", "--version", "1", "--file", body)

    def test_schema_file(self):
        definition = self.file("schemas/BigRequest.json", b"{}".ljust(16 * MIB + 1))
        self.assert_reports('16777217 bytes, limit "schemaFile" is 16777216', "--schemas", definition.parent, "apis", status=2)

    def test_decompressed(self):
        self.assert_reports(
            '"decompressed" limit of 268435456', "dump", self.file(SEGMENT, zstd_batch(256 * MIB, 65536)), max_mib=1024
        )

    def test_less_memory_than_a_limit_allows(self):
        self.assert_reports("bscope: out of memory", "dump", self.file(SEGMENT, zstd_batch(256 * MIB, 65536)), status=2)

    def test_ratio(self):
        self.assert_reports('"ratio" limit of 20000', "dump", self.file(SEGMENT, zstd_batch(32 * MIB, 84_000)))

    def test_window(self):
        self.assert_reports(
            '"window" limit of 67108864', "dump", self.file(SEGMENT, zstd_batch(65 * MIB, 65536, window_log=27)), max_mib=1024
        )

    def test_state_with_a_lower_limit(self):
        def commit(number):
            key = struct.pack(">h", 1) + string(f"group-{number}") + string("orders") + bytes(4)
            return batch(number, key, struct.pack(">hqi", 3, 0, 0) + string("") + struct.pack(">q", NOW))

        segment = self.file(f"__consumer_offsets-0/{SEGMENT}", b"".join(map(commit, range(5000))))
        self.assert_reports('"state" limit of 100000', "--limit", "state=100000", "offsets", "--state", "--file", segment)

    def test_archive_size(self):
        header = tarfile.TarInfo(SEGMENT)
        header.size = 16 * 1024 * MIB + 1
        self.assert_reports('"archiveSize" limit', "dump", self.file("big.tar", header.tobuf() + bytes(MIB)), status=2)

    def test_archive_ratio(self):
        self.assert_reports('"archiveRatio" limit', "dump", self.file("run.gz", gzip.compress(b"a" * 257 * MIB)), status=2)

    def test_archive_entries(self):
        content = io.BytesIO()
        with zipfile.ZipFile(content, "w") as archive:
            for number in range(200_001):
                archive.writestr(str(number), b"")
        self.assert_reports('"archiveEntries" limit', "dump", self.file("many.zip", content.getvalue()), status=2)

    def test_archive_depth(self):
        content = batch(0)
        for _ in range(7):
            content = gzip.compress(content)
        self.assert_reports('"archiveDepth" limit', "dump", self.file(SEGMENT + ".gz", content), status=2)

    def assert_capture_reports(self, message, packets, **options):
        self.assert_reports(message, "capture", self.file("kafka.pcap", PCAP_HEADER + b"".join(packets)), **options)

    def test_capture_block(self):
        self.assert_capture_reports(
            "a packet of 16777217 bytes exceeds the limit of 16777216",
            [struct.pack("<4I", 1, 0, 16 * MIB + 1, 16 * MIB + 1), bytes(16 * MIB + 1)],
        )

    def test_capture_requests_in_flight(self):
        size = len(heartbeat(0))
        packets = [tcp_packet(40000, 1 + number * size, heartbeat(number)) for number in range(20_001)]
        self.assert_capture_reports("only requests were captured so far", [tcp_packet(40000, 0, flags=2), *packets], status=0)

    def test_capture_out_of_order(self):
        size = len(heartbeat(0))
        packets = [tcp_packet(40000, 1 + number * size, heartbeat(number)) for number in range(4099) if number != 1]
        self.assert_capture_reports('"outOfOrder" limit reached', [tcp_packet(40000, 0, flags=2), *packets])

    def test_capture_connections(self):
        def connection(port):
            return (
                tcp_packet(port, 0, flags=2) + tcp_packet(port, 0, flags=0x12, is_reply=True) + tcp_packet(port, 1, heartbeat(1))
            )

        packets = map(connection, range(20_000, 30_001))
        self.assert_capture_reports("the connection was not tracked to its end", packets, status=0)

    def test_capture_kept_blocks(self):
        section = pcapng_block(0x0A0D0D0A, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1))
        secrets = pcapng_block(10, struct.pack("<II", 0x544C534B, MIB) + b"#" * MIB)
        capture = self.file("keys.pcapng", section + secrets * 17)
        self.assert_reports("beyond 16777216 bytes are dropped", "capture", capture, status=0)

    def test_capture_fragments(self):
        packets = (pcap_record(ip_packet(bytes(65_000), identification=number, flags=0x2000)) for number in range(1025))
        self.assert_capture_reports("incomplete datagrams: 1025", packets)

    def test_capture_tunnels(self):
        packet = ip_packet(bytes(20))
        for _ in range(9):
            packet = ip_packet(packet, protocol=4)
        self.assert_capture_reports("more than 8 nested tunnels", [pcap_record(packet)])

    def test_capture_unrecognized_connection(self):
        """It starts in the middle of a large message."""
        filler = [tcp_packet(40000, 1 + number * 60_000, b"\xff" * 60_000) for number in range(71)]
        size = len(heartbeat(0))
        requests = [tcp_packet(40000, 1 + 71 * 60_000 + number * size, heartbeat(number)) for number in range(3)]
        self.assert_capture_reports("Heartbeat", filler + requests, status=0)

    def test_capture_waiting_in_all_connections(self):
        def connection(port):
            behind_a_hole = (tcp_packet(port, 100 + number * 60_000, bytes(60_000)) for number in range(120))
            return tcp_packet(port, 0, flags=2) + tcp_packet(port, 1, heartbeat(1)) + b"".join(behind_a_hole)

        self.assert_capture_reports("limit reached", map(connection, range(40_000, 40_040)), max_mib=512)

    def test_timelines(self):
        commits = (batch(number, *offset_commit(f"group-{number}", "t")) for number in range(100_001))
        segment = self.file(f"__consumer_offsets-0/{SEGMENT}", b"".join(commits))
        self.assert_reports("of groups beyond the first 100000", "groups", "watch", "--file", segment, status=0, max_mib=1024)

    def test_one_timeline(self):
        """Each generation replaces a member and moves most of 40 partitions."""

        def generation(number):
            members = {f"m{at + number % 2}": [(at * 4 + each + number) % 40 for each in range(4)] for at in range(10)}
            return batch(number, *group_metadata("g", number + 1, members), timestamp=NOW + number * 20_000)

        segment = self.file(f"__consumer_offsets-0/{SEGMENT}", b"".join(map(generation, range(10_100))))
        self.assert_reports("Dropped to save memory", "groups", "watch", "--report", "--file", segment, status=0, max_mib=1024)

    def test_request_files(self):
        for number in range(10_001):
            self.file(f"many/{number}.request", b"")
        self.assert_reports("more than 10000 request files", "run", self.folder / "many", "-b", self.own_address(), status=2)

    def test_request_folders(self):
        self.file("deep/" * 18 + "last.request", b"")
        self.assert_reports("nested more than 16 deep", "run", self.folder / "deep", "-b", self.own_address(), status=2)

    def test_filter(self):
        capture = self.file("empty.pcap", PCAP_HEADER)
        self.assert_reports("expected at most 10000 bytes", "capture", capture, "--filter", "a" * 10_001, status=2)
        self.assert_reports("expected at most 64 nested", "capture", capture, "--filter", "(" * 65 + "a" + ")" * 65, status=2)

    def test_fault_rules(self):
        rules = self.file("rules", b"api:Fetch => drop\n" * 1001)
        self.assert_reports(
            "more than 1000 rules", "proxy", "-b", self.own_address(), "--listen", "0", "--rules", rules, "--for", "1ms", status=2
        )

    def test_request_file(self):
        self.assert_reports(
            "maximum size of a collection file (16777216)",
            "run",
            self.file("big.request", b"#" * (16 * MIB + 1)),
            "-b",
            self.own_address(),
            status=2,
        )

    def test_client_configuration(self):
        self.assert_reports(
            "larger than 4194304 bytes",
            "-F",
            self.file("kcat.conf", b"#" * (4 * MIB + 1)),
            "-b",
            self.own_address(),
            "topics",
            status=2,
        )


if __name__ == "__main__":
    unittest.main()
