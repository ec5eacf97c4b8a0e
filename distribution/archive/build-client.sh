#!/usr/bin/env bash
# Packs the client archive, which runs on any system with Java 21, and prints its path.
# Usage: build-client.sh [DIRECTORY [OUTPUT_DIRECTORY]]      The arguments are those of build-archive.sh.
set -euo pipefail
export LC_ALL=C

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
built=${1:-$root/distribution/launcher/target}
target=${2:-$here/target}
# shellcheck source=distribution/archive/pack.sh
. "$here/pack.sh"
# shellcheck source=/dev/null # It is checked with ./moor.
. "$root/distribution/launcher/scripts/libexec/client.sh"
name=moorage-client-$version
content=$target/content/$name

rm -rf "$target/content"
mkdir -p "$content/lib" "$content/libexec"
# Java skips the absent jars in the class path of moor.jar.
cp "$here/client/moor" "$root/LICENSE" "$built/moor.jar" "$content"
cp "$root/distribution/launcher/scripts/libexec/locale.sh" "$content/libexec"
sed 's/$/\r/' "$here/client/moor.cmd" >"$content/moor.cmd"
# "moor version" also needs moorage-wire.
# Conscrypt has 7 MB of native code for five platforms. This archive's launchers enable the C2 compiler instead, with which the JDK's
# own cryptography is fast.
for jar in ${CLIENT_JARS/conscrypt-openjdk-uber/} moorage-wire; do cp "$built/lib/$jar"[-.][0-9]*.jar "$content/lib"; done
pack "$name" "$target/$name.tar.gz"
printf '%s\n' "$target/$name.tar.gz"
