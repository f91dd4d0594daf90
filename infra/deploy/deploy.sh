#!/bin/sh
# `make deploy`: install or upgrade AI Platform with Docker Compose. See docs/operations/deploy.md.
# Every step can be repeated, so a run that stopped half way is simply started again.
set -eu
cd "$(dirname "$0")/../.."
. infra/deploy/common.sh
. infra/deploy/checks.sh
. infra/deploy/releases.sh
. infra/deploy/third_party.sh
. infra/deploy/questions.sh

AGAIN="Then run 'make deploy' again."
# the exit code of `ai-platform rollback-check` when going back would lose something
WOULD_LOSE=3
WHY="'docker compose ps --all' shows which, and 'docker compose logs NAME' why."

write_settings() {
    earlier=$(setting PUBLIC_DOMAIN)
    # said last, also if this run fails: the next one no longer knows the earlier address
    [ "${earlier:-$domain}" = "$domain" ] || trap 'note "The address changed from $earlier." \
        "Until you start the WhatsApp sessions again and update the webhook URLs at Meta and" \
        "the other providers, their events go to the old address."' EXIT
    save PUBLIC_DOMAIN "$domain"
    # in .env, so that a plain `docker compose` command includes Caddy too
    profiles=$(setting COMPOSE_PROFILES)
    matches ",$profiles," ",https," || save COMPOSE_PROFILES "${profiles:+$profiles,}https"
    [ "$arch" != aarch64 ] || save WAHA_ARM true
    # only for a new database: an upgrade or a restore must not start to remove data
    if [ -z "$schema" ]; then
        save_default RETENTION_RAW_EVENTS_DAYS 30
        save_default RETENTION_JOURNALS_DAYS 90
    fi
}

# save_default NAME VALUE: an empty value in .env is a choice too.
save_default() { grep -Eq "^(export )?$1 *=" .env || save "$1" "$2"; }

# A wrong setting would stop every release, so there would be none to go back to.
check_image() {
    run_in --entrypoint python backup -c \
        'from shared.observability.process import settings_or_exit; settings_or_exit()' ||
        fail "No service was replaced. Correct .env, or solve the error above. $AGAIN"
}

create_recovery_key() {
    [ -z "$(setting RECOVERY_KEY)" ] || return 0
    key=$(run_in migrate ai-platform recovery-key --new) ||
        fail "No service was replaced. Solve the error above. $AGAIN"
    save RECOVERY_KEY "$key"
}

# A backup ends with 92 bytes that give the SHA-256 of the rest.
is_intact() {
    checksum=$(head -c -92 "$1" | sha256sum)
    tail -c 92 "$1" | grep -aqx "ai-platform backup sha256 ${checksum%% *}"
}

# The new image takes the backup: any version can back up an older schema.
back_up() {
    file=backups/before-upgrade-$schema-$(date -u +%Y%m%dT%H%M%SZ).zip
    step "Backing up to $file"
    trap 'rm -f "$file.part"' EXIT
    if ! (umask 077 && run_in backup >"$file.part") || ! is_intact "$file.part"; then
        fail "The backup failed, so nothing was upgraded. Solve the error above. $AGAIN"
    fi
    sync "$file.part"
    mv "$file.part" "$file"
    [ -n "$(setting BACKUP_S3_BUCKET)" ] && [ -z "$standby" ] && ! is_skipped bucket || return 0
    run_in daily-backup ai-platform backup --to-bucket ||
        fail "The backup did not reach the bucket, so nothing was upgraded. Solve the error" \
            "above, or add SKIP=bucket to the command."
}

# Ends the run, after the new release has failed.
go_back() {
    log=backups/failed-upgrade.log
    # shellcheck disable=SC2086
    (umask 077 && docker compose logs --no-color --tail 200 migrate $SERVICES waha >$log) || true
    step "The new release did not become healthy. Returning to the previous one"
    # shellcheck disable=SC2086
    docker compose stop $SERVICES || true
    check=0
    check_rollback "$DEPLOYED" || check=$?
    if [ $check -eq $WOULD_LOSE ]; then
        docker compose up --detach --no-build --no-recreate || true
        fail "The previous release would lose the data named above, so the new one stays. $WHY"
    fi
    # a shop that is down loses more than the few minutes of a broken release can have stored
    [ $check -eq 0 ] || note "The data could not be checked. If staff used a new feature in the" \
        "last minutes, see docs/operations/deploy.md#go-back."
    start_deployed_release || fail "The previous release did not start either. $WHY $AGAIN"
    fail "The upgrade failed. The previous release is running again." \
        "The new one's log is in $log. Run 'make deploy' again once it is corrected."
}

# reject_release REASON: end the run, after going back if there is another release to go back to.
reject_release() {
    [ -z "$deployed" ] || [ "$deployed" = "$(release)" ] || go_back
    fail "$1 $AGAIN"
}

wait_for_https() {
    step "Waiting for the certificate of $domain"
    # In the containers the domain is Caddy itself, so no other server can answer for it.
    probe='import http.client, sys
connection = http.client.HTTPSConnection(sys.argv[1], timeout=5)
connection.request("GET", "/ready")
sys.exit(0 if (status := connection.getresponse().status) == 200 else f"HTTP {status}")'
    tries=0
    until error=$(docker compose exec -T gateway python -c "$probe" "$domain" 2>&1); do
        if [ $((tries += 1)) -eq 36 ]; then
            docker compose logs --tail 15 caddy >&2
            fail "https://$domain does not answer: $(echo "$error" | tail -n 1)
Open ports 80 and 443 in the firewall of the server and of its provider. Check that the domain
points here, and switch a CDN's proxy off. Caddy's log is above; the services keep running.
Then run 'docker compose restart caddy' and 'make deploy'."
        fi
        sleep 5
    done
    ! has curl || curl -fs -m 10 -o /dev/null "https://$domain/ready" ||
        note "HTTPS works, but the server cannot reach itself at its public address. If your" \
            "phone cannot either, open port 443 in the firewall, and check the domain's DNS."
}

say_where_backups_are() {
    echo "Recovery key: $(setting RECOVERY_KEY)"
    echo "Keep it off this server. With it and the bucket, 'make restore' brings every shop back."
    if [ -z "$(setting BACKUP_S3_BUCKET)" ]; then
        echo "WARNING: there is no bucket yet, so the backups are lost with this server." \
            "Add one with 'make deploy ASK=bucket' (docs/backup.md)."
    elif [ -z "$(query "SELECT copied_at FROM off_server_backup WHERE failure IS NULL")" ]; then
        run_in daily-backup ai-platform backup --to-bucket ||
            echo "WARNING: no backup reaches the bucket. Solve the error above. $AGAIN"
    fi
    [ -n "$(setting HEARTBEAT_URL)" ] ||
        echo "Nobody is told if this server stops. Add a monitor with 'make deploy ASK=heartbeat'."
    echo
}

read_domain "${DOMAIN:-$(setting PUBLIC_DOMAIN)}"
check_ask
step "Checking this server for $domain"
check_server
prepare_folders
[ -e .env ] || make --no-print-directory .env

earlier_images="$(release) $(release "$DEPLOYED") $(release "$PREVIOUS")"
adopt_running_release # before a build takes the running images' names
# shellcheck disable=SC2086
get_images $SERVICES
pull_third_party_images
check_image
create_recovery_key
[ -z "$database" ] || keep_newer_servers
deployed=$(release "$DEPLOYED") schema=""
[ -z "$database" ] || read_schema
standby=${schema:+$(standby_state)}
[ -n "$standby${RESTORED:-}" ] || offer_bucket_and_heartbeat
# restore.sh sets RESTORED: that data is in the bucket already
if [ -n "$schema" ] && [ "$deployed" != "$(release)" ] && [ -z "${RESTORED:-}" ]; then back_up; fi
write_settings
if [ -n "$schema" ]; then
    step "Migrating the database"
    run_in migrate || fail "The migration failed and changed nothing. No service was replaced. $AGAIN"
fi
prepare_waha || fail "The sessions could not be saved. No service was replaced. $AGAIN"

step "Starting the services"
prepare_rabbitmq
save ROLLBACK_TAG ""
save ROLLBACK_WAHA_IMAGE ""
# One `up` for all: after `up --no-deps`, some versions of Compose replace the services again.
start_services || reject_release "A service did not start. $WHY"
answers_chat || reject_release "The services run, but did not answer. 'docker compose logs' says why."
record_release
prune_images "$earlier_images"
prune_sessions
# only now, so that repeated tries of a bad release keep the backup from before it
# shellcheck disable=SC2012
ls -t backups/before-upgrade-[0-9]*.zip 2>/dev/null | tail -n +4 | xargs rm -f
wait_for caddy daily-backup || fail "A service did not start. $WHY $AGAIN"
wait_for_https
if [ -n "$schema" ]; then
    step "Checking the installation"
    docker compose exec -T gateway ai-platform doctor || note "Solve what failed above."
    note "docs/operations/upgrade.md lists what else to do after a new version."
fi

step "AI Platform is running"
standby=$(standby_state) # a server learns at its start that it was replaced
if [ -n "$standby" ]; then
    echo "This server is on standby ($standby): it answers no customer and uploads no backup." \
        "To make it live, stop the other server and run 'make go-live'."
else
    say_where_backups_are
fi
docker compose exec -T gateway ai-platform setup-link --first --qr
