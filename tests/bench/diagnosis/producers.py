"""Runs `check --producer` on real clients, and compares the ledger with each log: producers.py FOLDER"""

import os
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bscope import bscope, command, objects
from real_kafka import kafka

HERE = Path(__file__).resolve().parent
JAVA = ("java", "-Xmx64m", "-XX:TieredStopAtLevel=1", "LineProducer")
PYTHON = (sys.executable, HERE.parents[2] / "examples/producer.py")
NODE = ("node", HERE / "line_producer.js")
CLIENTS = {
    "Java": (*JAVA, "true"),
    "Java, not idempotent": (*JAVA, "false"),
    "librdkafka": PYTHON,
    "librdkafka, idempotent": (*PYTHON, "enable.idempotence=true", "compression.type=lz4"),
    "kafkajs": (*NODE, "{}"),
    "kafkajs, idempotent": (*NODE, '{"idempotent":true,"maxInFlightRequests":1}'),
    "franz-go": (Path(os.environ["GO_MEMBER"]).with_name("producer"),),
}
COUNTS = ("lost", "duplicated", "reordered")


def check(bootstrap, client):
    recording = Path(sys.argv[1]) / f"{client}.bsrec"
    arguments = command(
        "-b", bootstrap, "check", "--producer", "--yes", "--format", "json", "--record", recording, "--", *CLIENTS[client]
    )
    results = objects(subprocess.run(arguments, stdout=subprocess.PIPE, text=True, check=False))
    rows = objects(bscope("capture", recording, "--delivery", "--format", "json"))
    return [(one, next((row for row in rows if one["scenario"] in row["topic"]), {})) for one in results]


def cell(result):
    return ", ".join(f"{result[key]} {key}" for key in (*COUNTS, "failed") if result[key]) or result["verdict"]


def score(runs):
    print(f"| fault | {' | '.join(CLIENTS)} |\n|---|{'---|' * len(CLIENTS)}")
    for row in zip(*runs, strict=True):
        print(f"| `{row[0][0]['scenario']}` | {' | '.join(cell(result) for result, _ in row)} |")
    scores = Counter()
    for client, run in zip(CLIENTS, runs, strict=True):
        for result, ledger in run:
            for key in COUNTS:
                found = ledger.get(key)
                scores[
                    "unknown" if found is None else "same" if found == result[key] else "fewer" if found < result[key] else "more"
                ] += 1
                if found != result[key]:
                    print(f"{client}, {result['scenario']}: {key}: log {result[key]}, ledger {found}", file=sys.stderr)
    print("The ledger's counts beside the log's:", dict(scores))


if __name__ == "__main__":
    broker = kafka("start", "--name", "producers", "--port", "0")["bootstrap"]
    try:
        with ThreadPoolExecutor(len(CLIENTS)) as pool:
            score(list(pool.map(lambda client: check(broker, client), CLIENTS)))
    finally:
        kafka("stop", "--name", "producers")
