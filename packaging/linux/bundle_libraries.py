"""bundle_libraries.py PREFIX ROOT DOC_DIR: adds the libraries of the conda PREFIX, with their licences, to the tree in ROOT."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

PREFIX, ROOT = map(Path, sys.argv[1:3])
DOCUMENTS = ROOT / sys.argv[3]
PRIVATE = ROOT / "lib/brokerscope"
MAX_GLIBC_MINOR = 28
GLIBC = re.compile(r"ld-linux|lib(c|m|dl|rt|pthread|resolv|util)\.so")
PLUGINS = ("platforms/libqxcb.so", "platforms/libqoffscreen.so", "platforms/libqwayland.so",
           "wayland-shell-integration/libxdg-shell.so", "wayland-decoration-client/libbradient.so",
           "platformthemes/*", "platforminputcontexts/*", "tls/*openssl*")
LOADED_LATER = ("libsecret-1.so.0",)
# These packages have no licence text; Debian has that of the same library.
DEBIAN_LICENSES = {"libfreetype6": "libfreetype6", "libgcc": "libgcc-s1", "libstdcxx": "libstdc++6", "utfcpp": "libutfcpp-dev"}
HEADER_ONLY = ("nlohmann_json", "cli11", "xxhash", "utfcpp")


def output(*command: str | Path) -> str:
    return subprocess.check_output(command, text=True)


def relocate(file: Path) -> None:
    """Paths that were compiled in become the system's. Leading slashes keep their length."""
    data, prefix = file.read_bytes(), bytes(PREFIX)
    for folder in (b"/etc", b"/var"):
        data = data.replace(prefix + folder, b"/" * len(prefix) + folder)
    file.write_bytes(data.replace(prefix, b"/usr".rjust(len(prefix), b"/")))


def add_dependencies(file: Path, copied: dict[str, Path]) -> None:
    headers = output("objdump", "--private-headers", file)
    if (minor := max(map(int, re.findall(r" GLIBC_2\.(\d+)", headers)), default=0)) > MAX_GLIBC_MINOR:
        sys.exit(f"{file.name} needs glibc 2.{minor}")
    relocate(file)
    for name in re.findall(r"NEEDED +(\S+)", headers):
        if not GLIBC.match(name):
            add_library(PREFIX / "lib" / name, name, copied)


def add_library(source: Path, name: str, copied: dict[str, Path]) -> None:
    if name not in copied:
        copied[name] = source.resolve()
        target = PRIVATE / name
        target.parent.mkdir(parents=True, exist_ok=True)
        output("strip", "--strip-unneeded", "-o", target, source)
        # Its own search path would hide that of the programs.
        output("patchelf", "--remove-rpath", target)
        add_dependencies(target, copied)


def add_notices(files: set[Path]) -> None:
    lines = [file.read_text() for file in PREFIX.glob("*.version")]
    shutil.copytree(PREFIX / "licenses", DOCUMENTS / "licenses", dirs_exist_ok=True)
    for package in (json.loads(file.read_text()) for file in PREFIX.glob("conda-meta/*.json")):
        if package["name"] in HEADER_ONLY or files.intersection(PREFIX / file for file in package["files"]):
            lines.append("{name} {version} ({license})\n".format_map(package))
            texts, target = Path(package["extracted_package_dir"], "info/licenses"), DOCUMENTS / "licenses" / package["name"]
            if texts.exists():
                shutil.copytree(texts, target, dirs_exist_ok=True)
            elif target.name in DEBIAN_LICENSES:
                shutil.copy(f"/usr/share/doc/{DEBIAN_LICENSES[target.name]}/copyright", f"{target}.txt")
            else:
                sys.exit(f"micromamba's cache lacks the licence of {target.name}: delete {PREFIX} and start again")
    (DOCUMENTS / "libraries.txt").write_text("".join(sorted(lines)))


def main() -> None:
    copied: dict[str, Path] = {}
    for program in (ROOT / "bin/bscope", ROOT / "bin/brokerscope"):
        # DT_RPATH, unlike DT_RUNPATH, also applies to the libraries' own dependencies and to Qt's plugins.
        output("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN/../lib/brokerscope", program)
        add_dependencies(program, copied)
    for pattern in PLUGINS:
        plugins = list((PREFIX / "lib/qt6/plugins").glob(pattern))
        if not plugins:
            sys.exit(f"Qt has no plugin {pattern}")
        for plugin in plugins:
            add_library(plugin, str(plugin.relative_to(PREFIX / "lib/qt6")), copied)
    for name in LOADED_LATER:
        add_library(PREFIX / "lib" / name, name, copied)
    add_notices(set(copied.values()))
    (ROOT / "bin/qt.conf").write_text("[Paths]\nPrefix = ../lib/brokerscope\nPlugins = plugins\n")


if __name__ == "__main__":
    main()
