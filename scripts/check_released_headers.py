#!/usr/bin/python3
"""Compares the library's headers with those of each release (docs/development/compatibility.md). Exits 1 on a break.

The declarations of a release are stored in tests/compatibility/COMMIT, so the comparison needs no git history.
"""

import argparse
import lzma
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from lint import PROJECT, Tree, compile_flags

sys.path.insert(0, str(PROJECT / "scripts/checks"))

from header_declarations import Headers, ParseError, Property, is_public, read_headers  # noqa: E402

# Oldest first.
RELEASES = ("b457a55a", "10f86e45", "4e3b6fce", "964ccef0", "a97491c4", "c442fc01")
# By release, the declarations that changed in the next one. Restoring them would break programs written for that one.
# They are still compared with the later releases. docs/development/upgrading.md has the upgrade step of each.
EXCEPTIONS: dict[str, tuple[str, ...]] = {
    "b457a55a": (
        "GroupSources::recordsBlind",
        "GroupSurvey::take",
        "OpenRebalance",
        "TcpConnections::segment",
        "draftFromJson",
        "groupObject",
        "listFileTopics",
        "listFiles",
        "lookUpRefused",
        "readLogFolder",
        "readableMeaning",
    ),
    "10f86e45": (
        "Dialer::dial",
        "FaultInjector::setRules",
        "FindingAnalysis::add",
        "GroupCell::blindSince",
        "GroupCell::firstSaid",
        "GroupCell::lastSaid",
        "KeptGroups::read",
        "RecordFormat::append",
        "TimelineState",
        "identify",
        "messageCandidates",
    ),
}


def stored_path(release: str) -> Path:
    return PROJECT / "tests/compatibility" / release / "declarations.tsv.xz"


def load(release: str) -> set[Property]:
    with lzma.open(stored_path(release), "rt", encoding="utf-8") as lines:
        return {Property(*line.rstrip("\n").split("\t")) for line in lines}


def promised(headers: Headers) -> set[Property]:
    return {entry for entry in headers.properties if is_public(entry.header)}


def record(release: str, flags: list[str]) -> None:
    with tempfile.TemporaryDirectory() as folder:
        archive = subprocess.run(["git", "archive", release, "core"], cwd=PROJECT, stdout=subprocess.PIPE, check=True)
        subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
        properties = promised(read_headers([Path(folder)], flags))
    stored_path(release).parent.mkdir(exist_ok=True)
    stored_path(release).write_bytes(lzma.compress("".join("\t".join(entry) + "\n" for entry in sorted(properties)).encode()))


def breaks(released: set[Property], present: Headers) -> Iterator[tuple[str, str]]:
    """The name of each declaration that changed incompatibly, and a message."""
    headers_of: dict[tuple[str, str], set[str]] = defaultdict(set)
    for entry in present.properties:
        headers_of[entry.name, entry.text].add(entry.header)
    relied_on = sorted(entry for entry in released if not entry.restricts)
    for name, text, header, _ in relied_on:
        declared_in = headers_of[name, text]
        if not declared_in:
            yield name, f"{header}: {name} lost: {text}"
        elif header not in declared_in and not declared_in & present.reachable_from(header):
            yield name, f"{header}: {name} moved to {min(declared_in)}, which this header does not include"
    released_names = {entry.name for entry in relied_on}
    known = {(entry.name, entry.text) for entry in released}
    for name, text, header, restricts in sorted(present.properties):
        if restricts in released_names and (name, text) not in known:
            yield name, f"{header}: {name} gained: {text}"


def problems(releases: dict[str, set[Property]], exceptions: dict[str, tuple[str, ...]], present: Headers) -> list[str]:
    """Each message once, with the latest release that it concerns. An exception also covers the earlier releases."""
    release_of: dict[str, str] = {}
    excepted: set[str] = set()
    for release in reversed(releases):
        own_exceptions = set(exceptions.get(release, ()))
        excepted |= own_exceptions
        found = list(breaks(releases[release], present))
        for name, message in found:
            if name not in excepted:
                release_of.setdefault(message, release)
        for name in own_exceptions - {name for name, _ in found}:
            release_of[f"{name} is compatible: remove it from EXCEPTIONS"] = release
    return [f"{message} (release {release})" for message, release in sorted(release_of.items())]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=PROJECT / "build/dev", help="a configured build folder")
    parser.add_argument("--record", choices=RELEASES, help="store the declarations of this release, from git")
    arguments = parser.parse_args()
    build = arguments.build.resolve()
    try:
        flags = compile_flags(Tree(PROJECT, build))
        if arguments.record:
            record(arguments.record, flags)
            return 0
        present = read_headers([PROJECT, build / "include"], flags)
        found = problems({release: load(release) for release in RELEASES}, EXCEPTIONS, present)
    except (OSError, ParseError, subprocess.CalledProcessError) as error:
        print(f"check_released_headers: {error}", file=sys.stderr)
        return 2
    print("\n".join(found) or f"The headers are compatible with {', '.join(RELEASES)}.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
