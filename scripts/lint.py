#!/usr/bin/env python3
"""Runs a linter on the source files that are not in tests/lint/exempt_files.txt. Exits 1 on any finding."""

import argparse
import concurrent.futures
import functools
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

PROJECT = Path(__file__).resolve().parent.parent
VENV = PROJECT / "build/lint-venv"
PYTHON_TOOLS = ("ruff==0.17.8", "mypy==2.5.0")
EXEMPT_LIST = "tests/lint/exempt_files.txt"
RELEASED_COMMIT = "b457a55a"
RELEASES_PAGE = "docs/development/compatibility.md"
RELEASE_ROW = re.compile(r"^\| \d+\.\d+\.\d+ \| ([0-9a-f]{8,}) \|$", re.MULTILINE)
MAX_EXEMPT_FILES = 2504
LANGUAGE_OF_SUFFIX = {".h": "c++", ".cpp": "c++", ".inl": "c++", ".inc": "c++", ".py": "python", ".sh": "shell"}
# Each source in these folders is a program of its own.
PROGRAM_FOLDERS = ("examples", "tests/bench", "tests/fuzz")
TYPED_IN_TESTS = "tests/bench/bench_*.py"
# Each program has one of these, so a batch renames them.
ENTRY_POINTS = ("main", "LLVMFuzzerTestOneInput")
MAX_BATCH_BYTES = 1_400_000
# Beside the tests, clang-tidy gives way to them, but gets enough time to end before they do.
NICENESS = 3
DECLARED_NAME = re.compile(r"^(?!namespace|TEST|using namespace)\w[^(=;{\n]*?[ *&](\w+)(?: ?[(=;{\[]| :| final)", re.MULTILINE)
UNNAMED_NAMESPACE = re.compile(r"^namespace \{$.*?^\}  // namespace$", re.MULTILINE | re.DOTALL)
INCLUDED_FILE = re.compile(r'^#include "(.+)"', re.MULTILINE)
COMPILE_ERROR = "[clang-diagnostic-error]"

Unit = list[Path]  # the new files of one library or program


@dataclass
class Names:
    """Outside of classes and functions, as far as a pattern can tell."""

    declared: set[str] = field(default_factory=set)  # by sources
    hiding: set[str] = field(default_factory=set)  # by unnamed namespaces, although a header has that name too
    borrowed: set[str] = field(default_factory=set)  # used from headers

    def clash(self, other: Names) -> bool:
        return bool(self.declared & other.declared or self.hiding & other.borrowed or self.borrowed & other.hiding)

    def add(self, other: Names) -> None:
        self.declared |= other.declared
        self.hiding |= other.hiding
        self.borrowed |= other.borrowed


@dataclass
class Batch:
    has_programs: bool
    units: list[Unit] = field(default_factory=list)
    names: Names = field(default_factory=Names)
    size: int = 0


@dataclass(frozen=True)
class Tree:
    root: Path
    build: Path  # has compile_commands.json
    checks_all: bool  # also what has not changed since the last release

    def exempt_files(self) -> list[Path]:
        lines = (self.root / EXEMPT_LIST).read_text().splitlines()
        return [Path(line) for line in lines if line and not line.startswith("#")]

    def new_files(self, language: str) -> list[Path]:
        """Relative to the root; files that git does not know yet count too."""
        exempt = set(self.exempt_files())
        return sorted(path for path in walk(self.root) if path not in exempt and language_of(self.root / path) == language)


def walk(root: Path) -> Iterator[Path]:
    for folder, subfolders, names in os.walk(root):
        relative = Path(folder).relative_to(root)
        if "CMakeCache.txt" in names or relative == Path("build"):
            subfolders.clear()
            continue
        subfolders[:] = [name for name in subfolders if name == ".ci" or not name.startswith(".")]
        yield from (relative / name for name in names)


def language_of(path: Path) -> str | None:
    if path.suffix or not path.is_file():
        return LANGUAGE_OF_SUFFIX.get(path.suffix)
    with path.open("rb") as file:
        interpreter = re.match(rb"#!.*\b(python3?|bash|sh)\b", file.readline(200))
    if interpreter is None:
        return None
    return "python" if interpreter[1].startswith(b"python") else "shell"


def report(result: subprocess.CompletedProcess[str]) -> bool:
    if result.returncode != 0:
        print(result.stdout + result.stderr, flush=True)
    return result.returncode == 0


def run(tree: Tree, command: list[str | Path], files: list[Path]) -> bool:
    return not files or report(subprocess.run([*command, *files], cwd=tree.root, capture_output=True, text=True, check=False))


def compile_flags(tree: Tree) -> list[str]:
    """The include folders and definitions of all targets, so that sources outside this build compile too."""
    flags: dict[str, str] = {}
    for entry in json.loads((tree.build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
        flags.update((word.split("=")[0], word) for word in words if word.startswith(("-I", "-isystem", "-D")))
    return ["-std=c++23", "-fPIC", "-w", f"-I{tree.root}", *flags.values()]


def unit_of(tree: Tree, path: Path) -> Path:
    """The folder of the library or test program that `path` belongs to; its files can be compiled as one."""
    if path.parent.as_posix() in PROGRAM_FOLDERS:
        return path
    with_targets = (folder for folder in path.parents[:-2] if (tree.root / folder / "CMakeLists.txt").exists())
    return next(with_targets, path.parent)


def changed_since_release(tree: Tree) -> set[Path] | None:
    """Committed or not. None if git cannot tell, as in a shallow clone."""
    git = functools.partial(subprocess.check_output, cwd=tree.root, text=True, stderr=subprocess.DEVNULL)
    try:
        commit = RELEASE_ROW.findall((tree.root / RELEASES_PAGE).read_text())[-1]
        names = git(["git", "diff", "--name-only", "--no-renames", "-z", commit, "--"])
        names += git(["git", "ls-files", "--others", "--exclude-standard", "-z"])
    except OSError, IndexError, subprocess.CalledProcessError:
        return None
    return {Path(name) for name in names.split("\0") if name}


def files_to_check(tree: Tree, files: list[Path]) -> list[Path]:
    """Those that have changed since the last release, and the sources that include a changed header."""
    changed = changed_since_release(tree)
    if tree.checks_all or changed is None or Path(".clang-tidy") in changed:
        return files

    def includes_changed_header(path: Path) -> bool:
        included = map(Path, INCLUDED_FILE.findall((tree.root / path).read_text()))
        return path.suffix == ".cpp" and not changed.isdisjoint(included)

    return [path for path in files if path in changed or includes_changed_header(path)]


def names_of(tree: Tree, unit: Unit, in_headers: set[str]) -> Names:
    text = "\n".join((tree.root / path).read_text() for path in unit if path.suffix == ".cpp")
    declared = set(DECLARED_NAME.findall(text)) - set(ENTRY_POINTS)
    hiding = in_headers.intersection(DECLARED_NAME.findall("\n".join(UNNAMED_NAMESPACE.findall(text))))
    return Names(declared, hiding, in_headers.intersection(re.findall(r"(?<![.>\w])\w+", text)) - hiding)


def batches_of(tree: Tree, units: list[Unit]) -> list[list[Unit]]:
    """Joins neighbouring units whose names do not clash. The largest batch is first, so that none runs alone at the end.

    Programs stay among themselves: their global using-directives would make names in GoogleTest's headers ambiguous.
    """
    headers = ((tree.root / path).read_text() for path in walk(tree.root) if path.suffix == ".h")
    in_headers = {name for text in headers for name in DECLARED_NAME.findall(text)}
    batches: list[Batch] = []
    for unit in sorted(units):
        names = names_of(tree, unit, in_headers)
        size = sum((tree.root / path).stat().st_size for path in unit)
        is_program = unit[0].parent.as_posix() in PROGRAM_FOLDERS
        with_room = (one for one in reversed(batches) if one.has_programs == is_program and one.size + size <= MAX_BATCH_BYTES)
        batch = next((one for one in with_room if not one.names.clash(names)), None)
        if batch is None:
            batch = Batch(has_programs=is_program)
            batches.append(batch)
        batch.units.append(unit)
        batch.names.add(names)
        batch.size += size
    return [batch.units for batch in sorted(batches, key=lambda batch: -batch.size)]


def write_batch(folder: Path, units: list[Unit]) -> Path:
    lines = []
    for number, unit in enumerate(units):
        lines += [f"#undef {name}\n#define {name} {name}{number}" for name in ENTRY_POINTS]
        lines += [f'#include "{path}"  // NOLINT(bugprone-suspicious-include)' for path in unit]
    source = folder / ("_".join(units[0][0].with_suffix(".cpp").parts))
    source.write_text("\n".join(lines) + "\n")
    return source


def clang_tidy(tree: Tree) -> bool:
    """Most of clang-tidy's time goes into the headers of Qt and the standard library: read them once for many files."""
    os.nice(NICENESS)
    os.environ["GLIBC_TUNABLES"] = "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864"  # huge pages make it faster
    files = tree.new_files("c++")
    units: dict[Path, Unit] = defaultdict(list)
    for path in files_to_check(tree, files):
        if path.suffix in (".h", ".cpp"):
            units[unit_of(tree, path)].append(path)
    output = tree.build / "lint"
    shutil.rmtree(output, ignore_errors=True)
    output.mkdir()
    (output / "compile_flags.txt").write_text("\n".join(compile_flags(tree)) + "\n")
    only_new = "/(" + "|".join(re.escape(path.as_posix()) for path in files) + ")$"
    command: list[str | Path] = ["clang-tidy-22", "--quiet", f"--config-file={PROJECT / '.clang-tidy'}"]
    command += [f"-p={output}", f"--header-filter={only_new}"]

    def check(batch: list[Unit]) -> bool:
        source = write_batch(output, batch)
        result = subprocess.run([*command, source], cwd=tree.root, capture_output=True, text=True, check=False)
        if len(batch) > 1 and COMPILE_ERROR in result.stdout:
            # The build never joins these units, so a clash of their names is no fault.
            error = next(line for line in result.stdout.splitlines() if COMPILE_ERROR in line)
            print(f"lint: splitting {source.name}, which doubles its time: {error}", flush=True)
            halves = [check(batch[: len(batch) // 2]), check(batch[len(batch) // 2 :])]
            return all(halves)
        if COMPILE_ERROR in result.stdout:
            # In a unity build, a source may rely on the includes of those before it.
            name = unit_of(tree, batch[0][0])
            whole = [path for path in files if path.suffix in (".h", ".cpp") and unit_of(tree, path) == name]
            if whole != batch[0]:
                return check([whole])
        return report(result)

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(check, batches_of(tree, list(units.values()))))
    return all(results)


def ruff(tree: Tree) -> bool:
    command: list[str | Path] = [VENV / "bin/ruff", "check", "--no-cache", "--config", PROJECT / "ruff.toml"]
    return run(tree, command, tree.new_files("python"))


def mypy(tree: Tree) -> bool:
    command: list[str | Path] = [VENV / "bin/mypy", "--config-file", PROJECT / "mypy.ini", "--cache-dir", os.devnull]
    files = [path for path in tree.new_files("python") if path.parts[0] != "tests" or path.match(TYPED_IN_TESTS)]
    return run(tree, command, files)


def shellcheck(tree: Tree) -> bool:
    return run(tree, ["shellcheck"], tree.new_files("shell"))


def exempt_list(tree: Tree) -> bool:
    """The list only shrinks. Files may move, so it is compared with the released commit by file name."""
    exempt = tree.exempt_files()
    problems = [f"{path} does not exist: remove its line" for path in exempt if not (tree.root / path).is_file()]
    listing = ["git", "ls-tree", "-r", "--name-only", RELEASED_COMMIT]
    released = subprocess.run(listing, cwd=PROJECT, capture_output=True, text=True, check=False)
    if released.returncode == 0:
        added = Counter(path.name for path in exempt) - Counter(Path(line).name for line in released.stdout.split("\n"))
        problems += [f"{name} is newer than {RELEASED_COMMIT} and cannot be exempt" for name in added]
    else:
        print(f"This checkout lacks commit {RELEASED_COMMIT}, so only the length of the list was checked.")
    if len(exempt) > MAX_EXEMPT_FILES:
        problems.append(f"the list has grown beyond {MAX_EXEMPT_FILES} files")
    for problem in problems:
        print(f"{EXEMPT_LIST}: {problem}")
    return not problems


def install(_tree: Tree) -> bool:
    """Debian 12 has no ruff, so the Python tools come from PyPI, at fixed versions."""
    marker = VENV / "-".join(PYTHON_TOOLS)
    if not marker.exists():
        subprocess.run([sys.executable, "-m", "venv", "--clear", VENV], check=True)
        options = ["--quiet", "--disable-pip-version-check", "--no-input", "--only-binary", ":all:"]
        subprocess.run([VENV / "bin/pip", "install", *options, *PYTHON_TOOLS], check=True)
        marker.touch()
    return True


CHECKS: dict[str, Callable[[Tree], bool]] = {
    "clang-tidy": clang_tidy,
    "ruff": ruff,
    "mypy": mypy,
    "shellcheck": shellcheck,
    "exempt-list": exempt_list,
    "install": install,
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("check", choices=CHECKS, help="the linter to run; 'install' fetches ruff and mypy")
    parser.add_argument("--root", type=Path, default=PROJECT, help="the source tree")
    parser.add_argument("--build", type=Path, default=PROJECT / "build/dev", help="a configured build folder")
    parser.add_argument("--all", action="store_true", help="clang-tidy: also what has not changed since the last release")
    arguments = parser.parse_args()
    tree = Tree(arguments.root.resolve(), arguments.build.resolve(), arguments.all)
    try:
        return 0 if CHECKS[arguments.check](tree) else 1
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"lint: {error}\nlint: scripts/test.sh --all installs the linters and configures the build.", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
