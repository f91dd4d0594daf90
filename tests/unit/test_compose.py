"""docker-compose.yml, `.env.example` and the settings name the same variables, and the file keeps
what docs/operations/deploy.md promises. Its form is checked by `make check`."""

import re
import subprocess
from typing import Any

import pytest

from ai_platform.embedded.data_dir import DataDir
from ai_platform.targets import browser_url
from shared.config.settings import HttpSettings, QueueSettings
from shared.persistence.roles import ROLES, SYSTEM_ROLES
from tests.support.servers.compose import OURS, ROOT, SETTINGS, TEXT, VARIABLE, environment, load

EXAMPLE = (ROOT / ".env.example").read_text()
TOLD = dict(re.findall(r"^#(\w+)=(.*)$", EXAMPLE, re.MULTILINE))
COMPOSE_ALONE = set(
    re.findall(r"^#(\w+)=", EXAMPLE.partition("docker-compose.yml alone")[2], re.MULTILINE)
)
DEMANDED = {name for name, kind, _ in VARIABLE.findall(TEXT) if kind == "?"}
SECRETS = {name: f"secret-of-{name.lower()}" for name in DEMANDED}


@pytest.fixture(scope="module")
def services() -> dict[str, Any]:
    return load(SECRETS)["services"]  # type: ignore[no-any-return]


def test_every_variable_of_the_file_is_a_setting_or_documented_as_its_own() -> None:
    used = set(re.findall(r"\$\{(\w+)", TEXT))
    assert used - SETTINGS == COMPOSE_ALONE
    assert not COMPOSE_ALONE & SETTINGS


def test_every_variable_that_a_service_is_given_is_a_setting(services: dict[str, Any]) -> None:
    for name in OURS:
        given = environment(services[name], {})
        assert {key for key, value in given.items() if value} <= SETTINGS
        assert services[name]["env_file"] == ".env"  # everything else that .env.example names


def test_the_configuration_reference_lists_every_variable() -> None:
    page = (ROOT / "docs/configuration.md").read_text()
    assert sorted(re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE)) == sorted(TOLD)


def test_a_default_of_the_file_is_the_settings_own() -> None:
    defaults = {name: text for name, kind, text in VARIABLE.findall(TEXT) if kind == "-"}
    del defaults["PUBLIC_DOMAIN"]  # without one, containers use their own names
    defaults["WAHA_IMAGE"] = load(SECRETS)["services"]["waha"]["image"]
    assert defaults == {name: TOLD[name] for name in defaults}


def test_nothing_is_started_without_its_secrets() -> None:
    for missing in DEMANDED:
        with pytest.raises(LookupError, match=missing):
            load({name: value for name, value in SECRETS.items() if name != missing})


def test_no_service_knows_the_owner_of_the_database(services: dict[str, Any]) -> None:
    owner = SECRETS["DATABASE_OWNER_PASSWORD"]
    for name in OURS:
        assert owner not in str(environment(services[name], SECRETS))
    assert owner in services["migrate"]["environment"]["DATABASE_MIGRATION_URL"]


def test_only_the_gateway_can_be_reached_from_outside(services: dict[str, Any]) -> None:
    published = {name: each.get("profiles") for name, each in services.items() if "ports" in each}
    assert published == {"gateway": None, "caddy": ["https"], "grafana": ["monitoring"]}
    assert services["grafana"]["ports"] == ["127.0.0.1:3001:3000"]
    [port] = services["gateway"]["ports"]
    assert port == {"host_ip": "127.0.0.1", "published": "8000", "target": 8000}


@pytest.mark.parametrize(
    ("given", "url", "trusts_docker"),
    [
        ({}, "http://gateway:8000", False),
        ({"PUBLIC_DOMAIN": "toko.example"}, "https://toko.example", True),
        ({"PUBLIC_BASE_URL": "https://own.example"}, "https://own.example", False),
    ],
)
def test_one_domain_sets_the_public_address(given, url, trusts_docker) -> None:
    gateway = load(SECRETS | given)["services"]["gateway"]["environment"]
    assert (gateway["PUBLIC_BASE_URL"], bool(gateway["TRUSTED_PROXIES"])) == (url, trusts_docker)


@pytest.mark.parametrize(
    ("given", "url"),
    [
        ({}, "http://localhost:8000"),
        ({"HTTP_PORT": "8123"}, "http://localhost:8123"),
        ({"HTTP_HOST": "0.0.0.0", "HTTP_PORT": "81"}, "http://localhost:81"),
        ({"HTTP_HOST": "192.168.1.20"}, "http://192.168.1.20:8000"),
        ({"HTTP_HOST": "::1"}, "http://[::1]:8000"),
        ({"HTTP_PORT": "8123", "PUBLIC_DOMAIN": "toko.example"}, "https://toko.example"),
    ],
)
def test_links_for_people_lead_to_the_published_port(given, url, monkeypatch, tmp_path) -> None:
    for name, value in load(SECRETS | given)["services"]["gateway"]["environment"].items():
        monkeypatch.setenv(name, value or "")
    assert HttpSettings().browser_url == browser_url(DataDir(tmp_path)) == url


def test_each_image_of_ours_is_built_by_one_service(services: dict[str, Any]) -> None:
    built = [each["image"] for each in services.values() if "build" in each]
    ours = {each["image"] for each in services.values() if "ai-platform" in each["image"]}
    assert sorted(built) == sorted(ours)


def test_third_party_images_have_exact_versions(services: dict[str, Any]) -> None:
    images = {each["image"] for each in services.values() if "ai-platform" not in each["image"]}
    images |= set(
        re.findall("^ARG BASE_IMAGE=(.+)", (ROOT / "Dockerfile").read_text(), re.MULTILINE)
    )
    assert [image for image in images if not re.search(r":.*\d+\.\d+\.\d+", image)] == []


def test_compose_warns_of_no_unset_variable() -> None:
    assert {name for name, kind, _ in VARIABLE.findall(TEXT) if not kind} <= DEMANDED


def test_caddy_listens_on_ipv6_too(services: dict[str, Any]) -> None:
    assert services["caddy"]["ports"] == ["80:80", "443:443"]


@pytest.mark.parametrize("domain", ["", "toko.example"])
def test_https_does_not_start_without_a_domain(domain: str) -> None:
    services = load(SECRETS | {"PUBLIC_DOMAIN": domain})["services"]
    waits_for = services["caddy"]["depends_on"]["require-public-domain"]
    assert waits_for == {"condition": "service_completed_successfully"}
    ran = subprocess.run(services["require-public-domain"]["command"], capture_output=True)
    expected = (0, b"") if domain else (1, b"Set PUBLIC_DOMAIN in .env\n")
    assert (ran.returncode, ran.stderr) == expected


def test_any_service_may_run_several_times(services: dict[str, Any]) -> None:
    assert not [name for name, service in services.items() if "container_name" in service]


def test_a_service_has_the_time_to_finish_its_work(services: dict[str, Any]) -> None:
    drain = QueueSettings().worker_drain_seconds.total_seconds()
    for name in OURS:
        assert float(services[name]["stop_grace_period"].rstrip("s")) > drain


def test_services_wait_for_the_schema(services: dict[str, Any]) -> None:
    for name in OURS:
        waits_for = services[name]["depends_on"]
        assert waits_for["migrate"] == {"condition": "service_completed_successfully"}


def test_no_lasting_service_disables_its_health_check(services: dict[str, Any]) -> None:
    """Before 5.0.2, Compose's `up --wait` fails on such a service."""
    lasting = {name: each for name, each in services.items() if each["restart"] != "no"}
    assert not [name for name, each in lasting.items() if "disable" in each.get("healthcheck", {})]


def test_after_a_rollback_no_newer_image_migrates() -> None:
    images = [e["image"] for e in load(SECRETS | {"ROLLBACK_TAG": "earlier"})["services"].values()]
    assert {each.partition(":")[2] for each in images if "ai-platform" in each} == {"earlier"}


def test_a_trial_reaches_neither_the_outside_nor_the_shops_data(services: dict[str, Any]) -> None:
    trial = load(SECRETS | {"UPGRADE_TRIAL": "1"})
    for name in OURS:
        tried = trial["services"][name]
        assert all(trial["networks"][each].get("internal") for each in tried["networks"])
        for setting in ("DATABASE_URL", "RABBITMQ_URL", "MEDIA_DIR"):
            assert tried["environment"][setting] != services[name]["environment"][setting]
    for name in ("caddy", "waha"):
        assert not {*trial["services"][name]["networks"]} & {*tried["networks"]}


def test_no_worker_has_the_recovery_key(services: dict[str, Any]) -> None:
    env = {"RECOVERY_KEY": "AGE-SECRET-KEY-1"}
    assert [n for n in OURS if environment(services[n], env)["RECOVERY_KEY"]] == ["gateway"]


def test_no_service_can_delete_the_backups(services: dict[str, Any]) -> None:
    env = {"BACKUP_S3_SECRET_ACCESS_KEY": "secret-of-the-bucket"}
    knows = {n for n, each in services.items() if env.items() <= environment(each, env).items()}
    assert knows == {"backup", "daily-backup"}


def test_the_roles_are_those_that_the_embedded_server_has() -> None:
    """`make images-check` runs the file."""
    init = (ROOT / "infra/docker/postgres/init.sql").read_text()
    assert re.findall(r"^    \('(\w+)', '([A-Z ]+)'\)", init, re.MULTILINE) == list(ROLES)
    [members] = re.findall(r"rolname IN \((.+)\)", init)
    assert re.findall(r"\w+", members) == list(SYSTEM_ROLES)
