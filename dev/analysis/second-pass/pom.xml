<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.starling</groupId>
    <artifactId>starling-analysis</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>starling-analysis-second-pass</artifactId>
  <packaging>pom</packaging>
  <name>Starling :: static analysis, second pass</name>
  <description>Runs Error Prone and NullAway on all modules that the first pass left out; never shipped</description>

  <properties>
    <analysis.modules>all</analysis.modules>
  </properties>

  <dependencies>
    <!-- These make Maven build this module last. All other modules come before one of them. -->
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-bench</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-contract</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-testkit</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
