#!/usr/bin/env python3
"""Compiles every source of core/, ui/ and app/ for another system, without linking. A warning is an error."""

import argparse
import concurrent.futures
import os
import subprocess
import sys
from pathlib import Path

PROJECT = Path(__file__).resolve().parent.parent
OUTPUT = PROJECT / "build/check-target"
ZIG = "ziglang==0.17.1"  # brings clang, libc++ and the C headers of macOS
FLAGS = [
    *("-std=c++23", "-Wall", "-Wextra", "-Wpedantic", "-Wshadow", "-Werror", f"-I{PROJECT}"),
    *('-DBROKERSCOPE_VERSION="0"', "-DQT_NO_KEYWORDS", "-DQT_NO_CAST_FROM_ASCII", "-DQT_NO_OPENGL"),
]
# Linked one by one: the rest of /usr/include is Linux.
HEADERS = """CLI archive*.h fmt google lz4*.h nlohmann openssl qcustomplot.h qt6keychain snappy*.h
    utf8 utf8.h utf8proc.h xxhash.h yaml.h zconf.h zlib.h zstd*.h"""


def host_folder() -> Path:
    return Path("/usr/include") / subprocess.check_output(["gcc", "-print-multiarch"], text=True).strip()


def library_flags() -> list[str]:
    links = OUTPUT / "include"
    for number, folder in enumerate((Path("/usr/include"), host_folder())):
        (links / str(number)).mkdir(parents=True, exist_ok=True)
        for header in (path for pattern in HEADERS.split() for path in folder.glob(pattern)):
            link = links / str(number) / header.name
            link.unlink(missing_ok=True)
            link.symlink_to(header)
    qt = host_folder() / "qt6"
    return [f"-isystem{folder}" for folder in (*links.iterdir(), qt, *qt.glob("Qt*"))]


def compiler(target: str) -> list[str]:
    if target == "mingw":
        # Debian's snappy header is configured for Linux, and wants this one for its struct iovec.
        (OUTPUT / "mingw/sys").mkdir(parents=True, exist_ok=True)
        (OUTPUT / "mingw/sys/uio.h").write_text("struct iovec;\n")
        prefix = subprocess.check_output([PROJECT / "packaging/windows/install_compiler.sh"], text=True).strip()
        program = f"{prefix}/bin/x86_64-w64-mingw32-g++"
        return [program, "-fsyntax-only", "-Wno-subobject-linkage", "-DNOMINMAX", f"-I{OUTPUT / 'mingw'}"]
    python = OUTPUT / "venv/bin/python"
    if not python.exists():
        subprocess.run([sys.executable, "-m", "venv", OUTPUT / "venv"], check=True)
    subprocess.run([python, "-m", "pip", "install", "--quiet", ZIG], check=True)
    # As in Microsoft's library, these iterators are no pointers.
    wrapped = [f"-D_LIBCPP_ABI_USE_WRAP_ITER_IN_STD_{name}" for name in ("ARRAY", "STRING_VIEW")]
    options = ["-target", "aarch64-macos.14.4", "-O0", "-g0", "-fno-sanitize=undefined", "-c"]
    return [str(python), "-m", "ziglang", "c++", *options, *wrapped]


def units() -> list[Path]:
    """One for each library, as in a unity build. A source with a header of Windows is a unit of its own."""
    sources: dict[Path, list[Path]] = {}
    for top in ("core", "ui", "app"):
        for source in sorted((PROJECT / top).rglob("*.cpp")):
            relative = source.relative_to(PROJECT)
            text = source.read_text()
            is_alone = source.name == "main.cpp" or "<windows.h>" in text or "<ws2tcpip.h>" in text
            sources.setdefault(relative.with_suffix("") if is_alone else Path(*relative.parts[:2]), []).append(relative)
    files = {OUTPUT / ("_".join(unit.parts) + ".cpp"): members for unit, members in sources.items()}
    for file, members in files.items():
        file.write_text("".join(f'#include "{member}"\n' for member in members))
    return sorted(files, key=lambda file: -len(files[file]))


def compile_all(command: list[str], files: list[Path]) -> bool:
    """The objects, if the command writes any, go to OUTPUT."""

    def compiles(file: Path) -> bool:
        return subprocess.run([*command, file, "-o", f"{file.stem}.o"], cwd=OUTPUT, check=False).returncode == 0

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        count = sum(pool.map(compiles, files))
    print(f"{count} of {len(files)} units compile")
    return count == len(files)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", choices=("macos", "mingw"))
    parser.add_argument("units", nargs="*", help="such as core_base, or the paths of sources; default: all")
    options = parser.parse_args()
    command = [*compiler(options.target), *library_flags(), *FLAGS]
    files = [file for file in units() if not options.units or file.stem in options.units]
    files += [Path(name).resolve() for name in options.units if name.endswith(".cpp")]
    return 0 if compile_all(command, files) else 1


if __name__ == "__main__":
    sys.exit(main())
