#!/usr/bin/env bash
# Runs real Kafka brokers on this machine, for trying things out and for the tests.
# Messages go to stderr; stdout carries only key=value lines, for scripts to read.
set -euo pipefail

usage() {
  cat <<'TEXT'
Usage: scripts/kafka.sh COMMAND [options]

  start    starts a broker and waits until it answers; does nothing when it runs already
  stop     stops a broker that this script started and removes its data
  status   prints what runs: one broker with --port or --name, else all
  seed     creates topics, records and consumer groups to look at
  workload runs a producer and groups that rebalance or are stuck, until stdin ends (docs/development/building.md)
  peer     runs the Java client program that obeys JSON lines (tests/kafka/peers/README.md)
  members  runs one of the programs with members of groups (tests/kafka/members/README.md)
  write-state  lets a new broker write state of every kind into its internal topics (tests/kafka/state/README.md)
  jars     downloads the Kafka jars when missing and prints their folder
  serializers  installs Python's Avro, Protobuf and Kafka libraries when missing, and prints their interpreter
  keylog-agent  downloads a Java agent that writes TLS key logs when missing, and prints its jar

Options
  --version V      a Kafka release of schemas/releases.txt (default: the newest); others may work
  --port N         port of the broker listener (default 9092); 0 takes a free one
  --name NAME      name to find this broker by later; start resumes it with its port and data if it was killed
  --brokers N      start: a cluster of N nodes, each a broker and a controller, on every second port from --port.
                   NAME stands for all of them, NAME-2 for node 2; start --name NAME-2 restarts a node that was killed
  --set KEY=VALUE  one more line for server.properties (may repeat)
  --groups-fast    start: heartbeats of 0.1 s and sessions of 1.5 s for groups, one partition for internal topics
  --state-fast     start: what write-state wants: an authorizer; offsets, transactions and compaction that are looked at often
  --secure         start: more listeners with TLS and SASL, ACLs, a token endpoint and a KDC; prints clients=, a folder of
                   client files (docs/reference/configuration.md); Kafka 4 only
  --registry       start: also an Apicurio schema registry, in memory, which ends with the broker; prints registry=
  --feature F=N    feature level to format the storage with (may repeat)
  --timeout N      seconds to wait for the broker (default 60)
  --compact        write-state: the internal topics are compacted, too
  --large          seed: also 2,000 topics and 50 groups with long names, and a topic of 200,000 records;
                   workload: also two groups on 96 partitions
  --keep-data      stop: keeps data and settings, the next start on this port takes them up again
  --all            stop: every broker that this script started
  --bootstrap H:P  seed, peer, members: the broker to use instead of one on this machine
  --client C       members: java (default), librdkafka (the newest) or librdkafka-debian (Debian's)

start and status print bootstrap=, controller=, version=, name=, pid=, log= and data= lines; starting a cluster
prints bootstrap=, name= and nodes=.
BROKERSCOPE_KAFKA_JAVA_OPTIONS has more options for the JVMs of brokers and clients.
Jars and librdkafka are kept in $XDG_CACHE_HOME/brokerscope (~/.cache/brokerscope), brokers in
$BROKERSCOPE_KAFKA_STATE or else $XDG_STATE_HOME/brokerscope/kafka (~/.local/state/brokerscope/kafka).
TEXT
}

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
readonly root
# shellcheck source=scripts/setup/releases.sh
source "$root/scripts/setup/releases.sh"
readonly cache=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope
readonly state=${BROKERSCOPE_KAFKA_STATE:-${XDG_STATE_HOME:-$HOME/.local/state}/brokerscope/kafka}
readonly peer_sources=$root/tests/kafka/peers/src
readonly state_sources=$root/tests/kafka/state/src
readonly secure_setup=$root/scripts/secure_kafka
readonly members_folder=$root/tests/kafka/members
# The peer needs the share consumer, which the older client lacks; the newer client speaks to both brokers.
readonly peer_version=$newest_release
readonly librdkafka_version=2.16.2 min_java_version=25
readonly apicurio=apicurio-registry-app apicurio_version=2.3.1.Final
# shellcheck disable=SC2206  # several words, or none
readonly quick_java=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto ${BROKERSCOPE_KAFKA_JAVA_OPTIONS:-})

version=$newest_release port='' name='' timeout=60 brokers=1 keep_data=0 all=0 bootstrap='' groups_fast=0 state_fast=0 secure=0 registry=0 compact=() client=java
settings=() features=() large=() voters='' cluster_id='' client_java=(-Xmx256m)

say() { echo "kafka.sh: $*" >&2; }
fail() { say "$*"; exit 1; }
wrong_usage() { say "$*"; say "see scripts/kafka.sh --help"; exit 2; }

# --- options ---------------------------------------------------------------------------------------------------------

parse_options() {
  while [ $# -gt 0 ]; do
    case $1 in
      --version|--port|--name|--brokers|--set|--feature|--timeout|--bootstrap|--client)
        [ $# -ge 2 ] || wrong_usage "$1 needs a value."
        take_option "$1" "$2"
        shift 2 ;;
      --keep-data) keep_data=1; shift ;;
      --groups-fast) groups_fast=1; shift ;;
      --secure) secure=1; shift ;;
      --registry) registry=1; shift ;;
      --state-fast) state_fast=1; shift ;;
      --compact) compact=(--compact); shift ;;
      --large) large=(--large); shift ;;
      --all) all=1; shift ;;
      -h|--help) usage; exit 0 ;;
      *) wrong_usage "Unknown option $1." ;;
    esac
  done
}

take_option() {
  case $1 in
    --version) [[ $2 =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || wrong_usage "--version wants a release such as $newest_release, not '$2'."
      version=$2 ;;
    --port) [[ $2 =~ ^[0-9]{1,5}$ ]] && [ "$2" -le 65534 ] || wrong_usage "--port wants a number from 0 to 65534, not '$2'."
      port=$2 ;;
    --name) [[ $2 =~ ^[A-Za-z0-9._-]+$ ]] || wrong_usage "--name wants letters, digits, dots, dashes and underscores, not '$2'."
      name=$2 ;;
    --brokers) [[ $2 =~ ^[1-9]$ ]] || wrong_usage "--brokers wants a number from 1 to 9, not '$2'."
      brokers=$2 ;;
    --set) [[ $2 == *=* ]] || wrong_usage "--set wants KEY=VALUE, not '$2'."
      settings+=("$2") ;;
    --feature) [[ $2 =~ ^[a-z.]+=[0-9]+$ ]] || wrong_usage "--feature wants NAME=LEVEL, not '$2'."
      features+=(--feature "$2") ;;
    --timeout) [[ $2 =~ ^[1-9][0-9]*$ ]] || wrong_usage "--timeout wants a number of seconds, not '$2'."
      timeout=$2 ;;
    --bootstrap) bootstrap=$2 ;;
    --client) [[ $2 =~ ^(java|librdkafka|librdkafka-debian)$ ]] || wrong_usage "--client wants java, librdkafka or librdkafka-debian, not '$2'."
      client=$2 ;;
  esac
}

# --- Java and jars ---------------------------------------------------------------------------------------------------

require_java() {
  command -v java >/dev/null || fail "Java is missing: install JDK $min_java_version or newer."
  local major
  major=$(java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.specification.version = //p')
  [ "${major%%.*}" -ge $min_java_version ] 2>/dev/null ||
    fail "Java ${major:-of unknown version} is too old: install JDK $min_java_version or newer."
}

# A Maven project that depends on what a function, given the release, prints.
pom() {
  cat <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>brokerscope</groupId><artifactId>jars</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
$("$1" "$2")
  </dependencies>
</project>
XML
}

kafka_dependencies() {
  cat <<XML
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$1</version>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>$1</version>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
XML
}

# Only what goes on top of Kafka's own jars. RocksDB (70 MB) is not needed: the members keep their state in memory.
streams_dependencies() {
  cat <<XML
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>$1</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
XML
}

keylog_dependencies() {
  cat <<XML
    <dependency><groupId>name.neykov</groupId><artifactId>extract-tls-secrets</artifactId><version>$1</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
XML
}

# Runs the rest of its arguments while holding a lock, where the system has flock.
with_lock() {
  local file=$1
  shift
  mkdir -p "$(dirname "$file")"
  if command -v flock >/dev/null; then
    ( flock -w 600 9 || fail "Another kafka.sh holds $file for too long."; "$@" ) 9>"$file"
  else
    "$@"
  fi
}

# The folder of the jars that are called "kafka" or "streams", of that release.
jars_folder() {
  case $1 in
    kafka) echo "$cache/kafka-$2" ;;
    *) echo "$cache/kafka-$1-$2" ;;
  esac
}

ensure_jars() {
  local folder
  folder=$(jars_folder "$1" "$2")
  [ -d "$folder" ] || with_lock "$folder.lock" download_jars "$1" "$2" "$folder"
}

download_jars() {
  local folder=$3 work=$3.partial
  [ ! -d "$folder" ] || return 0
  command -v mvn >/dev/null || fail "Maven is missing, it downloads Kafka: install Maven 3.10 or newer."
  say "downloading the jars of $(basename "$folder") (up to 55 MB, once)"
  rm -rf "$work"
  mkdir -p "$work"
  pom "$1_dependencies" "$2" >"$work/pom.xml"
  if ! mvn -q -B -f "$work/pom.xml" dependency:copy-dependencies -DoutputDirectory="$work/libs" \
      >"$folder.download.log" 2>&1; then
    rm -rf "$work"
    fail "$(basename "$folder") could not be downloaded: check the network and the release number; Maven's words are in $folder.download.log."
  fi
  # Renaming is the last step, so that a folder with the final name is always complete.
  mv "$work/libs" "$folder"
  rm -rf "$work"
}

# --- brokers that were started: a folder each, named after the port of the broker listener -----------------------------

fact() { sed -n "s/^$2=//p" "$1/facts" 2>/dev/null | tail -n 1; }

is_running() {
  local pid
  pid=$(cat "$1/pid" 2>/dev/null) || return 1
  kill -0 "$pid" 2>/dev/null || return 1
  # A number may have been given to another process since: ours has our settings file in its command line.
  if [ -r "/proc/$pid/cmdline" ]; then
    tr '\0' ' ' <"/proc/$pid/cmdline" | grep -qF "$1/server.properties"
  else
    ps -p "$pid" -o args= | grep -qF "$1/server.properties"
  fi
}

# The folder that --name or --port means, if there is one.
find_instance() {
  local folder
  for folder in "$state"/[0-9]*; do
    [ -d "$folder" ] || continue
    if [ -n "$name" ] && [ "$(fact "$folder" name)" = "$name" ]; then echo "$folder"; return; fi
    if [ -z "$name" ] && [ "$(basename "$folder")" = "${port:-9092}" ]; then echo "$folder"; return; fi
  done
}

# The folders of the nodes of a cluster, one per line; none where the name is empty.
cluster_nodes() {
  local folder
  for folder in "$state"/[0-9]*; do
    [ -z "$1" ] || [ "$(fact "$folder" cluster)" != "$1" ] || echo "$folder"
  done
}

# What --name and --port ask for, in words.
place() { if [ -n "$name" ]; then echo "runs under the name $name"; else echo "runs on port ${port:-9092}"; fi; }

print_facts() {
  cat "$1/facts"
  echo "pid=$(cat "$1/pid")"
}

# --- ports -----------------------------------------------------------------------------------------------------------

is_free() {
  [ ! -d "$state/$1" ] && ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

# Below the range that systems hand out to outgoing connections, so that nothing else takes it meanwhile.
free_port() {
  local candidate
  for _ in $(seq 200); do
    candidate=$((20000 + (RANDOM % 5000) * 2))
    if is_free "$candidate" && is_free $((candidate + 1)); then echo "$candidate"; return; fi
  done
  fail "No free port was found between 20000 and 30000."
}

controller_port_for() {
  if is_free $(($1 + 1)); then echo $(($1 + 1)); else free_port; fi
}

# --- start -----------------------------------------------------------------------------------------------------------

# Says what a start has to do, as "wait FOLDER" (it runs or is starting), "resume FOLDER" (data was kept) or
# "create FOLDER" (ports are chosen and written to the facts of a new one). Called under the lock.
reserve() {
  local chosen=${port:-9092} controller folder
  remove_leftovers
  folder=$(find_instance)
  if [ -n "$folder" ]; then
    if [ -e "$folder/kept" ] || ! { is_running "$folder" || is_starting "$folder"; }; then
      rm -f "$folder/kept"
      echo $$ >"$folder/starting"
      echo "resume $folder"
    else
      echo "wait $folder"
    fi
    return
  fi
  if [ "$chosen" = 0 ]; then
    chosen=$(free_port)
  elif [ -d "$state/$chosen" ] && ! is_running "$state/$chosen"; then
    fail "Port $chosen belongs to the stopped broker $(fact "$state/$chosen" name): start it, or remove it with stop --port $chosen."
  elif ! is_free "$chosen"; then
    fail "Port $chosen is in use (scripts/kafka.sh status lists our brokers): choose another with --port, or --port 0 for a free one."
  fi
  controller=$(controller_port_for "$chosen")
  folder=$state/$chosen
  mkdir -p "$folder"
  echo $$ >"$folder/starting"
  cat >"$folder/facts" <<FACTS
bootstrap=127.0.0.1:$chosen
controller=127.0.0.1:$controller
version=$version
name=${name:-port-$chosen}
log=$folder/server.log
data=$folder/data
FACTS
  echo "create $folder"
}

is_starting() { [ -e "$1/starting" ] && kill -0 "$(cat "$1/starting")" 2>/dev/null; }

has_running_peer() {
  local node
  while read -r node; do
    ! is_running "$node" || return 0
  done < <(cluster_nodes "$(fact "$1" cluster)")
  return 1
}

# A broker that was given a name and had started can be resumed by that name, however it ended.
is_resumable() { [ -e "$1/kept" ] || { [ ! -e "$1/starting" ] && [ -e "$1/pid" ] && [[ $(fact "$1" name) != port-* ]]; }; }

# Folders of other brokers that ended without us, and of starts that were interrupted. A cluster's stay while one node runs.
remove_leftovers() {
  local folder
  for folder in "$state"/[0-9]*; do
    if [ -d "$folder" ] && ! is_resumable "$folder" && ! is_running "$folder" && ! is_starting "$folder" &&
      ! has_running_peer "$folder"; then
      rm -rf "$folder"
    fi
  done
}

rebalance_protocols() {
  case $1 in
    3.*) echo classic,consumer ;;
    4.0.*) echo classic,consumer,share ;;
    *) echo classic,consumer,share,streams ;;
  esac
}

write_settings() {
  local folder=$1 broker controller line
  broker=$(fact "$folder" bootstrap)
  controller=$(fact "$folder" controller)
  cat >"$folder/server.properties" <<PROPERTIES
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://$broker,CONTROLLER://$controller
advertised.listeners=PLAINTEXT://$broker
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=PLAINTEXT
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers=$controller
log.dirs=$folder/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
group.coordinator.rebalance.protocols=$(rebalance_protocols "$version")
group.initial.rebalance.delay.ms=0
group.min.session.timeout.ms=1000
PROPERTIES
  [ -z "$voters" ] || cluster_settings "$folder"
  [ $groups_fast = 0 ] || fast_groups >>"$folder/server.properties"
  [ $state_fast = 0 ] || fast_state >>"$folder/server.properties"
  for line in ${settings[@]+"${settings[@]}"}; do
    echo "$line" >>"$folder/server.properties"
  done
}

# Internal topics survive the loss of one node.
cluster_settings() {
  local replicas=$((brokers < 3 ? brokers : 3)) own
  own=$(grep -v '^controller.quorum.bootstrap.servers=' "$1/server.properties")
  cat >"$1/server.properties" <<PROPERTIES
$own
node.id=$(fact "$1" node)
controller.quorum.voters=$voters
default.replication.factor=$replicas
offsets.topic.replication.factor=$replicas
transaction.state.log.replication.factor=$replicas
share.coordinator.state.topic.replication.factor=$replicas
PROPERTIES
}

# A member that is killed is noticed after 1.5 s: long enough that a busy machine does not lose living ones.
fast_groups() {
  local kind
  for kind in consumer share streams; do
    cat <<PROPERTIES
group.$kind.min.session.timeout.ms=1000
group.$kind.session.timeout.ms=1500
group.$kind.min.heartbeat.interval.ms=50
group.$kind.heartbeat.interval.ms=100
group.$kind.assignment.interval.ms=0
PROPERTIES
  done
  cat <<PROPERTIES
group.streams.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
share.coordinator.state.topic.num.partitions=1
PROPERTIES
}

# Old brokers ignore what they do not know. Sessions are long even with --groups-fast: a group without offsets is deleted
# within a second of losing its last member, which is fatal for a Streams member that was only slow.
fast_state() {
  cat <<PROPERTIES
group.consumer.session.timeout.ms=45000
group.share.session.timeout.ms=45000
group.streams.session.timeout.ms=45000
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
metadata.log.max.record.bytes.between.snapshots=4000
offsets.topic.num.partitions=3
transaction.state.log.num.partitions=1
share.coordinator.state.topic.num.partitions=1
offsets.retention.check.interval.ms=1000
transaction.abort.timed.out.transaction.cleanup.interval.ms=200
share.coordinator.snapshot.update.records.per.snapshot=3
share.coordinator.state.topic.prune.interval.ms=1000
log.cleaner.backoff.ms=100
log.cleaner.dedupe.buffer.size=4194304
PROPERTIES
}

new_cluster_id() {
  head -c 16 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=\n' | sed 's/^-/A/'
}

format_storage() {
  local folder=$1 quorum=(--standalone)
  [ -z "$voters" ] || quorum=()
  java "${quick_java[@]}" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$(jars_folder kafka "$version")/*" \
    kafka.tools.StorageTool format ${quorum[@]+"${quorum[@]}"} --ignore-formatted -t "${cluster_id:-$(new_cluster_id)}" \
    -c "$folder/server.properties" ${features[@]+"${features[@]}"} >"$folder/format.log" 2>&1 ||
    fail_start "$folder" "The storage could not be formatted: $(first_reason "$folder/format.log")"
}

launch() {
  local folder=$1 detach=nohup
  ! command -v setsid >/dev/null || detach=setsid
  rm -f "$folder/server.log"
  # Unquoted JVM options would break at blanks in the folder's name.
  local options=()
  [ ! -d "$folder/secure" ] || options=("@$folder/secure/java-options")
  # shellcheck disable=SC2086  # several words, or none
  $detach java -Xmx512m -XX:+UseSerialGC ${BROKERSCOPE_KAFKA_JAVA_OPTIONS:-} ${options[@]+"${options[@]}"} \
    -Dorg.slf4j.simpleLogger.showDateTime=true \
    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSS" \
    -cp "$(jars_folder kafka "$version")/*" kafka.Kafka "$folder/server.properties" \
    >"$folder/server.log" 2>&1 </dev/null 9>&- &
  echo $! >"$folder/pid"
  # The token endpoint and the KDC end with the broker.
  if [ -d "$folder/secure" ]; then
    $detach python3 "$secure_setup/services.py" "$folder/secure" $! >"$folder/secure/services.log" 2>&1 </dev/null 9>&- &
  fi
}

# The line of a log that most likely says why; Java's stack traces come after it.
first_reason() {
  grep -m 1 -E 'BindException|Address already in use|(Config|Kafka|IllegalArgument|InconsistentClusterId)[A-Za-z]*Exception' "$1" ||
    grep -m 1 -E 'ERROR|FATAL' "$1" || tail -n 1 "$1"
}

# Ends a start that went wrong; the log outlives the folder.
fail_start() {
  local folder=$1
  shift
  cp "$folder/server.log" "$state/last-failure.log" 2>/dev/null ||
    cp "$folder/format.log" "$state/last-failure.log" 2>/dev/null || true
  keep_data=0
  end_process "$folder"
  rm -rf "$folder"
  fail "$* (log: $state/last-failure.log)"
}

wait_until_ready() {
  local folder=$1 deadline=$((SECONDS + timeout)) address
  address=$(fact "$folder" bootstrap)
  while [ $SECONDS -lt $deadline ]; do
    [ -d "$folder" ] || fail "Kafka did not start (log: $state/last-failure.log)."
    if grep -q 'Kafka Server started' "$folder/server.log" 2>/dev/null &&
      (exec 3<>"/dev/tcp/${address%:*}/${address#*:}") 2>/dev/null; then
      return
    fi
    if [ -e "$folder/pid" ] && ! is_running "$folder"; then
      # Between fork and exec the process does not carry its command line yet.
      sleep 0.3
      is_running "$folder" || fail_start "$folder" "Kafka ended while starting: $(first_reason "$folder/server.log")"
    fi
    sleep 0.1
  done
  fail_start "$folder" "Kafka was not ready after $timeout seconds."
}

start() {
  local task folder began=$SECONDS
  require_java
  ensure_jars kafka "$version"
  mkdir -p "$state"
  [ "$brokers" = 1 ] || { start_cluster; return; }
  read -r task folder <<<"$(with_lock "$state/lock" reserve)"
  case $task in
    create) create "$folder" ;;
    resume) resume "$folder" ;;
    wait) wait_for_other "$folder" ;;
    *) exit 1 ;;
  esac
  rm -f "$folder/starting"
  say "Kafka $version runs on $(fact "$folder" bootstrap), ready after $((SECONDS - began)) s"
  print_facts "$folder"
  [ $registry = 0 ] || start_registry "$folder"
}

download_registry() {
  [ ! -d "$1" ] || return 0
  say "downloading Apicurio Registry $apicurio_version (101 MB, once)"
  rm -rf "$1.partial"
  mkdir -p "$1.partial"
  (cd "$1.partial" && mvn -q -B dependency:copy -DoutputDirectory=. "-Dartifact=io.apicurio:$apicurio:$apicurio_version:tar.gz:all" &&
    tar xzf ./*.tar.gz && rm ./*.tar.gz) >"$1.download.log" 2>&1 || fail "Apicurio could not be downloaded: see $1.download.log."
  mv "$1.partial" "$1"
}

start_registry() {
  local jars=$cache/apicurio-$apicurio_version log=$1/registry.log deadline url='' detach=nohup
  ! command -v setsid >/dev/null || detach=setsid
  with_lock "$jars.lock" download_registry "$jars"
  if ! [ "$log" -nt "$1/pid" ]; then
    : >"$log"
    # shellcheck disable=SC2016  # the inner shell expands them
    $detach bash -c '"$@" & while kill -0 "$0" && kill -0 $!; do sleep 0.5; done; kill -s KILL $!' "$(cat "$1/pid")" \
      java "${quick_java[@]}" -Xmx400m -Dquarkus.http.host=127.0.0.1 -Dquarkus.http.port=0 \
      -jar "$jars/$apicurio-$apicurio_version-runner.jar" >"$log" 2>&1 </dev/null 9>&- &
  fi
  deadline=$((SECONDS + timeout))
  until url=$(grep -m 1 -o 'Listening on: http://127.0.0.1:[0-9]*' "$log"); do
    [ $SECONDS -lt $deadline ] || fail "The registry was not ready after $timeout seconds: see $log."
    sleep 0.1
  done
  echo "registry=${url#*: }/apis/ccompat/v6"
}

# No node is ready before a majority runs: all are launched before the first is waited for.
start_cluster() {
  local cluster=${name:-cluster} first=${port:-9092} began=$SECONDS node task folder folders=() created=() servers='' names=''
  [ $secure = 0 ] || wrong_usage "--secure starts one broker: leave out --brokers."
  for node in $(seq "$brokers"); do
    name=$cluster-$node port=$((first == 0 ? 0 : first + 2 * (node - 1)))
    read -r task folder <<<"$(with_lock "$state/lock" reserve)"
    case $task in
      create) printf 'cluster=%s\nnode=%s\n' "$cluster" "$node" >>"$folder/facts"; created+=("$folder") ;;
      resume) launch "$folder" ;;
      wait) ;;
      *) exit 1 ;;
    esac
    folders+=("$folder")
    voters+=${voters:+,}$node@$(fact "$folder" controller) servers+=${servers:+,}$(fact "$folder" bootstrap) names+=${names:+,}$name
  done
  cluster_id=$(new_cluster_id)
  for folder in ${created[@]+"${created[@]}"}; do
    write_settings "$folder"
    format_storage "$folder"
    launch "$folder"
  done
  for folder in "${folders[@]}"; do
    wait_until_ready "$folder"
    rm -f "$folder/starting"
  done
  say "Kafka $version runs on $servers, ready after $((SECONDS - began)) s"
  printf 'bootstrap=%s\nname=%s\nnodes=%s\n' "$servers" "$cluster" "$names"
  [ $registry = 0 ] || start_registry "${folders[0]}"
}

add_security() {
  local users user
  users=$(python3 "$secure_setup/prepare.py" "$1" 2>"$1/format.log") ||
    fail_start "$1" "The secure listeners could not be prepared (scripts/install.sh secure installs the tools): $(tail -n 1 "$1/format.log")"
  for user in $users; do features+=(--add-scram "$user"); done
}

add_acls() {
  java "${quick_java[@]}" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$(jars_folder kafka "$version")/*" \
    org.apache.kafka.tools.AclCommand --bootstrap-server "$(fact "$1" bootstrap)" --add --allow-principal User:bob \
    --operation Read --topic orders --group bob- --resource-pattern-type prefixed >"$1/format.log" 2>&1 ||
    fail_start "$1" "The ACLs could not be added: $(first_reason "$1/format.log")"
}

create() {
  write_settings "$1"
  [ $secure = 0 ] || add_security "$1"
  format_storage "$1"
  launch "$1"
  wait_until_ready "$1"
  [ $secure = 0 ] || add_acls "$1"
}

resume() {
  local setting
  for setting in ${settings[@]+"${settings[@]}"}; do
    [ "$(grep "^${setting%%=*}=" "$1/server.properties" | tail -n 1)" = "$setting" ] || echo "$setting" >>"$1/server.properties"
  done
  version=$(fact "$1" version)
  ensure_jars kafka "$version"
  launch "$1"
  wait_until_ready "$1"
}

wait_for_other() {
  local running
  running=$(fact "$1" version)
  [ "$running" = "$version" ] ||
    fail "Kafka $running runs there already: stop it first (scripts/kafka.sh stop --port $(basename "$1"))."
  wait_until_ready "$1"
}

# --- stop and status -------------------------------------------------------------------------------------------------

# A broker whose data is kept gets the time to close its logs; another is ended at once.
end_process() {
  local folder=$1 signal=KILL pid deadline=$((SECONDS + 30))
  is_running "$folder" || return 0
  pid=$(cat "$folder/pid")
  [ $keep_data = 0 ] || signal=TERM
  kill -s $signal "$pid" 2>/dev/null || true
  while is_running "$folder"; do
    [ $SECONDS -lt $deadline ] || kill -s KILL "$pid" 2>/dev/null || true
    sleep 0.05
  done
}

stop_instance() {
  local folder=$1 label
  label="Kafka $(fact "$folder" version) on $(fact "$folder" bootstrap)"
  end_process "$folder"
  if [ $keep_data = 1 ]; then
    rm -f "$folder/pid"
    : >"$folder/kept"
  else
    mv -f "$folder/server.log" "$state/last-$(fact "$folder" name).log" 2>/dev/null || true
    rm -rf "$folder"
  fi
  say "stopped $label"
}

stop() {
  local folder folders
  if [ $all = 1 ]; then
    for folder in "$state"/[0-9]*; do
      [ ! -d "$folder" ] || stop_instance "$folder"
    done
    return
  fi
  folders=$(find_instance; cluster_nodes "$name")
  [ -n "$folders" ] || { say "nothing to stop: no Kafka of ours $(place)"; return; }
  while read -r folder; do stop_instance "$folder"; done <<<"$folders"
}

status() {
  local folder found=0
  if [ -n "$name$port" ] && [ -z "$(cluster_nodes "$name")" ]; then
    folder=$(find_instance)
    { [ -n "$folder" ] && is_running "$folder"; } || fail "No Kafka of ours $(place)."
    print_facts "$folder"
    return
  fi
  for folder in "$state"/[0-9]*; do
    is_running "$folder" || continue
    [ -z "$name" ] || [ "$(fact "$folder" cluster)" = "$name" ] || continue
    [ $found = 0 ] || echo
    print_facts "$folder"
    found=1
  done
  [ $found = 1 ] || fail "No Kafka started by this script runs."
}

# --- peer and seed ---------------------------------------------------------------------------------------------------

sources_digest() {
  find "$@" -name '*.java' -print0 | sort -z | xargs -0 cat | cksum | cut -d ' ' -f 1
}

# compile PROGRAM CLASSES CLASSPATH SOURCES...
compile() {
  local program=$1 classes=$2 classpath=$3 work=$2.partial
  shift 3
  [ ! -d "$classes" ] || return 0
  command -v javac >/dev/null || fail "javac is missing: install JDK $min_java_version or newer."
  rm -rf "$work" "$cache/$program"-*
  mkdir -p "$work"
  find "$@" -name '*.java' -print0 | xargs -0 javac -nowarn -d "$work" -cp "$classpath" >"$cache/$program.log" 2>&1 ||
    fail "The Java sources of $program do not compile: see $cache/$program.log."
  mv "$work" "$classes"
}

find_bootstrap() {
  local folder
  [ -z "$bootstrap" ] || return 0
  folder=$({ find_instance; cluster_nodes "$name"; } | sed -n 1p)
  { [ -n "$folder" ] && is_running "$folder"; } || fail "No Kafka of ours $(place): start one first, or name a broker with --bootstrap."
  bootstrap=$(fact "$folder" bootstrap)
}

# run_java PROGRAM MAIN CLASSPATH [ARGUMENTS...]: compiles the folders in the caller's "sources" where something changed,
# and becomes that program.
run_java() {
  local program=$1 main=$2 classpath=$3 classes
  shift 3
  classes=$cache/$program-$(sources_digest "${sources[@]}")
  with_lock "$cache/$program.lock" compile "$program" "$classes" "$classpath" "${sources[@]}"
  exec java "${quick_java[@]}" "${client_java[@]}" -Dorg.slf4j.simpleLogger.defaultLogLevel=error \
    -cp "$classes:$classpath" "$main" --bootstrap "$bootstrap" "$@"
}

run_peer() {
  local sources=("$peer_sources")
  require_java
  ensure_jars kafka $peer_version
  find_bootstrap
  run_java peer org.brokerscope.peer.Main "$(jars_folder kafka $peer_version)/*" "$@" ${large[@]+"${large[@]}"}
}

run_workload() {
  local folder
  [ -z "$bootstrap" ] || wrong_usage "workload runs only on a broker that this script started: use --name or --port."
  folder=$({ find_instance; cluster_nodes "$name"; } | sed -n 1p)
  client_java=(-Xms16m -Xmx64m -XX:+ExitOnOutOfMemoryError)
  [ ${#large[@]} = 0 ] || client_java+=(-Xmx192m)
  run_peer --workload "$folder/workload.lock"
}

run_members() {
  local sources=("$peer_sources" "$members_folder/src")
  find_bootstrap
  case $client in
    java)
      require_java
      ensure_jars kafka $peer_version
      ensure_jars streams $peer_version
      run_java members org.brokerscope.members.Main \
        "$(jars_folder kafka $peer_version)/*:$(jars_folder streams $peer_version)/*" ;;
    librdkafka)
      with_lock "$cache/librdkafka.lock" ensure_python "$(librdkafka_folder)" "confluent-kafka==$librdkafka_version"
      exec "$(librdkafka_folder)/bin/python" "$members_folder/librdkafka_members.py" --bootstrap "$bootstrap" ;;
    librdkafka-debian)
      /usr/bin/python3 -c 'import confluent_kafka' 2>/dev/null ||
        fail "Debian's Python client is missing: install it (apt-get install python3-confluent-kafka)."
      exec /usr/bin/python3 "$members_folder/librdkafka_members.py" --bootstrap "$bootstrap" ;;
  esac
}

# A broker of ours: the controller's address is known then.
run_state() {
  local sources=("$state_sources") folder
  require_java
  ensure_jars kafka $peer_version
  find_bootstrap
  folder=$(find_instance)
  run_java state org.brokerscope.state.Main "$(jars_folder kafka $peer_version)/*" \
    --controller "$(fact "$folder" controller)" ${compact[@]+"${compact[@]}"}
}

librdkafka_folder() { echo "$cache/librdkafka-$librdkafka_version"; }

# ensure_python FOLDER REQUIREMENT...
ensure_python() {
  local folder=$1
  shift
  [ ! -e "$folder/complete" ] || return 0
  say "downloading $* (once)"
  rm -rf "$folder"
  # A virtual environment knows its own path: it cannot be renamed when it is complete.
  python3 -m venv "$folder" >"$folder.download.log" 2>&1 ||
    fail "Python makes no virtual environment: install its module venv (log: $folder.download.log)."
  "$folder/bin/pip" install --no-input --no-compile --only-binary :all: "$@" >>"$folder.download.log" 2>&1 ||
    fail "$1 could not be installed: check the network (log: $folder.download.log)."
  : >"$folder/complete"
}

serializers() {
  local folder=$cache/serializers-$librdkafka_version
  with_lock "$folder.lock" ensure_python "$folder" "confluent-kafka[avro,protobuf,json]==$librdkafka_version" 'avro==1.12.*' pytest
  echo "$folder/bin/python"
}

main() {
  [ $# -gt 0 ] || wrong_usage "Which command?"
  local command=$1
  shift
  case $command in
    start|stop|status|serializers) parse_options "$@"; "$command" ;;
    seed) parse_options "$@"; run_peer --seed ;;
    workload) parse_options "$@"; run_workload ;;
    peer) parse_options "$@"; run_peer ;;
    members) parse_options "$@"; run_members ;;
    write-state) parse_options "$@"; run_state ;;
    jars) parse_options "$@"; require_java; ensure_jars kafka "$version"; jars_folder kafka "$version" ;;
    keylog-agent) ensure_jars keylog 4.0.0; echo "$(jars_folder keylog 4.0.0)/extract-tls-secrets-4.0.0.jar" ;;
    -h|--help|help) usage ;;
    *) wrong_usage "Unknown command '$command'." ;;
  esac
}

main "$@"
