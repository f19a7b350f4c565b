# kubectl-etcdmember. 'make help' lists the targets.
SHELL := /usr/bin/env bash -o pipefail
.DEFAULT_GOAL := help

VERSION ?= $(shell git describe --tags --match 'v*' --dirty 2>/dev/null || echo v0.1.0-dev)
COMMIT  ?= $(shell git rev-parse HEAD 2>/dev/null)
DATE    ?= $(shell git log -1 --format=%cI 2>/dev/null)
# The names of the images, and the architectures to build them for, such as "amd64 arm64".
IMAGE   ?= etcdmember.local/agent:dev
CONTROLLER_IMAGE ?= etcdmember.local/controller:dev
ARCH    ?= $(shell go env GOARCH)
PKG     := github.com/etcdmember/kubectl-etcdmember
LDFLAGS := -s -w -X $(PKG)/pkg/version.Version=$(VERSION) -X $(PKG)/pkg/version.Commit=$(COMMIT) -X $(PKG)/pkg/version.Date=$(DATE)

# All builds have the same settings, so that they share the build cache. The lab's images need static binaries.
# 'make verify' runs vet, so 'go test' need not analyze all libraries again. Debug information would be stripped, and takes an eighth of the time.
export CGO_ENABLED := 0
export GOFLAGS     := -trimpath -vet=off -gcflags=all=-dwarf=false

# Compilers, linters and tests spend less time on garbage. Benchmarks keep the default.
verify test-unit test-local test-lab lab-ready local-ready test-times soak-lint mutants demo: export GOGC := 400

BINARIES := $(notdir $(wildcard cmd/*))
GO_FILES := $(shell git ls-files -co --exclude-standard '*.go' 2>/dev/null | grep -v zz_generated)
LAB      := go run ./test/lab/cmd/lab
# 'go tool' ignores -trimpath, and would compile the standard library and the Kubernetes libraries a second time.
CONTROLLER_GEN := go run sigs.k8s.io/controller-tools/cmd/controller-gen

# step runs a command, and prints its name and how long it took.
define step
	@printf '==> %s\n' "$(1)"; start=$$(date +%s); $(2); code=$$?; printf '    %s: %s after %ss\n' "$(1)" "$$([ $$code = 0 ] && echo done || echo FAILED)" "$$(( $$(date +%s) - start ))"; exit $$code
endef

##@ Two commands

.PHONY: demo
demo: ## Show an etcd of three processes. Then, as root or with ETCDMEMBER_TEST_CONTEXT, move a StatefulSet to other volumes
	@if [ "$$(uname -s) $$(id -u)" = "Linux 0" ]; then $(MAKE) --no-print-directory preflight; fi
	$(call step,building the plugin,$(MAKE) --no-print-directory bin/kubectl-etcdmember)
	$(call step,demo,PATH="$(CURDIR)/bin:$$PATH" go run ./test/demo)

# The tests on the lab take longest and mostly wait. Beside them run the unit tests, and then the local ones.
.PHONY: test
test: lab-ready ## Run every test; brings up the lab (or uses ETCDMEMBER_TEST_CONTEXT)
	@rm -f bin/test-{lab,unit,local}.log
	@$(MAKE) --no-print-directory -k -j2 -o lab-ready -o local-ready test-lab test-unit test-local || { $(foreach part,unit local,$(call failed-tests,bin/test-$(part).log)) false; }

##@ Build

.PHONY: build
build: $(BINARIES:%=bin/%) ## Build all binaries into bin/

.PHONY: FORCE
bin/%: FORCE
	@go build -ldflags '$(LDFLAGS)' -o $@ ./cmd/$*

# The directory into which 'make install' copies the plugin.
BINDIR ?= $(HOME)/.local/bin

# Both targets use only options that the tools of macOS have too.
.PHONY: install install-krew
install: bin/kubectl-etcdmember ## Build the plugin and copy it into BINDIR (~/.local/bin)
	@dir='$(BINDIR)'; dir="$${dir/#\~/$$HOME}"; mkdir -p "$$dir" && install -m 0755 $< "$$dir/" && echo "Installed $$dir/$(<F)." && \
		{ [ "$$(command -v $(<F))" -ef "$$dir/$(<F)" ] || echo "Add $$dir to the start of your PATH, so that kubectl finds this plugin."; }

# krew skips a plugin that is already installed, so an earlier installation is removed first.
install-krew: krew-ready bin/krew ## Build the plugin's archive for this machine and install it with krew
	@if kubectl krew list 2>/dev/null | grep -E '(^|/)etcdmember$$' >/dev/null; then kubectl krew uninstall etcdmember; fi
	kubectl krew install --manifest=bin/krew/etcdmember.yaml --archive=$(KREW_ARCHIVE)

.PHONY: krew-ready bin/krew
krew-ready:
	@command -v kubectl-krew >/dev/null || { echo "kubectl-krew is not in your PATH. Install krew (https://krew.sigs.k8s.io), or run 'make install'." >&2; exit 1; }

KREW_ARCHIVE = bin/krew/kubectl-etcdmember_$(VERSION)_$(shell go env GOOS)_$(shell go env GOARCH).tar.gz

# The archive has the same files as the archive of a release. COPYFILE_DISABLE keeps the tar of macOS from adding metadata files.
bin/krew: bin/completions
	@rm -rf $@ && mkdir -p $@/files && cp -R LICENSE bin/kubectl-etcdmember bin/completions/$$(go env GOOS)/* $@/files/
	@COPYFILE_DISABLE=1 tar -czf $(KREW_ARCHIVE) -C $@/files $$(ls $@/files)
	@go run ./hack/krew --tag '$(VERSION)' --archive $(KREW_ARCHIVE) <.krew.yaml >$@/etcdmember.yaml

.PHONY: image
image: $(ARCH:%=bin/etcdmember-agent-%.tar) $(ARCH:%=bin/etcdmember-controller-%.tar) ## Build the images of agent and controller for each ARCH into bin/, as archives for 'docker load' and the like

# image-rule builds the image of a command: the command's name, and the variable with the image's name.
define image-rule
bin/etcdmember-$(1)-%.tar: FORCE
	@GOOS=linux GOARCH=$$* go build -ldflags '$$(LDFLAGS)' -o bin/linux-$$*/etcdmember-$(1) ./cmd/etcdmember-$(1)
	@go run ./hack/image --ref '$$($(2))' --arch $$* --version '$$(VERSION)' --commit '$$(COMMIT)' bin/linux-$$*/etcdmember-$(1) $$@
endef
$(eval $(call image-rule,agent,IMAGE))
$(eval $(call image-rule,controller,CONTROLLER_IMAGE))

.PHONY: deploy
deploy: bin/kubectl-etcdmember ## Build both images, push them to REGISTRY (kind, k3d and minikube need none), and install them in CONTEXT; asks first
	@go run ./hack/deploy --context '$(CONTEXT)' --registry '$(REGISTRY)' --load '$(or $(LOAD),$(if $(REGISTRY),,$(ETCDMEMBER_LOAD)))' --pull-secret '$(PULL_SECRET)' --yes '$(YES)' \
		--ldflags '$(LDFLAGS)' --version '$(VERSION)' --commit '$(COMMIT)' -- $(INSTALL_FLAGS)

.PHONY: manifests
manifests: bin/install.yaml ## Write install.yaml and the packed Helm chart of release VERSION into bin/
	@$(MAKE) --no-print-directory bin/tools/helm
	@bin/tools/helm package config/chart --version '$(VERSION:v%=%)' --app-version '$(VERSION)' --destination bin

bin/install.yaml: bin/kubectl-etcdmember
	@$< install --dry-run=client -o yaml --image ghcr.io/etcdmember/controller:$(VERSION) --agent-image ghcr.io/etcdmember/agent:$(VERSION) >$@

# Helm itself takes minutes to build. Tests of the chart need only its engine.
bin/tools/helm: $(wildcard hack/tools/helm/go.*)
	$(call step,building helm,go build -C $(<D) -o $(CURDIR)/$@ helm.sh/helm/v4/cmd/helm)

.PHONY: generate
generate: ## Regenerate deepcopy, CRDs, the Helm chart, the command reference, the runbooks and the tutorial
	$(CONTROLLER_GEN) object paths=./pkg/apis/...
	$(CONTROLLER_GEN) crd:maxDescLen=1024 paths=./pkg/apis/... output:crd:dir=config/crd
	go run ./hack/schema config/crd/*.yaml
	go run ./hack/chart config/chart
	go run ./hack/docs docs/reference
	go run ./hack/runbooks docs/runbooks docs/get-started/tutorial.txtar

.PHONY: fmt
fmt: bin/tools/golangci-lint ## Format Go files
	@$< fmt

##@ Test

.PHONY: test-unit
test-unit: ## Run the tests that need neither root nor a cluster
	@mkdir -p bin
	$(call step,unit tests,go test -timeout 45m ./cmd/... ./config/... ./hack/... ./internal/... ./pkg/... ./test/druid ./test/explore ./test/lab/owncluster ./test/lowcpu ./test/production ./test/verify/... ./test/krew/... ./test/times ./test/membertruth 2>&1 | tee bin/test-unit.log)

# Most of the time a test waits for its cluster, so that several share the processor. Four rolls saturate two cores.
# The packages run one after the other, because the lab's own tests stop its components.
LAB_TESTS := -p 1 -parallel 3 -count=1 -timeout 75m ./test/e2e/cluster ./test/lab/...

# These start their own processes, so they share nothing with the tests on the lab, beside which they run.
LOCAL_PACKAGES := ./test/history/... ./test/embed ./test/e2e/process ./test/e2e/server

# These tests of test/e2e/cluster need only a cluster's API. The others inject faults, or reach pods, as only the lab can.
ANY_CLUSTER := ^Test(Sample|Replace|RunbookUninstall|RunbookShape)$$

# The timer slack of test/lowcpu, for the rest of a command line: the tests themselves, and what they run.
LOW_CPU := echo 2000000 2>/dev/null >/proc/self/timerslack_ns;

# failed-tests repeats the failures of a log in short, since other output stands between and after them. Lines of progress are left out.
failed-tests = grep -qs '^FAIL' $(1) && echo "==> what failed; the whole output is in $(1)" && \
	grep -vE '\.go:[0-9]+: +([0-9.]+s |SEED=0|evidence: )|: after [0-9]' $(1) | grep -E -A 5 '^ *--- FAIL|^panic:|^FAIL.*failed]' | cut -c 1-500 | tail -n 80;

# OWN_CLUSTER is not empty if tests use the cluster of ETCDMEMBER_TEST_CONTEXT instead of the lab.
OWN_CLUSTER := $(and $(ETCDMEMBER_TEST_CONTEXT),$(if $(filter 1,$(ETCDMEMBER_LAB)),,own))

# etcd 3.4 comes with lab-ready. Without it, its tests skip themselves.
.PHONY: test-local
test-local: local-ready ## Run the tests that start etcd and API servers as processes of this machine
	@mkdir -p bin
	$(call step,local tests,$(LOW_CPU) go test -p 1 -parallel 2 -count=1 -timeout 75m $(LOCAL_PACKAGES) 2>&1 | tee bin/test-local.log)

.PHONY: local-ready
local-ready:
	@$(LAB) build k8s etcd35 etcd36 etcd37

# envtest's binaries lack kube-controller-manager.
.PHONY: test-server
test-server: $(if $(KUBEBUILDER_ASSETS),,local-ready) ## Run the tests that need only an API server and one version of etcd, prebuilt ones if KUBEBUILDER_ASSETS is set
	$(call step,tests on an API server,go test -p 1 -parallel 2 -count=1 -timeout 75m $(if $(KUBEBUILDER_ASSETS),-skip '^TestGarbageCollector$$') ./test/embed ./test/e2e/server)

.PHONY: test-race
test-race: ## Run the unit tests of the packages that start goroutines with the race detector; needs a C compiler
	$(call step,race detector,CGO_ENABLED=1 go test -race -timeout 45m $(addprefix ./,$(sort $(dir $(shell git grep -lE '^[[:space:]]+go [a-z]|\.Go[^[:alpha:]]func' -- 'internal/*.go' 'pkg/*.go' ':!*_test.go')))))

.PHONY: test-lab
test-lab: lab-ready ## Run the tests on the lab, or, with ETCDMEMBER_TEST_CONTEXT, those that a cluster of your own can pass
ifndef OWN_CLUSTER
	@mkdir -p bin
	$(call step,lab tests,$(LOW_CPU) go test $(LAB_TESTS) 2>&1 | tee bin/test-lab.log || { $(call failed-tests,bin/test-lab.log) false; })
else
	@echo "==> on the cluster of ETCDMEMBER_TEST_CONTEXT; the tests that need the lab are left out, and these run: "'$(ANY_CLUSTER)'
	$(call step,tests on your cluster,go test -count=1 -timeout 75m -run '$(ANY_CLUSTER)' ./test/e2e/cluster)
endif

# Says what this machine lacks for the lab, before anything large is compiled.
.PHONY: preflight
preflight:
	@$(if $(OWN_CLUSTER),,go run ./test/lab/cmd/preflight)

# The builds in the background use the time in which the other command downloads, links and waits for the lab.
.PHONY: lab-ready
lab-ready: preflight
	@nice -n 19 $(LAB) build etcd35 etcd36 & $(LAB) $(if $(OWN_CLUSTER),build k8s etcd37,up); code=$$?; wait $$! && exit $$code
	@$(if $(OWN_CLUSTER),,$(LAB) build etcd34)

.PHONY: test-times
test-times: lab-ready ## Run the tests on the lab and then the local ones, and print how long each takes and how busy the machine is meanwhile
	@$(LOW_CPU) go run ./test/times go test -json $(LAB_TESTS) $(LOCAL_PACKAGES)

.PHONY: mutants
mutants: ## Break each safety rule in several ways, and expect a test to fail each time
	$(call step,mutants,go run ./hack/mutants)

# The number of kills in the soak, and the seed of its random choices. A run prints its seed; an empty SEED draws a new one.
KILLS ?= 200
SEED  ?=
# The number of kills during rolls of volumes: of the controller, etcd and agents.
ROLL_KILLS ?= 1000

# Tests that take too long for every change, and tests that try more versions, sizes or variants here than in 'make test'.
# Those of soak-alone measure, or stop a part of the lab. Those of soak-rolls fill a slow machine with their clients' load.
# The others mostly wait for their clusters, so they share the lab.
SOAK_ALONE  := ^Test(SupervisorIdle|RollSoak|APIOutage|AgentAPIOutage|APIServerStops|RestoreFenced|Deploy|RunbookTutorial|RunbookControlPlane|RunbookDamagedData|Seed|Campaign|Production.*)$$
SOAK_KILLS  := ^Test(Supervisor|Roll)Kills$$
SOAK_ROLLS  := ^Test(Roll(Volumes|Druid|Beside|Upgrade)|Copy(Odd|Kills|Beside|Full)|ExpandWithinQuota|Proof.*)$$
SOAK_MATRIX := ^Test(Supervisor(Versions|Hibernate)|DataDirAfterKill|Kinds|LiveOldVersions|EtcdOfEachVersion|CorruptFile|Rebuild|Rescue(PowerCut|NoFalseAlarm)?|UnpreparedHook|Obstacles|FoundCredentials|DefragSchedule|Cures.*|ControlPlaneMatrix|CauseSamples|Restore.*|SnapshotS3|Replace(Lost|ByJoin))$$

# soak-part runs go test with more arguments, and prints results and figures.
define soak-part
	@mkdir -p bin; echo "==> $@: the whole output is in bin/$@.log"
	@ETCDMEMBER_LAB=1 SOAK=1 KILLS='$(KILLS)' ROLL_KILLS='$(ROLL_KILLS)' SEED='$(SEED)' ETCDMEMBER_KILLS=20 go test -tags soak -count=1 -v -timeout 240m -p 1 $(1) 2>&1 \
		| tee bin/$@.log | grep --line-buffered -E '^(---|ok|FAIL|PASS|panic)|_(kills|idle|outage|soak)_test.go' | grep --line-buffered -vE ': (after|all members serve)|is seen|: *[0-9.]+s (Pending|Running|Waiting)'
endef

.PHONY: soak soak-seeds soak-kills soak-matrix soak-rolls soak-shapes soak-scenarios soak-alone soak-lint soak-lab
soak: ## Run soak-kills and soak-matrix side by side, then soak-seeds, soak-rolls, soak-shapes, soak-scenarios, soak-alone and soak-lint; brings up the lab
	$(call step,soak,$(MAKE) --no-print-directory -k -j2 soak-kills soak-matrix; shared=$$?; $(MAKE) --no-print-directory -k -j1 soak-seeds soak-rolls soak-shapes soak-scenarios soak-alone soak-lint && [ $$shared = 0 ])

soak-kills: soak-lab ## Kill members KILLS (200) times, and ROLL_KILLS (1000) processes during rolls
	$(call soak-part,-parallel 2 -run '$(SOAK_KILLS)' ./test/e2e/cluster)

soak-matrix: soak-lab ## Try all versions, sizes and kinds of restore; restore clusters that were killed KILLS (200) times
	$(call soak-part,-parallel 2 -run '$(SOAK_MATRIX)' -skip '$(SOAK_ALONE)' ./test/e2e/... ./test/lab ./internal/task/executor)

soak-seeds: ## Run the unit tests of the packages that make random choices, with new seeds
	$(call soak-part,$(addprefix ./,$(sort $(dir $(shell git grep -l '/test/seeds"' -- 'internal/*_test.go' 'pkg/*_test.go')))))

soak-rolls: soak-lab ## Roll and upgrade clusters of all sizes under full load, beside all kinds of trouble
	$(call soak-part,-parallel 2 -run '$(SOAK_ROLLS)' ./test/e2e/cluster)

soak-shapes: soak-lab ## Give every command to every shape of cluster, and expect what docs/contribute/shapes.md says
	$(call soak-part,-parallel 2 -run '^TestShapes(Restore)?$$' ./test/e2e/cluster)

soak-scenarios: soak-lab build bin/released ## Run all written scenarios, and finish a copy and a restore that the last release has begun
	$(call soak-part,-run '^Test(Released.*|Scenarios)$$' ./test/explore)

# The last release, whose tasks and archives must keep working.
RELEASE_COMMIT := 98bd03a5

bin/released: FORCE
	@rm -rf $@ && mkdir -p $@ && git archive $(RELEASE_COMMIT) | tar -x -C $@
	$(call step,building the last release,go build -C $@ -buildvcs=false -ldflags '$(LDFLAGS)' -o bin/ ./cmd/...)

.PHONY: explore
explore: soak-lab build ## Draw COUNT (10) scenarios from SEED, or for DURATION, or run FILES; see docs/contribute/scenarios.md
	@ETCDMEMBER_LAB=1 SEED=$(or $(SEED),$$RANDOM$$RANDOM) REDUCE=$(or $(REDUCE),1) go test -tags soak -count=1 -v -timeout 0 -run '^Test$(if $(FILES),Scenarios,Explore)$$' ./test/explore

soak-alone: soak-lab ## Measure idle members and a roll, kill the controller after each step, take the API server and a node away, corrupt a large database
	$(call soak-part,-parallel 1 -run '$(SOAK_ALONE)' ./test/e2e/cluster ./test/production ./test/lab)

soak-lint: bin/tools/golangci-lint ## Run the linters with the slow checks of staticcheck, too
	@sed '/# slow$$/d' .golangci.yml >bin/golangci.yml
	$(call step,linters with slow checks,$< run --config bin/golangci.yml)

# The soak uses the lab even with ETCDMEMBER_TEST_CONTEXT.
soak-lab: OWN_CLUSTER :=
soak-lab: lab-ready

.PHONY: test-chart
test-chart: bin/tools/helm ## Package the Helm chart, push it to a registry, and install, upgrade and uninstall it from there with Helm itself
	$(call step,Helm chart,HELM='$(CURDIR)/$<' go test -tags soak -count=1 -v -run '^TestChart$$' ./test/e2e/server)

.PHONY: test-krew
test-krew: bin/tools/krew ## Install the plugin as an archive and with krew itself, also from this repository as its index; brings up the lab
	@$(LAB) up
	$(call step,krew,KREW='$(CURDIR)/$<' ETCDMEMBER_LAB=1 go test -tags soak -count=1 -v -run '^TestInstall' ./test/krew)

.PHONY: runbooks
runbooks: ## Follow the tutorial and every runbook on the lab, with the commands that it shows; UPDATE_GOLDEN=1 writes what they print into the sources
	@$(LAB) up
	@$(LAB) build etcd36
	ETCDMEMBER_LAB=1 SOAK=1 go test -tags soak -count=1 -v -timeout 60m -run '^TestRunbook' ./test/e2e/cluster

.PHONY: test-tutorial
test-tutorial: preflight ## Follow only the tutorial, on the lab or with ETCDMEMBER_TEST_CONTEXT on kind, k3d or minikube
	go test -tags soak -count=1 -v -timeout 45m -run '^TestRunbookTutorial$$' ./test/e2e/cluster

.PHONY: recording
recording: build ## Record the README's terminal session, docs/recording.svg, on the lab; nothing else may use the lab meanwhile
	@$(LAB) up
	@$(LAB) images load agent controller sample-etcd
	eval "$$($(LAB) env)" && PATH="$(CURDIR)/bin:$$PATH" hack/recording.sh

.PHONY: bench
bench: build ## Measure speed against the rivals, in one run; brings up the lab
	@$(LAB) up
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'Version|Status' -benchtime 10x -timeout 60m ./test/bench/...
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'ControllerIdle|Restore|CopyRoll|Files|Fleet' -benchtime 1x -timeout 60m ./test/bench/...
	go test -run '^$$' -bench Rescue -benchtime 3x -timeout 60m ./test/bench
	go test -run '^$$' -bench FullDatabase -benchtime 5x -timeout 60m ./test/bench
	go test -run '^$$' -bench SnapshotToS3 -benchtime 3x -timeout 60m ./test/bench
	@$(MAKE) --no-print-directory bench-copy
	@$(MAKE) --no-print-directory bench-production

# The number of rolls in each case of bench-copy, and a pattern of its cases: (200MiB|2048MiB)/(warm|cold).
ROLLS ?= 5
CASES ?= .

.PHONY: bench-copy
bench-copy: ## Measure a member's downtime in ROLLS (5) copies on a slow disk; brings up the lab
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'CopyDowntime/$(CASES)' -benchtime $(ROLLS)x -timeout 60m ./test/bench

# The benchmark reads PRODUCTION_CASES, PRODUCTION_MIB, PRODUCTION_DISK_MBPS and PRODUCTION_COMPACTION_SECONDS: see docs/contribute/benchmarks.md.
# PRODUCTION_COMMIT measures the programs of another commit.
.PHONY: bench-production
bench-production: ## Measure what clients see while commands run on a large cluster: PRODUCTION_CASES at PRODUCTION_MIB (2048); brings up the lab
	@$(if $(PRODUCTION_COMMIT),$(MAKE) --no-print-directory bin/released RELEASE_COMMIT='$(PRODUCTION_COMMIT)')
	@mkdir -p bin; echo "==> $@: the whole output is in bin/$@.log"
	@ETCDMEMBER_LAB=1 PRODUCTION_CHECKOUT='$(if $(PRODUCTION_COMMIT),$(CURDIR)/bin/released)' go test -v -run '^$$' -bench '^BenchmarkProduction$$' -benchtime 1x -timeout 0 ./test/bench 2>&1 \
		| tee bin/$@.log | grep --line-buffered -E '^ *(figures:|--- |ok|FAIL|panic)|production\w*_test.go' | grep --line-buffered -v ': after [0-9]'

# The duration of each fuzz target.
FUZZTIME ?= 30s

# go test -list runs a package's TestMain, which brings up the lab in some, so it runs only in packages with fuzz targets.
.PHONY: fuzz
fuzz: ## Run every fuzz target, each for FUZZTIME (30s)
	@found=; for dir in $(sort $(dir $(shell grep -l '^func Fuzz' $(filter %_test.go,$(GO_FILES))))); do \
		targets=$$(go test -list '^Fuzz' ./$$dir) || { echo "$$targets"; exit 1; }; \
		for target in $$(grep '^Fuzz' <<<"$$targets"); do \
			found=1; echo "==> $$target of $$dir for $(FUZZTIME)"; \
			go test -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) ./$$dir || exit 1; \
		done; \
	done; [ -n "$$found" ] || { echo "no fuzz targets were found"; exit 1; }

##@ Verify

# verify-tidy mostly waits for downloads, so it runs beside the linters. verify-generated writes sources, so it runs alone.
.PHONY: verify
verify: ## Check format, code, API types, the public API, generated files, modules and workflows
	@$(MAKE) --no-print-directory -j2 verify-lint verify-tidy
	@$(MAKE) --no-print-directory -j1 verify-public-api verify-generated verify-workflows verify-conditions

.PHONY: verify-darwin
verify-darwin: ## Check that all code and tests compile for macOS
	$(call step,vet for macOS,GOOS=darwin GOARCH=arm64 go vet -tags soak ./...)

.PHONY: verify-vulnerabilities
verify-vulnerabilities: ## Look for known vulnerabilities in what the programs call; needs the network
	$(call step,govulncheck,go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./cmd/...)

.PHONY: verify-lint
verify-lint: bin/tools/golangci-lint
	$(call step,linters and format,$< run || { echo "'make fmt' repairs the format"; false; })

# One linter for all, with the versions that its module pins. Its results are kept in the user's cache directory.
# Most of the linters on github.com never run here, and compile faster without inlining.
bin/tools/golangci-lint: $(wildcard hack/tools/golangci-lint/*)
	$(call step,building golangci-lint,go build -C $(<D) -gcflags='github.com/...=-l -dwarf=false' -ldflags=-w -o $(CURDIR)/$@ .)

.PHONY: verify-generated
verify-generated:
	$(call step,generated files,./hack/verify-generated.sh)

# The tests run actionlint as a library, in the version that go.mod pins.
.PHONY: verify-workflows
verify-workflows:
	$(call step,workflows,go test -run '^TestWorkflow' ./test/verify)

.PHONY: verify-conditions
verify-conditions:
	$(call step,conditions,go test -run '^TestConditions' ./test/verify)

.PHONY: verify-public-api
verify-public-api: bin/tools/apidiff
	$(call step,public API,$<)

bin/tools/apidiff: $(wildcard hack/tools/apidiff/*)
	@go build -C $(<D) -o $(CURDIR)/$@ .

# The modules of a release's tools are left out: checking them would download hundreds of others.
.PHONY: verify-tidy
verify-tidy:
	$(call step,modules,for m in $$(git ls-files '*go.mod' ':!hack/tools/release'); do (cd $$(dirname $$m) && go mod tidy -diff) || { echo "run 'go mod tidy' in $$(dirname $$m)"; exit 1; }; done)

##@ Release

# goreleaser builds the archives with the same flags as 'make build'. The images are of the binaries that it has built.
.PHONY: release
release: bin/tools/goreleaser bin/tools/cyclonedx-gomod bin/completions bin/install.yaml ## Build into dist/ what a release has: archives, install.yaml, checksums, SBOMs, the krew manifest and images
	@VERSION='$(VERSION)' DATE='$(DATE)' SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) LDFLAGS='$(LDFLAGS)' $< release --snapshot --clean
	@cp bin/install.yaml dist/
	@go run ./hack/krew --tag '$(VERSION)' --checksums 'dist/kubectl-etcdmember_$(VERSION)_checksums.txt' <.krew.yaml >dist/etcdmember.yaml
	@for program in agent controller; do \
		go run ./hack/image layout --version '$(VERSION)' --commit '$(COMMIT)' dist/images/$$program dist/etcdmember-$${program}_linux_*/etcdmember-$$program || exit 1; \
	done

# The files that the archives of each system have beside the plugin.
.PHONY: bin/completions
bin/completions: bin/kubectl-etcdmember
	@rm -rf $@ && umask 022 && mkdir -p $@/{linux,windows}/completions
	@$< completion bash >$@/linux/completions/kubectl-etcdmember
	@$< completion zsh >$@/linux/completions/_kubectl-etcdmember
	@$< completion fish >$@/linux/completions/kubectl-etcdmember.fish
	@$< completion powershell >$@/windows/completions/kubectl-etcdmember.ps1
	@$< completion kubectl --install $@/linux >/dev/null 2>&1
	@cp -r $@/linux $@/darwin

# Programs that only a release and its test need. Their modules pin them.
bin/tools/goreleaser bin/tools/cyclonedx-gomod bin/tools/krew: bin/tools/%: hack/tools/release/%/go.mod
	$(call step,building $*,go build -C $(<D) -buildvcs=false -o $(CURDIR)/$@ tool)

##@ Lab

.PHONY: lab-up
lab-up: preflight ## Start a real Kubernetes on this machine (root, Debian)
	@$(LAB) up

.PHONY: lab-down
lab-down: ## Stop the lab and everything that it started
	@$(LAB) down

.PHONY: lab-status
lab-status: ## Show whether the lab runs, and how to reach it
	@$(LAB) status

##@ Help

.PHONY: help
help: ## List the targets
	@awk 'BEGIN {FS = ":.*##"} /^##@/ {printf "\n%s\n", substr($$0, 5)} /^[a-zA-Z0-9_-]+:.*##/ {printf "  %-12s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: clean
clean: ## Remove build results; the cache in the user's cache directory stays
	rm -rf bin dist
