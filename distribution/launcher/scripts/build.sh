# shellcheck shell=bash
# Builds a source checkout. Sourced by ./moor.

MAVEN_MIN=3.10

maven_version() { { mvn -v 2>/dev/null || true; } | LC_ALL=C sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p'; }

is_good_maven() {
  local have
  have=$(maven_version)
  [ -n "$have" ] && [ "$(printf '%s\n%s\n' "$MAVEN_MIN" "$have" | sort -V | head -n 1)" = "$MAVEN_MIN" ]
}

# Exports MOOR_MAVEN: the user's choice, else a suitable mvn, else the wrapper, which downloads Maven.
need_maven() {
  export JAVA_HOME=$java_home MOOR_MAVEN
  [ -n "${MOOR_MAVEN:-}" ] || if is_good_maven; then MOOR_MAVEN=mvn; else MOOR_MAVEN=$root/mvnw; fi
  # Without unzip, the wrapper downloads another file and reports that its checksum is wrong.
  if [ "$MOOR_MAVEN" != "$root/mvnw" ] || command -v unzip >/dev/null; then return; fi
  if may_install && mkdir -p "$root/.build" && apt_update_once && apt_install "unzip (for the Maven wrapper)" unzip; then return; fi
  fail "Cannot download Maven on this system ($os_name)." "The Maven wrapper needs unzip, which is missing." \
    "Install unzip, or Maven $MAVEN_MIN or newer."
}

# The web UI needs Node and npm. Without them the build packages a page with installation instructions.
want_npm() {
  [ -f "$root/core/ui/package.json" ] || return 0
  if command -v node >/dev/null && command -v npm >/dev/null; then return 0; fi
  say "moor: Node 26 or newer with npm is missing; building without the web UI."
}

# A build exits before the optimizing compiler pays off, and loads many classes. The user's MAVEN_OPTS come last and take precedence.
maven() {
  local commit time jvm='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UseParallelGC -XX:MetaspaceSize=512m -XX:NewSize=256m'
  jvm+=' -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
  # Huge pages make JVMs faster, above all in a virtual machine. In this mode, the kernel gives them only to those that ask.
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    jvm+=' -XX:+UseTransparentHugePages'
    set -- "$@" -Dmoorage.test.pages=-XX:+UseTransparentHugePages
  fi
  if [ -e "$root/.git" ] && read -r commit time < <(git -C "$root" log -1 --no-show-signature --format='%H %ct' 2>/dev/null); then
    set -- "$@" "-Dmoorage.commit=$commit" "-Dmoorage.commitTime=$time"
  fi
  (cd "$root" && MAVEN_OPTS="$jvm ${MAVEN_OPTS:-}" "${MOOR_MAVEN:-mvn}" -B "$@")
}

# Runs a command that prepares a Maven build, and prints its output only if it fails.
prepare_quietly() {
  local output
  output=$("$@" 2>&1 </dev/null) && return
  say "$output"
  fail "Cannot prepare the build." "A step before Maven failed; its output is above." "Fix the error above and retry."
}

# Compiles distribution/incremental-build into .build/incremental-build, if its sources changed.
compile_build_tools() {
  local sources=$root/distribution/incremental-build/src/main/java/io/moorage/build tools=$root/.build/incremental-build
  if [ -f "$tools/stamp" ] && [ -z "$(find "$sources" -newer "$tools/stamp" 2>/dev/null)" ]; then return; fi
  mkdir -p "$tools"
  prepare_quietly "$java_home/bin/javac" -J-XX:TieredStopAtLevel=1 --release 21 -d "$tools" "$sources"/[[:upper:]]*.java
  touch "$tools/stamp"
}

# Jars and zips have the version in their names, so those of an earlier one would stay beside the new ones.
delete_other_versions() {
  local version jar
  version=$(LC_ALL=C sed -n 's|^  <version>\(.*\)</version>|\1|p' "$root/pom.xml")
  for jar in "$root"/core/api/target/moorage-api-[0-9]*.jar; do
    if [ -f "$jar" ] && [[ $jar != *-"$version"*.jar ]]; then rm -rf "$root"/*/*/target; fi
  done
}

# Runs Maven so that it compiles only the edited files and those that depend on their declarations. It builds into each
# module's "target", or into build_directory if that is set.
maven_incrementally() {
  delete_other_versions
  compile_build_tools
  prepare_quietly "$java_home/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$root/.build/incremental-build" \
    io.moorage.build.StaleClasses "$root" "${build_directory:-target}"
  maven -Dmaven.compiler.useIncrementalCompilation=false "-Dmoorage.buildDirectory=${build_directory:-target}" "$@"
}

# Sets last_build to the directory of the last build, if there is one.
is_built() {
  local name
  [ -f "$root/.build/app" ] && read -r name <"$root/.build/app" || return 1
  last_build=$root/.build/$name
  [ -f "$last_build/moor.jar" ]
}

is_up_to_date() {
  local stamp=$root/.build/stamp
  [ -f "$stamp" ] && is_built || return 1
  [ "$1" != benchmarks ] || [ "$(cat "$stamp")" = benchmarks ] || return 1
  # Directories count too: a deleted file leaves no other trace.
  [ -z "$(cd "$root" && find . \
    \( -name target -o -name node_modules -o -name .git -o -name .build -o -path '*/src/test' -o -path '*/src/fixtures' \) -prune -o \
    \( -name pom.xml -o -name 'package*.json' -o -path '*/src/*' \) -newer "$stamp" -print 2>/dev/null | head -n 1)" ]
}

# The console includes the manual. An edit of the manual alone is worth a build only for a release.
require_current_manual() {
  [ -z "$(find "$root/docs" -newer "$root/.build/stamp" 2>/dev/null)" ] || rm "$root/.build/stamp"
}

# Commands run from a copy of the build, because a JVM fails to load classes once its jars are replaced.
keep_built() {
  local name directory
  name=app-$(date +%Y%m%d-%H%M%S)-$$
  mkdir "$root/.build/$name"
  cp -R "$root/distribution/launcher/target/moor.jar" "$root/distribution/launcher/target/lib" "$root/.build/$name/"
  for directory in plugins maven bench; do
    if [ -d "$root/distribution/launcher/target/$directory" ]; then
      cp -R "$root/distribution/launcher/target/$directory" "$root/.build/$name/"
    fi
  done
  echo "$name" >"$root/.build/app"
  # The last three stay, for processes that still run from them.
  find "$root/.build" -maxdepth 1 -name 'app-*' | sort -r | tail -n +4 | while IFS= read -r old; do rm -rf "$old"; done
}

# Reads Maven's output and prints one line for each module.
print_progress() {
  local line module='Building Moorage :: (.*) [^ ]+ +(\[[0-9]+/[0-9]+\])$'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then say "  ${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"; fi
  done
}

# Concurrent builds would write to the same target directories.
with_build_lock() {
  mkdir -p "$root/.build"
  exec 9>"$root/.build/lock"
  if command -v flock >/dev/null; then flock 9; fi
  "$@" 9>&-
  exec 9>&-
}

# Packages module $1 and its dependencies, without tests. The other arguments are Maven options.
package_module() {
  say "moor: building (log: .build/build.log)"
  if ! maven_incrementally -T1C -Dmoorage.skipAnalysis -Dmoorage.test.skipCompile -DskipTests "${@:2}" -pl "$1" -am package \
    2>&1 </dev/null | tee "$root/.build/build.log" | print_progress; then
    tail -n 30 "$root/.build/build.log" >&2
    fail "The build failed." "Maven's last output is above; the full log is $root/.build/build.log." \
      "Fix the error above and retry."
  fi
}

# Builds the product if the sources changed. $1 is "benchmarks" to include them.
build() {
  need_java jdk
  is_up_to_date "$1" || with_build_lock compile "$1"
}

compile() {
  local arguments=(distribution/launcher) started=$SECONDS
  # The previous holder of the lock may have done the work.
  if is_up_to_date "$1"; then return; fi
  [ "$1" = benchmarks ] || arguments+=(-Dmoorage.skipBenchmarks)
  need_maven
  want_npm
  # The stamp predates the build, so that an edit during the build triggers another.
  echo "$1" >"$root/.build/stamp.new"
  # Maven would leave unused dependencies, and the plugins and jars of another version.
  rm -rf "$root/distribution/launcher/target"/{lib,bench,plugins,maven}
  package_module "${arguments[@]}"
  keep_built
  mv "$root/.build/stamp.new" "$root/.build/stamp"
  say "moor: built in $((SECONDS - started)) s."
}

document_api() { JAVA_HOME=$java_home bash "$root/distribution/launcher/scripts/document-api.sh" "$app"; }

# Builds the client jar of frameworks/$1 if its sources changed. Every client includes the Mesos driver.
build_client() {
  local jar=$root/.build/clients/moorage-$1.jar
  local sources=("$root/pom.xml" "$root"/{core/zookeeper,frameworks/mesos-driver,frameworks/"$1"}/{pom.xml,src/main})
  if [ ! -f "$jar" ] || [ -n "$(find "${sources[@]}" -newer "$jar" 2>/dev/null)" ]; then
    with_build_lock compile_client "$1"
  fi
}

compile_client() {
  local jar=$root/.build/clients/moorage-$1.jar
  need_java jdk
  need_maven
  package_module "frameworks/$1"
  mkdir -p "$root/.build/clients"
  # Renaming leaves the old file intact for running frameworks.
  cp "$root/frameworks/$1/target/moorage-$1.jar" "$jar.new"
  mv "$jar.new" "$jar"
}

# Adds plugin $1 from module $2 to the last build. Nothing else builds it, because its SDK is a large download.
add_optional_plugin() {
  local zip=$root/.build/optional/$1.zip
  local sources=("$root/pom.xml" "$root/$2"/{pom.xml,src/main})
  if [ ! -f "$zip" ] || [ -n "$(find "${sources[@]}" -newer "$zip" 2>/dev/null)" ]; then
    compile_optional_plugin "$@"
  fi
  mkdir -p "$app/plugins/optional"
  cp "$zip" "$app/plugins/optional"
}

compile_optional_plugin() {
  local zip=$root/.build/optional/$1.zip
  need_maven
  package_module "$2"
  mkdir -p "$root/.build/optional"
  cp "$root/$2/target/$1.zip" "$zip.new"
  mv "$zip.new" "$zip"
}
