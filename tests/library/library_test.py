#!/usr/bin/env python3
"""Builds and runs the examples as another project would: with an installed copy of this build, and with add_subdirectory."""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from bscope import bscope, objects
from fake_cluster import FakeCluster, Partition

PROJECT = Path(__file__).resolve().parents[2]
EXAMPLES = PROJECT / "examples"
PARENT = PROJECT / "tests/library/parent"
BUILD = Path(os.environ["BUILD_DIR"])
CMAKE = os.environ["CMAKE"]
WITHOUT_QT = "-DCMAKE_DISABLE_FIND_PACKAGE_Qt6=ON"
MAX_EXAMPLE_LINES = 49
# A command that names a module map cannot be run before the build.
DEFAULT_OPTIONS = ("-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", "-DCMAKE_CXX_SCAN_FOR_MODULES=OFF")
MANUAL = (PROJECT / "docs/development/library.md").read_text()
HEADERS = sorted(set(re.findall(r"core/[a-z_/]+\.h", MANUAL)))
RELEASED_HEADER_COUNT = 17
# ApiVersions v0 with correlation id 7 and client id "app".
FRAME = "0000000d" + "0012" + "0000" + "00000007" + "0003" + "617070"
# Include paths, the standard, and what Qt, fmt and CMake themselves add.
USERS_FLAG = re.compile(r"-(I.*|isystem|std=.*|fPI[CE]|pthread|o|c|DFMT_SHARED|DQT_(CORE_LIB|NETWORK_LIB|NO_DEBUG))")


def run(*command, status=0, cwd=None):
    result = subprocess.run(list(map(str, command)), cwd=cwd, capture_output=True, text=True, check=False)
    assert result.returncode == status, f"{command} ended with {result.returncode}:\n{result.stdout}{result.stderr}"
    return result


def configure(source, build, *options, status=0):
    return run(CMAKE, "-S", source, "-B", build, "-G", "Ninja", *DEFAULT_OPTIONS, *options, status=status)


def compile_commands(build):
    entries = json.loads((build / "compile_commands.json").read_text())
    return {Path(entry["file"]): shlex.split(entry["command"]) for entry in entries}


def install(folder):
    """The installed copy is moved, so that every test also shows that it is relocatable."""
    run(CMAKE, "--install", BUILD, "--component", "development", "--prefix", folder / "first")
    return (folder / "first").rename(folder / "moved")


class UsersProject(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.build = cls.folder / "build"

    def assert_no_flags_leak(self):
        commands = compile_commands(self.build)
        for source in EXAMPLES.glob("*.cpp"):
            flags = [word for word in commands[source] if word.startswith("-")]
            self.assertEqual([flag for flag in flags if not USERS_FLAG.fullmatch(flag)], [], source)

    def assert_decodes_frame(self, program):
        rows = [line.split("\t") for line in run(program, FRAME).stdout.splitlines()]
        self.assertEqual("".join(row[1] for row in rows), FRAME)
        self.assertIn(["8", "00000007", "header.correlationId", "value 7"], rows)
        self.assertEqual(rows[-1], ["14", "617070", "header.clientId", 'value "app"'])
        self.assertNotEqual(run(program, FRAME[:-2], status=1).stderr, "")

    def assert_prints_findings(self, program):
        capture = PROJECT / "tests/proxy/scenarios/problem-sync-refused.pcap.xz"
        expected = objects(bscope("findings", capture, "--format", "json"))
        self.assertTrue(expected)
        printed = run(program, capture).stdout
        self.assertEqual(re.findall(r"^\w+ (\w+):", printed, re.MULTILINE), [finding["code"] for finding in expected])
        for finding in expected:
            self.assertIn(finding["advice"], printed)
        self.assertIn("missing.pcap", run(program, self.folder / "missing.pcap", status=2).stderr)


class Installed(UsersProject):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.prefix = install(cls.folder)
        # It halves the time. InstalledInFull uses the default linker, for which the order of the libraries matters.
        linker = ["-DCMAKE_EXE_LINKER_FLAGS=-fuse-ld=mold"] if shutil.which("mold") else []
        configure(EXAMPLES, cls.build, f"-DCMAKE_PREFIX_PATH={cls.prefix}", *linker)
        run(CMAKE, "--build", cls.build, "--parallel", 1)

    def find_package(self, arguments, *options, status=0):
        """The output of a project that calls find_package twice, and links what it finds."""
        source = self.folder / "finder"
        source.mkdir(exist_ok=True)
        (source / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 4.4)
            project(finder CXX)
            find_package(Brokerscope {arguments})
            find_package(Brokerscope {arguments})
            message(STATUS "found=${{Brokerscope_FOUND}} live=${{Brokerscope_live_FOUND}}")
            if(Brokerscope_FOUND)
              add_executable(program "{EXAMPLES}/decode_frame.cpp")
              target_link_libraries(program Brokerscope::core)
            endif()""")
        result = configure(source, source / "build", f"-DCMAKE_PREFIX_PATH={self.prefix}", *options, status=status)
        return " ".join((result.stdout + result.stderr).split())

    def test_decode_frame(self):
        self.assert_decodes_frame(self.build / "decode_frame")

    def test_print_findings(self):
        self.assert_prints_findings(self.build / "print_findings")

    def test_send_request(self):
        with FakeCluster() as cluster:
            cluster.topics = {"orders": [Partition(), Partition()], "other": [Partition()]}
            body = '{"topics":[{"name":"orders"}],"allowAutoTopicCreation":false}'
            (topic,) = json.loads(run(self.build / "send_request", cluster.address, "Metadata", body).stdout)["topics"]
            self.assertEqual((topic["name"], len(topic["partitions"])), ("orders", 2))
            self.assertNotEqual(run(self.build / "send_request", cluster.address, "Metadata", "{", status=1).stderr, "")

    def test_only_the_live_example_links_qt(self):
        # The linker drops unused libraries, so the command shows more than the program does.
        for program, has_qt in (("decode_frame", False), ("print_findings", False), ("send_request", True)):
            commands = run("ninja", "-C", self.build, "-t", "commands", program).stdout
            self.assertEqual("qt6" in commands.lower().replace(str(self.folder), ""), has_qt, program)

    def test_no_flags_leak(self):
        self.assert_no_flags_leak()
        for path in self.prefix.rglob("*.cmake"):
            self.assertNotIn("LINK_OPTIONS", path.read_text(), path)

    def test_core_is_found_without_qt(self):
        self.assertIn("found=1 live=FALSE", self.find_package("0.1 REQUIRED", WITHOUT_QT))
        self.assertIn("It needs Qt", self.find_package("REQUIRED COMPONENTS live", WITHOUT_QT, status=1))

    def test_a_later_version_is_not_found(self):
        self.assertIn("found=0", self.find_package("99"))

    def test_it_names_no_folder_of_this_build(self):
        for path in self.prefix.rglob("*.cmake"):
            for folder in (PROJECT, BUILD, self.folder):
                self.assertNotIn(f"{folder}/", path.read_text(), path)

    def test_it_has_only_the_documented_headers_and_what_they_include(self):
        root = self.prefix / "include/brokerscope"
        wanted, pending = set(), set(HEADERS)
        while pending:
            header = pending.pop()
            wanted.add(header)
            pending |= set(re.findall(r'^#include "(.+)"', (root / header).read_text(), re.MULTILINE)) - wanted
        self.assertEqual({path.relative_to(root).as_posix() for path in root.rglob("*.*")}, wanted)

    def test_a_default_install_has_no_library(self):
        run(CMAKE, "--install", BUILD, "--prefix", self.folder / "default")
        self.assertEqual(sorted(path.name for path in (self.folder / "default").iterdir()), ["bin", "share"])

    def test_the_manual_has_the_examples(self):
        sources = [path.read_text() for path in EXAMPLES.glob("*.cpp")]
        shown = re.findall(r"```cpp\n(.*?)```", MANUAL, re.DOTALL)
        self.assertCountEqual(shown, sources)
        self.assertLessEqual(max(source.count("\n") for source in sources), MAX_EXAMPLE_LINES)


class ConfiguredExamples(UsersProject):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        configure(EXAMPLES, cls.build, f"-DCMAKE_PREFIX_PATH={install(cls.folder)}")


class InstalledHeaders(ConfiguredExamples):
    def check_syntax(self, text):
        source = self.folder / "contract.cpp"
        source.write_text(text)
        command = compile_commands(self.build)[EXAMPLES / "send_request.cpp"]
        run(*command[: command.index("-o")], "-fsyntax-only", source)

    def test_each_documented_header_compiles_alone(self):
        self.assertGreaterEqual(len(HEADERS), RELEASED_HEADER_COUNT)
        for header in HEADERS:
            self.check_syntax(f'#include "{header}"\n')

    def test_the_documented_names_exist_after_qt_with_its_keywords(self):
        section = MANUAL[MANUAL.index("## Headers") : MANUAL.index("## Examples")]
        names = set(re.findall(r"`([A-Za-z]+)(?:<T>)?`", section)) - {"brokerscope", "live"}
        self.assertLessEqual({"Result", "ValueTree", "openSchemaRegistry"}, names)
        includes = "".join(f'#include "{header}"\n' for header in HEADERS)
        self.check_syntax("#include <QObject>\n" + includes + "".join(f"using brokerscope::{name};\n" for name in names))


class InstalledInFull(ConfiguredExamples):
    def test_the_default_linker_links_the_examples(self):
        run(CMAKE, "--build", self.build, "--parallel", 1)
        self.assert_decodes_frame(self.build / "decode_frame")


class SubProject(UsersProject):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        configure(PARENT, cls.build, "-DBROKERSCOPE_WERROR=ON")

    def test_the_users_file_compiles(self):
        run(*compile_commands(self.build)[EXAMPLES / "decode_frame.cpp"], "-fsyntax-only", cwd=self.build)

    def test_no_flags_leak(self):
        self.assert_no_flags_leak()
        self.assertNotIn("-fuse-ld", (self.build / "build.ninja").read_text())

    def test_it_adds_only_the_library(self):
        sources = [source for source in compile_commands(self.build) if not source.is_relative_to(self.folder)]
        folders = {source.relative_to(PROJECT).parts[0] for source in sources}
        self.assertEqual(folders, {"cmake", "core", "examples"})
        self.assertEqual(list(self.build.rglob("CPack*")), [])
        run(CMAKE, "--install", self.build, "--prefix", self.folder / "prefix")
        self.assertFalse((self.folder / "prefix").exists())

    def test_the_parent_keeps_its_settings(self):
        cache = (self.build / "CMakeCache.txt").read_text()
        self.assertIn("CMAKE_BUILD_TYPE:STRING=\n", cache)
        self.assertNotIn("CMAKE_OSX_DEPLOYMENT_TARGET", cache)
        outside = {path.name for path in self.build.iterdir() if path.is_dir()} - {".qt", "CMakeFiles", "brokerscope", "examples"}
        self.assertEqual(outside, set())

    def test_it_reads_no_folder_of_the_parent(self):
        scripts = [PROJECT / "CMakeLists.txt", *PROJECT.glob("cmake/*.cmake")]
        scripts += [path for top in ("core", "ui", "app") for path in (PROJECT / top).rglob("CMakeLists.txt")]
        scripts.remove(PROJECT / "cmake/BrokerscopeTest.cmake")
        self.assertEqual([path for path in scripts if re.search("CMAKE_(SOURCE|BINARY)_DIR", path.read_text())], [])


class SubProjectBuild(UsersProject):
    def test_the_offline_examples_run_without_qt(self):
        configure(PARENT, self.build, WITHOUT_QT, "-DCMAKE_UNITY_BUILD=ON", "-DCMAKE_UNITY_BUILD_BATCH_SIZE=64")
        run(CMAKE, "--build", self.build, "--parallel", 1)
        self.assert_decodes_frame(self.build / "examples/decode_frame")
        self.assert_prints_findings(self.build / "examples/print_findings")


if __name__ == "__main__":
    unittest.main()
