# What people and CI type. Needs Python 3.15, make, and uv or pip; a server only Docker.

.DEFAULT_GOAL := help
SHELL := /bin/sh

# uv from the machine, else a private copy that `make setup` puts into .tools
UV ?= $(shell command -v uv 2>/dev/null || echo .tools/bin/uv)
# the first Python that is new enough, for getting that copy
PYTHON ?= $(shell for python in python3 python3.15; do \
	$$python -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null \
		&& { echo $$python; break; }; done)
export UV_PYTHON_DOWNLOADS := never

# One .venv serves all targets. Each stamp says how much of it is installed.
RUN_ENVIRONMENT := .venv/.synced-run
ENVIRONMENT := .venv/.synced
BENCH_ENVIRONMENT := .venv/.synced-bench
BIN := .venv/bin
# Biome formats and lints JavaScript and CSS. Its makers publish it on npm, not on PyPI.
BIOME_VERSION := 2.6.13
BIOME := .tools/biome/.installed-$(BIOME_VERSION)
# OpenAI's JavaScript SDK, for the tests of chat completions.
OPENAI_JS_VERSION := 7.83.0
ZOD_VERSION := 4.7.4
OPENAI_JS := .tools/openai-js/.installed-$(OPENAI_JS_VERSION)-$(ZOD_VERSION)
# Three workers keep two cores busy while tests wait. They take whole modules, in the order of
# testpaths in pyproject.toml. Without cached bytecode, every process that a test starts would
# compile its imports again.
PYTEST_WORKERS = 3
PYTEST = env -u PYTHONDONTWRITEBYTECODE $(BIN)/pytest --workers $(PYTEST_WORKERS)

.PHONY: help setup run deploy rollback restore go-live deploy-check test test-changed test-all test-long test-live screenshots scenarios fault mutants bench check check-types check-rest format docs images-check lock

help: ## Show this
	@grep -hE '^[.a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  make %-12s %s\n", $$1, $$2}'

setup: $(ENVIRONMENT) ## Install the platform and the developer tools into .venv

run: $(RUN_ENVIRONMENT) ## Start the platform here; ARGS="--port 8123 --data-dir DIR" passes arguments on
	@exec $(BIN)/ai-platform up --follow-parent $(ARGS)

# passed on as typed, through the environment: neither make nor a shell interprets it
override DOMAIN := $(value DOMAIN)
export DOMAIN
deploy: ## Install or upgrade on this server with Docker: make deploy DOMAIN=toko.example.com
	@sh infra/deploy/deploy.sh

rollback: ## Return this server to the previous release; it asks before it drops newer data
	@sh infra/deploy/rollback.sh

restore: ## Bring a lost server back on this empty one, from the bucket; REHEARSAL=1 only tries it
	@sh infra/deploy/restore.sh

go-live: ## Let this server answer customers again, after another one had replaced it
	@docker compose run --rm --no-deps backup ai-platform go-live

# The quick tests seldom wait, so on two cores a third worker costs more to start than it saves.
test: PYTEST_WORKERS = $(shell test $$(getconf _NPROCESSORS_ONLN) -gt 2 && echo 3 || echo 2)
test: $(ENVIRONMENT) ## Run every feature's main path and the quick unit tests; ARGS goes to pytest
	$(PYTEST) -m "quick and not whole" $(ARGS)

SINCE ?= HEAD
test-changed: $(ENVIRONMENT) $(OPENAI_JS) ## Run every test that the changes since a commit can affect: SINCE=main
	@mkdir -p build
	@$(BIN)/python -m tests.changed '$(SINCE)' > build/changed-tests.txt
	@test ! -s build/changed-tests.txt || $(PYTEST) @build/changed-tests.txt $(ARGS)

test-all: $(ENVIRONMENT) $(OPENAI_JS) ## Run all tests that CI runs: also the exhaustive, browser, RabbitMQ, fault and upgrade ones
	$(PYTEST) $(ARGS)

test-long: $(ENVIRONMENT) ## Run the upgrade, end-to-end and integration tests that are too long for CI
	$(PYTEST) -m whole tests/upgrade tests/e2e tests/integration $(ARGS)

test-live: $(ENVIRONMENT) ## Check the real providers that LIVE_* variables name; ARGS=xendit checks one
	@$(BIN)/python -m tests.live $(ARGS)

screenshots: $(ENVIRONMENT) ## Renew the pictures of the docs, and render every console page into build/screenshots
	$(BIN)/python -m tests.screenshots $(ARGS)

scenarios: $(ENVIRONMENT) ## Play every conversation of tests/scenarios; ARGS="--only discount -v" passes arguments on
	$(BIN)/ai-platform scenarios run tests/scenarios $(ARGS)

fault: $(ENVIRONMENT) ## Run every fault test, the long ones too; ARGS="--fault-seed 7" repeats a schedule
	$(BIN)/pytest --workers 3 --split-modules --tb native -m "" $(or $(TESTS),tests/fault tests/e2e/ai_platform/test_up.py) $(ARGS)

mutants: $(ENVIRONMENT) ## Plant faults in scratch copies and see that the tests catch each one
	$(BIN)/python -m tests.mutants $(ARGS)

bench: $(BENCH_ENVIRONMENT) ## Measure against limits and peers; ARGS=ingest runs one scenario
	$(BIN)/python -m bench $(ARGS)

check: check-types check-rest ## Format, lint, types, import directions, dependencies, OpenAPI, docs, containers, workflows

# The types take as long as all the rest, so `make -j2 check` runs the two side by side.
check-types: $(ENVIRONMENT)
	$(BIN)/mypy

check-rest: $(ENVIRONMENT) $(BIOME)
	$(BIN)/ruff check
	$(BIN)/ruff format --check
	$(BIN)/python .ci/web_files.py check
	$(BIN)/lint-imports
	$(BIN)/deptry shared cli/src $(wildcard services/*/src)
	$(BIN)/python .ci/check_openapi.py
	$(BIN)/pytest --quiet tests/checks
	$(BIN)/hadolint Dockerfile
	@PATH="$$PATH:.tools/programs/bin"; if command -v shellcheck >/dev/null; \
		then shellcheck -x infra/deploy/*.sh infra/docker/serve; \
		else echo "shellcheck is not installed, so the shell scripts were not checked"; fi
	$(BIN)/check-jsonschema --builtin-schema vendor.compose-spec docker-compose.yml
	$(BIN)/check-jsonschema --builtin-schema vendor.github-workflows .github/workflows/*.yml
	$(BIN)/zizmor --offline --quiet .github

format: $(ENVIRONMENT) $(BIOME) ## Format Python, templates, JavaScript and CSS
	$(BIN)/ruff check --select I --fix --quiet
	$(BIN)/ruff format
	$(BIN)/python .ci/web_files.py format

docs: $(ENVIRONMENT) ## Build the documentation site in build/docs/site; fails on a broken link
	$(BIN)/python .ci/build_docs.py

images-check: $(ENVIRONMENT) ## Build the four images without Docker and send a message through them
	nice $(BIN)/pytest -m "" -s tests/images $(ARGS)

deploy-check: $(ENVIRONMENT) ## Install, upgrade, roll back and restore on a Docker engine
	$(BIN)/pytest -m "" -s tests/deploy $(ARGS)

.env: ## Make the settings of docker-compose.yml, with passwords and keys of their own
	@# Docker would create these folders as root's
	@test -d backups/daily || { mkdir -p backups/daily && chmod 700 backups && chmod 777 backups/daily; }
	@umask 077 && cat .env.example > $@.part \
	&& for name in DATABASE_OWNER_PASSWORD DATABASE_PASSWORD RABBITMQ_PASSWORD WAHA_API_KEY; do \
		echo "$$name=$$(head -c 32 /dev/urandom | od -An -tx1 | tr -d ' \n')"; done >> $@.part \
	&& for name in MASTER_KEY API_KEY_PEPPER; do \
		echo "$$name=$$(head -c 32 /dev/urandom | base64)"; done >> $@.part \
	&& mv $@.part $@

lock: $(UV) ## Lock the dependencies anew; the lock file names the public index alone
	env -u UV_DEFAULT_INDEX -u UV_INDEX_URL -u UV_EXTRA_INDEX_URL $(UV) lock

# Where an index variable is set, uv wants that address in the lock file. So the lock is first taken
# at its word; on a machine that reaches only a mirror the same versions come from there, by hash.
$(ENVIRONMENT): uv.lock pyproject.toml | $(UV)
	@$(call install)
	@touch $@ $(RUN_ENVIRONMENT)

# The platform alone; --inexact leaves developer tools that are already there.
$(RUN_ENVIRONMENT): uv.lock pyproject.toml | $(UV)
	@$(call install,--inexact --no-dev --extra embedded)
	@touch $@

# what only the benchmark needs: the peers that it measures beside us
$(BENCH_ENVIRONMENT): $(ENVIRONMENT)
	@$(call install,--group bench)
	@touch $@

# Unlike pip, uv compiles no bytecode, and the first start would do that in three processes at once.
# The start imports little or nothing of these paths, which are most of the source. Some libraries
# ship files that do not compile and are never imported, so a failure is ignored. `xargs` takes
# less CPU than `compileall -j`, which passes each file to its workers separately.
RARELY_USED := .*/test(s|ing)|anthropic|fakeredis|genai_prices|langchain_openai|mcp|numpy|openai
RARELY_USED := $(RARELY_USED)|langsmith/(integrations|resources|sandbox)|openpyxl|pdfminer|valkey
RARELY_USED := $(RARELY_USED)|phonenumbers/[a-z]*data|pygments/lexers
define install
env -u UV_DEFAULT_INDEX -u UV_INDEX_URL -u UV_EXTRA_INDEX_URL $(UV) sync --locked $(1) || { \
	test -n "$$UV_DEFAULT_INDEX$$UV_INDEX_URL$$UV_EXTRA_INDEX_URL" || exit 1; \
	echo "Trying the index that this machine is set up with"; \
	$(UV) venv --allow-existing .venv \
	&& $(UV) export --frozen $(1) --no-emit-project --quiet --output-file .venv/requirements.txt \
	&& $(UV) pip install --require-hashes -r .venv/requirements.txt \
	&& $(UV) pip install --no-deps -e .; } \
&& { find .venv/lib shared services cli -name '*.py' | grep -Ev '/site-packages/($(RARELY_USED))/' \
	| xargs -P $$(getconf _NPROCESSORS_ONLN) -n 400 $(BIN)/python -W ignore -m compileall -qq || true; }
endef

$(BIOME): PACKAGES = @biomejs/biome@$(BIOME_VERSION)
$(OPENAI_JS): PACKAGES = openai@$(OPENAI_JS_VERSION) zod@$(ZOD_VERSION)
$(BIOME) $(OPENAI_JS):
	@command -v npm >/dev/null || { \
		echo "Installing $(PACKAGES) needs npm, which was not found."; \
		echo "Install Node.js 26 and try again."; exit 1; }
	rm -rf $(@D) && mkdir -p $(@D)
	npm install --prefix $(@D) --ignore-scripts --no-audit --no-fund $(PACKAGES)
	@touch $@

.tools/bin/uv:
	@test -n "$(PYTHON)" || { \
		echo "AI Platform needs Python 3.15, and found none. Install it and try again."; exit 1; }
	@echo "uv is not installed; getting a private copy into .tools"
	@if $(PYTHON) -m pip --version >/dev/null 2>&1; then \
		$(PYTHON) -m pip install --quiet --target .tools --upgrade 'uv>=0.14,<0.15'; \
	elif $(PYTHON) -c 'import ensurepip' 2>/dev/null; then \
		$(PYTHON) -m venv .tools && .tools/bin/pip install --quiet 'uv>=0.14,<0.15'; \
	else \
		echo "Neither uv, nor pip, nor Python's venv module is installed."; \
		echo "Install one of them and try again, on Debian and Ubuntu: apt install python3-venv"; \
		exit 1; \
	fi
