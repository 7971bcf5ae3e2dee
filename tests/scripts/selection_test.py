#!/usr/bin/env python3
"""What scripts/testing/run_tests.py selects, builds and skips."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import run_tests
from test_catalog import Test, cases_in_sources
from test_selection import is_in_level, select

PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small CXX)
enable_testing()
foreach(name good bad)
  add_executable(${name} ${name}.cpp)
  add_test(NAME dev/${name}:all COMMAND ${name})
  string(APPEND programs "${name}\\t${name}\\t\\t${CMAKE_SOURCE_DIR}/${name}.cpp\\n")
endforeach()
file(WRITE ${CMAKE_BINARY_DIR}/test_programs.tsv "${programs}")
add_test(NAME dev/script:start COMMAND true)
add_test(NAME dev/script:check COMMAND sh -c [["$PROGRAM"]])
set_tests_properties(dev/script:start PROPERTIES FIXTURES_SETUP broker)
set_tests_properties(dev/script:check PROPERTIES FIXTURES_REQUIRED broker ENVIRONMENT PROGRAM=$<TARGET_FILE:good>)
add_test(NAME dev/faults:archives COMMAND false)
add_test(NAME dev/other:passes COMMAND true)
add_test(NAME dev/other:fails COMMAND false)
"""


class Levels(unittest.TestCase):
    TESTS = [
        Test("dev/unit/core/base:all"),
        Test("dev/unit/core/base:Hex.Reads", is_case=True),
        Test("dev/gui:ConnectedWindow.Sends", ("kafka",), is_case=True),
        Test("dev/secure:Logins", ("kafka",)),
        Test("dev/lint:ruff", ("python-lint",)),
        Test("dev/faults:failover-of-one", ("kafka",)),
        Test("dev/faults:limits", ("full",)),
    ]

    def names(self, level, pattern=None):
        return [test.name.partition(":")[2] for test in select(self.TESTS, level, pattern and re.compile(pattern))]

    def test_each_level_adds_tests(self):
        self.assertEqual(self.names("basic"), ["all", "ConnectedWindow.Sends"])
        self.assertEqual(self.names("ci"), [*self.names("basic"), "Logins", "ruff"])
        self.assertEqual(self.names("all"), [*self.names("ci"), "failover-of-one"])
        self.assertEqual(self.names("full"), [*self.names("all"), "limits"])

    def test_a_filter_selects_from_every_level_and_prefers_whole_programs(self):
        self.assertEqual(self.names("basic", "Hex|limits"), ["Hex.Reads", "limits"])
        self.assertEqual(self.names("basic", "core/base"), ["all"])

    def test_only_the_tests_of_the_fuzz_build_are_repeated_without_sanitizers(self):
        sanitized, fuzzed = Test("asan/unit/core/base:all"), Test("fuzz/unit/core/base:all")
        self.assertEqual(select([*self.TESTS[:2], sanitized], "all", None), [sanitized])
        self.assertEqual(select([*self.TESTS[:2], fuzzed], "full", None), [self.TESTS[0], fuzzed])

    def test_the_suites_of_the_main_tasks_exist(self):
        cases = [case for case in cases_in_sources(Path(os.environ["BUILD_DIR"])) if "kafka" in case.labels]
        if not any(case.targets == ("gui",) for case in cases):
            self.skipTest("This build has no window.")
        suites = {re.split("[:.]", case.name)[1] for case in cases if is_in_level(case, "basic")}
        main_tasks = {"ConnectedWindow", "Inspecting", "GroupsOfTheWindow", "TopicsOfTheWindow"}
        self.assertEqual(suites, main_tasks | {"WindowWithoutCluster", "FilesWithoutCluster"})


class SmallProject(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.root = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="a project ")))
        (cls.root / "CMakeLists.txt").write_text(PROJECT)
        (cls.root / "good.cpp").write_text("int main() {}\n")
        (cls.root / "bad.cpp").write_text("#error planted\n")
        subprocess.run(["cmake", "-G", "Ninja", "-S", cls.root, "-B", cls.root / "dev"], check=True, stdout=subprocess.DEVNULL)

    def run_filter(self, pattern, passes=True, **variables):
        command = [sys.executable, "-B", run_tests.__file__, self.root / "dev", "--filter", pattern]
        environment = os.environ | {"CI": ""} | variables
        result = subprocess.run(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(result.returncode == 0, passes, result.stdout)
        return result.stdout

    def test_only_what_the_selected_tests_need_is_built_and_run(self):
        for pattern, names in (("good", ["dev/good:all"]), ("check", ["dev/script:start", "dev/script:check"])):
            (self.root / "dev/good").unlink(missing_ok=True)
            self.assertEqual(re.findall(r"(dev/\S+) \.+ +Passed", self.run_filter(pattern)), names)

    def test_a_failure_has_its_reason(self):
        self.assertIn("planted", self.run_filter("bad", passes=False))
        self.assertIn("1 tests failed out of 2", self.run_filter("other", passes=False))
        self.assertIn("No test matches", self.run_filter("misspelled", passes=False))
        self.assertIn("invalid regular expression", self.run_filter("(", passes=False))

    def test_a_missing_tool_skips_its_tests_by_name_except_in_ci(self):
        tools = self.root / "bin"
        tools.mkdir()
        for name in ("bash", "ctest", "ninja", "true"):
            (tools / name).symlink_to(shutil.which(name))
        self.assertRegex(self.run_filter("archives|passes", PATH=str(tools)), r"zstd.*\n  dev/faults:archives\n")
        self.assertIn("CI=true", self.run_filter("archives|passes", passes=False, PATH=str(tools), CI="true"))
        self.assertIn("None of the tests can run", self.run_filter("archives", passes=False, PATH=str(tools)))


if __name__ == "__main__":
    unittest.main()
