# What .ci/run and .ci/deep share: they run steps, count CPU time, check that the tests cleaned up
# after themselves, and print a summary. Source it in the root of the checkout, and end with finish.
# shellcheck shell=bash

if ! command -v mvn >/dev/null; then
  echo "there is no mvn in the PATH; install Maven 3.10 or later" >&2
  exit 2
fi

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$scratch/tmp" "$scratch/jdk/bin"
log=$scratch/build.log
: >"$log"
: >"$scratch/cpu"
failures=()

# What is marked with this in its environment was started by the build. Not PAXOS_…, which
# the starter would take for a setting.
mark="MULTIPAXOS_BUILD=$(basename "$scratch")"

tree_state() {
  git status --porcelain --untracked-files=normal 2>/dev/null || true
}
tree_before=$(tree_state)

# Maven starts the JVMs of tests through this program, in the directory of their module. It notes the
# CPU time of the JVM and of the processes that the JVM has waited for. Maven points JAVA_HOME at
# this program, so the program restores that variable first.
cat >"$scratch/jdk/bin/java" <<EOF
#!/usr/bin/env bash
export JAVA_HOME=\$BUILD_JAVA_HOME
[[ -n \$JAVA_HOME ]] || unset JAVA_HOME
module=\$(pwd -P)
TIMEFORMAT="%1U %1S \${module#$(printf %q "$(pwd -P)")/}"
{ time "\${JAVA_HOME:+\$JAVA_HOME/bin/}java" "\$@" 2>&3; } 3>&2 2>>$(printf %q "$scratch/cpu")
EOF
chmod +x "$scratch/jdk/bin/java"

in_build() {
  env "$mark" BUILD_JAVA_HOME="${JAVA_HOME:-}" \
    MAVEN_OPTS="${MAVEN_OPTS:-} -Djava.io.tmpdir=$scratch/tmp -Djvm=$scratch/jdk/bin/java" "$@"
}

# Sets cpu to the seconds of CPU time that the finished commands of this script have used.
read_cpu() {
  times >"$scratch/times"
  cpu=$(awk -F '[ms ]+' 'NR == 2 { printf "%d", 60 * ($1 + $3) + $2 + $4 }' "$scratch/times")
}

# step NAME COMMAND...: shows the output and keeps it for the summary. Notes and returns a failure.
step() {
  local name=$1 status=0 started=$SECONDS cpu cpu_before
  shift
  read_cpu
  cpu_before=$cpu
  printf '\n==> %s\n' "$name" | tee -a "$log"
  in_build "$@" 2>&1 | tee -a "$log" || status=$?
  read_cpu
  printf '==> %s took %d s, and %d s of CPU time\n' "$name" $((SECONDS - started)) \
    $((cpu - cpu_before)) | tee -a "$log"
  if ((status != 0)); then
    failures+=("$name")
  fi
  return "$status"
}

# expect_to_have_run CLASS...: Maven also succeeds if a test class is skipped or has another name.
expect_to_have_run() {
  local class
  for class in "$@"; do
    awk -F '[:,] ' -v class="$class" '
      $0 ~ "Tests run: .* in .*[.]" class "$" && $2 + 0 > $8 + 0 { found = 1 }
      END { exit !found }
    ' "$log" || failures+=("$class did not run; check that no option for Maven skips or hides it")
  done
}

# The build's processes that still run, one line each. Linux only; elsewhere it finds none.
left_processes() {
  local process
  for process in /proc/[0-9]*; do
    if grep -qsxzF "$mark" "$process/environ"; then
      echo "${process#/proc/} $(tr '\0' ' ' <"$process/cmdline" 2>/dev/null | cut -c1-200)"
    fi
  done
}

# A process that was told to stop may take a moment to go.
settled_processes() {
  local left
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    left=$(left_processes)
    [[ -z $left ]] && return
    sleep 1
  done
  echo "$left"
}

expect_nothing() {
  local what=$1 found=$2
  if [[ -n $found ]]; then
    failures+=("$what")
    printf '%s:\n%s\n' "$what" "$found"
  fi
}

# The first failed tests, each with the start of its message, and the failed goals.
causes() {
  awk '
    /^\[ERROR\] (Failures|Errors): *$/ { listed = 1; next }
    /^\[[A-Z]+\] Tests run:/ { listed = 0 }
    listed && /^\[ERROR\]/ { lines = 0 }
    listed && NF && !/^\[INFO\]/ && lines++ < 5 && total++ < 15 { print }
    /^\[ERROR\] Failed to execute goal/ { print }
  ' "$log" | cut -c1-400
}

print_cpu_by_module() {
  local cpu
  read_cpu
  printf '\nCPU time in seconds\n'
  awk -v all="$cpu" '
    /^[0-9.]+ [0-9.]+ / { of[$3] += $1 + $2; tests += $1 + $2 }
    END {
      for (module in of) printf "%7d  the tests of %s\n", of[module], module | "sort -rn"
      close("sort -rn")
      printf "%7d  Maven, compilers, linters and other programs\n%7d  in all\n", all - tests, all
    }
  ' "$scratch/cpu"
}

print_slowest_classes() {
  printf '\nthe slowest test classes, in seconds\n'
  sed -nE 's/.*Time elapsed: ([0-9,]+)[.0-9]* s.* -- in .*[.]([^.]+)$/\1 \2/p' "$log" | tr -d , | sort -rn |
    awk 'NR <= 5 { printf "%7d  %s\n", $1, $2 }'
}

# Prints the summary. Returns 0 only if every step passed and nothing was left behind.
finish() {
  expect_nothing "processes left behind" "$(settled_processes)"
  expect_nothing "temporary files left behind" \
    "$(find "$scratch/tmp" -mindepth 1 -not -path '*/hsperfdata_*' | head -20)"
  expect_nothing "files left behind in the work tree" \
    "$(diff <(echo "$tree_before") <(tree_state) | sed -n 's/^[<>] ..*/&/p')"

  printf '\n==> summary\n'
  grep -E '^==> .* took |^\[[A-Z]+\] (Tests run:.*Skipped: [0-9]+$|BUILD )' "$log" || true
  print_slowest_classes
  print_cpu_by_module
  printf 'all of it took %d s\n' "$SECONDS"
  if ((${#failures[@]} > 0)); then
    # The causes come last, because a CI service may keep only the end of the output.
    causes
    printf 'FAILED: %s\n' "${failures[@]}"
    return 1
  fi
}
