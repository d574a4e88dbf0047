<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Maven's install:install-file reads this from the JAR. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.stationmaster</groupId>
  <artifactId>stationmaster-junit</artifactId>
  <version>${project.version}</version>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>
</project>
