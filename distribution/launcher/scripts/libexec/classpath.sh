# shellcheck shell=bash
# "moor classpath".

classpath_usage() {
  cat <<'TEXT'
Usage: moor classpath NAME
Print the path of a jar that connects a framework to Moorage.
  mesos    replaces libmesos, for Spark 3 and other JVM frameworks (docs/extend/mesos-frameworks.md)
  spark    is the cluster manager for Spark 4 (docs/workloads/spark.md)
TEXT
}

print_classpath() {
  local module
  case $* in
    mesos) module=mesos-driver ;;
    spark) module=spark ;;
    *) classpath_usage >&2 && exit 2 ;;
  esac
  if is_archive; then
    printf '%s\n' "$root/clients/moorage-$module.jar"
  else
    build_client "$module"
    printf '%s\n' "$root/.build/clients/moorage-$module.jar"
  fi
}
