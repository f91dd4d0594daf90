# shellcheck shell=sh disable=SC2034
# The start of deploy.sh, rollback.sh and restore.sh: messages, the settings in .env, and the lock.

# A lost terminal does not end a run here: see ignore_interruptions.
step() { printf '\n== %s\n' "$*" || true; }
note() { echo "Note: $*" || true; }
fail() {
    printf '%s\n' "$*" >&2
    exit 1
}
has() { command -v "$1" >/dev/null; }
matches() { printf '%s\n' "$1" | LC_ALL=C grep -Eiq -- "$2"; }
is_skipped() { matches "${SKIP:-}" "(^|,)$1(,|\$)"; }
is_older() { [ "$(printf '%s\n' "${1#v}" "$2" | sort -t. -k1,1n -k2,2n -k3,3n | head -n 1)" != "$2" ]; }

# setting NAME [FILE]: print a value of .env, unquoted as Compose does it. The file is not shell
# code, so it is never sourced.
# shellcheck disable=SC2016
setting() {
    [ -e "${2:-.env}" ] || return 0
    sed -n "s/^\(export \)\{0,1\}$1 *= *//p" "${2:-.env}" | tail -n 1 | tr -d '\r' | sed -E \
        -e "/^'/ { s/^'([^']*)'.*/\\1/; q; }" \
        -e '/^"/ { s/^"(([^"\\]|\\.)*)".*/\1/; s/\\(["\\$])|\$(\$)/\1\2/g; q; }' \
        -e 's/ #.*//; s/ +$//; s/\$\$/$/g'
}

# Print a value as .env needs it, so that Compose reads every character literally.
quote() {
    printf '%s\n' "$1" | LC_ALL=C sed '/[^A-Za-z0-9_.,:/@+=-]/ { s/["\\$]/\\&/g; s/.*/"&"/; }'
}

# save NAME VALUE [FILE]: set it in .env, which is replaced only by a complete file. An empty
# value removes the line.
save() {
    target=${3:-.env}
    [ "$(setting "$1" "$target")" != "$2" ] || return 0
    cp -p "$target" "$target.part"
    line=${2:+$1=$(quote "$2")} awk -v name="$1" '$0 !~ "^(export )?" name " *=" { print }
        END { if (ENVIRON["line"]) print ENVIRON["line"] }' "$target" >"$target.part"
    mv "$target.part" "$target"
}

# Print a variable as Compose reads it: from the environment, else from .env.
variable() { printenv "$1" || setting "$1"; }

# sql STATEMENTS [DATABASE]
sql() {
    docker compose exec -T postgres psql --username=postgres --dbname="${2:-ai_platform}" -Atc "$1" </dev/null
}

UNREADABLE="The database cannot be read, so nothing was changed. See: docker compose logs postgres"
query() { sql "$1" || fail "$UNREADABLE"; }

start_database() {
    docker compose up --detach --no-recreate --wait postgres ||
        fail "PostgreSQL did not start. See: docker compose logs postgres"
}

# Start PostgreSQL, and set $schema to its revision. It is empty if nothing was stored yet.
read_schema() {
    start_database
    schema=$(query "SELECT to_regclass('alembic_version')")
    [ -z "$schema" ] || schema=$(stored_schema) || fail "$UNREADABLE"
}
stored_schema() { sql "SELECT version_num FROM alembic_version"; }

# Print "replaced" or "rehearsal" if this server is on standby.
standby_state() {
    [ -z "$(query "SELECT to_regclass('installation')")" ] ||
        query "SELECT state FROM installation WHERE state <> 'live'"
}

prepare_folders() {
    # The containers' user writes into daily/. The folder around it keeps other users out.
    { mkdir -p backups/daily && chmod 700 backups && chmod 777 backups/daily; } ||
        fail "The folder backups belongs to another user. Run this with sudo."
    # other users read these in the containers, whatever the umask of the clone was
    chmod -R a+rX infra/docker 2>/dev/null || note "Make sure that all users can read infra/docker."
}

# Run a command in a new container of a service, from the newest image.
run_in() { ROLLBACK_TAG="" docker compose run --rm --no-deps -T "$@"; }

# Print the options with which run_in passes these variables on, without showing their values.
passing() { printf ' --env %s' "$@"; }

trap 'exit 1' HUP INT PIPE TERM # otherwise dash skips the EXIT traps
# what .env says must not be overridden by the shell that runs this
unset PUBLIC_DOMAIN PUBLIC_BASE_URL COMPOSE_PROFILES
unset UPGRADE_TRIAL ROLLBACK_TAG ROLLBACK_WAHA_IMAGE POSTGRES_IMAGE REDIS_IMAGE RABBITMQ_IMAGE
[ ! -e .env ] || [ -r .env ] || fail ".env belongs to another user. Run this with sudo."
exec 9<Makefile
! has flock || flock -n 9 ||
    fail "Another 'make deploy', 'rollback' or 'restore' is running in this folder. Wait for it."
project=$(variable COMPOSE_PROJECT_NAME)
project=${project:-ai-platform}
image_prefix=$(variable IMAGE_PREFIX)
image_tag=$(variable IMAGE_TAG)
