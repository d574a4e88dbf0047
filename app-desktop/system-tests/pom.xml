<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>system-tests</artifactId>
  <name>Stationmaster system tests</name>
  <properties>
    <launcher.option>--train</launcher.option>
  </properties>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>app-desktop</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-engine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>app-desktop</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>benchmarks</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
  <profiles>
    <!-- The tests run ./stationmaster, which must not spend their timeouts on its first build. -->
    <profile>
      <id>posix</id>
      <activation><os><family>unix</family></os></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>build-launcher</id><phase>${test.clients.phase}</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/stationmaster</executable>
                  <arguments><argument>${launcher.option}</argument></arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The AOT training run does not pay off for a few tests. -->
    <profile>
      <id>selected-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><launcher.option>--version</launcher.option></properties>
    </profile>
  </profiles>
</project>
