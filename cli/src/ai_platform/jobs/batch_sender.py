"""Sends lines to the server as the parts of one batch, each line once.

The server accepts all jobs of a part or none. If its response was lost, the jobs are found by their
metadata markers, or the same part is sent again under the same idempotency key.
"""

import hashlib
import json
from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from ai_platform.jobs.client import JobsClient, Json, RequestRejected
from ai_platform.jobs.journal import LINE_METADATA_KEY, BatchFiles, Line

_MAX_PART_JOBS = 1000
_MAX_PART_BYTES = 4_000_000
"""Below every release's body limit. A larger line is sent alone."""


@dataclass
class BatchSender:
    """Passes each line to ``on_accepted`` once it has a job, or to ``on_refused``."""

    client: JobsClient
    ledger: BatchFiles
    defaults: Json
    on_accepted: Callable[[Line], None]
    on_refused: Callable[[Line, Json], None]
    unsent: deque[Line] = field(default_factory=deque)

    async def resume(self, lines: Sequence[Line]) -> None:
        """Take the lines that have no result, and settle those that were sent with no response."""
        unanswered: defaultdict[str | int, list[Line]] = defaultdict(list)
        for line in lines:
            if line.number in self.ledger.jobs:
                self.on_accepted(line)
            elif line.number in self.ledger.begun:
                unanswered[self.ledger.parts.get(line.number, line.number)].append(line)
            else:
                self.unsent.append(line)

        for first, *others in unanswered.values():
            if await self._recover(first):
                self.unsent.extend([line for line in others if not await self._recover(line)])
            elif first.number in self.ledger.parts:
                await self._send([first, *others])  # the server may still be storing this part
            else:
                self.unsent.appendleft(first)

    async def send_next(self, max_jobs: int) -> None:
        part: list[Line] = []
        size = 0
        while self.unsent and len(part) < min(max_jobs, _MAX_PART_JOBS):
            size += len(json.dumps(self._job(self.unsent[0])))
            if part and size > _MAX_PART_BYTES:
                break
            part.append(self.unsent.popleft())
        await self._send(part)

    async def _recover(self, line: Line) -> bool:
        """Look for the line's job, because the server forgets idempotency keys after a day."""
        job_id = await self.client.find(LINE_METADATA_KEY, self.ledger.key(line))
        if job_id is None:
            return False

        if self.ledger.batch_id is None and (found := (await self.client.get(job_id))["batch_id"]):
            self.ledger.use_batch(found)
        self._accept(line, job_id)
        return True

    async def _send(self, part: Sequence[Line]) -> None:
        for line in part:
            self.ledger.begin(line, f"{part[0].number}-{part[-1].number}")
        request: Json = {"jobs": [self._job(line) for line in part]}
        if self.ledger.batch_id is not None:
            request["batch_id"] = self.ledger.batch_id
        key = hashlib.sha256(json.dumps([self.ledger.run, request]).encode()).hexdigest()

        try:
            batch = await self.client.submit_batch(request, key=key)
        except RequestRejected as error:
            await self._handle_rejection(part, error)
            return

        self.ledger.use_batch(batch["batch_id"])
        for line, job_id in zip(part, batch["job_ids"], strict=True):
            self._accept(line, job_id)

    async def _handle_rejection(self, part: Sequence[Line], error: RequestRejected) -> None:
        if error.code == "job_batch_cancelled":
            for line in (*part, *self.unsent):
                self.on_refused(line, _result("CANCELLED", error))
            self.unsent.clear()
        elif error.code == "job_batch_not_found":  # retention has removed it
            self.ledger.use_batch(None)
            await self._send(part)
        elif not _is_about_lines(error):
            raise error
        elif len(part) == 1:
            self.on_refused(part[0], _result("REFUSED", error))
        else:  # not every error names its job, so halve the part until it stands alone
            await self._send(part[: len(part) // 2])
            await self._send(part[len(part) // 2 :])

    def _accept(self, line: Line, job_id: str) -> None:
        self.ledger.accepted(line, job_id)
        self.on_accepted(line)

    def _job(self, line: Line) -> Json:
        defaults = dict(self.defaults)
        if line.job.get("template_name") not in (None, defaults.get("template_name")):
            defaults.pop("template_version", None)  # it is a version of another template
        return defaults | self.ledger.marked(line)


def _is_about_lines(error: RequestRejected) -> bool:
    if error.status in (404, 409):  # unless the URL is wrong, or the part may have been stored
        return error.code not in (None, "not_found", "request_in_progress", "outcome_unknown")
    return error.status in (400, 408, 413, 422)


def _result(status: str, error: RequestRejected) -> Json:
    """Report the error as the job alone would have got it."""
    code = error.data.get("reason") if error.code == "invalid_job_batch" else None
    detail = error.detail.removeprefix("job 0: ")
    return {"status": status, "error": {"code": code or error.code, "detail": detail}}
