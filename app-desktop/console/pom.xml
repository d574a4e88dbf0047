<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.stationmaster</groupId><artifactId>stationmaster</artifactId><version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>app-desktop</artifactId>
  <name>Stationmaster console</name>
  <properties>
    <!-- Headless JavaFX allocates an object for each pixel unless C2 compiles it. -->
    <test.jit.level>4</test.jit.level>
  </properties>
  <dependencies>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>app-cli</artifactId></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna-platform</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId></dependency>
    <dependency><groupId>org.eclipse.elk</groupId><artifactId>org.eclipse.elk.alg.layered</artifactId></dependency>
    <dependency><groupId>org.eclipse.xtext</groupId><artifactId>org.eclipse.xtext.xbase.lib</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.msgpack</groupId><artifactId>msgpack-core</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-swing</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>jfx-incubator-richtext</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>dev.stationmaster</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The pages that Help shows. They keep their paths, so that their links work. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>manual</id><phase>process-resources</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/dev/stationmaster/desktop/help/manual</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../..</directory>
                  <includes><include>README.md</include><include>docs/*.md</include><include>docs/*/*.md</include><include>docs/images/*.png</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- The software bill of materials of the whole product, target/sbom.cdx.json. installers/build adds the shaded libraries. -->
        <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <outputDirectory>${project.build.directory}</outputDirectory>
          <outputName>sbom.cdx</outputName>
        </configuration>
        <executions><execution><phase>package</phase><goals><goal>makeBom</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
