<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.moorage</groupId>
  <artifactId>moorage</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Moorage</name>
  <description>A framework-hosting cluster manager that carries on what Apache Mesos began.</description>

  <modules>
    <module>core/api</module>
    <module>core/testing</module>
    <module>core/link</module>
    <module>core/trust</module>
    <module>core/content</module>
    <module>core/zookeeper</module>
    <module>core/codec</module>
    <module>core/wire</module>
    <module>core/protocol</module>
    <module>core/endpoints</module>
    <module>core/discovery</module>
    <module>core/workload</module>
    <module>core/operator</module>
    <module>core/engine</module>
    <module>core/hosting</module>
    <module>agent/keeper</module>
    <module>agent/runtime</module>
    <module>agent/docker</module>
    <module>plugins/plugin-testkit</module>
    <module>plugins/example-scheduler</module>
    <module>plugins/example-crew</module>
    <module>plugins/bin-packing-allocator</module>
    <module>plugins/agent-plugin-parent</module>
    <module>plugins/licenses</module>
    <module>plugins/gpu</module>
    <module>plugins/cpuset</module>
    <module>plugins/podman</module>
    <module>plugins/cni</module>
    <module>plugins/firewall</module>
    <module>plugins/mesh</module>
    <module>plugins/sandbox</module>
    <module>plugins/reclaim</module>
    <module>plugins/local-provider</module>
    <module>plugins/command-provider</module>
    <module>plugins/ec2-provider</module>
    <module>plugins/gce-provider</module>
    <module>plugins/directory-store</module>
    <module>plugins/s3-store</module>
    <module>frameworks/common</module>
    <module>frameworks/service-model</module>
    <module>frameworks/marathon-like</module>
    <module>frameworks/chronos-like</module>
    <module>frameworks/batch</module>
    <module>frameworks/flink</module>
    <module>frameworks/engines</module>
    <module>frameworks/pools</module>
    <module>frameworks/applications</module>
    <module>frameworks/repositories</module>
    <module>frameworks/postgres</module>
    <module>frameworks/mesos-driver</module>
    <module>frameworks/spark</module>
    <module>agent/engine</module>
    <module>agent/daemon</module>
    <module>core/grid</module>
    <module>core/simulation</module>
    <module>distribution/simulation-tests</module>
    <module>core/registry</module>
    <module>core/ui</module>
    <module>core/master</module>
    <module>core/master-history</module>
    <module>core/master-storage</module>
    <module>core/master-certificates</module>
    <module>core/master-mesos</module>
    <module>core/master-integrations</module>
    <module>core/master-monitoring</module>
    <module>distribution/master-tests</module>
    <module>core/cli-client</module>
    <module>core/cli-cluster</module>
    <module>core/cli-migration</module>
    <module>core/cli</module>
    <module>core/master-views</module>
    <module>core/server</module>
    <module>core/replay</module>
    <module>distribution/benchmarks</module>
    <module>distribution/end-to-end</module>
    <module>distribution/compatibility-tests</module>
    <module>distribution/browser-tests</module>
    <module>distribution/launcher</module>
    <module>distribution/incremental-build</module>
    <module>distribution/mesos-clients</module>
    <module>distribution/spark-tests</module>
    <module>distribution/engine-tests</module>
    <module>distribution/agent-plugin-tests</module>
    <module>distribution/vm-tests</module>
    <module>distribution/architecture-tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>21</maven.compiler.release>
    <!-- Reproducible archives: every entry carries this date. -->
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <vertx.version>5.2.3</vertx.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <ratis.version>3.3.0</ratis.version>
    <pf4j.version>3.16.1</pf4j.version>
    <!-- Version 2, because plugins are compiled against it. -->
    <jackson.version>2.23.1</jackson.version>
    <docker-java.version>3.7.1</docker-java.version>
    <guava.version>33.8.0-jre</guava.version>
    <httpclient.version>5.7</httpclient.version>
    <jna.version>5.19.1</jna.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <acme4j.version>4.0.0</acme4j.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <oauth2-oidc-sdk.version>11.39.1</oauth2-oidc-sdk.version>
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jspecify.version>1.0.1</jspecify.version>
    <pcollections.version>5.0.0</pcollections.version>
    <re2j.version>1.9</re2j.version>
    <protobuf.version>4.37.1</protobuf.version>
    <curator.version>5.9.0</curator.version>
    <!-- 3.10 needs Java 17, and the Mesos driver runs on Java 8. -->
    <zookeeper.version>3.9.6</zookeeper.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.22.0</commons-io.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>

    <!-- Version 5, because the published test kit runs in plugins' own builds. -->
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <japicmp.version>1.1.0</japicmp.version>
    <playwright.version>1.66.1</playwright.version>
    <!-- Version 3 takes the trees of Jackson 3. -->
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <!-- The interfaces and messages that the driver in frameworks/mesos-driver implements. -->
    <mesos.version>1.11.0</mesos.version>
    <!-- The interfaces that frameworks/flink implements, and Flink's copy of Jackson. Neither is shipped. -->
    <flink.version>2.3.0</flink.version>
    <flink.jackson.version>2.20.1-21.0</flink.jackson.version>
    <jsr305.version>3.0.2</jsr305.version>
    <!-- The scheduler classes that frameworks/spark extends, and their Scala and Hadoop. None is shipped. -->
    <spark.version>4.3.0</spark.version>
    <scala.version>2.13.18</scala.version>
    <spark.hadoop.version>3.5.0</spark.hadoop.version>
    <!-- Spark's copy of ASM, which hooks cluster mode into spark-submit. Not shipped. -->
    <xbean.version>4.30</xbean.version>
    <!-- A Kerberos KDC for the tests of Spark's delegation tokens. -->
    <kerby.version>2.1.2</kerby.version>
    <!-- The filter interface of Spark's web UI, at Spark 4.0's version. Not shipped. -->
    <servlet.version>5.0.0</servlet.version>
    <quartz.version>2.5.2</quartz.version>

    <!-- Behind the newest: releases add checks, and any warning fails the build. Update them together with the fixes. -->
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <!-- The most expensive checks for libraries and annotations that no module uses. -->
    <errorprone.unusedChecks>
      -Xep:ASTHelpersSuggestions:OFF -Xep:AsyncCallableReturnsNull:OFF -Xep:AsyncFunctionReturnsNull:OFF
      -Xep:AutoValueSubclassLeaked:OFF -Xep:ChainedAssertionLosesContext:OFF -Xep:CompileTimeConstant:OFF
      -Xep:DirectInvocationOnMock:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF -Xep:FloggerArgumentToString:OFF
      -Xep:FloggerFormatString:OFF -Xep:ForOverride:OFF -Xep:FutureTransformAsync:OFF -Xep:GuardedBy:OFF -Xep:Immutable:OFF
      -Xep:JUnit3TestNotRun:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF
      -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF -Xep:MislabeledAndroidString:OFF
      -Xep:MockNotUsedInProduction:OFF -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:RestrictedApi:OFF -Xep:RuleNotRun:OFF
      -Xep:RxReturnValueIgnored:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthIncompatibleType:OFF
    </errorprone.unusedChecks>

    <!-- JUnit tags and test tiers: docs/contributing/development.md. -->
    <moorage.test.excludedGroups>full</moorage.test.excludedGroups>
    <!-- The first leaves out tests and fixtures, the second only tests. -->
    <moorage.test.skipCompile>false</moorage.test.skipCompile>
    <moorage.test.skipTestClasses>${moorage.test.skipCompile}</moorage.test.skipTestClasses>
    <!-- Most test JVMs exit before the optimizing compiler pays off. Long suites clear this property. -->
    <moorage.test.jit>-XX:TieredStopAtLevel=1</moorage.test.jit>
    <!-- ./moor sets the flag for huge pages where the kernel has them. -->
    <moorage.test.pages/>
    <!-- "./moor check" compiles into a directory of its own. -->
    <moorage.buildDirectory>target</moorage.buildDirectory>
    <!-- Set by ./moor; reported by /version. -->
    <moorage.commit/>
    <moorage.commitTime>0</moorage.commitTime>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- JSON, and CBOR for our own records. Plugins see Jackson's core, annotation and databind parent first (rule R5). -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- HTTP, WebSocket, event loops: prescribed. Its proxy passes requests on from masters that stand by. One version throughout, or metrics are silently absent. -->
      <!-- It also sets the version of Netty's BoringSSL (Apache-2.0), which only the proxy loads: the JDK's TLS handshakes take several times the CPU. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-stack-depchain</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Tests: prescribed. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- @NullMarked and @Nullable, the annotations that NullAway checks. No runtime code. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <!-- Plugins in zips, each with its own class loader: prescribed. -->
      <dependency>
        <groupId>org.pf4j</groupId>
        <artifactId>pf4j</artifactId>
        <version>${pf4j.version}</version>
      </dependency>
      <!-- Persistent maps: published snapshots of the state share structure with the next one; the JDK has none. -->
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <!-- Patterns in offer constraints: they come from frameworks and are matched on the master's loop, so in linear time and
           in RE2's syntax, as in Mesos; the JDK's own backtrack. -->
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <!-- Varints, tags and bounds of Mesos' second encoding, read and written by its makers; the JDK has none. No generated code. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <!-- The Raft log of the registry: the only Raft library that survived what was tried on it; the JDK has none. -->
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <!-- Ratis looks a metrics implementation up by name and does not start without one. -->
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <!-- The grid of changes and pages between masters: prescribed. -->
      <dependency>
        <groupId>com.hazelcast</groupId>
        <artifactId>hazelcast</artifactId>
        <version>${hazelcast.version}</version>
      </dependency>
      <!-- posix_spawn, waitpid and the raw wait status, which the JDK's ProcessBuilder hides; FFM is preview on 21. -->
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <!-- Docker's API with its streams and errors as types, over its Unix socket, which the JDK's HTTP client cannot dial: prescribed. -->
      <dependency>
        <groupId>com.github.docker-java</groupId>
        <artifactId>docker-java-core</artifactId>
        <version>${docker-java.version}</version>
      </dependency>
      <!-- Only docker-java uses it. Vert.x's BOM would select an older version than docker-java asks for. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <!-- Its transport that brings nothing but JNA, which we have; the others bring an HTTP client or a JAX-RS of their own. -->
      <dependency>
        <groupId>com.github.docker-java</groupId>
        <artifactId>docker-java-transport-zerodep</artifactId>
        <version>${docker-java.version}</version>
      </dependency>
      <!-- Downloads task files. The JDK's clients reject URLs that curl accepts, and send no password to a proxy for HTTPS. -->
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient.version}</version>
      </dependency>
      <!-- Writes certificates, which the JDK can only read, and checks bcrypt hashes; docker-java brings it along anyway, in an older version. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <!-- Orders the routes' certificates from an ACME service; the JDK has no client for that protocol. Apache-2.0. -->
      <dependency>
        <groupId>org.shredzone.acme4j</groupId>
        <artifactId>acme4j-client</artifactId>
        <version>${acme4j.version}</version>
      </dependency>
      <!-- Single sign-on: the messages of OpenID Connect and the validation of ID tokens, which the JDK lacks. Apache-2.0. -->
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>${oauth2-oidc-sdk.version}</version>
      </dependency>
      <!-- Compute Engine's API, in the gce plugin only. A fifth of the size of google-cloud-compute. It uses the JDK's HTTP client. Apache-2.0. -->
      <dependency>
        <groupId>com.google.apis</groupId>
        <artifactId>google-api-services-compute</artifactId>
        <version>v1-rev20261016-2.0.0</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.http-client</groupId>
            <artifactId>google-http-client-apache-v2</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.httpcomponents</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Signs the requests of the gce plugin. BSD-3-Clause. -->
      <dependency>
        <groupId>com.google.auth</groupId>
        <artifactId>google-auth-library-oauth2-http</artifactId>
        <version>1.61.0</version>
        <exclusions>
          <exclusion>
            <groupId>org.apache.httpcomponents</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Signs, pages and parses EC2's API, in the ec2 plugin only. Apache-2.0. Importing its BOM would make every build download that. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>ec2</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-logging</groupId>
            <artifactId>commons-logging</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The same for S3's API, in the s3 plugin only. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-logging</groupId>
            <artifactId>commons-logging</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Lets the ec2 plugin's default credentials assume a role. Without it, the SDK skips to another identity. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-logging</groupId>
            <artifactId>commons-logging</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The SDK's HTTP client that needs only the JDK. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>url-connection-client</artifactId>
        <version>${aws-sdk.version}</version>
      </dependency>
      <!-- The command line: sub-commands, help and completion, which the JDK lacks. -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- Parses, compresses and truncates DNS messages, and signs updates. The JDK has only a client for queries. -->
      <dependency>
        <groupId>dnsjava</groupId>
        <artifactId>dnsjava</artifactId>
        <version>${dnsjava.version}</version>
      </dependency>
      <!-- Parses YAML definitions for 'moor run', and the OpenAPI sources. The JDK has no YAML parser. -->
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <!-- The task history: an indexed store on disk, outside the heap. -->
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite.version}</version>
      </dependency>
      <!-- Checks the MD5 hashes of htpasswd, which the JDK cannot. Commons Compress needs it too. Apache-2.0. -->
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <!-- Reads and writes tar archives of outputs and bundles, which the JDK cannot. docker-java needs it too. -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <!-- Parses the CSV files of traces. The JDK has no CSV parser. Apache-2.0. -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <!-- Reads byte order marks, which the JDK's decoders keep or ignore. Commons Compress needs it too. Apache-2.0. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <!-- The ZooKeeper client behind zk:// addresses. Their dependencies, such as Netty for TLS, are not needed for that. -->
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-framework</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-client</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper-jute</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- ZooKeeper's server needs these two, in tests only. -->
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>4.2.40</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>1.1.10.13</version>
      </dependency>
      <!-- What Vert.x, Ratis and PF4J log through. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Discards the AWS SDK's logs inside the ec2 and s3 plugins, which do not see the host's logger. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Where those logs go; one logger for libraries and for us. -->
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <!-- The Prometheus text format, and JVM metrics under the names that existing dashboards expect. -->
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
        <version>${prometheus.version}</version>
        <exclusions>
          <!-- Only exemplars need a tracer. -->
          <exclusion>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-tracer-initializer</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Readable assertions and their failure texts. -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <!-- Drives a browser, for the tests of the user interface; 200 MB with its driver, so in that test module alone. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <!-- Checks real responses against the OpenAPI document, in tests only. The JDK has no JSON Schema validator. -->
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Tests of several machines as containers of one Docker engine: networks, pause, kill; the JDK speaks to no engine. -->
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <!-- What "moor bench cron" measures beside ours, and nothing else runs; the JDK has no scheduler of calendars to compare with. -->
      <dependency>
        <groupId>org.quartz-scheduler</groupId>
        <artifactId>quartz</artifactId>
        <version>${quartz.version}</version>
        <exclusions>
          <!-- Reads job files in XML, of which there is none here. -->
          <exclusion>
            <groupId>jakarta.xml.bind</groupId>
            <artifactId>jakarta.xml.bind-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The dependency rules R1-R8 as tests. -->
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <!-- Compares the plugin API with the last release by the rules of binary compatibility; the JDK has no such tool. -->
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp</artifactId>
        <version>${japicmp.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${moorage.buildDirectory}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <!-- What 'moor version' and an agent's registration say. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <!-- Packs the Spark cluster manager into one jar, so that users add one class path entry. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <!-- Lists the dependencies with their hashes and licenses for the SBOM. Only describe-release.sh runs it. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <schemaVersion>1.6</schemaVersion>
            <includeLicenseText>true</includeLicenseText>
            <outputReactorProjects>false</outputReactorProjects>
            <outputFormat>json</outputFormat>
            <outputDirectory>${project.basedir}/distribution/archive/target/sbom</outputDirectory>
            <outputName>dependencies</outputName>
          </configuration>
        </plugin>
        <!-- Adds src/fixtures to a module's tests in a way that IDEs understand. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <!-- Runs npm for the user interface; the JDK's own way would be an Ant task. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${maven.compiler.release}</release>
          <!-- JDK 23 and newer run no annotation processor unless told: PF4J's extension index would silently be absent. -->
          <proc>full</proc>
          <!-- Without a path, javac would run every processor on the class path. Plugin modules append PF4J's. -->
          <annotationProcessorPaths>
            <path>
              <groupId>org.jspecify</groupId>
              <artifactId>jspecify</artifactId>
              <version>${jspecify.version}</version>
            </path>
          </annotationProcessorPaths>
          <parameters>true</parameters>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- Not maven.test.skip: that also skips the fixture jars, which Maven then fails to resolve. -->
              <skip>${moorage.test.skipTestClasses}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- Two cores give the common pool one thread, and then some libraries start a thread per callback. -->
          <!-- MetaspaceSize keeps class loading from causing full collections, whose pauses trip timeouts. -->
          <!-- Most test JVMs spend much of their life loading classes. SmokeTest runs the product with verification. -->
          <argLine>${moorage.test.jit} ${moorage.test.pages} -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.util.concurrent.ForkJoinPool.common.parallelism=4 -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED</argLine>
          <excludedGroups>${moorage.test.excludedGroups}</excludedGroups>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Dependency rules, Error Prone, NullAway and the format check. They cost several times the compilation itself. -->
      <id>analysis</id>
      <activation>
        <property>
          <name>!moorage.skipAnalysis</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>enforce-house-rules</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[21,)</version>
                      <message>Moorage is built by a JDK of 21 or newer. Run ./moor, which finds one, or set JAVA_HOME to one.</message>
                    </requireJavaVersion>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                    </requireMavenVersion>
                    <bannedDependencies>
                      <excludes>
                        <!-- Two logging systems in one process lose lines: everything goes through slf4j to logback. -->
                        <exclude>commons-logging:commons-logging</exclude>
                        <exclude>log4j:log4j</exclude>
                        <exclude>org.apache.logging.log4j:log4j-core</exclude>
                        <!-- Fakes over mocks: a mock passes where the real thing would not. -->
                        <exclude>org.mockito:*</exclude>
                        <!-- Its licence terms changed; property tests are seeded parameterized tests. -->
                        <exclude>net.jqwik:*</exclude>
                        <!-- Unsafe transport: matchIndex may advance from a heartbeat reply (RATIS-2605). gRPC only. -->
                        <exclude>org.apache.ratis:ratis-netty</exclude>
                        <!-- Its newest release wants an older Hazelcast; nothing of ours needs a clustered event bus. -->
                        <exclude>io.vertx:vertx-hazelcast</exclude>
                        <!-- JUnit 4 beside JUnit 5 is a test that silently does not run. -->
                        <exclude>junit:junit</exclude>
                      </excludes>
                      <message>A dependency is banned. The parent POM gives the reason.</message>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- For tests and fixtures, where a null fails the test by itself. -->
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-Xmaxwarns</arg>
                <arg>10000</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.unusedChecks} -XepDisableWarningsInGeneratedCode -Xep:NullAway:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.self="override">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>-Xmaxwarns</arg>
                    <arg>10000</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xlint:all,-processing,-serial,-options,-classfile,-exports</arg>
                    <arg>-Xplugin:ErrorProne ${errorprone.unusedChecks} -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.moorage -XepOpt:NullAway:TreatGeneratedAsUnannotated=true -XepExcludedPaths:.*/generated-sources/.*</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                </includes>
                <palantirJavaFormat>
                  <version>${palantir-java-format.version}</version>
                  <formatJavadoc>false</formatJavadoc>
                </palantirJavaFormat>
                <removeUnusedImports/>
                <importOrder/>
              </java>
            </configuration>
            <executions>
              <execution>
                <id>check-format</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- src/fixtures has what a module's tests share with those of other modules, which depend on the classifier "fixtures". -->
      <id>fixtures</id>
      <activation>
        <file>
          <exists>${basedir}/src/fixtures</exists>
        </file>
      </activation>
      <build>
        <testResources>
          <testResource>
            <directory>src/test/resources</directory>
          </testResource>
          <testResource>
            <directory>src/fixtures/resources</directory>
          </testResource>
        </testResources>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>add-fixtures-to-tests</id>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/fixtures/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>copy-fixtures</id>
                <goals>
                  <goal>testResources</goal>
                </goals>
                <configuration>
                  <resources>
                    <resource>
                      <directory>src/fixtures/resources</directory>
                    </resource>
                  </resources>
                  <outputDirectory>${project.build.directory}/fixture-classes</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>compile-fixtures</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <skip>${moorage.test.skipCompile}</skip>
                  <compileSourceRoots>
                    <root>${project.basedir}/src/fixtures/java</root>
                  </compileSourceRoots>
                  <outputDirectory>${project.build.directory}/fixture-classes</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>pack-fixtures</id>
                <!-- Before "package", so that "mvn test" finds it too. -->
                <phase>process-test-classes</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classesDirectory>${project.build.directory}/fixture-classes</classesDirectory>
                  <classifier>fixtures</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Maven cannot test one module and only build its dependencies. So "moor test MODULE" names a source file of that
           module, and every module without this file neither compiles nor runs its tests. -->
      <id>dependency-of-tested-module</id>
      <activation>
        <property>
          <name>moorage.test.moduleWithFile</name>
        </property>
        <file>
          <missing>${basedir}/${moorage.test.moduleWithFile}</missing>
        </file>
      </activation>
      <properties>
        <skipTests>true</skipTests>
        <moorage.test.skipTestClasses>true</moorage.test.skipTestClasses>
      </properties>
    </profile>
  </profiles>
</project>
