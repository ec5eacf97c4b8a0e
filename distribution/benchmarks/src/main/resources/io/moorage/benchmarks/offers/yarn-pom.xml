<?xml version="1.0" encoding="UTF-8"?>
<!-- Not part of Moorage: what the benchmark of offers fetches when it is asked to run beside YARN. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.moorage.peers</groupId>
  <artifactId>yarn</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-yarn-server-resourcemanager</artifactId>
      <version>3.5.0</version>
    </dependency>
  </dependencies>
</project>
