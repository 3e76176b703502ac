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

  <artifactId>starling-build-tools</artifactId>
  <packaging>pom</packaging>
  <name>Starling :: build tools</name>
  <description>Checks the format of all sources. It is a module so that no other module waits for the check.</description>

  <properties>
    <google-java-format.version>1.37.0</google-java-format.version>
    <!-- check, or apply: ./mvnw -pl dev/build-tools verify -Dformat=apply -->
    <format>check</format>
  </properties>

  <profiles>
    <profile>
      <id>gates</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>formatter</id>
                <phase>verify</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>com.google.googlejavaformat</groupId>
                      <artifactId>google-java-format</artifactId>
                      <version>${google-java-format.version}</version>
                      <classifier>all-deps</classifier>
                      <destFileName>google-java-format-${google-java-format.version}.jar</destFileName>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}/tools</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!--
              The formatter parses with the compiler of the JDK that it runs in, so it has to run in JDK 25.
              Spotless can only run it in Maven's own JDK, which may be 17 and does not know our syntax.
            -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${starling.java}</executable>
                  <arguments>
                    <argument>@${project.basedir}/javac-tools.options</argument>
                    <argument>-cp</argument>
                    <argument>${project.build.directory}/tools/google-java-format-${google-java-format.version}.jar</argument>
                    <argument>${project.basedir}/FormatSources.java</argument>
                    <argument>${format}</argument>
                    <argument>${starling.root}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
