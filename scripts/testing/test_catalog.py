"""Lists the tests of a configured build folder with the targets that each needs, whether they are built or not."""

import functools
import json
import os
import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

CASE = re.compile(r"^TEST(?:_F|_P)?\(\s*(\w+),\s*(\w+)", re.MULTILINE)
INSTANTIATION = re.compile(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),\s*(\w+)", re.MULTILINE)
# gtest_discover_tests gives each case this option, and lists a placeholder for a program that is not built.
DISCOVERED_OPTION = "--gtest_also_run_disabled_tests"
PLACEHOLDER_SUFFIX = "_NOT_BUILT"


@dataclass(frozen=True)
class Test:
    name: str  # BUILD/FOLDER:NAME
    labels: tuple[str, ...] = ()
    fixtures: tuple[str, ...] = ()
    targets: tuple[str, ...] = ()  # for Ninja
    is_case: bool = False  # one case of a GoogleTest program
    number: int = 0  # in ctest's list; 0 for a case that was found in the sources

    @property
    def prefix(self) -> str:
        return self.name.partition(":")[0]


@dataclass(frozen=True)
class Program:
    target: str
    labels: tuple[str, ...]
    sources: tuple[Path, ...]


def read_programs(build: Path) -> dict[str, Program]:
    """The GoogleTest programs by the prefix of their tests, as cmake/BrokerscopeTest.cmake records them."""
    programs = {}
    for line in (build / "test_programs.tsv").read_text().splitlines():
        folder, target, labels, sources = line.split("\t")
        programs[f"{build.name}/{folder}"] = Program(target, tuple(labels.split()), tuple(map(Path, sources.split(";"))))
    return programs


def cases_in_sources(build: Path) -> Iterator[Test]:
    """ctest knows a case only after its program is built. The name of a parameterized case lacks its parameter here."""
    for prefix, program in read_programs(build).items():
        text = "\n".join(source.read_text(encoding="utf-8") for source in program.sources)
        instance_of = {suite: instance for instance, suite in INSTANTIATION.findall(text)}
        for suite, case in CASE.findall(text):
            name = f"{instance_of[suite]}/{suite}.{case}/" if suite in instance_of else f"{suite}.{case}"
            yield Test(f"{prefix}:{name}", program.labels, targets=(program.target,), is_case=True)


@functools.cache
def real_path(word: str) -> str:
    """CMake may have reached the build folder through other links than the caller."""
    return os.path.realpath(word) if os.path.isabs(word) else word


def executables(build: Path) -> dict[str, str]:
    """Ninja's name for each executable, by its path without symbolic links."""
    listing = subprocess.check_output(["ninja", "-C", build, "-t", "targets", "all"], text=True)
    return {os.path.realpath(build / path): path for path in re.findall(r"^(.+): CXX_EXECUTABLE_LINKER", listing, re.MULTILINE)}


def listed_tests(build: Path) -> Iterator[Test]:
    """A test needs the executables that its command, ENVIRONMENT or REQUIRED_FILES name. ctest adds the fixtures itself."""
    programs = read_programs(build)
    target_of = executables(build)
    listing = json.loads(subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1"]))
    for number, entry in enumerate(listing["tests"], 1):
        name = entry["name"]
        properties = {each["name"]: each["value"] for each in entry.get("properties", [])}
        if name.endswith(PLACEHOLDER_SUFFIX) or "FIXTURES_SETUP" in properties or "FIXTURES_CLEANUP" in properties:
            continue
        command = entry.get("command", [])
        variables = [variable.partition("=")[2] for variable in properties.get("ENVIRONMENT", [])]
        words = [*command, *variables, *properties.get("REQUIRED_FILES", [])]
        targets = [target_of[path] for path in map(real_path, words) if path in target_of]
        # ctest omits a command whose executable does not exist.
        program = programs.get(name.partition(":")[0])
        if not command and program:
            targets.append(program.target)
        labels = tuple(properties.get("LABELS", []))
        fixtures = tuple(properties.get("FIXTURES_REQUIRED", []))
        yield Test(name, labels, fixtures, tuple(targets), DISCOVERED_OPTION in command, number)
