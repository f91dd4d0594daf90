"""Batches: whatever stops them and when, every line is submitted under one key and ends once."""

import asyncio
import csv
import hashlib
import json
import os
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from openpyxl import Workbook

from ai_platform.errors import CommandFailed
from ai_platform.jobs.batch import BatchFiles, read_lines, run_batch
from ai_platform.jobs.client import RequestRejected
from ai_platform.jobs.file_run import FileRun


class Killed(BaseException):
    """The process ends here."""


class Platform:
    """Batches and idempotency keys, as the server keeps them, and a place where the client dies."""

    def __init__(self):
        self.jobs = {}
        self.keys = {}
        self.parts = []
        self.unfinished = set()
        self.max_unfinished = 0
        self.dies_at = -1
        self.steps = 0
        self.refuses = None
        self.hides_jobs = False
        self.removed = set()
        self.batch_fields = {"cancelled_at": None, "cost": {"amount": "0"}}

    def _step(self):
        self.steps += 1
        if self.steps == self.dies_at:
            raise Killed

    async def submit_batch(self, request, *, key):
        self._step()
        await asyncio.sleep(0)
        if self.refuses is not None:
            raise self.refuses
        for index, job in enumerate(request["jobs"]):
            if job.get("prompt") == "":
                raise rejection(
                    422, "invalid_job_batch", f"job {index}: Empty", reason="invalid_prompt"
                )
        if key not in self.keys:
            self.parts.append(request)
            batch_id = request.get("batch_id", f"batch-{len(self.parts)}")
            job_ids = [self.add(job, batch_id) for job in request["jobs"]]
            self.keys[key] = {"batch_id": batch_id, "job_ids": job_ids, **self.batch_fields}
        self._step()  # it is there, and the response is lost
        return self.keys[key]

    def add(self, job, batch_id=None):
        job_id = f"job-{len(self.jobs)}"
        self.jobs[job_id] = job | {"batch_id": batch_id}
        self.unfinished.add(job_id)
        self.max_unfinished = max(self.max_unfinished, len(self.unfinished))
        return job_id

    async def find(self, name, value):
        self._step()
        found = [key for key, job in self.jobs.items() if job["metadata"][name] == value]
        return found[-1] if found and not self.hides_jobs else None

    async def get(self, job_id):
        return self.jobs[job_id]

    async def batch(self, batch_id):
        return {"batch_id": batch_id, **self.batch_fields}

    async def is_cancelled(self, batch_id):
        return self.batch_fields["cancelled_at"] is not None

    async def ended(self, job_id):
        self._step()
        await asyncio.sleep(0)
        if job_id in self.removed:
            raise rejection(404, "job_not_found")
        self.unfinished.discard(job_id)
        prompt = self.jobs[job_id]["prompt"]
        status = "FAILED" if prompt == "fail" else "COMPLETED"
        return {"job_id": job_id, "status": status, "result": prompt}

    async def retry_once(self, job_id):
        return {"job_id": self.add(self.jobs[job_id] | {"prompt": "retried"})}

    @property
    def batch_ids(self):
        return {job["batch_id"] for job in self.jobs.values()}


def rejection(status, code, detail="", **data):
    return RequestRejected("no", status=status, code=code, detail=detail, data=data)


async def batch(platform, source, out, at_once=1, defaults=None, **opening):
    with ExitStack() as files:
        return await run_batch(
            platform,
            read_lines(source),
            BatchFiles.open(source, out, files, **opening),
            at_once=at_once,
            defaults=defaults or {"config_name": "offline"},
            show=lambda tally: None,
        )


def results(out: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in out.read_text().splitlines()]


@pytest.fixture
def source(tmp_path: Path) -> Path:
    path = tmp_path / "in.jsonl"
    path.write_text('"satu"\n\n{"prompt": "dua", "config_name": "x"}\n"fail"\n"\u2028 empat"\n')
    return path


async def test_every_line_ends_in_the_results(source: Path, tmp_path: Path) -> None:
    platform = Platform()
    out = tmp_path / "out.jsonl"
    tally = await batch(platform, source, out, at_once=3)
    assert (tally.total, tally.completed, tally.failed) == (4, 3, 1)
    found = {result["line"]: result["result"] for result in results(out)}
    assert found == {1: "satu", 3: "dua", 4: "fail", 5: "\u2028 empat"}
    assert [job["config_name"] for job in platform.jobs.values()].count("offline") == 3


@pytest.mark.parametrize("server", ["normal", "has forgotten its keys", "is still storing"])
@pytest.mark.parametrize("at_once", [1, 3, None])
@pytest.mark.parametrize("dies_at", range(1, 7))
async def test_stopped_anywhere_it_goes_on_and_submits_nothing_twice(
    source, tmp_path, dies_at, at_once, server
):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.dies_at = dies_at
    with pytest.raises(Killed):
        await batch(platform, source, out, at_once)
    ended = results(out)
    platform.hides_jobs = server == "is still storing"
    if server == "has forgotten its keys":
        platform.keys.clear()

    tally = await batch(platform, source, out, at_once=2)

    assert (tally.ended, len(platform.jobs), platform.batch_ids) == (4, 4, {"batch-1"})
    assert sorted(result["line"] for result in results(out)) == [1, 3, 4, 5]
    assert results(out)[: len(ended)] == ended


async def test_a_released_journal_resumes(source, tmp_path):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    for line in (1, 3, 4):
        platform.add({"prompt": "old", "metadata": {"batch_line": f"batch-r-{line}"}})
    journal = [
        {"run": "r", "source_sha256": hashlib.sha256(source.read_bytes()).hexdigest()},
        *({"line": line} for line in (1, 3, 4, 5)),
        {"line": 1, "job_id": "job-0"},
        {"line": 3, "job_id": "job-1"},
    ]
    (tmp_path / "out.jsonl.progress").write_text("".join(f"{json.dumps(e)}\n" for e in journal))
    out.write_text('{"line": 1, "job_id": "job-0", "status": "COMPLETED"}\n')

    await batch(platform, source, out)

    found = {result["line"]: result["job_id"] for result in results(out)}
    assert found == {1: "job-0", 3: "job-1", 4: "job-2", 5: "job-3"}
    assert len(platform.jobs) == 4


@pytest.mark.parametrize(
    ("count", "length", "at_once"), [(5000, 1, None), (100, 1, 7), (100, 90_000, 100)]
)
async def test_a_long_file_is_one_batch_in_limited_parts(tmp_path, count, length, at_once):
    platform = Platform()
    source = tmp_path / "in.jsonl"
    source.write_text(f'"{"a" * length}"\n' * count)

    tally = await batch(platform, source, tmp_path / "out.jsonl", at_once)

    assert (tally.completed, len(platform.jobs), platform.batch_ids) == (count, count, {"batch-1"})
    assert max(len(part["jobs"]) for part in platform.parts) <= 1000
    assert max(len(json.dumps(part)) for part in platform.parts) < 5_000_000
    assert platform.max_unfinished <= (at_once or 2000)


async def test_slow_workers_get_few_jobs_so_that_no_deadline_passes(tmp_path, monkeypatch):
    monkeypatch.setattr("ai_platform.jobs.batch._PACE_SECONDS", -1)
    platform = Platform()
    source = tmp_path / "in.jsonl"
    source.write_text('"a"\n' * 200)
    await batch(platform, source, tmp_path / "out.jsonl", at_once=None)
    assert platform.max_unfinished == 32


class OneWorker(Platform):
    """Finishes one job at a time."""

    def __init__(self):
        super().__init__()
        self.worker = asyncio.Lock()

    async def ended(self, job_id):
        async with self.worker:
            await asyncio.sleep(0.001)
            return await super().ended(job_id)


async def test_a_part_waits_for_a_quarter_of_the_window(tmp_path):
    platform = OneWorker()
    source = tmp_path / "in.jsonl"
    source.write_text('"a"\n' * 103)
    await batch(platform, source, tmp_path / "out.jsonl", at_once=40)
    assert [len(part["jobs"]) for part in platform.parts] == [40, 10, 10, 10, 10, 10, 10, 3]


async def test_a_short_deadline_shortens_the_queue(tmp_path):
    platform = OneWorker()
    source = tmp_path / "in.jsonl"
    deadlines = [*[None] * 200, "invalid", -1, 0.02]
    source.write_text(
        "\n".join(json.dumps({"prompt": "a", "deadline_seconds": each}) for each in deadlines)
    )
    await batch(platform, source, tmp_path / "out.jsonl", at_once=None)
    assert 32 <= platform.max_unfinished <= 32 + 6


async def test_cancelling_a_batch_stops_its_retries(tmp_path):
    class CancelledAtFirstRetry(Platform):
        async def ended(self, job_id):
            job = await super().ended(job_id)
            if job["result"] != "retried":
                return job
            self.batch_fields["cancelled_at"] = "now"
            return job | {"status": "CANCELLED"}

    platform = CancelledAtFirstRetry()
    source = tmp_path / "in.jsonl"
    out = tmp_path / "out.jsonl"
    source.write_text('"fail"\n' * 3)
    await batch(platform, source, out)
    await batch(platform, source, out, retry_failed=True)
    assert [result["status"] for result in results(out)] == ["CANCELLED", "FAILED", "FAILED"]
    assert len(platform.jobs) == 4


async def test_a_cancelled_batch_ends_its_unsent_lines(source, tmp_path):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.refuses = rejection(409, "job_batch_cancelled")
    await batch(platform, source, out)
    assert [result["status"] for result in results(out)] == ["CANCELLED"] * 4
    assert platform.steps == 1


@pytest.mark.parametrize(("removed", "result"), [(False, "retried"), (True, "fail")])
async def test_retry_failed_runs_a_failed_line_once_more(source, tmp_path, removed, result):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    await batch(platform, source, out)
    platform.hides_jobs = removed
    platform.keys.clear()

    await batch(platform, source, out, retry_failed=True)

    assert len(results(out)) == 4
    assert (results(out)[-1]["job_id"], results(out)[-1]["result"]) == ("job-4", result)


async def test_a_line_whose_job_retention_has_removed_runs_again(source, tmp_path):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.dies_at = 3  # while it waits for the first job
    with pytest.raises(Killed):
        await batch(platform, source, out)
    platform.removed = set(platform.jobs)
    platform.keys.clear()

    await batch(platform, source, out)

    assert sorted(result["line"] for result in results(out)) == [1, 3, 4, 5]
    assert len(platform.jobs) == 5


async def test_a_job_of_this_run_that_is_gone_stops_the_batch(source, tmp_path):
    platform = Platform()
    platform.removed = {"job-0"}

    with pytest.raises(RequestRejected):
        await batch(platform, source, tmp_path / "out.jsonl")

    assert len(platform.jobs) == 1


async def test_a_template_version_is_not_applied_to_another_template(tmp_path):
    platform = Platform()
    source = tmp_path / "in.jsonl"
    source.write_text('"a"\n{"prompt": "b", "template_name": "other"}\n')
    defaults = {"template_name": "draft", "template_version": 2}
    await batch(platform, source, tmp_path / "out.jsonl", defaults=defaults)
    assert [job.get("template_version") for job in platform.jobs.values()] == [2, None]


async def test_rerunning_a_finished_batch_does_nothing(source: Path, tmp_path: Path) -> None:
    platform = Platform()
    out = tmp_path / "out.jsonl"
    await batch(platform, source, out)
    before = out.read_bytes()
    steps = platform.steps
    assert (await batch(platform, source, out)).ended == 4
    assert (out.read_bytes(), platform.steps) == (before, steps)


@pytest.mark.parametrize("cut", [1, 5, 30])
async def test_a_line_that_was_half_written_is_written_anew(
    source: Path, tmp_path: Path, cut: int
) -> None:
    platform = Platform()
    out = tmp_path / "out.jsonl"
    await batch(platform, source, out)
    for path in (out, out.with_name("out.jsonl.progress")):
        path.write_bytes(path.read_bytes()[:-cut])
    await batch(platform, source, out)
    assert [result["line"] for result in results(out)] == [1, 3, 4, 5]
    assert len(platform.jobs) == 4


async def test_another_results_file_is_another_run(source: Path, tmp_path: Path) -> None:
    platform = Platform()
    await batch(platform, source, tmp_path / "one.jsonl")
    await batch(platform, source, tmp_path / "two.jsonl")
    assert len(platform.jobs) == 8


async def test_a_line_that_cannot_be_accepted_is_a_result(tmp_path: Path) -> None:
    source = tmp_path / "in.jsonl"
    out = tmp_path / "out.jsonl"
    source.write_text('"satu"\n"dua"\n"tiga"\n""\n"lima"\n')
    platform = Platform()
    tally = await batch(platform, source, out, at_once=None)
    assert (tally.completed, tally.failed, platform.batch_ids) == (4, 1, {"batch-1"})
    error = {"code": "invalid_prompt", "detail": "Empty"}
    assert {"line": 4, "status": "REFUSED", "error": error} in results(out)


@pytest.mark.parametrize("status", [404, 408, 409])
async def test_an_error_about_a_line_refuses_it(source, tmp_path, status):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.refuses = rejection(status, "x")
    await batch(platform, source, out, at_once=None)
    assert [result["status"] for result in results(out)] == ["REFUSED"] * 4


@pytest.mark.parametrize(
    ("status", "code"),
    [
        *((status, "x") for status in (401, 403, 429, 502)),
        (404, None),
        (404, "not_found"),
        (409, "request_in_progress"),
    ],
)
async def test_an_error_that_no_line_caused_stops_the_batch(source, tmp_path, status, code):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.refuses = rejection(status, code)
    with pytest.raises(RequestRejected):
        await batch(platform, source, out)
    assert results(out) == []
    platform.refuses = None
    assert (await batch(platform, source, out)).ended == 4


async def test_files_that_do_not_belong_together_are_refused(source: Path, tmp_path: Path) -> None:
    out = tmp_path / "out.jsonl"
    out.write_text("{}\n")
    with pytest.raises(CommandFailed, match="is there already"):
        await batch(Platform(), source, out)
    assert out.read_text() == "{}\n"
    out.unlink()
    await batch(Platform(), source, out)
    with pytest.raises(CommandFailed, match="other options"):
        await batch(Platform(), source, out, options={"temperature": 1})
    source.write_text('"lain"\n')
    with pytest.raises(CommandFailed, match="is not what it was"):
        await batch(Platform(), source, out)


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ("{", "line 1 is no JSON"),
        ('"a"\n7', "line 2 is neither"),
        ("\n\n", "has no jobs"),
        ('"a"\n{"metadata": {"diskon": NaN}}', "line 2 .* NaN is not a finite number"),
        ('{"priority": -Infinity}', "line 1 .* -Infinity"),
        ('{"priority": 1e999}', "line 1 .* 1e999"),
        ('"\\ud83d"', "line 1 has half of an emoji"),
        pytest.param("[" * 100_000, "line 1 is nested too deeply", id="nested"),
    ],
)
def test_a_file_that_cannot_be_read_is_told_by_its_line(
    tmp_path: Path, content: str, words: str
) -> None:
    source = tmp_path / "in.jsonl"
    source.write_text(content)
    with pytest.raises(CommandFailed, match=words):
        read_lines(source)


async def test_a_pipe_is_read(tmp_path):
    reading, writing = os.pipe()
    os.write(writing, b'"hai"\n')
    os.close(writing)
    try:
        await run_file(Platform(), Path(f"/dev/fd/{reading}"), tmp_path / "out.jsonl")
    finally:
        os.close(reading)

    assert [result["result"] for result in results(tmp_path / "out.jsonl")] == ["hai"]


@pytest.mark.parametrize("name", ["in.xlsx", "in.csv"])
def test_a_workbook_is_refused_with_what_to_do(tmp_path, name):
    Workbook().save(tmp_path / name)
    with pytest.raises(CommandFailed, match="is a workbook; save it as CSV UTF-8"):
        FileRun(tmp_path / name, tmp_path / "out.csv", "Classify {{ review }}", {})


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_saved_on_windows_is_read(tmp_path: Path, encoding: str) -> None:
    source = tmp_path / "in.jsonl"
    source.write_bytes('{"prompt": "é"}\r\n"b"\r\n'.encode(encoding))
    assert [line.job for line in read_lines(source)] == [{"prompt": "é"}, {"prompt": "b"}]


async def run_file(platform, source, out, **defaults):
    await FileRun(source, out, None, defaults).run(platform, at_once=1, retry_failed=False)


def table(path):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


@pytest.mark.parametrize("option", ["config_name", "template_name"])
async def test_a_run_resumes_only_with_its_model_and_template(tmp_path, option):
    source = tmp_path / "in.jsonl"
    source.write_text('"a"\n')
    await run_file(Platform(), source, tmp_path / "out.jsonl", **{option: "one"})
    with pytest.raises(CommandFailed, match="other options"):
        await run_file(Platform(), source, tmp_path / "out.jsonl", **{option: "two"})


async def test_a_released_run_stays_jsonl_under_any_name_and_options(tmp_path):
    source = tmp_path / "in.csv"
    source.write_text('"a"\n"b"\n')
    head = {"run": "r", "source_sha256": hashlib.sha256(source.read_bytes()).hexdigest()}
    (tmp_path / "out.csv.progress").write_text(json.dumps(head) + "\n")
    await run_file(Platform(), source, tmp_path / "out.csv", config_name="other")
    assert [result["result"] for result in results(tmp_path / "out.csv")] == ["a", "b"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
async def test_json_objects_are_jsonl_under_any_name(tmp_path, encoding):
    source = tmp_path / "in.csv"
    source.write_text('{"prompt": "a"}\r\n"b"\r\n', encoding=encoding)
    await run_file(Platform(), source, tmp_path / "out.jsonl")
    assert [result["result"] for result in results(tmp_path / "out.jsonl")] == ["a", "b"]


async def test_the_input_is_never_overwritten(tmp_path):
    source = tmp_path / "in.csv"
    source.write_text("a\n1\n")
    with pytest.raises(CommandFailed, match="is there already"):
        await run_file(Platform(), source, source)
    assert source.read_text() == "a\n1\n"


@pytest.mark.parametrize(
    ("read", "name", "written"), [(",", "o.csv", ","), (";", "o.csv", ";"), (";", "o.tsv", "\t")]
)
async def test_a_table_is_quoted_and_keeps_its_separator(tmp_path, read, name, written):
    source = tmp_path / "in.csv"
    source.write_text(f'id{read}prompt\n1{read}"ok;=1+1;"\n')
    await run_file(Platform(), source, tmp_path / name)
    row = (tmp_path / name).read_text(encoding="utf-8").splitlines()[1]
    assert row == '"1"|"ok;=1+1;"|"ok;=1+1;"|"COMPLETED"|""|"job-0"'.replace("|", written)


async def test_a_table_shows_messages_and_tool_calls(tmp_path):
    calls = [{"id": "1", "function": {"name": "stock"}}]

    class CallsTools(Platform):
        async def ended(self, job_id):
            return {"job_id": job_id, "status": "COMPLETED", "result": "", "tool_calls": calls}

    parts = [{"type": "text", "text": "Parts"}, {"type": "image_url"}]
    chats = [
        [{"role": "user", "content": "First"}, {"role": "user", "content": "Last"}, {"role": "x"}],
        [{"role": "user", "content": parts}],
        7,
    ]
    source = tmp_path / "in.jsonl"
    source.write_text("\n".join(json.dumps({"messages": chat}) for chat in chats))
    await run_file(CallsTools(), source, tmp_path / "out.csv")
    rows = table(tmp_path / "out.csv")
    assert [row["prompt"] for row in rows] == ["Last", "Parts", ""]
    assert json.loads(rows[0]["result"]) == {"tool_calls": calls}


async def test_a_run_that_stops_early_writes_its_table(source, tmp_path):
    platform = Platform()
    platform.dies_at = 4
    with pytest.raises(Killed):
        await run_file(platform, source, tmp_path / "out.csv")
    statuses = [row["status"] for row in table(tmp_path / "out.csv")]
    assert statuses == ["COMPLETED", "UNFINISHED", "UNFINISHED", "UNFINISHED"]


@pytest.mark.parametrize("model", ["offline", "nope"])
async def test_a_run_without_a_job_starts_again(source, tmp_path, model):
    platform = Platform()
    out = tmp_path / "out.jsonl"
    platform.refuses = rejection(422, "invalid_job_batch", "job 0: No model", reason="unknown")
    await batch(platform, source, out, options={"config_name": "nope"})
    assert {result["status"] for result in results(out)} == {"REFUSED"}

    platform.refuses = None
    tally = await batch(platform, source, out, options={"config_name": model})
    assert (tally.completed, len(results(out))) == (3, 4)
