# shellcheck shell=bash
# "./moor test": selects a tier of tests and runs it (see docs/contributing/development.md). Sourced by ./moor.

# shellcheck source=distribution/launcher/scripts/test-setup.sh
. "$root/distribution/launcher/scripts/test-setup.sh"
# shellcheck source=distribution/launcher/scripts/test-report.sh
. "$root/distribution/launcher/scripts/test-report.sh"
# shellcheck source=distribution/launcher/scripts/test-full.sh
. "$root/distribution/launcher/scripts/test-full.sh"
# shellcheck source=distribution/launcher/scripts/test-tiers.sh
. "$root/distribution/launcher/scripts/test-tiers.sh"
# shellcheck source=distribution/launcher/scripts/test-gate.sh
. "$root/distribution/launcher/scripts/test-gate.sh"

# Each suite is a JUnit tag.
SUITES="simulation faults soak scenarios console replay packaging upgrade spark engines vm"

test_usage() {
  cat <<'TEXT'
Usage: ./moor test [MODULE [TEST]] [flags]
Run tests in a source checkout (docs/contributing/development.md).
  test                    run the quick tier: the fast tests that start no server process, and one run of the product
  test --gate             run the gate: real processes, Docker, a browser, several hosts, and every kind of fault once
       --ci               with --gate: run only the part that CI runs
  test MODULE [TEST]      run one module's tests of these two tiers, or one class or Class#method
  test --full [SUITE...]  run everything, or only these suites of the long tier; resume an earlier run of the same code
       --rerun-failed     with --full: run the failed classes again; the table reports it
       --status           with --full: only print the table
       --no-setup         do not install or start what the tests need
       --seeds N          simulate N random seeds
TEXT
}

test_usage_error() {
  fail "$1" "$2" "Use './moor test [MODULE [TEST]]', './moor test --gate' or './moor test --full [SUITE...]'."
}

modules() { LC_ALL=C sed -n 's|.*<module>\(.*\)</module>.*|\1|p' "$root/pom.xml"; }

# Sets module from a module's directory (core/master) or the last part of it (master).
find_module() {
  local wanted=${1#./} candidate
  wanted=${wanted%/}
  for candidate in $(modules); do
    case $candidate in "$wanted" | */"$wanted") module="$module${module:+ }$candidate" ;; esac
  done
  case $module in
    "") test_usage_error "Unknown module '$1'." "The modules are: $(modules | xargs)." ;;
    *" "*) test_usage_error "Module name '$1' is ambiguous." "It matches: $module." ;;
  esac
}

# Prints the source files of the selected tests. A pattern that is no plain class name selects the whole module.
selected_files() {
  local directory name='*'
  [ -z "$tier_list" ] || { echo "$tier_list" && return; }
  [[ ! ${pattern%%#*} =~ ^[A-Za-z0-9]+$ ]] || name=${pattern%%#*}
  for directory in ${module:-$(modules)}; do
    (cd "$root" && find "$directory/src/test" -name "$name.java" 2>/dev/null) || true
  done
}

# In a class with the tag "gate", the tools of single methods are those of its long form.
selected_files_with_tag() {
  local start=
  [ "$tier" != gate ] || start=^
  selected_files | (cd "$root" && xargs grep -l "$start@Tag(\"$1\")" /dev/null) || true
}

# Sets setup, gate, ci_part, full, rerun, status_only, seeds, suites, module and pattern.
parse_test_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --no-setup) setup=no ;;
      --gate) gate=yes ;;
      --ci) ci_part=yes ;;
      --full) full=yes ;;
      --rerun-failed) rerun=yes ;;
      --status) status_only=yes ;;
      -h | --help) test_usage && exit ;;
      --seeds)
        [[ ${2:-} =~ ^[1-9][0-9]*$ ]] ||
          test_usage_error "'--seeds ${2:-}' is not a number of seeds." "The value must be a positive integer."
        seeds=$2
        shift
        ;;
      -*) test_usage_error "Unknown option '$1'." "The options are --gate, --ci, --full, --rerun-failed, --status, --no-setup and --seeds." ;;
      *)
        if [ -n "$pattern" ]; then
          test_usage_error "Unexpected argument '$1'." "A run takes one module and one test pattern."
        elif [ -n "$module" ]; then
          pattern=$1
        elif [ -z "$full" ]; then
          find_module "$1"
        elif [[ " default $SUITES " == *" $1 "* ]]; then
          suites="$suites${suites:+ }$1"
        else
          test_usage_error "Unknown suite '$1'." "The suites are: default $SUITES."
        fi
        ;;
    esac
    shift
  done
  [ -z "$gate" ] || [ -z "$full$module" ] ||
    test_usage_error "Cannot use --gate with --full or with a module." "Both select their tests from every tier."
  [ -n "$gate" ] || [ -z "$ci_part" ] || test_usage_error "Cannot use --ci without --gate." "It selects a part of the gate."
  [ -n "$full" ] || [ -z "$rerun$status_only" ] ||
    test_usage_error "Cannot use --rerun-failed or --status without --full." "Only that command keeps its results."
}

is_ci() { [ "${CI:-}" = true ]; }

# Adds the Maven options that select the tests of one module, and that build its dependencies without their tests.
select_module() {
  local file
  file=$(selected_files | grep -E '(Test|Benchmark)\.java$' | sort | tail -n 1) ||
    test_usage_error "No tests to run." "Module '$module' has no test class${pattern:+ named ${pattern%%#*}}."
  [ -z "$pattern" ] || options+=("-Dtest=$pattern")
  options+=("-Dmoorage.test.moduleWithFile=${file#"$module"/}" -DfailIfNoTests)
}

# Adds the Maven options that select the tests by their tags.
select_tags() {
  local excluded=$left_out
  [ -z "$seeds" ] || options+=("-Dmoorage.simulation.seeds=$seeds")
  [ -n "$full$pattern$seeds" ] || add_time_limit
  [ "$tier" != system ] || options+=("-Dgroups=${SYSTEM_TAGS// /,}")
  [ "$tier" != quick ] || excluded=${SYSTEM_TAGS// /,}
  # A test that is requested by name runs whatever its tier.
  [ -n "$full$pattern" ] || excluded=full${excluded:+,}$excluded
  options+=("-Dmoorage.test.excludedGroups=$excluded")
  # The processes of a long run share start-up caches, which take a minute to create.
  [ -z "$gate$full" ] || options+=(-Dmoorage.test.caches=true)
  [ -z "$full" ] || options+=(-Dmoorage.test.full=true -Dmoorage.test.jit=)
}

# Prints how many classes of a module run at once. Each class of the soak needs the whole machine, and a wildcard may select one.
fork_count() {
  local pattern names=$1
  [ -n "$full$names" ] || { echo 2 && return; }
  while IFS= read -r pattern; do
    [ -z "$(selected_files_with_tag soak)" ] || { echo 1 && return; }
  done <<<"${names//,/$'\n'}"
  echo 2
}

run_tests() {
  local setup=yes gate='' ci_part='' tier='' tier_list='' full='' rerun='' status_only='' seeds='' suites='' suite='' module=''
  local pattern='' options=(-Dmoorage.skipAnalysis) code=0 left_out='' reasons=''
  parse_test_arguments "$@"
  mkdir -p "$root/.build"
  if [ "$setup" = no ]; then export MOOR_NO_SETUP=1; fi
  need_java jdk
  if [ -n "$full" ] && [ -z "$module" ]; then
    suites=${suites:-default $SUITES}
    run_full
  elif [ -n "$gate" ]; then
    run_gate
  else
    run_selection
  fi
}

# Runs the selected module, or else the selected tier, in one build.
run_selection() {
  local skipped
  if [ -n "$module" ]; then select_module; else tier=${tier:-quick} && select_tier; fi
  need_maven
  want_npm
  trap stop_docker EXIT
  [ "$tier" = quick ] || meet_needs
  if [ -n "$left_out" ] && { is_ci || [ -n "$full" ]; }; then
    print_section "the test run failed; under CI and with --full no test may be skipped:" "$reasons"
    return 1
  fi
  select_tags
  # Quick tests keep the CPUs busy, and a second JVM for a module would only load and compile the same code again.
  # Most classes with the tag "gate" start several hosts, and four of them at once would starve each other.
  case $tier in
    quick) options+=(-T3) ;;
    gate) options+=(-T1 -DforkCount=2) ;;
    *) options+=(-T2 "-DforkCount=$(fork_count "$pattern")") ;;
  esac
  options+=(-pl "${module// /,}" -am package)
  rm -rf "$root"/*/*/target/surefire-reports
  say "moor: running Maven with the JDK in $java_home (log: .build/test.log)."
  maven_incrementally "${options[@]}" 2>&1 | tee "$root/.build/test.log" || code=$?
  print_class_times >"$root/.build/${tier:-module}-times.txt"
  print_section "slowest test classes (all are in .build/${tier:-module}-times.txt):" "$(head -n 10 "$root/.build/${tier:-module}-times.txt")"
  skipped=$(print_skipped)
  print_section "skipped tests:" "$reasons$skipped"
  if [ -n "$skipped" ] && { is_ci || [ -n "$full" ]; }; then
    say "moor: under CI and with --full, a skipped test fails the run."
    code=1
  fi
  [ "$tier" != quick ] || print_other_tiers
  print_totals
  if [ "$code" = 0 ]; then
    say "moor: the test run passed in $SECONDS s."
  else
    say "moor: the test run failed; see .build/test.log and each module's target/surefire-reports."
  fi
  return "$code"
}
