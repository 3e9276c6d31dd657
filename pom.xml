<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.windlass</groupId>
  <artifactId>windlass</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Windlass</name>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>verticles/kernel</module>
    <module>verticles/features</module>
    <module>verticles/client</module>
    <module>verticles/edge</module>
    <module>verticles/metrics</module>
    <module>server</module>
    <module>perf</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The scripts and the profile fast set other names, so that two builds never share classes. -->
    <target.name>target</target.name>
    <!-- Nodes of integration tests start with cheap options: see ShortLived. -->
    <windlass.shortLived>true</windlass.shortLived>

    <!-- On two processors the optimizing compiler costs unit tests more time than it saves them. -->
    <unit.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m</unit.jvm>
    <!-- The tests that run on a second JDK as well. -->
    <second.jdk.tests>**/edge/disk/*Test,**/edge/node/hosting/*Test,**/edge/listener/*Test,**/edge/client/*Test,TlsTest,BinaryTlsTest,PeerNetworkTest,HttpConnectionTest,StreamTest,MetricsTest,FileLimitTest,EventLoopsTest</second.jdk.tests>
    <second.jdk.its>RestartIT,WalletIT,BinaryIT,MetricsIT</second.jdk.its>

    <!-- Which tests run and for how long at most; scripts/test replaces these values. -->
    <unit.excludedTags>long</unit.excludedTags>
    <it.tags/>
    <it.excludedTags>long</it.excludedTags>
    <!-- With three on two processors, two clusters can keep a third node from starting. -->
    <it.forks>2</it.forks>
    <!-- Whether tests with @Execution(CONCURRENT) run side by side within a class. -->
    <it.parallel>false</it.parallel>
    <test.timeout.seconds>600</test.timeout.seconds>
    <!-- A test runs on a thread of its own, so that it fails in time even if it ignores interrupts. -->
    <junit.configuration>
      junit.jupiter.execution.timeout.default=${test.timeout.seconds}
      junit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD
      junit.jupiter.execution.timeout.threaddump.enabled=true
      junit.jupiter.extensions.autodetection.enabled=true
      junit.jupiter.extensions.autodetection.include=io.windlass.*
      junit.jupiter.execution.parallel.enabled=${it.parallel}
      junit.jupiter.execution.parallel.config.strategy=fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism=3
    </junit.configuration>

    <!-- What only the default build checks; the profiles below replace these values. -->
    <javac.werror>-Werror</javac.werror>
    <javac.errorprone>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:MissingSummary:OFF -Xep:ArrayRecordComponent:OFF -XepOpt:Immutable:KnownImmutable=io.windlass.kernel.answer.Rejection$Terms</javac.errorprone>
    <conf>${maven.multiModuleProjectDirectory}/conf</conf>
    <jvm.options>jvm-17.options</jvm.options>

    <aircompressor.version>2.0.3</aircompressor.version>
    <archunit.version>1.4.1</archunit.version>
    <awaitility.version>4.3.0</awaitility.version>
    <awssdk.version>2.59.7</awssdk.version>
    <chronicle.version>2026.4</chronicle.version>
    <chartjs.version>4.4.3</chartjs.version>
    <commonmark.version>0.33.0</commonmark.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.20.0</commons-io.version>
    <errorprone.version>2.42.0</errorprone.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jazzer.version>0.26.0</jazzer.version>
    <jackson.version>2.22.4</jackson.version>
    <jmh.version>1.37</jmh.version>
    <junit.version>5.14.4</junit.version>
    <logback.version>1.6.10</logback.version>
    <!-- Kafka 4 drops the old request versions that the Kafka port reads with these classes. -->
    <kafka.version>3.9.2</kafka.version>
    <lz4.version>1.16.0</lz4.version>
    <micrometer.version>1.18.1</micrometer.version>
    <microraft.version>0.7</microraft.version>
    <netty.version>4.2.20.Final</netty.version>
    <openapi-generator.version>7.14.0</openapi-generator.version>
    <stripe.version>33.2.0</stripe.version>
    <gson.version>2.10.1</gson.version>
    <picocli.version>4.7.7</picocli.version>
    <prowide.version>SRU2025-10.3.14</prowide.version>
    <re2j.version>1.8</re2j.version>
    <slf4j.version>2.0.17</slf4j.version>
    <swagger-ui.version>5.34.1</swagger-ui.version>
    <typescript.version>5.9.3</typescript.version>
    <vertx.version>5.2.3</vertx.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- First, because the first declaration wins: the native transport needs the version of the rest. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Raises the JUnit 5.9 parts of vertx-junit5. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <!-- Modules -->
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-kernel</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-kernel</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-features</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-features</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-edge</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-metrics</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.windlass</groupId>
        <artifactId>windlass-server</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>

      <!-- Kernel -->
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>${microraft.version}</version>
        <exclusions>
          <!-- 0.7 ships this build plugin in compile scope; it drags in Maven 2 and JUnit 3. -->
          <exclusion>
            <groupId>net.ju-n.maven.plugins</groupId>
            <artifactId>checksum-maven-plugin</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>

      <!-- Edge -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-mail-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-micrometer-metrics</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-hazelcast</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-kafka-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-redis-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka_2.13</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-junit5</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-auth-jwt</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${awssdk.version}</version>
        <exclusions>
          <!-- The HTTP client of the JDK serves instead. -->
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>url-connection-client</artifactId>
        <version>${awssdk.version}</version>
      </dependency>
      <dependency>
        <groupId>com.hazelcast</groupId>
        <artifactId>hazelcast</artifactId>
        <version>${hazelcast.version}</version>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId>
        <artifactId>chronicle-bytes</artifactId>
        <version>${chronicle.version}</version>
        <exclusions>
          <!-- Reports usage to a web service; ArchitectureTest asserts its absence. -->
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-analytics</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <dependency>
        <groupId>io.airlift</groupId>
        <artifactId>aircompressor</artifactId>
        <version>${aircompressor.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars</groupId>
        <artifactId>swagger-ui</artifactId>
        <version>${swagger-ui.version}</version>
      </dependency>

      <!-- Server and perf -->
      <dependency>
        <groupId>org.webjars</groupId>
        <artifactId>chartjs</artifactId>
        <version>${chartjs.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-heading-anchor</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>com.prowidesoftware</groupId>
        <artifactId>pw-swift-core</artifactId>
        <version>${prowide.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <!-- Commons CSV needs this version; another library brings an older one. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>

      <!-- Tests -->
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${target.name}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- classfile: Vert.x does not ship the annotations its classes name.
                   processing: no processor claims the annotations of tests.
                   serial: nothing here is serialized. -->
              <arg>-Xlint:all,-classfile,-processing,-serial</arg>
              <arg>${javac.werror}</arg>
              <!-- By default each shape of string concatenation generates a class when it first runs,
                   which delays a start. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- The next two are what Error Prone asks of javac. -->
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>${javac.errorprone}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <!-- The longest tests keep one processor busy each. -->
            <forkCount>2</forkCount>
            <!-- The same order on every machine, and the longest classes do not come last. -->
            <runOrder>alphabetical</runOrder>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*Properties.java</include>
            </includes>
            <excludedGroups>${unit.excludedTags}</excludedGroups>
            <argLine>-ea ${unit.jvm} "@${conf}/${jvm.options}"</argLine>
            <properties>
              <configurationParameters>${junit.configuration}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <!-- These tests mostly wait for servers, which need the processors more than a compiler. -->
            <argLine>-ea -XX:TieredStopAtLevel=1 "@${conf}/${jvm.options}"</argLine>
            <forkCount>${it.forks}</forkCount>
            <runOrder>alphabetical</runOrder>
            <groups>${it.tags}</groups>
            <excludedGroups>${it.excludedTags}</excludedGroups>
            <properties>
              <configurationParameters>${junit.configuration}</configurationParameters>
            </properties>
            <systemPropertyVariables>
              <windlass.shortLived>${windlass.shortLived}</windlass.shortLived>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <!-- The SBOM of scripts/package, which names the directory. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.1</version>
          <configuration>
            <projectType>application</projectType>
            <includeProvidedScope>false</includeProvidedScope>
            <includeLicenseText>true</includeLicenseText>
            <skipNotDeployed>false</skipNotDeployed>
            <outputReactorProjects>false</outputReactorProjects>
            <outputFormat>json</outputFormat>
            <outputDirectory>${sbom.directory}</outputDirectory>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.46.1</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <!-- The last version that runs on JDK 17. -->
                <version>1.28.0</version>
                <style>AOSP</style>
              </googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
          <executions>
            <!-- Bound to verify, so that compiling and testing stay quick. -->
            <execution>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The inner loop: no Error Prone, warnings stay warnings, no format check. -->
    <profile>
      <id>fast</id>
      <properties>
        <!-- Apart, or the default build would take unchecked classes for checked ones. -->
        <target.name>target-fast</target.name>
        <!-- javac ignores a -XD option that it does not know. -->
        <javac.werror>-XDwerror=off</javac.werror>
        <javac.errorprone>-XDerrorprone=off</javac.errorprone>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <!-- -Dsecond.jdk=HOME runs the same classes on a newer JVM too: the tests of what it may change, which
         are its options, mapped files, sockets, and the libraries that look into it. -->
    <profile>
      <id>second-jdk</id>
      <activation>
        <property>
          <name>second.jdk</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>second-jdk</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <jvm>${second.jdk}/bin/java</jvm>
                  <argLine>-ea ${unit.jvm} "@${conf}/jvm-25.options"</argLine>
                  <test>${second.jdk.tests}</test>
                  <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
                  <reportsDirectory>${project.build.directory}/surefire-second-jdk-reports</reportsDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>second-jdk</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <jvm>${second.jdk}/bin/java</jvm>
                  <argLine>-ea -XX:TieredStopAtLevel=1 "@${conf}/jvm-25.options"</argLine>
                  <test>${second.jdk.its}</test>
                  <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
                  <reportsDirectory>${project.build.directory}/failsafe-second-jdk-reports</reportsDirectory>
                  <summaryFile>${project.build.directory}/failsafe-second-jdk-reports/summary.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A build on a newer JDK: its compiler has newer warnings, and the checkers are for JDK 17. -->
    <profile>
      <id>jdk-24</id>
      <activation>
        <jdk>[24,)</jdk>
      </activation>
      <properties>
        <javac.werror>-XDwerror=off</javac.werror>
        <javac.errorprone>-XDerrorprone=off</javac.errorprone>
        <spotless.check.skip>true</spotless.check.skip>
        <jvm.options>jvm-25.options</jvm.options>
      </properties>
    </profile>
  </profiles>
</project>
