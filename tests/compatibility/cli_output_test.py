#!/usr/bin/env python3
"""bscope still has every flag, exit status, JSON key and JSON value that the released programs had. It may have more.

Every top-level key that it prints is in app/cli/json_keys.toml.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

HERE = Path(__file__).resolve().parent
JSON_KEYS = tomllib.loads((HERE.parents[1] / "app/cli/json_keys.toml").read_text(encoding="utf-8"))
RELEASES = ["b457a55a", "10f86e45", "4e3b6fce", "964ccef0", "a97491c4", "c442fc01", "a8fda1d4", "09d5ce22"]
INPUTS = HERE / RELEASES[0]
GROUPS = "../../kafka/data/groups"
PAYLOADS = "../../payloads/data"
REGISTRY = f"--schema-registry {PAYLOADS}/schemas"
SEGMENT = "00000000000000000000.log"
TEXT_LOGS = "../4e3b6fce/text_logs"
LOG_EXCERPTS = "../964ccef0/text_logs"
SCENARIOS = "../../proxy/scenarios"
DELIVERY = "../../proxy/delivery"
FINDING_CODES = ",".join(code for file in sorted(HERE.glob("*/finding_codes.txt")) for code in file.read_text().split())
# Wrong results of a release, with their right values.
CORRECTED = {
    "decode-repair[1]": '{"hex":"0000001300000007000002001200000004000000000000","hint":{"kind":"missingPlusOne","offset":10,'
    '"path":"apiKeys","message":"apiKeys: a compact count is the count plus one. Byte 10 is 01, and should be 02 '
    '(verified to the end of the message)"}}',
    "recording[7].info": "Malformed request: header: needs 8 bytes, 4 left · the broker closed the connection",
    "findings-lag[1].firstTime": "2027-01-01T02:02:58.403Z",
    "findings-lag[1].next": "bscope -b BROKER fetch entries:0 --from 5 --max 1",
    "findings-min-isr[2].firstTime": "2026-12-31T23:40:22.535Z",
    "findings-min-isr[2].episodes[0].from": "2026-12-31T23:40:22.535Z",
    **{f"findings-min-isr[{index}].blockingRecords": [] for index in range(3, 7)},
    # Related rebalances are one event, and its timeouts one finding.
    "groups-watch-classic[31].events": [{"from": "2026-11-30T16:14:28.849Z"}, {"from": "2026-11-30T16:14:13.669Z"}],
    "groups-watch-logs[32].events": [{}, {"from": "2026-12-28T20:41:02.137Z"}, {"from": "2026-12-28T20:40:24.037Z"}],
    "findings-outage": [{}, {}, {}, {"code": "COMMIT_REJECTED"}, {"code": "SESSION_TIMEOUT"}, {"code": "RECORDS_REPEATED"}],
    "groups-watch-lag[16].lag.partitions[0].writeRate": None,
    # A member's silence and its stuck partition are one event, with the severity of its worst finding.
    "groups-watch-lag[16].events": [{"from": "2027-01-01T02:02:58.403Z", "severity": "warning"}, {"kind": "start"}],
    "fetch-filter[0].status": 1,  # a path cannot be evaluated in the binary value of produce-json
    "groups-watch-lag[16].status.events": 21,  # the record of a new group lists no members
}
API_VERSIONS_FRAME = "0000001b00120003000000010006726561646d65000564656d6f04312e3000"
MISSING_PLUS_ONE = "--frame ApiVersionsResponse --version 4 0000001300000007000001001200000004000000000000"
BATCH_INPUT = f"""\
{{"op":"encode","name":"MetadataRequest","version":12,"json":{{"topics":null}},"frame":true}}
{{"op":"annotate","frame":true,"hex":"{API_VERSIONS_FRAME}"}}
{{"op":"decode","name":"MetadataResponse","version":1,"hex":"000000010000"}}
not JSON
"""
# Standard input by the name of the stored output. The other commands get BATCH_INPUT.
STANDARD_INPUT = {
    "produce-json": '{"partition":0,"key":"k","value":{"base64":"AAE="},"headers":{"h":"v"}}\n',
    "produce-partitioner": '{"key":"k","value":"v"}\n',
    "produce-avro": '{"city":"Oslo","dock":4}\n',
    "produce-invalid": '{"city":"Oslo","dock":"four"}\n',
    "preview-scram": "example-password\n",
}
# Arguments by the name of the stored output. They run in the folder INPUTS, with --format json. TEMP is an empty folder,
# and BSCOPE the program itself.
OFFLINE = {
    "apis": "apis --release 3.9.2",
    "schema": "schema FetchRequest --version 13 --release 3.9.2",
    "schema-diff": "schema Fetch --diff 12..13 --release 3.9.2",
    "encode": 'encode Metadata --version 12 --frame --body {"topics":[{"name":"orders"}]}',
    "decode": f"decode --frame {API_VERSIONS_FRAME}",
    "decode-truncated": f"decode --frame {API_VERSIONS_FRAME[:-8]}",
    "batch": "batch",
    "records": "records logs/payments-0/00000000000000000000.log --max 6",
    "dump": "dump logs/payments-0/00000000000000000000.log logs/__consumer_offsets-9/00000000000000000000.log",
    "dump-files": "dump logs/payments-0/00000000000000000000.txnindex logs/payments-0/leader-epoch-checkpoint",
    "dump-folder": "dump logs",
    "capture": f"capture {GROUPS}/classic-range.pcap --filter api:SyncGroup",
    "capture-summary": f"capture {GROUPS}/classic-range.pcap --summary",
    "groups-watch-classic": f"groups watch --file {GROUPS}/classic-range.pcap --report",
    "groups-watch-consumer": f"groups watch --file {GROUPS}/consumer-uniform.00000000000000000000.log",
    "offsets": "offsets --file logs",
    "offsets-state": "offsets --file logs --state",
    "offsets-history": "offsets --file logs --history billing",
    "offsets-answers": "offsets --file logs --answers",
    "recording": "recording run.bsrec",
    "recording-export": "recording data/history.bsrec --to json",
    "recording-diff": "recording run.bsrec --diff data/history.bsrec",
    "decode-identify": f"decode {API_VERSIONS_FRAME}",
    "offsets-unknown-option": "offsets --file logs --no-such-option",
    "findings": "findings ../../proxy/recordings/client_per_record.bad.bsrec.xz",
    "recording-proxy": "recording ../10f86e45/proxy.bsrec",
    "recording-history": "recording ../10f86e45/data/history.bsrec",
    "diagnose-config": "diagnose -b 127.0.0.1:1 -X security.protocol=TLS",
    "payloads-avro": f"dump {PAYLOADS}/avro-0/{SEGMENT} {REGISTRY}",
    "payloads-protobuf": f"dump {PAYLOADS}/protobuf-0/{SEGMENT} {REGISTRY}",
    "payloads-json": f"dump {PAYLOADS}/json-0/{SEGMENT} {REGISTRY}",
    "payloads-no-schema": f"dump {PAYLOADS}/protobuf-0/{SEGMENT} --max 2",
    "payloads-mismatch": f"dump {PAYLOADS}/json-0/{SEGMENT} --max 1 --key-as text --value-as {PAYLOADS}/schemas/1.avsc",
    "payloads-schemas-topic": f"dump {PAYLOADS}/registry-logdir/parcels-0/{SEGMENT}",
    "payloads-mirrormaker": f"dump {PAYLOADS}/mirror/east.checkpoints.internal-0/{SEGMENT}",
    "payloads-identify": f"decode 0000000001084f736c6f08 {REGISTRY}",
    "payloads-recording": f"recording ../4e3b6fce/run.bsrec --filter api:Fetch {REGISTRY}",
    "groups-watch-logs": f"groups watch --file {TEXT_LOGS}/broker.log --file {TEXT_LOGS}/consumer.log --log-zone UTC --report",
    "findings-logs": f"findings {TEXT_LOGS}/broker.log {TEXT_LOGS}/consumer.log",
    "findings-segments": f"findings {SCENARIOS}/offsets-run-a.tar.xz --group java-coop",
    "findings-ignore": f"findings {SCENARIOS}/problem-records-skipped.bsrec.zst --ignore {FINDING_CODES}",
    "findings-expect": f"findings {SCENARIOS}/problem-killed-member.bsrec.zst --expect SESSION_TIMEOUT",
    "findings-expect-missing": "findings ../../proxy/recordings/acks_zero.healthy.bsrec.xz --expect POLL_TIMEOUT",
    "recording-columns": "recording ../4e3b6fce/run.bsrec --fields group,partition,brokerId,info",
    "recording-client": "recording ../4e3b6fce/run.bsrec --filter api:SyncGroup",
    "recording-history-block-3": "recording ../4e3b6fce/data/history.bsrec",
    "recording-workspace": "recording ../4e3b6fce/workspace.bsrec --fields api,error",
    "help": "help",
    "help-command": "help decode",
    "explain": "explain 27",
    "explain-exception": "explain NotEnoughReplicasException",
    "check-scenarios": "check --scenarios --list bad-crc",
    "groups-simulate": "groups simulate --members 2 --partitions orders=3",
    "groups-simulate-file": "groups simulate ledger --file ../964ccef0/lag.bsrec --members 2",
    "capture-java-log": f"capture {LOG_EXCERPTS}/java.log --log-zone UTC",
    "capture-librdkafka-log": f"capture {LOG_EXCERPTS}/librdkafka.log",
    "capture-request-log": f"capture {LOG_EXCERPTS}/requests.log --log-zone UTC",
    "findings-known-error": f"findings {LOG_EXCERPTS}/error.log --log-zone UTC",
    "findings-stuck": f"findings {SCENARIOS}/problem-stuck-offset.bsrec.zst",
    "findings-outage": f"findings {SCENARIOS}/production-broker-stall-wire.bsrec.zst",
    "findings-lag": "findings ../964ccef0/lag.bsrec",
    "findings-workspace": "findings ../964ccef0/workspace.bsrec",
    "groups-watch-lag": "groups watch ledger --file ../964ccef0/lag.bsrec --report",
    "encode-names": 'encode ListOffsets --version 9 --body {"isolationLevel":"READ_COMMITTED",'
    '"topics":[{"name":"orders","partitions":[{"timestamp":"2020-01-01T00:00:00Z"}]}]}',
    "decode-hints": f"decode {MISSING_PLUS_ONE}",
    "decode-repair": f"decode {MISSING_PLUS_ONE} --repair",
    "check-producer-list": "check --producer --list leader-moved",
    "capture-delivery": f"capture {DELIVERY}/sequence-reused.bsrec.xz --delivery",
    "findings-delivery": f"findings {DELIVERY}/retry-overtaken.bsrec.xz",
    "findings-min-isr": f"findings {SCENARIOS}/lag-min-isr-during.bsrec.zst",
    "findings-period": "findings ../a97491c4/text_logs/consumer.log --since 2026-03-02T00:00 --until 2026-03-03T00:00",
    "findings-episodes": "findings ../a97491c4/workspace.bsrec",
    "findings-restoring": "findings ../c442fc01/workspace.bsrec",
    "findings-dropped": f"findings {SCENARIOS}/lag-share-state.bsrec.zst",
    "findings-migration": f"findings {SCENARIOS}/migration-refused.pcap.zst",
    "groups-watch-restoring": f"groups watch views-new-b --file {SCENARIOS}/lag-streams-restoring.bsrec.zst --report",
    "groups-watch-migration": f"groups watch billing-b --file {SCENARIOS}/lag-migration-half-done.bsrec.zst --report",
    "findings-pending-commit": f"findings {SCENARIOS}/lag-pending-commit.bsrec.xz",
    "recording-filter-operators": "recording ../a8fda1d4/data/history.bsrec --filter api:ListOffsets||api:OffsetFetch",
    "findings-off-by-one": f"findings {SCENARIOS}/problem-commit-off-by-one.bsrec.zst",
    "findings-workspace-11": "findings ../09d5ce22/workspace.bsrec",
    "recording-record-filter": "recording ../4e3b6fce/run.bsrec --filter value~Oslo --fields api,info",
    "recording-history-of-tabs": "recording ../09d5ce22/data/history.bsrec",
    "encode-message-set": "encode Produce --version 2 --body "
    '{"topicData":[{"name":"orders","partitionData":[{"records":{"magic":1,"batch":[{"timestamp":1,"value":"v"}]}}]}]}',
}
# Commands that no release has, so that only their keys are checked.
UNRELEASED = {}
# These need a Kafka 4.4.0 that `scripts/kafka.sh seed` has filled.
LIVE = {
    "send": 'send Metadata --version 12 --body {"topics":[{"name":"customers"},{"name":"x"}],"allowAutoTopicCreation":false}',
    "check": "check ListGroups",
    "versions": "versions --release 4.4.0",
    "apis-brokers": "apis --release 3.9.2",
    "fetch": "fetch orders:0 --max 3",
    "groups-list": "groups list",
    "groups-describe": "groups describe shipping",
    "run": "run collection --env local",
    "recording-replay": "recording data/history.bsrec --replay",
    "diagnose": "diagnose",
    "topics": "topics customers",
    "groups-lag": "groups list --lag",
    "findings-live": "findings --group billing",
    "proxy-ready-file": "proxy --listen 0 --ready-file TEMP/ready.json -- cat TEMP/ready.json",
    "proxy-rule-without-hit": "proxy --listen 0 --seed 1 --rules ../4e3b6fce/faults.rules -- true",
    "groups-reset-plan": "groups reset billing --topic orders:0 --to @2020-01-01T00:00:00Z",
    "groups-reset-outside-log": "groups reset billing --topic orders:0 --to 100000 --yes",
    "run-control-flow": "run ../964ccef0/collection",
    "topics-list": "topics",
    "topics-missing": "topics payments missing",
    "groups-describe-no-records": "groups describe billing --no-records --for 1ms",
    "groups-reset-plan-earliest": "groups reset billing --to earliest",
    "groups-reset-plan-latest": "groups reset shipping --topic orders --to latest",
    "groups-reset-plan-as-of": "groups reset billing --as-of @2020-01-01T00:00:00Z",
    "send-csv": "send Metadata --version 12 --format csv --rows topics[].partitions "
    '--body {"topics":[{"name":"payments"}],"allowAutoTopicCreation":false}',
    "preview-configs": "send AlterConfigs --dry-run --body "
    '{"resources":[{"resourceType":"TOPIC","resourceName":"payments","configs":[{"name":"retention.ms","value":"60000"}]}]}',
    "preview-create-topics": "send CreateTopics --dry-run --body "
    '{"topics":[{"name":"returns","numPartitions":2,"replicationFactor":1}]}',
    "preview-delete-topics": 'send DeleteTopics --version 5 --dry-run --body {"topicNames":["orders","missing"]}',
    "preview-delete-records": "send DeleteRecords --dry-run --body "
    '{"topics":[{"name":"orders","partitions":[{"partitionIndex":1,"offset":10}]}]}',
    "preview-commit": "send OffsetCommit --version 8 --dry-run --body "
    '{"groupId":"billing","topics":[{"name":"orders","partitions":[{"partitionIndex":1,"committedOffset":3}]}]}',
    "preview-delete-groups": 'send DeleteGroups --dry-run --body {"groupsNames":["billing","shipping","missing"]}',
    "preview-scram": "send AlterUserScramCredentials --dry-run --scram-password-file - --body "
    '{"upsertions":[{"name":"alice","mechanism":1,"iterations":4096}]}',
    "preview-incomplete": "send DeleteAcls --dry-run --body "  # the broker has no authorizer
    '{"filters":[{"resourceTypeFilter":"TOPIC","resourceNameFilter":"orders","patternTypeFilter":"LITERAL",'
    '"principalFilter":null,"hostFilter":null,"operation":"ANY","permissionType":"ANY"}]}',
    "proxy-combined-rules": "proxy --listen 0 --rules ../a97491c4/faults.rules -- true",
    "preview-run": "run ../c442fc01/collection --dry-run",
    "preview-replay": "recording ../4e3b6fce/run.bsrec --replay --dry-run",
    "groups-reset-plan-from-group": "groups reset billing --from-group shipping",
    "groups-reset-plan-from-file": "groups reset billing --from-file ../c442fc01/offsets.csv",
    "topics-config-profile": "topics payments --config ../c442fc01/application.yml --config-profile prod",
    "groups-reset-dry-run": "groups reset billing --topic orders:0 --to beginning --dry-run --yes",
    "produce-dry-run": "produce customers:0 --dry-run",
    "topics-describe": "topics describe customers",
    "fetch-short-options": "fetch customers:0 -n 2 --from earliest",
    "fetch-until": "fetch orders:0 --until 2",
    "fetch-latest": "fetch customers:0 --latest",
    # The rest changes offsets, so the order matters.
    "groups-reset": "groups reset billing --topic orders:0 --to -2 --yes",
    "produce": "produce customers:0 --yes",
    "produce-json": "produce customers --input json-text --keep-partitions --yes",
    "produce-avro": f"produce customers:0 --value-as id:1 {REGISTRY} --yes",
    "produce-invalid": f"produce customers:0 --value-as id:1 {REGISTRY} --yes",
    "fetch-payloads": f"fetch customers:0 --from -2 {REGISTRY}",
    "fetch-filter": f"fetch customers:0 --filter value.city:Oslo {REGISTRY}",
    "produce-partitioner": "produce orders --input json-text --partitioner crc32 --yes",
    "check-scenario": "check --scenarios bad-crc --yes",
    "check-producer": "check --producer no-fault --yes -- ../producer.sh BSCOPE",
}
# Each line of these is stored as a JSON string.
PLAIN_TEXT = {"decode-repair", "send-csv"}
# Of these only the JSON type is compared: sentences may be reworded, and some values differ in each live run.
SENTENCE_KEYS = {"advice", "cause", "error", "help", "hiddenBecause", "info", "message", "next", "note", "why", "words"}
SENTENCE_KEYS |= {"consequence", "explanation", "problems", "reason", "rule", "title", "problem", "warnings", "caveats"}
VOLATILE = {"port", "clusterId", "topicId", "timestamp", "correlationId", "finalizedFeaturesEpoch"}
VOLATILE |= {"connectMs", "queuedMs", "sendMs", "waitMs", "receiveMs", "ms", "address", "bootstrap", "brokers"}
# In a live run a rate is a number or null, depending on the time since the last write or commit.
RATES = {"writeRate", "readRate"}
VOLATILE |= RATES
# By output, more keys of which only the type is compared, even if they hold an object or a list.
HELP_TEXTS = {"description", "footer", "group", "valueName"}
TYPE_ONLY = {
    "diagnose-config": {"ms"},  # a step is timed even when no broker is contacted
    "help": HELP_TEXTS,
    "help-command": HELP_TEXTS,
    "groups-simulate": {"notes"},
    "groups-simulate-file": {"notes"},
    "run-control-flow": {"exchange"},  # a fetched batch contains times
    "check-scenario": {"expected", "actual"},
    "recording-replay": {"to"},  # a correlation id, which counts bscope's own requests too
    "check-producer": {"description"},
    "check-producer-list": {"description", "rules"},
    "topics-list": {"partitions"},  # the offsets of internal topics differ in each run
}
# These lists may gain elements at any position.
GROWING = {"commands", "limits", "names", "options", "releases"}
GROWING |= {"groups-watch-lag[16].lag.partitions"}  # earlier releases omitted those without a commit
GROWING |= {"offsets-answers"}  # and the compaction of each partition
GROWING |= {"findings-lag"}  # and the note on a silent member
GROWING |= {"findings-segments"}  # and the note on partitions that were added


def kind(value):
    return "number" if type(value) in (int, float) else type(value).__name__


def emptied(value, keys):
    """A copy in which each of the keys has the empty value of its type."""
    if isinstance(value, dict):
        return {key: type(each)() if key in keys else emptied(each, keys) for key, each in value.items()}
    return [emptied(each, keys) for each in value] if isinstance(value, list) else value


def differences(stored, present, volatile, path="", key=""):
    stored = CORRECTED.get(path, stored)
    is_sentence = key in SENTENCE_KEYS and " " in str(stored) and present != ""
    if key in RATES and key in volatile and {kind(stored), kind(present)} <= {"number", "NoneType"}:
        return
    if kind(stored) != kind(present):
        yield f"{path}: {kind(stored)} became {kind(present)}"
    elif isinstance(stored, dict):
        for name, value in stored.items():
            if name in present:
                yield from differences(value, present[name], volatile, f"{path}.{name}", name)
            else:
                yield f"{path}.{name}: missing"
    elif isinstance(stored, list) and GROWING & {key, path}:
        for index, old in enumerate(stored):
            place = f"{path}[{index}]"
            if all(any(differences(old, new, volatile)) for new in present):
                candidates = (list(differences(old, new, volatile, place)) for new in present)
                yield from min(candidates, key=len, default=[f"{place}: missing"])
    elif isinstance(stored, list):
        if len(stored) != len(present):
            yield f"{path}: {len(stored)} elements became {len(present)}"
        for index, (old, new) in enumerate(zip(stored, present, strict=False)):
            yield from differences(old, new, volatile, f"{path}[{index}]", key)
    elif stored != present and not is_sentence and key not in volatile:
        yield f"{path}: {stored!r} became {present!r}"


def documented_keys(table):
    keys = {key for names in table for key in names.split(", ")}
    return keys | documented_keys(JSON_KEYS["shapes"][table["_shape"]]) if "_shape" in table else keys


def undocumented_keys(arguments, lines):
    """Compares each object with the mode of its command that fits it best."""
    if "--fields" in arguments:  # the user chooses the keys
        return []
    modes = [documented_keys(table) for table in JSON_KEYS["commands"][arguments.split()[0]].values()]
    objects = [each for line in lines for each in (line if isinstance(line, list) else [line]) if isinstance(each, dict)]
    return sorted({key for each in objects for key in min((each.keys() - mode for mode in modes), key=len)})


def run(command, text=""):
    return subprocess.run(command, cwd=INPUTS, input=text, capture_output=True, encoding="utf-8", check=False)


def output_of(program, name, arguments):
    """The exit status, then each line of standard output."""
    with tempfile.TemporaryDirectory() as folder:
        words = [program[0] if word == "BSCOPE" else word.replace("TEMP/", f"{folder}/") for word in arguments.split()]
        as_json = [] if "--format" in words else ["--format", "json"]
        result = run([*program, *as_json, *words], STANDARD_INPUT.get(name, BATCH_INPUT))
    return [{"status": result.returncode}, *map(str if name in PLAIN_TEXT else json.loads, result.stdout.splitlines())]


def flags_of(bscope):
    overview = run([bscope, "--help"]).stdout
    commands = re.findall(r"^  ([a-z]+)  ", overview, re.M)
    helps = {"bscope": overview} | {command: run([bscope, command, "--help"]).stdout for command in commands}
    options = {name: " ".join(re.findall(r"^ {2,10}((?:-\S+, +)*-\S+)", text, re.M)) for name, text in helps.items()}
    return [{name: dict.fromkeys(re.findall(r"--?[A-Za-z][a-z0-9-]*", text), True) for name, text in options.items()}]


def bootstrap_of(broker):
    status = run([HERE.parents[1] / "scripts/kafka.sh", "status", "--name", broker]).stdout
    return re.search(r"^bootstrap=(\S+)", status, re.M)[1]


def check_the_comparison():
    stored = [{"a": 1, "message": "old text", "why": "left", "list": [1]}]
    assert not list(differences(stored, [{"a": 1.0, "message": "new", "why": "left", "list": [1], "added": 0}], ()))
    assert len(list(differences(stored, [{"a": True, "why": "joined", "list": [2, 3]}], ()))) == 5
    assert not list(differences({"names": ["-a"], "readRate": 1}, {"names": ["-b", "-a"], "readRate": None}, RATES))
    assert len(list(differences({"names": ["-a"], "readRate": 1}, {"names": ["-b"], "readRate": "1"}, RATES))) == 2
    assert emptied([{"a": {"b": [1], "c": 2}}], {"b"}) == [{"a": {"b": [], "c": 2}}]
    assert undocumented_keys("fetch orders", [{"topic": "orders", "offset": 0, "added": 0}]) == ["added"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bscope", type=lambda path: Path(path).resolve())
    parser.add_argument("--broker", help="run the live commands on this broker of scripts/kafka.sh")
    parser.add_argument("--record", choices=RELEASES, help="store what this release prints, where earlier ones differ")
    options = parser.parse_args()
    check_the_comparison()
    program = [options.bscope, *(["--bootstrap", bootstrap_of(options.broker)] if options.broker else [])]
    cases, volatile = (LIVE, VOLATILE) if options.broker else (OFFLINE, ())
    outputs = {name: output_of(program, name, arguments) for name, arguments in cases.items()}
    if not options.broker:
        outputs["flags"] = flags_of(options.bscope)
    problems = []
    for name, arguments in (cases if options.broker else cases | UNRELEASED).items():
        lines = outputs.get(name) or output_of(program, name, arguments)
        problems += [f"{name}.{key}: not in app/cli/json_keys.toml" for key in undocumented_keys(arguments, lines[1:])]
    for name, lines in outputs.items():
        files = {release: HERE / release / "output" / f"{name}.jsonl" for release in RELEASES}
        stored = [[json.loads(line) for line in file.read_text().splitlines()] for file in files.values() if file.exists()]
        if options.record and all(any(differences(lines, earlier, volatile)) for earlier in stored):
            files[options.record].write_text("".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines))
        elif not stored:
            problems.append(f"{name}: no release has this output")
        type_only = TYPE_ONLY.get(name, ())
        for released in stored:
            problems += differences(emptied(released, type_only), emptied(lines, type_only), volatile, name)
    print("\n".join(problems) or f"{len(outputs)} outputs are compatible")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
