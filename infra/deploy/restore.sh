#!/bin/sh
# `make restore`: bring an installation back from its bucket. See docs/operations/restore.md.
# The database is restored last, so a run that stopped before it is simply started again.
set -eu
cd "$(dirname "$0")/../.."
. infra/deploy/common.sh
. infra/deploy/checks.sh
. infra/deploy/releases.sh
. infra/deploy/third_party.sh
. infra/deploy/questions.sh

AGAIN="Then run 'make restore' again; BACKUP=NAME chooses another backup."
ACCESS="$BUCKET RECOVERY_KEY"
# These describe this server, so the backup's values do not apply.
OF_THIS_SERVER="$ACCESS DATABASE_OWNER_PASSWORD DATABASE_PASSWORD RABBITMQ_PASSWORD COMPOSE_PROJECT_NAME
    IMAGE_PREFIX IMAGE_TAG ROLLBACK_TAG ROLLBACK_WAHA_IMAGE WAHA_ARM POSTGRES_IMAGE REDIS_IMAGE
    RABBITMQ_IMAGE"
IF_SET_HERE="WAHA_IMAGE HTTP_PORT"

refuse_to_overwrite() {
    [ -n "$database" ] || return 0
    keep_newer_servers
    read_schema
    [ -z "$schema" ] || fail "This server already has a database, with" \
        "$(query "SELECT count(*) FROM tenants") shop(s). Nothing was changed. To start it, run" \
        "'make deploy'. To delete it and all its files for good: docker compose down --volumes"
}

check_rehearsal() {
    [ "${REPLACE:-1}" = 1 ] || fail "To replace a running server, write REPLACE=1."
    [ -n "${REHEARSAL:-}" ] || return 0
    [ "$REHEARSAL" = 1 ] || fail "For a rehearsal, write REHEARSAL=1. Otherwise leave it out."
    [ -n "${DOMAIN:-}" ] || fail "A rehearsal needs a domain of its own, beside the shop's." \
        "For example: make restore REHEARSAL=1 DOMAIN=latihan.example.com"
    read_domain "$DOMAIN"
}

# Export the bucket's settings and the key, as far as the environment and .env have them.
read_access() {
    key_of_file=""
    [ -n "${RECOVERY_KEY:-}" ] || key_of_file=$(setting RECOVERY_KEY)
    for name in $ACCESS; do export "$name=$(variable "$name")"; done
    has_terminal || require_access
}

require_access() {
    [ -z "$BACKUP_S3_BUCKET" ] || [ -z "$RECOVERY_KEY" ] || return 0
    fail "A restore needs RECOVERY_KEY and the BACKUP_S3_* settings of the lost server." \
        "Run it in a terminal, which asks for them, or set them in the environment."
}

ask_key() { ask RECOVERY_KEY "Recovery key of the lost server" hidden; }

# Compose starts nothing without passwords, also if .env was written only to name the bucket.
complete_settings() {
    [ -n "$database" ] && return
    if [ -e .env ]; then
        replaced=backups/env-before-restore-$(date -u +%Y%m%dT%H%M%SZ)
        mv .env "$replaced"
    fi
    make --no-print-directory .env
    for name in $ACCESS; do save "$name" "$(setting "$name" "${replaced:-.env}")"; done
    for name in COMPOSE_PROJECT_NAME IMAGE_PREFIX IMAGE_TAG $IF_SET_HERE; do
        save "$name" "$(printenv "$name" || setting "$name" "${replaced:-.env}")"
    done
}

# from_bucket USER [OPTIONS]: restore the newest backup, or the one that BACKUP names.
from_bucket() {
    user=$1
    shift
    # shellcheck disable=SC2046,SC2086
    run_in --user "$user" $(passing $ACCESS) backup \
        ai-platform restore --from-bucket ${BACKUP:+--backup "$BACKUP"} ${REPLACE:+--replace} "$@" </dev/null
}

# Download the settings into .env.restored. In a terminal, ask until the answers work.
download_settings() {
    [ -z "$key_of_file" ] || note "This folder's .env has a RECOVERY_KEY. If 'make deploy' ran" \
        "here, that key is a new one, and does not open the lost server's backups."
    if has_terminal; then
        [ -n "$BACKUP_S3_BUCKET" ] || ask_bucket || require_access
        if [ -z "$RECOVERY_KEY" ] || [ -n "$key_of_file" ]; then ask_key; fi
    fi
    until require_access && (umask 077 && from_bucket platform --only settings >.env.restored); do
        if ! has_terminal || ! wants_retry; then
            fail "Nothing was restored. Solve the error above. $AGAIN"
        fi
        ask_bucket || require_access
        ask_key
    done
}

restore_settings() {
    trap 'rm -f .env.restored' EXIT
    download_settings
    for name in $OF_THIS_SERVER; do save "$name" "$(variable "$name")" .env.restored; done
    for name in $IF_SET_HERE; do
        [ -z "$(setting "$name")" ] || save "$name" "$(setting "$name")" .env.restored
    done
    [ -n "$(setting WAHA_API_KEY .env.restored)" ] ||
        save WAHA_API_KEY "$(setting WAHA_API_KEY)" .env.restored
    [ -z "${REHEARSAL:-}" ] || separate_rehearsal
    mv .env.restored .env
}

separate_rehearsal() {
    [ "$domain" != "$(setting PUBLIC_DOMAIN .env.restored)" ] ||
        fail "$domain is the shop's own domain. Choose another one for the rehearsal."
    save PUBLIC_DOMAIN "$domain" .env.restored
    save PUBLIC_BASE_URL "" .env.restored
}

restore_sessions() {
    step "Restoring the WhatsApp sessions"
    # WAHA's volume belongs to root
    from_bucket root --only sessions ||
        fail "The database was not restored. Solve the error above. $AGAIN" \
            "For --rehearsal or --replace, add REHEARSAL=1 or REPLACE=1."
}

check_rehearsal
step "Checking this server"
check_docker
[ -z "$database" ] || check_settings
check_space
stop_on_problems
refuse_to_overwrite
read_access
prepare_folders
complete_settings
get_images gateway

step "Restoring the settings and keys"
restore_settings
# WAHA connects every session that it finds, which would disconnect the shop's own server
[ -n "${REHEARSAL:-}" ] || restore_sessions
step "Restoring the database and the media"
start_database
from_bucket platform ${REHEARSAL:+--rehearsal} ||
    fail "The database was not restored. Solve the error above. $AGAIN"

exec 9<&- # deploy.sh takes the lock itself
RESTORED=true sh infra/deploy/deploy.sh || fail "The data is restored, but the shop is not running yet." \
    "Solve the problem above, and run 'make deploy'. Then see docs/operations/restore.md#after-a-restore."
if [ -n "${REHEARSAL:-}" ]; then
    step "The backup works. This copy sends, uploads and connects nothing"
    echo "Sign in and look around. Then delete it: docker compose down --volumes"
    exit
fi
step "The shop is back. Left to do:"
echo "- Keep the old server off: two servers must not share a WhatsApp session or a bucket."
echo "- Sign in. If the console says that a number is disconnected, link its phone again."
echo "- Review the restore, from Home. Until then, reminders and broadcasts wait."
