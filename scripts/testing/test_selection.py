"""Which tests each level of scripts/test.sh runs, and which optional tools they need.

The patterns here are searched in a test's name, in `label:NAME` for its labels and in `fixture:NAME` for its fixtures.
"""

import re
import sys
from dataclasses import dataclass
from pathlib import Path

from test_catalog import Test

sys.path.append(str(Path(__file__).resolve().parents[1] / "checks"))
from releases import NEWEST, OLDEST, RELEASES  # noqa: E402

EXCLUDED_BY_LEVEL = {
    "basic": r"^label:.*(kafka|lint|fuzz|full)",
    "ci": r"^label:.*(kafka|full)|/library:InstalledHeaders",
    "all": r"^label:.*full",
    "full": None,
}
# Beside the main tasks: every API at every version, what released versions printed, the guide, logins and the write gate.
BROKER_TESTS_OF_CI = rf"^fixture:(check-{NEWEST}|compatibility|guide)$|/secure:(Logins|Denials|Secrets)|/kafka:write-gate"
# Every level connects, composes, inspects bytes, watches a group and browses offsets in the window, on one broker.
MAIN_TASKS = r"/gui:(ConnectedWindow|Inspecting|GroupsOfTheWindow|TopicsOfTheWindow)\."
# These share a program, and therefore its label, with tests that need a broker.
OFFLINE_GUI_TESTS = r"/gui:\w+WithoutCluster\."


@dataclass(frozen=True)
class Tool:
    name: str
    check: str  # a shell command that succeeds if the tool is usable; it may download it
    needed_by: str


def program(name: str, needed_by: str) -> Tool:
    return Tool(name, f"command -v {name}", needed_by)


TOOLS = (
    Tool(f"Kafka {NEWEST}", "scripts/kafka.sh jars", r"^label:kafka"),
    Tool(f"Kafka {OLDEST}", f"scripts/kafka.sh jars --version {OLDEST}", rf"^fixture:.*{OLDEST}|:(conformance-)?{OLDEST}$"),
    Tool(
        "Kafka's message classes",
        " && ".join(f"scripts/import_schemas --class-path {release}" for release in RELEASES),
        r"/kafka:(schemas|conformance|assignor-classes)|^fixture:state-",
    ),
    Tool(
        "Python's serializers",
        "scripts/kafka.sh serializers",
        r"^\w+/(payloads:|proxy:(secured|cluster|scripting|presets|lag$|responses|producer_check))",
    ),
    Tool("ruff and mypy", "python3 scripts/lint.py install", r"^label:python-lint"),
    Tool("Kerberos", 'PATH="$PATH:/usr/sbin"; hash krb5kdc kadmin.local kinit', r"^fixture:secure"),
    Tool("dumpcap with the right to capture", "dumpcap -L -i lo", r"/secure:Captures|/Captured(Clients|Kcat)\."),
    Tool(
        "python3-confluent-kafka",
        "/usr/bin/python3 -c 'import confluent_kafka'",
        r"Kafka/(GroupScenarios|MemberCommands)\.",
    ),
    # Other versions format some constructs differently.
    Tool("clang-format 14", "clang-format --version | grep 'version 14'", r"/architecture:format"),
    program("clang-format", r"/architecture:self_test"),
    program("clang-tidy-22", r"/lint:(clang-tidy|planted-faults)"),
    program("shellcheck", r"/lint:(shellcheck|planted-faults)"),
    program("micromamba", r"^label:conda|/lint:compiles-for-mingw"),
    program("openssl", r"^fixture:secure|/payloads:http_registry"),
    program("protoc", r"/payloads:(libraries|apicurio)"),
    program("javac", r"/literals:java"),
    program("go", r"/literals:go"),
    program("rustc", r"/literals:rust"),
    program("tshark", r"PacketsAreReadByTshark"),
    program("dbus-daemon", r"/unit/ui/pages:DesktopNotifications\."),
    program("faketime", r"/proxy:lag$"),
    program("zstd", r"/faults:archives"),
    program(
        "kcat",
        r"/faults:(failover|mock_cluster)|/kafka:(assignors|everyday-commands|group-reset)|Kafka/(CapturedKcat|FetchedTopics)\."
        r"|/proxy:(secured|cluster)|/routing:two_clusters|/secure:OtherClients",
    ),
)


def matches(pattern: str, test: Test) -> bool:
    keys = [test.name, *(f"label:{label}" for label in test.labels), *(f"fixture:{fixture}" for fixture in test.fixtures)]
    return any(re.search(pattern, key) for key in keys)


def is_in_level(test: Test, level: str) -> bool:
    if level == "ci" and matches(BROKER_TESTS_OF_CI, test):
        return True
    excluded = EXCLUDED_BY_LEVEL[level]
    return excluded is None or not matches(excluded, test) or matches(MAIN_TASKS, test) or matches(OFFLINE_GUI_TESTS, test)


def select(tests: list[Test], level: str, name_filter: re.Pattern[str] | None) -> list[Test]:
    """A filter selects from all levels. Nothing runs twice, so what the preset `asan` has runs only there."""
    chosen = [test for test in tests if (name_filter.search(test.name) if name_filter else is_in_level(test, level))]
    names = {test.name for test in chosen}

    def is_repeat(test: Test) -> bool:
        if test.is_case:
            return f"{test.prefix}:all" in names
        build, _, name_in_build = test.name.partition("/")
        return build != "asan" and f"asan/{name_in_build}" in names

    return [test for test in chosen if not is_repeat(test)]
