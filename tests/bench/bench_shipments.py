#!/usr/bin/env python3
"""bench_shipments.py N: prints N lines of KEY<TAB>JSON, about 230 bytes each, for scripts/bench.sh formats."""

import json
import random
import sys

PORTS = ["Rotterdam", "Antwerp", "Göteborg", "Valencia", "Gdańsk", "Hamburg", "Le Havre", "Piraeus"]
STATES = ["booked", "loaded", "at sea", "delivered"]


def shipment(number: int, dice: random.Random) -> dict[str, object]:
    return {
        "shipment": number,
        "state": dice.choice(STATES),
        "route": {"from": dice.choice(PORTS), "to": dice.choice(PORTS)},
        "containers": [{"id": f"BSCU{dice.randrange(10**7):07}", "kg": dice.randrange(30000)} for _ in range(dice.randint(1, 4))],
        "insured": dice.random() < 0.5,
        "booking": f"{dice.getrandbits(96):024x}",
    }


def main(count: int) -> None:
    dice = random.Random(count)
    for number in range(count):
        print(f"shipment-{number}", json.dumps(shipment(number, dice), ensure_ascii=False, separators=(",", ":")), sep="\t")


if __name__ == "__main__":
    main(int(sys.argv[1]))
