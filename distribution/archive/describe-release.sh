#!/usr/bin/env bash
# Writes sbom.cdx.json and THIRD-PARTY-NOTICES.txt into the directory of a release.
# Usage: describe-release.sh DIRECTORY VERSION TIMESTAMP      JAVA_HOME, else the javac on PATH, is a JDK for this host
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
release=${1:?the directory of the release is missing}
work=$here/target/sbom
export JAVA_HOME=${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")}

mkdir -p "$work"
# Tests of several modules build archives at the same time.
exec 9>"$work.lock"
flock 9

# The list of dependencies changes only with the POMs. This goal builds nothing, so it can run beside another Maven.
inputs=$(cat "${BASH_SOURCE[0]}" "$root/pom.xml" "$root"/*/*/pom.xml | cksum)
if [ "$(cat "$work/inputs" 2>/dev/null || true)" != "$inputs" ]; then
  rm -f "$work/inputs"
  (cd "$root" && MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" "${MOOR_MAVEN:-$(command -v mvn || echo ./mvnw)}" -B -Dmoorage.skipAnalysis \
    -pl distribution/launcher,frameworks/spark,plugins/ec2-provider,plugins/gce-provider,plugins/s3-store -am \
    org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom) >"$work/maven.log" 2>&1 </dev/null || {
    tail -n 20 "$work/maven.log" >&2
    echo "describe-release: Cannot list the dependencies: Maven failed. Fix the error in $work/maven.log." >&2
    exit 1
  }
  printf '%s\n' "$inputs" >"$work/inputs"
fi

# Sources that were unpacked inside another repository must not get its commit.
if [ -e "$root/.git" ] && commit=$(git -C "$root" rev-parse --verify HEAD); then
  changes=$(git -C "$root" --no-optional-locks status --porcelain --untracked-files=normal)
  if [ -n "$changes" ]; then modified=true; else modified=false; fi
else
  echo "describe-release: The SBOM names no commit, because git cannot read one in '$root'. Build releases from a clone." >&2
  commit=unknown modified=unknown
fi

# The release's own jars provide Jackson.
class_path=$(printf '%s:' "$release"/lib/jackson-*.jar)$work/classes
"$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -cp "$class_path" -d "$work/classes" "$here"/sbom/*.java
"$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$class_path" DescribeRelease "$release" "$2" "$3" \
  "$work/dependencies.json" "$here"/sbom/{additions,embedded}.json "$root/core/ui/package-lock.json" "$commit" "$modified"
