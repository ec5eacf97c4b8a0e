# shellcheck shell=bash
# Runs client commands with only their own jars and the client cache.

# The commands that need only the jars below, and those jars. Java opens every jar of the class path when it looks for a service,
# and opening the servers' jars would take longer than the command. ClientClassPathTest checks both lists.
CLIENT_COMMANDS='agents alerts batch bundles connect convert deactivate deployments describe diff drain events exec explain fields files frameworks history init jobs
  kill login logout logs maintenance mark-gone masters metrics pause priority promote ps quota reactivate reserve restart resume rm rollback run
  pool port-forward rebalance resource scale secret shares signal store top unreserve usage volume weight'
CLIENT_JARS='moorage-cli moorage-cli-client moorage-cli-cluster moorage-cli-migration moorage-api moorage-codec moorage-content
  moorage-endpoints moorage-link moorage-operator moorage-protocol moorage-trust moorage-workload moorage-zookeeper
  jackson-annotations-2 jackson-core-2 jackson-databind-2 jackson-dataformat-cbor-2
  jackson-datatype-jdk8-2 jackson-datatype-jsr310-2 jspecify pcollections pf4j picocli snakeyaml-engine
  commons-compress commons-io commons-lang3 conscrypt-openjdk-uber'

# Keeps the name of a cache below the 255 bytes of a file name.
CACHE_ID_MAX=160

is_client_command() {
  local name
  # ZooKeeper's client needs the other jars, and an @FILE may hold its address.
  case " $* ${MOOR_MASTER:-}" in *zk://* | *" @"*) return 1 ;; esac
  # The JVM rejects these flags beside a cache.
  case "${MOOR_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in *-Xshare:* | *SharedArchiveFile*) return 1 ;; esac
  for name in $CLIENT_COMMANDS; do [ "$name" != "$1" ] || return 0; done
  return 1
}

# Returns whether the class ShortPath can run the command. It would pass any other one on, but without the classes in its cache.
takes_short_path() {
  local word
  case $1 in ps | describe | explain | logs) ;; *) return 1 ;; esac
  for word in "${@:2}"; do
    case $word in -m | --master | -o) ;; -* | text) return 1 ;; esac
  done
  [[ $1 != ps || $# = 1 || ($2 == -* && $(($# % 2)) = 1) ]]
}

# Replaces this process with the command if the client cache exists. Otherwise it appends to the caller's array flags
# the properties with which the command creates the cache in the background (see the class ClientCache).
try_client_cache() {
  local client_cache client_jars client_class_path changed option=SharedArchiveFile kind=client main=Moor
  if takes_short_path "$@"; then kind=short main=ShortPath; fi
  # Bash repeats its warning about a missing locale when it returns to it.
  find_client_cache "$kind" 2>/dev/null
  [ -n "$client_cache" ] || return 0
  flags+=("-Dmoorage.cache.maker=$root/moor" "-Dmoorage.cache.client=$client_cache")
  [ -s "$client_cache" ] || return 0
  if find_change_since_client_cache; then
    rm -f "$client_cache" 2>/dev/null || true
    return 0
  fi
  add_client_flags "$1"
  add_portable_cache_flags
  [ "$java_version" -lt "$AOT_CACHE_FROM" ] || option=AOTCache
  flags+=("-XX:$option=$client_cache" -Xlog:disable -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
  # A checksum would take a tenth of the command's time. If damage crashes the JVM, the next command runs without the cache.
  flags+=("-XX:OnError=rm -f \"\$HOME\"/.moor/cache/${client_cache##*/}")
  add_final_flags
  exec "$java_home/bin/java" "${flags[@]}" -cp "$client_class_path" "io.moorage.cli.$main" "$@"
}

# Appends the flags of client command $1. A cache needs the same ones as its training run.
add_client_flags() {
  add_jvm_flags "$1"
  if [ "$java_version" = 25 ]; then
    # Reflection would generate classes for methods that are called once, and the cache has no profiles to replay.
    flags+=(-Djdk.reflect.useNativeAccessorOnly=true -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining)
    # The arithmetic of a handshake is hot from its first call.
    flags+=('-XX:CompileCommand=CompileThresholdScaling,sun.security.util.math.intpoly.*::*,0.05')
  fi
  # The manifest of moor.jar allows this for all other commands.
  [ "$java_version" -lt 24 ] || flags+=(--enable-native-access=ALL-UNNAMED)
}

# Sets client_cache, client_jars and client_class_path for the cache $1 ("client" or "short"); all are empty if there can be none.
# JDK 25 would run a cache's
# classes even after their jar has changed. So the file's name identifies the JDK and the build: a checkout has a directory
# for each build, and an archive has the checksum of its jars.
find_client_cache() {
  # The name must not depend on the locale, which differs in the process that creates the cache.
  local LC_ALL=C name jar cache_directory checksum='' id
  client_cache='' client_class_path='' client_jars=()
  find_cache_directory
  [ -n "$cache_directory" ] || return 0
  for name in $CLIENT_JARS; do
    for jar in "$app/lib/$name"[-.][0-9]*.jar; do
      [ -f "$jar" ] || continue
      client_jars+=("$jar")
      client_class_path+=${client_class_path:+:}$jar
    done
  done
  [ ! -f "$libexec/jars.sum" ] || read -r checksum _ <"$libexec/jars.sum"
  id=${java_home#"$app"}$app$checksum
  [ "${#id}" -le "$CACHE_ID_MAX" ] || id=${id: -$CACHE_ID_MAX}
  id=$java_release-$id
  client_cache=$cache_directory/$1-${id//[!a-zA-Z0-9]/-}
}

# Sets changed to the newest of the JDK and the jars, if it is newer than the client cache. Returns 1 if none is.
find_change_since_client_cache() {
  local file
  changed=$client_cache
  for file in "$java_home/lib" "$app/lib" ${client_jars[@]+"${client_jars[@]}"}; do
    [[ ! $file -nt $changed ]] || changed=$file
  done
  [ "$changed" != "$client_cache" ]
}
