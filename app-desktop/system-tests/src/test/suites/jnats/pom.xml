<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Fetches what the tests of jnats need; `../run` copies it beside the class path. Not a module of the product. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.stationmaster.suites</groupId>
  <artifactId>jnats</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <jnats.version>2.20.5</jnats.version>
    <junit.version>5.14.5</junit.version>
    <junit-console.version>1.14.5</junit-console.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>${jnats.version}</version></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>${jnats.version}</version><classifier>tests</classifier></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats-server-runner</artifactId><version>2.0.0</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><version>${junit-console.version}</version></dependency>
    <dependency><groupId>nl.jqno.equalsverifier</groupId><artifactId>equalsverifier</artifactId><version>3.19.4</version></dependency>
  </dependencies>
</project>
