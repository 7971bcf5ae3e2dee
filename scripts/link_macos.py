#!/usr/bin/env python3
"""Links the objects of check_target.py into both programs for macOS on arm64, and fails on an undefined symbol.

The programs, in build/check-target, are a check and not a package. Needs micromamba.
"""

import argparse
import subprocess
import sys
from pathlib import Path

from check_target import FLAGS, OUTPUT, PROJECT, ZIG, compile_all, compiler, host_folder, library_flags, units

LIBRARIES = ("archive", "crypto", "lz4", "protobuf", "snappy", "ssl", "utf8proc", "yaml", "z", "zstd", "c++", "System")
# How the names of each program's units start, and its Qt modules, besides the core's.
PROGRAMS = {
    "bscope": (("app_cli",), ()),
    "brokerscope": (("app_gui", "ui_", "qrc_"), ("Gui", "PrintSupport", "Svg", "Widgets")),
}


def write_unit(name: str, sources: list[Path]) -> Path:
    unit = OUTPUT / f"{name}.cpp"
    unit.write_text("".join(f'#include "{source}"\n' for source in sources))
    return unit


def resource_unit(listing: Path) -> Path:
    """Qt for macOS has no zstd."""
    unit = OUTPUT / f"qrc_{listing.stem}.cpp"
    subprocess.run(["/usr/lib/qt6/libexec/rcc", "--no-zstd", "--name", listing.stem, listing, "-o", unit], check=True)
    return unit


def generated_units(build: Path) -> list[Path]:
    mocs = [
        write_unit(f"{folder.replace('/', '_')}_moc", sorted((build / folder).rglob("mocs_compilation.cpp")))
        for folder in ("core", "ui", "app/gui")
    ]
    return [*mocs, *map(resource_unit, build.glob("ui/*/.rcc/*.qrc")), build / "embedded/schemas.S"]


def qcustomplot_unit(source: Path) -> Path:
    moc = OUTPUT / "moc_qcustomplot.cpp"
    subprocess.run(["/usr/lib/qt6/libexec/moc", f"-I{host_folder()}/qt6", source / "qcustomplot.h", "-o", moc], check=True)
    return write_unit("ui_qcustomplot", [source / "qcustomplot.cpp", moc])


def keychain_stub() -> Path:
    """QtKeychain cannot be compiled without Apple's SDK. This lists what its Linux build exports."""
    listing = ["nm", "--dynamic", "--defined-only", "--just-symbols", f"/usr/lib/{host_folder().name}/libqt6keychain.so"]
    symbols = ", ".join(f"_{name}" for name in subprocess.check_output(listing, text=True).split() if "QKeychain" in name)
    stub = OUTPUT / "libqt6keychain.tbd"
    stub.write_text(
        "--- !tapi-tbd\ntbd-version: 4\ntargets: [arm64-macos]\ninstall-name: '@rpath/libqt6keychain.dylib'\n"
        f"exports:\n  - targets: [arm64-macos]\n    symbols: [{symbols}]\n...\n"
    )
    return stub


def link(program: str, files: list[Path], prefix: Path) -> None:
    names, modules = PROGRAMS[program]
    objects = [f"{file.stem}.o" for file in files if file.stem.startswith(("schemas", "core_", *names))]
    qt = [prefix / f"wheels/PySide6/Qt/lib/Qt{name}.framework/Versions/A/Qt{name}" for name in ("Core", "Network", *modules)]
    options = ["-arch", "arm64", "-platform_version", "macos", "14.4", "14.4", "-undefined", "error", "-demangle", "-Z"]
    libraries = [f"{prefix}/lib/fmt.o", f"-L{prefix}/lib", *(f"-l{name}" for name in LIBRARIES)]
    subprocess.run(["ld64.lld-22", *options, *objects, *qt, keychain_stub(), *libraries, "-o", program], cwd=OUTPUT, check=True)
    print(f"{OUTPUT / program}: {len(objects)} objects, no undefined symbol")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=PROJECT / "build/dev", help="a current build, for its generated sources")
    parser.add_argument("--reuse", action="store_true", help="take the objects of the last 'check_target.py macos' as they are")
    options = parser.parse_args()
    build = options.build.resolve()
    if not (build / "app/gui/brokerscope").exists():
        parser.error(f"build the window in {build} first")
    subprocess.run([PROJECT / "scripts/install.sh", "macos"], check=True)
    prefix = Path(subprocess.check_output([PROJECT / "packaging/macos/link_dependencies.sh", ZIG], text=True).strip())
    command = [*compiler("macos"), *library_flags()]
    groups = [
        (["-std=c++17", "-w", "-DQT_NO_OPENGL"], [qcustomplot_unit(prefix / "src/qcustomplot")]),
        ([*FLAGS, "-w"], generated_units(build)),
        (FLAGS, units()),
    ]
    if not all(compile_all([*command, *flags], files) for flags, files in (groups[:-1] if options.reuse else groups)):
        return 1
    for program in PROGRAMS:
        link(program, [file for _, files in groups for file in files], prefix)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except subprocess.CalledProcessError as error:
        sys.exit(f"link_macos: {Path(error.cmd[0]).name} failed; the lines above say why")
