#!/usr/bin/env bash
# Records the samples of the workload and of the faulty client on a new broker, for scripts/make_samples.sh.
# Usage: record_workload.sh BSCOPE DIR
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
kafka=$here/../kafka.sh
bscope=$1
samples=$2
work=$(mktemp -d)
name=workload-samples-$$
# Both deployments of the group "enricher" are over by then (DeployedGroup.java).
readonly watch_duration=155s
# The proxy begins a new run after a second without a client.
readonly run_interval_seconds=3

clean_up() {
  exec 8>&-
  wait
  "$kafka" stop --name "$name" >&2
  rm -rf "$work"
}
trap clean_up EXIT

# The broker's default minimums would refuse the workload's group configs.
bootstrap=$("$kafka" start --name "$name" --port 0 --timeout 200 --set group.consumer.min.session.timeout.ms=1000 \
  --set group.consumer.min.heartbeat.interval.ms=1000 | sed -n 's/^bootstrap=//p')
exec 8> >(exec "$kafka" workload --name "$name")
until "$bscope" -b "$bootstrap" groups list | grep enricher >/dev/null; do
  kill -0 $!
  sleep 1
done
"$bscope" -b "$bootstrap" --record "$work/deployments.bsrec" groups watch --since 1m --report --for $watch_duration >/dev/null

# The client runs three times, each time with one mistake fewer.
# shellcheck disable=SC2016  # the proxy sets the variable
"$bscope" -b "$bootstrap" --record "$work/faulty-client.bsrec" proxy --listen 0 -- bash -c '
  "$0" "$BROKERSCOPE_BOOTSTRAP"; sleep "$1"
  "$0" "$BROKERSCOPE_BOOTSTRAP" --fix length; sleep "$1"
  "$0" "$BROKERSCOPE_BOOTSTRAP" --fix length checksum' "$here/faulty_client.py" $run_interval_seconds
xz "$work/deployments.bsrec"
install -m 644 "$work/deployments.bsrec.xz" "$work/faulty-client.bsrec" "$samples"
