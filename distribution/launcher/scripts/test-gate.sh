# shellcheck shell=bash
# "./moor test --gate": runs the two parts of the gate, and checks that they injected every declared fault. Sourced by test.sh.
#
# A part that passes leaves its duration and its faults in .build/gate/CONTENT, and does not run again for the same files.

FAULT_ENUM=core/testing/src/fixtures/java/io/moorage/testing/Fault.java

declared_faults() { LC_ALL=C sed -n -E 's/^    ([A-Z][A-Z0-9_]*)[,;]$/\1/p' "$root/$FAULT_ENUM"; }

# Identifies the code, the documents and the variables that affect tests. Outside a repository, every run is new.
gate_content() {
  if git -C "$root" rev-parse --verify --quiet HEAD >/dev/null 2>&1; then
    { code_version && work_tree 1; } | digest
    rm -f "$results/index.$$"
  else
    echo "run-$$"
  fi
}

# Runs the classes with the tag $1 ("system" or "gate"), unless they have passed for this content.
run_gate_part() {
  local tier=$1 started=$SECONDS status
  if [ -f "$state/$tier.seconds" ]; then
    say "moor: the part '$tier' has passed for these files in $(cat "$state/$tier.seconds") s."
    return
  fi
  : >"$state/$tier.faults"
  export MOOR_FAULT_LOG=$state/$tier.faults
  # A subshell, so that the other part runs after a failure. It is no condition, because that would turn off "set -e" in it.
  set +e
  (
    set -e
    run_selection
    # A run that left out tests does not count as the gate.
    [ -n "$left_out$(print_skipped)" ] || [ "$(gate_content)" != "$content" ] || touch "$state/$tier.complete"
  )
  status=$?
  set -e
  cp "$root/.build/test.log" "$state/$tier.log" 2>/dev/null || true
  if [ "$status" -ge 128 ]; then exit "$status"; fi
  if [ "$status" != 0 ]; then failed=yes; fi
  if [ -f "$state/$tier.complete" ]; then echo $((SECONDS - started)) >"$state/$tier.seconds"; fi
}

run_gate() {
  local results=$root/.build/gate content state failed='' missing
  mkdir -p "$results"
  content=$(gate_content)
  state=$results/$content
  mkdir -p "$state"
  run_gate_part system
  [ -z "$ci_part" ] || { [ -z "$failed" ]; return; }
  run_gate_part gate
  missing=$(declared_faults | grep -vxF -f <(cat "$state"/*.faults) || true)
  print_section "no test injected these faults of $FAULT_ENUM:" "$missing"
  if [ -n "$failed$missing" ] || [ -z "$(declared_faults)" ] || [ ! -f "$state/system.seconds" ] || [ ! -f "$state/gate.seconds" ]; then
    say "moor: the gate failed, left out tests, or saw its files change; see the logs in ${state#"$root"/}."
    return 1
  fi
  say "moor: the gate passed in $(($(cat "$state/system.seconds") + $(cat "$state/gate.seconds"))) s, and injected all $(
    declared_faults | wc -l | tr -d ' ') declared faults."
}
