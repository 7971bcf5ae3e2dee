"""Installs two stub programs with packaging/, configured for macOS, and checks the bundle. It needs no Mac."""

import plistlib
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(brokerscope VERSION 1.2.3 LANGUAGES C)
# This system's linker does not know Apple's flags.
set(CMAKE_C_LINK_EXECUTABLE "<CMAKE_C_COMPILER> <OBJECTS> -o <TARGET>")
add_library(Qt6::Core STATIC IMPORTED)
foreach(program bscope brokerscope)
  add_executable(${program} stub.c)
endforeach()
add_subdirectory(packaging)
"""


def install_stubs(work):
    for folder in ("packaging", "LICENSES"):
        shutil.copytree(SOURCE / folder, work / folder)
    for folder in ("docs", "resources/samples"):
        (work / folder).mkdir(parents=True)
    for file in ("README.md", "CHANGELOG.md", "CONTRIBUTING.md"):
        (work / file).touch()
    (work / "stub.c").write_text("int main(void) { return 0; }\n")
    (work / "CMakeLists.txt").write_text(PROJECT)
    for_macos = ["-DCMAKE_SYSTEM_NAME=Darwin", "-DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY",
                 f"-DCMAKE_INSTALL_NAME_TOOL={shutil.which('true')}"]
    for arguments in (["-Bbuild", "-GNinja", *for_macos], ["--build", "build"], ["--install", "build", "--prefix=root"]):
        subprocess.run(["cmake", *arguments], cwd=work, check=True, stdout=subprocess.DEVNULL)
    return work / "root"


class MacosBundle(unittest.TestCase):
    def test_one_bundle_has_both_programs_and_its_plist(self):
        with tempfile.TemporaryDirectory() as work:
            root = install_stubs(Path(work))
            self.assertEqual(list(root.rglob("*.app")), [root / "Brokerscope.app"])
            contents = root / "Brokerscope.app/Contents"
            self.assertEqual(sorted(file.name for file in (contents / "MacOS").iterdir()), ["Brokerscope", "bscope"])
            plist = plistlib.loads((contents / "Info.plist").read_bytes())
            self.assertEqual((plist["CFBundleExecutable"], plist["CFBundleVersion"]), ("Brokerscope", "1.2.3"))
            self.assertTrue((contents / "Resources" / plist["CFBundleIconFile"]).is_file())

    def test_the_libraries_are_built_for_the_oldest_macos_of_the_programs(self):
        files = ("CMakeLists.txt", "packaging/macos/arm64-macos-release.cmake")
        programs, libraries = (re.search(r"OSX_DEPLOYMENT_TARGET ([\d.]+)", (SOURCE / file).read_text())[1] for file in files)
        self.assertEqual(programs, libraries)


if __name__ == "__main__":
    unittest.main()
