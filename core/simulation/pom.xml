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
  <artifactId>moorage-simulation</artifactId>
  <name>Moorage :: Simulation</name>
  <description>A seeded world in which the production engines run: clock, network, disks, processes, faults and invariants.</description>

  <dependencies>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-link</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-codec</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-engine</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-wire</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Its pure part; the grid itself is simulated. -->
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-grid</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>com.hazelcast</groupId>
          <artifactId>hazelcast</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-agent-engine</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The contract that the simulated registry shares with the real one. -->
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-engine</artifactId>
      <version>${project.version}</version>
      <classifier>fixtures</classifier>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
