#!/bin/sh
# Stands in for the programs that the scripts in infra/deploy call, under each of their names.
# The test describes the server in variables. Docker's commands are recorded in $CALLS. In $STATE,
# images/ has a file for each image name, and running/ one for each service: both hold an image id,
# or a database server's image name. `sessions` stands for WAHA's volume, `schema` for a
# migrated database, and `closed` for a closed one. revisions/ has the schema that an image needs.
# One deployment calls this over a hundred times, so the frequent calls start no further process.
newline='
'
call="$* END"
[ "${0##*/}" != docker ] || echo "${UPGRADE_TRIAL:+trial }${call%%"$newline"*}" >>"$CALLS"
for last; do :; done
images=$STATE/images running=$STATE/running

# show FILE: print its one line.
show() { read -r line <"$1" && echo "$line"; }

# lines WORDS: print each on a line of its own.
lines() { printf '%s\n' $1; }

stored() { sed -n "s/^$1=//p" .env; }

# configured SERVICE: print a third-party image's name, as Compose resolves it.
configured() {
    case $1 in
    waha) name=${ROLLBACK_WAHA_IMAGE-$(stored ROLLBACK_WAHA_IMAGE)} default=waha:${WAHA:-one} ;;
    postgres) name=${POSTGRES_IMAGE-$(stored POSTGRES_IMAGE)} default=postgres:${PINNED:-4.3.5} ;;
    redis) name=${REDIS_IMAGE-$(stored REDIS_IMAGE)} default=redis:${PINNED:-4.3.5} ;;
    rabbitmq) name=${RABBITMQ_IMAGE-$(stored RABBITMQ_IMAGE)} default=rabbitmq:${PINNED:-4.3.5} ;;
    esac
    echo "${name:-$default}"
}

# start SERVICE IMAGE
start() { read -r id <"$images/${2##*/}" && echo "$id" >"$running/$1"; }

up() {
    tag=${ROLLBACK_TAG-$(stored ROLLBACK_TAG)}
    for service in commerce-agent llm-worker messenger gateway; do
        start $service "ai-platform-$service:${tag:-latest}"
    done
    echo 0 >"$STATE/polls"
}

# WAHA adds its version to the sessions when it starts.
up_waha() {
    start waha "$(configured waha)"
    read -r id <"$running/waha" && echo "${id##*-}" >>"$STATE/sessions"
}

servers() { for each in postgres redis rabbitmq; do configured $each >"$running/$each"; done; }

# revision IMAGE
revision() {
    read -r id <"$images/${1##*/}"
    show "$STATE/revisions/$id" 2>/dev/null || echo "$SCHEMA"
}

containers() {
    service=${last##*=}
    case "$service $*" in
    llm-worker*container-number*) [ ! -e "$running/$service" ] || lines "${WORKERS:-1}" ;;
    caddy* | daily-backup*) echo "$service" ;;
    *) [ ! -e "$running/$service" ] || echo "$service" ;;
    esac
}

health() {
    read -r polls <"$STATE/polls"
    echo $((polls += 1)) >"$STATE/polls"
    read -r agent <"$running/commerce-agent"
    read -r waha <"$running/waha"
    case "$agent $waha" in
    *-crashes*) echo "$polls restarting unhealthy" ;;
    *-hangs*) echo "0 running starting" ;;
    *) [ $polls -gt "${SLOW_POLLS:-0}" ] && echo "7 running healthy" || echo "7 running starting" ;;
    esac
}

case "${0##*/} $call" in
*"${FAILS:-nothing fails}"*) echo "it failed" >&2 && exit 1 ;;
*"${SIGNAL_AT:-no signal}"*) trap 'kill -s "$SIGNAL" 0' EXIT ;;
esac

case "${0##*/} $*" in
"docker compose version"*) echo "$COMPOSE" ;;
"docker buildx version") echo "github.com/docker/buildx $BUILDX 1" ;;
"docker info"*) echo "$ENGINE $ARCH $MEMORY /var/lib/docker" ;;
"docker ps --all"*) containers "$@" ;;
"docker ps --quiet"*) ;;
"docker ps"*) lines "$RUNNING" ;;
"docker volume ls"*) lines "$VOLUMES" ;;
"docker compose build"* | "docker compose pull"*)
    echo "sha256:$last-$RELEASE" >"$images/ai-platform-$last:latest"
    [ -z "$REVISION" ] || echo "$REVISION" >"$STATE/revisions/sha256:$last-$RELEASE"
    ;;
"docker compose up"*--no-recreate*) ;;
"docker compose up"*"--no-deps waha") up_waha ;;
"docker compose up"*--no-deps*) up ;;
"docker compose up"*--wait*) servers ;;
"docker compose up"*) up && up_waha && servers ;;
"docker compose config --images") for each in waha postgres redis rabbitmq; do configured $each; done ;;
"docker compose config --images"*) configured "$last" ;;
"docker pull"*) echo "sha256:${2%:*}-${2#*:}" >"$images/${2##*/}" ;;
"docker run"*--entrypoint*) echo "version ${7#*:}" ;;
*"tar -c .") cat "$STATE/sessions" ;;
*"tar -x"*) cat >"$STATE/sessions" ;;
*self-test*) ! grep -q mute "$running/commerce-agent" ;;
*--check-bucket) [ "$BACKUP_S3_SECRET_ACCESS_KEY" = "$RIGHT" ] || ! echo "wrong secret" ;;
*check-heartbeat) [ "$HEARTBEAT_URL" = "$RIGHT" ] || ! echo "wrong address" ;;
"docker tag"*) echo "$2" >"$images/${3##*/}" ;;
"docker image rm"*) rm -f "$images/${3##*/}" ;;
"docker image inspect"*) shift 4 && for name; do show "$images/${name##*/}" || exit; done ;;
"docker inspect"*RestartCount*) health ;;
"docker inspect"*) shift 3 && for name; do show "$running/$name"; done ;;
"docker run"*) revision "$5" ;;
*"-T migrate") revision ai-platform-gateway:latest >"$STATE/schema" ;;
*"go-back -") grep -q "compose stop" "$CALLS" && echo "Orders: ${LATE_ORDERS:-2}" || echo "Orders: 2" ;;
*go-back*) rm "$STATE/schema" ;;
*"REVOKE CONNECT"*) name=${last%\'} && echo "${name##*\'}" >"$STATE/closed" ;;
*"GRANT CONNECT"*) rm -f "$STATE/closed" ;;
*pg_shdescription*) [ ! -e "$STATE/closed" ] || show "$STATE/closed" ;;
*pg_database_size*) echo "${NEEDED_GB:-1}" ;;
*"recovery-key --new") echo AGE-SECRET-KEY-1NEW ;;
*"--only settings") [ "$RECOVERY_KEY" = "${RIGHT:-$RECOVERY_KEY}" ] && printf %s "$STORED_SETTINGS" ;;
*"FROM installation"*) echo "$STANDBY" ;;
*to_regclass*) [ -z "$SCHEMA" ] || echo alembic_version ;;
*version_num*) show "$STATE/schema" 2>/dev/null || echo "$SCHEMA" ;;
*"FROM tenants") echo 1 ;;
*"-T backup") if [ -n "$BACKUP_FILE" ]; then cat "$BACKUP_FILE"; else printf %s "$BACKUP_TEXT"; fi ;;
*setup-link*) echo "the link" ;;
"free "*) echo "Swap: $SWAP_KB 0 $SWAP_KB" ;;
"lscpu "*) echo "Flags: $CPU_FLAGS" ;;
"df "*) printf 'header\n/dev/vda 1 1 %s 1%% /\n' "$FREE_KB" ;;
"ss "*":$BUSY_PORT") echo 'LISTEN 0 511 *:80 *:* users:(("nginx",pid=1,fd=6))' ;;
"ip "*) for each in $OWN; do echo "2: eth0 inet $each/24 scope global"; done ;;
"getent ahostsv4"*) for each in $A; do printf '%s STREAM\n%s DGRAM\n' "$each" "$each"; done ;;
"getent hosts"*) for each in ${AAAA:-$A}; do echo "$each $2"; done ;;
"curl -sI"*) echo "$HEADERS" ;;
esac
