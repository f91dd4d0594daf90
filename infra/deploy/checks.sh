# shellcheck shell=sh
# The checks of deploy.sh and restore.sh. They only read, and count what fails in $problems.
# shellcheck disable=SC2154

problems=0
problem() {
    problems=$((problems + 1))
    echo "PROBLEM: $*" >&2
}
# A shop that runs must still be able to get a correction.
problem_if_new() { if [ -n "$database" ]; then note "$@"; else problem "$@"; fi; }
stop_on_problems() {
    [ $problems -eq 0 ] || fail "Nothing was changed. Solve each problem and run the command again."
}
is_running() { matches "$running" "^$1\$"; }

# Set $domain, or end the run: the other checks need one.
read_domain() {
    domain=$(printf %s "$1" | LC_ALL=C tr '[:upper:]' '[:lower:]')
    case $domain in
    "") wrong="is missing" ;;
    *://*) wrong="must not start with http:// or https://" ;;
    */*) wrong="must not have a path: the platform needs a host name of its own" ;;
    *:*) wrong="must be a name, not an IP address, and have no port" ;;
    *[!a-z0-9.-]*) wrong="may contain only letters, digits, dots and hyphens, and no spaces" ;;
    *[!0-9.]*)
        label='[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?'
        matches "$domain" "^($label\\.)+$label\$" && return
        wrong="is not a complete domain name"
        ;;
    *) wrong="must be a name, not an IP address: the certificate is issued for a name" ;;
    esac
    fail "DOMAIN $wrong. For example: make deploy DOMAIN=toko.example.com"
}

# Sets $arch, $running (our services) and $database (our volume, if it exists).
check_docker() {
    arch="" running="" database="" docker_root=.
    install="See https://docs.docker.com/engine/install/"
    has docker || { problem "Docker is not installed. $install" && return; }
    if ! compose=$(docker compose version --short 2>/dev/null); then
        problem "Docker Compose is missing: install docker-compose-plugin. $install"
    elif matches "$compose" '^v?[0-9]' && is_older "$compose" 2.24; then
        problem "Docker Compose is $compose: update it to 2.24 or newer. $install"
    fi
    [ -n "$image_prefix" ] || check_buildx
    format='{{.ServerVersion}} {{.Architecture}} {{.MemTotal}} {{.DockerRootDir}}'
    if ! info=$(docker info --format "$format" 2>/dev/null) || ! matches "$info" '^[^ ]'; then
        problem "Docker does not answer. Start it (systemctl start docker), or run this with sudo."
        return
    fi
    read -r engine arch memory docker_root <<END
$info
END
    ! is_older "$engine" 23.0 || problem "Docker is $engine: update it to 23 or newer. $install"
    matches "$arch" '^(x86_64|aarch64)$' ||
        problem "There are no images for this processor ($arch). Use an amd64 or arm64 server."
    running=$(docker ps --filter "label=com.docker.compose.project=$project" \
        --format '{{.Label "com.docker.compose.service"}}')
    volumes=$(docker volume ls --quiet)
    database=$(echo "$volumes" | grep -Fx "${project}_postgres" || true)
    [ "$arch" != x86_64 ] || is_skipped cpu || check_processor
    is_skipped memory || check_memory "$((memory / 1000000))"
}

# NumPy is built for x86-64-v2, which a generic virtual processor lacks.
check_processor() {
    flags=$(LC_ALL=C lscpu 2>/dev/null | grep '^ *Flags:') ||
        { note "The processor was not checked, because lscpu does not list its flags." && return; }
    ! matches "$flags" ' sse4_2( |$)' || return 0
    problem_if_new "The processor lacks SSE 4.2. Ask your provider to set its type to 'host'," \
        "or choose another server."
}

# check_memory MEGABYTES. A server that is sold with 2 GB reports a little less.
check_memory() {
    if [ "$1" -lt 1750 ]; then
        problem "The server has $1 MB of memory. Choose one with 2 GB or more."
        return
    fi
    has free || { note "The swap was not checked, because free is not installed." && return; }
    swap=$(LC_ALL=C free -k | awk '$1 == "Swap:" { print int($2 / 1000) }')
    [ $(($1 + ${swap:-0})) -lt 2700 ] || return 0
    advice="With $1 MB of memory, WAHA and an upgrade need 1 GB of swap. As root, run:
    fallocate -l 2G /swapfile && chmod 600 /swapfile && mkswap /swapfile && swapon /swapfile
    echo '/swapfile none swap sw 0 0' >>/etc/fstab"
    problem_if_new "$advice"
}

# The Dockerfile needs BuildKit, and recent versions of Compose refuse a Buildx before 0.17.
check_buildx() {
    if ! buildx=$(docker buildx version 2>/dev/null); then
        problem "Docker Buildx is missing: install docker-buildx-plugin. $install"
        return
    fi
    buildx=$(echo "$buildx" | awk '{ print $2 }')
    if matches "$buildx" '^v?[0-9]' && is_older "$buildx" 0.17 && ! is_older "$compose" 2.40.2; then
        problem "Docker Buildx is $buildx: Compose $compose needs 0.17 or newer. $install"
    fi
}

check_settings() {
    if [ ! -e .env ]; then
        [ -z "$database" ] || problem "The database exists (volume $database), but .env is gone." \
            "New keys could not open it: put your copy of .env back into $PWD."
        return
    fi
    for name in DATABASE_OWNER_PASSWORD DATABASE_PASSWORD RABBITMQ_PASSWORD WAHA_API_KEY \
        MASTER_KEY API_KEY_PEPPER; do
        [ -n "$(setting $name)" ] || problem ".env has no $name. Put it back from your copy." \
            "If nothing was ever started here, move .env away to get a new one."
    done
}

check_address() {
    url=$(setting PUBLIC_BASE_URL)
    [ -z "$url" ] || [ "${url%/}" = "https://$domain" ] ||
        problem "PUBLIC_BASE_URL in .env is $url, not https://$domain. Remove that line."
}

# check_disk FOLDER GIGABYTES
check_disk() {
    free=$(df -Pk "$1" 2>/dev/null | awk 'NR == 2 { print int($4 / 1000000) }')
    if [ -z "$free" ]; then
        note "The free space in $1 cannot be read. It needs $2 GB."
    elif [ "$free" -lt "$2" ]; then
        problem "$1 has $free GB free and needs $2 GB. Enlarge the disk, or delete files:" \
            "'docker image prune' and 'docker builder prune' remove those of earlier builds."
    fi
}

check_space() {
    is_skipped disk && return
    check_disk "$docker_root" "$([ -z "$database" ] && echo 10 || echo 5)"
    check_disk "$PWD" 2
}

# check_port PORT OUR_SERVICE ADVICE
check_port() {
    is_running "$2" && return
    has ss || { note "Port $1 was not checked, because ss is not installed." && return; }
    listener=$(ss -Hltnp "sport = :$1") || note "Port $1 could not be checked."
    program=$(echo "$listener" | sed -n '1s/.*(("\([^"]*\)".*/\1/p')
    [ -z "$listener" ] || problem "Port $1 is used by ${program:-another program}. $3"
}

check_dns() {
    has getent || { note "The DNS was not checked, because getent is not installed." && return; }
    private='^(10|127|169\.254|192\.168|172\.(1[6-9]|2[0-9]|3[01]))\.'
    private="$private|^100\\.(6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7])\\." # a provider's NAT
    own=$(ip -o address show scope global 2>/dev/null | awk '{ sub("/.*", "", $4); print $4 }')
    public=$(echo "$own" | grep -Ev "$private|:" | head -n 1)
    ipv4=$(getent ahostsv4 "$domain" | awk '{ print $1 }' | sort -u)
    # unlike ahostsv6, this finds an AAAA record on a server without IPv6 too
    ipv6=$(getent hosts "$domain" | awk '$1 ~ /:/ && $1 != "::1" { print $1 }')
    if [ -z "$ipv4" ]; then
        problem "$domain has no A record. Where you manage the domain, add one that points to" \
            "${public:-the public IPv4 address of this server}. It can take an hour to be seen."
    elif [ -z "$(others "$ipv4")" ]; then
        :
    elif matches "$ipv4" "$private"; then
        note "Here $domain is $(others "$ipv4"), a private address, perhaps from /etc/hosts." \
            "Make sure that its public A record points to this server."
    elif matches "$(curl -sI -m 10 "http://$domain/" 2>/dev/null)" '^(cf-ray|x-amz-cf-id):'; then
        note "$domain is behind a CDN, so its target cannot be checked. If HTTPS does not come" \
            "up, switch the CDN's proxy off (in Cloudflare: DNS only)."
        return
    elif [ -z "$public" ]; then
        note "This server does not know its public address (NAT). Make sure that" \
            "$(others "$ipv4") is it, and that ports 80 and 443 are forwarded here."
    else
        problem "$domain points to $(others "$ipv4"), but this server is $public. Change the A" \
            "record. If that address does forward here, add SKIP=dns to the command."
    fi
    [ -z "$(others "$ipv6")" ] || problem "$domain has the AAAA record $(others "$ipv6"), which" \
        "is not this server, so visitors with IPv6 would not arrive. Delete or correct it."
}

# Print those of the addresses that are not this server's, on one line.
others() { echo "$1" | grep -Fxv -e "${own:-none}" | paste -sd ' ' -; }

check_server() {
    check_docker
    check_settings
    check_address
    check_space
    for port in 80 443; do
        check_port $port caddy "Stop it, or see docs/operations/deploy.md to keep it."
    done
    port=$(setting HTTP_PORT)
    check_port "${port:-8000}" gateway "Stop it, or run 'make .env' and set HTTP_PORT in .env."
    is_skipped dns || check_dns
    stop_on_problems
}
