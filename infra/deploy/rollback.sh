#!/bin/sh
# `make rollback`: return to the previous release. See docs/operations/deploy.md#go-back.
# The database is replaced in one transaction, so a run that stopped is simply started again.
set -eu
cd "$(dirname "$0")/../.."
. infra/deploy/common.sh
. infra/deploy/releases.sh
. infra/deploy/third_party.sh
. infra/deploy/questions.sh
. infra/deploy/upgrade.sh

UNCHANGED="Nothing was changed."

# Say what going back drops, and ask, unless that was already agreed to.
confirm_loss() {
    loss=$(go_back "$file") || fail "$UNCHANGED Solve the error above."
    [ "$loss" != "${agreed:-}" ] || return 0
    echo "$loss"
    agreed=$loss
    [ -z "${DROP_NEWER_DATA:-}" ] || return 0
    has_terminal || fail "$UNCHANGED To drop all that, run: make rollback DROP_NEWER_DATA=1"
    answer=$(read_answer "To drop all that, type yes") || exit
    [ "$answer" = yes ] || fail "$UNCHANGED"
}

start_earlier_release() {
    step "Starting the earlier release"
    tag_release "$DEPLOYED" "$earlier"
    if [ "$way_back" = "$PREVIOUS" ]; then
        for service in $SERVICES waha; do
            name=$(image "$service" "$PREVIOUS")
            [ -z "$(image_id "$name")" ] || docker image rm "$name" >/dev/null
        done
    fi
    start_deployed_release || fail "It did not start: 'docker compose logs NAME' says why." \
        "'make deploy' returns to the newer release."
}

# Start the release that the data belongs to now, however the run has ended.
resume_service() {
    ignore_interruptions
    stop_commands
    rm -f backups/*.zip.part
    read_schema
    if [ "$schema" = "$revision" ]; then
        empty_cache || true
        start_earlier_release
        step "The earlier release is running, with the data of $file"
        echo "What was dropped is in $kept. Each owner reviews the restore, from Home."
    else
        # shellcheck disable=SC2046
        docker start $(for service in $SERVICES daily-backup; do containers "$service"; done) >/dev/null
        echo "The newer release is running again, with all data."
    fi
}

[ "${DROP_NEWER_DATA:-1}" = 1 ] || fail "Write DROP_NEWER_DATA=1, or leave it out."
[ -e .env ] || fail "Nothing is installed in this folder."
docker info >/dev/null || fail "Docker does not answer. Start it, or run this with sudo."
keep_newer_servers
read_schema
unfinished=$(unfinished_upgrade)
if [ -n "$unfinished" ]; then
    ignore_interruptions
    undo_upgrade || fail "$NOT_UNDONE"
    step "The unfinished upgrade is undone, and nothing was lost"
    exit
fi

adopt_running_release
# an interrupted rollback has left another release's containers than the deployed one's
running=$(running_release)
way_back=$PREVIOUS
[ -z "$running" ] || [ "$running" = "$(release "$DEPLOYED")" ] || way_back=$DEPLOYED
earlier=$(release "$way_back")
[ -n "$earlier" ] || fail "There is no earlier release on this server. $UNCHANGED"

revision=$(revision_of "$way_back")
if [ "$revision" = "$schema" ]; then
    start_earlier_release
    step "The earlier release is running, and this run dropped nothing. 'make deploy' upgrades again"
    exit
fi

for file in "backups/before-upgrade-$revision-"*.zip; do :; done # the newest
[ -e "$file" ] || fail "The earlier release needs a backup of schema $revision, and there is no" \
    "$file. $UNCHANGED See docs/operations/restore.md#restore-a-file."
step "The earlier release cannot run on today's data, so the way back is $file"
confirm_loss
kept=$(backup_name rollback)
trap resume_service EXIT
step "Stopping the services"
stop_services
confirm_loss # more may have arrived while the question was open
back_up "$kept" || fail "The backup failed, so nothing was dropped."
step "Restoring $file"
go_back "$file" --drop-newer-data || fail "The restore failed, so nothing was dropped."
