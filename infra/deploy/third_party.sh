# shellcheck shell=sh disable=SC2154
# The third-party services. WAHA goes back with a release; the database servers never do.

# Pull the exact versions that are not here yet, before any service is replaced.
pull_third_party_images() {
    names=$(ROLLBACK_TAG="" configured_image) || fail "Solve the error above. $AGAIN"
    for name in $names; do
        [ -n "$(image_id "$name")" ] || docker pull "$name" ||
            fail "$name could not be pulled. No service was replaced. $AGAIN"
    done
}

# versions SERVICE IMAGE: print the version of each program in the image that stores data.
# shellcheck disable=SC2016
versions() {
    case $1 in
    postgres) ask='postgres -V; grep ^default_v "$(pg_config --sharedir)/extension/vector.control"' ;;
    redis) ask='redis-server --version' ;;
    rabbitmq) ask='echo "${RABBITMQ_VERSION:-$(rabbitmqctl version)}"' ;;
    esac
    docker run --rm --network none --entrypoint sh "$2" -ec "$ask" |
        sed -En 's/^[^0-9]*([0-9]+(\.[0-9]+)+).*/\1/p'
}

# is_downgrade FROM TO: compare two lists of versions. One that could not be read counts as one.
is_downgrade() {
    [ -n "$1" ] || return 0
    from=$1
    # shellcheck disable=SC2086
    set -- $2
    for version in $from; do
        [ $# -gt 0 ] && ! is_older "$1" "$version" || return 0
        shift
    done
    return 1
}

# keep_if_newer SERVICE VARIABLE FLOATING: name the server's present image in .env while the
# configured one would be a downgrade. FLOATING is the tag that releases before 0.5.0 used.
keep_if_newer() {
    present=$(inspect "$1" '{{.Config.Image}}')
    present=${present:-$(setting "$2")}
    [ -n "$present" ] || [ -z "$(image_id "$3")" ] || present=$3
    wanted=$(configured_image "$1")
    if [ "${present:-$wanted}" != "$wanted" ] &&
        is_downgrade "$(versions "$1" "$present")" "$(versions "$1" "$wanted")"; then
        [ -n "$(setting "$2")" ] || note "$present stays, because $wanted may be a downgrade."
        save "$2" "$present"
    else
        save "$2" ""
    fi
}

keep_newer_servers() {
    keep_if_newer postgres POSTGRES_IMAGE pgvector/pgvector:pg18-trixie
    keep_if_newer redis REDIS_IMAGE redis:8
    keep_if_newer rabbitmq RABBITMQ_IMAGE rabbitmq:4
}

# RabbitMQ refuses the data of a version more than one series older, or with a feature flag off.
# Its volume holds only wake-up messages for tasks in PostgreSQL, so a new series starts empty.
prepare_rabbitmq() {
    present=$(inspect rabbitmq '{{.Config.Image}}')
    wanted=$(docker compose config --images rabbitmq)
    [ "${present:-$wanted}" != "$wanted" ] || return 0
    from=$(versions rabbitmq "$present")
    to=$(versions rabbitmq "$wanted")
    [ "${from%.*}" != "${to%.*}" ] || return 0
    docker compose rm --stop --force rabbitmq || true
    docker volume rm "${project}_rabbitmq" || note "RabbitMQ keeps the data of version $from."
}

# A newer WAHA may convert the sessions. So they are saved for each image that is replaced.
sessions_file() { echo "backups/waha-sessions-${1#sha256:}.tar"; }

# WAHA's volume belongs to root.
in_sessions() { run_in --user root --workdir /waha --entrypoint sh backup -ec "$1"; }

# save_sessions ID: stop WAHA, and save the sessions as that image left them.
save_sessions() {
    sessions=$(sessions_file "$1")
    docker compose stop waha &&
        (umask 077 && in_sessions 'tar -c .' >"$sessions.part") &&
        sync "$sessions.part" && mv "$sessions.part" "$sessions" && return
    rm -f "$sessions.part"
    docker compose start waha
    return 1
}

# Start the configured WAHA if it is another version, after saving the sessions.
replace_waha() {
    present=$(running_waha)
    present=${present:-$(waha_of "$DEPLOYED")}
    [ -n "$present" ] && [ "$present" != "$(waha_of)" ] || return 0
    step "Saving the WhatsApp sessions for a rollback, and replacing WAHA"
    save_sessions "$present" &&
        ROLLBACK_WAHA_IMAGE="" docker compose up --detach --no-deps waha && wait_for waha
}

# Delete the saved sessions that no rollback can use.
prune_sessions() {
    earlier_waha=$(waha_of "$PREVIOUS")
    [ "$earlier_waha" != "$(waha_of "$DEPLOYED")" ] || earlier_waha=none
    for file in backups/waha-sessions-*; do
        [ "$file" = "$(sessions_file "$earlier_waha")" ] || rm -f "$file"
    done
}

# Run the deployed release's WAHA. If that is the same version, the sessions stay as they are.
roll_back_waha() {
    wanted=$(waha_of "$DEPLOYED")
    [ -n "$wanted" ] || return 0
    present=$(running_waha)
    present=${present:-$(waha_of)}
    if [ "$present" = "$wanted" ]; then
        save ROLLBACK_WAHA_IMAGE "$(image waha "$DEPLOYED")"
        return
    fi
    step "Returning to the earlier WAHA, with its sessions from before the upgrade"
    save_sessions "$present" || return 1
    saved=$(sessions_file "$wanted")
    if [ -e "$saved" ]; then
        in_sessions 'find . -mindepth 1 -delete; tar -x --no-same-owner' <"$saved" || return 1
    else
        note "They were not saved. If a number stays disconnected, link its phone again."
    fi
    save ROLLBACK_WAHA_IMAGE "$(image waha "$DEPLOYED")"
    docker compose up --detach --no-deps waha && rm -f "$saved"
}
