# shellcheck shell=bash
# Finds Java. need_java and need_runtime set java_home and java_version.

JDK_MIN=21

# Selects the runtime of a release archive, or another Java if the archive has none.
need_runtime() {
  if [ -z "${MOOR_JAVA_HOME:-}" ] && [ -x "$root/runtime/bin/java" ]; then
    java_home=$root/runtime
    java_version_of "$java_home"
  else
    need_java jre
  fi
}

# Selects a Java, or exits with instructions for installing one. $1 is "jdk" (with javac) or "jre".
need_java() {
  if ! choose_java "$1"; then
    . "$libexec/java-install.sh"
    install_java_or_fail "$1"
  fi
  java_version_of "$java_home"
}

# Sets java_home to MOOR_JAVA_HOME, or else to the newest suitable Java. Returns 1 if that is unsuitable or there is none.
choose_java() {
  local best=0 candidate java_candidates
  java_home=${MOOR_JAVA_HOME:-}
  if [ -n "$java_home" ]; then
    is_good_java "$java_home" "$1"
    return
  fi
  find_java_candidates
  for candidate in "${java_candidates[@]}"; do
    if [ -n "$candidate" ] && is_good_java "$candidate" "$1" && [ "$java_version" -gt "$best" ]; then
      best=$java_version
      java_home=$candidate
    fi
  done
  [ -n "$java_home" ]
}

# Sets java_candidates to every directory that may be a JDK, the preferred ones first.
find_java_candidates() {
  local usual=(/usr/lib/jvm/* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/*
    /Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home)
  local rest=${PATH:-}: directory candidate on_path=
  while [ -n "$rest" ]; do
    directory=${rest%%:*} rest=${rest#*:}
    [[ -f $directory/java && -x $directory/java ]] || continue
    # Comparing files saves starting readlink.
    if [[ $directory == /*/bin && ! -L $directory/java && -f ${directory%/*}/release ]]; then on_path=$directory/java; fi
    for candidate in "${JAVA_HOME:-}" "${usual[@]}"; do
      if [ -n "$candidate" ] && [ ! -L "$candidate" ] && [ "$directory/java" -ef "$candidate/bin/java" ]; then on_path=$candidate/bin/java; fi
    done
    [ -n "$on_path" ] || on_path=$(readlink -f "$directory/java" 2>/dev/null || echo "$directory/java")
    break
  done
  java_candidates=("${JAVA_HOME:-}" "${on_path%/*/*}" "${usual[@]}")
}

is_good_java() {
  java_version_of "$1"
  [ "$java_version" -ge "$JDK_MIN" ] && { [ "$2" = jre ] || [ -x "$1/bin/javac" ]; }
}

# Sets java_version to the feature version of the Java in directory $1, or to 0, and java_release to its full version.
# Reading the release file saves starting a JVM.
java_version_of() {
  local line version=
  java_version=0 java_release=
  [ -x "$1/bin/java" ] || return 0
  if [ -r "$1/release" ]; then
    while IFS= read -r line; do
      case $line in JAVA_VERSION=*) version=${line#JAVA_VERSION=} ;; esac
    done <"$1/release"
  else
    version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version //p') || true
  fi
  version=${version//\"/}
  java_release=$version
  version=${version#1.}
  version=${version%%[!0-9]*}
  java_version=${version:-0}
}
