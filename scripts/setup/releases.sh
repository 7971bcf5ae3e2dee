# shellcheck shell=bash disable=SC2034
# The Kafka releases of schemas/releases.txt: all of them, newest first, and the two that tests start brokers of.
kafka_releases=$(awk '/^[0-9]/ { printf "%s%s", separator, $1; separator = " " }' "$(dirname "${BASH_SOURCE[0]}")/../../schemas/releases.txt")
readonly kafka_releases newest_release=${kafka_releases%% *} oldest_release=${kafka_releases##* }
