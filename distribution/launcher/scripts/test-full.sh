# shellcheck shell=bash
# "./moor test --full": runs the test classes that have no result for this code yet, and prints one table. Sourced by test.sh.

# shellcheck source=distribution/launcher/scripts/test-state.sh
. "$root/distribution/launcher/scripts/test-state.sh"

# The exit code of record_results if the code has changed, also if that change was undone later.
CODE_CHANGED=99

# Prints the suite of class $1 in this step. Prints nothing for other names, such as those in a test's own output.
suite_of() {
  if [ "$step" = default ]; then echo default; else awk -v class="$1" '$3 == class { print $1 }' <<<"$pending"; fi
}

# Copies Maven's output, and records each class as it starts and finishes. An interruption ends this too, so the failures that
# it causes are not recorded. Once the code has changed, nothing is recorded.
record_results() {
  local line suite checked=-1 changed='' started='^\[INFO\] Running ([A-Za-z0-9_.$]+)$'
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in *'] Running '* | *'] Tests run: '*' -- in '*) ;; *) continue ;; esac
    suite=$(suite_of "${line##* }")
    if [ -z "$suite" ] || [ -n "$changed" ]; then continue; fi
    if [[ $line =~ $started ]]; then
      record "$suite" "${line##* }" start
    elif [[ $line =~ $CLASS_RESULT ]]; then
      set -- "${BASH_REMATCH[@]:1}"
      [ "$checked" = "$SECONDS" ] || [ "$(code_version)" = "$version" ] || changed=yes
      checked=$SECONDS
      # A class that ran no test has skipped itself as a whole.
      [ "$1" != 0 ] || set -- 1 0 0 1
      [ -n "$changed" ] || record "$suite" "${line##* }" result "$1" $(($2 + $3)) "$4"
    fi
  done
  [ -z "$changed" ] || return "$CODE_CHANGED"
}

# Fails the classes that this step started but did not finish, because their JVM crashed.
record_crashes() {
  local suite class
  tail -n +"$1" "$state/journal" |
    awk '$4 == "start" { open[$1 " " $2] } $4 == "result" { delete open[$1 " " $2] } END { for (id in open) print id }' |
    while read -r suite class; do record "$suite" "$class" result 1 1 0; done
}

# Exits if the last command was interrupted, or if the code has changed.
require_same_run() {
  if [ "$code" -ge 128 ]; then
    say "moor: the test run was interrupted. Run the same command to resume it."
    exit "$code"
  fi
  if [ "$code" = "$CODE_CHANGED" ] || [ "$(code_version)" != "$version" ]; then
    fail "Cannot finish the test run." "The code changed during the run." \
      "Run the same command again. Undo the change first to keep the results so far."
  fi
}

# Runs Maven for the suite in $step, and sets code to its exit code. Failing tests do not stop Maven; the journal has them.
run_step_with() {
  local first_line options=(-Dmoorage.skipAnalysis -Dmaven.test.failure.ignore -Dmoorage.test.caches=true)
  [ -z "$seeds" ] || set -- "-Dmoorage.simulation.seeds=$seeds" "$@"
  [ "$step$seeds" != default ] || add_time_limit
  first_line=$(($(wc -l <"$state/journal") + 1))
  record "$step" - maven
  say "moor: running $step (log: ${state#"$root"/}/$step.log)."
  code=0
  maven_incrementally "${options[@]}" "$@" 2>&1 </dev/null | tee "$root/.build/test.log" | tee -a "$state/$step.log" |
    record_results || code=$?
  require_same_run
  record_crashes "$first_line"
}

# Prints column $1 of the pending classes, separated by commas.
pending_list() { cut -d ' ' -f "$1" <<<"$pending" | LC_ALL=C sort -u | paste -sd , -; }

# Runs the quick tier and the gate in one build, and then the checks.
run_default_tiers() {
  if [[ $pending != *" $ANALYSIS "* ]]; then
    run_step_with -T2 -DforkCount=2 "-Dtest=$(pending_list 3)" -Dsurefire.failIfNoSpecifiedTests=false package
    return
  fi
  # The first pattern is Surefire's default, which this file replaces.
  # shellcheck disable=SC2016
  { echo '**/*$*' && classes_in default 'passed|failed' | awk '{ gsub(/[.]/, "/", $3); print $3 ".java" }'; } >"$state/finished"
  run_step_with -T2 -DforkCount=2 "-Dsurefire.excludesFile=$state/finished" -pl "!$RULES_MODULE" package
  if ! classes_in default 'passed|failed' | grep -v " $ANALYSIS " >/dev/null; then
    say "moor: Maven reported no test results."
    code=1
  fi
  CI=true "$root/moor" check </dev/null || code=$?
  require_same_run
  record default "$ANALYSIS" result 1 $((code != 0)) 0
}

run_suite() {
  local forks=2
  # Each class of this suite needs the whole machine.
  [ "$step" != soak ] || forks=1
  run_step_with "-DforkCount=$forks" -Dmoorage.test.full=true -Dmoorage.test.jit= \
    -Dmoorage.test.excludedGroups= "-Dgroups=${SUITES// /,}" "-Dtest=$(pending_list 3)" -Dsurefire.failIfNoSpecifiedTests=false \
    -pl "$(pending_list 2)" -am package
}

# Runs the pending classes of suite $1. A suite that lacks a tool stays pending, so that nothing is skipped.
run_step() {
  local step=$1 suite=$1 module='' tier_list='' pending code left_out reasons
  hash_documents
  pending=$(classes_in "$step" pending)
  [ -n "$pending" ] || return 0
  if [ "$step" = default ]; then
    suite='' tier_list=$(tier_files system && tier_files gate)
  else
    module=$(pending_list 2 | tr , ' ')
  fi
  meet_needs
  if [ -n "$left_out" ]; then
    unmet="$unmet  $step:"$'\n'$reasons
    return 0
  fi
  if [ "$step" = default ]; then run_default_tiers; else run_suite; fi
  # Maven failed although every class has a result, for example because a JVM crashed as it exited. That must not look green.
  if [ "$code" != 0 ] && [ -z "$(classes_in "$step" 'pending|failed')" ]; then
    tail -n 1 "$state/journal" | { read -r suite class _ && record "$suite" "$class" result 1 1 0; }
  fi
}

run_selected_suites() {
  local suite class
  if [ -n "$rerun" ]; then
    hash_documents
    classes_in "$suites" failed | while read -r suite _ class _; do record "$suite" "$class" rerun; done
  fi
  for suite in default $SUITES; do
    case " $suites " in *" $suite "*) run_step "$suite" ;; esac
  done
}

run_full() {
  local version state plan document_hashes unmet=''
  results=$root/.build/test-results
  git -C "$root" rev-parse --verify --quiet HEAD >/dev/null 2>&1 || fail "Cannot run the long suites." \
    "'$root' is not a git repository, which they need to identify the code and to build the releases." "Run them in a clone."
  mkdir -p "$results"
  trap 'stop_docker; rm -f "$results/index.$$"' EXIT
  version=$(code_version)
  state=$results/$version
  mkdir -p "$state"
  : >>"$state/journal"
  plan=$(suite_classes)
  for suite in $SUITES; do
    grep -q "^$suite " <<<"$plan" || fail "Cannot run the suite '$suite'." "No test class belongs to it." "Tag one, or remove the suite."
  done
  if [ -z "$status_only" ]; then
    exec 8>"$results/lock"
    ! command -v flock >/dev/null || flock -n 8 || fail "Cannot run the long suites." \
      "Another './moor test --full' is running in '$root'." "Wait for it; './moor test --full --status' shows its progress."
    need_maven
    want_npm
    run_selected_suites 8>&-
  fi
  hash_documents
  print_section "these suites did not run:" "${unmet%$'\n'}"
  print_table
  if [ -n "$(classes_in "$suites" failed)" ]; then
    say "moor: the test run failed; see the logs in ${state#"$root"/}. --rerun-failed runs the failed classes again."
    return 1
  elif [ -n "$(classes_in "$suites" pending)" ]; then
    say "moor: the test run is incomplete; see the logs in ${state#"$root"/}."
    return 1
  fi
  say "moor: passed: $suites."
}
