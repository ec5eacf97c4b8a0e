#!/usr/bin/env bash
# Moves the @Internal types from the API jars of a build's Maven repository to the artifact moorage-internal. Only the test kit
# depends on that artifact, so a plugin's tests can run those types and its main code cannot compile against them. They share
# packages with the API, and each uses the other, so they cannot be a Maven module.
# Usage: split-api.sh DIRECTORY      DIRECTORY has lib and maven; JAVA_HOME is a JDK
set -euo pipefail
shopt -s nullglob

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
built=$(cd "${1:?the directory of the build is missing}" && pwd -P)
repository=$built/maven/io/moorage
version=$(basename "$repository"/moorage-api/*/)
test_kit=$repository/moorage-plugin-testkit/$version/moorage-plugin-testkit-$version.pom
internal=$repository/moorage-internal/$version/moorage-internal-$version
coordinates="<groupId>io.moorage</groupId><artifactId>moorage-internal</artifactId><version>$version</version>"

# The test kit's POM is edited last.
if grep -qF "$coordinates" "$test_kit"; then exit; fi
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# shellcheck source=distribution/launcher/scripts/api-jars.sh
. "$root/distribution/launcher/scripts/api-jars.sh"

for module in api workload operator; do
  mkdir "$scratch/$module"
  (cd "$scratch/$module" && "$JAVA_HOME/bin/jar" --extract --file "$built/lib/moorage-$module-$version.jar")
  for source in $(internal_sources "core/$module"); do
    mkdir -p "$scratch/internal/${source%/*}"
    type=$scratch/$module/${source%.java}
    mv "$type.class" "$type"\$*.class "$scratch/internal/${source%/*}"
  done
  pack "$scratch/$module" "$repository/moorage-$module/$version/moorage-$module-$version.jar"
done

mkdir -p "${internal%/*}"
pack "$scratch/internal" "$internal.jar"
cat >"$internal.pom" <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  $coordinates
  <description>Classes that the plugin API needs at run time. Do not depend on them.</description>
  <licenses><license><name>Apache-2.0</name></license></licenses>
</project>
POM
sed "s|^  <dependencies>|&<dependency>$coordinates<scope>runtime</scope></dependency>|" "$test_kit" >"$test_kit.$$"
mv "$test_kit.$$" "$test_kit"
