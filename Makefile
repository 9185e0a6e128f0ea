# Every target is one or two commands; `make help` lists them.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

MVN = command -v mvn >/dev/null || { echo "Trimtab is built with Maven 3.8.6 or newer: install it (Debian: maven)." >&2; exit 1; }; \
  JAVA_HOME="$$(bin/find-jdk)" && export JAVA_HOME && mvn -B -ntp
# Source files, without deleted ones that git still lists.
SOURCES = $(wildcard $(shell git ls-files -co --exclude-standard '*.java' '*pom.xml' '*/src/main/resources/*' 'docs/runbooks/*' 2>/dev/null))
STAMP = dist/target/built
# A quick build of the product's jars for the demo and the packages, without tests, benchmarks and static analysis. It removes Maven's
# lists of sources, so that the next full build compiles and analyses everything.
RUNNABLE = dist/target/runnable
ARCHIVES = dist/target/archives/made

.PHONY: help build test proof demo smoke check format reference screenshots sbom clean bench-decide bench-shift bench-noise bench-probe bench-dns bench-scale footprint soak-reports mutants decisions sim soak chaos what-survives-what test-specs chart-test images packages jar agent-archive release release-native release-check push e2e

help: ## this list
	@sed -n 's/^\([a-z0-9-]*\):.*## \(.*\)/  make \1\t\2/p' $(MAKEFILE_LIST) | expand -t 27

build: $(STAMP) $(ARCHIVES) ## compile everything, put all jars into dist/target/lib, and create class archives for quicker starts

$(STAMP): $(SOURCES)
	@script/build package -DskipTests
	@touch $@ $(RUNNABLE)

# The JVM may take classes from an archive that is older than the jars, so the archives go first.
$(RUNNABLE): $(SOURCES)
	@rm -rf $(dir $(ARCHIVES))
	@script/build package -DskipTests -Dtests.notCompiled=true -Dcyclonedx.skip=true -Pno-analysis -pl dist -am
	@rm -f */target/maven-status/maven-compiler-plugin/compile/default-compile/inputFiles.lst proof/*/target/maven-status/maven-compiler-plugin/compile/default-compile/inputFiles.lst
	@touch $@

$(ARCHIVES): $(RUNNABLE)
	@echo "Creating class archives, which make starts quicker"
	@script/archive-classes || echo "make: cannot create class archives; Trimtab works without them, but starts more slowly" >&2

test: ## run the tests for every change; installs DNS, web and database servers if needed
	@script/run-tests quick

PART ?=

proof: ## run all other tests in parts; PART=name runs one part, PART=list describes them
	@script/run-tests $(PART)

test-specs: ## compare the adapters' requests with the vendors' published specifications; last line is JSON
	@script/test-specs

chart-test: ## lint, render and package the Helm chart with Helm 3 and 4; last line is JSON
	@script/chart-test

packages: $(RUNNABLE) ## pack an installation with its own Java: a .deb for Debian and Ubuntu, a .tar.gz for any Linux; last line is JSON
	@script/packages

jar: $(RUNNABLE) ## pack the command line for Linux, macOS and Windows into dist/target/trimtab.jar; last line is JSON
	@script/jar

release: packages images jar agent-archive chart-test sbom ## build all files of a release for this architecture in dist/target/release
	@script/release all

release-native: packages images ## build only the files of a release that are different for each architecture
	@script/release native

push: ## build the images and the chart, and push them to REGISTRY with podman and helm
	@test -n "$(REGISTRY)" || { echo "Name the registry: make push REGISTRY=registry.example.com" >&2; exit 2; }
	@$(MAKE) --no-print-directory images
	@script/release kubernetes
	@script/push-images dist/target/release "$(REGISTRY)"

release-check: ## try a release: build it twice, compare, verify, and test each part installed; last line is JSON
	@script/release-check

agent-archive: $(ARCHIVES) ## pack an agent with a systemd unit: dist/target/trimtab-agent-VERSION.tar.gz
	@script/test-class-archive
	@script/agent-archive
	@script/test-agent-archive

demo: $(RUNNABLE) ## watch users leave a failing CDN and return; DRILL=1 adds a drill, VERBOSE=1 prints details
	@bin/demo || [ $$? = 130 ] # Ctrl-C ends it normally

smoke: $(RUNNABLE) ## run the demo and its drill unattended, with a time limit; last line is JSON
	@bin/demo --smoke

images: $(RUNNABLE) ## build and test the images of controller and agent, without a container engine; last line is JSON
	@script/images

e2e: build images ## test the images in containers: failover and rolling restart; as root, it can start a container engine
	@script/e2e

SEEDS ?= 1000
FROM ?= 1
JOBS ?= 1
WRITES ?=

sim: ## simulate SEEDS seeds starting with FROM, JOBS in parallel; a single one prints its log
	@$(MVN) -q -pl proof/decisions -am process-classes -Pno-analysis
	@proof/decisions/java dev.trimtab.simulator.SimulatorMain $(FROM) $(SEEDS) $(JOBS) $(WRITES)

CASES ?= 300
CASE ?=
SHRINK ?=

decisions: ## check CASES random cases from SEED against what users expect; CASE=n tells the story of one, SHRINK=rule makes it smaller
	@# Without static analysis, because `make check` compiles everything again.
	@$(MVN) -q -pl proof/decisions -am process-classes -Pno-analysis
	@proof/decisions/java dev.trimtab.decisions.DecisionsMain $(if $(CASE),one $(CASE) $(SHRINK),many $(SEED) $(CASES))

mutants: ## disable each decision in core and check that its test fails (minutes); ONLY="fall quorum" selects some
	@script/mutants $(ONLY)

ROUNDS ?= 5
SEED ?= 1
PLANT ?=

chaos: build ## inject faults into real processes for ROUNDS rounds from SEED and check the result; PLANT=fence adds a defect
	@bin/chaos rounds=$(ROUNDS) seed=$(SEED) plant=$(PLANT)

what-survives-what: build ## inject each kind of fault TIMES times and write proof/chaos/what-survives-what.md (25 minutes)
	@bin/chaos times=$(TIMES) seed=0 faults=1 table=proof/chaos/what-survives-what.md
	@bin/chaos times=$(TIMES) seed=0 faults=1 controllers=1 only=lose-store table=proof/chaos/what-survives-what.md

TIMES ?= 3

soak: ## probe misbehaving servers for ten minutes and check memory and timing; last lines are JSON
	@$(MVN) -q -pl agent -am -Dtest=FaultyServersSoakIT -Dsurefire.failIfNoSpecifiedTests=false -Dtrimtab.soak=PT10M test

# Rounds chosen with BENCH run longer, because no earlier ones have let the JVM compile the code.
DECIDE = "$$(bin/find-jdk)/bin/java" @bin/jvm-options -Xms2g -Xmx2g -XX:MarkSweepDeadRatio=0 -Dseconds=$(if $(BENCH),30,6) \
  -cp "$$(cat proof/bench/target/classpath):proof/bench/target/classes" dev.trimtab.bench.DecideMain

bench-decide: ## measure time and heap of the control loop with up to 100 000 names and 30 agents (4 minutes); NAMES=n AGENTS=n selects one size
	@# Without tests and static analysis, which take longer than the measurement. `make check` compiles everything again.
	@script/build package -DskipTests -Dtests.notCompiled=true -Dcyclonedx.skip=true -Pno-analysis -pl proof/bench -am
	@$(DECIDE) $(or $(NAMES),10000) $(or $(AGENTS),9) $(BENCH)
	@# Then ten times the agents, and ten times the names.
	@$(if $(NAMES)$(AGENTS)$(BENCH),,for size in "10000 3" "10000 30" "100000 30"; do $(DECIDE) $$size allNamesPlanned oneFailureNew; done)

STARTS ?= 3
MINUTES ?= 30
LOAD = JAVA_HOME="$$(bin/find-jdk)"; export JAVA_HOME; $$JAVA_HOME/bin/java @bin/jvm-options -Xmx512m -cp "$$(cat proof/bench/target/classpath):proof/bench/target/classes"

footprint: build ## measure memory and CPU of a controller with 10 000 names and agents with 1 000 or TARGETS targets (6 minutes); last line is JSON
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) -Dtrimtab.targets=$(or $(TARGETS),1000) dev.trimtab.bench.load.FootprintMain $(STARTS)

bench-scale: build ## measure a controller with AGENTS agents and NAMES names, probed every EVERY seconds, and a CDN that fails for all (20 minutes); last line is JSON
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) -Dtrimtab.interval=$(or $(EVERY),60) dev.trimtab.bench.load.ScaleMain $(or $(NAMES),100000) $(or $(AGENTS),30) $(or $(FAILURES_PER_MILLION),100)

INTERVAL ?= 1s

bench-shift: build ## measure failover times at INTERVAL=1s or 5s, compared with the health checks of PowerDNS (5 minutes); last line is JSON
	@script/install-test-servers
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) dev.trimtab.bench.shift.ShiftMain $(INTERVAL)

bench-noise: build ## count false failovers while 5 % of all probes fail: one hour (MINUTES=n) and a simulated month; last line is JSON
	@script/install-test-servers
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) dev.trimtab.bench.shift.NoiseMain $(if $(filter command line environment,$(origin MINUTES)),$(MINUTES),60) 1 30

bench-probe: build ## compare probes with wrk and the blackbox exporter (3 minutes); last line is JSON
	@script/install-test-servers wrk prometheus-blackbox-exporter
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) dev.trimtab.bench.probe.ProbeMain

bench-dns: build ## measure CPU time per DNS answer, compared with Knot, gdnsd and PowerDNS (3 minutes); last line is JSON
	@script/install-test-servers dnsperf gdnsd
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) dev.trimtab.bench.dns.DnsMain

soak-reports: build ## let 30 agents report on 1 000 targets each second for MINUTES; last line is JSON
	@$(MVN) -q -pl proof/bench -am package -DskipTests
	@$(LOAD) dev.trimtab.bench.load.SoakMain $(MINUTES)

# Error Prone is large. With the JVM's defaults, optimising its code would keep one of two cores busy.
ANALYSIS_JVM = -XX:+UseParallelGC -Xms1g -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=800

check: ## check formatting, compile and run static analysis, without tests
	@# Remove Maven's lists of sources, so that everything is compiled again: `make test` compiles without analysis.
	@rm -f */target/maven-status/maven-compiler-plugin/*/*/inputFiles.lst proof/*/target/maven-status/maven-compiler-plugin/*/*/inputFiles.lst
	@export MAVEN_OPTS="$(ANALYSIS_JVM) $${MAVEN_OPTS:-}"; $(MVN) verify -DskipTests -T 2
	@touch $(STAMP)

format: ## format all Java sources
	@$(MVN) -q spotless:apply

reference: ## write the generated reference pages, the configuration's schema, the command's list of API operations, and the chart's table
	@$(MVN) -q test -pl helm -am -Dtest='PublishedTest,VariableTest,ApiPageTest,CommandPagesTest,AlertsPageTest,OperationTest,ValuesTableTest' -Dsurefire.failIfNoSpecifiedTests=false -Dtrimtab.golden=write -Pno-analysis

screenshots: ## take the pictures of the console for the documentation, in Chromium (5 minutes)
	@script/install-test-servers chromium chromium-driver fonts-roboto-unhinted
	@$(MVN) -q test -pl proof/e2e -am -Dtest=ConsoleIT -Dsurefire.failIfNoSpecifiedTests=false -Pno-analysis
	@for picture in outage-phone quiet-desktop name-desktop; do cp proof/e2e/target/screenshots/$$picture.png docs/images/console-$$picture.png; done

sbom: ## create the bill of materials, target/trimtab-sbom.json
	@script/build validate -Dsbom.phase=validate -pl dist -am

clean: ## remove all build output
	@$(MVN) -q clean
