# shellcheck shell=bash
# "./moor check": static analysis, the format check and the architecture rules. Sourced by ./moor.

check_usage() {
  cat <<'TEXT'
Usage: ./moor check [--no-setup]
Run the linters, the type checkers, the format check and the architecture rules (docs/contributing/development.md).
It compiles into each module's target/check, and analyses only what has changed since its last run.
  --no-setup  do not install shellcheck, ruff or mypy
TEXT
}

# Prints the compiler and Error Prone warnings of files that .ci/lint-exempt.txt does not list.
print_new_warnings() {
  local line
  { grep -asE '^\[WARNING\] .*\.java:\[' "$root/.build/check.log" || true; } | sort -u | while IFS= read -r line; do
    line=${line#"[WARNING] $root/"}
    grep -qsxF "${line%%:\[*}" "$root/.ci/lint-exempt.txt" || printf '  %s\n' "$line"
  done
}

# Only a file that is compiled reports its warnings, so those with warnings in the last run lose their class.
forget_classes_with_warnings() {
  local file name
  print_new_warnings | while IFS=': ' read -r file _; do
    name=${file#*/src/*/java/}
    rm -f "$root/${file%%/src/*}/$build_directory"/*classes/"${name%.java}.class"
  done
}

# Adds the agent SharedAnalyzers to MAVEN_OPTS. The paths are relative, because Maven splits that variable at spaces.
share_analyzers() {
  local directory=.build/analyzers
  compile_build_tools
  if [ ! "$root/$directory.jar" -nt "$root/pom.xml" ] || [ "$root/.build/incremental-build/stamp" -nt "$root/$directory.jar" ]; then
    rm -rf "${root:?}/$directory"
    prepare_quietly maven -Panalyzers -pl distribution/incremental-build dependency:copy-dependencies -DincludeScope=runtime \
      "-DoutputDirectory=$root/$directory"
    echo 'Premain-Class: io.moorage.build.SharedAnalyzers' >"$root/$directory.manifest"
    prepare_quietly "$java_home/bin/jar" --create --file "$root/$directory.jar" --manifest "$root/$directory.manifest" \
      -C "$root/.build/incremental-build" io
  fi
  MAVEN_OPTS="-javaagent:$directory.jar=$directory ${MAVEN_OPTS:-}"
}

# Installs the pinned versions of ruff and mypy into the virtual environment $1, unless they are there.
find_python_checkers() {
  local pins=$root/distribution/python/check-requirements.txt
  if cmp -s "$pins" "$1/installed"; then return; fi
  [ "$setup" != no ] || return 1
  say "moor: installing ruff and mypy into .build/python-checks (log: .build/setup.log)."
  if ! python_there && may_install; then
    apt_update_once
    apt_install "Python with venv (for ruff and mypy)" python3-venv || return 1
  fi
  { python3 -m venv --clear "$1" && "$1/bin/pip" install -r "$pins"; } >>"$root/.build/setup.log" 2>&1 </dev/null &&
    cp "$pins" "$1/installed"
}

# Lints the Python client with its tests and the Dask template's script, and type-checks their source.
check_python() {
  local tools=$root/.build/python-checks project=$root/distribution/python failed=0
  local dask=$root/frameworks/engines/src/main/resources/io/moorage/engines/template/dask
  local environments=$root/agent/runtime/src/main/resources/io/moorage/agent/runtime/python
  local operator=$root/examples/site_operator.py
  [ -d "$project" ] || return 0
  if ! find_python_checkers "$tools"; then
    reasons="$reasons  The Python client's checks need ruff and mypy, which pip installs with Python 3.10 or newer."$'\n'
    return 0
  fi
  {
    "$tools/bin/ruff" check --no-cache "$project" || failed=1
    "$tools/bin/ruff" format --no-cache --diff "$project" || failed=1
    "$tools/bin/mypy" --strict --config-file "$project/pyproject.toml" --cache-dir "$tools/cache" "$project/src" "$operator" || failed=1
    "$tools/bin/ruff" check --no-cache --config "$project/pyproject.toml" "$dask" "$environments" "$operator" || failed=1
    "$tools/bin/mypy" --strict --ignore-missing-imports --cache-dir "$tools/cache" "$dask" "$environments" || failed=1
  } >"$root/.build/check-python.log" 2>&1
  [ "$failed" = 0 ] || print_section "the Python checks failed:" "$(cat "$root/.build/check-python.log")"
  return "$failed"
}

run_checks() {
  # shellcheck source=/dev/null # ./moor names it too.
  . "$root/distribution/launcher/scripts/test.sh"
  local setup=yes full='' tier='' tier_list='' suite='' module=$RULES_MODULE pattern='' build_directory=target/check
  local code=0 left_out reasons warnings
  case $* in
    "") ;;
    --no-setup) setup=no && export MOOR_NO_SETUP=1 ;;
    *) fail "Unexpected argument '$*'." "The only option is --no-setup." "Use './moor check'." ;;
  esac
  mkdir -p "$root/.build"
  need_java jdk
  need_maven
  want_npm
  meet_needs
  hash node npm 2>/dev/null || reasons="$reasons  The console's type check needs Node with npm."$'\n'
  forget_classes_with_warnings
  share_analyzers
  # The first run analyses every file, which takes long enough for the optimizing compiler to pay off.
  [ -d "$root/$RULES_MODULE/$build_directory" ] || MAVEN_OPTS="-XX:TieredStopAtLevel=4 $MAVEN_OPTS"
  say "moor: running Maven with the JDK in $java_home (log: .build/check.log)."
  maven_incrementally -T2 '-Dtest=io.moorage.architecture.*Test' -Dsurefire.failIfNoSpecifiedTests=false \
    "-Dmoorage.test.excludedGroups=$left_out" test 2>&1 </dev/null | tee "$root/.build/check.log" || code=$?
  check_python || code=1
  print_section "these checks did not run:" "${reasons%$'\n'}"
  if [ -n "$reasons" ] && is_ci; then code=1; fi
  warnings=$(print_new_warnings)
  print_section "static analysis failed; fix these warnings:" "$warnings"
  [ -z "$warnings" ] || code=1
  if [ "$code" = 0 ]; then
    say "moor: the checks passed in $SECONDS s."
  else
    say "moor: the checks failed; see .build/check.log. './moor format' fixes the formatting."
  fi
  return "$code"
}
