#!/usr/bin/env bash
# Generates the start page's samples from real brokers, kcat and the workload. Takes about nine minutes.
# Usage: scripts/make_samples.sh BSCOPE [DIR (default resources/samples)]
# Needs kcat and dumpcap (scripts/install.sh test) and the right to capture on the loopback interface.
set -euo pipefail
scripts=$(dirname "${BASH_SOURCE[0]}")
case ${1:--h} in -h|--help) sed -n '2,4s/^# //p' "${BASH_SOURCE[0]}"; exit 0 ;; esac
bscope=$1
samples=${2:-$scripts/../resources/samples}
work=$(mktemp -d)
name=samples-$$

clean_up() {
  jobs -p | xargs -r kill 2>/dev/null || true
  wait
  "$scripts/kafka.sh" stop --name "$name" >&2
  rm -rf "$work"
}
trap clean_up EXIT

broker=$("$scripts/kafka.sh" start --name "$name" --port 0 --timeout 200 --registry --set offsets.topic.num.partitions=1)
bootstrap=$(sed -n 's/^bootstrap=//p' <<<"$broker")
data=$(sed -n 's/^data=//p' <<<"$broker")

create_topic() { # NAME PARTITIONS
  "$bscope" -b "$bootstrap" send CreateTopics --yes >/dev/null \
    --body "{\"topics\":[{\"name\":\"$1\",\"numPartitions\":$2,\"replicationFactor\":1}],\"timeoutMs\":30000}"
}

produce() { # TOPIC COUNT [kcat options]
  seq "$2" | sed 's/.*/customer-&:{"order":&,"status":"paid"}/' | kcat -b "$bootstrap" -P -K: -t "$1" "${@:3}"
}

# Starts a consumer in the background; $! is its process id.
consume() { # GROUP TOPIC SESSION_MS ASSIGNOR [kcat options]
  kcat -b "$bootstrap" -G "$1" -q -X "session.timeout.ms=$3" -X "partition.assignment.strategy=$4" \
    -X heartbeat.interval.ms=1000 -X auto.commit.interval.ms=1000 "${@:5}" "$2" >/dev/null 2>&1 &
}

# Group "fulfilment": six consumers with one client id are restarted one by one.
# Group "payments": a fourth consumer joins, then one is killed.
record_groups() {
  local restarted=() payments=() i producer watch
  while :; do produce orders 60; produce payments 30; sleep 0.7; done &
  producer=$!
  for i in 0 1 2 3 4 5; do consume fulfilment orders 10000 range; restarted[i]=$!; done
  for i in 0 1 2; do consume payments payments 30000 cooperative-sticky -X client.id=web; payments[i]=$!; done
  sleep 10
  # Only the records of the first generation have the session timeouts, without which a departure has no cause.
  "$bscope" -b "$bootstrap" --record "$work/rolling-restart.bsrec" groups watch --since 1m --for 105s >/dev/null &
  watch=$!
  sleep 12
  consume payments payments 30000 cooperative-sticky -X client.id=web
  payments[3]=$!
  for i in 0 1 2 3 4 5; do
    kill "${restarted[i]}"
    sleep 4
    consume fulfilment orders 10000 range
    restarted[i]=$!
    sleep 9
    [ "$i" != 1 ] || kill -KILL "${payments[1]}"
  done
  wait "$watch"
  kill "$producer" "${restarted[@]}" "${payments[0]}" "${payments[@]:2}"
  wait
}

# A producer, a batch that is too large for its topic, and a consumer that joins, commits and leaves.
capture_clients() {
  local capture consumer
  dumpcap -q -P -i lo -f "tcp port ${bootstrap##*:}" -w "$work/client-capture.pcap" &
  capture=$!
  until [ -s "$work/client-capture.pcap" ]; do kill -0 "$capture"; sleep 0.1; done
  produce invoices 12 -X client.id=invoice-writer -z zstd -H source=shop
  head -c 3000 /dev/zero | tr '\0' x | kcat -b "$bootstrap" -P -t invoices -X client.id=invoice-writer 2>/dev/null || true
  consume billing invoices 10000 range -X client.id=billing -X auto.offset.reset=earliest
  consumer=$!
  sleep 8
  kill "$consumer"
  wait "$consumer" || true
  sleep 1
  kill "$capture"
  wait
}

# Group "shipping": one of three consumers blocks on its output for longer than max.poll.interval.ms; later another is closed.
record_logs() {
  local member=(kcat -b "$bootstrap" -G shipping -q -u -X session.timeout.ms=10000 -X max.poll.interval.ms=20000) others=() name
  create_topic parcels 6
  for name in packer-1 packer-2; do
    "${member[@]}" -X "client.id=$name" parcels >/dev/null 2>&1 &
    others+=($!)
    sleep 12
  done
  timeout 75 "${member[@]}" -X client.id=label-printer -d cgrp -E parcels 2>"$work/consumer.log" | { sleep 50; cat >/dev/null; } &
  sleep 15
  produce parcels 20000
  sleep 50
  kill "${others[1]}"
  sleep 7
  grep -F 'shipping' "$(sed -n 's/^log=//p' <<<"$broker")" >"$samples/broker.log"
  grep -Ev 'COMMIT|OFFSET|DUMP|CGRPOP|Heartbeat for' "$work/consumer.log" >"$samples/consumer.log"
  kill "${others[0]}"
  wait
}

create_topic orders 24
create_topic payments 8
"$bscope" -b "$bootstrap" send CreateTopics --yes >/dev/null --body '{"timeoutMs":30000,"topics":[{"name":"invoices",
  "numPartitions":2,"replicationFactor":1,"configs":[{"name":"max.message.bytes","value":"2000"}]}]}'
record_groups
capture_clients
mkdir -p "$samples/__consumer_offsets-0"
install -m 644 "$work/rolling-restart.bsrec" "$work/client-capture.pcap" "$samples"
install -m 644 "$data/__consumer_offsets-0/00000000000000000000.log" "$samples/__consumer_offsets-0"
record_logs
create_topic shop-orders 1
create_topic _schemas 1
"$("$scripts/kafka.sh" serializers)" "$scripts/samples/avro_orders.py" write "$bootstrap" "$(sed -n 's/^registry=//p' <<<"$broker")" shop-orders 60
for partition in shop-orders-0 _schemas-0; do
  install -D -m 644 -t "$samples/$partition" "$data/$partition/00000000000000000000.log"
done
"$scripts/samples/record_workload.sh" "$bscope" "$samples"
echo "The samples are in $samples."
