<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.0</version>
    <relativePath/>
  </parent>

  <groupId>app</groupId>
  <artifactId>service</artifactId>
  <version>1.0.0</version>

  <properties>
    <java.version>21</java.version>
    <starling.version>@JAVA_CLIENT_VERSION@</starling.version>
  </properties>

  <repositories>
    <repository>
      <!-- If your settings.xml has a mirror of *, change that to external:*. -->
      <id>vendor</id>
      <url>file://${project.basedir}/../vendor/maven</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-client</artifactId>
      <version>${starling.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency> <!-- @POSTGRES@ -->
      <groupId>org.springframework.boot</groupId> <!-- @POSTGRES@ -->
      <artifactId>spring-boot-starter-jdbc</artifactId> <!-- @POSTGRES@ -->
    </dependency> <!-- @POSTGRES@ -->
    <dependency> <!-- @POSTGRES@ -->
      <groupId>org.postgresql</groupId> <!-- @POSTGRES@ -->
      <artifactId>postgresql</artifactId> <!-- @POSTGRES@ -->
      <scope>runtime</scope> <!-- @POSTGRES@ -->
    </dependency> <!-- @POSTGRES@ -->
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-testkit</artifactId>
      <version>${starling.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>service</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
