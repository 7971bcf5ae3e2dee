"""The Kafka releases of schemas/releases.txt, newest first."""

from dataclasses import dataclass
from pathlib import Path

COUNT_NAMES = ("clientDefinitions", "requestResponseVersions", "messageVersions", "errorCodes", "apiKeys")


@dataclass(frozen=True)
class Release:
    counts: dict[str, int]  # empty: its row has none yet
    missing_components: list[str]


def read_releases() -> dict[str, Release]:
    text = (Path(__file__).resolve().parents[2] / "schemas/releases.txt").read_text(encoding="utf-8")
    rows = [line.split() for line in text.splitlines() if line[:1].isdigit()]
    return {
        name: Release(
            dict(zip(COUNT_NAMES, (int(cell) for cell in cells if cell.isdigit()), strict=False)),
            [cell for cell in cells if not cell.isdigit()],
        )
        for name, *cells in rows
    }


RELEASES = read_releases()
NEWEST = list(RELEASES)[0]
OLDEST = list(RELEASES)[-1]
