<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>broker-amqp</artifactId>
  <name>Stationmaster broker AMQP</name>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-network</artifactId></dependency>
    <dependency><groupId>com.rabbitmq</groupId><artifactId>amqp-client</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
