#!/usr/bin/env python3
"""Each linter fails on a fault planted in a new file, and ignores the same fault in an exempt one."""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

LINT = Path(__file__).resolve().parents[2] / "scripts/lint.py"
NULL_AS_ZERO = "inline int* nothing() { return 0; }\n"
UNTYPED = "def double(number):\n    return 2 * number\n"

# check, file, faulty text, what the linter reports
FAULTS = [
    ("clang-tidy", "core/base/a.cpp", NULL_AS_ZERO, "modernize-use-nullptr"),
    ("clang-tidy", "ui/parts/a.h", NULL_AS_ZERO, "modernize-use-nullptr"),
    ("clang-tidy", "tests/unit/core/base/a_test.cpp", "void Bad_name() {}\n", "readability-identifier-naming"),
    ("clang-tidy", "core/base/a.cpp", "#include <limits.h>\n", "modernize-deprecated-headers"),
    ("ruff", "scripts/a.py", "import os\n", "F401"),
    ("ruff", "tests/a.py", "import os\n", "F401"),
    ("ruff", "scripts/a", "#!/usr/bin/env python3\nimport os\n", "F401"),
    ("mypy", "scripts/a.py", UNTYPED, "no-untyped-def"),
    ("mypy", "tests/bench/bench_a.py", UNTYPED, "no-untyped-def"),
    ("shellcheck", "scripts/a.sh", "#!/bin/sh\nls $1\n", "SC2086"),
    ("shellcheck", ".ci/a", "#!/usr/bin/env bash\nls $1\n", "SC2086"),
]


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def run_lint(check, root, *options):
    command = [sys.executable, LINT, check, "--root", root, "--build", root / "build", *options]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def lint(check, files, exempt=()):
    with tempfile.TemporaryDirectory() as folder:
        write(Path(folder), {**files, "tests/lint/exempt_files.txt": "\n".join(exempt), "build/compile_commands.json": "[]"})
        return run_lint(check, Path(folder))


class LintTest(unittest.TestCase):
    def test_a_fault_in_a_new_file_fails(self):
        for check, name, text, finding in FAULTS:
            with self.subTest(check=check, name=name):
                result = lint(check, {name: text})
                self.assertEqual(result.returncode, 1, result.stderr)
                self.assertIn(finding, result.stdout)

    def test_an_exempt_file_is_not_checked(self):
        for check, name, text, _ in FAULTS:
            with self.subTest(check=check, name=name):
                self.assertEqual(lint(check, {name: text}, [name]).returncode, 0)

    def test_an_exempt_header_is_not_checked_through_a_new_source(self):
        files = {"core/base/old.h": NULL_AS_ZERO, "core/base/new.cpp": '#include "core/base/old.h"\n'}
        self.assertEqual(lint("clang-tidy", files, ["core/base/old.h"]).returncode, 0)

    def test_units_whose_names_clash_are_checked_apart(self):
        for name in ("core/%s/a.cpp", "core/%s/a.h"):
            with self.subTest(name):
                files = {name % folder: "struct Row {};\n" for folder in ("base", "net")}
                self.assertEqual(lint("clang-tidy", files).returncode, 0)
                files[name % "net"] += NULL_AS_ZERO
                self.assertIn("modernize-use-nullptr", lint("clang-tidy", files).stdout)

    def test_a_unit_that_hides_a_name_of_a_header_is_checked_apart_at_once(self):
        files = {
            "core/base/a.cpp": "namespace {\nstruct Row {};\n}  // namespace\n",
            "core/net/row.h": "#pragma once\nstruct Row {};\n",
            "core/net/a.cpp": '#include "core/net/row.h"\nRow firstRow();\n',
        }
        result = lint("clang-tidy", files)
        self.assertEqual((result.returncode, result.stdout), (0, ""))

    def test_a_unit_that_does_not_compile_fails(self):
        result = lint("clang-tidy", {"core/base/a.cpp": "struct Row {};\n", "core/net/a.cpp": "Missing missing();\n"})
        self.assertEqual(result.returncode, 1)

    def test_programs_share_a_batch(self):
        result = lint("clang-tidy", {f"examples/{name}.cpp": "int main() {}\n" for name in ("a", "b")})
        self.assertEqual((result.returncode, result.stdout), (0, ""))

    def test_tests_need_no_types(self):
        self.assertEqual(lint("mypy", {"tests/a.py": UNTYPED}).returncode, 0)

    def test_a_deleted_file_leaves_the_list(self):
        result = lint("exempt-list", {}, ["core/base/error.h"])
        self.assertEqual(result.returncode, 1)
        self.assertIn("does not exist", result.stdout)

    def test_a_new_file_cannot_join_the_list(self):
        result = lint("exempt-list", {"core/base/brand_new.h": ""}, ["core/base/brand_new.h"])
        if "lacks commit" in result.stdout:
            self.skipTest(result.stdout)
        self.assertEqual(result.returncode, 1)
        self.assertIn("cannot be exempt", result.stdout)


class ChangedUnits(unittest.TestCase):
    """A release had a fault in core/base and one in core/net."""

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        write(self.root, {"core/base/a.cpp": NULL_AS_ZERO, "core/net/b.h": ""})
        write(self.root, {"core/net/a.cpp": '#include "core/net/b.h"\n' + NULL_AS_ZERO})
        write(self.root, {"tests/lint/exempt_files.txt": "", "build/compile_commands.json": "[]", ".gitignore": "build"})
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "release")
        self.name_release(self.git("rev-parse", "HEAD")[:8])

    def git(self, *arguments):
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.invalid", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *identity, *arguments], cwd=self.root, text=True, stderr=subprocess.STDOUT)

    def name_release(self, commit):
        write(self.root, {"docs/development/compatibility.md": f"| 0.1.0 | 00000000 |\n| 0.2.0 | {commit} |\n"})

    def folders_with_findings(self, *options):
        return set(re.findall(r"core/(\w+)/a.cpp:\d+:\d+: error", run_lint("clang-tidy", self.root, *options).stdout))

    def test_only_a_source_that_is_new_or_has_a_changed_header_is_checked(self):
        self.assertEqual(self.folders_with_findings(), set())
        write(self.root, {"core/net/b.h": "// changed\n"})
        self.git("commit", "-am", "change")
        self.assertEqual(self.folders_with_findings(), {"net"})
        write(self.root, {"core/text/a.cpp": NULL_AS_ZERO})
        self.assertEqual(self.folders_with_findings(), {"net", "text"})

    def test_the_full_run_checks_all(self):
        self.assertEqual(self.folders_with_findings("--all"), {"base", "net"})

    def test_changed_settings_check_all(self):
        write(self.root, {".clang-tidy": ""})
        self.assertEqual(self.folders_with_findings(), {"base", "net"})

    def test_a_clone_without_the_release_checks_all(self):
        self.name_release("11111111")
        self.assertEqual(self.folders_with_findings(), {"base", "net"})


if __name__ == "__main__":
    unittest.main()
