<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.moorage</groupId>
    <artifactId>moorage</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>moorage-benchmarks</artifactId>
  <name>Moorage :: Benchmarks</name>
  <description>What moor bench runs: measurements of a real cluster, printed as a table and as one line of JSON.</description>

  <dependencies>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-server</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- moor bench simulate lives its worlds. -->
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-simulation</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- moor bench cron measures its heap, in this process, by the scheduler SPI. -->
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-cron</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-replay</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-bin-packing-allocator</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.quartz-scheduler</groupId>
      <artifactId>quartz</artifactId>
    </dependency>
  </dependencies>
</project>
