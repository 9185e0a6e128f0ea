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
  <artifactId>trimtab-core</artifactId>
  <name>Trimtab: core</name>
  <description>The decisions: pure Java, no I/O, no clock</description>
  <dependencies>
    <!-- Fixes the stored and sent names of records. Only annotations: core calls no library. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <!-- Disable a decision, and run its test without it (make mutants). -->
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fakes-and-contracts</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- For `make test`, which runs these tests in a process of their own. -->
    <profile>
      <id>skip-core-tests</id>
      <properties><skipTests>true</skipTests></properties>
    </profile>
  </profiles>
</project>
