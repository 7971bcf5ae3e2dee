"""measure.py REMOTE_BENCH [BASELINE_BSCOPE]: what a busy cluster costs behind a slow link. $BSCOPE names the program."""

import json
import os
import socket
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from bscope import bscope, command, objects, wait_until
from busy_cluster import PROBLEMS, BusyCluster
from real_kafka import kafka
from slow_link import KAFKA_2_8, ROUND_TRIP_SECONDS, SlowLink, in_background

NAME = "bench-remote"
GROUPS = 200
MANY_BROKERS = 12
WINDOW_FIGURES = 4  # that remote_bench prints
PRODUCED_LINES = 50_000
TEAM_LOGIN = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=team\nsasl.password=team\n"


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def broker_options(port, link, team_link):
    direct = f"PLAINTEXT://127.0.0.1:{port},CONTROLLER://localhost:{port + 1}"
    module = "org.apache.kafka.common.security.plain.PlainLoginModule"
    settings = {
        "listeners": f"{direct},FAR://127.0.0.1:{link.upstream_port},TEAM://127.0.0.1:{team_link.upstream_port}",
        "advertised.listeners": f"{direct},FAR://{link.address},TEAM://{team_link.address}",
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT,TEAM:SASL_PLAINTEXT",
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.team.plain.sasl.jaas.config": f'{module} required user_team="team";',
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
        "offsets.topic.num.partitions": 50,
        "group.coordinator.append.linger.ms": 0,
    }
    return [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]


def prepare(bootstrap):
    def send(api, **body):
        return bscope("-b", bootstrap, "send", api, "--yes", "--body", json.dumps(body)).returncode == 0

    topic, group, prefixed, read, allow = 2, 3, 4, 3, 3
    acl = {"resourceName": "team-", "resourcePatternType": prefixed, "principal": "User:team", "host": "*"}
    acl |= {"operation": read, "permissionType": allow}
    assert send("CreateAcls", creations=[acl | {"resourceType": kind} for kind in (topic, group)])
    wait_until(lambda: send("FindCoordinator", coordinatorKeys=["team-ok"]), "__consumer_offsets")


def measure_list(link, title):
    before, began = link.bytes, time.monotonic()
    groups = objects(bscope("-b", link.address, "groups", "list", "--lag", "--format", "json"))[0]
    found = {one["group"]: one["verdict"] for one in groups if one["verdict"] not in ("ok", "unknown")}.items()
    print(
        f"{title}: {(link.bytes - before) / 1e6:.1f} MB, {time.monotonic() - began:.0f} s, "
        f"{len(found & PROBLEMS.items())} of {len(PROBLEMS)} problems, {len(found - PROBLEMS.items())} wrong"
    )


def measure_findings(link):
    before, began = link.bytes, time.monotonic()
    result = subprocess.run(command("-b", link.address, "findings", "--format", "json"), stdout=subprocess.PIPE, check=False)
    warned = {one["subject"]["group"] for one in objects(result) if one["severity"] != "note"}
    warned.discard(None)  # the broker was in fact restarted, to load the groups
    print(
        f"findings: {(link.bytes - before) / 1e6:.0f} MB, {time.monotonic() - began:.0f} s, "
        f"{len(warned & PROBLEMS.keys())} of {len(PROBLEMS)} problems, {len(warned - PROBLEMS.keys())} wrong"
    )


def describe_seconds(link, brokers):
    link.brokers, began = brokers, time.monotonic()
    bscope("-b", link.address, "groups", "describe", "team-stuck").check_returncode()
    return time.monotonic() - began


def measure_produce(link):
    topic = {"name": "upload", "numPartitions": 1, "replicationFactor": 1}
    bscope("-b", link.address, "send", "CreateTopics", "--yes", "--body", json.dumps({"topics": [topic]}))
    with tempfile.TemporaryFile("w+") as lines:
        lines.writelines(f"{number:01000}\n" for number in range(PRODUCED_LINES))

        def seconds(arguments):
            lines.seek(0)
            began = time.monotonic()
            subprocess.run(arguments, stdin=lines, check=True)
            return time.monotonic() - began

        ours = command("-b", link.address, "produce", "upload", "--yes", "--quiet")
        ratio = statistics.median(seconds(["kcat", "-b", link.address, "-P", "-t", "upload"]) / seconds(ours) for _ in range(3))
    print(f"produce to one partition: {ratio:.2f} of kcat's rate")


def measure_commands(link):
    measure_list(link, "groups list --lag")
    link.max_versions = KAFKA_2_8
    measure_list(link, "the same at Kafka 2.8's versions")
    link.max_versions = {}
    ratio = statistics.median(describe_seconds(link, MANY_BROKERS) / describe_seconds(link, 1) for _ in range(3))
    print(f"groups describe, {MANY_BROKERS} brokers against one: {ratio:.2f} times as long")
    measure_findings(link)
    measure_produce(link)


def measure_window(title, arguments, link):
    totals = [link.bytes]
    window = subprocess.Popen(arguments, stdout=subprocess.PIPE)
    try:
        for _ in range(2):
            time.sleep(60)
            totals.append(link.bytes)
    finally:
        window.terminate()
    figures = window.communicate()[0].split()
    assert len(figures) == WINDOW_FIGURES, f"the {title} did not show all groups"
    seconds, with_past, troubled, longest_wait = map(float, figures)
    print(f"{title}, all groups with members and lag: {seconds:.1f} s, {seconds / ROUND_TRIP_SECONDS:.0f} round trips")
    print(f"{title}, first and second minute: {(totals[1] - totals[0]) / 1e6:.1f} MB, {(totals[2] - totals[1]) / 1e6:.1f} MB")
    print(f"{title}: {with_past:.0f} groups with their past, {troubled:.0f} under Now ({len(PROBLEMS)} have a problem)")
    print(f"{title}, longest time between two readings of lag: {longest_wait:.1f} s")


def measure_windows(program, link, team_link, log):
    """The restricted user's window runs beside the first one, on a link of its own."""
    with tempfile.NamedTemporaryFile("w", suffix=".properties") as config:
        print(TEAM_LOGIN, file=config, flush=True)
        restricted = subprocess.Popen([program, team_link.address, "1", config.name], stdout=subprocess.PIPE)
        try:
            measure_window("window", [program, link.address, str(GROUPS)], link)
        finally:
            restricted.terminate()
    assert len(restricted.communicate()[0].split()) == WINDOW_FIGURES, "the restricted user saw no group"
    print(f"restricted window, denials in two minutes: {Path(log).read_text().count('is Denied')}")
    measure_window("metered window", [program, link.address, str(GROUPS), "--metered"], link)


def main(program, baseline=None):
    link, team_link = SlowLink(free_port(), MANY_BROKERS), SlowLink(free_port())
    port = free_port()
    start = ("start", "--name", NAME, "--port", str(port), *broker_options(port, link, team_link))
    stopped = threading.Event()
    try:
        cluster = BusyCluster(kafka(*start)["bootstrap"], GROUPS)
        prepare(cluster.bootstrap)
        cluster.write_past()
        kafka("stop", "--name", NAME, "--keep-data")
        log = kafka(*start)["log"]
        in_background(cluster.run, stopped)
        wait_until(lambda: cluster.failed_commits == 0, "the groups to be loaded")
        measure_windows(program, link, team_link, log)
        measure_commands(link)
        if baseline:
            print("Baseline:")
            os.environ["BSCOPE"] = baseline
            measure_commands(link)
    finally:
        stopped.set()
        kafka("stop", "--name", NAME)


if __name__ == "__main__":
    main(*sys.argv[1:])
