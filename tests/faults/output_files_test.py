#!/usr/bin/env python3
"""What an option that writes a file does to whatever is at its path."""

import os
import signal
import socket
import stat
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, command
from fake_cluster import FakeCluster


class OutputFiles(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.recording, self.output = self.folder / "in.bsrec", self.folder / "out.json"
        with FakeCluster() as cluster:
            bscope("-b", cluster.address, "--record", self.recording, "versions")
        self.expected = bscope("recording", self.recording, "--to", "json").stdout
        self.assertIn("ApiVersions", self.expected)

    def export(self, output, status=0):
        result = bscope("recording", self.recording, "--to", "json", "--output", output)
        self.assertEqual(result.returncode, status, result.stderr)
        return result

    def test_the_input_is_refused_by_any_name(self):
        before = self.recording.read_bytes()
        (self.folder / "soft").symlink_to(self.recording)
        (self.folder / "hard").hardlink_to(self.recording)
        for name in ("in.bsrec", "soft", "hard"):
            self.assertIn("it is the input file", self.export(self.folder / name, status=2).stderr)
        self.assertEqual(self.recording.read_bytes(), before)

    def test_a_report_does_not_replace_the_configuration(self):
        self.output.write_text("client.id=c\n")
        result = bscope("-b", "127.0.0.1:1", "--config", self.output, "check", "--junit", self.output)
        self.assertIn("it is the input file", result.stderr)
        self.assertEqual(self.output.read_text(), "client.id=c\n")

    def test_an_output_replaces_only_an_empty_file_or_its_own_kind(self):
        (self.folder / "1.request").write_text("api: ApiVersions\n")
        log = "[2027-01-05 10:00:00,000] INFO started\n"
        key = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
        with FakeCluster() as cluster:
            proxy = ["-b", cluster.address, "proxy", "--listen", 0]
            for arguments in (
                ["findings", self.recording, "--html", self.output],
                ["-b", cluster.address, "run", self.folder, "--junit", self.output],
                ["-b", cluster.address, "check", "ApiVersions", "--junit", self.output],
                ["-b", cluster.address, "versions", "--record", self.output],
                [*proxy, "--tls-generate", self.output, "--", "true"],
                [*proxy, "--ready-file", self.output, "--", "true"],
            ):
                with self.subTest(arguments):
                    self.output.write_text("")
                    for _ in ("empty", "its own"):
                        self.assertNotEqual(bscope(*arguments).returncode, 2)
                    own = self.output.read_text() if "--tls-generate" in arguments else ""
                    for other in (log, own + key, own * 2 or log):
                        self.output.write_text(other)
                        result = bscope(*arguments)
                        self.assertEqual((result.returncode, self.output.read_text()), (2, other))
                        self.assertIn("it already exists and is not", result.stderr)

    def test_a_report_does_not_replace_the_recording_of_its_command(self):
        result = bscope("-b", self.silent_address(), "findings", "--html", self.output, "--record", self.output)
        self.assertEqual(result.returncode, 2)
        self.assertIn("another option names it too", result.stderr)

    def silent_address(self):
        """It accepts connections, and never responds."""
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        return f"127.0.0.1:{server.getsockname()[1]}"

    def test_tls_keys_are_appended_only_to_a_key_log(self):
        connect = ["-b", self.silent_address(), "-X", "security.protocol=SSL", "--timeout", "100ms", "--keylog", self.output]
        for text, status in (("INFO started\n", 2), ("# comment\nCLIENT_RANDOM 00 11\n", 3), ("", 3)):
            self.output.write_text(text)
            self.assertEqual((bscope(*connect, "versions").returncode, self.output.read_text()), (status, text))

    def test_a_signal_leaves_no_temporary_file(self):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            # A shell makes its background jobs ignore Ctrl+C, and they pass that on.
            self.addCleanup(signal.signal, number, signal.signal(number, signal.SIG_DFL))
            with socket.create_server(("127.0.0.1", 0)) as server:
                address = f"127.0.0.1:{server.getsockname()[1]}"
                with subprocess.Popen(command("-b", address, "check", "--junit", self.output)) as process, server.accept()[0]:
                    self.assertTrue((self.folder / "out.json.part").exists())
                    process.send_signal(number)
                    process.wait()
            self.assertEqual((process.returncode, list(self.folder.iterdir())), (-number, [self.recording]))

    def test_an_export_is_private_and_other_files_stay(self):
        self.output.touch(mode=0o644)
        part = self.folder / "out.json.part"
        part.write_text("mine")
        self.export(self.output)
        self.assertEqual((self.output.read_text(), stat.S_IMODE(self.output.stat().st_mode)), (self.expected, 0o600))
        self.assertEqual(part.read_text(), "mine")
        self.assertEqual(len(list(self.folder.iterdir())), 3)

    def test_a_link_leads_to_its_target(self):
        link = self.folder / "link"
        link.symlink_to("out.json")
        for target in ("missing", "there"):
            with self.subTest(target):
                self.export(link)
                self.assertEqual((link.is_symlink(), self.output.read_text()), (True, self.expected))

    def test_a_fifo_is_written_to(self):
        os.mkfifo(self.output)
        reader = os.open(self.output, os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, reader)
        self.export(self.output)
        self.assertEqual((self.output.is_fifo(), os.read(reader, 1 << 16).decode()), (True, self.expected))

    def test_descriptors_are_written_to(self):
        self.assertEqual(self.export("/dev/fd/1").stdout, self.expected)
        self.output.write_text("before\n")
        with self.output.open("a") as appended:
            subprocess.run(command("recording", self.recording, "--to", "json", "--output", "/dev/fd/1"), stdout=appended)
        self.assertEqual(self.output.read_text(), "before\n" + self.expected)


if __name__ == "__main__":
    unittest.main()
