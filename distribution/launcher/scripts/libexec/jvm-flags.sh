# shellcheck shell=bash
# The JVM flags of each command.

# Columns: the commands, the first JDK version that gets the flags, and the flags. A JVM does not start with an unknown flag.
#
# server   up, agent, master and proxy. The heap may grow to half of the host's or container's memory; compressed pointers
#          cap it near 30 GiB. Compact object headers shrink a master's heap, which holds mostly small objects. The class
#          archive keeps its own address, because relocating it would copy all of it into private memory.
#          Without a name server in resolv.conf, Netty would ask a public one; glibc asks the host itself.
# up and agent
#          They use only the C1 compiler: C2 takes 25 MB, and needs tens of thousands of tasks to earn back its CPU time.
#          They compile a method after 16 calls; with the default, the first 256 launches would run in the interpreter.
#          The heap starts small, because a large one fills up before its first collection, which costs 55 MB.
#          The survivor spaces hold the buffers of a transfer, which would otherwise be promoted.
#          With C1's small default code cache, up would run a full collection during its first launch.
#          With the default threshold, the code that is compiled for its first large transfer would cause one.
# rehearse In addition to those of bench. A replay has so much hot code that, with full inlining, C2 compiles for minutes.
# small    A master with one or two CPUs. There, C2 and its profiling double the CPU time of a burst on a new leader.
# large    A master that was given a heap of 4 GiB or more. With so many tasks, C2 pays off on any host, and so do huge pages.
# cli      Every other command but bench and rehearse. It compiles only hot methods, chiefly the arithmetic of TLS. At exit, it does
#          not wait 300 ms for a thread that reads events. A small young generation keeps a transfer from touching much memory.
JVM_FLAG_TABLE='
all      21   -Djava.util.concurrent.ForkJoinPool.common.parallelism=4
all      23   --sun-misc-unsafe-memory-access=allow
server   21   -XX:MaxRAMPercentage=50 -XX:+UseCompressedOops -XX:+ExitOnOutOfMemoryError
server   25   -XX:TrimNativeHeapInterval=5000 -XX:+UseCompactObjectHeaders
server   21   -Dio.netty.resolver.dns.defaultNameServerFallback=127.0.0.1
server   21   -Dio.netty.jfr.enabled=false -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
up       21   -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms32m -XX:ReservedCodeCacheSize=128m
up       21   -XX:Tier0InvokeNotifyFreqLog=3 -XX:Tier3InvocationThreshold=16 -XX:Tier3MinInvocationThreshold=16
up       21   -XX:NewSize=16m -XX:SurvivorRatio=4 -XX:SweeperThreshold=40
bench    21   -XX:+UseSerialGC -XX:NewSize=512m
rehearse 21   -XX:MaxInlineLevel=6 -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000
agent    21   -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms32m
agent    21   -XX:Tier0InvokeNotifyFreqLog=3 -XX:Tier3InvocationThreshold=16 -XX:Tier3MinInvocationThreshold=16
agent    21   -XX:NewSize=16m -XX:SurvivorRatio=4
master   21   -XX:+UseG1GC -XX:MaxGCPauseMillis=50
small    21   -XX:TieredStopAtLevel=1
small    21   -XX:Tier0InvokeNotifyFreqLog=3 -XX:Tier3InvocationThreshold=16 -XX:Tier3MinInvocationThreshold=16
large    21   -XX:+UseTransparentHugePages
proxy    21   -XX:+UseSerialGC -Xms32m
cli      21   -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:MaxNewSize=32m
cli      21   -XX:Tier3InvocationThreshold=1500 -XX:Tier3MinInvocationThreshold=750 -XX:Tier3CompileThreshold=6000
cli      21   -XX:CompileCommand=quiet -XX:CompileCommand=inline,java.lang.Math::multiplyHigh
cli      21   -XX:CompileCommand=inline,java.lang.Math::unsignedMultiplyHigh
cli      22   -XX:UserThreadWaitAttemptsAtExit=0
'

# Appends the flags of command $1 to the caller's array flags.
add_jvm_flags() {
  local command=$1 kind=cli group=all size=all
  case $command in ingress) command=proxy ;; rehearse) command=bench group=rehearse ;; esac
  case $command in up | agent | master | proxy | bench) kind=$command ;; esac
  case $command in up | agent | master | proxy) group=server ;; esac
  if [ "$command" = master ]; then
    # nproc would print these limits of OpenMP instead.
    case $(OMP_NUM_THREADS='' OMP_THREAD_LIMIT='' nproc 2>/dev/null) in 1 | 2) size=small ;; esac
    if [[ $OSTYPE == linux* && ${MOOR_JAVA_OPTS:-} =~ -Xmx([4-9]|[1-9][0-9]+)([gG]|[0-9]{3}[mM]) ]]; then size=large; fi
  fi
  local IFS=$'\n' rows row
  # shellcheck disable=SC2206 # a here-string would need a pipe or a temporary file
  rows=($JVM_FLAG_TABLE)
  IFS=' '
  for row in "${rows[@]}"; do
    case ${row%% *} in all | "$group" | "$kind" | "$size") ;; *) continue ;; esac
    # shellcheck disable=SC2086 # the columns
    set -- $row
    [ "$java_version" -lt "$2" ] || flags+=("${@:3}")
  done
  # JNA would run ldconfig for this list, which plugins need to load a library by its short name.
  [ "$group" != server ] ||
    flags+=("-Djna.platform.library.path=/usr/lib/$HOSTTYPE-linux-gnu:/lib/$HOSTTYPE-linux-gnu:/usr/lib64:/lib64:/usr/lib:/lib:/usr/local/lib")
}
