#!/usr/bin/env python3
"""install.sh, run.sh and test.sh on simulated systems. Their PATH has no real package manager, sudo, CMake or flock."""

import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[2] / "scripts"
REAL_TOOLS = ("awk", "bash", "cat", "dirname", "env", "grep", "mkdir", "nice", "rm", "sed", "sleep", "tail", "tee", "tr")
PACKAGES = """\
[build]
  libfmt-dev      fmt-devel   fmt    fmt
  g++             gcc-c++     gcc    -
[kafka]
  maven           maven       maven  maven
[basic-test test]
? clang-16|clang  clang
[test fuzz editor full]
? clang-tidy-22
[secure]
  krb5-kdc
"""
APT_GET = """
case " $* " in
  *" indextargets "*) echo Packages ;;
  *" install "*) names=$*; printf 'installed %s\\n' ${names#*--no-install-recommends} >>"$HOME/installed" ;;
esac"""
APT_CACHE = """
for name in "${@:2}"; do
  if grep -qxF "$name" "$HOME/offered"; then version=1.0; else version='(none)'; fi
  printf '%s:\\n  Installed: (none)\\n  Candidate: %s\\n' "$name" "$version"
done"""
KAFKA = """
case $1 in
  status) [ -e "$HOME/running" ] ;;
  start) : >"$HOME/running"; echo bootstrap=127.0.0.1:1 ;;
  stop) rm "$HOME/running" ;;
  workload) cat ;;
esac"""


class System(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a checkout ")))
        self.environment = {"PATH": str(self.root / "bin"), "HOME": str(self.root)}
        self.simulate("bin/uname", "echo Linux")
        self.simulate("bin/id", "echo 1000")
        self.simulate("bin/cmake", "")
        self.simulate("scripts/kafka.sh", KAFKA)
        for name in REAL_TOOLS:
            (self.root / "bin" / name).symlink_to(shutil.which(name))
        (self.root / "bin/python3").symlink_to(sys.executable)
        (self.root / "scripts/setup").mkdir()
        (self.root / "scripts/testing").mkdir()
        shutil.copy(SCRIPTS / "testing/edited_sources.py", self.root / "scripts/testing")
        for name in ("install.sh", "run.sh", "setup/build_progress.py", "setup/releases.sh", "setup/system.sh", "test.sh"):
            shutil.copy(SCRIPTS / name, self.root / "scripts" / name)
        (self.root / "schemas").mkdir()
        shutil.copy(SCRIPTS.parent / "schemas/releases.txt", self.root / "schemas")
        (self.root / "scripts/setup/packages.txt").write_text(PACKAGES)

    def simulate(self, path, body):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f'#!/usr/bin/env bash\necho "{file.name} $*" >>"$HOME/calls"\n{body}\n')
        file.chmod(0o755)

    def calls(self, name):
        return [line for line in (self.root / "calls").read_text().splitlines() if line.startswith(f"{name} ")]

    def script(self, name, *arguments, status=0, **variables):
        command = [self.root / "scripts" / name, *arguments]
        result = subprocess.run(command, env=self.environment | variables, input="\n", capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stderr)
        return result.stderr


class Debian(System):
    def setUp(self):
        super().setUp()
        self.simulate("bin/apt-get", APT_GET)
        self.simulate("bin/apt-cache", APT_CACHE)
        self.simulate("bin/dpkg-query", 'cat "$HOME/installed"')
        self.simulate("bin/sudo", '"$@"')
        (self.root / "installed").write_text("installed g++\nconfig-files libfmt-dev\n")
        self.offer("libfmt-dev maven clang krb5-kdc")

    def offer(self, names):
        (self.root / "offered").write_text("\n".join(names.split()))

    def installed(self):
        return re.findall(r"^installed (.+)", (self.root / "installed").read_text(), re.MULTILINE)

    def test_the_first_alternative_is_preferred(self):
        self.offer("clang clang-16")
        self.script("install.sh", "basic-test")
        self.assertEqual(self.installed(), ["g++", "clang-16"])

    def test_an_optional_package_that_apt_lacks_is_named_and_needs_no_sudo_again(self):
        self.assertIn("apt does not have: clang-tidy-22\n", self.script("install.sh", "build", "test"))
        self.assertEqual(self.installed(), ["g++", "libfmt-dev", "clang"])
        calls = self.calls("sudo")
        self.script("install.sh", "build", "test")
        self.assertEqual(self.calls("sudo"), calls)

    def test_ci_requires_optional_packages(self):
        self.assertIn("apt does not have: clang-tidy-22\n", self.script("install.sh", "test", status=1, CI="true"))

    def test_without_sudo_the_reason_and_the_command_are_printed(self):
        (self.root / "bin/sudo").unlink()
        for name in ("run.sh", "test.sh"):
            self.assertRegex(self.script(name, status=1), r"(?s)sudo is missing.*apt-get install libfmt-dev .*maven")
        self.assertIn("continuing", self.script("install.sh", "basic-test"))

    def test_a_refusal_of_sudo_is_printed(self):
        self.simulate("bin/sudo", "echo not in the sudoers file >&2; exit 1")
        self.assertIn("not in the sudoers file", self.script("install.sh", "build", status=1))

    def test_only_the_ci_level_installs_kerberos(self):
        self.simulate("bin/cmake", "exit 1")
        self.script("test.sh", status=1)
        self.assertEqual(self.installed(), ["g++", "libfmt-dev", "clang", "maven"])
        self.script("test.sh", "--all", status=1)
        self.assertIn("krb5-kdc", self.installed())

    def test_kerberos_is_optional_for_the_tests_but_not_for_a_secure_run(self):
        self.offer("libfmt-dev maven")
        self.assertIn("Required packages are missing", self.script("run.sh", "--secure", status=1))
        self.assertEqual(self.calls("cmake"), [])
        self.assertIn("continuing", self.script("install.sh", "build", "--optional", "secure"))

    def test_ci_has_the_sanitizers_of_gcc_and_the_full_run_those_of_clang(self):
        self.simulate("bin/cmake", "exit 1")
        for option, preset in (("--all", "asan"), ("--full", "fuzz"), ("--quick", "dev")):
            self.script("test.sh", option, status=1)
            self.assertEqual(self.calls("cmake")[-1].split()[2], preset)

    def test_the_tests_use_the_build_of_run_only_without_options_and_a_development_build(self):
        self.simulate("bin/cmake", "exit 1")
        self.simulate("build/release/build.ninja", "")
        for options, preset in (((), "release"), (("--filter", "x"), "dev"), ((), "dev")):
            self.script("test.sh", *options, status=1)
            self.assertEqual(self.calls("cmake")[-1].split()[2], preset)

    def test_the_window_does_not_wait_for_bscope_whose_failure_is_reported(self):
        self.simulate("bin/cmake", '[[ $* != *bscope ]] || { until [ -e "$HOME/open" ]; do sleep 0.05; done; exit 1; }')
        self.simulate("build/release/app/gui/brokerscope", ': >"$HOME/open"')
        for options in ((), ("--no-kafka",)):
            self.assertIn("The build of bscope failed", self.script("run.sh", *options, status=1, DISPLAY=":0"))
        self.assertFalse((self.root / "running").exists())

    def test_an_unknown_group_is_an_error(self):
        self.assertIn("no group [basic]", self.script("install.sh", "basic", "build", status=1))


class OtherSystems(System):
    def assert_stops_before_the_build(self, command):
        for name in ("run.sh", "test.sh"):
            self.assertIn(f"\n  {command}\n", self.script(name, status=1))
        self.assertEqual(self.calls("cmake"), [])

    def simulate_macos(self, *formulas):
        self.simulate("bin/uname", "echo Darwin")
        self.simulate("bin/brew", 'echo "$HOME/brew"')
        self.simulate("build/release/app/gui/Brokerscope.app/Contents/MacOS/Brokerscope", "echo open; read -r")
        for formula in formulas:
            (self.root / "brew/opt" / formula).mkdir(parents=True)

    def test_fedora(self):
        self.simulate("bin/dnf", "")
        self.simulate("bin/rpm", '[ "$3" = maven ] || [ "$3" = clang ]')
        self.assert_stops_before_the_build("sudo dnf install fmt-devel gcc-c++")
        self.assertEqual(self.script("install.sh", "build", BROKERSCOPE_SKIP_INSTALL="1"), "")

    def test_arch(self):
        self.simulate("bin/pacman", '[ "$*" = "-T gcc" ]')
        self.assert_stops_before_the_build("sudo pacman -S --needed fmt maven")

    def test_macos(self):
        self.simulate_macos("maven")
        self.assert_stops_before_the_build("brew install fmt")

    def test_macos_builds_with_homebrew_and_the_last_window_stops_kafka(self):
        self.simulate_macos("fmt", "maven")
        command = [self.root / "scripts/run.sh"]
        with subprocess.Popen(command, env=self.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as first:
            self.assertEqual(first.stdout.readline(), b"open\n")
            self.script("run.sh")
            self.assertTrue((self.root / "running").exists())
            first.communicate(b"\n")
        self.assertFalse((self.root / "running").exists())
        options = f"-DBROKERSCOPE_FETCH_QCUSTOMPLOT=ON -DCMAKE_PREFIX_PATH={self.root}/brew/opt/libarchive;"
        self.assertIn(options, self.calls("cmake")[0])

    def test_the_scripts_have_no_construct_of_bash_4(self):
        constructs = r";&|\|&|&>>|\b(mapfile|readarray|coproc|BASHPID)\b|(declare|local|wait) -[Agn]|\$\{\w+(\^|,|@|\[-)|\[ -v "
        for name in ("install.sh", "kafka.sh", "run.sh", "setup/system.sh", "test.sh"):
            self.assertIsNone(re.search(constructs, (SCRIPTS / name).read_text()), name)


if __name__ == "__main__":
    unittest.main()
