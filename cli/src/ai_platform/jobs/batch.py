"""Runs the jobs of a JSONL file, or other lines, as one batch that can resume."""

import asyncio
import json
import math
import re
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from ai_platform.errors import CommandFailed
from ai_platform.jobs.batch_sender import BatchSender
from ai_platform.jobs.client import JobsClient, Json, RequestRejected
from ai_platform.jobs.journal import LINE_METADATA_KEY, BatchFiles, Line
from shared.media.encoding import decode_text

DEFAULT_WAITERS = 32
"""Jobs that are waited for at once, each on its own connection."""
_MAX_UNFINISHED = 2000
_PACE_SECONDS = 60
_CANCEL_CHECK_SECONDS = 1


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
    """Decode UTF-8, or the UTF-16 that PowerShell's ``>`` writes. JSON allows no code page."""
    data = path.read_bytes()
    try:
        text, guess = decode_text(data)
    except ValueError as error:
        raise CommandFailed(f"{path} is damaged or not text; save it as UTF-8") from error
    if guess:
        number = data.decode(errors="replace").partition("\ufffd")[0].count("\n") + 1
        raise CommandFailed(f"{path} is not written in UTF-8: see line {number}")
    # not splitlines(), which also splits at characters that a JSON string may hold
    return [line.lstrip("\ufeff") for line in re.split(r"\r\n?|\n", text)]


def _finite(text: str) -> float:
    if not math.isfinite(number := float(text)):
        raise ValueError(f"{text[:20]} is not a finite number; write null or a text instead")
    return number


async def run_batch(
    client: JobsClient,
    lines: list[Line],
    ledger: BatchFiles,
    *,
    at_once: int | None,
    defaults: Json,
    show: Callable[[BatchCounts], None],
) -> BatchCounts:
    """Run the unfinished lines, and write their results to ``ledger``.

    At most ``at_once`` jobs are unfinished at a time. Without it, that follows the workers' pace.
    ``defaults`` fill in fields that a line omits. A rejected job is recorded as a result.

    Raises:
        CommandFailed: the server is unreachable or rejects the key; the run can be resumed.
    """
    run = _Run(client, lines, ledger, at_once, defaults, show)
    tasks = [asyncio.create_task(run.submit())]
    tasks += [asyncio.create_task(run.collect()) for _ in range(at_once or DEFAULT_WAITERS)]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        await asyncio.gather(*done)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    return run.counts


def _pace_seconds(lines: list[Line]) -> float:
    """Return how many seconds of work to queue. A job's deadline runs while it is queued."""
    given = (line.job.get("deadline_seconds") for line in lines)
    deadlines = [each for each in given if isinstance(each, int | float) and each > 0]
    return min([4 * _PACE_SECONDS, *deadlines]) / 4


class _Run:
    """One task submits lines while there is room, and the others collect results."""

    def __init__(
        self,
        client: JobsClient,
        lines: list[Line],
        ledger: BatchFiles,
        at_once: int | None,
        defaults: Json,
        show: Callable[[BatchCounts], None],
    ) -> None:
        self._client = client
        self._ledger = ledger
        self._at_once = at_once
        self._show = show
        self._open_lines = [line for line in lines if line.number not in ledger.ended]
        self._earlier_jobs = set(ledger.jobs)
        self._sender = BatchSender(client, ledger, defaults, self._follow, self._end)
        self._submitted: asyncio.Queue[Line] = asyncio.Queue()
        self._unfinished = 0
        self._end_times: deque[float] = deque(maxlen=_MAX_UNFINISHED - DEFAULT_WAITERS)
        self._pace_seconds = _pace_seconds(self._open_lines)
        self._has_room = asyncio.Event()
        self._cancel_check = asyncio.Lock()
        self._next_cancel_check = 0.0
        self._was_cancelled = False
        self.counts = BatchCounts(total=len(lines))
        for result in ledger.ended.values():
            self.counts.count(result)

    async def submit(self) -> None:
        """Return when every line has ended."""
        self._show(self.counts)
        await self._sender.resume(self._open_lines)
        while self._sender.unsent or self._unfinished:
            self._has_room.clear()
            if self._sender.unsent and (room := self._room()) > 0:
                await self._sender.send_next(room)
                self._show(self.counts)
            else:
                await self._has_room.wait()

    async def collect(self) -> None:
        while True:
            line = await self._submitted.get()
            if job := await self._ended_job(line):
                self._end(line, job)
                self._end_times.append(time.monotonic())
            else:
                self._sender.unsent.append(line)
            self._unfinished -= 1
            self._has_room.set()

    def _room(self) -> int:
        """Return how many jobs to submit now.

        The server counts the whole batch for each part, so wait for a quarter of the window.
        """
        window = self._at_once or self._paced_window()
        room = window - self._unfinished
        return room if room >= min(window // 4, len(self._sender.unsent)) else 0

    def _paced_window(self) -> int:
        while self._end_times and self._end_times[0] < time.monotonic() - self._pace_seconds:
            self._end_times.popleft()
        return DEFAULT_WAITERS + len(self._end_times)

    def _follow(self, line: Line) -> None:
        self._unfinished += 1
        self._submitted.put_nowait(line)

    def _end(self, line: Line, result: Json) -> None:
        if result["status"] == "CANCELLED":
            self._next_cancel_check = 0.0
        self._ledger.end(line, result)
        self.counts.count(result)
        self._show(self.counts)

    async def _ended_job(self, line: Line) -> Json | None:
        """Wait for the line's job. Returns ``None`` if retention has removed an earlier run's."""
        is_earlier = line.number in self._earlier_jobs
        self._earlier_jobs.discard(line.number)
        if is_earlier and self._ledger.retry_failed:
            job_id = await self._retry_if_failed(line)
            return await self._client.ended(job_id) if job_id else None
        try:
            return await self._client.ended(self._ledger.jobs[line.number])
        except RequestRejected as error:
            if is_earlier and error.code == "job_not_found":
                return None
            raise

    async def _retry_if_failed(self, line: Line) -> str | None:
        """Return the id of the line's newest job, which is a new retry if the last one failed.

        A retry keeps the line's marker, so one that was made in another way is found too.
        """
        job_id = await self._client.find(LINE_METADATA_KEY, self._ledger.key(line))
        if job_id is None:
            return None

        job = await self._client.ended(job_id)
        if job["status"] == "FAILED" and not await self._is_cancelled():
            job_id = str((await self._client.retry_once(job_id))["job_id"])
        self._ledger.accepted(line, job_id)
        return job_id

    async def _is_cancelled(self) -> bool:
        """The server accepts retries in a cancelled batch, so ask it now and then."""
        async with self._cancel_check:
            is_due = time.monotonic() >= self._next_cancel_check
            if is_due and self._ledger.batch_id and not self._was_cancelled:
                self._next_cancel_check = time.monotonic() + _CANCEL_CHECK_SECONDS
                self._was_cancelled = await self._client.is_cancelled(self._ledger.batch_id)
            return self._was_cancelled
