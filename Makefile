# `make run` serves Quorum on http://127.0.0.1:3000; `make test` proves what it does. The work is in make/: one script each,
# with its parts in a folder.

.PHONY: run test test-slow check format audit prove browser engines release package operations dev cluster types queries bench fuzz looks pictures

run:      ; @PORT=$(PORT) bash make/run.sh
test:     ; @ONLY=$(ONLY) IN=$(IN) SHUFFLE=$(SHUFFLE) bash make/test.sh
test-slow: ; @ONLY= SHUFFLE=$(SHUFFLE) bash make/test.sh slow
check:    ; @bash make/check.sh
format:   ; @bash make/needs.sh lints && cargo fmt --all && bash make/lint.sh --write
audit:    ; @bash make/audit.sh
prove:    ; @TIMES=$(TIMES) ONLY=$(ONLY) bash make/prove.sh
browser:  ; @TIMES=$(TIMES) ONLY=$(ONLY) LOAD=$(LOAD) DELAYS=$(DELAYS) bash make/browser.sh
engines:  ; @bash make/tools.sh engines && ONLY=--config=engines bash make/browser.sh
release:  ; @bash make/release.sh
package:  ; @bash make/package.sh
operations: ; @ONLY=$(ONLY) QUORUM=$(QUORUM) bash make/operations.sh
dev:      ; @PORT=$(PORT) node make/dev.mjs
cluster:  ; @PORT=$(PORT) bash make/cluster.sh
types:    ; @bash make/needs.sh lints && bash make/types.sh
queries:  ; @bash make/queries.sh
bench:    ; @bash make/bench.sh
fuzz:     ; @bash make/fuzz.sh $(SECONDS)
looks:    ; @bash make/looks.sh
pictures: ; @bash make/looks.sh pictures
