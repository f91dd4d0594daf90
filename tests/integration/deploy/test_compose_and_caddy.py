"""docker-compose.yml as the real Compose reads it, and its Caddyfile in the real Caddy."""

import asyncio
import json
import re
import shutil
import ssl
import subprocess
from contextlib import AsyncExitStack, suppress

import httpx2
import pytest
import segno

from gateway.main import serve
from tests.support.gateway.app import a_shop, settings_for
from tests.support.servers.compose import OURS, ROOT, load, read_env_file
from tests.support.servers.ports import free_port
from tests.support.servers.programs import program
from tests.support.servers.stack import a_product
from tests.support.servers.up import COMMAND, ai_platform, clean_environment
from tests.support.waiting import until

DOMAIN = "toko.example.com"
ALWAYS = {*OURS, "migrate", "daily-backup", "postgres", "redis", "rabbitmq", "waha"}
PROFILES = {
    "": set(),
    "tools": {"backup"},
    "https": {"caddy", "require-public-domain"},
    "monitoring": {"prometheus", "grafana"},
}
VISITOR = "127.0.0.7"
LOCAL_ONLY = """admin off
    default_bind 127.0.0.1
    http_port {http}
    https_port {https}
    local_certs
    skip_install_trust
"""


@pytest.fixture
def config(tmp_path):
    """Return a function that resolves the file with a new .env and further settings."""
    for name in ("Makefile", ".env.example", "docker-compose.yml"):
        shutil.copy(ROOT / name, tmp_path)
    subprocess.run(["make", "-s", ".env"], cwd=tmp_path, check=True)

    def resolve(**settings):
        with (tmp_path / ".env").open("a") as file:
            file.writelines(f"{name}={value}\n" for name, value in settings.items())
        command = [program("docker-compose"), "config", "--format", "json"]
        env = {"HOME": str(tmp_path)}
        done = subprocess.run(command, cwd=tmp_path, env=env, capture_output=True, text=True)
        assert (done.returncode, done.stderr) == (0, "")
        return json.loads(done.stdout)

    return resolve


@pytest.mark.parametrize("profile", PROFILES)
def test_compose_accepts_each_profile_without_a_warning(config, profile):
    assert set(config(COMPOSE_PROFILES=profile)["services"]) == ALWAYS | PROFILES[profile]


def test_the_settings_of_make_deploy_take_effect(config, tmp_path):
    profiles = ",".join(filter(None, PROFILES))
    services = config(COMPOSE_PROFILES=profiles, PUBLIC_DOMAIN=DOMAIN, WAHA_ARM="true")["services"]
    modelled = load(read_env_file(tmp_path / ".env"))["services"]
    assert set(services) == set(modelled)
    assert modelled["gateway"]["environment"].items() <= services["gateway"]["environment"].items()
    assert services["gateway"]["environment"]["PUBLIC_BASE_URL"] == f"https://{DOMAIN}"
    assert re.fullmatch(r"devlikeapro/waha:gows-arm-[\d.]+", services["waha"]["image"])
    daily = services["daily-backup"]
    assert daily["environment"].items() >= services["backup"]["environment"].items()
    assert str(tmp_path / "backups/daily") in [each.get("source") for each in daily["volumes"]]
    assert config(WAHA_IMAGE="own:1")["services"]["waha"]["image"] == "own:1"


def test_a_new_domain_replaces_caddy(config):
    """Compose compares the service, not the content of its configs."""
    first = config(COMPOSE_PROFILES="https", PUBLIC_DOMAIN=DOMAIN)["services"]["caddy"]
    assert config(PUBLIC_DOMAIN="baru.example.com")["services"]["caddy"] != first


@pytest.fixture
async def https(config, test_database, tmp_path):
    """A visitor of a gateway behind Caddy. Only the ports and the certificate's issuer differ."""
    gateway = free_port()
    port = free_port()
    stop = asyncio.Event()
    shipped = config(COMPOSE_PROFILES="https", PUBLIC_DOMAIN=DOMAIN)["configs"]["Caddyfile"]
    assert "admin off" in shipped["content"]
    caddyfile = tmp_path / "Caddyfile"
    caddyfile.write_text(
        shipped["content"]
        .replace("admin off", LOCAL_ONLY.format(http=free_port(), https=port))
        .replace("gateway:8000", f"127.0.0.1:{gateway}")
    )
    settings = settings_for(
        test_database,
        http_port=gateway,
        public_base_url=f"https://{DOMAIN}",
        trusted_proxies="127.0.0.1",
        media_dir=tmp_path / "media",
    )

    async def name_the_domain(request):
        request.extensions["sni_hostname"] = DOMAIN

    async with AsyncExitStack() as stack:
        serving = asyncio.create_task(serve(settings, stop))
        stack.push_async_callback(lambda: serving)
        stack.callback(stop.set)
        caddy = await asyncio.create_subprocess_exec(
            *(program("caddy"), "run", "--config", caddyfile), env={"HOME": str(tmp_path)}
        )
        stack.push_async_callback(caddy.wait)
        stack.callback(caddy.kill)
        await until(lambda: [*tmp_path.rglob(f"{DOMAIN}.crt")])
        trust = ssl.create_default_context(cafile=next(tmp_path.rglob("root.crt")))
        client = httpx2.AsyncClient(
            transport=httpx2.AsyncHTTPTransport(verify=trust, local_address=VISITOR),
            base_url=f"https://127.0.0.1:{port}",
            headers={"host": DOMAIN, "origin": f"https://{DOMAIN}", "x-forwarded-for": "192.0.2.1"},
            event_hooks={"request": [name_the_domain]},
            trust_env=False,
            timeout=30,
        )
        await stack.enter_async_context(client)

        async def is_ready():
            with suppress(httpx2.TransportError):
                return (await client.get("/ready")).status_code == 200

        await until(is_ready)
        yield client


def dark_modules(printed):
    """Read a QR code from half blocks that are drawn white on black."""
    lines = re.findall(r"\x1b\[97m\x1b\[40m(.+?)\x1b\[0m", printed)
    return [[each not in light for each in line] for line in lines for light in ("█▀", "█▄")]


async def test_an_owner_opens_her_shop_through_caddy(https, test_database, tmp_path):
    def setup_link(*flags):
        env = {"DATABASE_URL": test_database.url, "PUBLIC_BASE_URL": f"https://{DOMAIN}"}
        env["AI_PLATFORM_DATA_DIR"] = str(tmp_path)
        done = ai_platform("setup-link", *flags, env=env)
        assert done.returncode == 0, done.stderr
        return done.stdout

    printed = setup_link("--first", "--qr")
    link = printed.splitlines()[-1]
    code = [list(map(bool, row)) for row in segno.make_qr(link).matrix_iter(border=4)]
    assert dark_modules(printed)[: len(code)] == code
    assert len(code) <= 80
    assert (await https.get(link.removeprefix(f"https://{DOMAIN}"))).status_code == 200

    form = {"shop_name": "Rina", "owner_name": "Rina", "email": "rina@example.com"}
    form |= {"password": "rahasia sekali", "token": link.partition("token=")[2]}
    opened = await https.post("/console/setup", data=form)
    assert "secure" in opened.headers["set-cookie"].lower()
    page = await https.get("/console/setup")
    token = {"x-form-token": re.search(r'"x-form-token": "(\w+)"', page.text)[1]}
    assert setup_link("--first") == f"https://{DOMAIN}/console\n"
    assert (await https.get("/console", follow_redirects=True)).status_code == 200

    [session] = opened.cookies.values()
    bearer = {"authorization": f"Bearer {session}"}
    async with https.stream("GET", "/v1/stream", headers=bearer) as stream:
        lines = stream.aiter_lines()
        while await anext(lines) != "event: ready":
            pass
        text = b"Pengiriman setiap hari.\n" + b" " * 2_000_000
        uploaded = await https.post(
            "/console/knowledge/upload",
            files={"file": ("kirim.txt", text)},
            headers=token,
        )
        assert uploaded.is_success, uploaded.text
        product = a_product("Gamis", 100_000)
        made = await https.post("/v1/crm/tenants/rina/products", json=product, headers=bearer)
        assert made.is_success, made.text
        while await anext(lines) != "event: changed":
            pass

    seen = await test_database.fetch("SELECT DISTINCT address FROM audit_log WHERE address <> ''")
    assert [row["address"] for row in seen] == [VISITOR]


async def test_the_command_of_the_daily_backup_writes_a_file(config, test_database, tmp_path):
    service = config()["services"]["daily-backup"]
    await a_shop(test_database)
    (folder := tmp_path / "daily").mkdir()
    (tmp_path / "media").mkdir()
    own = {"DATABASE_MIGRATION_URL": test_database.owner_url, "MEDIA_DIR": str(tmp_path / "media")}
    own |= {"DATABASE_URL": test_database.url, "AI_PLATFORM_DATA_DIR": str(tmp_path / "none")}
    arguments = [folder if each == "/backups" else each for each in service["command"][1:]]
    process = await asyncio.create_subprocess_exec(
        COMMAND, *arguments, env=clean_environment(service["environment"] | own)
    )
    is_done = "SELECT due_at > now() + interval '25 hours' FROM backup_schedule"
    try:
        await until(lambda: test_database.fetchval(is_done))
    finally:
        process.terminate()
        await process.wait()
    [file] = set(folder.iterdir()) - {folder / "access.json"}
    # `make deploy` recognises a complete backup by this line
    assert b"\nai-platform backup sha256 " in file.read_bytes()[-100:]
