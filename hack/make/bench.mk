##@ Benchmarks

.PHONY: bench
bench: build ## Measure speed against the rivals, in one run; brings up the lab
	@$(LAB_UP)
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'Version|Status' -benchtime 10x -timeout 60m ./test/bench/...
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'ControllerIdle|Restore|CopyRoll|CopyLatency|ReturnLatency|Rehearsal|Files|Fleet' -benchtime 1x -timeout 60m ./test/bench/...
	go test -run '^$$' -bench Rescue -benchtime 3x -timeout 60m ./test/bench
	go test -run '^$$' -bench FullDatabase -benchtime 5x -timeout 60m ./test/bench
	go test -run '^$$' -bench SnapshotToS3 -benchtime 3x -timeout 60m ./test/bench
	@$(MAKE) --no-print-directory bench-copy
	@$(MAKE) --no-print-directory bench-by-hand
	@$(MAKE) --no-print-directory bench-repairs
	@$(MAKE) --no-print-directory bench-production

# The number of rolls in each case of bench-copy, and a pattern of its cases: (200MiB|2048MiB)/(warm|cold).
ROLLS ?= 5
CASES ?= .

.PHONY: bench-copy
bench-copy: ## Measure a member's downtime in ROLLS (5) copies on a slow disk; brings up the lab
	@$(LAB_UP)
	ETCDMEMBER_LAB=1 go test -run '^$$' -bench 'CopyDowntime/$(CASES)' -benchtime $(ROLLS)x -timeout 60m ./test/bench

# The benchmark reads PRODUCTION_CASES, PRODUCTION_MIB, PRODUCTION_DISK_MBPS and PRODUCTION_COMPACTION_SECONDS: see docs/contribute/benchmarks.md.
# PRODUCTION_COMMIT measures the programs of another commit.
.PHONY: bench-production bench-by-hand bench-repairs
bench-by-hand: BENCHMARK := ByHand
bench-by-hand: ## Measure tasks beside scripts that do the same jobs, at PRODUCTION_MIB (1024) on PRODUCTION_CLASS, such as lab-cloud-usual; brings up the lab
bench-repairs: BENCHMARK := Repairs
bench-repairs: ## Measure replace and restore beside scripts and PRODUCTION_COMMIT, PRODUCTION_RUNS (3) times; brings up the lab
bench-production: BENCHMARK := Production
bench-production: ## Measure what clients see while commands run on a large cluster: PRODUCTION_CASES at PRODUCTION_MIB (2048); brings up the lab
bench-production bench-by-hand bench-repairs:
	@$(LAB_UP)
	@$(if $(PRODUCTION_COMMIT),$(MAKE) --no-print-directory bin/released RELEASE_COMMIT='$(PRODUCTION_COMMIT)')
	@mkdir -p bin; echo "==> $@: the whole output is in bin/$@.log"
	@ETCDMEMBER_LAB=1 PRODUCTION_CHECKOUT='$(if $(PRODUCTION_COMMIT),$(CURDIR)/bin/released)' go test -v -run '^$$' -bench '^Benchmark$(BENCHMARK)$$' -benchtime 1x -timeout 0 ./test/bench 2>&1 \
		| tee bin/$@.log | grep --line-buffered -E '^ *(figures:|--- |ok|FAIL|panic)|production\w*_test.go' | grep --line-buffered -v ': after [0-9]'
