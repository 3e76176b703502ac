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

  <artifactId>starling-analysis</artifactId>
  <packaging>pom</packaging>
  <name>Starling :: static analysis</name>
  <description>Runs Error Prone and NullAway on all modules; never shipped</description>

  <properties>
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <!-- The analyzers need different versions of their own libraries, and none of them is shipped. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_core</artifactId>
      <version>${errorprone.version}</version>
    </dependency>
    <dependency>
      <groupId>com.uber.nullaway</groupId>
      <artifactId>nullaway</artifactId>
      <version>${nullaway.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>error-prone</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>@${starling.root}/dev/analysis/jvm.options</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${starling.root}/dev/analysis/AnalyzeSources.java</argument>
                <argument>${starling.root}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Makes Maven build this module last. After any verify, it also runs alone: ./mvnw -f dev/analysis verify -->
      <id>full</id>
      <dependencies>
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
      </dependencies>
    </profile>
  </profiles>
</project>
