# When the gate and the parts of .ci/deep have passed, and which parts are due. Source it in the root
# of the checkout.
#
# $notes/PART has a line for each start and end of the part: the commit, the result, the day and the
# seconds.
# shellcheck shell=bash disable=SC2154

[[ ${XDG_STATE_HOME:-} == /* ]] || XDG_STATE_HOME=$HOME/.local/state
notes=$XDG_STATE_HOME/multipaxos/deep
baseline=$(sed -n 's|.*<baseline>\(.*\)</baseline>.*|\1|p' pom.xml)

note_part() {
  mkdir -p "$notes" && echo "$commit $1 $(date +%Y-%m-%d) $SECONDS" >>"$notes/$part"
}

# Prints the notes of a part whose commits are in the history of HEAD. The nearest commit comes first,
# and the latest note of a commit before its earlier ones.
notes_of() {
  [[ -s $notes/$1 ]] || return 0
  git rev-list --topo-order HEAD | awk '
    NR == FNR { of[$1] = $0 "\n" of[$1]; next }
    $1 in of { printf "%s", of[$1] }
  ' "$notes/$1" -
}

# subject_changed PART COMMIT: succeeds if the working tree differs from the commit in what the part checks.
subject_changed() {
  local subject
  case $1 in
    mutants) subject=('testing/paxos-testkit/src/*/simulation/*' 'services/paxos-replica/src/test/*/simulation/*' testing/paxos-testkit/src/test/mutants) ;;
    models) subject=('docs/spec/*.tla' 'docs/spec/*.cfg' 'testing/paxos-testkit/src/test/*/spec/*Model*Test.java') ;;
    site) subject=('*.md' docs/site 'docs/*.svg' 'docs/*.webp' .ci/site) ;;
    benchmarks) subject=(testing/paxos-benchmarks docs/benchmarks.md) ;;
  esac
  ! git diff --quiet "$2" -- "${subject[@]}" 2>/dev/null
}

# is_due PART [COMMIT]: a part is also due if its last run did not pass.
is_due() {
  local since=${2:-} result=passed
  [[ -n $since ]] || read -r since result _ <<<"$(notes_of "$1")"
  if [[ -z $since ]]; then
    since=$baseline result=passed
  fi
  [[ $result != passed ]] || subject_changed "$1" "$since"
}

# due_parts [COMMIT]
due_parts() {
  local part
  for part in "${tool_parts[@]}"; do
    ! is_due "$part" "${1:-}" || echo "$part"
  done
}

# describe NOTE: prints the result, its age and its seconds.
describe() {
  local commit result day seconds count plural=s
  read -r commit result day seconds _ <<<"$1"
  count=$(git rev-list --count "$commit..HEAD")
  ((count != 1)) || plural=
  local details="${commit:0:8}, $day, $seconds s"
  case $result in
    failed) result=FAILED ;;
    unfinished) result=UNFINISHED details="${commit:0:8}, $day" ;;
  esac
  printf '%s %d commit%s ago (%s)' "$result" "$count" "$plural" "$details"
}

print_status() {
  local part latest line
  for part in "${parts[@]}"; do
    read -r latest <<<"$(notes_of "$part")"
    line="has not run on this branch"
    [[ -z $latest ]] || line=$(describe "$latest")
    if [[ " ${tool_parts[*]} " == *" $part "* ]] && is_due "$part"; then
      line+="; DUE"
    fi
    printf '%-12s %s\n' "$part" "$line"
  done
}
