<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.moorage.endpoints.logging.TextLogEncoder">
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <turboFilter class="io.moorage.endpoints.logging.LibraryLogFilter"/>
  <!-- What the libraries say at info is about themselves. -->
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- It tells of itself what the registry tells in one sentence. -->
  <logger name="org.apache.ratis.metrics" level="ERROR"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="org.pf4j" level="WARN"/>
  <!-- They tell of each try to reach a master that is away; the watch tells it once. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <!-- Logs the bare message of any error on a connection, which can quote what the peer sent. -->
  <logger name="io.vertx.core.net.impl.ConnectionBase" level="OFF"/>
  <!-- They log a stack trace for each attempt to connect; Moorage reports the problem once. -->
  <logger name="org.apache.zookeeper" level="OFF"/>
  <logger name="org.apache.curator" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
