#!/usr/bin/env python3
"""Captures and log directories as people send them: compressed, archived, damaged, and as text."""

import bz2
import gzip
import io
import lzma
import os
import subprocess
import tarfile
import tempfile
import unittest
import zipfile
from pathlib import Path

import logs
from bscope import bscope, command, objects

DATA = Path(__file__).parent / "data" / "captures"
PCAP = (DATA / "reference-plain.pcap").read_bytes()
TEXT = (DATA / "tcpdump-X-conversation.txt").read_bytes()
APIS = ["ApiVersions", "Metadata", "Produce", "Heartbeat"]
SEGMENT = "00000000000000000000.log"
COMMIT = logs.batch(0, *logs.offset_commit("billing", "orders", 250))
MIB = 1 << 20


def tar(files):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return out.getvalue()


def zipped(files, method=zipfile.ZIP_DEFLATED):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return out.getvalue()


def zstd(content):
    return subprocess.run(["zstd", "-qc"], input=content, capture_output=True, check=True).stdout


def lz4(content):
    """A frame of one stored block."""
    return bytes.fromhex("04224d18604082") + (len(content) | 1 << 31).to_bytes(4, "little") + content + bytes(4)


def piped(content, *arguments):
    result = subprocess.run(command(*arguments), input=content, capture_output=True, timeout=120, check=False)
    result.stdout, result.stderr = result.stdout.decode(), result.stderr.decode()
    return result


def apis(result):
    return [one["api"]["name"] for one in objects(result) if one.get("api")]


class Archives(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, content, name="input"):
        path = self.root / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        return path

    def assert_refused(self, result, reason):
        self.assertEqual((result.returncode, result.stdout), (2, ""), result.stderr)
        self.assertIn(reason, result.stderr)

    def test_every_wrapping_of_a_capture_from_a_file_and_a_pipe(self):
        rotated = {f"d/k.pcap{9 + i}": (DATA / f"rotated.pcap{i}").read_bytes() for i in (1, 0)}
        forms = {
            **{pack.__module__ + pack.__name__: pack(PCAP) for pack in (gzip.compress, bz2.compress, lzma.compress, zstd, lz4)},
            "two gzip members": gzip.compress(PCAP[:700]) + gzip.compress(PCAP[700:]),
            "zip": zipped({"캡처/a.pcap": PCAP, "README": b"hello", "__MACOSX/._a.pcap": b"\0\5"}),
            "rotated in tar.xz": lzma.compress(tar(rotated)),
            "nested": zipped({"in.tgz": gzip.compress(tar({"a.pcap.zst": zstd(PCAP)}))}),
            "text": TEXT,
            "UTF-16 text": TEXT.decode().encode("utf-16"),
            "compressed text": gzip.compress(TEXT),
        }
        for name, content in forms.items():
            with self.subTest(name):
                for result in (
                    bscope("capture", self.write(content), "--format", "json"),
                    piped(content, "capture", "-", "--format", "json"),
                ):
                    self.assertEqual(apis(result), APIS, result.stderr)

    def test_what_is_assumed_or_left_out_is_reported(self):
        self.assertIn("1 of 2 files skipped", bscope("capture", self.write(zipped({"a": PCAP, "b": b"x"}))).stderr)
        self.assertIn("read as tcpdump text; it has no dates", bscope("capture", self.write(TEXT)).stderr)
        self.assert_refused(bscope("capture", self.write(zipped({"b": b"x"}))), "the archive has no capture")

    def test_each_command_unwraps_a_pipe(self):
        self.assertIn("orders-0: 1 file", piped(gzip.compress(tar({f"orders-0/{SEGMENT}": COMMIT})), "dump", "-").stdout)
        self.assertIn("ApiVersions", piped(gzip.compress(b"0000000a0012000000000001ffff"), "decode", "--file", "-").stdout)
        recording = (Path(__file__).parents[2] / "resources/samples/rolling-restart.bsrec").read_bytes()
        self.assertIn("Metadata", piped(zipped({"r": recording}), "recording", "-").stdout)

    def test_the_wrong_command_or_option_is_pointed_out(self):
        for content in (PCAP, TEXT):
            self.assert_refused(bscope("decode", "--file", self.write(content)), "bscope capture")
        self.assert_refused(bscope("capture", self.write(TEXT.splitlines()[0])), "with -X")

    def test_a_file_in_an_archive_has_a_path(self):
        path = self.write(zipped({"캡처/a.pcap": PCAP, "b.pcap": PCAP[:24]}))
        result = bscope("capture", path / "캡처" / "a.pcap", "--format", "json", environment={"LC_ALL": "C"})
        self.assertEqual(apis(result), APIS, result.stderr)

    def test_a_log_directory_at_any_depth(self):
        for above in ("", "./", "var/lib/kafka-1/"):
            files = {f"{above}__consumer_offsets-7/{SEGMENT}": COMMIT, f"{above}orders-0/{SEGMENT}": logs.batch(0)}
            path = self.write(gzip.compress(tar(files | {"logs/server.log": b"[2026-01-01] INFO started\n"})))
            with self.subTest(above):
                result = bscope("offsets", "--file", path, "--format", "json")
                self.assertEqual([(one["partition"], one["group"]) for one in objects(result)], [(7, "billing")])
                self.assertIn("orders-0 at 250", bscope("groups", "watch", "--file", path).stdout)
                self.assertEqual(len(objects(bscope("dump", path, "--format", "json"))), 2)
                self.assertEqual(objects(bscope("dump", f"{path}/{above}orders-0/{SEGMENT}", "--format", "json"))[0]["count"], 1)
                self.assertIn("group billing", piped(path.read_bytes(), "offsets", "--file", "-", "--state").stdout)

    def test_two_brokers_directories_are_not_mixed(self):
        path = self.write(tar({f"{broker}/__consumer_offsets-7/{SEGMENT}": COMMIT for broker in "ab"}))
        self.assert_refused(bscope("offsets", "--file", path), f"2 log directories; name one, such as {path}/a")
        self.assertEqual(bscope("offsets", "--file", path / "b").returncode, 0)

    def test_a_compressed_segment_in_a_folder(self):
        path = self.write(gzip.compress(COMMIT), f"__consumer_offsets-7/{SEGMENT}.gz")
        for given in (path, path.parent):
            self.assertEqual(objects(bscope("offsets", "--file", given, "--format", "json"))[0]["partition"], 7)

    def test_preallocated_indexes_are_no_bomb(self):
        files = {f"t-{i}/{SEGMENT[:-3]}{kind}": bytes(10 * MIB) for i in range(15) for kind in ("index", "timeindex")}
        path = self.write(zstd(tar(files | {f"__consumer_offsets-7/{SEGMENT}": COMMIT})))
        self.assertEqual(bscope("offsets", "--file", path).returncode, 0)

    def test_holes_have_a_larger_limit_than_stored_bytes(self):
        path = DATA.parent / "copied" / "830-partitions.tar.xz"
        result = bscope("offsets", "--file", path, "--format", "json")
        self.assertEqual((result.returncode, len(objects(result))), (0, 2), result.stderr)
        self.assert_refused(bscope("--limit", f"archiveSize={1024 * MIB}", "offsets", "--file", path), "hole size")

    def test_zeros_within_and_at_the_end_of_a_file_are_read_back(self):
        segment = logs.batch(0, value=bytes(20_000) + b"x" + bytes(20_000))
        path = self.write(tar({f"t-{n}/{SEGMENT}": segment for n in range(2)}))
        result = bscope("--limit", "archiveSize=50000", "dump", path)
        self.assertEqual(result.returncode, 0, result.stderr)

    def test_each_limit_refuses_and_names_itself(self):
        nested = PCAP
        for _ in range(7):
            nested = gzip.compress(nested)
        two = zipped({"a": PCAP, "b": PCAP})
        for limit, content, options in (
            ("archiveRatio", gzip.compress(bytes(64 * MIB)) * 100, ()),
            ("archiveRatio", zipped({"in.zst": zstd(bytes(64 * MIB)) * 100}), ()),
            ("archiveDepth", nested, ()),
            ("archiveSize", two, ("--limit", f"archiveSize={2 * len(PCAP) - 1}")),
            ("archiveEntries", two, ("--limit", "archiveEntries=1")),
        ):
            for words in (("capture",), ("dump",), ("offsets", "--file"), ("groups", "watch", "--file")):
                with self.subTest(limit=limit, command=words[0]):
                    self.assert_refused(bscope(*options, *words, self.write(content)), f'"{limit}" limit')
        self.assertEqual(apis(bscope("--limit", "archiveDepth=7", "capture", self.write(nested), "--format", "json")), APIS)

    def test_nothing_is_written_where_the_archive_says(self):
        temporary = self.root / "a" / "tmp"
        temporary.mkdir(parents=True)
        path = self.write(tar({"../../escaped": PCAP, f"{self.root}/absolute": b"x", "\x1b[2J": b"x"}))
        result = bscope("capture", path, "--format", "json", environment={"TMPDIR": str(temporary)})
        self.assertEqual(apis(result), APIS)
        self.assertEqual(sorted(one.name for one in self.root.rglob("*")), ["a", "input", "tmp"])

    def test_a_link_is_not_followed(self):
        link = tarfile.TarInfo("a.pcap")
        link.type, link.linkname = tarfile.SYMTYPE, str(DATA / "reference-plain.pcap")
        self.assert_refused(bscope("capture", self.write(link.tobuf() + bytes(1024))), "the archive has no capture")

    def test_damage_is_an_error_and_what_came_before_is_read(self):
        stored = gzip.compress(PCAP, compresslevel=0)
        for name, content in {
            "cut gzip": stored[:-300],
            "wrong gzip checksum": stored.replace(b"orders", b"ordres"),
            "wrong zip checksum": zipped({"a": PCAP, "b": b"orders?"}, zipfile.ZIP_STORED).replace(b"s?", b"s!"),
            "cut tar": tar({"a": PCAP})[:1500],
            "tar cut between entries": tar({"a": PCAP, "b": PCAP})[:2048],
        }.items():
            with self.subTest(name):
                result = bscope("capture", self.write(content), "--format", "json")
                self.assertEqual((result.returncode, apis(result)[:2]), (1, APIS[:2]), result.stderr)
                self.assertIn("ARCHIVE_DAMAGED", result.stdout)
        files = {f"__consumer_offsets-7/{SEGMENT}": COMMIT, "other": os.urandom(5000)}
        path = self.write(gzip.compress(tar(files))[:-2000])
        for words in (("offsets", "--file"), ("dump",)):
            result = bscope(*words, path)
            self.assertEqual(result.returncode, 1, result.stderr)
            self.assertIn("truncated", result.stderr)
            self.assertNotEqual(result.stdout, "")

    def test_a_whole_recording_in_a_damaged_archive_is_read_and_is_an_error(self):
        recording = (Path(__file__).parents[2] / "resources/samples/rolling-restart.bsrec").read_bytes()
        whole = self.write(gzip.compress(recording), "whole")
        cut = self.write(gzip.compress(recording)[:-4], "cut")
        for words in (("--summary",), ("--to", "hex"), ("--diff", whole)):
            with self.subTest(words[0]):
                expected, result = bscope("recording", whole, *words), bscope("recording", cut, *words)
                self.assertEqual((expected.returncode, result.returncode), (0, 1), result.stderr)
                self.assertEqual(result.stdout, expected.stdout)
        self.assertEqual(bscope("recording", whole, "--diff", cut).returncode, 1)

    def test_a_missing_temporary_folder_is_named(self):
        result = bscope("capture", self.write(gzip.compress(PCAP)), environment={"TMPDIR": str(self.root / "none")})
        self.assert_refused(result, "TMPDIR")

    def test_sizes_are_those_on_the_wire(self):
        result = bscope("capture", DATA / "snap96.pcap", "--filter", "api:Produce", "--format", "json")
        (produce,) = (one for one in objects(result) if one.get("api"))
        self.assertEqual((produce["requestBytes"], produce["responseBytes"]), (321, 50))


if __name__ == "__main__":
    unittest.main()
