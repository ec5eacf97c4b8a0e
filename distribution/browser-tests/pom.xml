<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.moorage</groupId>
    <artifactId>moorage</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>moorage-browser-tests</artifactId>
  <name>Moorage :: Browser tests</name>
  <description>The user interface in a real browser, and the API schemas that its types come from, against a real "moor up".</description>

  <dependencies>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-server</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Not on the class path: the tests run their zips, and this only builds them first. -->
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-cron</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-batch</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-engines</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-pools</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for the build order: a test installs its zip. -->
      <groupId>io.moorage</groupId>
      <artifactId>moorage-example-crew</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-testing</artifactId>
      <version>${project.version}</version>
      <classifier>fixtures</classifier>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
