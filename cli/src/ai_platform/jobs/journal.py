"""The files from which an interrupted batch resumes.

The journal, ``<results>.progress``, stores the run id before any submission, then each line's
submission start and job id. The results file has one JSON line for each line that has ended.
"""

import hashlib
import json
import os
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Self
from uuid import uuid4

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import Json

LINE_METADATA_KEY = "batch_line"
"""The metadata key that links a job to its input line."""
_LINE_ENDS = {ord(sign): f"\\u{ord(sign):04x}" for sign in "\x85\u2028\u2029"}
"""Characters that JSON does not escape but some readers treat as line breaks."""


@dataclass(frozen=True)
class Line:
    """One job from the input file. ``number`` is its line or row number, from 1."""

    number: int
    job: Json


def journal_of(results: Path) -> Path:
    return results.with_name(results.name + ".progress")


def is_released_run(results: Path) -> bool:
    """Return whether a release to 0.7.0 began these results. Its journal records no options."""
    head = first_object(journal_of(results))
    return head is not None and "options" not in head


def first_object(path: Path) -> Json | None:
    """Return a file's first line, if that is a JSON object."""
    try:
        value = json.loads(path.read_bytes().lstrip().partition(b"\n")[0])
    except OSError, ValueError, RecursionError:
        return None
    return value if isinstance(value, dict) else None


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
    batch_id: str | None = None
    """The server's batch, once it has accepted a part."""
    parts: dict[int, str] = field(default_factory=dict)
    """The part in which each line was last sent, as of opening. Releases to 0.7.0 wrote none."""

    @classmethod
    def open(
        cls,
        source: Path,
        out: Path,
        files: ExitStack,
        *,
        retry_failed: bool = False,
        options: Json | None = None,
        table: Path | None = None,
    ) -> Self:
        """Start a run, or resume the one in these files.

        With ``retry_failed``, the results of failed jobs are removed, so their lines run again.
        A run that has created no job starts again. Another resumes only with the ``options`` that
        it began with, if its journal has them.
        ``table`` is another file that the run will write.

        Raises:
            CommandFailed: the files belong to another input, or the results have no journal.
        """
        journal = journal_of(out)
        digest = hashlib.sha256(source.read_bytes()).hexdigest()
        for path in filter(None, (table, out)):
            if path.exists() and path.stat().st_size and not journal.exists():
                raise CommandFailed(f"{path} is there already; choose another --out")
        writing_journal, entries = _open(journal, files)
        if entries and _has_no_job(out, entries):
            out.write_bytes(b"")
            writing_journal.truncate(0)
            entries = []
        if entries:
            head, *rest = entries
            if head.get("source_sha256") != digest:
                raise CommandFailed(
                    f"{source} is not what it was when {out} was begun; choose another --out"
                )
            if head.get("options", options) != options:
                raise CommandFailed(
                    f"{out} was begun with other options; repeat them, or choose another --out"
                )
        else:
            head = {"run": uuid4().hex, "source_sha256": digest, "options": options}
            rest = []
            _append(writing_journal, head)
            os.fsync(writing_journal.fileno())  # the run id must be durable before any submission

        if retry_failed:
            _remove_failed(out)
        writing_results, results = _open(out, files)
        batch_ids = (entry["batch_id"] for entry in reversed(rest) if entry.get("batch_id"))
        return cls(
            run=head["run"],
            jobs={entry["line"]: entry["job_id"] for entry in rest if "job_id" in entry},
            begun={entry["line"] for entry in rest},
            ended={result["line"]: result for result in results},
            _journal=writing_journal,
            _results=writing_results,
            retry_failed=retry_failed,
            batch_id=next(batch_ids, None),
            parts={entry["line"]: entry["part"] for entry in rest if entry.get("part")},
        )

    def key(self, line: Line) -> str:
        """Return the line's marker, which is unique to this run."""
        return f"batch-{self.run}-{line.number}"

    def marked(self, line: Line) -> Json:
        """Return the line's job with the metadata marker used to look it up."""
        metadata = line.job.get("metadata") or {}
        if not isinstance(metadata, dict):
            return line.job  # the server reports the invalid metadata
        return {**line.job, "metadata": {**metadata, LINE_METADATA_KEY: self.key(line)}}

    def use_batch(self, batch_id: str | None) -> None:
        """Add later parts to this batch, or to a new one."""
        self.batch_id = batch_id

    def begin(self, line: Line, part: str | None = None) -> None:
        _append(self._journal, {"line": line.number, "part": part})

    def accepted(self, line: Line, job_id: str) -> None:
        self.jobs[line.number] = job_id
        _append(self._journal, {"line": line.number, "job_id": job_id, "batch_id": self.batch_id})

    def end(self, line: Line, result: Json) -> None:
        self.ended[line.number] = {"line": line.number, **result}
        _append(self._results, self.ended[line.number])


def _has_no_job(out: Path, entries: list[Json]) -> bool:
    """Return whether the server refused every line that was sent, as for a mistyped model."""
    with ExitStack() as files:
        _, results = _open(out, files)
    refused = {result["line"] for result in results if result["status"] == "REFUSED"}
    return all(entry["line"] in refused for entry in entries[1:])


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
