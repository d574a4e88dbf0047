<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>broker-engine</artifactId>
  <name>Stationmaster broker node</name>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-mqtt</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-amqp</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-grpc</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-raft</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
