##@ Soak

# The number of kills in the soak, and the seed of its random choices. A run prints its seed; an empty SEED draws a new one.
KILLS ?= 200
SEED  ?=
# The number of kills during rolls of volumes: of the controller, etcd and agents.
ROLL_KILLS ?= 1000

# soak-part runs a group of tests with more flags, and prints results and figures.
define soak-part
	@mkdir -p bin; echo "==> $@: the whole output is in bin/$@.log"
	@export ETCDMEMBER_LAB=1 SOAK=1 KILLS='$(KILLS)' ROLL_KILLS='$(ROLL_KILLS)' SEED='$(SEED)' ETCDMEMBER_KILLS=20; \
		$(call go-test,$(1),-tags soak -count=1 -v -timeout 240m -p 1 $(2)) 2>&1 | tee bin/$@.log \
		| grep --line-buffered -E '^(---|ok|FAIL|PASS|panic)|_(kills|idle|outage|soak)_test.go' \
		| grep --line-buffered -vE ': (after|all members serve)|is seen|: *[0-9.]+s (Pending|Running|Waiting)'
endef

# The shared parts mostly wait for their clusters. The other parts measure, stop a part of the lab, or fill a slow machine.
SOAK_SHARED := soak-kills soak-matrix
SOAK_SERIAL := soak-seeds soak-rolls soak-shapes soak-scenarios soak-alone soak-rest soak-lint

.PHONY: soak soak-lab $(SOAK_SHARED) $(SOAK_SERIAL)
soak: ## Run all long tests, which take hours; needs root
	$(call step,soak,$(MAKE) --no-print-directory -k -j2 $(SOAK_SHARED); shared=$$?; $(MAKE) --no-print-directory -k -j1 $(SOAK_SERIAL) && [ $$shared = 0 ])

soak-kills: soak-lab ## Kill members KILLS (200) times, and ROLL_KILLS (1000) processes during rolls
	$(call soak-part,SoakKills,-parallel 2)

soak-matrix: soak-lab ## Try all versions, sizes and kinds of restore; restore clusters that were killed KILLS (200) times
	$(call soak-part,SoakMatrix,-parallel 2)

soak-seeds: ## Run the models with their full bounds, and the unit tests that make random choices with new seeds
	$(call soak-part,SoakSeeds)

soak-rolls: soak-lab ## Roll and upgrade clusters of all sizes under full load, beside all kinds of trouble
	$(call soak-part,SoakRolls,-parallel 2)

soak-shapes: soak-lab ## Give every command to every shape of cluster, and expect what docs/contribute/shapes.md says
	$(call soak-part,SoakShapes,-parallel 2)

soak-scenarios: soak-lab build bin/released ## Run all written scenarios, and finish a copy, a rejoin and a restore that the last release has begun
	$(call soak-part,SoakScenarios)

soak-alone: soak-lab ## Measure idle members and a roll, kill the controller after each step, take the API server and a node away, corrupt a large database
	$(call soak-part,SoakAlone,-parallel 1)

soak-rest: export HELM := $(CURDIR)/bin/tools/helm
soak-rest: export KREW := $(CURDIR)/bin/tools/krew
soak-rest: soak-lab build bin/tools/helm bin/tools/krew ## Run every end-to-end test that no other part of the soak runs
	$(call soak-part,SoakRest,-parallel 2)

soak-lint: bin/tools/golangci-lint ## Run the linters with the slow checks of staticcheck, too
	@sed '/# slow$$/d' .golangci.yml >bin/golangci.yml
	$(call step,linters with slow checks,$< run --config bin/golangci.yml)

# The soak uses the lab even with ETCDMEMBER_TEST_CONTEXT.
soak-lab: OWN_CLUSTER :=
soak-lab: lab-ready

##@ Other long checks

.PHONY: mutants
mutants: local-ready ## Break each safety rule in several ways, and expect a test to fail each time
	$(call step,mutants,go run ./hack/mutants)

.PHONY: explore
explore: soak-lab build ## Draw COUNT (10) scenarios from SEED, or for DURATION, or run FILES; see docs/contribute/scenarios.md
	@ETCDMEMBER_LAB=1 SEED=$(or $(SEED),$$RANDOM$$RANDOM) REDUCE=$(or $(REDUCE),1) go test -tags soak -count=1 -v -timeout 0 -run '^Test$(if $(FILES),Scenarios,Explore)$$' ./test/explore

.PHONY: test-chart
test-chart: bin/tools/helm ## Package the Helm chart, push it to a registry, and install, upgrade and uninstall it from there with Helm itself
	$(call step,Helm chart,HELM='$(CURDIR)/$<' go test -tags soak -count=1 -v -run '^TestChart$$' ./test/e2e/server)

.PHONY: test-krew
test-krew: bin/tools/krew ## Install the plugin as an archive and with krew itself, also from this repository as its index; brings up the lab
	@$(LAB_UP)
	$(call step,krew,KREW='$(CURDIR)/$<' ETCDMEMBER_LAB=1 go test -tags soak -count=1 -v -run '^TestInstall' ./test/krew)

.PHONY: runbooks
runbooks: ## Follow the guide and every runbook on the lab, with the commands that they show; UPDATE_GOLDEN=1 writes what they print into the sources
	@$(LAB_UP)
	@$(LAB) build etcd36
	ETCDMEMBER_LAB=1 SOAK=1 go test -tags soak -count=1 -v -timeout 60m -run '^TestRunbook' ./test/e2e/cluster

.PHONY: test-tutorial
test-tutorial: preflight ## Follow only the tutorial, on the lab or with ETCDMEMBER_TEST_CONTEXT on kind, k3d or minikube
	@$(if $(OWN_CLUSTER),,$(LAB_UP))
	go test -tags soak -count=1 -v -timeout 45m -run '^TestRunbookTutorial$$' ./test/e2e/cluster

.PHONY: recording
recording: build ## Record the README's terminal session, docs/recording.svg, on the lab; nothing else may use the lab meanwhile
	@$(LAB_UP)
	@$(LAB) images load agent controller sample-etcd
	eval "$$($(LAB) env)" && PATH="$(CURDIR)/bin:$$PATH" hack/recording.sh

# The duration of each fuzz target.
FUZZTIME ?= 30s

# go test -list links a package's tests, so it runs only in packages with fuzz targets.
.PHONY: fuzz
fuzz: ## Run every fuzz target, each for FUZZTIME (30s)
	@found=; for dir in $(sort $(dir $(shell grep -l '^func Fuzz' $(filter %_test.go,$(GO_FILES))))); do \
		targets=$$(go test -list '^Fuzz' ./$$dir) || { echo "$$targets"; exit 1; }; \
		for target in $$(grep '^Fuzz' <<<"$$targets"); do \
			found=1; echo "==> $$target of $$dir for $(FUZZTIME)"; \
			go test -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) ./$$dir || exit 1; \
		done; \
	done; [ -n "$$found" ] || { echo "no fuzz targets were found"; exit 1; }
