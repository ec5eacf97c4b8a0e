#!/usr/bin/env bash
# Packs the release archive: the launcher, what it runs, what plugins are built against, a Java runtime, the examples. The same commit, JDK and tar give the
# same bytes.
# Usage: build-archive.sh [FOLDER [OUTPUT_DIRECTORY]]      FOLDER has moor.jar, lib, bench, plugins and maven; distribution/launcher/target unless said
# MOOR_ARCH (x64 or arm64) and MOOR_RUNTIME_JDK select another architecture or JDK.
set -euo pipefail
export LC_ALL=C

fail() {
  printf 'build-archive: %s\n' "$*" >&2
  exit 1
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
built=${1:-$root/distribution/launcher/target}
target=${2:-$here/target}

[ "$(uname -s)" = Linux ] || fail "Cannot build the archive on $(uname -s): its Java runtime must be linked on Linux."
[ -d "$built/bench" ] || fail "'$built' holds no complete build. Run ./moor dist, which builds first."

# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"
# shellcheck source=distribution/archive/pack.sh
. "$here/pack.sh"
name=moorage-$version
archive=$target/$name-linux-$cpu.tar.gz

runtime=$here/target/runtime$(cache_suffix)
"$here/link-runtime.sh" "$runtime"
rm -rf "$target/content"
mkdir -p "$target/content/$name/clients"
cp "$root/frameworks/mesos-driver/target/moorage-mesos-driver.jar" "$root/frameworks/spark/target/moorage-spark.jar" \
  "$target/content/$name/clients"
mkdir -p "$target/content/$name/clients/python/src/moorage"
cp "$root/distribution/python/pyproject.toml" "$target/content/$name/clients/python"
cp "$root"/distribution/python/src/moorage/{*.py,py.typed} "$target/content/$name/clients/python/src/moorage"
cp -R "$root/moor" "$root/README.md" "$root/CHANGELOG.md" "$root/LICENSE" "$root/SECURITY.md" "$root/examples" "$root/docs" \
  "$root/distribution/launcher/scripts/libexec" "$built/moor.jar" "$built/lib" "$built/bench" "$built/plugins" "$built/maven" \
  "$target/content/$name"
# The launcher names the client cache after this, because two builds of one commit have files of the same name and time.
(export LC_ALL=C && cat "$built"/lib/*.jar) | cksum >"$target/content/$name/libexec/jars.sum"
cp -R "$runtime" "$target/content/$name/runtime"
"$here/fetch-restic.sh" "$target/content/$name"
"$here/fetch-uv.sh" "$target/content/$name"
mkdir -p "$target/content/$name/plugins/optional"
cp "$root/plugins/ec2-provider/target/ec2.zip" "$root/plugins/gce-provider/target/gce.zip" "$root/plugins/s3-store/target/s3.zip" \
  "$target/content/$name/plugins/optional"
# The manual refers to these sources by their path in a checkout.
for example in plugins/example-scheduler plugins/example-crew; do
  mkdir "$target/content/$name/$example"
  cp -R "$root/$example/README.md" "$root/$example/src" "$target/content/$name/$example"
done
# Maven's own notes in there tell the time of the build.
find "$target/content/$name/maven" -type f ! -name '*.jar' ! -name '*.pom' -delete
pack "$name" "$archive"
printf 'build-archive: %s has %s bytes, sha256 %s\n' "$archive" "$(wc -c <"$archive")" "$(sha256sum "$archive" | cut -d ' ' -f 1)"
