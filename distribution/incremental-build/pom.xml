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
  <artifactId>moorage-incremental-build</artifactId>
  <name>Moorage :: Incremental build</name>
  <description>Finds the classes that an edit has outdated. Not shipped.</description>

  <!-- ./moor compiles and runs this code before Maven starts, so it can use only the JDK. -->

  <profiles>
    <profile>
      <!-- "./moor check" copies these for SharedAnalyzers. -->
      <id>analyzers</id>
      <dependencies>
        <dependency>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_core</artifactId>
          <version>${errorprone.version}</version>
        </dependency>
        <dependency>
          <groupId>com.uber.nullaway</groupId>
          <artifactId>nullaway</artifactId>
          <version>${nullaway.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
