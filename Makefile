# kubectl-etcdmember. 'make help' lists the targets.
SHELL := /usr/bin/env bash -o pipefail
ifeq ($(and $(SUDO_UID),$(shell id -u)),0)
SHELL := hack/make/sudo-shell.sh
endif
.DEFAULT_GOAL := help

VERSION ?= $(shell git describe --tags --match 'v*' --dirty 2>/dev/null || echo v0.1.0-dev)
COMMIT  ?= $(shell git rev-parse HEAD 2>/dev/null)
DATE    ?= $(shell git log -1 --format=%cI 2>/dev/null)
# The names of the images, and the architectures to build them for, such as "amd64 arm64".
IMAGE   ?= etcdmember.local/agent:dev
CONTROLLER_IMAGE ?= etcdmember.local/controller:dev
PLUGIN_IMAGE ?= etcdmember.local/plugin:dev
ARCH    ?= $(shell go env GOARCH)
PKG     := github.com/etcdmember/kubectl-etcdmember
# The repository on GitHub that publishes the build. Its owner publishes the images and the chart, whose names must be in lower case.
REPOSITORY ?= $(or $(GITHUB_REPOSITORY),$(shell git remote get-url origin 2>/dev/null | sed -nE 's,(\.git)?/?$$,,; s,.*github\.com[:/],,p'),etcdmember/kubectl-etcdmember)
RELEASE_REGISTRY := ghcr.io/$(shell echo '$(REPOSITORY)' | cut -d/ -f1 | tr A-Z a-z)
OWNER_FLAGS := -X $(PKG)/internal/version.Repository=$(REPOSITORY)
LDFLAGS := -s -w $(OWNER_FLAGS) -X $(PKG)/internal/version.Version=$(VERSION) -X $(PKG)/internal/version.Commit=$(COMMIT) -X $(PKG)/internal/version.Date=$(DATE)

# All builds have the same settings, so that they share the build cache. The lab's images need static binaries.
# 'make verify' runs vet, so 'go test' need not analyze all libraries again. Debug information would be stripped, and takes an eighth of the time.
export CGO_ENABLED := 0
export GOFLAGS     := -trimpath -vet=off -gcflags=all=-dwarf=false

# Compilers, linters and tests spend less time on garbage. Benchmarks keep the default.
verify test-unit test-etcd test-crashes coverage test-local test-lab lab-ready local-ready test-times soak-lint mutants demo: export GOGC := 400

BINARIES := $(notdir $(wildcard cmd/*))
GO_FILES := $(shell git ls-files -co --exclude-standard '*.go' 2>/dev/null | grep -v zz_generated)
LAB      := go run ./test/lab/cmd/lab
# Tests and benchmarks need their own version of Kubernetes, and the demo may have started another version.
LAB_UP   := $(LAB) up --replace
# 'go tool' ignores -trimpath, and would compile the standard library and the Kubernetes libraries a second time.
CONTROLLER_GEN := go run sigs.k8s.io/controller-tools/cmd/controller-gen

# step runs a command, and prints its name and how long it took.
define step
	@printf '==> %s\n' "$(1)"; start=$$(date +%s); $(2); code=$$?; printf '    %s: %s after %ss\n' "$(1)" "$$([ $$code = 0 ] && echo done || echo FAILED)" "$$(( $$(date +%s) - start ))"; exit $$code
endef

##@ Demo

.PHONY: demo
demo: ## Inspect, move and restore an etcd; needs root or ETCDMEMBER_TEST_CONTEXT for all but the first step
	@if [ "$$(uname -s) $$(id -u)" = "Linux 0" ]; then $(MAKE) --no-print-directory preflight; fi
	$(call step,demo,go run ./test/demo $(DEMO_FLAGS))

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
	@$(FOR_OWNER) .krew.yaml | go run ./hack/krew --tag '$(VERSION)' --archive $(KREW_ARCHIVE) >$@/etcdmember.yaml

.PHONY: image
image: $(ARCH:%=bin/etcdmember-agent-%.tar) $(ARCH:%=bin/etcdmember-controller-%.tar) $(ARCH:%=bin/kubectl-etcdmember-%.tar) ## Build the images of agent, controller and plugin for each ARCH into bin/, as archives for 'docker load' and the like

# image-rule builds the image of a command: the command's name, and the variable with the image's name.
define image-rule
bin/$(1)-%.tar: FORCE
	@GOOS=linux GOARCH=$$* go build -ldflags '$$(LDFLAGS)' -o bin/linux-$$*/$(1) ./cmd/$(1)
	@go run ./hack/image --ref '$$($(2))' --arch $$* --version '$$(VERSION)' --commit '$$(COMMIT)' bin/linux-$$*/$(1) $$@
endef
$(eval $(call image-rule,etcdmember-agent,IMAGE))
$(eval $(call image-rule,etcdmember-controller,CONTROLLER_IMAGE))
$(eval $(call image-rule,kubectl-etcdmember,PLUGIN_IMAGE))

.PHONY: deploy
deploy: bin/kubectl-etcdmember ## Build both images, push them to REGISTRY (kind, k3d and minikube need none), and install them in CONTEXT; asks first
	@go run ./hack/deploy --context '$(CONTEXT)' --registry '$(REGISTRY)' --load '$(or $(LOAD),$(if $(REGISTRY),,$(ETCDMEMBER_LOAD)))' --pull-secret '$(PULL_SECRET)' --yes '$(YES)' \
		--with-plugin '$(WITH_PLUGIN)' --ldflags '$(LDFLAGS)' --version '$(VERSION)' --commit '$(COMMIT)' -- $(INSTALL_FLAGS)

.PHONY: generate
generate: ## Regenerate deepcopy, CRDs, the Helm chart, the command reference, the runbooks and the tutorial
	$(CONTROLLER_GEN) object paths=./pkg/apis/...
	$(CONTROLLER_GEN) crd:maxDescLen=1024 paths=./pkg/apis/... output:crd:dir=config/crd
	go run ./hack/schema config/crd/*.yaml
	go run ./hack/chart config/chart
	go run ./hack/docs docs/reference/commands
	go run ./hack/runbooks docs/runbooks docs/guide/tutorial.txtar

.PHONY: clean
clean: ## Remove build results; the cache in the user's cache directory stays
	rm -rf bin dist

.PHONY: fmt
fmt: bin/tools/golangci-lint ## Format Go files
	@$< fmt

##@ Lab

# OWN_CLUSTER is not empty if tests use the cluster of ETCDMEMBER_TEST_CONTEXT instead of the lab.
OWN_CLUSTER := $(and $(ETCDMEMBER_TEST_CONTEXT),$(if $(filter 1,$(ETCDMEMBER_LAB)),,own))

# Says what this machine lacks for the lab, before anything large is compiled.
.PHONY: preflight
preflight:
	@$(if $(OWN_CLUSTER),,go run ./test/lab/cmd/preflight)

# The builds in the background use the time in which the other command downloads, links and waits for the lab.
.PHONY: lab-ready
lab-ready: preflight
	@nice -n 19 $(LAB) build etcd35 etcd36 & $(LAB) $(if $(OWN_CLUSTER),build k8s etcd37,up --replace); code=$$?; wait $$! && exit $$code
	@$(if $(OWN_CLUSTER),,$(LAB) build etcd34)

.PHONY: local-ready
local-ready:
	@$(LAB) build k8s etcd35 etcd36 etcd37

.PHONY: lab-up
lab-up: preflight ## Start a real Kubernetes on this machine (root, Debian)
	@$(LAB) up

.PHONY: lab-down
lab-down: ## Stop the lab and everything that it started
	@$(LAB) down

.PHONY: lab-status
lab-status: ## Show whether the lab runs, and how to reach it
	@$(LAB) status

include $(addprefix hack/make/,test.mk verify.mk soak.mk bench.mk docs.mk release.mk)

# 'make help' lists these targets first.
COMMON := demo build install deploy test test-e2e verify generate fmt lab-down

.PHONY: help
help:
	@awk -v common='$(COMMON)' -f hack/make/help.awk $(MAKEFILE_LIST)
