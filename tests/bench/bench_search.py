#!/usr/bin/env python3
"""bench_search.py BSCOPE BROWSER_BENCH BOOTSTRAP RECORDS: the processor time of searches, beside other ways to search or list.

It writes so many JSON records to the topic `shipments`. The broker's __consumer_offsets has the commits of fill_offsets.py.
Each search must find the same in bscope, in the window and, where there is one, in the other tool.
"""

import json
import os
import random
import shlex
import subprocess
import sys
from typing import NamedTuple

from bench_pairs import Run, compare, measure

TOPIC = "shipments"
OFFSETS = "__consumer_offsets"
ONE_LOST_IN = 5000
TOWNS = ["Malmö", "Gdańsk", "Porto", "Leeds", "Lyon", "Graz", "Bari"]


class Search(NamedTuple):
    topic: str
    query: str
    pipe: str = ""  # what follows kcat; empty: it is compared with our own listing


SEARCHES = [
    Search(TOPIC, "misrouted", "grep -i misrouted"),
    Search(TOPIC, "value.state:LOST", """jq -c 'select(.state == "LOST")'"""),
    Search(TOPIC, "value.grams>29990", "jq -c 'select(.grams > 29990)'"),
    Search(TOPIC, "key:parcel-4711"),
    Search(TOPIC, "header:depot:south"),
    Search(OFFSETS, "service-017"),
    Search(OFFSETS, "group:prod.service-017"),
    Search(OFFSETS, "value.offset:7"),
]


def shipment(number: int, generator: random.Random) -> str:
    is_lost = generator.randrange(ONE_LOST_IN) == 0
    value = {
        "parcel": number,
        "state": "LOST" if is_lost else generator.choice(["SORTED", "LOADED", "DELIVERED"]),
        "grams": generator.randrange(30_000),
        "to": {"town": generator.choice(TOWNS), "zip": f"{generator.randrange(100_000):05}"},
        "scans": [{"hub": f"h-{generator.randrange(900)}", "at": generator.randrange(86_400)} for _ in range(2)],
        "label": f"{generator.getrandbits(96):024x}",
        "remark": "misrouted twice" if is_lost else "handle with care",
    }
    return f"parcel-{number}\t{json.dumps(value, separators=(',', ':'), ensure_ascii=False)}\n"


def write_shipments(bootstrap: str, count: int) -> None:
    generator = random.Random(count)
    command = ["kcat", "-P", "-b", bootstrap, "-t", TOPIC, "-K", "\t", "-H", "depot=north", "-H", "carrier=road"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, text=True) as kcat:
        assert kcat.stdin is not None
        kcat.stdin.writelines(shipment(number, generator) for number in range(count))
    if kcat.returncode != 0:
        sys.exit("bench_search.py: kcat could not write the records")


def output_of(command: str) -> str:
    return subprocess.run(shlex.split(command), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, check=False).stdout


def search_in_window(command: str) -> Run:
    _, seconds, mebibytes = output_of(command).split()
    return Run(float(seconds), float(mebibytes))


def run(search: Search, bscope: str, browser: str, bootstrap: str) -> None:
    listing = f"{bscope} -b {bootstrap} --quiet " + ("offsets" if search.topic == OFFSETS else f"fetch {TOPIC} --print '%s\\n'")
    ours = f"{listing} --filter {shlex.quote(search.query)}"
    window = f"{browser} {bootstrap} {search.topic} {shlex.quote(search.query)}"
    other, name = listing, "listing"
    counts = [sum(not line.startswith(" ") for line in output_of(ours).splitlines()), int(output_of(window).split()[0])]
    if search.pipe:
        # grep stops at the first match if its output is /dev/null.
        other = shlex.join(["sh", "-c", f"kcat -C -q -e -b {bootstrap} -t {TOPIC} | {search.pipe} | cat"])
        name = "kcat | " + search.pipe.split()[0]
        counts.append(len(output_of(other).splitlines()))
    if len(set(counts)) > 1:
        sys.exit(f"bench_search.py: {search.query} has different numbers of matches: {counts}")
    title = f"{search.query} in {search.topic}, {counts[0]} matches"
    compare(title, name, lambda: measure(other), "bscope", lambda: measure(ours))
    compare(title, name, lambda: measure(other), "window", lambda: search_in_window(window))


def main(bscope: str, browser: str, bootstrap: str, records: str) -> None:
    os.environ["BENCH_CLOCK"] = "processor"
    write_shipments(bootstrap, int(records))
    for search in SEARCHES:
        run(search, bscope, browser, bootstrap)


if __name__ == "__main__":
    main(*sys.argv[1:])
