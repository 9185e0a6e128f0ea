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
  <artifactId>trimtab-sim</artifactId>
  <name>Trimtab: sim</name>
  <description>Simulator, replays of incidents and the library of their scripts</description>
  <dependencies>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Reads YAML with lines and collects problems; a replay may take its policy from a configuration. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-config</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><argLine>${test.jvm.computing}</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
