# shellcheck shell=bash
# Divides the tests into the quick tier and the two parts of the gate: "system", which CI runs, and "gate". Sourced by test.sh.

# A test with one of these tags is in the part "system", unless its class has the tag "gate" or "full".
# All but the first two name a tool that it needs.
SYSTEM_TAGS="system slow docker buildah podman registry browser root hosts compose gitea isolation knot redis nginx patroni postgres moto onnx pebble prometheus pytorch restic seaweedfs traefik tzdata uv"
# "./moor check" runs the tests of this module.
RULES_MODULE=distribution/architecture-tests

# Prints the files of the test classes with tests in tier $1. A tag on a class is not indented.
tier_files() {
  local module='' pattern='' tags=${SYSTEM_TAGS// /|}
  selected_files | grep 'Test\.java$' | grep -v "^$RULES_MODULE/" | LC_ALL=C sort | (
    cd "$root" || exit
    case $1 in
      quick) xargs grep -LE "^@Tag\(\"(full|gate|$tags)\"\)" /dev/null ;;
      system) xargs grep -lE "^ *@Tag\(\"($tags)\"\)" /dev/null | xargs grep -LE '^@Tag\("(full|gate)"\)' /dev/null ;;
      gate) xargs grep -l '^@Tag("gate")' /dev/null | xargs grep -L '^@Tag("full")' /dev/null ;;
    esac
  ) | grep -v '^/dev/null$' || true
}

# Sets module to the modules with tests in this tier, and lists their classes for Maven. Otherwise it would start JVMs for
# the other classes too.
select_tier() {
  local list=$root/.build/$tier-tests.txt
  tier_list=$(tier_files "$tier")
  [ -n "$tier_list" ] || test_usage_error "No tests to run." "No test class belongs to '$tier'."
  module=$(cut -d / -f 1-2 <<<"$tier_list" | uniq | xargs)
  cut -d / -f 6- <<<"$tier_list" >"$list"
  options+=("-Dsurefire.includesFile=$list")
  [ "$tier" = quick ] || return 0
  # The first activates QuickTierRule. The second keeps a test from using Docker where it happens to run.
  options+=(-Djunit.jupiter.extensions.autodetection.enabled=true)
  export DOCKER_HOST=unix:///no-docker-in-the-quick-tier
}

# A test that takes longer is interrupted, and all threads are printed. A test's own @Timeout takes precedence.
add_time_limit() {
  local limit=10m
  [ "$tier" != quick ] || limit=2m
  options+=("-Djunit.jupiter.execution.timeout.default=$limit" -Djunit.jupiter.execution.timeout.threaddump.enabled=true)
}

print_other_tiers() {
  print_section "this was the quick tier. It left out:" \
    "  the gate, with servers, a browser, faults and the slow tests   ./moor test --gate
  the linter, type checker, format check and architecture rules  ./moor check
  the long tier                                                  ./moor test --full"
}
