#!/usr/bin/env bash
# Links the Java runtime of the archive and the image. An existing one is kept until the JDK changes.
# Usage: link-runtime.sh DIRECTORY
# The JDK is MOOR_RUNTIME_JDK, else JAVA_HOME, else that of the javac on PATH. It must be for the architecture MOOR_ARCH.
set -euo pipefail

# What jdeps names, without what only unused parts of libraries ask for (java.desktop, java.compiler); zipfs and httpserver
# are found by name alone: plugins are zips, and the examples serve pages by jwebserver; jdk.net keeps the grid's idle connections alive.
MODULES=java.base,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"
runtime=${1:?the directory of the runtime is missing}
java_home=${MOOR_RUNTIME_JDK:-${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac || echo /none/none)")")")}}

fail() {
  printf "link-runtime: Cannot link a runtime for %s from '%s': %s\n" "$cpu" "$java_home" "$*" >&2
  exit 1
}

jdk_property() { sed -n "s/^$1=\"\(.*\)\"/\1/p" "$java_home/release"; }

[[ -x $java_home/bin/jlink && -f $java_home/release ]] || fail "it has no jlink. Use a JDK of 21 or newer."
java_version=$(jdk_property JAVA_VERSION)
[ "${java_version%%[!0-9]*}" -ge 21 ] || fail "it has version $java_version. Use a JDK of 21 or newer."
platform="$(jdk_property OS_NAME) $(jdk_property OS_ARCH)"
[ "${platform/amd64/x86_64}" = "Linux $(machine_of "$cpu")" ] || fail "it is for $platform. Use a JDK for Linux $(machine_of "$cpu")."
[ "$(jdk_property LIBC)" != musl ] || fail "it is for musl. Use a JDK for glibc."

mkdir -p "$(dirname "$runtime")"
# The archive and the image share this runtime and may be built at the same time.
exec 9>"$runtime.lock"
flock 9
made_of="$(cksum <"$java_home/release") $(cksum <"${BASH_SOURCE[0]}")"
if [ -d "$runtime" ] && [ "$(cat "$runtime.made-of" 2>/dev/null || true)" = "$made_of" ]; then exit 0; fi
rm -rf "$runtime" "$runtime.made-of"

# A foreign JDK links itself under emulation, because jlink reads only the modules of its own version, and some JDKs ship none.
run=(env) strip=--strip-debug
if is_foreign; then
  run=("$("$here/fetch-debian.sh" emulator)")
  # The host's objcopy cannot strip foreign libraries.
  strip=--strip-java-debug-attributes
  echo "link-runtime: linking the runtime for $cpu under emulation, which takes minutes." >&2
fi

# JDK 21 keeps elliptic curves, which TLS and the cluster's keys need, and most random generators outside java.base.
for module in $("${run[@]}" "$java_home/bin/java" --list-modules); do
  case ${module%@*} in jdk.crypto.ec | jdk.random) MODULES+=,${module%@*} ;; esac
done

"${run[@]}" "$java_home/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --add-modules "$MODULES" "$strip" --no-header-files \
  --no-man-pages --compress zip-6 --output "$runtime" >&2
[ -z "$(find "$runtime" -type l -lname '/*')" ] || fail "the result has links to files of this host. Use another JDK."
# Without a key of this kind no secured master starts.
"${run[@]}" "$runtime/bin/keytool" -genkeypair -keyalg EC -groupname secp256r1 -dname CN=trial -keystore "$runtime/trial" \
  -storepass trial-only >/dev/null 2>&1 || fail "the result cannot create elliptic-curve keys. Use another JDK."
rm "$runtime/trial"
# An archive of loaded classes makes each start faster. Servers use compact object headers, which need their own. A JDK without the
# flag writes the default one again.
"${run[@]}" "$runtime/bin/java" -Xshare:dump >/dev/null
"${run[@]}" "$runtime/bin/java" -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockExperimentalVMOptions -XX:+UseCompactObjectHeaders \
  -Xshare:dump >/dev/null
# The SBOM describes the runtime with these.
"${run[@]}" "$runtime/bin/java" -XshowSettings:properties -version 2>&1 |
  sed -En 's/^ *(java\.runtime\.(name|version)|java\.vm\.name|java\.vendor(\.url)?|os\.arch) = /\1=/p' >"$runtime/origin.properties"
printf '%s\n' "$made_of" >"$runtime.made-of"
