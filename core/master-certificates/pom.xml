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
  <artifactId>moorage-master-certificates</artifactId>
  <name>Moorage :: Master certificates</name>
  <description>The HTTPS certificates of routes.</description>

  <dependencies>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-master</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.shredzone.acme4j</groupId>
      <artifactId>acme4j-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.moorage</groupId>
      <artifactId>moorage-master</artifactId>
      <version>${project.version}</version>
      <classifier>fixtures</classifier>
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

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Without the optimizing compiler, one password hash takes seconds. Server processes use the full count. -->
            <moorage.test.passwordIterationsDivisor>100</moorage.test.passwordIterationsDivisor>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
