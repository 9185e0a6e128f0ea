<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>trimtab-controller</artifactId>
  <name>Trimtab: controller</name>
  <description>The controller: cluster, loop, API</description>
  <dependencies>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-dns</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-config</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId></dependency>
    <!-- Runs shadow drills with a copy of the control loop in virtual time, and creates their reports. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-sim</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-console</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <!-- Signs the certificates of vantages that enrol. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Certificates of an API server, of vantages and gateways, good and bad ones. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <!-- Real name servers, in whose zones leaders are elected. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- A real PostgreSQL. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Tests the connection to agents with the real agent. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-agent</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.davidmoten</groupId><artifactId>subethasmtp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- Judges the API's answers by its own contract. -->
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Served by every controller: who is woken by an alert needs no other server. -->
      <resource><directory>../docs/runbooks</directory><targetPath>dev/trimtab/controller/http/runbooks</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For the test of a rolling update between two minor versions of the library. -->
            <id>earlier-hazelcast</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${tests.notCompiled}</skip>
              <artifact>com.hazelcast:hazelcast:${hazelcast.earlier.version}</artifact>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/earlier-hazelcast</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The command line is tested against the API of this module's tests. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>running-api</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- `make test`: these tests often wait, and hardly another module can run beside them. -->
    <profile>
      <id>quick</id>
      <properties><forkCount>2</forkCount></properties>
    </profile>
  </profiles>
</project>
