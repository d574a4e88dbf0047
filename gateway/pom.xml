<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>gateway</artifactId>
  <name>Stationmaster gateway</name>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-api</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-schema</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>metadata</artifactId></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>org.brotli</groupId><artifactId>dec</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <!-- Tokens are made and read by another library than the gateway's. -->
    <dependency><groupId>com.auth0</groupId><artifactId>java-jwt</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>broker-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The one library of the dashboard: a single file, beside our own in the folder web. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lit-html</id><phase>process-resources</phase><goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.mvnpm</groupId><artifactId>lit-html</artifactId><version>${lit-html.version}</version>
                  <includes>**/${lit-html.version}/lit-html.js,**/${lit-html.version}/LICENSE</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}/web</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
