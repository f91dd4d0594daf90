"""A shop's first sale, on a wheel installed outside the checkout.

WAHA, Midtrans and the model are local servers that enforce their providers' documented rules.
"""

import asyncio
import filecmp
import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import zipfile
from importlib.util import cache_from_source
from pathlib import Path

import httpx2
import pytest

from ai_platform.scenarios.shops import EXAM_FOLDER
from tests.support.commerce.import_files import SHOPIFY_EXPORT
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Say
from tests.support.fakes.fake_llm_services import OpenAiReasoning
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import Drip, FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks
from tests.support.servers.up import ROOT, Up, clean_environment
from tests.support.waiting import until

SHOP = "/v1/crm/tenants/toko-ombak"
TIMEOUT_SECONDS = 120


def _run(*command, cwd, env=None):
    result = subprocess.run(
        command, cwd=cwd, env=env, capture_output=True, text=True, input="", timeout=600
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def _copy_bytecode(venv):
    """Spare compiling everything again. Python ignores a file that does not fit its source."""
    ours = Path(sysconfig.get_path("purelib"))
    [theirs] = venv.glob("lib/*/site-packages")
    for folder in ours.rglob("__pycache__"):
        if (target := theirs / folder.relative_to(ours)).parent.is_dir():
            shutil.copytree(folder, target, dirs_exist_ok=True)
    for package in (ROOT / "shared", *ROOT.glob("cli/src/*"), *ROOT.glob("services/*/src/*")):
        for source in package.rglob("*.py"):
            compiled = Path(cache_from_source(source))
            installed = theirs / source.relative_to(package.parent)
            if compiled.exists() and installed.exists() and filecmp.cmp(source, installed):
                shutil.copystat(source, installed)  # bytecode names its source's time
                (installed.parent / "__pycache__").mkdir(exist_ok=True)
                shutil.copyfile(compiled, cache_from_source(installed))


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    """Return a folder with the wheel and a `venv` that holds it, at the lock file's versions."""
    folder = tmp_path_factory.mktemp("installed")
    uv = shutil.which("uv") or ROOT / ".tools/bin/uv"
    _run(uv, "build", "--wheel", "--out-dir", folder, cwd=ROOT)
    locked = _run(uv, "export", "--frozen", "--no-hashes", "--no-emit-project", cwd=ROOT)
    (folder / "locked.txt").write_text(locked)
    [wheel] = folder.glob("*.whl")
    _run(uv, "venv", "--python", sys.executable, "venv", cwd=folder)
    _run(
        *(uv, "pip", "install", "--python", "venv", "--constraints", "locked.txt"),
        f"{wheel}[embedded]",
        cwd=folder,
        env=os.environ | {"UV_COMPILE_BYTECODE": "0"},
    )
    _copy_bytecode(folder / "venv")
    return folder


def test_the_wheel_has_the_licence_and_the_guide_and_installs_no_developer_tool(installed):
    [wheel] = installed.glob("*.whl")
    with zipfile.ZipFile(wheel) as archive:
        assert any(name.endswith(".dist-info/licenses/LICENSE") for name in archive.namelist())
        assert "gateway/interface/panduan/gambar/chat.webp" in archive.namelist()
        exam = {f"ai_platform/scenarios/exam/data/{file.name}" for file in EXAM_FOLDER.iterdir()}
        assert exam <= set(archive.namelist())
    programs = {path.name for path in (installed / "venv/bin").iterdir()}
    assert "ai-platform" in programs
    assert not programs & {"pytest", "mypy", "ruff", "playwright"}


def _salesperson(request):
    """Play a model that sees only the request: search, add, recap, then confirm on consent."""
    results = request.tool_results
    if "ambil jam 4" in request.last_user_text:
        if not results:
            return CallTools(("confirm_order", {"consent": "oke kak"}))
        return Say("Terima kasih, Kak!")
    match len(results):
        case 0:
            return CallTools(("search_products", {"query": "kaos ombak"}))
        case 1:
            [product] = json.loads(results[0])["products"]
            [medium] = (each for each in product["variants"] if each["name"].startswith("M"))
            return CallTools(
                ("update_basket", {"items": [{"product": medium["code"], "quantity": 2}]})
            )
        case 2:
            return CallTools(("update_basket", {"delivery": "pick_up"}))
        case _:
            return Say("Ini rincian pesanannya, Kak.")


async def test_a_conversation_ends_in_an_order_paid_by_dana(installed, tmp_path):
    command = installed / "venv/bin/ai-platform"
    data_dir = tmp_path / "data"
    # another project's package of the same name must not hide ours
    (tmp_path / "shared").mkdir()
    (tmp_path / "shared/__init__.py").touch()
    (tmp_path / "products_export.csv").write_text(SHOPIFY_EXPORT)
    env = {"AI_PLATFORM_ENV_FILE": ".env", "AI_PLATFORM_DATA_DIR": str(data_dir), "PYTHONPATH": ""}

    async def cli(*arguments):
        environment = clean_environment(env)
        return await asyncio.to_thread(_run, command, *arguments, cwd=tmp_path, env=environment)

    async with (
        FakeWaha(engine="GOWS") as waha,
        FakeMidtrans() as midtrans,
        FakeLlm(service=OpenAiReasoning()) as llm,
    ):
        llm.rule = _salesperson
        waha.unknown_sessions.add("default")
        (tmp_path / ".env").write_text(
            f"MIDTRANS_SERVER_URL={midtrans.url}\n"
            f"OUTBOUND_ALLOW_HOSTS=127.0.0.1:{waha.port},127.0.0.1:{llm.port}\n"
            "MESSAGE_BUFFER_INITIAL_DELAY=0\nSEND_PACE_SECONDS=0\nTYPING_MAX_SECONDS=0\n"
        )
        with Up(data_dir, "--no-demo", command=command, cwd=tmp_path, env=env) as up:
            await asyncio.to_thread(up.ready)
            owner = ("--name", "Toko Ombak", "--owner", "rina@example.test", "--json")
            shop = json.loads(await cli("shops", "create", "toko-ombak", *owner))
            await cli("catalog", "import", "products_export.csv", "--tenant", "toko-ombak")
            async with httpx2.AsyncClient(
                base_url=up.base_url, trust_env=False, timeout=TIMEOUT_SECONDS
            ) as http:
                api = _Api(http, shop["api_key"])
                await api("POST", "/v1/sessions", email=shop["email"], password=shop["password"])
                await _connect(api, waha, midtrans, llm)
                await _buy(api, waha, midtrans)
            await cli("audit")


class _Api:
    def __init__(self, http, key):
        self.http = http
        self._headers = {"Authorization": f"Bearer {key}"}

    async def __call__(self, method, path, /, **body):
        response = await self.http.request(method, path, json=body or None, headers=self._headers)
        assert response.is_success, response.text
        return response.json()


async def _connect(api, waha, midtrans, llm):
    model = {"provider": "openai", "model": "gpt-5.6-terra", "api_key": "sk-test"}
    await api("POST", "/v1/llm-configs", name="sales", base_url=llm.openai_url, **model)
    await api("PATCH", SHOP, llm_config_name="sales")
    account = {"provider": "midtrans", "is_production": False, "secret_key": midtrans.key}
    await api("POST", "/v1/crm/payment-accounts", name="Midtrans", **account)
    server = {"base_url": f"http://127.0.0.1:{waha.port}", "api_key": waha.api_key}
    channel = await api("POST", f"{SHOP}/channels", kind="waha", name="WhatsApp", **server)
    await api("POST", f"/v1/whatsapp/sessions/{channel['id']}/start")


async def _buy(api, waha, midtrans):
    [webhook] = waha.sessions["default"].config["webhooks"]
    events = Webhooks(engine="GOWS", secret=webhook["hmac"]["key"])

    async def write(text):
        event = events.message(text)

        async def accepted():  # WAHA retries too
            response = await api.http.post(
                webhook["url"], content=event.body, headers=event.headers
            )
            return response.status_code == 200

        await until(accepted)

    async def receive(pattern):
        def found():
            return re.search(pattern, "\n".join(waha.texts(CUSTOMER)), re.IGNORECASE)

        try:
            return await until(found)
        except TimeoutError:
            pytest.fail(f"{pattern} is not in {waha.texts(CUSTOMER)}")

    async def is_recorded_as_sent():
        [chat] = (await api("GET", f"{SHOP}/conversations"))["data"]
        messages = (await api("GET", f"{SHOP}/conversations/{chat['id']}/messages"))["data"]
        return {each["state"] for each in messages if each["by"] == "ai"} == {"sent"}

    # WAHA's response may arrive after the message itself, and only a later yes confirms the recap
    waha.fault("/sendText", Drip(0.002), Drip(0.002))
    await write("halo, mau 2 kaos ombak ukuran M, diambil di toko")
    await receive(r"Total.*Rp178\.000")
    await until(is_recorded_as_sent)
    await write("oke kak, saya ambil jam 4 ya")
    [(reference, page)] = await until(midtrans.pages.items)
    await receive(page.token)

    midtrans.pay(reference, method="dana")
    assert await midtrans.notify(reference) == [200]
    await receive(r"pembayaran.*(diterima|terima)")

    [order] = (await api("GET", f"{SHOP}/orders"))["data"]
    assert (order["status"], order["total"]["amount"]) == ("paid", 178_000)
    assert "jam 4" in order["note"]
    [payment] = (await api("GET", "/v1/crm/payments"))["data"]
    assert (payment["method"], payment["received"]["amount"]) == ("dana", 178_000)
    assert (await api("GET", "/v1/crm/tickets"))["data"] == []
