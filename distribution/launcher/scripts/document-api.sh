#!/usr/bin/env bash
# Adds the sources and Javadoc jars of the plugin API to a build's Maven repository. This is separate from the Maven
# build, so that only "moor publish" and "moor dist" wait for it.
# Usage: document-api.sh DIRECTORY      DIRECTORY has lib and maven; JAVA_HOME is a JDK
set -euo pipefail
shopt -s nullglob

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
built=${1:?the directory of the build is missing}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
class_path=$(printf '%s:' "$built"/lib/*.jar "$built"/maven/io/moorage/*/*/*[0-9A-Z].jar)

# Packs directory $1 as jar $2. The fixed date keeps the release archive reproducible.
pack() {
  "$JAVA_HOME/bin/jar" --create --no-manifest --date 2000-01-01T00:00:00Z --file "$2.$$" -C "$1" .
  mv "$2.$$" "$2"
}

# One reference covers all modules, so that its overview and links work from each module's jar.
generate() {
  echo "moor: generating the Javadoc of the plugin API" >&2
  local sources
  sources=$(printf '%s/src/main/java:' "$root"/{core/api,core/workload,plugins/plugin-testkit,core/replay})
  # The test kit refers to JUnit and AssertJ, which are not in the build; their names appear without links.
  "$JAVA_HOME/bin/javadoc" -J-XX:TieredStopAtLevel=1 -quiet -notimestamp -Xdoclint:none --ignore-source-errors \
    -encoding UTF-8 -classpath "${class_path%:}" -sourcepath "${sources%:}" -notree \
    -doctitle 'Moorage plugin API' -windowtitle 'Moorage plugin API' -overview "$root/core/api/src/main/javadoc/overview.html" \
    -group 'Interfaces and values' 'io.moorage.api*' -group 'Scheduler library' 'io.moorage.workload*' \
    -group 'Test kit' 'io.moorage.testkit*' \
    -subpackages io.moorage.api:io.moorage.workload:io.moorage.testkit -d "$scratch/reference" >"$scratch/log" 2>&1 || {
    cat "$scratch/log" >&2
    exit 1
  }
  # The bundled fonts would add 4 MB to each jar.
  rm -rf "$scratch/reference/resource-files/fonts"
  pack "$scratch/reference" "$scratch/javadoc.jar"
}

names=()
outdated=no
for module in core/api core/workload plugins/plugin-testkit; do
  for pom in "$built/maven/io/moorage/moorage-${module#*/}"/*/*.pom; do
    name=${pom%.pom}
    names+=("$name")
    if [ "$name-javadoc.jar" -nt "$name.jar" ]; then continue; fi
    outdated=yes
    pack "$root/$module/src/main/java" "$name-sources.jar"
  done
done
if [ "$outdated" = yes ]; then
  generate
  for name in "${names[@]}"; do
    cp "$scratch/javadoc.jar" "$name-javadoc.jar.$$"
    mv "$name-javadoc.jar.$$" "$name-javadoc.jar"
  done
fi
