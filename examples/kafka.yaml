# Apache Kafka with one broker, whose topics are on a named volume. Tasks of the same team reach it at kafka.moorage:9092.
# The agents must run as root. On Debian: apt-get install openjdk-17-jre-headless maven
#
#   moor up --detach --authenticate --data /var/lib/moorage
#   moor plugin install firewall --data /var/lib/moorage
#   export MOOR_TOKEN=$(moor token create developer --role shop)
#   moor run examples/kafka.yaml
#   moor exec /kafka -- ./tool TopicCommand --create --topic orders
#   moor exec /kafka -- ./tool consumer.ConsoleConsumer --topic orders --from-beginning --timeout-ms 5000
#   moor rm /kafka
#   moor volume destroy kafka    # once its task has stopped
#
# The first start downloads Kafka from Maven Central. '--var JARS=DIR' uses the jars in that directory of the agents instead.
# The broker has no password: the firewall keeps other roles from its ports. It keeps records for seven days.
# A drain moves the broker with its data. After the loss of its host, 'moor volume recover kafka' restores the last snapshot.
moorage: 1
kind: service
id: kafka
cpus: 0.5
mem: 1GiB
command: exec ./start
port: 9092
ports: {controller: 9093}
health: {failures: 6}
stopTimeout: 30s
volumes:
  data: {name: kafka, size: 1GiB}
env:
  JARS: ${var.JARS:-data/jars-4.4.0}
  KAFKA_JAVA_OPTS: -Xmx512m
files:
  start: |
    #!/bin/sh -e
    if [ ! -d "$JARS" ]; then
      mvn --batch-mode --quiet -Dmaven.repo.local=repository -DincludeScope=runtime "-DoutputDirectory=$JARS.part" \
        org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies
      mv "$JARS.part" "$JARS"
    fi
    if [ ! -f data/topics/meta.properties ]; then
      id=$(head -c 16 /dev/urandom | base64 | tr +/ AB | tr -d =)
      java -XX:TieredStopAtLevel=1 -cp "$JARS/*" kafka.tools.StorageTool format --config server.properties --cluster-id "$id"
    fi
    exec java $KAFKA_JAVA_OPTS -cp "$JARS/*" kafka.Kafka server.properties
  tool: |
    #!/bin/sh
    class=$1 && shift
    exec java -Xmx128m -XX:TieredStopAtLevel=1 -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$JARS/*" \
      "org.apache.kafka.tools.$class" --bootstrap-server kafka.moorage:9092 "$@"
  server.properties: |
    process.roles=broker,controller
    node.id=1
    log.dirs={{MESOS_SANDBOX}}/data/topics
    listeners=PLAINTEXT://{{MOORAGE_HOST_IP}}:{{PORT}},CONTROLLER://127.0.0.1:{{PORT_CONTROLLER}}
    advertised.listeners=PLAINTEXT://kafka.moorage:9092
    controller.listener.names=CONTROLLER
    controller.quorum.voters=1@127.0.0.1:{{PORT_CONTROLLER}}
    # No other broker has a copy, so a record is on the disk before it is acknowledged.
    log.flush.interval.messages=1
    offsets.topic.replication.factor=1
    offsets.topic.num.partitions=4
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    transaction.state.log.num.partitions=4
    share.coordinator.state.topic.replication.factor=1
    share.coordinator.state.topic.min.isr=1
    # Flink's exactly-once output asks for an hour.
    transaction.max.timeout.ms=3600000
  pom.xml: |
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>example</groupId><artifactId>kafka</artifactId><version>1</version>
      <dependencies>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
      </dependencies>
    </project>
