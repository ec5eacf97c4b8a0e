#!/usr/bin/env bash
# Packs a Maven repository with the plugin API, the test kit and the drivers for Mesos and Spark, and prints its path.
# Usage: build-maven.sh DIRECTORY OUTPUT_DIRECTORY      The arguments are those of build-archive.sh.
set -euo pipefail
export LC_ALL=C

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
built=${1:?the directory of the build is missing}
target=${2:?the output directory is missing}
# shellcheck source=distribution/archive/pack.sh
. "$here/pack.sh"
name=moorage-maven-$version
content=$target/content/$name

rm -rf "$target/content"
mkdir -p "$target/content"
cp -R "$built/maven" "$content"
find "$content" -type f ! -name '*.jar' ! -name '*.pom' -delete
# These jars include their libraries, so their POMs list none.
for module in mesos-driver spark; do
  file=$content/io/moorage/moorage-$module/$version/moorage-$module-$version
  mkdir -p "${file%/*}"
  cp "$root/frameworks/$module/target/moorage-$module.jar" "$file.jar"
  cat >"$file.pom" <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.moorage</groupId>
  <artifactId>moorage-$module</artifactId>
  <version>$version</version>
  <licenses><license><name>Apache-2.0</name></license></licenses>
</project>
POM
done
# Maven checks these when it downloads.
find "$content" \( -name '*.jar' -o -name '*.pom' \) | while IFS= read -r file; do
  for algorithm in sha1 sha256; do "${algorithm}sum" <"$file" | cut -d ' ' -f 1 >"$file.$algorithm"; done
done
compress "$name" "$target/$name.tar.gz"
printf '%s\n' "$target/$name.tar.gz"
