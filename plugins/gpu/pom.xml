<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.moorage</groupId>
    <artifactId>moorage-agent-plugin-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../agent-plugin-parent/pom.xml</relativePath>
  </parent>
  <artifactId>moorage-gpu</artifactId>
  <name>Moorage :: GPU plugin</name>
  <description>NVIDIA GPUs, each visible only to its task.</description>

  <build>
    <finalName>gpu</finalName>
  </build>
</project>
