#!/usr/bin/env bash
# Measures side by side in one run: scripts/bench.sh codec [--release R] [--seconds S], scripts/bench.sh fetch [--release R] [--records N],
# scripts/bench.sh records [--release R] [--bytes N], scripts/bench.sh capture [--bytes N], scripts/bench.sh ui [--bytes N] [--records N],
# scripts/bench.sh offsets [--records N], scripts/bench.sh timeline, scripts/bench.sh identify, scripts/bench.sh proxy,
# scripts/bench.sh commits [--records N], scripts/bench.sh bulk, scripts/bench.sh startup, scripts/bench.sh logdir,
# scripts/bench.sh groups [--baseline BSCOPE], scripts/bench.sh diagnosis [--seed N], scripts/bench.sh logs, scripts/bench.sh growth
#   codec   decode and encode of the stored vectors: Kafka's warm Java classes, then ours; prints the ratios.
#   fetch   reads a topic of N records (2000000) of 100 bytes from a local broker: kcat and ours in turns; prints the ratio. --secure: over SASL_SSL.
#   records a segment of N bytes (600000000) with records of 100 bytes: DumpLogSegments and ours in turns, all records and headers alone.
#   capture a loopback capture of N bytes (220000000): tshark and ours in turns, all fields to text and six columns.
#   ui      ours alone, offscreen: first window, a segment of N bytes (1 GiB), N exchanges (1000000) filtered, a large request and answer.
#           Then the longest turn of the event loop on every page, with a cluster of 5 000 topics and a capture of 600 MB.
#   offsets N offset commits (10000000) replayed to the state of their groups, indexed, and jumped to; from segment files; and from a
#           local broker, beside a plain fetch.
#   browser N commits (10000000) on a local broker with compaction: processor time and memory of the window's overview and of its search
#           for a quiet group, beside bscope offsets.
#   search  words, fields, keys and headers in N JSON records (2000000) and N commits, in bscope and the window: processor time beside
#           kcat with grep or jq, or beside our own listing.
#   commits N offset commits (2000000) printed: from a segment beside DumpLogSegments, from a local broker beside the console consumer.
#   transactions 2 M offset commits, 4 to a batch, printed: in transactions with their markers, beside the same without.
#   produce N short lines (5000000) to one partition of a local broker, and 200 000 keyed lines to 600 and 3 000, beside kcat.
#   formats N records (2000000) with JSON values: processor time of fetch and dump as text beside JSON, and of produce from JSON beside text.
#   history processor time of opening three histories of requests, two of them of N bytes (248000000), and of searching them for a word.
#   bulk    as capture, but of real traffic: 330 MB of large Produce and Fetch frames from Kafka's perf tools and kcat.
#   startup bscope decode of one frame, the whole process, beside kcat -V; also at a wrong version, with the search for hints.
#   logdir  dump of a running broker's log directory with 5 000 partitions, beside cat of the used bytes.
#   groups  processor time and memory of a watch of 1 000 active and of 20 000 idle groups, and of offsets --diff-broker; also of a baseline.
#   memory  the window's memory while it watches rebalances and commits far beyond the limits of Traffic and of a timeline.
#   idle    processor time and memory of the idle window on the workload of run.sh, for 20 minutes; --baseline names another brokerscope.
#   timeline ours alone, offscreen: frames of a group's timeline with 5 000 partitions and 10 000 events and of 2 000 groups, and what the
#           Groups page costs its thread while such a group lives, and one of 10 000 members; how soon a record of a local broker is on the screen.
#   avro     1 M Avro records from a broker to JSON, beside confluent-kafka with fastavro.
#   identify how often decode without a name ranks the true message first, or among the first three: test captures and vectors.
#           The same for the hints on seeded encoding mistakes.
#   proxy   throughput, added latency and memory of bscope proxy, in turns with a direct connection and with socat as a plain relay.
#   diagnosis scripted problems and deployments with real clients: true causes per source, problems found, false warnings.
#   producers check --producer on Java, librdkafka, kafkajs and franz-go, and the ledger's counts beside each log.
#   lag     findings of 200 groups that lag in 3 000 partitions, beside kafka-consumer-groups --describe --all-groups.
#   remote  time, bytes and denials of the window and of bscope for 200 groups, at 100 ms and 20 Mbit/s; takes --baseline too.
#   assignors one more member in a group of 1 000 with 20 000 partitions, beside Kafka's warm classes.
#   logs    the timelines of a text log of 1 GB, beside grep -cF for the same statements.
#   growth  processor time for ten times the members, restarts, groups or partitions, from each kind of source; fails above 15 times.
#   loglimit memory of findings for a text log beyond the limits on lines and groups, under the cap of docs/reference/limits.md.
# Generated segments and captures stay in build/bench.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "bench.sh: $1" >&2; exit 1; }

usage() { sed -n '2,/^set /s/^# //p' scripts/bench.sh; }

what=${1:-}
case $what in
  -h|--help) usage; exit 0 ;;
  '') usage >&2; exit 2 ;;
esac
shift
source scripts/setup/releases.sh
release=$newest_release seconds=5 seed=1 records= bytes= secure=() baseline=()
while [ $# -gt 0 ]; do
  case $1 in
    --release|--seconds|--records|--bytes|--baseline|--seed)
      [ $# -ge 2 ] || { echo "bench.sh: $1 needs a value." >&2; exit 2; } ;;&
    --secure) secure=(--secure); shift ;;
    --release) release=$2; shift 2 ;;
    --seconds) seconds=$2; shift 2 ;;
    --records) records=$2; shift 2 ;;
    --seed) seed=$(($2)); shift 2 ;;
    --bytes) bytes=$2; shift 2 ;;
    --baseline) baseline=("$2"); shift 2 ;;
    *) echo "bench.sh: Unknown option $1." >&2; usage >&2; exit 2 ;;
  esac
done

bench_codec() {
  scripts/install.sh build kafka test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target codec_bench >&2
  local pair
  for pair in 1 2 3; do
    echo "Pair $pair: Kafka's warm classes, then Brokerscope ..." >&2
    scripts/conformance.sh bench --release "$release"
    build/release/tests/bench/codec_bench "tests/conformance/vectors/$release.jsonl.zst" "$release" "$seconds"
  done | python3 tests/bench/bench_ratio.py
}

bench_diagnosis() {
  scripts/install.sh build kafka test >&2
  cmake --preset release >/dev/null
  cmake --build build/release --target bscope >&2
  tests/bench/diagnosis/run.sh build/release/app/cli/bscope "$seed" "$@"
}

bench_producers() {
  bench_diagnosis producers
}

bench_assignors() {
  scripts/install.sh build >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target assignor_bench >&2
  mkdir -p build/bench
  scripts/conformance.sh assignors --rounds 200 >build/bench/assignors.jsonl
  build/release/tests/bench/assignor_bench <build/bench/assignors.jsonl
}

bench_logs() {
  scripts/install.sh build >&2
  cmake --preset release >/dev/null
  cmake --build build/release --target bscope >&2
  mkdir -p build/bench
  python3 tests/bench/make_log.py build/bench/server.log build/bench/statements.txt
  # grep stops at the first match if its output is /dev/null.
  # shellcheck disable=SC2034  # used by name
  local grep_lines=(sh -c 'LC_ALL=C grep -cF -f build/bench/statements.txt build/bench/server.log >build/bench/matches.txt') \
    bscope_logs=(build/release/app/cli/bscope groups watch --file build/bench/server.log)
  side_by_side "text log" grep_lines bscope_logs "grep -cF" "bscope"
}

bench_growth() {
  scripts/install.sh build >&2
  cmake --preset release >/dev/null
  cmake --build build/release --target bscope >&2
  PYTHONPATH=tests/faults python3 tests/bench/growth.py "${1:-ratios}" build/release/app/cli/bscope build/bench/growth
}

bench_loglimit() { bench_growth limit; }

fill_topic() {
  kafka_tool ProducerPerformance --topic bench --num-records "$records" --record-size 100 \
    --throughput -1 --producer-props "bootstrap.servers=$1" acks=1 batch.size=65536 linger.ms=5
}

bench_fetch() {
  scripts/install.sh build kafka secure test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target bscope >&2
  records=${records:-2000000}
  local bootstrap bscope=build/release/app/cli/bscope got broker clients connection
  # shellcheck disable=SC2064  # the name is wanted as it is now
  trap "scripts/kafka.sh stop --name bench-fetch >&2" EXIT
  broker=$(scripts/kafka.sh start --name bench-fetch --port 0 --version "$release" ${secure[@]+"${secure[@]}"})
  bootstrap=$(sed -n 's/^bootstrap=//p' <<<"$broker")
  clients=$(sed -n 's/^clients=//p' <<<"$broker")
  # Both programs take these options.
  connection=(-b "$bootstrap")
  [ -z "$clients" ] || connection=(-F "$clients/plain-tls.conf")
  fill_topic "$bootstrap"
  got=$("$bscope" "${connection[@]}" fetch bench | wc -l)
  [ "$got" -eq "$records" ] || fail "bscope read $got records of $records"
  # shellcheck disable=SC2034  # used by name
  local kcat=(kcat -C -e -q -o beginning "${connection[@]}" -t bench) fetch=("$bscope" "${connection[@]}" fetch bench)
  side_by_side "$records records" kcat fetch kcat bscope
}

# Compares two commands, which are given as the names of arrays: side_by_side TITLE ARRAY ARRAY NAME NAME.
side_by_side() {
  local -n theirs=$2 ours=$3
  tests/bench/bench_pairs.py "$1" "$4" "${theirs[*]@Q}" "$5" "${ours[*]@Q}"
}

# Makes a file or folder of the benchmarks unless the same recipe made it before: data_file MAKER FILE SIZE.
data_file() {
  local maker=build/release/tests/bench/$1 file=$2
  local recipe=$file.recipe wanted
  wanted="$1 $3 $(sha256sum <"$maker")"
  mkdir -p "$(dirname "$file")"
  if [ ! -e "$file" ] || [ "$(cat "$recipe" 2>/dev/null)" != "$wanted" ]; then
    echo "Making $file ..." >&2
    "$maker" "$file" "$3" >&2
    echo "$wanted" >"$recipe"
  fi
}

bench_records() {
  scripts/install.sh build kafka test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target bscope segment_maker >&2
  local file=build/bench/segment/00000000000000000000.log jars megabytes found wanted
  local class=org.apache.kafka.tools.DumpLogSegments
  [ "${release%%.*}" -ge 4 ] || class=kafka.tools.DumpLogSegments
  data_file segment_maker "$file" "${bytes:-600000000}"
  jars=$(scripts/kafka.sh jars --version "$release")
  megabytes=$(($(stat -c %s "$file") / 1000000))
  # shellcheck disable=SC2034  # used by name
  local kafka=(java -cp "$jars/*" "$class" --files "$file")
  local bscope=(build/release/app/cli/bscope dump "$file")
  # Both must have found the same before their times are worth anything.
  wanted=$("${kafka[@]}" 2>/dev/null | awk '/^baseOffset/ { n++; for (i = 1; i < NF; i++) if ($i == "count:") r += $(i + 1) } END { print n, r }')
  found=$("${bscope[@]}" | awk '/^offsets/ { n++ } /^  [0-9]/ { r++ } END { print n, r }')
  [ "$wanted" = "$found" ] || fail "batches and records: DumpLogSegments says $wanted, bscope $found"
  echo "$megabytes MB, batches and records: $found"
  # shellcheck disable=SC2034  # used by name
  local kafka_all=("${kafka[@]}" --print-data-log) bscope_headers=("${bscope[@]}" --batches-only)
  side_by_side "all records to text" kafka_all bscope DumpLogSegments bscope
  side_by_side "headers, checksums verified" kafka bscope_headers DumpLogSegments bscope
}

build_targets() {
  scripts/install.sh build kafka test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target "$@" >&2
}

# Starts a broker that is stopped when the script ends, and sets bootstrap and data.
start_broker() {
  local broker
  # shellcheck disable=SC2064  # the name is wanted as it is now
  trap "scripts/kafka.sh stop --name bench-$what >&2" EXIT
  broker=$(scripts/kafka.sh start --name "bench-$what" --port 0 --version "$release" "$@")
  bootstrap=$(sed -n 's/^bootstrap=//p' <<<"$broker")
  data=$(sed -n 's/^data=//p' <<<"$broker")
}

kafka_tool() {
  java -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$(scripts/kafka.sh jars --version "$release")/*" "org.apache.kafka.tools.$1" "${@:2}" >&2
}

# Kafka's perf tools and kcat each write 80 MB, and each read what they wrote.
record_bulk_capture() {
  local file=$1 dumpcap records=80000 topic
  start_broker
  for topic in java kcat; do
    kafka_tool TopicCommand --bootstrap-server "$bootstrap" --create --topic $topic --partitions 3
  done
  rm -f "$file.part"
  dumpcap -q -i lo -B 512 -P -f "tcp port ${bootstrap##*:}" -w "$file.part" &
  dumpcap=$!
  until [ -s "$file.part" ]; do
    kill -0 $dumpcap || fail "dumpcap may not capture on lo"
    sleep 0.1
  done
  kafka_tool ProducerPerformance --topic java --num-records $records --record-size 1000 --throughput -1 \
    --producer-props "bootstrap.servers=$bootstrap" batch.size=262144 linger.ms=20
  awk -v n=$records 'BEGIN { for (i = 0; i < n; i++) printf "%01000d\n", i }' | kcat -b "$bootstrap" -P -t kcat
  kafka_tool ConsumerPerformance --bootstrap-server "$bootstrap" --topic java --num-records $records
  kcat -b "$bootstrap" -C -t kcat -e -q >/dev/null
  # It passes packets on once a second.
  sleep 2
  kill $dumpcap
  wait $dumpcap
  mv "$file.part" "$file"
  scripts/kafka.sh stop --name "bench-$what" >&2
  trap - EXIT
}

bench_bulk() {
  build_targets bscope
  local file=build/bench/bulk.pcap port
  mkdir -p build/bench
  [ -e $file ] || record_bulk_capture $file
  port=$(tshark -n -r $file -c 1000 -Y 'tcp.flags == 0x002' -T fields -e tcp.dstport 2>/dev/null | sed -n 1p)
  compare_on_capture $file -d "tcp.port==$port,kafka"
}

bench_capture() {
  build_targets bscope capture_maker
  data_file capture_maker build/bench/kafka.pcap "${bytes:-220000000}"
  compare_on_capture build/bench/kafka.pcap
}

# compare_on_capture FILE [TSHARK_OPTION...]
compare_on_capture() {
  local file=$1 megabytes wanted found
  megabytes=$(($(stat -c %s "$file") / 1000000))
  local bscope=(build/release/app/cli/bscope capture "$file")
  # shellcheck disable=SC2034  # used by name
  local bscope_all=("${bscope[@]}" --verbose)
  local bscope_columns=("${bscope[@]}" --fields frame,time,api,api.version,correlationId,topic)
  local tshark=(tshark -n -r "$file" "${@:2}")
  # shellcheck disable=SC2034  # used by name
  local tshark_all=("${tshark[@]}" -V)
  local tshark_columns=("${tshark[@]}" -Y kafka -T fields)
  for column in frame.number frame.time kafka.api_key kafka.api_version kafka.correlation_id kafka.topic_name; do
    tshark_columns+=(-e "$column")
  done
  wanted=$("${tshark_columns[@]}" 2>/dev/null | awk -F '\t' '$3 != "" && $6 != "" { n += split($5, ids, ",") } END { print n }')
  # Real traffic has error codes.
  found=$("${bscope_columns[@]}" | wc -l) || [ $? = 1 ]
  # A request and a response each; both must have found the same before their times are worth anything.
  # Of real traffic, tshark does not know the newest versions.
  [ "$what" = bulk ] || [ "$wanted" -eq $((2 * found)) ] || fail "tshark says $wanted messages, bscope $found exchanges"
  echo "$megabytes MB, exchanges: $found; messages with a topic by tshark: $wanted"
  side_by_side "all fields to text" tshark_all bscope_all "tshark -V" "bscope --verbose"
  side_by_side "six columns" tshark_columns bscope_columns "tshark -T fields" "bscope --fields"
  # shellcheck disable=SC2034  # used by name
  local bscope_findings=(build/release/app/cli/bscope findings "$file")
  side_by_side "findings" bscope_all bscope_findings "bscope --verbose" "bscope findings"
}

bench_ui() {
  build_targets bscope brokerscope window_bench walk_bench segment_maker capture_maker
  local file=build/bench/window/00000000000000000000.log capture=build/bench/walk.pcap
  data_file segment_maker "$file" "${bytes:-1073741824}"
  # Without anybody's settings, and until it is ended.
  XDG_CONFIG_HOME=$PWD/build/bench/home XDG_DATA_HOME=$PWD/build/bench/home QT_QPA_PLATFORM=offscreen \
    timeout 2 build/release/app/gui/brokerscope --timing 2>&1 || [ $? = 124 ]
  build/release/tests/bench/window_bench "$file" "${records:-1000000}"
  data_file capture_maker $capture 600000000
  start_broker --set group.coordinator.append.linger.ms=0 --set log.index.size.max.bytes=4096
  tests/bench/bench_walk.py "$bootstrap" build/release/app/cli/bscope
  build/release/tests/bench/walk_bench "$bootstrap" $capture
}

bench_timeline() {
  scripts/install.sh build kafka test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target timeline_bench groups_bench tail_bench >&2
  build/release/tests/bench/timeline_bench
  build/release/tests/bench/groups_bench 50 5000 10000
  build/release/tests/bench/groups_bench 10000 5000 20000
  trap 'scripts/kafka.sh stop --name bench-tail >&2' EXIT
  build/release/tests/bench/tail_bench "$(scripts/kafka.sh start --name bench-tail --port 0 | sed -n 's/^bootstrap=//p')"
}

# A broker that has the segments of a folder as those of a topic: it takes them when it starts.
start_with_segments() {
  local folder=$1 topic=$2 data
  scripts/kafka.sh start --name bench-offsets --port 0 --version "$release" >"$work/facts"
  kafka_tool TopicCommand --create --topic "$topic" \
    --bootstrap-server "$(sed -n 's/^bootstrap=//p' "$work/facts")" --config retention.ms=-1
  data=$(sed -n 's/^data=//p' "$work/facts")
  scripts/kafka.sh stop --name bench-offsets --keep-data >&2
  rm "$data/$topic-0/"*.{log,index,timeindex}
  cp "$folder"/*.log "$data/$topic-0/"
  # It makes their indexes first.
  scripts/kafka.sh start --name bench-offsets --timeout 600 >"$work/facts"
}

bench_offsets() {
  scripts/install.sh build kafka test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target bscope offsets_bench history_bench offset_maker >&2
  records=${records:-10000000}
  local bscope=build/release/app/cli/bscope logs=build/bench/offsets topic=bench-offsets loaded work
  work=$(mktemp -d)
  # shellcheck disable=SC2064  # the name is wanted as it is now
  trap "scripts/kafka.sh stop --name bench-offsets >&2; rm -r '$work'" EXIT
  data_file offset_maker "$logs/__consumer_offsets-0" "$records"
  echo "replay alone"
  build/release/tests/bench/offsets_bench "$records"
  build/release/tests/bench/history_bench "$records"
  local group=payments-consumer-0007
  # shellcheck disable=SC2034  # used by name
  local all_groups=("$bscope" offsets --file "$logs" --state)
  local one_group=("${all_groups[@]}" --group "$group")
  loaded=$("${one_group[@]}" 2>&1 >/dev/null)
  [[ $loaded == *"$records records"* ]] || fail "bscope loaded other than $records records: $loaded"
  echo "from segment files: $loaded"
  side_by_side "state" all_groups one_group "all groups" "one group"
  start_with_segments "$logs/__consumer_offsets-0" "$topic"
  local bootstrap
  bootstrap=$(sed -n 's/^bootstrap=//p' "$work/facts")
  local live=("$bscope" --bootstrap "$bootstrap")
  # shellcheck disable=SC2034  # used by name
  local fetch=("${live[@]}" fetch "$topic") offsets_state=("${live[@]}" offsets --topic "$topic" --state --group "$group")
  side_by_side "from a local broker" fetch offsets_state fetch "offsets --state"
}

# shellcheck disable=SC2034  # the commands are used by name
bench_commits() {
  build_targets bscope offset_maker
  records=${records:-2000000}
  local bscope=build/release/app/cli/bscope logs=build/bench/commits/__consumer_offsets-0 topic=bench-offsets work found
  work=$(mktemp -d)
  # shellcheck disable=SC2064  # the name is wanted as it is now
  trap "scripts/kafka.sh stop --name bench-offsets >&2; rm -r '$work'" EXIT
  data_file offset_maker $logs "$records"
  local java=(java -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$(scripts/kafka.sh jars --version "$release")/*")
  local dump_log=("${java[@]}" org.apache.kafka.tools.DumpLogSegments --offsets-decoder --files "$(IFS=,; files=("$logs"/*.log); echo "${files[*]}")")
  local text=("$bscope" offsets --file "$logs")
  local json=("${text[@]}" --format json)
  found=$("${json[@]}" | wc -l)
  [ "$found" -eq "$records" ] || fail "bscope printed $found records of $records"
  side_by_side "from segments, text" dump_log text DumpLogSegments bscope
  side_by_side "from segments, JSON" dump_log json DumpLogSegments bscope
  start_with_segments $logs $topic
  local bootstrap
  bootstrap=$(sed -n 's/^bootstrap=//p' "$work/facts")
  local live=("$bscope" --bootstrap "$bootstrap" offsets --topic "$topic")
  local consumer=("${java[@]}" -Xmx512m org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server "$bootstrap" --topic "$topic"
    --from-beginning --max-messages "$records" --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter)
  side_by_side "from a local broker, text" consumer live "console consumer" bscope
}

# shellcheck disable=SC2034  # the commands are used by name
bench_transactions() {
  build_targets bscope
  local format plain transactional
  PYTHONPATH=tests/faults python3 tests/bench/make_commits.py build/bench
  for format in text json; do
    plain=(build/release/app/cli/bscope offsets --format "$format" --file build/bench/plain)
    transactional=("${plain[@]:0:5}" build/bench/transactional)
    side_by_side "$format" transactional plain transactional plain
  done
}

# shellcheck disable=SC2034  # the commands are used by name
bench_produce() {
  build_targets bscope
  local lines=build/bench/lines.txt bscope=build/release/app/cli/bscope
  mkdir -p build/bench
  seq -f 'order %.0f paid' "${records:=5000000}" >$lines
  head -n $((records / 10)) $lines >$lines.tenth
  start_broker
  kafka_tool TopicCommand --bootstrap-server "$bootstrap" --create --topic bench --partitions 1
  local produce="exec $bscope -b $bootstrap produce bench --yes --quiet"
  local kcat=(sh -c "exec kcat -b $bootstrap -P -t bench <$lines") all=(sh -c "$produce <$lines") tenth=(sh -c "$produce <$lines.tenth")
  "${all[@]}"
  kcat -b "$bootstrap" -C -t bench -e -q | cmp - $lines || fail "the topic differs from the input"
  side_by_side "$records lines" kcat all kcat bscope
  side_by_side "memory: all lines, and a tenth" all tenth all tenth

  local partitions topic keyed=build/bench/keyed.txt
  seq 200000 | awk '{ print "customer-" $1 ":order " $1 " paid" }' >$keyed
  for partitions in 600 3000; do
    topic=keyed-$partitions
    kafka_tool TopicCommand --bootstrap-server "$bootstrap" --create --topic $topic --partitions $partitions
    kcat=(sh -c "exec kcat -b $bootstrap -P -t $topic -K : -X partitioner=murmur2 <$keyed")
    all=(sh -c "exec $bscope -b $bootstrap --timeout 5m produce $topic --key-separator : --yes --quiet <$keyed")
    # The first run also waits until the broker has created every log.
    "${all[@]}"
    kcat -b "$bootstrap" -C -t $topic -K : -e -q | sort | cmp - <(sort $keyed) || fail "$topic differs from the input"
    side_by_side "200000 keyed lines, $partitions partitions" kcat all kcat bscope
  done
}

# shellcheck disable=SC2034  # the commands are used by name
bench_formats() {
  build_targets bscope
  local lines=build/bench/shipments bscope=build/release/app/cli/bscope job text json
  mkdir -p build/bench
  tests/bench/bench_shipments.py "${records:-2000000}" >$lines.txt
  start_broker
  kafka_tool TopicCommand --bootstrap-server "$bootstrap" --create --topic bench --partitions 1
  local produce="exec $bscope -b $bootstrap produce bench --quiet" as_text="-K '\t' -H origin=edi -H carrier=north <$lines.txt"
  sh -c "$produce --yes $as_text"
  $bscope -b "$bootstrap" fetch bench --json >$lines.json
  export BENCH_CLOCK=processor
  for job in fetch dump; do
    text=("$bscope" -b "$bootstrap" fetch bench)
    [ $job = fetch ] || text=("$bscope" dump "$data"/bench-0/*.log)
    json=("${text[@]}" --json)
    side_by_side $job text json text JSON
  done
  text=(sh -c "$produce --dry-run $as_text")
  json=(sh -c "$produce --dry-run --input json <$lines.json")
  side_by_side "produce --dry-run" json text JSON text
}

# shellcheck disable=SC2034  # the commands are used by name
bench_history() {
  build_targets history_maker history_search_bench
  local kind file=build/bench/history.bsrec
  local opening=(build/release/tests/bench/history_search_bench "$file")
  local searching=("${opening[@]}" nowhere)
  mkdir -p build/bench
  for kind in metadata mixed small; do
    build/release/tests/bench/history_maker $kind $file $((${bytes:-248000000} / 1000000))
    BENCH_CLOCK=processor side_by_side "$kind: $("${opening[@]}") requests" searching opening "open and search" open
  done
}

bench_startup() {
  build_targets bscope
  local bscope=build/release/app/cli/bscope frame body
  frame=$($bscope encode Metadata --version 12 --frame --body '{"topics":[{"name":"orders"}]}')
  body=$($bscope encode Metadata --version 12 --body '{"topics":[{"name":"orders"}]}')
  # shellcheck disable=SC2034  # used by name
  local kcat=(kcat -V) decode=("$bscope" decode "$frame") failing=("$bscope" decode MetadataRequest --version 1 "$body")
  side_by_side "one frame" decode kcat "bscope decode" "kcat -V"
  side_by_side "a wrong version" failing kcat "bscope decode" "kcat -V" 2>/dev/null
}

# shellcheck disable=SC2034  # the commands are used by name
bench_logdir() {
  build_targets bscope
  local used=build/bench/logdir-used topic megabytes
  start_broker
  for topic in {0..9}; do
    kafka_tool TopicCommand --bootstrap-server "$bootstrap" --create --topic "topic-$topic" --partitions 500
    awk 'BEGIN { for (i = 0; i < 50000; i++) printf "%d:%0100d\n", i, i }' | kcat -b "$bootstrap" -P -t "topic-$topic" -K :
  done
  # A running broker's indexes are preallocated to 10 MB. Their used bytes end at the first hole.
  rm -rf $used
  mkdir -p build/bench
  cp -r --sparse=always "$data" $used
  find $used -name '*index' -printf '%b %p\n' | awk '$1 == 0 { print $2 }' | xargs -r truncate -s 0
  find $used -name '*index' -size +4k -exec truncate -s 4096 {} +
  find $used -type f >$used.list
  megabytes=$(du -sm $used | cut -f1)
  echo "$(wc -l <$used.list) files, $megabytes MB used"
  local cat=(xargs -a "$used.list" cat) dump=(build/release/app/cli/bscope dump "$data")
  side_by_side "a log directory" cat dump cat "bscope dump"
}

bench_groups() {
  build_targets bscope
  start_broker --set group.coordinator.append.linger.ms=0 --set group.consumer.session.timeout.ms=60000
  tests/bench/bench_groups.py "$bootstrap" build/release/app/cli/bscope ${baseline[@]+"${baseline[@]}"}
}

bench_browser() {
  build_targets bscope browser_bench
  start_broker --set group.coordinator.append.linger.ms=0 --set offsets.topic.num.partitions=50 --set offsets.topic.segment.bytes=2000000 \
    --set log.cleaner.backoff.ms=1000 --set log.index.size.max.bytes=65536 --set transaction.max.timeout.ms=86400000
  local quiet offsets=(build/release/app/cli/bscope -b "$bootstrap" offsets) overview=(build/release/tests/bench/browser_bench "$bootstrap")
  quiet=$("$(scripts/kafka.sh serializers)" tests/bench/fill_offsets.py "$bootstrap" "${records:-10000000}")
  local answers=("${offsets[@]}" --answers) group=("${offsets[@]}" --group "$quiet" --oneline) search=("${overview[@]}" __consumer_offsets "group:$quiet")
  # Both must have found the same before their times are worth anything.
  [ "$("${group[@]}" | wc -l)" = "$("${search[@]}" | cut -d " " -f 1)" ] || fail "the window and bscope find different records of $quiet"
  local busiest
  busiest=$("${answers[@]}" --format json | sed -n 's/.*"hottestCommitter","group":"\(view-counter\)".*"records":\([0-9]*\).*/\1 \2/p')
  [ "$("${overview[@]}" | grep '^view-counter ')" = "$busiest" ] || fail "the window's overview lacks '$busiest'"
  echo "records of the busiest group: $busiest; $(du -smc "$data"/__consumer_offsets-* | tail -n 1 | cut -f 1) MB on disk"
  export BENCH_CLOCK=processor
  side_by_side "overview, processor time" overview answers window bscope 2>/dev/null
  side_by_side "a quiet group, processor time" search group window bscope 2>/dev/null
}

bench_search() {
  build_targets bscope browser_bench
  start_broker --set group.coordinator.append.linger.ms=0 --set num.partitions=6 --set auto.create.topics.enable=true \
    --set log.cleaner.min.compaction.lag.ms=86400000 --set transaction.max.timeout.ms=86400000
  "$(scripts/kafka.sh serializers)" tests/bench/fill_offsets.py "$bootstrap" "${records:=2000000}" >/dev/null
  tests/bench/bench_search.py build/release/app/cli/bscope build/release/tests/bench/browser_bench "$bootstrap" "$records"
}

bench_lag() {
  build_targets bscope
  start_broker --set group.coordinator.append.linger.ms=0 --set log.index.size.max.bytes=4096
  "$(scripts/kafka.sh serializers)" tests/bench/lagging_groups.py "$bootstrap"
  # shellcheck disable=SC2034  # used by name
  local describe_groups=(java -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$(scripts/kafka.sh jars --version "$release")/*"
    org.apache.kafka.tools.consumer.group.ConsumerGroupCommand --bootstrap-server "$bootstrap" --describe --all-groups) \
    cluster_findings=(build/release/app/cli/bscope -b "$bootstrap" findings --since 1h)
  side_by_side "200 groups, 3 000 partitions" describe_groups cluster_findings "consumer-groups" "bscope" 2>/dev/null
}

bench_remote() {
  build_targets bscope remote_bench
  BSCOPE=build/release/app/cli/bscope PYTHONPATH=tests/support:tests/faults "$(scripts/kafka.sh serializers)" \
    tests/bench/remote/measure.py build/release/tests/bench/remote_bench ${baseline[@]+"${baseline[@]}"}
}

bench_memory() {
  build_targets bscope brokerscope
  start_broker --set group.coordinator.append.linger.ms=0 --set offsets.topic.num.partitions=1 --set group.consumer.assignment.interval.ms=0
  tests/bench/bench_memory.py "$bootstrap" build/release/app/cli/bscope build/release/app/gui/brokerscope
}

bench_idle() {
  scripts/install.sh display >&2
  build_targets brokerscope
  local minutes=20
  start_broker --set group.consumer.min.session.timeout.ms=1000 --set group.consumer.min.heartbeat.interval.ms=1000
  scripts/kafka.sh seed --name bench-idle >&2
  # The workload ends when its input closes.
  tests/bench/bench_idle.py "$bootstrap" $minutes build/release/app/gui/brokerscope ${baseline[@]+"${baseline[@]}"} \
    8> >(exec scripts/kafka.sh workload --name bench-idle >/dev/null)
}

bench_identify() {
  scripts/install.sh build test >&2
  cmake --preset release -DBROKERSCOPE_BENCH=ON >/dev/null
  cmake --build build/release --target identify_bench >&2
  build/release/tests/bench/identify_bench tests/faults/data/*.pcapng tests/kafka/data/groups/*.pcap \
    tests/unit/core/capture/kcat.pcap "tests/conformance/vectors/$release.jsonl.zst"
}

bench_proxy() {
  scripts/install.sh build kafka test >&2
  cmake --preset release >/dev/null
  cmake --build build/release --target bscope >&2
  local broker
  trap 'scripts/kafka.sh stop --name bench-proxy >&2' EXIT
  broker=$(scripts/kafka.sh start --name bench-proxy --port 0)
  tests/bench/bench_proxy.py build/release/app/cli/bscope "$(sed -n 's/^bootstrap=//p' <<<"$broker")" "$(sed -n 's/^data=//p' <<<"$broker")"
}

bench_avro() {
  scripts/install.sh build kafka test >&2
  cmake --preset release >/dev/null
  cmake --build build/release --target bscope >&2
  local broker python place peer all tenth
  trap 'scripts/kafka.sh stop --name bench-avro >&2' EXIT
  broker=$(scripts/kafka.sh start --name bench-avro --port 0 --registry --set num.partitions=1 --set auto.create.topics.enable=true)
  python=$(scripts/kafka.sh serializers)
  place=("$(sed -n 's/^bootstrap=//p' <<<"$broker")" "$(sed -n 's/^registry=//p' <<<"$broker")" orders "${records:=1000000}")
  "$python" scripts/samples/avro_orders.py write "${place[@]}"
  # shellcheck disable=SC2034  # side_by_side reads them by name
  peer=("$python" scripts/samples/avro_orders.py read "${place[@]}")
  all=(build/release/app/cli/bscope -b "${place[0]}" fetch orders --schema-registry "${place[1]}" --format json)
  # shellcheck disable=SC2034
  tenth=("${all[@]}" --max $((records / 10)))
  [ "$("${all[@]}" | grep -c '"decoded":{"id"')" = "$records" ] || fail "bscope did not decode all records"
  side_by_side "$records Avro records to JSON" peer all fastavro bscope
  side_by_side "memory: all records, and a tenth" all tenth all tenth
}

case $what in
  assignors|avro|browser|commits|transactions|produce|formats|history|search|bulk|startup|logdir|groups|memory|idle|diagnosis|producers|lag|remote|logs|growth|loglimit) "bench_$what" ;;
  proxy) bench_proxy ;;
  identify) bench_identify ;;
  codec) bench_codec ;;
  fetch) bench_fetch ;;
  records) bench_records ;;
  capture) bench_capture ;;
  ui) bench_ui ;;
  offsets) bench_offsets ;;
  timeline) bench_timeline ;;
  *) fail "Unknown benchmark '$what'; see scripts/bench.sh" ;;
esac
