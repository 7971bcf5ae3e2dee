#!/usr/bin/env python3
"""Gives a broker the topics, records and groups that walk_bench expects: bench_walk.py BOOTSTRAP BSCOPE."""

import json
import subprocess
import sys

from bench_members import create_groups, create_topics

TOPICS = 5000
TOPICS_PER_REQUEST = 500
RECORDS = 100_000
GROUPS = 2000
TIMEOUT_SECONDS = 600


def fill_topics(bscope: list[str]) -> None:
    names = [f"walk.service-{number}.events" for number in range(TOPICS)]
    for first in range(0, TOPICS, TOPICS_PER_REQUEST):
        some = names[first : first + TOPICS_PER_REQUEST]
        topics = [{"name": name, "numPartitions": 1, "replicationFactor": 1} for name in some]
        body = json.dumps({"topics": topics, "timeoutMs": TIMEOUT_SECONDS * 1000})
        subprocess.run([*bscope, "send", "CreateTopics", "--body", body], stdout=subprocess.DEVNULL, check=True)
    lines = "".join(f'order-{number}\t{{"id":{number},"status":"PAID"}}\n' for number in range(RECORDS))
    subprocess.run([*bscope, "produce", names[0], "--key-separator", "\t", "--quiet"], input=lines, text=True, check=True)


def main(bootstrap: str, bscope: str) -> None:
    create_topics(bscope, bootstrap)
    fill_topics([bscope, "-b", bootstrap, "--timeout", f"{TIMEOUT_SECONDS}s", "--yes"])
    create_groups(bootstrap, GROUPS)


if __name__ == "__main__":
    main(*sys.argv[1:])
