<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>app-cli</artifactId>
  <name>Stationmaster command line</name>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>app-supervisor</artifactId></dependency>
    <dependency><groupId>com.microsoft</groupId><artifactId>credential-secure-storage</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
