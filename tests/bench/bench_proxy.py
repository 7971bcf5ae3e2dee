#!/usr/bin/env python3
"""The proxy beside a direct connection and socat, on one broker. scripts/bench.sh proxy runs it."""

import base64
import json
import socket
import statistics
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any

BSCOPE, BOOTSTRAP, DATA = sys.argv[1:4]
ROUNDS = 5
IN_FLIGHT = 5
MEMORY_BYTES = 10**10


def bscope(*arguments: str, body: object) -> bytes:
    return subprocess.check_output([BSCOPE, "-b", BOOTSTRAP, *arguments, "--body", "-"], input=json.dumps(body).encode())


def send(api: str, body: object) -> Any:
    return json.loads(bscope("send", api, "--yes", "--format", "json", body=body))["response"]


def first_batch(topic: str, records: int) -> tuple[str, str]:
    """Creates the topic. Returns its id, and in base64 a batch that kcat wrote to it."""
    created = send("CreateTopics", {"topics": [{"name": topic, "numPartitions": 1, "replicationFactor": 1}], "timeoutMs": 9000})
    kcat = ["kcat", "-b", BOOTSTRAP, "-P", "-t", topic, "-X", "linger.ms=1000"]
    subprocess.run(kcat, input=(b"x" * 999 + b"\n") * records, check=True)
    log = Path(DATA, f"{topic}-0", "0" * 20 + ".log").read_bytes()
    return created["topics"][0]["topicId"], base64.b64encode(log[: 12 + int.from_bytes(log[8:12])]).decode()


def frame(api: str, version: int, body: object) -> bytes:
    return bscope("encode", api, "--version", str(version), "--frame", "--format", "raw", body=body)


def produce_frame(topic_id: str, batch: str) -> bytes:
    topics = [{"topicId": topic_id, "partitionData": [{"index": 0, "records": batch}]}]
    return frame("Produce", 13, {"acks": 1, "timeoutMs": 30000, "topicData": topics})


def exchange(port: int, request: bytes, count: int, in_flight: int) -> tuple[float, list[float]]:
    """Returns the bytes per second in both directions together, and the time between responses."""
    buffer, total, times = memoryview(bytearray(1 << 22)), len(request) * count, [time.perf_counter()]
    with socket.create_connection(("127.0.0.1", port)) as connection:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for number in range(count + in_flight - 1):
            if number < count:
                connection.sendall(request)
            if number >= in_flight - 1:
                total += connection.recv_into(buffer, int.from_bytes(connection.recv(4, socket.MSG_WAITALL)), socket.MSG_WAITALL)
                times.append(time.perf_counter())
    return total / (times[-1] - times[0]), [after - before for before, after in zip(times, times[1:], strict=False)]


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def start(stack: ExitStack, command: list[str], port: int) -> int:
    process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.DEVNULL))
    stack.callback(process.terminate)
    while process.poll() is None:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return process.pid
        time.sleep(0.05)
    sys.exit(f"{command[0]} did not start")


def resident_mib(pid: int) -> int:
    return int(Path(f"/proc/{pid}/status").read_text().split("VmRSS:")[1].split()[0]) // 1024


def main() -> None:
    bulk_id, bulk = first_batch("bulk", 900)
    partitions = [{"partition": 0, "fetchOffset": 0, "partitionMaxBytes": 1}]
    fetch = frame("Fetch", 17, {"topics": [{"topicId": bulk_id, "partitions": partitions}]})
    small = produce_frame(*first_batch("small", 1))
    ports = {"direct": int(BOOTSTRAP.rsplit(":", 1)[1]), "socat": free_port(), "proxy": free_port()}
    with ExitStack() as stack:
        start(
            stack,
            ["socat", f"TCP-LISTEN:{ports['socat']},bind=127.0.0.1,fork,nodelay", f"TCP:{BOOTSTRAP},nodelay"],
            ports["socat"],
        )
        proxy = start(stack, [BSCOPE, "-b", BOOTSTRAP, "proxy", "--listen", str(ports["proxy"])], ports["proxy"])
        for name, request in (("Produce", produce_frame(bulk_id, bulk)), ("Fetch", fetch)):
            rounds = [{way: exchange(port, request, 200, IN_FLIGHT)[0] for way, port in ports.items()} for _ in range(ROUNDS)]
            rates = {way: statistics.median(one[way] for one in rounds) / 1e6 for way in ports}
            print(f"{name} of 900 kB, MB/s:", *(f"{way} {rate:.0f}" for way, rate in rates.items()), end="; ")
            print(f"proxy / socat {rates['proxy'] / rates['socat']:.2f}", flush=True)
        exchange(ports["direct"], small, 20000, 1)  # warms the broker up
        rounds = [
            {way: statistics.median(exchange(port, small, 2000, 1)[1]) for way, port in ports.items()} for _ in range(ROUNDS)
        ]
        medians = {way: statistics.median(one[way] for one in rounds) * 1e3 for way in ports}
        print("Produce of one record, median ms:", *(f"{way} {ms:.3f}" for way, ms in medians.items()), end="; ")
        print(f"the proxy adds {medians['proxy'] - medians['direct']:.3f}", flush=True)
        print("the proxy's resident MiB after each GB of 10:", end="")
        for _ in range(10):
            exchange(ports["proxy"], fetch, MEMORY_BYTES // 10 // (len(bulk) * 3 // 4), IN_FLIGHT)
            print("", resident_mib(proxy), end="", flush=True)
        print()


if __name__ == "__main__":
    main()
