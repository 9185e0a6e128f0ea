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
  <artifactId>trimtab-cli</artifactId>
  <name>Trimtab: cli</name>
  <description>The command trimtab</description>
  <dependencies>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-dns</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-config</artifactId></dependency>
    <!-- Backup and restore without a controller. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId></dependency>
    <!-- Creates certificates, and enrols this machine as a vantage. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-sim</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <!-- The commands are tested against the real API. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-controller</artifactId><scope>test</scope></dependency>
    <!-- Prepared rounds, and the API that shows them. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-controller</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- Configurations and ports for tests, and real DNS servers. -->
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- The fakes of the provider APIs check requests with it. -->
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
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
