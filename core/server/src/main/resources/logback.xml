<configuration>
  <!-- Logback says how it configured itself, at length, whenever it finds something to remark. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- Standard error of a master or an agent; up in the background puts it into up.log. Verbs that end by themselves log nothing. -->
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.moorage.endpoints.logging.TextLogEncoder">
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <turboFilter class="io.moorage.endpoints.logging.LibraryLogFilter"/>
  <logger name="io.moorage" level="INFO"/>
  <!-- Hazelcast warns about features that are disabled on purpose, and at length about every member that joins or leaves. -->
  <logger name="com.hazelcast" level="ERROR"/>
  <!-- On a host with loopback alone it would say, for each of the two Nettys, that it made up a number that nothing of ours uses. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <logger name="org.apache.ratis.thirdparty.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <!-- They tell of each try to reach a master that is away; the watch tells it once. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <!-- Warns about every rejected WebSocket upgrade, which is normal during a failover. -->
  <logger name="io.vertx.core.http.impl.HttpClientConnectionInternal" level="ERROR"/>
  <!-- Logs the bare message of any error on a connection, which can quote what the peer sent. -->
  <logger name="io.vertx.core.net.impl.ConnectionBase" level="OFF"/>
  <!-- They log a stack trace for each attempt to connect; Moorage reports the problem once. -->
  <logger name="org.apache.zookeeper" level="OFF"/>
  <logger name="org.apache.curator" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="err"/>
  </root>
</configuration>
