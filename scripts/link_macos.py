#!/usr/bin/env python3
"""Links both programs for macOS on arm64 into build/link-macos, and fails on an undefined symbol.

They are a check, not a package.
Run scripts/package.sh tarball first: its build supplies the list of sources, the generated ones and Qt's headers.
"""

import argparse
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

PROJECT = Path(__file__).resolve().parent.parent
LINUX_BUILD = PROJECT / "build/portable"
OUTPUT = PROJECT / "build/link-macos"
PORTABLE_HEADERS = ("CLI", "nlohmann", "qt6keychain", "tl")
LIBRARIES = ("archive", "crypto", "fmt", "lz4", "protobuf", "snappy", "ssl", "z", "zstd", "c++", "System")
# The folders and Qt modules of each program, besides the core's.
PROGRAMS = {
    "bscope": (("app/cli/",), ()),
    "brokerscope": (("app/gui/", "ui/"), ("Gui", "PrintSupport", "Svg", "Widgets")),
}


@dataclass(frozen=True)
class Unit:
    name: str  # the object file, relative to a build folder
    source: Path
    flags: list[str]


def read_units(linux_prefix: Path) -> list[Unit]:
    units = []
    for entry in json.loads((LINUX_BUILD / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
        name = words[words.index("-o") + 1]
        if re.search(r"(_pch|schema_packer)\.dir/", name):
            continue
        linux_only = ("-DBROKERSCOPE_HAS_ISAL", "-DPROTOBUF_USE_DLLS", f"-isystem{linux_prefix}/include")
        flags = [word for word in words if word.startswith(("-D", "-I", "-isystem", "-std")) and word not in linux_only]
        # Only on Linux does bscope have a second source.
        units.append(Unit(name, PROJECT / "app/cli/main.cpp" if "/bscope.dir/" in name else Path(entry["file"]), flags))
    return units


def compile_unit(unit: Unit, prefix: Path) -> None:
    (OUTPUT / unit.name).parent.mkdir(parents=True, exist_ok=True)
    flags = [*unit.flags, "-w", "-DQT_NO_OPENGL", f"-isystem{prefix}/include", f"-isystem{OUTPUT}/include"]
    subprocess.run([prefix / "bin/c++", *flags, "-c", unit.source, "-o", unit.name], cwd=OUTPUT, check=True)


def keychain_stub(linux_prefix: Path) -> Path:
    """QtKeychain cannot be compiled without Apple's SDK. This lists what its Linux build exports."""
    listing = ["nm", "--dynamic", "--defined-only", "--just-symbols", f"{linux_prefix}/lib/libqt6keychain.so"]
    symbols = ", ".join(f"_{name}" for name in subprocess.check_output(listing, text=True).split() if "QKeychain" in name)
    stub = OUTPUT / "libqt6keychain.tbd"
    stub.write_text(
        "--- !tapi-tbd\ntbd-version: 4\ntargets: [arm64-macos]\ninstall-name: '@rpath/libqt6keychain.dylib'\n"
        f"exports:\n  - targets: [arm64-macos]\n    symbols: [{symbols}]\n...\n"
    )
    return stub


def link(program: str, units: list[Unit], prefix: Path, stub: Path) -> None:
    folders, modules = PROGRAMS[program]
    objects = [unit.name for unit in units if unit.name.startswith(("CMakeFiles/", "core/", *folders))]
    qt = [prefix / f"wheels/PySide6/Qt/lib/Qt{name}.framework/Versions/A/Qt{name}" for name in ("Core", "Network", *modules)]
    options = ["-arch", "arm64", "-platform_version", "macos", "14.4", "14.4", "-undefined", "error", "-demangle", "-Z"]
    libraries = [f"-L{prefix}/lib", *(f"-l{name}" for name in LIBRARIES)]
    subprocess.run(["ld64.lld-16", *options, *objects, *qt, stub, *libraries, "-o", program], cwd=OUTPUT, check=True)
    print(f"{OUTPUT / program}: {len(objects)} objects, no undefined symbol")


def main() -> None:
    argparse.ArgumentParser(description=__doc__).parse_args()
    if not (LINUX_BUILD / "app/gui/brokerscope").exists():
        sys.exit("link_macos: run scripts/package.sh tarball first")
    subprocess.run([PROJECT / "scripts/install.sh", "macos"], check=True)
    linux_prefix = Path(subprocess.check_output(["bash", PROJECT / "packaging/linux/build_dependencies.sh"], text=True).strip())
    qt_release = ".".join((linux_prefix / "lib/libQt6Core.so").resolve().name.split(".")[2:4])
    dependencies = PROJECT / "packaging/macos/link_dependencies.sh"
    prefix = Path(subprocess.check_output([dependencies, qt_release], text=True).strip())
    (OUTPUT / "include").mkdir(parents=True, exist_ok=True)
    for name in PORTABLE_HEADERS:
        (OUTPUT / "include" / name).unlink(missing_ok=True)
        (OUTPUT / "include" / name).symlink_to(linux_prefix / "include" / name)
    units = read_units(linux_prefix)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(lambda unit: compile_unit(unit, prefix), units))
    for program in PROGRAMS:
        link(program, units, prefix, keychain_stub(linux_prefix))


if __name__ == "__main__":
    try:
        main()
    except subprocess.CalledProcessError as error:
        sys.exit(f"link_macos: {Path(error.cmd[0]).name} failed; the lines above say why")
