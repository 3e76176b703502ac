<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.starling</groupId>
    <artifactId>starling</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>starling-distribution</artifactId>
  <name>Starling :: distribution</name>
  <description>The starling command, configuration and packaging</description>

  <properties>
    <argLine>${starling.test.jvm-flags} ${starling.test.simulator-flags}</argLine>
    <!-- These tests run after those of all features, when a core is free. -->
    <forkCount>${starling.final-forks}</forkCount>
    <starling.concurrent-tests>true</starling.concurrent-tests>
    <starling.tree>${project.build.directory}/starling</starling.tree>
    <!--
      java.naming, java.xml: logback. jdk.net: socket options of NIO channels. jdk.unsupported: Unsafe in Netty.
      jdk.management, jdk.jfr: metrics, and diagnosis in the field. java.security.jgss, java.security.sasl: Kafka's logins.
      java.net.http: traces. java.sql: PostgreSQL's driver. java.instrument: the Java agents of monitoring products.
    -->
    <signed.artifacts>AmazonCorrettoCryptoProvider,bcpkix-jdk18on,bcprov-jdk18on,bcutil-jdk18on</signed.artifacts>
    <graphql.artifacts>graphql-java,java-dataloader,reactive-streams</graphql.artifacts>
    <kafka.artifacts>starling-kafka-bridge,kafka-clients,lz4-java,snappy-java,zstd-jni</kafka.artifacts>
    <oauth2.artifacts>oauth2-oidc-sdk,accessors-smart,asm,content-type,json-smart,lang-tag</oauth2.artifacts>
    <postgres.artifacts>postgresql</postgres.artifacts>
    <rabbitmq.artifacts>amqp-client</rabbitmq.artifacts>
    <telemetry.artifacts>opentelemetry-api,opentelemetry-common,opentelemetry-context,opentelemetry-exporter-common,opentelemetry-exporter-otlp,opentelemetry-exporter-otlp-common,opentelemetry-sdk,opentelemetry-sdk-common,opentelemetry-sdk-extension-autoconfigure,opentelemetry-sdk-extension-autoconfigure-spi,opentelemetry-sdk-logs,opentelemetry-sdk-metrics,opentelemetry-sdk-trace</telemetry.artifacts>
    <runtime.modules>java.base,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.jfr,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs</runtime.modules>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-wamp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-documents</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-router-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-administration</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-security</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-settings</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-store</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-transport-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-http-gateway</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-agents</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-connectors</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-router-bridge</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-events</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-kafka</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-cli</artifactId>
    </dependency>
    <dependency>
      <!-- In lib/kafka, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-kafka-bridge</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-policies</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-presence</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-tasks</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-contracts</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-crossbar</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-mqtt</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- graphql-java is in lib/graphql, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-graphql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- The OAuth 2.0 SDK is in lib/oauth2, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-openid</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- PostgreSQL's driver is in lib/postgres, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-postgres</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- RabbitMQ's client is in lib/rabbitmq, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-rabbitmq</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Its libraries are in lib/telemetry, which is not on the class path. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-telemetry</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-node</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-params</artifactId>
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
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.starling</groupId>
      <artifactId>starling-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Makes Maven build the console and the TypeScript client first. -->
      <groupId>io.starling</groupId>
      <artifactId>starling-build-tools</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../features/console/target/classes</directory>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Only tests use these directly. The scope "test" would remove them from the package. -->
          <ignoredUsedUndeclaredDependencies>
            <ignored>io.starling:starling-cluster</ignored>
            <ignored>io.netty:netty-buffer</ignored>
            <ignored>io.netty:netty-common</ignored>
            <ignored>io.netty:netty-handler</ignored>
            <ignored>org.bouncycastle:bcpkix-jdk18on</ignored>
          </ignoredUsedUndeclaredDependencies>
        </configuration>
        <executions>
          <execution>
            <id>analyze</id>
            <configuration>
              <!-- Only tests use these directly. The scope "test" would remove them from the package. -->
              <ignoredNonTestScopedDependencies>
                <ignored>io.netty:netty-buffer</ignored>
                <ignored>io.netty:netty-common</ignored>
                <ignored>io.netty:netty-handler</ignored>
                <ignored>io.netty:netty-transport</ignored>
                <ignored>io.starling:*</ignored>
                <ignored>org.bouncycastle:bcpkix-jdk18on</ignored>
                <ignored>org.slf4j:slf4j-api</ignored>
              </ignoredNonTestScopedDependencies>
            </configuration>
          </execution>
          <execution>
            <!-- The libraries are copied a phase before Ant needs them, because profiles change the order of plugins within a phase. -->
            <id>lib</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeClassifiers>osx-aarch_64,osx-x86_64,windows-x86_64</excludeClassifiers>
              <excludeArtifactIds>${graphql.artifacts},${kafka.artifacts},${oauth2.artifacts},${postgres.artifacts},${rabbitmq.artifacts},${telemetry.artifacts},${signed.artifacts}</excludeArtifactIds>
              <outputDirectory>${starling.tree}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- For Ant, in properties such as org.bouncycastle:bcprov-jdk18on:jar. -->
            <id>paths</id>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
          <execution>
            <id>lib-kafka</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${kafka.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/kafka</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-graphql</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${graphql.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/graphql</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-oauth2</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${oauth2.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/oauth2</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-postgres</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${postgres.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/postgres</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-rabbitmq</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${rabbitmq.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/rabbitmq</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-telemetry</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>${telemetry.artifacts}</includeArtifactIds>
              <outputDirectory>${starling.tree}/lib/telemetry</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>tree</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- An earlier build may have left other versions of the libraries, and the launcher loads every jar. -->
                <pathconvert property="current.jars" refid="maven.runtime.classpath" pathsep=",">
                  <regexpmapper from="([^/]+)$" to="**/\1"/>
                </pathconvert>
                <delete>
                  <fileset dir="${starling.tree}/lib" includes="**/*.jar" excludes="**/starling-*.jar,AmazonCorrettoCryptoProvider-${corretto-crypto.version}.jar,${current.jars}"/>
                </delete>
                <copy file="${project.build.directory}/${project.build.finalName}.jar" todir="${starling.tree}/lib"/>
                <!-- The cache of classes takes none of a signed jar, whose signatures also cost each start half a second. -->
                <jar destfile="${starling.tree}/lib/bcpkix-jdk18on-${bouncycastle.version}.jar" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${org.bouncycastle:bcpkix-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <jar destfile="${starling.tree}/lib/bcprov-jdk18on-${bouncycastle.version}.jar" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <jar destfile="${starling.tree}/lib/bcutil-jdk18on-${bouncycastle.version}.jar" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${org.bouncycastle:bcutil-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <!-- Both of its jars have the same classes, and the same name for their native library. Without the service entry, only TLS listeners load it. -->
                <jar destfile="${starling.tree}/lib/AmazonCorrettoCryptoProvider-${corretto-crypto.version}.jar" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${software.amazon.cryptools:AmazonCorrettoCryptoProvider:jar:linux-x86_64}" includes="com/**" excludes="**/*.so"/>
                </jar>
                <unzip src="${software.amazon.cryptools:AmazonCorrettoCryptoProvider:jar:linux-x86_64}" dest="${starling.tree}/lib/native/x86_64">
                  <patternset includes="**/*.so"/>
                  <flattenmapper/>
                </unzip>
                <unzip src="${software.amazon.cryptools:AmazonCorrettoCryptoProvider:jar:linux-aarch_64}" dest="${starling.tree}/lib/native/aarch64">
                  <patternset includes="**/*.so"/>
                  <flattenmapper/>
                </unzip>
                <mkdir dir="${starling.tree}/conf"/>
                <copy todir="${starling.tree}">
                  <fileset dir="src/main/dist"/>
                  <fileset dir="${starling.root}/docker" includes="monitoring/rules/starling.yml,monitoring/dashboards/*"/>
                </copy>
                <delete>
                  <fileset dir="${starling.tree}" includes="clients/*.tgz"/>
                </delete>
                <copy todir="${starling.tree}/clients">
                  <fileset dir="${starling.root}/dev/build-tools/target/clients"/>
                </copy>
                <!-- The Java client, the testkit and the modules that they need, as a Maven repository. -->
                <property name="maven.group" value="${starling.tree}/clients/maven/io/starling"/>
                <macrodef name="publish">
                  <attribute name="name"/>
                  <attribute name="folder"/>
                  <sequential>
                    <copy todir="${maven.group}/@{name}/${project.version}">
                      <fileset dir="${starling.root}/@{folder}" includes="target/@{name}-${project.version}.jar"/>
                      <flattenmapper/>
                    </copy>
                    <copy file="${starling.root}/@{folder}/pom.xml" tofile="${maven.group}/@{name}/${project.version}/@{name}-${project.version}.pom"/>
                  </sequential>
                </macrodef>
                <macrodef name="attach">
                  <attribute name="name"/>
                  <attribute name="classifier"/>
                  <attribute name="folder"/>
                  <sequential>
                    <zip destfile="${maven.group}/@{name}/${project.version}/@{name}-${project.version}-@{classifier}.jar" basedir="${starling.root}/@{folder}" modificationtime="01/01/2026 12:00 AM"/>
                  </sequential>
                </macrodef>
                <delete dir="${maven.group}"/>
                <publish name="starling" folder="."/>
                <publish name="starling-client" folder="clients/java"/>
                <publish name="starling-router-core" folder="router-core"/>
                <publish name="starling-settings" folder="base/settings"/>
                <publish name="starling-testkit" folder="clients/java-testkit"/>
                <publish name="starling-transport-netty" folder="transport-netty"/>
                <publish name="starling-wamp" folder="base/wamp"/>
                <attach name="starling-client" classifier="javadoc" folder="clients/java/target/packaged-javadoc"/>
                <attach name="starling-client" classifier="sources" folder="clients/java/src/main/java"/>
                <attach name="starling-testkit" classifier="sources" folder="clients/java-testkit/src/main/java"/>
                <attach name="starling-wamp" classifier="sources" folder="base/wamp/src/main/java"/>
                <checksum algorithm="SHA-1" fileext=".sha1">
                  <fileset dir="${maven.group}"/>
                </checksum>
                <chmod perm="755">
                  <fileset dir="${starling.tree}/bin"/>
                </chmod>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Before package, where ListComponents reads it. -->
            <id>components</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputDirectory>${starling.tree}/legal</outputDirectory>
              <outputName>sbom.cdx</outputName>
              <outputFormat>json</outputFormat>
              <includeTestScope>false</includeTestScope>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- After package, because they run the tree that package assembles. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <!-- As the other tests, from the classes and not from the packaged jar. -->
              <classesDirectory>${project.build.outputDirectory}</classesDirectory>
              <systemPropertyVariables>
                <starling.tree>${starling.tree}</starling.tree>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../dev/build-tools/LinkRuntime.java</argument>
                <argument>${starling.tree}/runtime</argument>
                <argument>${project.build.directory}/runtime.made-from</argument>
                <argument>${runtime.modules}</argument>
                <!-- Stripping native code too would need objcopy. The packages and the image do that themselves. -->
                <argument>--strip-java-debug-attributes</argument>
                <argument>--no-header-files</argument>
                <argument>--no-man-pages</argument>
                <argument>--compress=zip-6</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>python-client</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../dev/build-tools/BuildWheel.java</argument>
                <argument>${project.basedir}/../clients/python</argument>
                <argument>${starling.tree}/clients</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>picocli</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../dev/build-tools/RenewClasses.java</argument>
                <argument>${starling.tree}/lib/picocli-${picocli.version}.jar</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>schemas</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <argument>${starling.tree}/lib/*</argument>
                <argument>io.starling.distribution.Starling</argument>
                <argument>schema</argument>
                <argument>--out=${starling.tree}/schemas</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>licenses</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${starling.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <argument>${starling.tree}/lib/*</argument>
                <argument>${project.basedir}/../dev/build-tools/ListComponents.java</argument>
                <argument>${starling.tree}</argument>
                <argument>${project.basedir}/../features/console</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Runs the tree, so it has to be complete. -->
            <id>cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/../dev/build-tools/update-caches</executable>
              <arguments>
                <argument>${starling.tree}</argument>
                <argument>${starling.class-caches}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Active unless minimal is. That build makes no test jars, but the plugins above resolve every dependency. -->
      <id>test-jars</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.starling</groupId>
          <artifactId>starling-security</artifactId>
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
          <groupId>io.starling</groupId>
          <artifactId>starling-kafka-bridge</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.starling</groupId>
          <artifactId>starling-cli</artifactId>
          <type>test-jar</type>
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
          <artifactId>starling-events</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.starling</groupId>
          <artifactId>starling-simulator</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>minimal</id>
      <activation>
        <property>
          <name>skipTests</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>components</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
