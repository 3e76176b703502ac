<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.starling</groupId>
    <artifactId>starling</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>starling-presence</artifactId>
  <name>Starling :: presence</name>
  <description>Who is in a room, across the cluster</description>

  <dependencies>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-wamp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-settings</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-router-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-node</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-kit</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Brings a device into a room. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-mqtt</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- As the tests run. -->
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
