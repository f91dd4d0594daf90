"""``ai-platform up``: the whole stack starts, stops, comes back, and leaves nothing behind."""

import json
import os
import re
import shutil
import signal
import socket
import stat
import subprocess
import tempfile
import urllib.error
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx2
import pytest

from ai_platform.embedded.data_dir import runtime_dir
from tests.support.servers.postgres import TestDatabase, _fast_folder
from tests.support.servers.processes import commands, wait_until_gone
from tests.support.servers.up import COMMAND, Up, ai_platform, clean_environment
from tests.support.waiting import until_sync

_FACTS = {
    "base_url",
    "tenant_id",
    "tenant_slug",
    "api_key",
    "email",
    "password",
    "webhook_url",
    "webhook_secret",
    "channel_id",
}
_NO_PAUSES = {
    "MESSAGE_BUFFER_INITIAL_DELAY": "0.3",
    "SEND_PACE_SECONDS": "0",
    "TYPING_SECONDS_PER_CHARACTER": "0",
}


def _status(url: str, key: str | None = None) -> int:
    request = urllib.request.Request(url)
    if key is not None:
        request.add_header("Authorization", f"Bearer {key}")
    try:
        with urllib.request.urlopen(request) as answer:
            return int(answer.status)
    except urllib.error.HTTPError as error:
        error.close()
        return error.code


def _facts(data_dir: Path) -> dict[str, Any]:
    told = ai_platform("demo", "info", "--json", "--data-dir", str(data_dir))
    assert told.returncode == 0, told.stderr
    facts: dict[str, Any] = json.loads(told.stdout)
    return facts


def _pid(data_dir: Path, module: str) -> int:
    """The process of one of our services, found by what it was started with."""
    [pid] = [
        pid for pid, command in commands(str(runtime_dir(data_dir))).items() if module in command
    ]
    return pid


def _assert_audited(data_dir: Path) -> None:
    told = ai_platform("audit", "--data-dir", str(data_dir))
    assert told.returncode == 0, told.stdout + told.stderr
    assert "No violations found" in told.stdout


def _is_ready(url: str) -> bool:
    try:
        return _status(f"{url}/ready") == 200
    except OSError:
        return False


@pytest.fixture(scope="module")
def folder() -> Iterator[Path]:
    made = Path(tempfile.mkdtemp(prefix="aip-up-", dir=_fast_folder()))
    yield made
    shutil.rmtree(made)


@dataclass(frozen=True)
class FirstRun:
    """What the first run on a data directory has left there, and how one entered its shop."""

    data_dir: Path
    facts: dict[str, str]
    processes: int
    """While it ran."""


@pytest.fixture(scope="module")
def first_run(folder: Path) -> FirstRun:
    with Up(folder / "first", command=COMMAND) as up:
        up.ready()
        markers = (str(up.data_dir), str(runtime_dir(up.data_dir)))
        left = FirstRun(up.data_dir, _facts(up.data_dir), sum(map(len, map(commands, markers))))
        assert up.stop(signal.SIGTERM) == 0
    assert wait_until_gone(*markers, timeout=0) == {}
    return left


def _copy(run: FirstRun, folder: Path) -> Path:
    """A data directory that was used before and has no logs yet: a quarter of a first start is
    making the database."""
    copy = Path(tempfile.mkdtemp(dir=folder)) / "used"
    subprocess.run(["cp", "-a", run.data_dir, copy], check=True)  # owners too
    shutil.rmtree(copy / "logs")
    return copy


@pytest.fixture
def used(first_run: FirstRun, folder: Path) -> Path:
    """This test's own."""
    return _copy(first_run, folder)


@pytest.fixture(scope="module")
def platform(first_run: FirstRun, folder: Path) -> Iterator[Up]:
    """A run that tests may look at and may not stop; after them it has kept every promise."""
    with Up(_copy(first_run, folder), env=_NO_PAUSES) as up:
        yield up.ready()
        _assert_audited(up.data_dir)


def test_it_says_where_everything_is(platform: Up) -> None:
    said = "\n".join(platform.said)
    facts = _facts(platform.data_dir)
    assert f"{platform.base_url}/console" in said
    assert f"{platform.base_url}/simulator" in said
    assert f"{platform.base_url}/docs" in said
    assert facts["api_key"] in said
    assert "offline demo model" in said
    for path in ("/ready", "/health", "/console", "/simulator", "/docs"):
        assert _status(platform.base_url + path) == 200, path
    for slug in ("kopi-braga", "demo-sekar"):
        assert f"{platform.base_url}/shop/{slug}" in said
        assert _status(f"{platform.base_url}/shop/{slug}") == 200


@pytest.mark.whole
def test_the_offline_model_passes_the_demo_shops_ai_tests(platform: Up) -> None:
    facts = _facts(platform.data_dir)
    for shop in (facts, *facts["other_shops"]):
        options = ("--url", platform.base_url, "--key", shop["api_key"])
        told = ai_platform("ai-tests", shop["tenant_slug"], *options, timeout=300)
        assert told.returncode == 0, told.stdout + told.stderr


def test_demo_info_tells_exactly_what_programs_need(platform: Up) -> None:
    facts = _facts(platform.data_dir)
    [clothes] = facts.pop("other_shops")
    assert set(facts) == set(clothes) == _FACTS
    assert (
        _status(f"{platform.base_url}/v1/crm/tenants/demo-sekar/products", clothes["api_key"])
        == 200
    )
    simulated = httpx2.get(f"{platform.base_url}/simulator/api/info", trust_env=False).json()
    assert [each["slug"] for each in simulated["tenants"]] == ["kopi-braga", "demo-sekar"]
    assert facts["base_url"] == platform.base_url
    assert facts["tenant_slug"] == "kopi-braga"
    assert facts["webhook_url"].startswith(f"{platform.base_url}/v1/crm/webhook/whatsapp/")
    products = f"{platform.base_url}/v1/crm/tenants/{facts['tenant_id']}/products"
    assert _status(products, facts["api_key"]) == 200
    assert _status(products, facts["api_key"][:-1]) == 401


def test_it_comes_back_with_what_it_knew(first_run: FirstRun, platform: Up) -> None:
    again = json.dumps(_facts(platform.data_dir))
    assert (
        json.loads(again.replace(platform.base_url, first_run.facts["base_url"])) == first_run.facts
    )


def test_only_its_user_reads_the_secrets(first_run: FirstRun, platform: Up) -> None:
    for data_dir, names in (
        (
            first_run.data_dir,
            ("credentials.json", "demo.json", "demo-sekar.json"),
        ),  # as they were made
        (platform.data_dir, ("credentials.json", "demo.json", "run.json")),
    ):
        for name in names:
            assert stat.S_IMODE((data_dir / name).stat().st_mode) == 0o600, name
        assert stat.S_IMODE(data_dir.stat().st_mode) == 0o700


def test_no_port_but_http_is_open(platform: Up) -> None:
    """PostgreSQL and Valkey are reached by files that only this user may open."""
    ours = commands(str(platform.data_dir)) | commands(str(runtime_dir(platform.data_dir)))
    listening = {
        line.split()[9]
        for table in ("/proc/net/tcp", "/proc/net/tcp6")
        for line in Path(table).read_text().splitlines()[1:]
        if line.split()[3] == "0A"
    }
    held = {
        target
        for pid in ours
        for target in _sockets(pid)
        if target.removeprefix("socket:[").removesuffix("]") in listening
    }
    assert len(held) == 1


def _sockets(pid: int) -> list[str]:
    found = []
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        try:
            target = os.readlink(descriptor)
        except FileNotFoundError:
            continue
        if target.startswith("socket:["):
            found.append(target)
    return found


def test_a_second_start_on_the_same_data_is_refused(platform: Up) -> None:
    second = ai_platform("up", "--port", "0", "--data-dir", str(platform.data_dir))
    assert second.returncode == 1
    assert "already runs" in second.stderr
    assert "Traceback" not in second.stderr
    assert _status(f"{platform.base_url}/ready") == 200


def test_the_doctor_finds_it_healthy(platform: Up) -> None:
    told = ai_platform("doctor", "--data-dir", str(platform.data_dir))
    assert told.returncode == 0, told.stdout
    assert "failed" not in told.stdout
    assert "ok      Models" in told.stdout


def test_keys_can_be_made_while_it_runs(platform: Up) -> None:
    facts = _facts(platform.data_dir)
    made = ai_platform(
        "keys", "create", "--tenant", "kopi-braga", "--name", "till", "--scope", "products:read",
        "--data-dir", str(platform.data_dir),
    )  # fmt: skip
    assert made.returncode == 0, made.stderr
    products = f"{platform.base_url}/v1/crm/tenants/{facts['tenant_id']}/products"
    assert _status(products, made.stdout.strip()) == 200


def test_a_chat_from_a_pipe_prints_every_bubble(platform: Up) -> None:
    told = ai_platform(
        "chat", "--url", platform.base_url, "--tenant", "kopi-braga",
        stdin="halo, ada kopi apa?\n\nberapa harga croissant mentega?\n", timeout=120,
    )  # fmt: skip
    assert told.returncode == 0, told.stderr
    assert "offline demo model" in told.stderr
    assert "Kopi" in told.stdout
    assert "Rp24.000" in told.stdout


def test_simulated_customers_are_answered_in_the_running_shop(platform: Up) -> None:
    told = ai_platform(
        "demo", "simulate", "--customers", "5", "--speed", "100",
        "--data-dir", str(platform.data_dir), timeout=120,
    )  # fmt: skip
    assert told.returncode == 0, told.stderr
    summary = " ".join(told.stdout.split())
    assert "5 customers in" in summary
    answered = re.search(r"(\d+) messages answered", summary)
    assert answered is not None
    assert int(answered[1]) >= 5
    assert "nobody answered" not in summary


def test_a_chat_finds_the_server_and_the_tenant_by_itself(platform: Up) -> None:
    data_dir = ("--data-dir", str(platform.data_dir))
    tenant = _facts(platform.data_dir)["tenant_id"]
    assert ai_platform("chat", *data_dir, stdin="halo\n").stdout != ""
    by_id = ai_platform("chat", *data_dir, "--tenant", tenant, stdin="")
    assert (by_id.returncode, by_id.stdout) == (0, "")
    unknown = ai_platform("chat", *data_dir, "--tenant", "toko-lain", stdin="halo\n")
    assert unknown.returncode == 1
    assert "toko-lain" in unknown.stderr


def test_a_chat_without_a_server_says_so(folder: Path) -> None:
    told = ai_platform("chat", "--url", "http://127.0.0.1:9", stdin="halo\n")
    assert told.returncode == 1
    assert "No server answers at http://127.0.0.1:9" in told.stderr
    assert "Traceback" not in told.stderr


def test_a_busy_port_is_told_with_a_way_out(folder: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen(1)
        port = str(taken.getsockname()[1])
        told = ai_platform("up", "--port", port, "--data-dir", str(folder / "busy"))
    assert told.returncode == 1
    assert f"port {port}" in told.stderr
    assert "--port" in told.stderr


def _assert_stopped_in_order(data_dir: Path) -> None:
    assert wait_until_gone(str(data_dir), str(runtime_dir(data_dir)), timeout=0) == {}
    assert not (data_dir / "run.json").exists()
    assert "database system is shut down" in (data_dir / "logs" / "postgres.log").read_text()
    assert ai_platform("demo", "info", "--json", "--data-dir", str(data_dir)).returncode == 1


def test_it_stops_everything_in_order(first_run: FirstRun) -> None:
    assert first_run.processes >= 5
    _assert_stopped_in_order(first_run.data_dir)


@pytest.mark.whole
def test_sigint_stops_everything_in_order(used: Path) -> None:
    with Up(used) as up:
        assert up.ready().stop(signal.SIGINT) == 0
    _assert_stopped_in_order(used)


@pytest.mark.whole
def test_it_stops_in_order_though_nobody_reads_what_it_says(used: Path) -> None:
    log = used / "logs" / "postgres.log"
    process = subprocess.Popen(
        [COMMAND, "up", "--port", "0", "--data-dir", str(used)],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env=clean_environment(),
    )
    try:
        assert process.stdout is not None
        process.stdout.close()
        until_sync((used / "run.json").exists)
        process.send_signal(signal.SIGTERM)
        assert process.wait() == 0
    finally:
        process.kill()
        process.wait()
    assert "database system is shut down" in log.read_text()


@pytest.mark.parametrize(
    ("signum", "group"),
    [
        pytest.param(signal.SIGTERM, False, id="make is told to end", marks=pytest.mark.whole),
        pytest.param(signal.SIGINT, True, id="Ctrl-C on the terminal"),
        pytest.param(signal.SIGHUP, True, id="the terminal is closed", marks=pytest.mark.whole),
        pytest.param(signal.SIGKILL, False, id="make is killed", marks=pytest.mark.whole),
        pytest.param(
            signal.SIGKILL, True, id="everything in the terminal is killed", marks=pytest.mark.whole
        ),
    ],
)
def test_signal_to_make_run_stops_every_process(
    used: Path, signum: signal.Signals, group: bool
) -> None:
    with Up(used, through_make=True) as up:
        up.ready()
        if group:
            os.killpg(up.process.pid, signum)
        else:
            up.process.send_signal(signum)
        up.ended(timeout=40)
    assert wait_until_gone(str(used), str(runtime_dir(used)), timeout=35) == {}


@pytest.mark.whole
def test_a_killed_supervisor_leaves_nothing_behind(used: Path) -> None:
    with Up(used, command=COMMAND) as up:
        up.ready()
        markers = (str(used), str(runtime_dir(used)))
        kinds = " ".join(told for marker in markers for told in commands(marker).values())
        for kind in ("postgres", "valkey", "embedded.web", "embedded.worker"):
            assert kind in kinds
        up.stop(signal.SIGKILL)
    assert wait_until_gone(*markers) == {}
    with Up(used) as up:  # and its data can be used at once
        up.ready()


@pytest.mark.whole
def test_a_supervisor_killed_while_it_starts_leaves_nothing_behind(folder: Path) -> None:
    data_dir = folder / "early"
    for moment in ("credentials.json", "logs/worker.log"):
        with Up(data_dir, command=COMMAND) as up:
            until_sync((data_dir / moment).exists)
            up.stop(signal.SIGKILL)
        gone = wait_until_gone(str(data_dir), str(runtime_dir(data_dir)))
        assert gone == {}, moment
    with Up(data_dir) as up:
        up.ready()


def test_crashed_process_is_restarted_and_reported(used: Path) -> None:
    with Up(used) as up:
        up.ready()
        for kind, module in (("worker", "embedded.worker"), ("web", "embedded.web")):
            os.kill(_pid(up.data_dir, module), signal.SIGKILL)
            up.until(f"{kind} ended by SIGKILL")
            until_sync(lambda: _is_ready(up.base_url))
        postgres = int((up.data_dir / "postgres" / "postmaster.pid").read_text().split()[0])
        os.kill(postgres, signal.SIGKILL)
        up.until("PostgreSQL ended by SIGKILL")
        until_sync(lambda: _is_ready(up.base_url))
        facts = _facts(up.data_dir)
        products = f"{up.base_url}/v1/crm/tenants/{facts['tenant_id']}/products"
        assert _status(products, facts["api_key"]) == 200
        _assert_audited(up.data_dir)


def test_others_who_reach_the_server_get_no_demo_login(first_run: FirstRun, used: Path) -> None:
    private = first_run.facts
    with Up(used, "--host", "0.0.0.0", env=_NO_PAUSES) as up:
        up.ready()
        said = "\n".join(up.said)
        assert "no demo login" in said
        assert "aip_" not in said
        refused = ai_platform("demo", "info", "--json", "--data-dir", str(used))
        assert refused.returncode == 1
        assert "keys create" in refused.stderr
        products = f"{up.base_url}/v1/crm/tenants/{private['tenant_id']}/products"
        assert _status(products, private["api_key"]) == 401
        chat = ai_platform("chat", "--url", up.base_url, stdin="halo\n")
        assert chat.returncode == 1
        assert "--key" in chat.stderr
        key = ai_platform(
            "keys", "create", "--tenant", "kopi-braga", "--name", "phone", "--scope", "simulator",
            "--data-dir", str(used),
        ).stdout.strip()  # fmt: skip
        chat = ai_platform("chat", "--url", up.base_url, "--key", key, stdin="halo\n")
        assert chat.returncode == 0, chat.stderr
        assert chat.stdout


def test_a_public_address_ends_the_demo_login_even_without_the_demo(
    first_run: FirstRun, used: Path
) -> None:
    private = first_run.facts
    with Up(used, "--no-demo", env={"PUBLIC_BASE_URL": "https://shop.example.test"}) as up:
        up.ready()
        for shop in (private, *private["other_shops"]):
            assert _status(f"{up.base_url}/v1/jobs", shop["api_key"]) == 401
        assert ai_platform("demo", "info", "--data-dir", str(used)).returncode == 1


async def test_a_database_that_the_environment_names_is_used(
    test_database: TestDatabase, folder: Path
) -> None:
    data_dir = folder / "given"
    with Up(data_dir, env={"DATABASE_URL": test_database.url}) as up:
        up.ready()
        facts = _facts(data_dir)
        assert not (data_dir / "postgres").exists()
        assert "postgres" not in " ".join(commands(str(data_dir)).values())
        # its address may hold a password, so it is not written down
        assert test_database.name not in (data_dir / "run.json").read_text()
        assert _status(f"{up.base_url}/ready") == 200
    stored = await test_database.fetchval("SELECT id FROM tenants WHERE slug = 'kopi-braga'")
    assert str(stored) == facts["tenant_id"]


def test_a_database_that_is_away_is_told_in_a_sentence(folder: Path) -> None:
    told = ai_platform(
        "up", "--port", "0", "--data-dir", str(folder / "away"),
        env={"DATABASE_URL": "postgresql://app:geheim@127.0.0.1:9/x"},
    )  # fmt: skip
    assert told.returncode == 1
    assert told.stderr.startswith("ai-platform: ")
    assert "geheim" not in told.stdout + told.stderr
    assert commands(str(folder / "away")) == {}
