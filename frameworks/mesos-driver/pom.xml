<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.moorage</groupId>
    <artifactId>moorage</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>moorage-mesos-driver</artifactId>
  <name>Moorage :: Mesos driver</name>
  <description>A pure-Java replacement for the scheduler and executor drivers of libmesos.</description>

  <properties>
    <!-- It runs in the framework's JVM. -->
    <maven.compiler.release>8</maven.compiler.release>
    <maven.compiler.testRelease>21</maven.compiler.testRelease>
    <!-- The version that Mesos' messages were generated for. -->
    <protobuf.version>3.5.0</protobuf.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.mesos</groupId>
      <artifactId>mesos</artifactId>
      <version>${mesos.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-jars-for-linkage-test</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${moorage.test.skipCompile}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.mesos</groupId>
                  <artifactId>mesos</artifactId>
                  <version>1.0.0</version>
                  <classifier>shaded-protobuf</classifier>
                  <destFileName>oldest-shaded.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.mesos</groupId>
                  <artifactId>mesos</artifactId>
                  <version>${mesos.version}</version>
                  <classifier>shaded-protobuf</classifier>
                  <destFileName>newest-shaded.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
