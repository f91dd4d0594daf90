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
. infra/deploy/upgrade.sh

AGAIN="Then run 'make deploy' again."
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
[ "$arch" != aarch64 ] || save WAHA_ARM true

earlier_images="$(release) $(release "$DEPLOYED") $(release "$PREVIOUS")"
adopt_running_release # before a build takes the running images' names
# shellcheck disable=SC2086
get_images $SERVICES
pull_third_party_images
check_image
create_recovery_key
[ -z "$database" ] || keep_newer_servers
deployed=$(release "$DEPLOYED") schema="" unfinished="" upgraded=""
[ -z "$database" ] || read_schema
[ -z "$schema" ] || unfinished=$(unfinished_upgrade)
if [ -n "$unfinished" ]; then
    note "An earlier upgrade did not finish, so it is undone first."
    (ignore_interruptions && undo_upgrade) || fail "$NOT_UNDONE"
    read_schema
fi
standby=${schema:+$(standby_state)}
[ -n "$standby${RESTORED:-}" ] || offer_bucket_and_heartbeat
# restore.sh sets RESTORED: that data is migrated, and in the bucket already
if [ -n "$schema" ] && [ -z "${RESTORED:-}" ]; then
    [ "$deployed" = "$(release)" ] && [ "$schema" = "$(revision_of)" ] || upgraded=true
fi
[ -z "$upgraded" ] || upgrade

write_settings
step "Starting the services"
prepare_rabbitmq
save ROLLBACK_TAG ""
save ROLLBACK_WAHA_IMAGE ""
# From here on the new release may have answered customers, so only the operator can undo it.
NOT_STARTED="A service did not start. $WHY $AGAIN${upgraded:+ Or run 'make rollback'.}"
# One `up` for all: after `up --no-deps`, some versions of Compose replace the services again.
start_services || fail "$NOT_STARTED"
trap 'exit 1' HUP INT PIPE TERM
# shellcheck disable=SC2086
wait_for $SERVICES waha || fail "$NOT_STARTED"
[ -n "$upgraded" ] || answers_chat ||
    fail "The services run, but did not answer. 'docker compose logs' says why. $AGAIN"
record_release "$(running_release)"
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
