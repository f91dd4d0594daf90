# shellcheck shell=sh disable=SC2154,SC2086
# An upgrade of stored data, and its undoing. From before the backup until the new release has
# passed its checks, the database is closed to the services of any release. So nothing is stored or
# sent in that time, and restoring the backup loses nothing.

FAILURE_LOG=backups/failed-upgrade.log
# the name of the database's copy, and of RabbitMQ's virtual host, in docker-compose.yml
TRIAL=ai_platform_trial

# The daily backup stops last, because it then uploads the latest changes.
stop_services() { docker compose stop $SERVICES && docker compose stop daily-backup; }

# The container of a migration or a restore outlives an interrupted `docker compose run`.
stop_commands() {
    for service in migrate backup; do
        docker ps --quiet --filter label=com.docker.compose.oneoff=True \
            --filter "label=com.docker.compose.project=$project" \
            --filter "label=com.docker.compose.service=$service"
    done | xargs -r docker rm --force --volumes >/dev/null
}

# Let what follows finish, also after Ctrl-C or without the terminal.
ignore_interruptions() {
    trap '' HUP INT PIPE TERM
    echo 2>/dev/null || exec >>backups/lost-terminal.log 2>&1
}

# A backup ends with 92 bytes that give the SHA-256 of the rest.
is_intact() {
    checksum=$(head -c -92 "$1" | sha256sum)
    tail -c 92 "$1" | grep -aqx "ai-platform backup sha256 ${checksum%% *}"
}

backup_name() { echo "backups/before-$1-$schema-$(date -u +%Y%m%dT%H%M%SZ).zip"; }

# back_up FILE. The newest image takes it: any version can back up an older schema.
back_up() {
    step "Backing up to $1"
    (umask 077 && run_in backup >"$1.part") && is_intact "$1.part" &&
        sync "$1.part" && mv "$1.part" "$1"
}

# go_back FILE [OPTION]
go_back() { run_in backup ai-platform go-back - ${2:-} <"$1"; }

empty_cache() { docker compose exec -T redis redis-cli flushall >/dev/null; }

# close_database BACKUP. Its comment names the backup, for a run after a power cut.
close_database() {
    sql "REVOKE CONNECT ON DATABASE ai_platform FROM PUBLIC, platform_app;
        COMMENT ON DATABASE ai_platform IS '$1'" >/dev/null
}

open_database() {
    sql "GRANT CONNECT ON DATABASE ai_platform TO PUBLIC;
        COMMENT ON DATABASE ai_platform IS NULL" >/dev/null
}

# Print the backup of an upgrade that has closed the database, if there is one.
unfinished_upgrade() {
    sql "SELECT description FROM pg_shdescription JOIN pg_database d ON d.oid = objoid
        WHERE datname = 'ai_platform' AND description LIKE 'backups/before-upgrade-%'
        AND NOT has_database_privilege('platform_app', d.oid, 'CONNECT')"
}

rabbitmqctl() { docker compose exec -T rabbitmq rabbitmqctl --quiet "$@"; }

# Run the new services on a copy of the migrated database, where they do the shops' waiting work
# too. With UPGRADE_TRIAL, docker-compose.yml gives them no route out, and nothing reaches them.
run_trial() (
    step "Trying the new release on a copy of the data, cut off from the network"
    export UPGRADE_TRIAL=1 ROLLBACK_TAG=""
    sql "DROP DATABASE IF EXISTS $TRIAL (FORCE)" >/dev/null 2>&1 &&
        sql "CREATE DATABASE $TRIAL TEMPLATE ai_platform OWNER platform_owner STRATEGY FILE_COPY" >/dev/null &&
        sql "DELETE FROM installation" $TRIAL >/dev/null && # so that it is not on standby
        rabbitmqctl add_vhost $TRIAL && rabbitmqctl set_permissions -p $TRIAL platform '.*' '.*' '.*' &&
        start_services --no-deps $SERVICES && wait_for $SERVICES && answers_chat
)

end_trial() {
    docker compose stop $SERVICES || return 1
    sql "DROP DATABASE IF EXISTS $TRIAL (FORCE)" >/dev/null 2>&1 || note "The database $TRIAL is left."
    rabbitmqctl delete_vhost $TRIAL >/dev/null 2>&1 || true
    empty_cache || true # it says that every provider is unreachable
}

# Return to the data and the release from before an upgrade that failed or was interrupted.
undo_upgrade() {
    step "Returning to the previous release"
    rm -f backups/*.zip.part # first, in case it has filled the disk
    stop_commands && stop_services && (start_database) && end_trial &&
        saved=$(unfinished_upgrade) && schema=$(stored_schema) || return 1
    case $saved in
    "" | "backups/before-upgrade-$schema-"*) ;;
    *) step "Restoring $saved" && go_back "$saved" --never-ran && schema=$(stored_schema) || return 1 ;;
    esac
    open_database || return 1
    if [ -z "$(release "$DEPLOYED")" ] || ! fits_schema "$DEPLOYED"; then
        fail "The data is as it was, but this server has no earlier release that runs on it." \
            "Correct the new one, and run 'make deploy' again."
    fi
    start_deployed_release
}

NOT_UNDONE="The previous release is not running yet, but no data is lost. Solve the error above.
Then run 'make rollback' to start it, or 'make deploy' to try the upgrade again."

# The EXIT trap of an upgrade that has not passed its checks.
abandon_upgrade() {
    ignore_interruptions
    (umask 077 && docker compose logs --no-color --tail 200 $SERVICES waha >$FAILURE_LOG 2>&1) || true
    undo_upgrade || fail "$NOT_UNDONE"
    fail "The upgrade failed. The previous release is running again, ${lost:-and nothing was lost}." \
        "The services' log is in $FAILURE_LOG. Run 'make deploy' again once it is corrected."
}

# The running release uploads it, while the shop is open: the new one must not send anything yet.
upload_backup() {
    [ -n "$(setting BACKUP_S3_BUCKET)" ] && [ -z "$standby" ] && ! is_skipped bucket || return 0
    step "Backing up to the bucket"
    ROLLBACK_TAG=${deployed:+$DEPLOYED} docker compose run --rm --no-deps -T daily-backup \
        ai-platform backup --to-bucket ||
        fail "The backup did not reach the bucket, so nothing was upgraded. Solve the error" \
            "above, or add SKIP=bucket to the command."
}

# Migrate, and check the new release. It returns with the services stopped, and interruptions
# ignored until they are started.
upgrade() {
    # for the copy, and for the tables that the migration rewrites
    needed=$(query "SELECT ceil(2 * pg_database_size('ai_platform') / 1e9)")
    is_skipped disk || check_disk "$docker_root" "$needed"
    stop_on_problems
    upload_backup

    trap abandon_upgrade EXIT
    step "Stopping the services"
    stop_services
    file=$(backup_name upgrade)
    close_database "$file"
    back_up "$file" || fail "The backup failed, so nothing was upgraded."
    prepare_rabbitmq
    docker compose up --detach --wait postgres redis rabbitmq || fail "A database server did not start."
    step "Migrating the database"
    run_in migrate || fail "The migration failed."
    run_trial || fail "The new release did not pass its checks."
    end_trial
    # Last, because going back with WAHA loses the messages that the new one has received.
    ignore_interruptions
    replace_waha || {
        lost="but WhatsApp messages that arrived while the new WAHA ran may be only on the phones"
        fail "WAHA was not upgraded."
    }
    open_database
    trap - EXIT
    record_release "$(release)"
}
