#!/usr/bin/env bash
# Installs the clients below build/bench and runs the scoreboard: run.sh BSCOPE SEED
set -euo pipefail
BSCOPE=$(realpath "$1")
cd "$(dirname "$0")/../../.."
clients=$PWD/build/bench/diagnosis-clients output=$PWD/build/bench/diagnosis-$2
command -v npm >/dev/null || { echo "kafkajs needs Node.js and npm (Debian: apt-get install npm)." >&2; exit 1; }
[ -x "$clients/bin/pip" ] || python3 -m venv "$clients"
"$clients/bin/pip" install --quiet --disable-pip-version-check 'confluent-kafka==2.16.*' kafka-python==2.2.15 >&2
npm install --silent --ignore-scripts --prefix "$clients" kafkajs@2.2.4 >&2
CLASSPATH="$clients:$(scripts/kafka.sh jars)/*"
export BSCOPE CLASSPATH NODE_PATH=$clients/node_modules PYTHONPATH=$PWD/tests/support
javac -proc:none -d "$clients" tests/bench/diagnosis/Member.java
rm -rf "$output"
mkdir "$output"
exec "$clients/bin/python" -B tests/bench/diagnosis/scoreboard.py "$output" "$2"
