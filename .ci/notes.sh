# The results that .ci/deep keeps between its runs. Source it in the root of the checkout.
#
# $notes/PART has a line for each start and end of the part. $notes/PART.runs has a directory for
# each run, in which the package testkit.deep notes the results of test classes, models and mutants.
# shellcheck shell=bash disable=SC2154

[[ ${XDG_STATE_HOME:-} == /* ]] || XDG_STATE_HOME=$HOME/.local/state
notes=$XDG_STATE_HOME/multipaxos/deep

# note_part RESULT: the last field counts the pieces that earlier runs contributed.
note_part() {
  echo "$commit $1 $(date +%Y-%m-%d) $SECONDS $(($(wc -l <"$DEEP_RUN/kept")))" >>"$notes/$part"
}

# Builds the package testkit.deep by itself, because the tests of every module need it.
build_listener() {
  local file service sources=() package=io.github.multipaxos.testkit.deep
  for file in paxos-testkit/src/test/java/"${package//.//}"/*.java; do
    [[ $file == *Test.java ]] || sources+=("$file")
  done
  mkdir -p "$1/META-INF/services"
  for service in PostDiscoveryFilter TestExecutionListener; do
    echo "$package.Resumption" >"$1/META-INF/services/org.junit.platform.launcher.$service"
  done
  "${maven[@]}" --quiet --non-recursive dependency:build-classpath \
    -Dmdep.outputFile="$scratch/junit" &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}javac" --release 17 -encoding UTF-8 -cp "$(<"$scratch/junit")" \
      -d "$1" "${sources[@]}"
}

# Finds the results that still hold, and makes the following calls of Maven leave out those pieces.
begin_notes() {
  local runs=$notes/$part.runs listener=$scratch/listener
  # A working tree can pass because of stale files in its target directories, which a copy lacks.
  [[ $here == copy ]] || runs=$notes/$part.runs-here
  build_listener "$listener" || return
  [[ $fresh == false ]] || rm -rf "$runs"
  mkdir -p "$runs" &&
    find "$runs" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} + &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Dfile.encoding=UTF-8 -cp "$listener" \
      io.github.multipaxos.testkit.deep.KeptResults "$runs" >"$scratch/kept" &&
    DEEP_RUN=$(mktemp -d "$runs/$(date -u +%Y%m%dT%H%M%S).$commit.XXXXXX") &&
    cp "$scratch/kept" "$DEEP_RUN" && : >"$DEEP_RUN/results" || return
  DEEP_ROOT=$(pwd -P)
  export DEEP_RUN DEEP_ROOT
  local resuming=(-Dmaven.test.additionalClasspath="$listener" -Dfailsafe.failIfNoSpecifiedTests=false)
  options+=("${resuming[@]}")
  maven+=("${resuming[@]}")
  note_part unfinished
  echo
  if [[ -s $DEEP_RUN/kept ]]; then
    echo "==> $part leaves out $(($(wc -l <"$DEEP_RUN/kept"))) pieces that have passed; --fresh runs them too"
  fi
  echo "==> $part notes its results in $DEEP_RUN"
}

# withdraw_passes [PATTERN]: makes the pieces that passed in this run count as not run.
withdraw_passes() {
  sed "/${1:-.}/s/^passed/withdrawn/" "$DEEP_RUN/results" >"$DEEP_RUN/results.new" &&
    mv "$DEEP_RUN/results.new" "$DEEP_RUN/results"
}

# Prints the notes of a part whose commits are in the history of HEAD, each after its distance from
# HEAD. The nearest commit comes first, and the latest note of a commit before its earlier ones.
notes_of() {
  local commit rest number=0
  [[ -f $notes/$1 ]] || return 0
  tail -100 "$notes/$1" | while read -r commit rest; do
    number=$((number + 1))
    if git merge-base --is-ancestor "$commit" HEAD 2>/dev/null; then
      echo "$(git rev-list --count "$commit..HEAD") $number ${commit:0:8} $rest"
    fi
  done | sort -k1,1n -k2,2nr
}

print_status() {
  local part
  for part in "${parts[@]}"; do
    printf '%-12s %s\n' "$part" "$(notes_of "$part" | awk '
      function ago(time) { return sprintf("%d commit%s ago (%s, %s%s)", $1, $1 == 1 ? "" : "s", $3, $5, time) }
      { minutes = sprintf(", %d min", ($6 + 30) / 60) }
      NR == 1 && $4 == "failed" { latest = "FAILED " ago(minutes) "; " }
      NR == 1 && $4 == "unfinished" { latest = "UNFINISHED " ago("") "; " }
      !passed && $4 == "passed" {
        passed = $7 > 0 ? "passed in pieces " ago(", " $7 " from earlier runs") : "passed " ago(minutes)
      }
      END { print latest (passed ? passed : "has not passed on this branch") }
    ')"
  done
}
