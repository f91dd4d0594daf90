# AI Platform with the servers it needs, on one machine. See docs/operations/deploy.md.
#   make deploy DOMAIN=toko.example.com
# or, without HTTPS:
#   make .env && docker compose up --build --detach --wait
# Settings, passwords and keys are in .env. Every service except the gateway can be scaled:
#   docker compose up --detach --scale llm-worker=4

name: ai-platform

# Each check starts a process, and frequent ones would be most of an idle server's work. A failure
# does not count during the start period, which is long enough for a slow server.
x-health: &health {interval: 30s, timeout: 20s, retries: 3, start_period: 10m}

# `make deploy` sets UPGRADE_TRIAL while it tries a new release. The services then get a copy of the
# database, other queues, an empty media folder, and no route in or out.
x-service: &service
  env_file: .env
  environment: &environment
    DATABASE_URL: &database-url postgresql+asyncpg://platform_app:${DATABASE_PASSWORD:?run make .env first}@postgres:5432/ai_platform${UPGRADE_TRIAL:+_trial}
    REDIS_URL: redis://redis:6379/0
    RABBITMQ_URL: amqp://platform:${RABBITMQ_PASSWORD:?run make .env first}@rabbitmq:5672/ai_platform${UPGRADE_TRIAL:+_trial}
    WAHA_SERVER_URL: http://waha:3000
    # WAHA sends its webhooks here, so the URL must also work from inside the containers
    PUBLIC_BASE_URL: ${PUBLIC_BASE_URL:-http${PUBLIC_DOMAIN:+s}://${PUBLIC_DOMAIN:-gateway:8000}}
    # Caddy connects from one of Docker's networks
    TRUSTED_PROXIES: ${TRUSTED_PROXIES:-${PUBLIC_DOMAIN:+172.16.0.0/12,192.168.0.0/16}}
    HTTP_HOST: 0.0.0.0
    METRICS_HOST: 0.0.0.0
    HTTP_PORT: "8000"
    HTTP_PUBLISHED_ADDRESS: "${HTTP_HOST:-127.0.0.1}:${HTTP_PORT:-8000}"
    RUN_DIR: /dev/shm/ai-platform
    MEDIA_DIR: ${UPGRADE_TRIAL:+/tmp}/media
    # the owner role can bypass row-level security, so no service gets its password
    DATABASE_OWNER_PASSWORD: ""
    # nor can one delete the backups
    BACKUP_S3_ACCESS_KEY_ID: ""
    BACKUP_S3_SECRET_ACCESS_KEY: ""
  depends_on:
    migrate: {condition: service_completed_successfully}
    postgres: {condition: service_healthy}
    redis: {condition: service_healthy}
    rabbitmq: {condition: service_healthy}
  networks: ["default${UPGRADE_TRIAL:+-trial}", servers]
  restart: unless-stopped
  stop_grace_period: 30s
  healthcheck: *health
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: &logging {driver: local}

x-worker: &worker
  <<: *service
  environment: {<<: *environment, RECOVERY_KEY: ""}

services:
  gateway:
    <<: *service
    # migrate and the backups only name this image: parallel builds of one tag collide
    image: ${IMAGE_PREFIX:-}ai-platform-gateway:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    build: {context: ., args: {SERVICE: gateway}}
    ports:
      - {host_ip: "${HTTP_HOST:-127.0.0.1}", published: "${HTTP_PORT:-8000}", target: 8000}
    volumes: [media:/media]
    deploy: {resources: {limits: {memory: 1G}}}

  commerce-agent:
    <<: *worker
    image: ${IMAGE_PREFIX:-}ai-platform-commerce-agent:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    build: {context: ., args: {SERVICE: commerce-agent}}
    volumes: ["media:/media"]
    deploy: {resources: {limits: {memory: 1G}}}

  llm-worker:
    <<: *worker
    image: ${IMAGE_PREFIX:-}ai-platform-llm-worker:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    build: {context: ., args: {SERVICE: llm-worker}}
    volumes: ["media:/media:ro"]
    deploy: {resources: {limits: {memory: 1G}}}

  messenger:
    <<: *worker
    image: ${IMAGE_PREFIX:-}ai-platform-messenger:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    build: {context: ., args: {SERVICE: messenger}}
    volumes: ["media:/media:ro"]
    deploy: {resources: {limits: {memory: 512M}}}

  # Migrates the schema to the image's version and exits; the services wait for it. Commands that
  # need the owner's role run here too: docker compose run --rm migrate ai-platform audit
  migrate:
    image: ${IMAGE_PREFIX:-}ai-platform-gateway:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    command: [python, -m, shared.persistence.migrate]
    environment:
      DATABASE_URL: *database-url
      DATABASE_MIGRATION_URL: &owner-url postgresql+asyncpg://platform_owner:${DATABASE_OWNER_PASSWORD:?run make .env first}@postgres:5432/ai_platform${UPGRADE_TRIAL:+_trial}
    depends_on:
      postgres: {condition: service_healthy}
    networks: [servers]
    restart: "no"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck: {disable: true}
    logging: *logging

  # Backup and restore (docs/backup.md). It runs only when named explicitly:
  #   (umask 077 && docker compose run --rm -T backup > backups/shop.zip)
  backup: &backup
    image: ${IMAGE_PREFIX:-}ai-platform-gateway:${ROLLBACK_TAG:-${IMAGE_TAG:-latest}}
    profiles: [tools]
    command: [ai-platform, backup, --out, "-"]
    env_file: .env
    environment: &backup-environment
      DATABASE_URL: *database-url
      DATABASE_MIGRATION_URL: *owner-url
      MASTER_KEY: ${MASTER_KEY:?run make .env first}
      API_KEY_PEPPER: ${API_KEY_PEPPER:?run make .env first}
      MEDIA_DIR: /media
      WAHA_SERVER_URL: http://waha:3000
      WAHA_SESSIONS_DIR: /waha
    depends_on:
      postgres: {condition: service_healthy}
    # a restore copies its input to /tmp, which is a volume so that it need not fit into memory
    volumes: ["media:/media", "waha:/waha", "./backups/daily:/backups:ro", /tmp]
    # there, a restore from standard input finds who has lost access since its backup
    working_dir: /backups
    networks: [default, servers]
    restart: "no"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck: {disable: true}
    # its standard output is the backup itself
    logging: {driver: none}

  # Each day, writes a backup into backups/daily and uploads one to the bucket of BACKUP_S3_*.
  daily-backup:
    <<: *backup
    profiles: []
    command: ai-platform daily-backups /backups ${DAILY_BACKUPS:+--keep=}${DAILY_BACKUPS:-}
    environment: {<<: *backup-environment, BACKUP_SETTINGS_FILE: /settings.env}
    # .env and WAHA's sessions belong to other users, and Docker gives a capability only to root
    user: "0"
    cap_add: [DAC_READ_SEARCH]
    depends_on:
      migrate: {condition: service_completed_successfully}
      postgres: {condition: service_healthy}
    volumes:
      - media:/media:ro
      - waha:/waha:ro
      - ./.env:/settings.env:ro
      - ./backups/daily:/backups
      - /tmp
    restart: unless-stopped
    # it makes a last upload
    stop_grace_period: 60s
    # before Compose 5.0.2, `up --wait` fails on a service whose check is disabled
    healthcheck: {<<: *health, test: [CMD, test, -w, /backups]}
    deploy: {resources: {limits: {memory: 512M}}}
    logging: *logging

  # The source of truth: back this volume up.
  postgres:
    image: ${POSTGRES_IMAGE:-pgvector/pgvector:1.0.0-pg18-trixie}
    # analyze tables often, or query plans made for empty tables stay in use for a minute;
    # and do not make commits wait while a new WAL file is zero-filled
    command: [postgres, -c, max_connections=200, -c, autovacuum_naptime=15s, -c, wal_init_zero=off]
    environment:
      POSTGRES_PASSWORD: ${DATABASE_OWNER_PASSWORD}
      DATABASE_OWNER_PASSWORD: ${DATABASE_OWNER_PASSWORD}
      DATABASE_PASSWORD: ${DATABASE_PASSWORD}
    volumes:
      - postgres:/var/lib/postgresql
      - ./infra/docker/postgres/init.sql:/docker-entrypoint-initdb.d/init.sql:ro
    networks: [servers]
    restart: unless-stopped
    stop_grace_period: 60s
    shm_size: 256M
    healthcheck:
      <<: *health
      # check over TCP, where it listens only after init.sql has finished
      test: [CMD, pg_isready, --host=127.0.0.1, --username=platform_app, --dbname=ai_platform]
    deploy: {resources: {limits: {memory: 2G}}}
    logging: *logging

  # A cache: its data can be lost at any time.
  redis:
    image: ${REDIS_IMAGE:-redis:8.12.2}
    command: [redis-server, --save, "", --hz, "2", --maxmemory, 256mb, --maxmemory-policy, allkeys-lru]
    networks: [servers]
    restart: unless-stopped
    healthcheck: {<<: *health, test: [CMD, redis-cli, ping]}
    deploy: {resources: {limits: {memory: 512M}}}
    logging: *logging

  # Notifies workers of due tasks. The application declares its own queues.
  rabbitmq:
    image: ${RABBITMQ_IMAGE:-rabbitmq:4.4.2}
    hostname: rabbitmq
    configs:
      - {source: rabbitmq.conf, target: /etc/rabbitmq/conf.d/20-platform.conf}
      - {source: rabbitmq-definitions.json, target: /etc/rabbitmq/definitions.json}
    volumes: [rabbitmq:/var/lib/rabbitmq]
    networks: [servers]
    restart: unless-stopped
    healthcheck:
      <<: *health
      # Port 5672 (1628 in hexadecimal) is listening. RabbitMQ's own check takes a second of CPU.
      test: [CMD, grep, -qs, ":1628 [0:]* 0A", /proc/net/tcp, /proc/net/tcp6]
    deploy: {resources: {limits: {memory: 1G}}}
    logging: *logging

  # WhatsApp. Its volume holds the sessions: without it, each phone must be linked again.
  # WhatsApp locks out clients that are a few months old: keep WAHA_IMAGE recent.
  waha:
    image: ${ROLLBACK_WAHA_IMAGE:-${WAHA_IMAGE:-devlikeapro/waha:gows${WAHA_ARM:+-arm}-2026.12.1}}
    environment:
      WAHA_API_KEY: ${WAHA_API_KEY:?run make .env first}
      WAHA_BASE_URL: http://waha:3000
      WHATSAPP_DEFAULT_ENGINE: GOWS
      # Linking a phone would otherwise copy years of chats. A week covers an outage's backfill.
      WAHA_GOWS_DEVICE_REQUIRE_FULL_SYNC: "false"
      WAHA_GOWS_DEVICE_HISTORY_SYNC_FULL_SYNC_DAYS_LIMIT: "7"
      WAHA_GOWS_DEVICE_HISTORY_SYNC_RECENT_SYNC_DAYS_LIMIT: "7"
    volumes: [waha:/app/.sessions]
    networks: [default]
    restart: unless-stopped
    healthcheck:
      <<: *health
      # port 3000 is listening
      test: [CMD, grep, -qs, ":0BB8 [0:]* 0A", /proc/net/tcp, /proc/net/tcp6]
    deploy: {resources: {limits: {memory: "${WAHA_MEMORY:-1G}"}}}
    logging: *logging

  # HTTPS for the domain in PUBLIC_DOMAIN, with a certificate that Caddy obtains and renews:
  #   docker compose --profile https up --detach
  caddy:
    image: caddy:2.11.9
    profiles: [https]
    configs: [{source: Caddyfile, target: /etc/caddy/Caddyfile}]
    # without a host address, Docker publishes on IPv4 and IPv6
    ports: ["80:80", "443:443"]
    volumes: [caddy:/data]
    depends_on:
      gateway: {condition: service_started}
      require-public-domain: {condition: service_completed_successfully}
    networks:
      # WAHA reaches the public address directly, also where the router does not loop back
      default: {aliases: ["${PUBLIC_DOMAIN:-caddy}"]}
    restart: unless-stopped
    deploy: {resources: {limits: {memory: 256M}}}
    logging: *logging

  # Fails `up` if the profile https has no domain. A required variable would fail every profile.
  require-public-domain:
    image: caddy:2.11.9
    profiles: [https]
    command: [sh, -c, 'test -n "${PUBLIC_DOMAIN:+set}" || { echo "Set PUBLIC_DOMAIN in .env" >&2; exit 1; }']
    network_mode: none
    restart: "no"
    logging: *logging

  # Metrics, alert rules and a dashboard on http://127.0.0.1:3001. With METRICS_PORT=9100 in .env:
  #   docker compose --profile monitoring up --detach
  prometheus:
    image: prom/prometheus:v3.17.0
    profiles: [monitoring]
    volumes: ["./infra/monitoring:/etc/prometheus:ro", "prometheus:/prometheus"]
    networks: [default]
    restart: unless-stopped
    deploy: {resources: {limits: {memory: 512M}}}
    logging: *logging

  grafana:
    image: grafana/grafana:13.4.1
    profiles: [monitoring]
    environment:
      # read-only, with no account whose default password could be forgotten
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/ai-platform.json
    ports: ["127.0.0.1:3001:3000"]
    volumes:
      - ./infra/monitoring/grafana/datasource.yml:/etc/grafana/provisioning/datasources/prometheus.yml:ro
      - ./infra/monitoring/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/ai-platform.yml:ro
      - ./infra/monitoring/grafana/ai-platform.json:/etc/grafana/dashboards/ai-platform.json:ro
    depends_on: [prometheus]
    networks: [default]
    restart: unless-stopped
    deploy: {resources: {limits: {memory: 512M}}}
    logging: *logging

# Compose does not replace a container when only its config changes: use `up --force-recreate`.
configs:
  Caddyfile:
    content: |
      {
        admin off
      }
      ${PUBLIC_DOMAIN:-} {
        reverse_proxy gateway:8000
      }
  rabbitmq.conf:
    content: |
      load_definitions = /etc/rabbitmq/definitions.json
  rabbitmq-definitions.json:
    content: |
      {
        "users": [{"name": "platform", "password": "${RABBITMQ_PASSWORD}", "tags": []}],
        "vhosts": [{"name": "ai_platform"}],
        "permissions": [
          {"user": "platform", "vhost": "ai_platform", "configure": ".*", "write": ".*", "read": ".*"}
        ],
        "policies": []
      }

networks:
  default: {}
  # only containers on this network reach the databases, and it has no route to the internet
  servers: {internal: true}
  default-trial: {internal: true}

volumes:
  caddy: {}
  media: {}
  postgres: {}
  prometheus: {}
  rabbitmq: {}
  waha: {}
