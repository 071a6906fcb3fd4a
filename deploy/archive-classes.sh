#!/bin/bash
# Builds an archive of the classes that kv-server loads, from which the server starts faster.
#   bash archive-classes.sh /opt/kv-server.jar /opt/kv-server.jsa
# The archive fits only the java on the PATH, and the jar with its present path and modification time.
#
# Three members run on the loopback interface, in a temporary directory. They found a cluster, serve clients and take
# snapshots. Then they restart from those snapshots as a fleet with TLS, as in the chart. The script needs curl and openssl.
set -euo pipefail
usage='usage: archive-classes.sh JAR ARCHIVE [ADDRESS], where the members listen on ADDRESS with 0 to 2 in place of {}'
jar=${1:?$usage}
archive=${2:?$usage}
address=${3:-'127.0.0.1:1700{}'}
for program in java curl openssl; do
  command -v $program > /dev/null || { echo "archive-classes.sh: $program is missing; install it" >&2; exit 1; }
done
work=$(mktemp -d)
password=only-for-training
pids=()

stop() {
  for pid in ${pids[@]+"${pids[@]}"}; do kill "$pid" 2> /dev/null || true; done
  wait
  pids=()
}
trap 'stop; rm -rf "$work"' EXIT

fail() {
  tail -n 20 "$work"/*.log >&2
  echo "archive-classes.sh: $1; the last output is above" >&2
  exit 1
}

# Repeats a command until it succeeds. The limit allows for a build under an emulator.
await() {
  local deadline=$((SECONDS + 600))
  until "$@" > /dev/null 2>&1; do
    for pid in "${pids[@]}"; do kill -0 "$pid" 2> /dev/null || fail 'a member has stopped'; done
    ((SECONDS < deadline)) || fail "no success within ten minutes: $*"
    sleep 0.2
  done
}

# Without the environment, the member cannot get the settings of a real cluster.
start() {
  local ordinal=$1
  shift
  : > "$work/$ordinal.log"
  env -i "$(command -v java)" -XX:DumpLoadedClassList="$work/$scheme-$ordinal.classes" -XX:+PerfDisableSharedMem \
    -Xmx256m -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$work" -jar "$jar" --data "$work/$ordinal" \
    --port 0 --status-port 0 --snapshot-every 1KiB "$@" >> "$work/$ordinal.log" 2>&1 &
  pids+=($!)
}

get() {
  curl -q --silent --fail --max-time 60 --noproxy '*' --insecure --user "training:$password" "$1"
}

# Returns whether the member with this port for clients has answered a write and a read.
serves() {
  local requests='PING\r\nINFO\r\nSET key %01024d EX 600\r\n*2\r\n$4\r\nINCR\r\n$1\r\nn\r\nGET key\r\nQUIT\r\n'
  if [ "$scheme" = https ]; then
    printf "AUTH $password\r\n$requests" | openssl s_client -quiet -connect "127.0.0.1:$1" || true
  else
    (exec 3<> "/dev/tcp/127.0.0.1/$1" && printf "$requests" >&3 && cat <&3)
  fi | grep -c '^0\{1024\}'
}

has_snapshot() {
  get "$1/metrics" | grep '^paxos_snapshot_slot.* [1-9]'
}

use_and_stop() {
  for ordinal in 0 1 2; do
    await grep '^ready ' "$work/$ordinal.log"
    read -r port page < <(sed -n 's|^ready .* port=\([0-9]*\) status=\(.*\)/$|\1 \2|p' "$work/$ordinal.log")
    await get "$page/ready"
    await serves "$port"
    await has_snapshot "$page"
    for path in live status status.txt; do await get "$page/$path"; done
  done
  stop
}

scheme=http
members="1=${address/'{}'/0},2=${address/'{}'/1},3=${address/'{}'/2}"
for ordinal in 0 1 2; do start $ordinal --id $((ordinal + 1)) --members "$members"; done
use_and_stop

scheme=https
echo "$password" > "$work/password"
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=training -keyout "$work/tls.key" -out "$work/tls.crt" \
  -addext 'subjectAltName=IP:127.0.0.1,URI:paxos://default/1,URI:paxos://default/2,URI:paxos://default/3' \
  2> "$work/0.log" || fail 'openssl cannot create a certificate'
for ordinal in 0 1 2; do
  start $ordinal --fleet-address "$address" --fleet-self $ordinal --fleet-size 3 --password-file "$work/password" \
    --tls-cert-file "$work/tls.crt" --tls-key-file "$work/tls.key" --tls-ca-cert-file "$work/tls.crt" \
    --status-tls --set status.password-file="$work/password"
done
use_and_stop

# A static archive takes the classes of several processes, and does not need the archive of the JDK. Each list numbers
# its classes differently. The small heap selects compressed pointers, and only G1 archives the JDK's first objects too.
awk '/ source: / { next } { sub(/ id: [0-9]+$/, "") } !seen[$0]++' "$work"/*.classes > "$work/list"
# An agent or another collector in the environment would keep this JVM from starting.
env -i "$(command -v java)" -Xshare:dump -Xmx256m -XX:+UseG1GC -XX:+PerfDisableSharedMem \
  -XX:SharedClassListFile="$work/list" -XX:SharedArchiveFile="$archive" -cp "$jar" > "$work/dump.log" 2>&1 \
  || fail 'java cannot write the archive'
chmod 444 "$archive"
