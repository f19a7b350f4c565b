##@ Verify

# verify-tidy mostly waits for downloads, so it runs beside the linters. verify-generated writes sources, so it runs alone.
.PHONY: verify
verify: ## Check format, code, API types, generated files, modules and workflows
	@$(MAKE) --no-print-directory -j2 verify-lint verify-tidy
	@$(MAKE) --no-print-directory -j1 verify-generated verify-workflows verify-conditions

.PHONY: verify-darwin
verify-darwin: ## Check that all code and tests compile for macOS
	$(call step,vet for macOS,GOOS=darwin GOARCH=arm64 go vet -tags soak ./...)

.PHONY: verify-vulnerabilities
verify-vulnerabilities: ## Look for known vulnerabilities in what the programs call; needs the network
	$(call step,govulncheck,go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./cmd/...)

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

# The modules of a release's tools are left out: checking them would download hundreds of others.
.PHONY: verify-tidy
verify-tidy:
	$(call step,modules,for m in $$(git ls-files '*go.mod' ':!hack/tools/release'); do (cd $$(dirname $$m) && go mod tidy -diff) || { echo "run 'go mod tidy' in $$(dirname $$m)"; exit 1; }; done)
