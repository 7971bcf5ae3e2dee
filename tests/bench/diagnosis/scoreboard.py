"""Plays the scenarios with real clients, and scores bscope against the script's record. Run by scripts/bench.sh diagnosis.

Usage: scoreboard.py FOLDER SEED. The recordings stay in FOLDER; each miss is printed on standard error.
"""

import json
import shutil
import sys
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path
from random import Random

from bscope import Follower, bscope, objects
from real_kafka import kafka
from scenarios import SCENARIOS
from scene import PROGRAMS, Scene

CONCURRENT_SCENES = 12


def play(script, options, folder, seed):
    with ExitStack() as stack:
        scene = Scene(stack, Random(f"{seed} {options['group']}"), options, folder)
        try:
            codes = script(scene)
        except AssertionError as error:
            print(f"{scene.group}: not scored: {error}", file=sys.stderr)
            return None
        # The remaining members are killed after this time.
        return {"group": scene.group, "codes": codes, "departures": scene.departures, "end": datetime.now(UTC).isoformat()}


def record(folder, seed):
    """The truth of each run, and the events of the sources that need the broker."""
    random = Random(seed)
    session_ms = random.randint(12, 18) * 1000
    settings = {"session.timeout.ms": session_ms, "heartbeat.interval.ms": 2000}
    flags = [f"group.consumer.{prefix}{name}={value}" for name, value in settings.items() for prefix in ("", "min.")]
    with ExitStack() as stack:
        stack.callback(kafka, "stop", "--name", "diagnosis")
        broker = kafka("start", "--name", "diagnosis", "--port", "0", *(word for one in flags for word in ("--set", one)))
        watch = ("-b", broker["bootstrap"], "groups", "watch")
        live = stack.enter_context(Follower(*watch, "--record", folder / "watch.bsrec"))
        described = stack.enter_context(Follower(*watch, "--source", "describe"))
        plans = []
        for script, clients in SCENARIOS:
            for client in clients or PROGRAMS:
                is_modern = client in ("java", "librdkafka")
                for protocol in (random.choice(("eager", "cooperative")), "consumer") if is_modern else ("eager",):
                    options = {"group": f"{script.__name__}.{client}.{protocol}", "client": client, "protocol": protocol}
                    plans.append((script, options | {"bootstrap": broker["bootstrap"], "sessionMs": session_ms}))
        random.shuffle(plans)
        with ThreadPoolExecutor(CONCURRENT_SCENES) as pool:
            runs = list(filter(None, pool.map(lambda plan: play(*plan, folder, seed), plans)))
        history = objects(bscope(*watch, "--since", "2h", "--for", "20s", "--format", "json"))
        shutil.copy(broker["log"], folder / "broker.log")
    return runs, {"live watch": live.objects, "history": history, "describe only": described.objects}


def score_departures(run, source, events, scores, client_ids):
    latest = {}  # a correction replaces the member's previous departure
    for event in events:
        if event["event"] == "memberLeft" and event["group"] == run["group"] and event["time"] < run["end"]:
            earlier = latest.get(event["member"], [])
            latest[event["member"]] = [*(earlier[:-1] if event.get("correction") else earlier), event]
    reported = [event for events in latest.values() for event in events]
    for name, truth in run["departures"]:
        event = next((one for one in reported if client_ids.get(one["member"], one["clientId"]) == name), None)
        reported = [one for one in reported if one is not event]
        reason = event["reason"] if event else "unknown"
        if reason != truth and event and "add this member's log" in (event["words"] or ""):
            reason = "unknown"
        scores["true" if reason == truth else "undecided" if reason == "unknown" else "wrong"] += 1
        if reason != truth and (source in ("live watch", "broker and client logs") or reason != "unknown"):
            print(f"{run['group']}: {source}: {name} {truth} as {reason}: {event and event['words']}", file=sys.stderr)
    for event in reported:
        scores["wrong"] += 1
        print(f"{run['group']}: {source}: unscripted departure {event}", file=sys.stderr)


def watch_files(group, paths):
    return objects(bscope("groups", "watch", group, *(f"--file={path}" for path in paths), "--format", "json"))


def score(folder, runs, sources):
    causes, totals = defaultdict(Counter), Counter()
    # A broker's log has no client id for static and KIP-848 members.
    client_ids = {one["member"]: one["clientId"] for one in sources["history"] if one.get("clientId")}
    for run in runs:
        recording = folder / f"{run['group']}.bsrec"
        logs = [folder / "broker.log", folder / run["group"]]
        files = {"proxy": [recording], "broker log": logs[:1], "client logs": logs[1:], "broker and client logs": logs}
        files["logs, proxy and watch"] = [*logs, recording, folder / "watch.bsrec"]
        read = {source: watch_files(run["group"], paths) for source, paths in files.items()}
        for source, events in (sources | read).items() if run["departures"] is not None else ():
            score_departures(run, source, events, causes[source], client_ids)
        found = objects(bscope("findings", recording, "--format", "json"))
        # A seek may be deliberate, so a note names it.
        warnings = [
            one
            for one in found
            if one["severity"] != "note" or (run["group"].startswith("rewound") and one["code"] in run["codes"])
        ]
        false = [one["message"] for one in warnings if one["code"] not in run["codes"]]
        missed = set(run["codes"][:1]) - {one["code"] for one in warnings}
        totals.update(planted=len(run["codes"][:1]), missed=len(missed), false=len(false))
        logged = objects(bscope("findings", *logs, "--group", run["group"], "--until", run["end"], "--format", "json"))
        false_logged = [one["message"] for one in logged if one["severity"] != "note" and one["code"] not in run["codes"]]
        totals.update(false_logged=len(false_logged))
        if false or missed or false_logged:
            print(f"{run['group']}: missed {missed}, false {false}, from logs {false_logged}", file=sys.stderr)
    print("| source | true cause | undecided | wrong |\n|---|---|---|---|")
    for source, scores in causes.items():
        print(f"| {source} | {scores['true']} | {scores['undecided']} | {scores['wrong']} |")
    print(f"\n{totals['planted'] - totals['missed']} of {totals['planted']} problems found;", end=" ")
    print(f"{totals['false']} false warnings in {len(runs)} runs, and {totals['false_logged']} from their logs")


if __name__ == "__main__":
    output = Path(sys.argv[1])
    recorded = record(output, sys.argv[2])
    (output / "truth.json").write_text(json.dumps(recorded))
    score(output, *recorded)
