##@ Release

# FOR_OWNER prints a file with the repository and the registry of this build.
FOR_OWNER = sed -e 's,https://$(PKG),https://github.com/$(REPOSITORY),' -e 's,ghcr.io/etcdmember/,$(RELEASE_REGISTRY)/,'

# goreleaser builds the archives with the same flags as 'make build'. The images are of the binaries that it has built.
.PHONY: release
release: bin/tools/goreleaser bin/tools/cyclonedx-gomod bin/completions manifests ## Build into dist/ what a release has: archives, install.yaml, the chart, checksums, SBOMs, the krew manifest and images
	@VERSION='$(VERSION)' DATE='$(DATE)' SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) LDFLAGS='$(LDFLAGS)' $< release --snapshot --clean
	@cp bin/install.yaml 'bin/etcdmember-$(VERSION:v%=%).tgz' dist/
	@$(FOR_OWNER) .krew.yaml | go run ./hack/krew --tag '$(VERSION)' --checksums 'dist/kubectl-etcdmember_$(VERSION)_checksums.txt' >dist/etcdmember.yaml
	@for image in agent=etcdmember-agent controller=etcdmember-controller plugin=kubectl-etcdmember; do program=$${image#*=}; \
		go run -ldflags '$(OWNER_FLAGS)' ./hack/image layout --version '$(VERSION)' --commit '$(COMMIT)' dist/images/$${image%=*} dist/$${program}_linux_*/$$program || exit 1; \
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

.PHONY: manifests
manifests: bin/install.yaml bin/chart ## Write install.yaml and the packed Helm chart of release VERSION into bin/
	@$(MAKE) --no-print-directory bin/tools/helm
	@bin/tools/helm package bin/chart --version '$(VERSION:v%=%)' --app-version '$(VERSION)' --destination bin

bin/chart: FORCE
	@rm -rf $@ && mkdir -p bin && cp -R config/chart $@
	@for file in Chart.yaml values.yaml; do $(FOR_OWNER) config/chart/$$file >$@/$$file; done

bin/install.yaml: bin/kubectl-etcdmember
	@$< install --dry-run=client -o yaml --image $(RELEASE_REGISTRY)/controller:$(VERSION) --agent-image $(RELEASE_REGISTRY)/agent:$(VERSION) >$@

# Helm itself takes minutes to build. Tests of the chart need only its engine.
bin/tools/helm: $(wildcard hack/tools/helm/go.*)
	$(call step,building helm,go build -C $(<D) -o $(CURDIR)/$@ helm.sh/helm/v4/cmd/helm)

# The last release, whose tasks and archives must keep working.
RELEASE_COMMIT := 3b4e4056

bin/released: FORCE
	@rm -rf $@ && mkdir -p $@ && git archive $(RELEASE_COMMIT) | tar -x -C $@
	$(call step,building the last release,go build -C $@ -buildvcs=false -ldflags '$(LDFLAGS)' -o bin/ ./cmd/...)
