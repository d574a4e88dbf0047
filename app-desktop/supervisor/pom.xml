<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>app-supervisor</artifactId>
  <name>Stationmaster supervisor</name>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-engine</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>gateway</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
