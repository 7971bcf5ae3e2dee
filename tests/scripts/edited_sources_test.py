#!/usr/bin/env python3
"""cmake/Sources.cmake and scripts/testing/edited_sources.py on a small project with two units."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from edited_sources import MAX_LISTED, update_list

SOURCES_MODULE = Path(__file__).resolve().parents[2] / "cmake/Sources.cmake"
PROJECT = f"""
cmake_minimum_required(VERSION 4.4)
project(small CXX)
include("{SOURCES_MODULE}")
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 2)
add_subdirectory(part)
brokerscope_separate_edited_sources()
"""


class SmallProject(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a project ")))
        self.build = self.root / "build"
        (self.root / "part").mkdir()
        (self.root / ".gitignore").write_text("build\n")
        (self.root / "CMakeLists.txt").write_text(PROJECT)
        (self.root / "part/CMakeLists.txt").write_text("add_library(part a.cpp b.cpp c.cpp d.cpp)\n")
        for name in "abcd":
            (self.root / f"part/{name}.cpp").write_text(f"void {name}() {{}}\n")
        self.run_tool("git", "init")
        self.commit()
        self.run_tool("cmake", "-G", "Ninja", "-B", "build")

    def run_tool(self, *command):
        return subprocess.check_output(command, cwd=self.root, text=True, stderr=subprocess.STDOUT)

    def commit(self):
        self.run_tool("git", "add", ".")
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.invalid", "-c", "commit.gpgsign=false"]
        self.run_tool("git", *identity, "commit", "-m", "change")

    def edit(self, name):
        """Writes until the file is newer than the last build, since the file system's clock is coarse."""
        path, log = self.root / f"part/{name}.cpp", self.build / ".ninja_log"
        while True:
            with path.open("a") as file:
                file.write("// edited\n")
            if not log.exists() or os.path.getmtime(path) > os.path.getmtime(log):
                return

    def compiled(self):
        update_list(self.root, self.build)
        return sorted(re.findall(r"Building CXX object .*/(\S+)\.o", self.run_tool("ninja", "-C", "build")))

    def test_an_edit_costs_its_unit_once_and_then_only_its_file(self):
        self.compiled()
        self.edit("a")
        self.assertEqual(self.compiled(), ["a.cpp", "unity_0_cxx.cxx"])
        self.edit("a")
        self.assertEqual(self.compiled(), ["a.cpp"])
        self.commit()
        self.assertEqual(self.compiled(), [])
        self.edit("d")
        self.assertEqual(self.compiled(), ["d.cpp", "unity_1_cxx.cxx"])

    def test_a_clean_build_has_only_units(self):
        self.edit("a")
        self.assertEqual(self.compiled(), ["unity_0_cxx.cxx", "unity_1_cxx.cxx"])
        self.assertEqual(self.compiled(), [])

    def test_a_change_of_many_files_lists_none(self):
        self.compiled()
        for number in range(MAX_LISTED):
            self.edit(f"unused{number}")
        self.edit("a")
        self.assertEqual(self.compiled(), ["unity_0_cxx.cxx"])

    def test_a_listed_source_that_does_not_exist_is_an_error(self):
        with (self.root / "part/CMakeLists.txt").open("a") as file:
            file.write("brokerscope_system_sources(a.cpp moved.cpp)\n")
        with self.assertRaises(subprocess.CalledProcessError) as failure:
            self.compiled()
        self.assertRegex(failure.exception.output, r"moved\.cpp\s+does\s+not\s+exist")


if __name__ == "__main__":
    unittest.main()
