"""`make deploy`, with stand-ins for Docker and the server's tools."""

import fcntl
import os

import pytest

from ai_platform.backup.archive import write_archive
from tests.support.servers.compose import read_env_file
from tests.support.servers.deploy_server import BACKUP, DOMAIN, LIVE, START, UPGRADE


def test_a_first_run_starts_everything_and_ends_with_the_link(server):
    files = [server.path / "infra/docker" / name for name in ("serve", "postgres/init.sql")]
    for path in files:  # as in a private clone
        path.chmod(path.stat().st_mode & 0o700)
    assert server.deploy("Toko.Example.com", AAAA="2001:db8::5"), server.said
    settings = read_env_file(server.env_file)
    assert settings["PUBLIC_DOMAIN"] == DOMAIN
    assert settings["COMPOSE_PROFILES"] == "https"
    assert "WAHA_ARM" not in settings
    assert server.env_file.stat().st_mode & 0o777 == 0o600
    assert (server.path / "backups").stat().st_mode & 0o777 == 0o700
    assert server.called("build gateway", START, "python -c", "setup-link --first --qr")
    assert server.said.endswith("the link\n")
    assert f"Recovery key: {settings['RECOVERY_KEY']}" in server.said
    assert "there is no bucket yet" in server.said
    assert "Note" not in server.said
    assert [path.stat().st_mode & 0o007 for path in files] == [0o5, 0o4]


def test_a_bad_domain_is_explained(server):
    for domain, reason in (
        ("", "is missing"),
        ("https://toko.example.com", "https://"),
        ("example.com/toko", "path"),
        ("toko example.com", "spaces"),
        ("toko.example.com\nx.example", "only letters"),
        ("203.0.113.5", "IP address"),
        ("2001:db8::5", "IP address"),
        ("toko.example.com:8443", "port"),
        ("localhost", "complete"),
        ("toko..example.com", "complete"),
        ("-toko.example.com", "complete"),
        ("tokó.example.com", "only letters"),
        ("a.example;touch x", "only letters"),
        ("a.example'`touch x`\"", "only letters"),
        ("toko$(shell mkdir x).example.com", "only letters"),
    ):
        assert not server.deploy(domain), domain
        assert reason in server.said.partition("For example")[0], domain
        assert server.is_untouched(), domain


def test_all_problems_are_reported_at_once(server):
    state = {"COMPOSE": "v2.9.0", "ENGINE": "20.10.24", "MEMORY": "1000000000", "ARCH": "armv7l"}
    assert not server.deploy(**state, FREE_KB="6000000", BUSY_PORT="443", A="")
    expected = ("2.24", "23 or newer", "armv7l", "1000 MB", "10 GB", "443 is used by nginx")
    assert all(part in server.said for part in (*expected, "no A record", "203.0.113.5"))
    assert server.said.count("PROBLEM") == 7
    assert server.is_untouched()


def test_one_problem_stops_it(server):
    for state, advice in (
        ({"FAILS": "docker info"}, "systemctl start docker"),
        ({"FAILS": "compose version"}, "docker-compose-plugin"),
        ({"FAILS": "buildx version"}, "docker-buildx-plugin"),
        ({"BUILDX": "0.13.1+ds1"}, "needs 0.17 or newer"),
        ({"BUSY_PORT": "8000"}, "HTTP_PORT"),
        ({"A": "198.51.100.7"}, "points to 198.51.100.7, but this server is 203.0.113.5"),
        ({"A": "203.0.113.5 203.0.113.50"}, "points to 203.0.113.50,"),
        ({"AAAA": "2001:db8::99"}, "AAAA record 2001:db8::99"),
        ({"OWN": "10.0.0.4", "AAAA": "2001:db8::99"}, "AAAA record"),
        ({"SWAP_KB": "0"}, "mkswap"),
        ({"CPU_FLAGS": "sse2 pni"}, "lacks SSE 4.2"),
        (LIVE, "put your copy of .env back"),
    ):
        assert not server.deploy(**state), state
        assert (advice in server.said, server.said.count("PROBLEM")) == (True, 1), server.said
        assert server.is_untouched(), state


def test_what_cannot_be_known_does_not_stop_it(server):
    for state, remark in (
        ({"OWN": "10.0.0.4 100.64.1.1"}, "NAT"),
        ({"A": "198.51.100.7", "AAAA": "2001:db8::99", "HEADERS": "CF-RAY: 1"}, "CDN"),
        ({"BUILDX": "0.13.1+ds1", "COMPOSE": "2.26.1-4"}, ""),
        ({"SWAP_KB": "0", "MEMORY": "3900000000"}, ""),
        ({"A": "127.0.1.1"}, "/etc/hosts"),
        ({"A": "", "MEMORY": "1", "FREE_KB": "1", "SKIP": "dns,memory,disk"}, ""),
    ):
        server.deploy(**state, FAILS="compose build")  # the first step after the checks
        assert (remark in server.said, "The build failed" in server.said) == (True, True), state


def test_only_docker_is_required(server):
    for name in ("free", "lscpu", "ss", "ip", "getent", "curl", "flock"):
        (server.bin / name).unlink()
    assert server.deploy(), server.said
    assert "DNS was not checked" in server.said
    (server.bin / "docker").unlink()
    assert not server.deploy()
    assert "Docker is not installed" in server.said


def test_only_a_new_installation_gets_retention_periods(live):
    periods = {"RETENTION_RAW_EVENTS_DAYS": "30", "RETENTION_JOURNALS_DAYS": "90"}
    assert periods.items() <= live.settings().items()

    live.env_file.write_text(live.env_file.read_text().replace("\nRETENTION", "\n#RETENTION"))
    assert live.deploy(None, **UPGRADE), live.said
    assert not periods.keys() & live.settings().keys()


def test_a_first_run_keeps_the_chosen_retention_periods(server):
    assert server.make(".env")
    chosen = "RETENTION_RAW_EVENTS_DAYS=7\nRETENTION_JOURNALS_DAYS=\n"
    server.env_file.write_text(server.env_file.read_text() + chosen)

    assert server.deploy(), server.said
    assert server.settings()["RETENTION_RAW_EVENTS_DAYS"] == "7"
    assert not server.settings()["RETENTION_JOURNALS_DAYS"]


def test_arm64_behind_a_router_that_does_not_loop_back(server):
    assert server.deploy(ARCH="aarch64", CPU_FLAGS="fp asimd", FAILS="curl -fs")
    assert read_env_file(server.env_file)["WAHA_ARM"] == "true"
    assert "cannot reach itself" in server.said


def test_an_upgrade_backs_up_here_and_to_the_bucket_and_then_migrates(live, tmp_path):
    written = tmp_path / "backup.zip"
    with written.open("wb") as file, write_archive(file) as archive:
        archive.write("media/picture", bytes(range(256)))
    live.env_file.write_text(f"{live.env_file.read_text()}BACKUP_S3_BUCKET=toko\n")
    before = live.env_file.read_bytes()
    assert live.deploy(None, **UPGRADE, BACKUP_FILE=str(written)), live.said
    assert live.called("build", "--to-bucket", "stop", "-T backup", "-T migrate", START, "doctor")
    assert (live.release(), live.env_file.read_bytes()) == ("two", before)
    [name] = live.backups()
    assert name.startswith("before-upgrade-0105-20")
    assert (live.path / "backups" / name).stat().st_mode & 0o777 == 0o600
    assert (live.path / "backups" / name).read_bytes() == written.read_bytes()
    assert "WARNING" not in live.said


def test_a_bucket_that_fails_stops_the_upgrade_unless_it_is_skipped(live):
    live.env_file.write_text(f"{live.env_file.read_text()}BACKUP_S3_BUCKET=toko\n")
    assert not live.deploy(**UPGRADE, FAILS="--to-bucket")
    assert ("SKIP=bucket" in live.said, live.release()) == (True, "one")
    assert live.deploy(**UPGRADE, FAILS="--to-bucket", SKIP="bucket"), live.said
    assert "no backup reaches the bucket" in live.said


def test_a_run_without_a_change_takes_no_backup_and_keeps_the_scale(live):
    before = live.env_file.read_bytes()
    assert live.deploy(**LIVE, WORKERS="1 2 3"), live.said
    [start] = [call for call in live.calls if call.startswith(START)]
    assert "--scale llm-worker=3" in start
    assert "--no-deps" not in start
    assert (live.backups(), live.env_file.read_bytes()) == ([], before)


def test_a_slow_server_without_swap_is_upgraded(live):
    assert live.deploy(**UPGRADE, SWAP_KB="0", SLOW_POLLS="15"), live.said
    assert (live.release(), "mkswap" in live.said) == ("two", True)


def test_a_server_on_standby_is_upgraded_without_the_bucket(live):
    live.env_file.write_text(f"{live.env_file.read_text()}BACKUP_S3_BUCKET=toko\n")
    assert live.deploy(**UPGRADE, STANDBY="replaced"), live.said
    assert "make go-live" in live.said
    assert (live.called("-T backup"), live.called("--to-bucket")) == (True, False)


def test_old_images_are_removed_except_the_previous_release(live):
    assert live.deploy(**UPGRADE)
    assert not live.called("image rm sha256")
    assert live.deploy(**LIVE, RELEASE="three")
    removed = {
        call.split("-")[-1].split()[0] for call in live.calls if call.startswith("image rm sha256")
    }
    assert removed == {"one"}
    assert live.called("image prune --force --filter label=com.docker.compose.project=ai-platform")


@pytest.mark.parametrize(
    "fault",
    [
        {"FAILS": "psql"},
        {"NEEDED_GB": "31"},
        {"BACKUP_TEXT": f"Container created\n{BACKUP}"},
        {"SIGNAL": "INT", "SIGNAL_AT": "-T backup END"},
    ],
)
def test_nothing_is_upgraded_without_a_backup_and_room(live, fault):
    earlier = live.path / "backups/before-upgrade-0105.zip"
    earlier.write_text("earlier")
    assert not live.deploy("baru.example.com", **UPGRADE, **fault)
    assert not live.called("-T migrate")
    assert (live.release(), live.is_open()) == ("one", True)
    assert (live.backups(), earlier.read_text()) == ([earlier.name], "earlier")
    assert live.settings()["PUBLIC_DOMAIN"] == DOMAIN


def test_a_changed_address_is_the_last_thing_said(live):
    assert not live.deploy("baru.example.com", **LIVE, FAILS="compose up --detach --no-build")
    *_, last = (line for line in live.said.splitlines() if not line.startswith("make"))
    assert f"changed from {DOMAIN}" in last


@pytest.mark.parametrize("step", ["compose build", "settings_or_exit"])
def test_no_service_is_replaced_after_a_failed_step(live, step):
    assert not live.deploy(**UPGRADE, FAILS=step)
    assert "make deploy' again" in live.said
    assert not live.called("stop")


def test_backups_are_deleted_only_after_a_good_upgrade(live):
    for schema in ("0101", "0102", "0103"):
        (live.path / f"backups/before-upgrade-{schema}-20260101T000000Z.zip").touch()
        os.utime(live.path / "backups" / live.backups()[-1], (int(schema),) * 2)
    assert not live.deploy(**UPGRADE | {"SCHEMA": "0104"}, FAILS="-T migrate")
    assert len(live.backups()) == 4
    assert live.deploy(**UPGRADE)
    assert [name.split("-")[2] for name in live.backups()] == ["0103", "0104", "0105"]


def test_a_first_run_that_died_is_run_again(server):
    assert not server.deploy(FAILS="compose up")
    keys = server.env_file.read_bytes()
    assert server.deploy(None, VOLUMES=LIVE["VOLUMES"]), server.said
    assert server.env_file.read_bytes() == keys
    assert server.backups() == []


def test_a_database_without_containers_is_backed_up_too(server):
    assert server.make(".env")
    assert server.deploy(VOLUMES=LIVE["VOLUMES"], SCHEMA="0105"), server.said
    assert server.called("build", "--wait postgres", "-T backup", "-T migrate", START)


def test_an_existing_env_file_keeps_its_settings(live):
    own = 'COMPOSE_PROFILES="monitoring"\r\nIMAGE_PREFIX=me/ # ours\nPUBLIC_DOMAIN=lama.example'
    before = read_env_file(live.env_file)
    live.env_file.write_text(live.env_file.read_text() + own)
    assert live.deploy(**LIVE), live.said
    assert "changed from lama.example" in live.said
    assert live.called("pull gateway")
    assert read_env_file(live.env_file) == before | {
        "COMPOSE_PROFILES": "monitoring,https",
        "IMAGE_PREFIX": "me/ # ours",
    }


@pytest.mark.parametrize(
    ("line", "advice"),
    [("MASTER_KEY=", "no MASTER_KEY"), ("PUBLIC_BASE_URL=http://x.example", "Remove that line")],
)
def test_settings_that_cannot_work_are_refused(live, line, advice):
    live.env_file.write_text(f"{live.env_file.read_text()}{line}\n")
    assert not live.deploy(**LIVE)
    assert advice in live.said
    assert not live.calls


def test_without_https_it_gives_advice_and_no_link(server):
    assert not server.deploy(FAILS="python -c")
    assert "does not answer: it failed\nOpen ports 80 and 443" in server.said
    assert server.called("logs --tail 15 caddy")
    assert not server.called("setup-link")


def test_two_runs_do_not_overlap(server):
    with (server.path / "Makefile").open() as held:
        fcntl.flock(held, fcntl.LOCK_EX)
        assert not server.deploy()
    assert "Another 'make deploy'" in server.said
