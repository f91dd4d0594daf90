"""`ai-platform jobs`, `queues` and `dead-letters`, as a person types them, on a whole platform."""

import asyncio
import csv
import json
import signal
import subprocess
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest
import pytest_asyncio
from PIL import Image

from shared.kernel.ids import TenantId, new_id
from tests.support.fakes.fake_llm import FakeLlm, Fault, Say
from tests.support.fakes.receiver import Receiver, verified
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import Stack
from tests.support.servers.up import COMMAND, ai_platform
from tests.support.waiting import until


@dataclass
class JobsCli:
    """A person with a key at a terminal."""

    stack: Stack
    tenant: UUID
    key: str

    @property
    def environment(self) -> dict[str, str]:
        names = ("DATABASE_URL", "REDIS_URL", "MASTER_KEY", "API_KEY_PEPPER")
        known = {name: self.stack.environment[name] for name in names}
        return known | {
            "AI_PLATFORM_URL": self.stack.base_url,
            "AI_PLATFORM_API_KEY": self.key,
        }

    async def types(
        self, *words: str, stdin: str = "", timeout: float = 60
    ) -> subprocess.CompletedProcess[str]:
        return await asyncio.to_thread(
            ai_platform, *words, env=self.environment, stdin=stdin, timeout=timeout
        )

    def starts(self, *words):
        environment = dict(self.stack.environment) | self.environment
        return subprocess.Popen(
            [COMMAND, *words],
            env=environment,
            stderr=subprocess.PIPE,
            text=True,
            # tests that were started in the background pass on an ignored SIGINT
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        )

    async def reads(self, *words: str) -> Any:
        told = await self.types(*words, "--json")
        assert told.returncode == 0, told.stderr
        return json.loads(told.stdout)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def stack(
    tmp_path_factory: pytest.TempPathFactory, embedded_postgres: PostgresForTests
) -> AsyncIterator[Stack]:
    async with Stack(
        tmp_path_factory.mktemp("jobs-command"),
        postgres=embedded_postgres,
        services=("gateway", "commerce-agent", "llm-worker"),
        settings={"CIRCUIT_BREAKER_TIMEOUT_SECONDS": "600"},
    ) as started:
        yield started


@pytest_asyncio.fixture(loop_scope="session")
async def cli(stack: Stack) -> JobsCli:
    body = {"slug": f"toko-{uuid4().hex[:8]}", "name": "Toko"}
    tenant = UUID((await stack.call("POST", "/v1/crm/tenants", body))["id"])
    key = await stack.api_key(TenantId(tenant))
    stack.auditor.secret(key)
    return JobsCli(stack, tenant, key)


async def test_a_job_is_submitted_watched_listed_and_done_again(cli: JobsCli) -> None:
    answered = await cli.types("jobs", "submit", "-", "-w", "--config", "offline", stdin="Halo")
    assert answered.returncode == 0, answered.stderr
    assert "model demo offline" in answered.stdout
    assert answered.stderr == ""

    submitted = await cli.types(
        "jobs", "submit", "Halo", "--config", "offline",
        "--metadata", "nota=7", "--idempotency-key", "satu",
    )  # fmt: skip
    job = submitted.stdout.strip()
    again = await cli.types(
        "jobs", "submit", "Halo", "--config", "offline",
        "--metadata", "nota=7", "--idempotency-key", "satu",
    )  # fmt: skip
    assert again.stdout.strip() == job
    watched = await cli.types("jobs", "watch", job)
    assert (watched.returncode, watched.stdout) == (0, answered.stdout)

    retried = (await cli.types("jobs", "retry", job)).stdout.strip()
    assert (await cli.types("jobs", "watch", retried)).returncode == 0
    listed = await cli.reads("jobs", "list", "--status", "completed")
    assert [each["job_id"] for each in listed[:2]] == [retried, job]
    assert (listed[0]["retry_of"], listed[1]["metadata"]) == (job, {"nota": 7})
    assert job in (await cli.types("jobs", "list")).stdout


async def test_the_pipeline_of_many_agents_moderates_unless_told_not_to(cli: JobsCli) -> None:
    words = ("jobs", "submit", "Halo", "--config", "offline", "--multi")
    for more, agents in (((), {"moderation", "main"}), (("--no-moderation",), {"main"})):
        job = (await cli.types(*words, *more)).stdout.strip()
        assert (await cli.types("jobs", "watch", job)).returncode == 0
        attempts = await cli.stack.call("GET", f"/v1/jobs/{job}/attempts", key=cli.key)
        assert {each["agent"] for each in attempts["data"]} - {"router"} == agents


async def test_the_fallback_of_the_named_agents_answers_after_an_error(cli: JobsCli) -> None:
    agent = {"template_name": "fallback-agent", "llm_config_name": "offline"}
    await cli.stack.call("PUT", "/v1/agent-configs/spare/fallback", agent, key=cli.key)
    flags = ("--multi", "--agent-config", "spare", "--fallback-on-error", "--template", "unused")

    async with FakeLlm(rule=lambda _: Fault(400)) as llm:
        model = await cli.stack._model(llm)
        ran = await cli.types("jobs", "submit", "Halo", "-w", "--config", model, *flags)

    assert ran.returncode == 0, ran.stderr
    assert "offline" in ran.stdout
    assert "--multi ignores --template" in ran.stderr


async def test_failed_command_prints_one_line_and_exits_with_1(cli: JobsCli) -> None:
    async with FakeLlm(rule=lambda _: Fault(401)) as llm:
        model = await cli.stack._model(llm)
        failed = await cli.types("jobs", "submit", "Halo", "-w", "--config", model)
    assert (failed.returncode, failed.stdout) == (1, "")
    assert "(model_key_invalid)" in failed.stderr
    for words, sentence in (
        (("jobs", "submit", "Halo", "--config", "nonsense"), "There is no model of this name"),
        (("jobs", "watch", str(new_id())), "There is no such job"),
        (("jobs", "cancel", str(new_id())), "job_not_found"),
        (("jobs", "list", "--status", "done"), "The platform refused"),
        (("jobs", "list", "--key", "aip_wrong"), "does not know this key"),
        (("dead-letters", "show", str(new_id())), "There is no such dead letter"),
        (("dead-letters", "list", "--queue", "x"), "There is no queue x"),
        (("queues", "reset-breaker", "x"), "No worker has a breaker x"),
    ):
        told = await cli.types(*words)
        assert told.returncode == 1
        assert told.stderr.startswith("ai-platform: ")
        assert sentence in told.stderr
        assert len(told.stderr.splitlines()) == 1


async def test_a_job_that_waits_is_cancelled_and_its_receiver_told(cli: JobsCli) -> None:
    made = await cli.stack.call("POST", "/v1/webhook-secret/rotate", key=cli.key)
    cli.stack.auditor.secret(made["secret"])
    async with FakeLlm(rule=lambda _: Fault(500)) as llm, Receiver() as receiver:
        model = await cli.stack._model(llm)
        submitted = await cli.types(
            "jobs", "submit", "Halo", "--config", model, "--callback-url", receiver.url
        )
        job = submitted.stdout.strip()
        told = await cli.types("jobs", "cancel", job)
        assert (told.returncode, told.stdout) == (0, f"{job} is cancelled\n")
        assert (await cli.types("jobs", "watch", job)).returncode == 1
        await until(lambda: receiver.got)
        (got,) = receiver.got
        assert verified(got, made["secret"])
        assert (got.json["type"], got.json["data"]["job_id"]) == ("job.cancelled", job)


async def test_a_batch_that_is_killed_goes_on_and_submits_nothing_twice(
    cli: JobsCli, tmp_path: Path
) -> None:
    source = tmp_path / "in.jsonl"
    out = tmp_path / "out.jsonl"
    source.write_text("".join(f'"Soal {number}"\n' for number in range(100)))
    words = ["jobs", "batch", str(source), "--out", str(out), "--config", "offline"]
    running = cli.starts(*words, "--at-once", "2")
    await until(lambda: out.exists() and out.read_bytes().count(b"\n") > 4)
    running.kill()
    running.communicate()
    assert running.returncode == -9
    done = out.read_bytes().count(b"\n")
    assert done < 100

    told = await cli.types(*words, timeout=150)

    assert told.returncode == 0, told.stderr
    assert f"100 completed, 0 failed; results: {out}" in told.stderr
    results = [json.loads(line) for line in out.read_text().splitlines()]
    assert sorted(result["line"] for result in results) == list(range(1, 101))
    jobs = await cli.stack.database.fetchval(
        "SELECT count(*) FROM jobs WHERE tenant_id = $1", cli.tenant
    )
    assert jobs == 100
    (batch_id,) = {result["batch_id"] for result in results}
    assert f"batch {batch_id}\n" in told.stderr


def rows_of(path, separator=","):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file, delimiter=separator))


def classify(folder, count, model):
    """Write a table and a schema, and return the command that classifies it."""
    rows = "".join(f"{number:04};Enak, {number}\n" for number in range(count))
    (folder / "in.csv").write_text(f"id;review text\n{rows}")
    schema = {"type": "object", "properties": {"mood": {"enum": ["good"]}}, "required": ["mood"]}
    (folder / "schema.json").write_text(json.dumps(schema))
    return [
        "jobs", "batch", str(folder / "in.csv"), "--prompt", "Classify: {{ review_text }}",
        "--schema", str(folder / "schema.json"), "--config", model,
        "--out", str(folder / "out.csv"),
    ]  # fmt: skip


@pytest.mark.parametrize(
    "stop", [signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.whole)]
)
async def test_a_table_is_classified_in_one_batch_across_an_interruption(cli, tmp_path, stop):
    count = 80
    words = classify(tmp_path, count, "offline")
    results = tmp_path / "out.csv.jsonl"
    running = cli.starts(*words, "--at-once", "2")
    await until(lambda: results.exists() and results.read_bytes().count(b"\n") > 4)
    running.send_signal(stop)
    _, stopped = await asyncio.to_thread(running.communicate)
    assert "run the same command to resume" in stopped
    assert {row["status"] for row in rows_of(tmp_path / "out.csv", ";")} == {
        "COMPLETED",
        "UNFINISHED",
    }

    told = await cli.types(*words, timeout=150)

    assert told.returncode == 0, told.stderr
    batch_id = stopped.split()[1]
    assert f"batch {batch_id} cost $0" in told.stderr
    assert (await cli.stack.call("GET", f"/v1/batches/{batch_id}", key=cli.key))["total"] == count
    found = [(row["id"], row["mood"], row["status"]) for row in rows_of(tmp_path / "out.csv", ";")]
    assert found == [(f"{number:04}", "good", "COMPLETED") for number in range(count)]


async def test_a_cancelled_batch_ends_its_command(cli, tmp_path):
    async with FakeLlm(rule=lambda _: Fault(500)) as llm:
        running = cli.starts(*classify(tmp_path, 50, await cli.stack._model(llm)))
        batch_id = (await asyncio.to_thread(running.stderr.readline)).split()[1]
        told = await cli.types("jobs", "cancel", "--batch", batch_id)
        await asyncio.to_thread(running.communicate, timeout=60)
    await cli.types("queues", "reset-breaker", "--all")

    assert told.stdout == f"batch {batch_id} is cancelled: 32 jobs stopped, cost $0\n"
    assert running.returncode == 1
    assert [row["status"] for row in rows_of(tmp_path / "out.csv", ";")] == ["CANCELLED"] * 50


async def test_a_cancelled_batch_is_not_retried_from_its_file(cli, tmp_path):
    async with FakeLlm(rule=lambda _: Fault(400)) as llm:
        words = classify(tmp_path, 2, await cli.stack._model(llm))
        batch_id = (await cli.types(*words)).stderr.split()[1]
        await cli.types("jobs", "cancel", "--batch", batch_id)
        failed = rows_of(tmp_path / "out.csv", ";")
        told = await cli.types(*words, "--retry-failed")

    assert f"batch {batch_id} is cancelled" in told.stderr
    assert [row["status"] for row in failed] == ["FAILED"] * 2
    assert rows_of(tmp_path / "out.csv", ";") == failed


async def test_invalid_lines_are_refused_while_the_others_run(cli, tmp_path):
    lines = [
        "Satu",
        "",
        {"prompt": "a", "typo": 1},
        "\0",
        {"prompt": "a", "config_name": "x"},
        "Dua",
    ]
    source = tmp_path / "in.jsonl"
    source.write_text("".join(f"{json.dumps(line)}\n" for line in lines))
    out = tmp_path / "out.csv"

    told = await cli.types("jobs", "batch", str(source), "--config", "offline", "--out", str(out))

    assert (told.returncode, "first failure, line 2: " in told.stderr) == (1, True)
    assert [row["error"].partition(":")[0] or row["status"] for row in rows_of(out)] == [
        "COMPLETED", "invalid_prompt", "validation_failed", "validation_failed",
        "unknown_llm_config", "COMPLETED",
    ]  # fmt: skip
    assert "typo: " in rows_of(out)[2]["error"]


async def test_a_table_fills_a_draft_template(cli, tmp_path):
    template = {"name": "cashier", "body": "Published"}
    await cli.stack.call("POST", "/v1/prompt-templates", template, key=cli.key, status=201)
    draft = {"body": "Draft for {{ shop_name }}", "publish": False}
    await cli.stack.call("PUT", "/v1/prompt-templates/cashier", draft, key=cli.key)
    (tmp_path / "in.csv").write_text("shop name,prompt\nBraga,Halo\n")

    async with FakeLlm(rule=lambda _: Say("=1+1")) as llm:
        told = await cli.types(
            "jobs", "batch", str(tmp_path / "in.csv"), "--out", str(tmp_path / "out.csv"),
            "--config", await cli.stack._model(llm), "--temperature", "0.5",
            "--template", "cashier", "--template-version", "2",
        )  # fmt: skip

    assert told.returncode == 0, told.stderr
    sent = llm.requests[0].body
    assert [message["content"] for message in sent["messages"]] == ["Draft for Braga", "Halo"]
    assert sent["temperature"] == 0.5
    assert rows_of(tmp_path / "out.csv")[0]["result"] == "'=1+1"


async def test_an_image_and_a_pdf_reach_the_model(cli, tmp_path):
    files = []
    for name in ("a.png", "a.pdf"):
        Image.new("RGB", (64, 64), "red").save(tmp_path / name)
        files += ["--file", str(tmp_path / name)]

    async with FakeLlm(rule=lambda _: Say("Red")) as llm:
        model = await cli.stack._model(llm)
        await cli.stack.database.execute(
            "UPDATE llm_configs SET sees_images = true WHERE name = $1", model
        )
        told = await cli.types("jobs", "submit", "Colour?", "-w", "--config", model, *files)

    assert (told.stdout, told.stderr) == ("Red\n", "")
    system, user = llm.requests[0].body["messages"]
    assert system["role"] == "system"
    assert [part["type"] for part in user["content"]].count("image_url") == 2


async def test_watching_shows_the_agents_at_work(cli):
    told = await cli.types(
        "jobs", "submit", "--multi", "--watch", "--config", "offline", "Write a greeting."
    )
    steps = [line.split()[1:3] for line in told.stderr.splitlines() if line.startswith("✓")]
    assert steps == [["moderation", "allowed"], ["router", "main"], ["main", "ok"]]


async def test_failed_jobs_are_retried_together(cli: JobsCli, tmp_path: Path) -> None:
    source = tmp_path / "in.jsonl"
    out = tmp_path / "out.jsonl"
    source.write_text('"Satu"\n"Dua"\n{"prompt": "Tiga", "config_name": "offline"}\n')

    async with FakeLlm(rule=lambda _: Fault(401)) as llm:
        model = await cli.stack._model(llm)
        body = {"jobs": [{"prompt": "Halo", "config_name": model}] * 3}
        batch = await cli.stack.call("POST", "/v1/jobs/batch", body, key=cli.key, status=202)
        for job in batch["job_ids"]:
            await cli.stack.call("GET", f"/v1/jobs/{job}?wait=30", key=cli.key)
        from_file = ("jobs", "batch", str(source), "--out", str(out), "--config", model)
        assert "1 completed, 2 failed" in (await cli.types(*from_file)).stderr

        told = await cli.types("jobs", "retry", "--failed", "--since", "1d", "--watch")
        assert (told.returncode, told.stdout) == (1, "5 retried\n"), told.stderr

        llm.begin_anew()
        await cli.types("queues", "reset-breaker", "--all")
        told = await cli.types("jobs", "retry", "--failed", "--batch", batch["batch_id"], "-w")
        assert (told.returncode, told.stderr) == (0, "3 completed, 0 failed\n")
        assert "3 completed, 0 failed" in (await cli.types(*from_file, "--retry-failed")).stderr

    assert sorted(json.loads(line)["line"] for line in out.read_text().splitlines()) == [1, 2, 3]
    printed = (await cli.types("jobs", "results", "--since", "1d")).stdout
    results = [json.loads(line) for line in printed.splitlines()]
    assert [result["status"] for result in results] == ["COMPLETED"] * 6
    assert [result["original_job_id"] for result in results[:3]] == batch["job_ids"]


async def test_an_open_breaker_is_seen_and_reset(cli: JobsCli) -> None:
    async with FakeLlm(rule=lambda _: Fault(500)) as llm:
        model = await cli.stack._model(llm)
        job = (await cli.types("jobs", "submit", "Halo", "--config", model)).stdout.strip()

        async def breaker() -> Any:
            found = (await cli.reads("queues", "status"))["breakers"]
            assert found != "unknown"
            return next((each for each in found if each["state"] == "open"), None)

        name = (await until(breaker))["name"]
        assert name.startswith("openai_compatible:fake-model:")
        shown = (await cli.types("queues", "status")).stdout
        assert name in shown
        assert "○ open" in shown

        llm.begin_anew()
        told = await cli.types("queues", "reset-breaker", name)
        assert told.stdout == "1 reset in 2 workers\n"
        assert await breaker() is None
        await cli.types("jobs", "cancel", job)


async def test_without_workers_the_breakers_are_unknown(cli: JobsCli) -> None:
    env = cli.environment | {"REDIS_URL": ""}
    told = await asyncio.to_thread(ai_platform, "queues", "status", env=env)
    assert told.returncode == 0
    assert "Circuit breakers: unknown" in told.stdout
    told = await asyncio.to_thread(ai_platform, "queues", "reset-breaker", "--all", env=env)
    assert told.returncode == 1
    assert "REDIS_URL is not set" in told.stderr


async def test_dead_letters_are_listed_shown_and_put_back(cli: JobsCli) -> None:
    jobs = []
    letters = [new_id() for _ in range(3)]
    for number, letter in enumerate(letters):
        submitted = await cli.types("jobs", "submit", f"Soal {number}", "--config", "offline")
        jobs.append(submitted.stdout.strip())
        assert (await cli.types("jobs", "watch", jobs[-1])).returncode == 0
        await cli.stack.database.execute(
            "INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, attempts, code,"
            " detail) VALUES ($1, $2, 'ai_tasks', 'job.run', $3, $4, 2, 'unexpected_error', 'X')",
            letter,
            cli.tenant,
            jobs[-1],
            json.dumps({"job_id": jobs[-1], "number": number}),
        )
    status = (await cli.reads("queues", "status"))["queues"]
    assert [each["dead"] for each in status if each["kind"] == "job.run"] == [3]

    listed = await cli.reads("dead-letters", "list", "--kind", "job.run")
    assert [each["id"] for each in listed] == [str(letter) for letter in letters[::-1]]
    assert str(letters[0]) in (await cli.types("dead-letters", "list")).stdout
    shown = await cli.reads("dead-letters", "show", str(letters[1]))
    assert (shown["payload"]["number"], shown["attempts"]) == (1, 2)

    told = await cli.types("dead-letters", "redrive", str(letters[0]))
    assert (told.returncode, told.stdout) == (0, "1 put back\n")
    twice = await cli.types("dead-letters", "redrive", str(letters[0]))
    assert (twice.returncode, "back in its queue" in twice.stderr) == (1, True)
    told = await cli.types("dead-letters", "redrive", "--all", "--kind", "job.run")
    assert told.stdout == "2 put back\n"
    told = await cli.types("dead-letters", "redrive", "--all", "--queue", "ai_tasks")
    assert told.stdout == "There are no dead letters to put back.\n"
    assert await cli.reads("dead-letters", "list", "--kind", "job.run") == []

    again = [job for job in await cli.reads("jobs", "list") if job["retry_of"]]
    assert {job["retry_of"] for job in again} == set(jobs)
    for job in again:
        assert (await cli.types("jobs", "watch", job["job_id"])).returncode == 0
