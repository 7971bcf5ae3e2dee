"""Writes a broker log of 1 GB with 1 % lines about groups, and each statement's longest literal: make_log.py LOG PATTERNS"""

import json
import re
import sys
import tarfile
from datetime import datetime, timedelta
from pathlib import Path

ROOT = Path(__file__).parents[2]
OTHER_LINES = [
    "INFO [LocalLog partition=orders-{0}, dir=/var/lib/kafka] Rolled new log segment at offset {0}4711 in 2 ms. "
    "(kafka.log.LocalLog)",
    "INFO [Partition orders-{0} broker=1] ISR updated to 1,2,3 and version updated to {0} (kafka.cluster.Partition)",
    "INFO [UnifiedLog partition=orders-{0}, dir=/var/lib/kafka] Deleting segment LogSegment(baseOffset={0}, size=1073741, "
    "lastModifiedTime=1798446820111) due to log retention time 604800000ms breach (kafka.log.UnifiedLog)",
]

with tarfile.open(ROOT / "tests/logs/logs.tar.xz") as archive:
    story = archive.extractfile("./broker-4.4.0-classic-java.log").read().decode().splitlines()
story = [(datetime.fromisoformat(line[1:24]), line[26:]) for line in story if " java-" in line]
filler = "".join(f"@ {OTHER_LINES[number % 3].format(number)}\n" for number in range(99))
with Path(sys.argv[1]).open("w") as log:
    run = 0
    while log.tell() < 10**9:
        run += 1
        for time, text in story:
            stamp = f"[{time + timedelta(minutes=15 * run):%F %T,%f}"[:-3] + "]"
            log.write(f"{stamp} {text.replace('java-', f'app{run}-')}\n" + filler.replace("@", stamp))

writers = json.loads((ROOT / "resources/log_statements.json").read_text())["writers"]
literals = {max(re.split(r"\{[\w*]*\}|\{\{", row["pattern"]), key=len) for writer in writers for row in writer["statements"]}
Path(sys.argv[2]).write_text("\n".join(sorted(literals)) + "\n")
