#!/usr/bin/env python3
"""Reads pairs of JSON objects from standard input: Kafka's classes, then ours. Prints the median times and the median ratio."""
import json
import sys
from statistics import median

text = sys.stdin.read().strip()
runs = []
while text:
    run, end = json.JSONDecoder().raw_decode(text)
    runs.append(run.get("groups", run).get("all", run))
    text = text[end:].lstrip()
print(f"{'':8}{'Kafka, warm':>22}{'Brokerscope':>22}{'ratio':>9}")
for work in ("decode", "encode"):
    times = [run[work]["nsPerMessage"] for run in runs]
    theirs, ours = times[0::2], times[1::2]
    ratio = median(a / b for a, b in zip(theirs, ours, strict=True))
    print(f"{work:8}{median(theirs):>12.0f} ns/message{median(ours):>12.0f} ns/message{ratio:>8.2f}x")
