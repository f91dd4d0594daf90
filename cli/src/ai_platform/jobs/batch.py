"""Resumable batch submission of jobs from a JSONL file, without duplicates.

A journal, ``<results>.progress``, stores the run id before any submission, then each line's
submission start and job id. If a response was lost, the job is looked up by its metadata marker, or
resubmitted with the same idempotency key, which returns the original job.
"""

import asyncio
import codecs
import hashlib
import json
import math
import os
import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Any, Self
from uuid import uuid4

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import JobsClient, RequestRejected

Json = dict[str, Any]

LINE_METADATA_KEY = "batch_line"
"""The metadata key that links a job to its input line."""
_LINE_ENDS = {ord(sign): f"\\u{ord(sign):04x}" for sign in "\x85\u2028\u2029"}
"""Characters that JSON does not escape but some readers treat as line breaks."""


@dataclass(frozen=True)
class Line:
    """One job from the input file. ``number`` is its line number, from 1."""

    number: int
    job: Json


@dataclass
class BatchCounts:
    """The progress of a batch."""

    total: int
    completed: int = 0
    failed: int = 0

    @property
    def ended(self) -> int:
        return self.completed + self.failed

    def count(self, result: Json) -> None:
        if result["status"] == "COMPLETED":
            self.completed += 1
        else:
            self.failed += 1


def read_lines(path: Path) -> list[Line]:
    """Parse a JSONL file of ``POST /v1/jobs`` bodies or prompt strings, skipping empty lines.

    Raises:
        CommandFailed: a line is invalid.
    """
    lines = []
    for number, text in enumerate(_text_lines(path), start=1):
        if not text.strip():
            continue
        try:
            job = json.loads(text, parse_constant=_finite, parse_float=_finite)
            json.dumps(job, ensure_ascii=False).encode()
        except json.JSONDecodeError as error:
            cause = f"{error.msg} at column {error.colno}"
            raise CommandFailed(f"{path}, line {number} is no JSON: {cause}") from error
        except UnicodeEncodeError as error:
            cause = "half of an emoji (an unpaired \\ud800-\\udfff escape)"
            raise CommandFailed(f"{path}, line {number} has {cause}") from error
        except RecursionError as error:
            raise CommandFailed(f"{path}, line {number} is nested too deeply") from error
        except ValueError as error:
            raise CommandFailed(f"{path}, line {number} is no JSON: {error}") from error
        if isinstance(job, str):
            job = {"prompt": job}
        if not isinstance(job, dict):
            raise CommandFailed(f"{path}, line {number} is neither an object nor a text")
        lines.append(Line(number, job))
    if not lines:
        raise CommandFailed(f"{path} has no jobs")
    return lines


def _text_lines(path: Path) -> list[str]:
    """Decode UTF-8, or the UTF-16 that PowerShell's ``>`` writes, without byte-order marks."""
    data = path.read_bytes()
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        text = data.decode("utf-16" if is_utf16 else "utf-8")
    except UnicodeDecodeError as error:
        number = data.count(b"\n", 0, error.start) + 1
        raise CommandFailed(f"{path} is not written in UTF-8: see line {number}") from error
    # not splitlines(), which also splits at characters that a JSON string may hold
    return [line.lstrip("\ufeff") for line in re.split(r"\r\n?|\n", text)]


def _finite(text: str) -> float:
    if not math.isfinite(number := float(text)):
        raise ValueError(f"{text[:20]} is not a finite number; write null or a text instead")
    return number


@dataclass
class BatchFiles:
    """A batch's journal and results files. A line left partial by a crash is truncated on open."""

    run: str
    jobs: dict[int, str]
    """Job ids by line number."""
    begun: set[int]
    """Lines whose submission started, and which may have a job even without a recorded id."""
    ended: dict[int, Json]
    _journal: IO[bytes] = field(repr=False)
    _results: IO[bytes] = field(repr=False)
    retry_failed: bool = False

    @classmethod
    def open(cls, source: Path, out: Path, files: ExitStack, *, retry_failed: bool = False) -> Self:
        """Start a run, or resume the one in these files.

        With ``retry_failed``, the results of failed jobs are removed, so their lines run again.

        Raises:
            CommandFailed: the files belong to another input, or the results have no journal.
        """
        journal = out.with_name(out.name + ".progress")
        digest = hashlib.sha256(source.read_bytes()).hexdigest()
        if out.exists() and out.stat().st_size and not journal.exists():
            raise CommandFailed(f"{out} is there already; choose another --out")
        writing_journal, entries = _open(journal, files)
        if entries:
            head, *rest = entries
            if head.get("source_sha256") != digest:
                raise CommandFailed(
                    f"{source} is not what it was when {out} was begun; choose another --out"
                )
        else:
            head = {"run": uuid4().hex, "source_sha256": digest}
            rest = []
            _append(writing_journal, head)
            os.fsync(writing_journal.fileno())  # the run id must be durable before any submission

        if retry_failed:
            _remove_failed(out)
        writing_results, results = _open(out, files)
        return cls(
            run=head["run"],
            jobs={entry["line"]: entry["job_id"] for entry in rest if "job_id" in entry},
            begun={entry["line"] for entry in rest},
            ended={result["line"]: result for result in results},
            _journal=writing_journal,
            _results=writing_results,
            retry_failed=retry_failed,
        )

    def key(self, line: Line) -> str:
        """Return the line's idempotency key."""
        return f"batch-{self.run}-{line.number}"

    def marked(self, line: Line) -> Json:
        """Return the line's job with the metadata marker used to look it up."""
        metadata = line.job.get("metadata") or {}
        if not isinstance(metadata, dict):
            return line.job  # the server reports the invalid metadata
        return {**line.job, "metadata": {**metadata, LINE_METADATA_KEY: self.key(line)}}

    def begin(self, line: Line) -> None:
        _append(self._journal, {"line": line.number})

    def accepted(self, line: Line, job_id: str) -> None:
        self.jobs[line.number] = job_id
        _append(self._journal, {"line": line.number, "job_id": job_id})

    def end(self, line: Line, result: Json) -> None:
        self.ended[line.number] = {"line": line.number, **result}
        _append(self._results, self.ended[line.number])


async def run_batch(
    client: JobsClient,
    lines: list[Line],
    ledger: BatchFiles,
    *,
    at_once: int,
    defaults: Json,
    show: Callable[[BatchCounts], None],
) -> BatchCounts:
    """Run the unfinished lines, ``at_once`` at a time, and write their results to ``ledger``.

    ``defaults`` fill in fields that a line omits. A rejected job is recorded as a result.

    Raises:
        CommandFailed: the server is unreachable or rejects the key; the run can be resumed.
    """
    counts = BatchCounts(total=len(lines))
    for result in ledger.ended.values():
        counts.count(result)
    show(counts)
    waiting = iter([line for line in lines if line.number not in ledger.ended])

    async def work(taken: Iterator[Line]) -> None:
        for line in taken:
            result = await _run_line(client, line, ledger, defaults)
            ledger.end(line, result)
            counts.count(result)
            show(counts)

    tasks = [asyncio.create_task(work(waiting)) for _ in range(at_once)]
    try:
        await asyncio.gather(*tasks)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    return counts


async def _run_line(client: JobsClient, line: Line, ledger: BatchFiles, defaults: Json) -> Json:
    job_id = ledger.jobs.get(line.number)
    if job_id is not None and ledger.retry_failed:
        job_id = await _ensure_retried(client, line, ledger)
    if job_id is None:
        try:
            job_id = await _ensure_submitted(client, line, ledger, defaults)
        except RequestRejected as error:
            if error.status in (401, 403, 429, 503):
                raise  # it is not the line's fault
            return {"status": "REFUSED", "error": {"code": error.code, "detail": error.detail}}
        ledger.accepted(line, job_id)
    return await client.ended(job_id)


async def _ensure_retried(client: JobsClient, line: Line, ledger: BatchFiles) -> str | None:
    """Return the id of the line's newest job, or of a retry if that fails.

    A retry keeps the line's marker, so one that was made in another way is found too. Returns
    ``None`` if retention has removed the line's jobs.
    """
    job_id = await client.find(LINE_METADATA_KEY, ledger.key(line))
    if job_id is None:
        return None

    if (await client.ended(job_id))["status"] == "FAILED":
        job_id = str((await client.retry_once(job_id))["job_id"])
    ledger.accepted(line, job_id)
    return job_id


async def _ensure_submitted(
    client: JobsClient, line: Line, ledger: BatchFiles, defaults: Json
) -> str:
    """Return the line's job id, submitting the job if it does not exist."""
    key = ledger.key(line)
    job = {**defaults, **ledger.marked(line)}
    if line.number in ledger.begun:
        found = await client.find(LINE_METADATA_KEY, key)
        if found is not None:
            return found
    else:
        ledger.begin(line)
    try:
        return str((await client.submit_with_retry(job, key=key))["job_id"])
    except RequestRejected as error:
        if error.code != "outcome_unknown":
            raise
    # a server of 0.5.0 or older was interrupted long ago: the job either exists or never will
    found = await client.find(LINE_METADATA_KEY, key)
    if found is None:
        new_key = f"{key}-{uuid4().hex}"
        found = str((await client.submit_with_retry(job, key=new_key))["job_id"])
    return found


def _remove_failed(out: Path) -> None:
    """Rewrite the results without those of failed jobs. A crash leaves the old file whole."""
    rewritten = out.with_name(out.name + ".rewriting")
    with ExitStack() as files:
        _, results = _open(out, files)
        file, _ = _open(rewritten, files)
        file.truncate(0)
        rewritten.chmod(out.stat().st_mode)
        for result in results:
            if result["status"] != "FAILED":
                _append(file, result)
        os.fsync(file.fileno())
    rewritten.replace(out)


def _open(path: Path, files: ExitStack) -> tuple[IO[bytes], list[Json]]:
    try:
        file = files.enter_context(path.open("a+b"))
        file.seek(0)
        content = file.read()
        whole = content[: content.rfind(b"\n") + 1]
        entries = [json.loads(line) for line in whole.splitlines()]
    except (OSError, ValueError) as error:
        raise CommandFailed(f"{path} cannot be read or written: choose another --out") from error
    file.truncate(len(whole))
    return file, entries


def _append(file: IO[bytes], entry: Json) -> None:
    written = json.dumps(entry, ensure_ascii=False).translate(_LINE_ENDS)
    file.write(written.encode() + b"\n")
    file.flush()
