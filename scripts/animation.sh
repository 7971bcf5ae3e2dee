#!/usr/bin/env bash
# Records docs/pictures/overview.gif from the real window on a new Kafka: a field and its bytes, two deployments of
# a group, and the faulty client behind the proxy.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

readonly width=1200 height=700 max_bytes=1000000 output=docs/pictures/overview.gif
# Places in a window of that size.
readonly tree_button=(957 152) host_row=(900 310) port_row=(900 334) cluster_id_row=(900 382) empty_corner=(40 640)
readonly latest_event_row=(470 512) traffic_icon=(38 196) proxy_start=(853 86) malformed_row=(800 231)
# Both deployments of the workload happen during these frames.
readonly timeline_frames=28 timeline_interval_seconds=4.7 timeline_centiseconds=25
readonly field_centiseconds=150 result_centiseconds=350

scripts/install.sh display
work=$(mktemp -d)
frames=() run_pid=''
exec 3< <(exec Xvfb -displayfd 1 -screen 0 "${width}x${height}x24" 2>/dev/null)
display_pid=$!
# Without its display the window ends, and run.sh then stops its Kafka.
trap 'kill "$display_pid"; wait $run_pid || true; rm -rf "$work"' EXIT
read -r display <&3
export DISPLAY=:$display

input() {
  xdotool "$@"
  sleep 1
}

open_by_name() {
  input key ctrl+k
  input type "$1"
  input key Return
}

# add_frame CENTISECONDS
add_frame() {
  local file=$work/${#frames[@]}.png
  import -window root "$file"
  frames+=(-delay "$1" "$file")
}

# click X Y
click() {
  input mousemove "$@" click 1 mousemove "${empty_corner[@]}"
}

show_field() {
  click "$@"
  add_frame $field_centiseconds
}

# run_faulty_client [OPTION...]: each port on which the window listens is its proxy's.
run_faulty_client() {
  local proxy
  proxy=$(ss -Hltnp | awk -v owner="pid=$(xdotool getwindowpid "$window")," 'index($0, owner) { address = $4 } END { print address }')
  scripts/samples/faulty_client.py "${proxy:?the proxy has not started}" "$@" || true
  sleep 2
}

env -u WAYLAND_DISPLAY XDG_CONFIG_HOME="$work" XDG_DATA_HOME="$work" BROKERSCOPE_KAFKA_STATE="$work/kafka" scripts/run.sh &
run_pid=$!
until window=$(xdotool search --onlyvisible --name Brokerscope); do
  kill -0 "$run_pid"
  sleep 1
done
input windowmove "$window" 0 0 windowsize "$window" $width $height windowfocus "$window"

open_by_name Metadata
add_frame $field_centiseconds
input key ctrl+Return
input mousemove "${tree_button[@]}" click 1
show_field "${host_row[@]}"
show_field "${port_row[@]}"
show_field "${cluster_id_row[@]}"

open_by_name enricher
for ((frame = 0; frame < timeline_frames; frame++)); do
  add_frame $timeline_centiseconds
  sleep $timeline_interval_seconds
done
click "${latest_event_row[@]}"
add_frame $result_centiseconds

click "${traffic_icon[@]}"
click "${proxy_start[@]}"
run_faulty_client
click "${malformed_row[@]}"
add_frame $result_centiseconds
run_faulty_client --fix length
add_frame $field_centiseconds
run_faulty_client --fix length checksum
add_frame $result_centiseconds

convert -loop 0 "${frames[@]}" +dither -colors 255 +map -layers Optimize "$work/overview.gif"
size=$(wc -c <"$work/overview.gif")
[ "$size" -lt $max_bytes ] || { echo "animation.sh: The animation has $size bytes, and may have $max_bytes." >&2; exit 1; }
cp "$work/overview.gif" $output
echo "animation.sh: $output has $size bytes" >&2
