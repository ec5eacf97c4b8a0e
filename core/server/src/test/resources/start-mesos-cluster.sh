#!/bin/sh
# Starts a cluster as one of Mesos is started: a master, and an agent that finds it by a file. MASTER and AGENT are the two programs, DIR has all that they write.
set -e
export MESOS_HOSTNAME=localhost MESOS_LOG_DIR="$DIR/log" MESOS_HOSTNAME_LOOKUP=false

$MASTER --ip=127.0.0.1 --port=0 --work_dir="$DIR/master" --registry=in_memory --quorum=1 \
    --zk_session_timeout=10secs --agent_ping_timeout=1secs --max_agent_ping_timeouts=60 --offer_timeout=10mins \
    --min_allocatable_resources='cpus:0.01|mem:32' --weights=trace=2.5 --cluster=traces --no-authenticate_agents > "$DIR/master.out" 2>&1 &
echo $! > "$DIR/pids"

until [ -s "$DIR/master/ports.json" ]; do
    kill -0 $! || exit 1
    sleep 0.1
done
sed 's/.*"http":\([0-9]*\).*/127.0.0.1:\1/' "$DIR/master/ports.json" > "$DIR/zk"

$AGENT --master="file://$DIR/zk" --ip=127.0.0.1 --port=0 --work_dir="$DIR/agent" --launcher=posix \
    --isolation=posix/cpu,posix/mem --containerizers=mesos --resources='cpus:16;mem:16384;disk:10240;ports:[31000-32000]' \
    --attributes='rack:r1;level:3' --no-switch_user > "$DIR/agent.out" 2>&1 &
echo $! >> "$DIR/pids"
