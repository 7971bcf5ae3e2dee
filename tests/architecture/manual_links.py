#!/usr/bin/env python3
"""Every relative link and picture of the manual exists, with its heading, and every picture is used."""

import re
import sys
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
PAGES = [*PROJECT.glob("*.md"), *(PROJECT / "docs").rglob("*.md")]


def prose(page):
    return re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def problems():
    unused = set((PROJECT / "docs/pictures").iterdir())
    for page in PAGES:
        for path, anchor in re.findall(r"\]\((?!\w+:)([\w./-]*)#?([\w-]*)\)", prose(page)):
            target = (page.parent / path).resolve() if path else page
            unused.discard(target)
            if not target.exists():
                yield f"{page.relative_to(PROJECT)}: {path} does not exist"
            elif anchor and anchor not in anchors(target):
                yield f"{page.relative_to(PROJECT)}: {target.name} has no heading #{anchor}"
    yield from (f"{picture.relative_to(PROJECT)} is on no page" for picture in unused)


if __name__ == "__main__":
    sys.exit("\n".join(problems()) or 0)
