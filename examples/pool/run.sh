#!/bin/sh
# Runs a service, Ray, Spark and a batch job in one pool of four CPUs. See docs/operate/sharing.md.
# It needs moor and Spark 4's spark-submit on the PATH.
set -eu
cd "$(dirname "$0")"
spark_jar=${SPARK_JAR:-$(moor classpath spark)}

moor run pool.yaml

# Ray is alone at first, and takes every free CPU.
moor exec pool-ray -- bin/run python -c "$(cat ray_job.py)" &
ray=$!
sleep 40
moor shares

# Ray hands workers over to Spark, and then both make room for the batch job.
spark-submit --master "spark+moorage://${MOOR_MASTER:-127.0.0.1:5050}" --driver-class-path "$spark_jar" \
  --conf spark.moorage.role=spark --conf spark.dynamicAllocation.enabled=true --conf spark.log.level=WARN spark_job.py &
spark=$!
sleep 40
moor run batch.yaml &
batch=$!
sleep 3
moor shares

wait "$batch"
wait "$spark"
wait "$ray"
