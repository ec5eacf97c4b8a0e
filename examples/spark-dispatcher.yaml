# The dispatcher that Spark 3.5 needs for --deploy-mode cluster. Adjust the variables. See docs/workloads/spark.md.
# It has no authentication, so it listens on loopback. Connect with 'moor port-forward spark-dispatcher 7077:submit 8081:ui'.
moorage: 1
kind: service
id: spark-dispatcher
cpus: 0.2
mem: 768MiB
env:
  MASTERS: 127.0.0.1:5050
  SPARK_HOME: /opt/spark
  SPARK_DAEMON_MEMORY: 384m
  # Java 17 or older. Without this variable, the java on the agent's PATH is used.
  # SPARK_JAVA_HOME: /usr/lib/jvm/java-17-openjdk-amd64
  # The output of 'moor classpath mesos'. Without this variable, that command must work on the agent.
  # DRIVER_JAR: /path/to/moorage-mesos-driver.jar
ports:
  submit: {port: auto, hostPort: 31077}
  ui: {port: auto, hostPort: 31081}
command: |
  set -e
  jar=${DRIVER_JAR:-$(moor classpath mesos)}
  export JAVA_HOME="$SPARK_JAVA_HOME" SPARK_DAEMON_CLASSPATH="$jar" SPARK_LOCAL_IP=127.0.0.1
  exec "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.mesos.MesosClusterDispatcher \
    --master "mesos://$MASTERS" --host 127.0.0.1 --port "$PORT_SUBMIT" --webui-port "$PORT_UI" \
    --conf spark.mesos.dispatcher.driverDefault.spark.driver.extraClassPath="$jar"
