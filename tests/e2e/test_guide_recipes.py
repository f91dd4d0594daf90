"""The recipes in docs/development, followed literally in a copy of the tree."""

import asyncio
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from tests.mutants import scratch
from tests.mutants.hunt import address_for_copies
from tests.support.recipe import ROOT, NotAsWritten, Step, apply, follow, recipe
from tests.support.servers.postgres import PostgresForTests

RECIPES_IN_CI = (
    "add-a-model-provider",
    "add-a-payment-provider",
    "add-a-tool",
    "add-an-agent-node",
)
PYTEST = ".venv/bin/pytest "
A_JOB = "tests/integration/llm_worker/jobs/test_ollama_job.py"
A_JOB_OF_THE_NEW_PROVIDER = """
import asyncio
import re

from shared.kernel.json_codec import decode_json, encode_json

from gateway.interface.schemas.llm.models import LLMConfigBody
from llm_worker.domain.value_objects.provider import ProviderType
from tests.support.llm.job_path import JobPath

ANSWER = encode_json(
    {
        "message": {"role": "assistant", "content": "Buka jam delapan."},
        "done_reason": "stop",
        "prompt_eval_count": 21,
        "eval_count": 6,
    }
)


async def ollama(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    head = await reader.readuntil(b"\\r\\n\\r\\n")
    assert head.startswith(b"POST /api/chat HTTP/1.1")
    [length] = re.findall(rb"content-length: (\\d+)", head, re.IGNORECASE)
    await reader.readexactly(int(length))
    writer.write(
        b"HTTP/1.1 200 OK\\r\\ncontent-type: application/json\\r\\nconnection: close\\r\\n"
        b"content-length: %d\\r\\n\\r\\n%b" % (len(ANSWER), ANSWER)
    )
    writer.close()


async def test_a_job_is_answered(path: JobPath) -> None:
    async with await asyncio.start_server(ollama, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        url = f"http://127.0.0.1:{port}"
        await path.db.execute(INSERT.replace("http://127.0.0.1:11434", url))
        job = await path.submit("Kapan buka?", config_name="llama")
        await path.settle()
    found = await path.job(job)
    assert (found["status"], found["result"]) == ("COMPLETED", "Buka jam delapan.")
    assert (found["tokens_in"], found["tokens_out"]) == (21, 6)
    await path.assert_clean()


def test_shops_may_choose_it() -> None:
    body = LLMConfigBody.model_validate({"provider": "ollama", "model": "llama3.2"})
    assert body.provider is ProviderType("ollama")
"""


@pytest.fixture
def tree(tmp_path: Path) -> Path:
    return scratch.copy(ROOT, tmp_path / "tree")


def _one_command(commands: list[str]) -> Step:
    """Join pytest commands. A ``-k`` still selects only within its own command's file."""
    paths = []
    selections = []
    for command in commands:
        assert command.startswith(PYTEST), command
        named, _, keyword = command.removeprefix(PYTEST).strip().partition(" -k ")
        paths.append(named)
        if keyword:
            selections.append(f"({keyword} or not {Path(named).name})")
    return Step("sh", f"{PYTEST}-v {' '.join(paths)} -k '{' and '.join(selections)}'", None)


async def test_providers_a_tool_and_a_node_are_added_as_documented(tree: Path) -> None:
    """In one tree and one run of pytest, whose start costs more than a recipe's tests."""
    steps = [step for name in RECIPES_IN_CI for step in recipe(name)]
    changes = [step for step in steps if step.kind != "sh"]
    commands = [step.text for step in steps if step.kind == "sh"]

    [proved] = await follow([*changes, _one_command(commands)], tree)

    passed = "\n".join(line for line in proved.splitlines() if " PASSED" in line)
    for name in ("test_ollama_chat.py", "celengan", "test_find_ticket.py", "test_translator.py"):
        assert name in passed, proved
    await _is_in_our_style(steps, tree)


@pytest.mark.whole
@pytest.mark.parametrize("name", [*RECIPES_IN_CI, "add-an-endpoint"])
async def test_a_recipe_works_by_itself(name: str, tree: Path) -> None:
    steps = recipe(name)
    [proved] = await follow(steps, tree)
    assert " passed" in proved
    assert "failed" not in proved
    await _is_in_our_style(steps, tree)


@pytest.mark.parametrize("built_in_create", [pytest.param(False, marks=pytest.mark.whole), True])
async def test_that_provider_answers_jobs(
    built_in_create: bool, tree: Path, postgres: PostgresForTests
) -> None:
    """Through the queue, the database and the worker, with the documented row."""
    steps = [step for step in recipe("add-a-model-provider") if step.kind != "sh"]
    [insert] = [step.text for step in steps if step.kind == "sql"]
    if built_in_create:
        steps = [step for step in steps if not str(step.file).endswith("llm_factory.py")]
        steps += recipe("add-a-model-provider", "Building the model in `create()`")
    await follow(steps, tree)
    (tree / A_JOB).write_text(f"{A_JOB_OF_THE_NEW_PROVIDER}\nINSERT = {insert!r}\n")
    ended = await scratch.run(tree, [A_JOB], database=address_for_copies(postgres))
    assert (ended.trouble, ended.failures, ended.passed) == (None, (), 2)


@pytest.mark.whole
async def test_a_feature_is_added_from_the_table_to_the_translated_page(tree: Path) -> None:
    last = max((tree / "shared/persistence/migrations/versions").glob("[0-9]*.py")).name[:4]

    def numbered(text: str) -> str:
        return text.replace("MMMM", last).replace("NNNN", f"{int(last) + 1:04}")

    steps = [
        replace(step, text=numbered(step.text), file=step.file and numbered(step.file))
        for step in recipe("add-a-feature")
    ]
    untranslated, proved = await follow(steps, tree)
    assert untranslated == ""
    assert "2 passed" in proved
    await _is_in_our_style(steps, tree)


async def _is_in_our_style(steps: list[Step], tree: Path) -> None:
    """A recipe is read as an example."""
    changed = {step.file for step in steps if step.kind in ("python", "diff")}
    files = sorted(file for file in changed if file and file.endswith(".py"))
    for command in (["check"], ["format", "--check"]):
        ran = await asyncio.to_thread(
            subprocess.run,
            [".venv/bin/ruff", *command, "--no-cache", *files],
            cwd=tree,
            capture_output=True,
            text=True,
            check=False,
        )
        assert ran.returncode == 0, ran.stdout


def test_a_recipe_that_no_longer_fits_the_code_is_noticed(tmp_path: Path) -> None:
    (tmp_path / "shared").mkdir()
    file = tmp_path / "shared/a.py"
    file.write_text("first = 1\nsecond = 2\n")
    change = Step("diff", " second = 2\n+third = 3\n", "shared/a.py")
    apply(change, tmp_path)
    assert file.read_text() == "first = 1\nsecond = 2\nthird = 3\n"
    gone = Step("diff", "-fourth = 4\n+fifth = 5\n", "shared/a.py")
    with pytest.raises(NotAsWritten):
        apply(gone, tmp_path)
    with pytest.raises(NotAsWritten):
        apply(Step("python", "first = 1\n", "shared/a.py"), tmp_path)
