# shellcheck shell=sh disable=SC2154,SC2086
# A release is the images of the four services and of WAHA. Two tags keep those of this Compose
# project: $DEPLOYED is the last one that became healthy, and $PREVIOUS the one before it.

SERVICES="commerce-agent llm-worker messenger gateway"
DEPLOYED=$project-deployed
PREVIOUS=$project-previous
# the exit code of `ai-platform` for a command that it lacks
NO_SUCH_COMMAND=2

# image SERVICE [TAG]: print an image's name. Without a tag, that of the one that is built or pulled.
image() { echo "${image_prefix}ai-platform-$1:${2:-${image_tag:-latest}}"; }

# Print the id of an image, or nothing if it is not stored here.
image_id() { docker image inspect --format '{{.Id}}' "$1" 2>/dev/null | grep . || true; }

# configured_image [SERVICE]: print the images' names, without those that these scripts chose.
configured_image() {
    ROLLBACK_WAHA_IMAGE="" POSTGRES_IMAGE="" REDIS_IMAGE="" RABBITMQ_IMAGE="" \
        docker compose config --images "$@"
}

# waha_of [TAG]: print the id of a release's WAHA. Without a tag, of the one that is configured.
waha_of() { image_id "$(if [ -n "${1:-}" ]; then image waha "$1"; else configured_image waha; fi)"; }

# release [TAG]: print the ids of its images, or nothing if one of the four services' is missing.
release() {
    names=$(for service in $SERVICES; do image $service "${1:-}"; done)
    ids=$(docker image inspect --format '{{.Id}}' $names 2>/dev/null) || return 0
    echo "$ids"
    waha_of "${1:-}"
}

# containers SERVICE [FORMAT]
containers() {
    format='{{.ID}}'
    docker ps --all --format "${2:-$format}" --filter label=com.docker.compose.oneoff=False \
        --filter "label=com.docker.compose.project=$project" \
        --filter "label=com.docker.compose.service=$1"
}

# inspect SERVICE FORMAT: print a fact of the service's container, or nothing without one.
inspect() {
    id=$(containers "$1" | head -n 1)
    [ -z "$id" ] || docker inspect --format "$2" "$id"
}
running_waha() { inspect waha '{{.Image}}'; }

# Print the ids of the containers' images, or nothing if one of the four services has none.
running_release() {
    ids=""
    for service in $SERVICES; do
        id=$(containers $service | head -n 1)
        [ -n "$id" ] || return 0
        ids="$ids $id"
    done
    docker inspect --format '{{.Image}}' $ids
    running_waha
}

# tag_release TAG IDS
tag_release() {
    name=$1
    set -- $2
    for service in $SERVICES waha; do
        [ $# -gt 0 ] || return 0
        docker tag "$1" "$(image $service "$name")" || return 1
        shift
    done
}

# Print a line for each container of the services: its restarts, state and health.
states() {
    health='{{if .State.Health}}{{.State.Health.Status}}{{else}}healthy{{end}}'
    ids=$(for service; do containers "$service"; done)
    docker inspect --format "{{.RestartCount}} {{.State.Status}} $health" $ids
}
are_healthy() { [ -n "$1" ] && ! echo "$1" | grep -qv ' running healthy$'; }

# Wait until the services have been healthy for ten seconds. Give up at the third crash, or after
# ten minutes. Compose's own --wait gives up on a server that is only slow.
wait_for() {
    polls=0 good=0 first=""
    while [ $((polls += 1)) -le 120 ]; do
        now=$(states "$@") || return 1
        restarts=$(echo "$now" | awk '{ sum += $1 } END { print sum }')
        [ $((restarts - ${first:=$restarts})) -lt 3 ] || return 1
        if are_healthy "$now"; then good=$((good + 1)); else good=0; fi
        [ $good -lt 3 ] || return 0
        sleep 5
    done
    return 1
}

# `docker compose up` with as many containers of each service as there are.
start_services() {
    scale=""
    for service in $SERVICES; do
        count=$(containers $service '{{.Label "com.docker.compose.container-number"}}' |
            sort -u | grep -c .) || continue
        scale="$scale --scale $service=$count"
    done
    docker compose up --detach --no-build $scale "$@"
}

is_on_standby() { [ -z "${UPGRADE_TRIAL:-}" ] && [ -n "$(standby_state)" ]; }

# Play a simulated chat through the running services. On standby they answer nothing.
answers_chat() {
    if is_skipped chat || is_on_standby; then return 0; fi
    step "Playing a simulated chat"
    played=0
    run_in backup ai-platform self-test --url http://gateway:8000 || played=$?
    case $played in
    0) ;;
    "$NO_SUCH_COMMAND") note "This release is older than 0.5.0 and cannot play one." ;;
    *) is_on_standby ;; # it may have learned only now that it was replaced
    esac
}

# record_release IDS: tag that release as deployed, and the deployed one as the previous.
record_release() {
    actual=$1 recorded=$(release "$DEPLOYED")
    [ -n "$actual" ] && [ "$actual" != "$recorded" ] || return 0
    [ -z "$recorded" ] || tag_release "$PREVIOUS" "$recorded"
    tag_release "$DEPLOYED" "$actual" ||
        note "The running images are no longer stored, so there is no going back to them."
}

# Record what was started by hand, or by a run that was interrupted. A release that is not healthy
# does not replace one that was.
adopt_running_release() {
    [ -z "$(unfinished_upgrade 2>/dev/null)" ] || return 0
    # before 0.5.0, WAHA was no part of a release
    if [ -z "$(waha_of "$DEPLOYED")" ] && [ -n "$(running_waha)" ]; then
        docker tag "$(running_waha)" "$(image waha "$DEPLOYED")" || true
    fi
    actual=$(running_release) recorded=$(release "$DEPLOYED")
    if [ -n "$actual" ] && [ -n "$recorded" ] && [ "$actual" != "$recorded" ]; then
        are_healthy "$(states $SERVICES waha)" && answers_chat || return 0
    fi
    record_release "$actual"
}

get_images() {
    step "Preparing the images. The first time, this takes several minutes"
    action=$([ -z "$image_prefix" ] && echo build || echo pull)
    # One at a time, for a small server. An attestation would give each build a new id.
    for service; do
        ROLLBACK_TAG="" BUILDX_NO_DEFAULT_ATTESTATIONS=1 docker compose "$action" "$service" ||
            fail "The $action failed. Solve the error above. $AGAIN"
    done
}

# prune_images IDS: remove those, and this project's untagged builds, except the two releases.
prune_images() {
    kept="$(release "$DEPLOYED") $(release "$PREVIOUS")"
    # 0.3.0's `make deploy` left this tag
    [ "$project" != ai-platform ] || set -- "$1 ai-platform-gateway:before-upgrade"
    for id in $1; do
        # without --force, Docker keeps an image that is in use or has several names
        matches "$kept" "$id" || docker image rm "$id" >/dev/null 2>&1 || true
    done
    docker image prune --force --filter "label=com.docker.compose.project=$project" >/dev/null ||
        note "Old images were not removed."
}

# revision_of [TAG]: print the schema that a release needs.
revision_of() {
    docker run --rm --network none "$(image gateway "${1:-}")" python -c \
        'from shared.persistence.migrate import known_revisions; print(known_revisions()[-1])'
}

# fits_schema TAG. Up to 0209, a rollback left the earlier release running on the newer schema.
fits_schema() {
    needs=$(revision_of "$1")
    [ "$needs" = "$schema" ] || { is_older "$needs" "$schema" && is_older "$schema" 0210; }
}

# Run the deployed release. The settings make plain Compose commands keep it, and keep them from
# migrating. No database server is replaced.
start_deployed_release() {
    save ROLLBACK_TAG "$DEPLOYED"
    roll_back_waha || note "WAHA was not rolled back. Solve the error above, and run 'make rollback'."
    docker compose up --detach --no-recreate --wait postgres redis rabbitmq || return 1
    docker compose up --detach --no-recreate --no-deps waha caddy ||
        note "Not every other service started. See: docker compose ps --all"
    start_services --no-deps $SERVICES daily-backup && wait_for $SERVICES waha
}
