#!/usr/bin/env bash
# From nothing to the window: installs what is missing, builds, starts a real Kafka with something in it, connects to it.
set -euo pipefail
readonly called_from=$PWD
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source scripts/setup/releases.sh
source scripts/setup/system.sh

usage() {
  cat <<'TEXT'
Usage: scripts/run.sh [options]

  --bootstrap HOST:PORT  connect to this broker, start none
  --no-kafka             start no broker
  --kafka-version V      Kafka release to start, of schemas/releases.txt (default: the newest)
  --secure               start a broker with TLS and SASL, and connect over SASL_SSL with SCRAM
  --large                add 2,000 topics, 50 groups and 200,000 records; with --pictures, check them at 1366x768
  --keep-kafka           leave the broker running when the window closes
  --picture FILE         without a display: where the picture goes (default build/first-steps.png)
  --pictures DIR         no window: save a picture of each page, light and dark, there

While the window is open, a producer, three rebalancing groups and a stuck one run on the Kafka that this script started.

Without a display the first steps run offscreen: the start of the request and of the response is printed, all of both
is saved in build/first-steps.txt, and a picture is saved.
TEXT
}

bootstrap='' clients='' kafka_data='' start_kafka=1 kafka_version=$newest_release keep_kafka=0 secure=() picture=build/first-steps.png pictures=''
workload_pid='' bscope_pid='' download_pid='' large=()
window=build/release/app/gui/brokerscope
[ "$(uname)" != Darwin ] || window=build/release/app/gui/Brokerscope.app/Contents/MacOS/Brokerscope

say() { echo "run: $*" >&2; }
fail() { say "$*"; exit 1; }
# A name is meant from where the caller stands, not from here.
path_of() { case $1 in /*) echo "$1" ;; *) echo "$called_from/$1" ;; esac; }

while [ $# -gt 0 ]; do
  case $1 in
    --bootstrap|--kafka-version|--picture|--pictures)
      [ $# -ge 2 ] || { say "$1 needs a value."; exit 2; } ;;
  esac
  case $1 in
    --bootstrap) bootstrap=$2 start_kafka=0; shift 2 ;;
    --kafka-version) kafka_version=$2; shift 2 ;;
    --picture) picture=$(path_of "$2"); shift 2 ;;
    --pictures) pictures=$(path_of "$2"); shift 2 ;;
    --secure) secure=(--secure); shift ;;
    --large) large=(--large); shift ;;
    --no-kafka) start_kafka=0; shift ;;
    --keep-kafka) keep_kafka=1; shift ;;
    -h|--help) usage; exit 0 ;;
    *) say "Unknown option $1."; usage >&2; exit 2 ;;
  esac
done
readonly kafka_name=run-$kafka_version${secure:+-secure}${large:+-large}

has_display() {
  [ -z "$pictures" ] && { [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] || [ "$(uname)" = Darwin ]; }
}

install_packages() {
  local groups=(build)
  [ $start_kafka = 0 ] || groups+=(kafka ${secure:+secure} ${pictures:+pictures})
  bash scripts/install.sh "${groups[@]}"
}

# fail_with_log LOG MESSAGE
fail_with_log() {
  tail -n 40 "$1" >&2
  fail "$2"
}

compile() {
  # Compilers are faster with huge pages. Filling the compiler cache costs time that a user's build never wins back.
  GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864 CCACHE_DISABLE=1 nice cmake --build --preset release --target "$1"
}

# bscope is built in the background, so that the window does not wait for it.
build() {
  lock_release_build
  if [ -e "$window" ]; then
    say "building what changed"
  else
    say "building; the first time takes 10 to 40 minutes on two cores"
  fi
  [ -e build/release/build.ninja ] || configure_preset release >build/run.log 2>&1 ||
    fail_with_log build/run.log "The build could not be configured: something it needs is missing, the lines above name it."
  compile brokerscope 2>&1 | tee build/run.log | python3 scripts/setup/build_progress.py build/release brokerscope ||
    fail_with_log build/run.log "The build failed: the lines above say where. After a change of compiler or libraries, remove build/release and start again."
  compile bscope >build/run-bscope.log 2>&1 &
  bscope_pid=$!
  exec 7>&-
}

finish_bscope() {
  [ -n "$bscope_pid" ] || return 0
  ! kill -0 "$bscope_pid" 2>/dev/null || say "bscope is still being built"
  wait "$bscope_pid" || fail_with_log build/run-bscope.log "The build of bscope failed: the lines above say where."
}

# Data is kept between runs, so that the second start is quick and shows what the first one left. A broker that a run started
# serves the runs beside it too: each holds a shared lock, and the last one to end stops it.
stop_kafka() {
  if [ $keep_kafka = 1 ]; then
    say "Kafka goes on running on $bootstrap; stop it with: scripts/kafka.sh stop --name $kafka_name"
  elif lock_file 9 'LOCK_EX | LOCK_NB' 2>/dev/null; then
    rm -f "$started_mark"
    scripts/kafka.sh stop --name "$kafka_name" --keep-data 9>&-
  else
    say "Kafka goes on running on $bootstrap for another run"
  fi
}

# The workload ends when its stdin closes. Only this shell holds the pipe, so that happens even if the shell is killed.
start_workload() {
  local log=build/run-workload.log
  say "starting a producer and the groups analytics, recommendations, enricher and invoicing (log: $log)"
  exec 8> >(exec scripts/kafka.sh workload --name "$kafka_name" ${large[@]+"${large[@]}"} >"$log" 2>&1 9>&-)
  workload_pid=$!
}

stop_workload() {
  [ -n "$workload_pid" ] || return 0
  exec 8>&-
  # After a fatal signal, `wait` returns at once for a process substitution.
  while kill -0 "$workload_pid" 2>/dev/null; do sleep 0.05; done
}

start_seeded_kafka() {
  started_mark=build/run-$kafka_name.started
  exec 9>"build/run-$kafka_name.lock"
  lock_file 9 LOCK_SH
  if ! scripts/kafka.sh status --name "$kafka_name" >/dev/null 2>&1 9>&-; then
    : >"$started_mark"
  elif [ ! -e "$started_mark" ]; then
    keep_kafka=1
  fi
  # The broker's default minimums would refuse the workload's group configs.
  local facts limits=(--set group.consumer.min.session.timeout.ms=1000 --set group.consumer.min.heartbeat.interval.ms=1000)
  facts=$(scripts/kafka.sh start --name "$kafka_name" --port 0 --version "$kafka_version" "${limits[@]}" \
    ${secure[@]+"${secure[@]}"} 9>&-) ||
    fail "No Kafka could be started: the line above says why. --bootstrap HOST:PORT uses one of yours, --no-kafka none."
  bootstrap=$(sed -n 's/^bootstrap=//p' <<<"$facts")
  kafka_data=$(sed -n 's/^data=//p' <<<"$facts")
  clients=$(sed -n 's/^clients=//p' <<<"$facts")
  [ -z "$clients" ] || say "client files for every listener are in $clients"
  trap 'stop_workload; stop_kafka; finish_bscope' EXIT
  scripts/kafka.sh seed --name "$kafka_name" ${large[@]+"${large[@]}"} >&2 9>&- || fail "Kafka could not be filled: the line above says why."
}

open_window() {
  local arguments=()
  [ -z "$bootstrap" ] || arguments=(--bootstrap "$bootstrap")
  if [ -n "$clients" ]; then
    arguments=(--config "$clients/scram-512-jks.properties")
    bootstrap=$(sed -n 's/^bootstrap.servers=//p' "${arguments[1]}")
  fi
  if has_display; then
    if [ $start_kafka = 1 ]; then
      start_workload
      arguments+=(--page groups)
    fi
    say "opening the window${bootstrap:+, connected to $bootstrap}"
    "$window" ${arguments[@]+"${arguments[@]}"} 8>&-
  elif [ -z "$bootstrap" ]; then
    fail "Without a display the first steps need a broker: leave out --no-kafka or name one with --bootstrap."
  elif [ -n "$pictures" ]; then
    mkdir -p "$pictures"
    local files=(tests/unit/core/capture/kcat.pcap)
    [ -z "$kafka_data" ] || files+=("$kafka_data/orders-0")
    [ $start_kafka = 0 ] || start_workload
    [ ${#large[@]} = 0 ] || arguments+=(--size 1366x768)
    BROKERSCOPE_DEMO_LOG_DIR=$kafka_data QT_QPA_PLATFORM=offscreen:configfile=scripts/samples/picture_screen.json \
      "$window" "${arguments[@]}" --pictures "$pictures" "${files[@]}" 8>&-
    say "pictures are in $pictures"
  else
    say "there is no display: first steps offscreen, connected to $bootstrap"
    mkdir -p "$(dirname "$picture")"
    QT_QPA_PLATFORM=offscreen "$window" "${arguments[@]}" --first-steps --picture "$picture" |
      tee build/first-steps.txt | awk '/^(Sent|Got) / { n = 0 } ++n <= 10; n == 11 { print "..." }'
    [ -s "$picture" ] || fail "The picture $picture was not saved."
    say "the picture is $picture; request and response are in build/first-steps.txt"
  fi
}

install_packages
add_tools_to_path
# If this download fails, starting the broker repeats it and reports the reason.
if [ $start_kafka = 1 ]; then
  scripts/kafka.sh jars --version "$kafka_version" >/dev/null 2>&1 &
  download_pid=$!
fi
# A download must not outlive a failed build and collide with that of the next run.
trap wait EXIT
build
trap finish_bscope EXIT
[ -z "$download_pid" ] || wait "$download_pid" || true
[ $start_kafka = 0 ] || start_seeded_kafka
open_window
