#!/usr/bin/env bash
# Installs the clients below build/bench and runs the scoreboards: run.sh BSCOPE SEED [scoreboard] [production] [producers]
set -euo pipefail
BSCOPE=$(realpath "$1")
cd "$(dirname "$0")/../../.."
clients=$PWD/build/bench/diagnosis-clients output=$PWD/build/bench/diagnosis-$2
command -v npm >/dev/null || { echo "kafkajs needs Node.js 26 and npm." >&2; exit 1; }
[ -x "$clients/bin/pip" ] || python3 -m venv "$clients"
"$clients/bin/pip" install --quiet --disable-pip-version-check 'confluent-kafka==2.16.*' kafka-python==3.0.13 >&2
npm install --silent --ignore-scripts --prefix "$clients" kafkajs@2.2.4 >&2
command -v go >/dev/null || { echo "The Go clients need Go 1.27." >&2; exit 1; }
mkdir -p "$clients/go"
cp -r tests/bench/diagnosis/{member.go,line_producer} "$clients/go"
(
  cd "$clients/go"
  [ -f go.mod ] || go mod init member
  go get github.com/twmb/franz-go/pkg/kgo@v1.22.6 github.com/IBM/sarama@v1.63.0 github.com/segmentio/kafka-go@v0.4.51
  go mod tidy
  go vet ./...
  go build .
  go build -o producer ./line_producer
) >&2
cp tests/bench/diagnosis/spring.xml "$clients/pom.xml"
mvn -q -B -f "$clients/pom.xml" dependency:copy-dependencies -DoutputDirectory=spring >&2
CLASSPATH="$clients:$(scripts/kafka.sh jars)/*:$clients/spring/*"
export BSCOPE CLASSPATH NODE_PATH=$clients/node_modules PYTHONPATH=$PWD/tests/support GO_MEMBER=$clients/go/member
javac -proc:none -d "$clients" tests/bench/diagnosis/*.java
seed=$2
shift 2
[ $# -gt 0 ] || set -- scoreboard production
for part in "$@"; do
  rm -rf "$output-$part"
  mkdir "$output-$part"
  "$clients/bin/python" -B "tests/bench/diagnosis/$part.py" "$output-$part" "$seed"
done
