"""Plays the production scenarios and two broker faults, and scores the findings of each source.

Usage: production.py FOLDER SEED. Run by scripts/bench.sh diagnosis. Each miss of the cluster and each false warning is printed
on standard error.
"""

import json
import os
import signal
import sys
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from random import Random

from bscope import bscope, objects
from production_scenarios import SCENARIOS, running_pair
from real_kafka import kafka
from scene import Scene

CONCURRENT_SCENES = 20
CLIENTS = {"franz-go": True, "sarama": False, "kafka-go": False, "spring": True, "librdkafka": True}  # whether it has KIP-848
BROKER_FAULT = ("BROKER_UNRESPONSIVE",)


def warnings(*source):
    return [one for one in objects(bscope("findings", *source, "--format", "json")) if one["severity"] != "note"]


def new_scene(stack, name, client, bootstrap):
    random = Random(f"{SEED} {name} {client}")
    protocol = "consumer" if CLIENTS[client] and random.random() < 0.5 else "eager"
    options = {"group": f"{name}.{client}", "client": client, "protocol": protocol, "bootstrap": bootstrap, "sessionMs": 45_000}
    scene = Scene(stack, random, options, FOLDER)
    scene.options |= {"pollMs": 300_000, "commitMs": 5000}
    return scene


def play(script, client, broker):
    with ExitStack() as stack:
        scene = new_scene(stack, script.__name__, client, broker["bootstrap"])
        try:
            codes = script(scene)
        except AssertionError as error:
            print(f"{scene.group}: not scored: {error}", file=sys.stderr)
            return None
        found = {
            "cluster alone": warnings("-b", scene.broker, "--group", scene.group, "--record", FOLDER / f"{scene.group}.cluster"),
            "logs": warnings(broker["log"], scene.logs, "--group", scene.group),
        }
    return scene.group, codes, found | {"proxy": warnings(FOLDER / f"{scene.group}.bsrec")}


def play_consumers():
    with ExitStack() as stack:
        stack.callback(kafka, "stop", "--name", "production")
        broker = kafka("start", "--name", "production", "--port", "0")
        plans = [(script, client, broker) for script in SCENARIOS for client in CLIENTS]
        Random(SEED).shuffle(plans)
        with ThreadPoolExecutor(CONCURRENT_SCENES) as pool:
            return list(filter(None, pool.map(lambda plan: play(*plan), plans)))


def frozen(node, seconds):
    os.kill(int(node["pid"]), signal.SIGSTOP)
    try:
        time.sleep(seconds)
    finally:
        os.kill(int(node["pid"]), signal.SIGCONT)


def restarted(node, seconds):
    os.kill(int(node["pid"]), signal.SIGKILL)
    time.sleep(seconds / 3)
    kafka("start", "--name", node["name"], "--timeout", "180")


def play_fault(fault):
    """Healthy consumers of every client on three brokers, of which one group's coordinator fails."""
    name, random = fault.__name__, Random(f"{SEED} {fault.__name__}")
    with ExitStack() as stack:
        stack.callback(kafka, "stop", "--name", name)
        bootstrap = kafka("start", "--name", name, "--port", "0", "--brokers", "3", "--timeout", "180")["bootstrap"]
        scenes = [new_scene(stack, name, client, bootstrap) for client in CLIENTS]
        with ThreadPoolExecutor(len(scenes)) as pool:
            list(pool.map(running_pair, scenes))
        nodes = {number: kafka("status", "--name", f"{name}-{number}") for number in (1, 2, 3)}
        failing = random.choice(objects(bscope("-b", bootstrap, "groups", "list", "--format", "json"))[0])["coordinator"]
        fault(nodes[failing], random.randint(50, 75))
        time.sleep(40)
        logs = [FOLDER / f"{name}-{number}.log" for number in nodes]
        for log, node in zip(logs, nodes.values(), strict=True):
            log.write_bytes(Path(node["log"]).read_bytes())
        found = {
            "cluster alone": warnings("-b", bootstrap, "--record", FOLDER / f"{name}.cluster"),
            "logs": warnings(*logs, *(scene.logs for scene in scenes)),
        }
    found["proxy"] = [one for scene in scenes for one in warnings(FOLDER / f"{scene.group}.bsrec")]
    for finding in (one for of_source in found.values() for one in of_source):
        if finding["subject"]["broker"] not in (None, failing):
            finding["code"] += " of another broker"
    return name, BROKER_FAULT, found


def score(runs):
    scores, totals = defaultdict(Counter), Counter()
    for name, codes, sources in runs:
        kind = "fault" if codes == BROKER_FAULT else "problem" if codes else "healthy"
        totals[kind] += 1
        for source, found in sources.items():
            is_named = any(one["code"] in codes[:1] for one in found)
            false = [f"{one['code']}: {one['message']}" for one in found if one["code"] not in codes]
            scores[source].update({kind: is_named, f"false {kind}": bool(false)})
            if false or (codes and not is_named and source == "cluster alone"):
                print(f"{name}: {source}: named: {is_named}, false: {false}", file=sys.stderr)
    columns = {"problem": "problems named", "false problem": "with a false warning"}
    columns |= {"false healthy": "healthy runs with a warning"}
    columns |= {"fault": "broker faults named", "false fault": "blamed on a client"}
    print(f"| source | {' | '.join(columns.values())} |\n|---|{'---|' * len(columns)}")
    for source, counts in scores.items():
        print(f"| {source} | {' | '.join(f'{counts[key]:d} of {totals[key.split()[-1]]}' for key in columns)} |")


if __name__ == "__main__":
    FOLDER, SEED = Path(sys.argv[1]), sys.argv[2]
    played = [*play_consumers(), play_fault(frozen), play_fault(restarted)]
    (FOLDER / "production.json").write_text(json.dumps(played))
    score(played)
