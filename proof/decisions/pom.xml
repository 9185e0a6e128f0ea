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
  <artifactId>trimtab-decisions</artifactId>
  <name>Trimtab: decisions</name>
  <description>Runs the control loop through random situations: compares DNS with what users expect, and simulates whole installations</description>
  <dependencies>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-config</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-sim</artifactId></dependency>
    <!-- Schedules the probes. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-agent</artifactId></dependency>
    <!-- Says what each type of DNS provider can hold. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><argLine>${test.jvm.computing}</argLine></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Early, so that `make decisions` needs no jars. -->
          <execution><id>classpath</id><phase>process-classes</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
