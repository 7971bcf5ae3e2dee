#!/usr/bin/env python3
"""Adds the sources that were edited since the last build to BUILD/edited_sources.txt. scripts/test.sh --filter calls it.

cmake/Sources.cmake compiles the listed files outside their units. A file stays listed after it is committed or reverted,
because putting it back would compile its unit again.
"""

import subprocess
import sys
from pathlib import Path

# Each listed file reads its headers on its own, so a long list slows the build after a change of a header.
MAX_LISTED = 32


def uncommitted_sources(root: Path) -> set[str]:
    """Empty outside a git repository."""
    command = ["git", "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", "*.cpp"]
    entries = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False).stdout.split("\0")
    paths = (entry[len("XY ") :] for entry in entries)
    return {path for path in paths if (root / path).is_file()}


def update_list(root: Path, build: Path) -> None:
    last_build = build / ".ninja_log"
    list_file = build / "edited_sources.txt"
    if not last_build.exists() or not list_file.exists():
        return
    listed = set(list_file.read_text().splitlines())
    uncommitted = uncommitted_sources(root)
    edited = {path for path in uncommitted if (root / path).stat().st_mtime > last_build.stat().st_mtime}
    wanted = listed | edited
    if len(wanted) > MAX_LISTED:
        wanted &= uncommitted
    if len(wanted) > MAX_LISTED:
        wanted = edited
    if wanted != listed and len(wanted) <= MAX_LISTED:
        list_file.write_text("".join(f"{path}\n" for path in sorted(wanted)))


if __name__ == "__main__":
    update_list(Path.cwd(), Path(sys.argv[1]))
