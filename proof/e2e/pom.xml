<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>trimtab-e2e</artifactId>
  <name>Trimtab: e2e</name>
  <description>End-to-end tests with real processes and servers</description>
  <dependencies>
    <!-- Starts PowerDNS, BIND and Knot, and the fakes of vendors' APIs, which validate requests by schema. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- Contains a fake of the Kubernetes Lease API. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-controller</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-demo</artifactId><scope>test</scope></dependency>
    <!-- Changes the wall clock of one process. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-chaos</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- `make e2e` runs its test without Maven. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>classpath</id><configuration><includeScope>test</includeScope></configuration></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
