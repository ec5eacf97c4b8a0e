#!/usr/bin/env bash
# Completes a build's Maven repository: runs split-api.sh, and adds the sources and Javadoc jars. This is separate from the Maven
# build, so that only "moor publish" and "moor dist" wait for it.
# Usage: document-api.sh DIRECTORY      DIRECTORY has lib and maven; JAVA_HOME is a JDK
set -euo pipefail
shopt -s nullglob

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
built=${1:?the directory of the build is missing}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
bash "$root/distribution/launcher/scripts/split-api.sh" "$built"
class_path=$(printf '%s:' "$built"/lib/*.jar "$built"/maven/io/moorage/*/*/*[0-9A-Z].jar)
# shellcheck source=distribution/launcher/scripts/api-jars.sh
. "$root/distribution/launcher/scripts/api-jars.sh"

# One reference covers all modules, so that its overview and links work from each module's jar.
generate() {
  echo "moor: generating the Javadoc of the plugin API" >&2
  local sources
  sources=$(printf '%s:' "$scratch"/sources/* "$root/core/replay/src/main/java")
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
for pom in "$built"/maven/io/moorage/moorage-{api,workload,operator,plugin-testkit}/*/*.pom; do
  names+=("${pom%.pom}")
  [ "${pom%.pom}-javadoc.jar" -nt "${pom%.pom}.jar" ] || outdated=yes
done
[ "$outdated" = yes ] || exit 0

mkdir "$scratch/sources"
for module in core/api core/workload core/operator plugins/plugin-testkit; do
  sources=$scratch/sources/${module#*/}
  cp -R "$root/$module/src/main/java" "$sources"
  for source in $(internal_sources "$module"); do rm "$sources/$source"; done
  for pom in "$built/maven/io/moorage/moorage-${module#*/}"/*/*.pom; do pack "$sources" "${pom%.pom}-sources.jar"; done
done
generate
for name in "${names[@]}"; do
  cp "$scratch/javadoc.jar" "$name-javadoc.jar.$$"
  mv "$name-javadoc.jar.$$" "$name-javadoc.jar"
done
