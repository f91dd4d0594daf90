# Four jobs share the tests, each on another PostgreSQL, and all run the migrations. Tests that kill
# a server start one of their own, hence the packages.
name: checks

on:
  push:
    branches: [main, master]
  pull_request:
    branches: [main, master]

permissions:
  contents: read

concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true

jobs:
  checks:
    name: PostgreSQL ${{ matrix.postgres }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { postgres: "15", share: 1/4 }
          - { postgres: "16", share: 2/4 }
          - { postgres: "17", share: 3/4 }
          - { postgres: "18", share: 4/4 }
    services:
      postgres:
        image: postgres:${{ matrix.postgres }}
        env:
          POSTGRES_HOST_AUTH_METHOD: trust
        ports: ["5432:5432"]
        options: --health-cmd "pg_isready --host=127.0.0.1" --health-interval 5s --health-retries 10
      redis:
        image: redis:8.12.2
        ports: ["6379:6379"]
        options: --health-cmd "redis-cli ping" --health-interval 5s --health-retries 10
      rabbitmq:
        image: rabbitmq:4.4.2
        ports: ["5672:5672"]
        options: --health-cmd "rabbitmq-diagnostics -q check_port_connectivity" --health-interval 10s --health-timeout 10s --health-retries 10
    env:
      TEST_DATABASE_URL: postgresql://postgres@127.0.0.1:5432/postgres
      TEST_REDIS_URL: redis://127.0.0.1:6379/0
      TEST_RABBITMQ_URL: amqp://guest:guest@127.0.0.1:5672/
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@e797f83bcb11b83ae66e0230d6156d7c80228e7c # v6.0.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@2028fbc5c25fe9cf00d9f06a71cc4710d4507903 # v6.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: make setup
      - run: make check docs
        if: matrix.share == '1/4'
      - run: npx --yes dclint@3.1.0 --config infra/docker/dclint.yml docker-compose.yml
        if: matrix.share == '1/4'
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends rabbitmq-server pgbouncer chromium-browser fonts-noto-core fonts-noto-color-emoji
      - run: make test-all ARGS="--share $SHARE --junitxml=junit.xml"
        env:
          SHARE: ${{ matrix.share }}
      - run: .venv/bin/python .ci/durations.py junit.xml
