<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.trimtab</groupId>
  <artifactId>trimtab</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Trimtab</name>
  <description>Multi-CDN failover DNS controller</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- In dependency order: a module may depend only on modules above it (docs/adr/0001). -->
  <modules>
    <module>core</module>
    <module>common</module>
    <module>operations</module>
    <module>config</module>
    <module>store</module>
    <module>sim</module>
    <module>dns</module>
    <module>provider</module>
    <module>agent</module>
    <module>console</module>
    <module>controller</module>
    <module>cli</module>
    <module>demo</module>
    <module>dist</module>
    <module>proof/decisions</module>
    <module>proof/bench</module>
    <module>proof/e2e</module>
    <module>proof/chaos</module>
    <module>helm</module>
  </modules>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- One time stamp for every archive: the same sources give the same bytes. -->
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>

    <angus-mail.version>2.0.5</angus-mail.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- What netty-pkitesting asks for. -->
    <bouncycastle.version>1.83</bouncycastle.version>
    <!-- The version that AssertJ asks for. -->
    <bytebuddy.version>1.18.3</bytebuddy.version>
    <axe.version>4.11.1</axe.version>
    <awaitility.version>4.3.0</awaitility.version>
    <caffeine.version>3.2.2</caffeine.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <edgegrid.version>6.0.2</edgegrid.version>
    <errorprone.version>2.50.0</errorprone.version>
    <flyway.version>13.12.0</flyway.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <!-- Test only: the minor version before it. -->
    <hazelcast.earlier.version>5.6.0</hazelcast.earlier.version>
    <helm-java.version>0.0.21</helm-java.version>
    <hikari.version>7.1.0</hikari.version>
    <jdbi.version>3.55.0</jdbi.version>
    <jimfs.version>1.3.1</jimfs.version>
    <jte.version>3.2.5</jte.version>
    <jspecify.version>1.0.0</jspecify.version>
    <google-dns.version>v1-rev20260219-2.0.0</google-dns.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <junit.version>6.1.3</junit.version>
    <!-- Test only: script/keycloak fetches it. -->
    <keycloak.version>26.7.3</keycloak.version>
    <kubernetes-client.version>27.0.0</kubernetes-client.version>
    <logback.version>1.5.38</logback.version>
    <micrometer.version>1.16.8</micrometer.version>
    <netty.version>4.2.12.Final</netty.version>
    <nimbus-jose-jwt.version>10.10</nimbus-jose-jwt.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <picocli.version>4.7.7</picocli.version>
    <jsoup.version>1.21.2</jsoup.version>
    <postgresql.version>42.7.14</postgresql.version>
    <re2j.version>1.8</re2j.version>
    <brotli4j.version>1.24.0</brotli4j.version>
    <zstd.version>1.5.7-9</zstd.version>
    <selenium.version>4.55.0</selenium.version>
    <slf4j.version>2.0.17</slf4j.version>
    <sqlite.version>3.54.1.0</sqlite.version>
    <subethasmtp.version>7.2.0</subethasmtp.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <vertx.version>5.0.10</vertx.version>
    <wiremock.version>3.13.2</wiremock.version>

    <errorprone.args>-XepExcludedPaths:.*/target/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -Xep:MissingSummary:OFF -Xep:UnusedVariable:WARN -Xep:StringSplitter:OFF -Xep:JavaTimeDefaultTimeZone:ERROR -Xep:DefaultCharset:ERROR -Xep:FutureReturnValueIgnored:OFF -Xep:AddressSelection:OFF -Xep:BadImport:OFF</errorprone.args>
    <analysis.main>-Xplugin:ErrorProne ${errorprone.args}</analysis.main>
    <analysis.tests>${analysis.main} -Xep:NullAway:OFF</analysis.tests>

    <!-- `make sbom` sets an earlier phase, for which nothing is compiled. -->
    <sbom.phase>package</sbom.phase>

    <!-- `make demo` needs no tests. Unlike maven.test.skip it leaves the (empty) test jars, which other modules ask for. -->
    <tests.notCompiled>false</tests.notCompiled>

    <!-- JVM arguments of the tests: quick compilation, which halves their CPU time; no full collections while classes load; one round
         instead of 10 000 for the password of the key stores that Vert.x holds in memory;
         Hazelcast's reach into the JDK, Netty's native code. -->
    <test.jvm>${test.hugePages} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -Xmx768m -Dkeystore.pkcs12.keyPbeIterationCount=1 --add-modules java.se --add-exports java.base/jdk.internal.ref=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED --add-opens java.management/sun.management=ALL-UNNAMED --add-opens jdk.management/com.sun.management.internal=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</test.jvm>
    <!-- For modules whose tests compute for minutes: full compilation, with little inlining, which would cost more than it saves. -->
    <test.jvm.computing>${test.hugePages} -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=800 -XX:+UseSerialGC -Xmx1g</test.jvm.computing>
    <test.hugePages/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-store</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-sim</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-dns</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-provider</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-common</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-operations</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.trimtab</groupId><artifactId>trimtab-demo</artifactId><version>${project.version}</version></dependency>

      <!-- Vert.x serves the API and runs probes and DNS over TCP. Jackson reads JSON, and YAML with line numbers for messages.
           5.0.10 is the newest coherent set of Vert.x; it brings Netty 4.2.12, Jackson, and the BoringSSL that fits (a third of
           the CPU of the JDK's TLS for a fresh handshake; without it, Trimtab uses the JDK's). Do not upgrade Netty alone. -->
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-stack-depchain</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Makes the development CA's certificates; the JDK has no public API for that. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><version>${netty.version}</version></dependency>
      <!-- `trimtab pki`: certificates with key identifiers and constraints, and a CA read back from its files, which the test
           library above does not do; it is there already as that library's own dependency (MIT licence). -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <!-- Signs and verifies the messages between agents and controllers. Its Ed25519 needs an eighth of the CPU time of the JDK's,
           and seven such steps lie between a failed probe and the write (MIT licence). -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <!-- Verifies the ID tokens of single sign-on: JSON Web Keys, signatures and claims, where own code is known to go
           wrong. It has no dependencies (Apache-2.0). -->
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jose-jwt.version}</version></dependency>
      <!-- Carries reports and assignments between controllers, without a broker to operate (Apache-2.0; docs/adr/0004). -->
      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
      <!-- DNS messages, TSIG and RFC 2136 updates. -->
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>
      <!-- Caches with a size, an expiry and statistics. Its Error Prone annotations are for compilers only. -->
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Akamai's own signer of calls to its API: two small jars, instead of a signature of our own that nobody else has tried. -->
      <dependency><groupId>com.akamai.edgegrid</groupId><artifactId>edgegrid-signer-core</artifactId><version>${edgegrid.version}</version></dependency>
      <!-- Metrics in the format of Prometheus. -->
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Regular expressions that cannot run away on somebody else's page. -->
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <!-- Pages that servers compress with Brotli or Zstandard. The JDK decodes neither; Netty uses the same two libraries. -->
      <dependency><groupId>com.aayushatharva.brotli4j</groupId><artifactId>brotli4j</artifactId><version>${brotli4j.version}</version></dependency>
      <dependency><groupId>com.aayushatharva.brotli4j</groupId><artifactId>native-linux-x86_64</artifactId><version>${brotli4j.version}</version></dependency>
      <dependency><groupId>com.aayushatharva.brotli4j</groupId><artifactId>native-linux-aarch64</artifactId><version>${brotli4j.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <!-- The embedded store: SQLite with its native library in one jar. -->
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <!-- Annotations on the driver's interfaces: the compiler warns where it does not find them. Nothing needs them at run time. -->
      <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>3.55.1</version></dependency>
      <!-- Connections to PostgreSQL that are tested, bounded in number, and given up after a bounded wait. -->
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <!-- One set of numbered migrations for SQLite and PostgreSQL, each with its checksum in the database. -->
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${flyway.version}</version></dependency>
      <!-- SQL as SQL, with named arguments and transactions; no mapping of objects. -->
      <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId><version>${jdbi.version}</version></dependency>
      <!-- The logs of the processes (MIT; EPL-1.0 or LGPL-2.1). -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <!-- Notifications by mail: the reference implementation of Jakarta Mail speaks STARTTLS, logins and MIME as servers expect
           them; the JDK has no SMTP (EPL-2.0, or BSD-3-Clause as EDL-1.0). -->
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus-mail.version}</version></dependency>
      <!-- Options and help of the command line. -->
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <!-- `trimtab assess`: reads pages as browsers do, whatever is wrong with them; the JDK has no parser for HTML (MIT). -->
      <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>${jsoup.version}</version></dependency>
      <!-- The console's templates: compiled to Java, so the compiler checks them, and each value is escaped for its place in the
           page (Apache-2.0). -->
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <!-- Marks what may be null, which NullAway checks (Apache-2.0). -->
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <!-- `make e2e`: starts containers, finds them and takes them away again, whatever becomes of the test. -->
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>org.wiremock</groupId><artifactId>wiremock-standalone</artifactId><version>${wiremock.version}</version></dependency>
      <!-- Test only: a real SMTP server with STARTTLS and logins. -->
      <dependency><groupId>com.github.davidmoten</groupId><artifactId>subethasmtp</artifactId><version>${subethasmtp.version}</version></dependency>
      <!-- Test only: drives the Chromium on the PATH through the console (Apache-2.0). With its path, it downloads nothing. -->
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <!-- Test only: axe checks each page against WCAG (MPL-2.0). The tests take only its script. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>${axe.version}</version>
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Test only: a file system with the limits of Windows. -->
      <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version></dependency>
      <!-- Test only: the published JSON Schema is judged by somebody else's validator. -->
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <!-- Test only: the real Helm as a library, so that the chart's cases take milliseconds and no program is installed. -->
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><version>${helm-java.version}</version></dependency>
      <!-- Test only: its model refuses fields that Kubernetes does not know; its client looks at a live cluster. -->
      <dependency><groupId>io.kubernetes</groupId><artifactId>client-java</artifactId><version>${kubernetes-client.version}</version></dependency>
      <!-- Test only: the vendor's own client of Cloud DNS finds its way in our fake. -->
      <dependency>
        <groupId>com.google.apis</groupId><artifactId>google-api-services-dns</artifactId><version>${google-dns.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.http-client</groupId><artifactId>google-http-client-apache-v2</artifactId></exclusion>
          <exclusion><groupId>org.apache.httpcomponents</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
          <executions>
            <!-- What a module runs with, for scripts; of modules that name this plugin. -->
            <execution>
              <id>classpath</id>
              <phase>package</phase>
              <goals><goal>build-classpath</goal></goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputFile>${project.build.directory}/classpath</outputFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <fork>false</fork>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options,-this-escape,-exports,-requires-automatic,-try</arg>
              <arg>-Werror</arg>
              <arg>${analysis.main}</arg>
            </compilerArgs>
            <!-- A test that dereferences what is not there fails by itself: NullAway judges main sources only. -->
            <annotationProcessorPaths>
              <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
              <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <skip>${tests.notCompiled}</skip>
                <compilerArgs combine.self="override">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xlint:all,-processing,-serial,-classfile,-options,-this-escape,-exports,-requires-automatic,-try</arg>
                  <arg>-Werror</arg>
                  <arg>${analysis.tests}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>${test.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <properties>
              <!-- One after the other, save what says that it may run beside others: what waits rather than works. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled=true
                junit.jupiter.execution.parallel.config.strategy=fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism=4
                junit.jupiter.execution.parallel.config.fixed.max-pool-size=8
              </configurationParameters>
            </properties>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*Properties.java</include>
              <include>**/*IT.java</include>
            </includes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <!-- The processes tell their version from it. -->
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>the-ground-we-build-on</id>
            <phase>validate</phase>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <fail>true</fail>
              <rules>
                <requireJavaVersion>
                  <version>[21,)</version>
                  <message>Trimtab is built with JDK 21 or newer and this Maven runs on ${java.version}: install one (Debian: openjdk-21-jdk or temurin-25-jdk) and run `make`, which finds it by itself.</message>
                </requireJavaVersion>
                <requireMavenVersion><version>[3.8.6,)</version></requireMavenVersion>
                <bannedDependencies>
                  <excludes>
                    <!-- jqwik from 1.10 on prints instructions into test output. -->
                    <exclude>net.jqwik:*:[1.10,)</exclude>
                    <exclude>commons-logging:commons-logging</exclude>
                    <exclude>log4j:log4j</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
            <removeUnusedImports/>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>verify</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>${sbom.phase}</phase>
            <goals><goal>makeAggregateBom</goal></goals>
            <configuration>
              <outputName>trimtab-sbom</outputName>
              <outputFormat>json</outputFormat>
              <includeTestScope>false</includeTestScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Compiles without Error Prone. With its checks merely disabled, each compilation would still load and run it. -->
    <profile>
      <id>no-analysis</id>
      <properties>
        <analysis.main>-proc:none</analysis.main>
        <analysis.tests>-proc:none</analysis.tests>
      </properties>
    </profile>
    <!-- `make test`: no module computes for long enough to gain from full compilation. -->
    <profile>
      <id>quick</id>
      <properties><test.jvm.computing>${test.jvm}</test.jvm.computing></properties>
    </profile>
    <!-- Huge pages save page faults while the heaps of the tests grow. Where they are disabled, the JVM must not print a warning. -->
    <profile>
      <id>linux</id>
      <activation><os><name>linux</name></os></activation>
      <properties><test.hugePages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</test.hugePages></properties>
    </profile>
  </profiles>
</project>
