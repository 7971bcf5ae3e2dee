#!/usr/bin/env python3
"""Renders resources/brokerscope.svg as the icons for Windows and macOS. Needs rsvg-convert (Debian: librsvg2-bin)."""

import struct
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
ICO_SIZES = (16, 24, 32, 48, 64, 256)
ICNS_TYPES = {b"ic11": 32, b"ic12": 64, b"ic07": 128, b"ic08": 256, b"ic09": 512}


def png(size: int) -> bytes:
    command = ["rsvg-convert", "-w", str(size), "-h", str(size), str(HERE.parent.parent / "resources/brokerscope.svg")]
    return subprocess.run(command, capture_output=True, check=True).stdout


def ico() -> bytes:
    directory, images = struct.pack("<3H", 0, 1, len(ICO_SIZES)), b""
    first_image = len(directory) + 16 * len(ICO_SIZES)
    for size in ICO_SIZES:
        image = png(size)
        directory += struct.pack("<4B2H2I", size % 256, size % 256, 0, 0, 1, 32, len(image), first_image + len(images))
        images += image
    return directory + images


def icns_element(kind: bytes, content: bytes) -> bytes:
    return kind + struct.pack(">I", 8 + len(content)) + content


if __name__ == "__main__":
    (HERE / "brokerscope.ico").write_bytes(ico())
    elements = b"".join(icns_element(kind, png(size)) for kind, size in ICNS_TYPES.items())
    (HERE / "brokerscope.icns").write_bytes(icns_element(b"icns", elements))
