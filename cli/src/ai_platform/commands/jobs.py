"""``ai-platform jobs``."""

import json
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from typing import Annotated, Any
lazy import sys

import typer

from ai_platform.commands.arguments import DataDirOption, JsonOption, interruptible, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.embedded import credentials
lazy from ai_platform.jobs.batch import DEFAULT_WAITERS
lazy from ai_platform.jobs.client import JobsClient
lazy from ai_platform.jobs.display import JobWatchDisplay, describe_batch, jobs_table, screen
lazy from ai_platform.jobs.file_run import FileRun
lazy from ai_platform.jobs.job_fields import model_options, with_files
lazy from ai_platform.jobs.retries import retry_selection, selection_of
lazy from ai_platform.targets import base_url, data_dir_at
lazy from ai_platform.terminal import new_console

commands = typer.Typer(
    no_args_is_help=True, help="Submit and manage LLM jobs through the REST API."
)

UrlOption = Annotated[
    str | None,
    typer.Option(envvar="AI_PLATFORM_URL", help="Server URL; by default the local server."),
]
KeyOption = Annotated[
    str | None,
    typer.Option(
        envvar="AI_PLATFORM_API_KEY",
        show_envvar=True,
        help="API key; by default the local demo shop's.",
    ),
]
WatchOption = Annotated[
    bool, typer.Option("--watch", "-w", help="Stream the result as it is generated.")
]
JobArgument = Annotated[str, typer.Argument(metavar="JOB", help="The job's id.")]
ConfigOption = Annotated[
    str | None, typer.Option("--config", help="The model, e.g. default-smart or offline.")
]
TemplateOption = Annotated[
    str | None, typer.Option("--template", help="The system prompt template.")
]
TemplateVersionOption = Annotated[
    int | None, typer.Option(min=1, help="The template's version, which may be a draft.")
]
SchemaOption = Annotated[
    Path | None,
    typer.Option(
        metavar="FILE.json",
        exists=True,
        dir_okay=False,
        help="A JSON schema that the result must fit.",
    ),
]
TemperatureOption = Annotated[
    float | None, typer.Option(min=0, max=2, help="Replaces the model's temperature.")
]
MaxTokensOption = Annotated[
    int | None, typer.Option(min=1, help="The most tokens that the model may write.")
]
BatchOption = Annotated[str | None, typer.Option(metavar="ID", help="The jobs of this batch.")]
SinceOption = Annotated[
    str | None,
    typer.Option(metavar="TIME", help="Jobs created since: 30m, 2h, 1d or 2026-11-25T14:00."),
]
UntilOption = Annotated[str | None, typer.Option(metavar="TIME", help="Jobs created before this.")]


@commands.command("submit")
def submit(
    prompt: Annotated[str, typer.Argument(help="The prompt; - reads standard input.")],
    config: ConfigOption = None,
    template: TemplateOption = None,
    var: Annotated[
        list[str] | None, typer.Option(help="NAME=VALUE for the template, repeatable.")
    ] = None,
    multi: Annotated[bool, typer.Option("--multi", help="Use the multi-agent pipeline.")] = False,
    moderation: Annotated[
        bool,
        typer.Option("--moderation/--no-moderation", help="With --multi: moderate the prompt."),
    ] = True,
    metadata: Annotated[
        list[str] | None, typer.Option(help="Custom NAME=VALUE metadata, repeatable.")
    ] = None,
    priority: Annotated[int | None, typer.Option(min=-10, max=10)] = None,
    deadline: Annotated[float | None, typer.Option(help="Seconds after which it fails.")] = None,
    callback_url: Annotated[
        str | None, typer.Option(help="URL to notify when the job ends.")
    ] = None,
    idempotency_key: Annotated[
        str | None, typer.Option(help="Resubmitting with the same key returns the same job.")
    ] = None,
    watch: WatchOption = False,
    as_json: JsonOption = False,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
    agent_config: Annotated[
        str | None, typer.Option(help="With --multi: the name of the agent configurations.")
    ] = None,
    fallback_on_error: Annotated[
        bool,
        typer.Option(
            "--fallback-on-error",
            help="With --multi: the fallback agent answers after a provider's final error.",
        ),
    ] = False,
    file: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="PATH", exists=True, dir_okay=False, help="An image or a PDF, repeatable."
        ),
    ] = None,
    schema: SchemaOption = None,
    template_version: TemplateVersionOption = None,
    temperature: TemperatureOption = None,
    max_tokens: MaxTokensOption = None,
) -> None:
    """Submit a prompt and print the job's id.

    With --watch, wait for the result and exit with 1 if the job does not complete.
    """
    if multi and template is not None:
        typer.echo("--multi ignores --template. Choose templates with --agent-config.", err=True)

    job: dict[str, Any] = {
        "prompt": sys.stdin.read() if prompt == "-" else prompt,
        "config_name": config,
        "template_name": template,
        "pipeline": "multi" if multi else None,
        "needs_moderation": moderation if multi else None,
        "agent_config_name": agent_config,
        "fallback_on_error": fallback_on_error or None,
        "variables": _pairs(var, "--var"),
        "metadata": _pairs(metadata, "--metadata"),
        "priority": priority,
        "deadline_seconds": deadline,
        "callback_url": callback_url,
        "stream": watch or None,
    }
    body = {name: value for name, value in job.items() if value is not None}
    body |= model_options(schema, template_version, temperature, max_tokens)
    if file:
        body = with_files(body, file)

    async def work(client: JobsClient) -> None:
        accepted = await client.submit(body, key=idempotency_key)
        if watch:
            await _watch(client, accepted["job_id"], as_json=as_json)
        else:
            typer.echo(json.dumps(accepted) if as_json else accepted["job_id"])

    with_client(work, url, key, data_dir)


@commands.command("watch")
def watch(
    job: JobArgument,
    as_json: JsonOption = False,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
) -> None:
    """Follow a job until it ends. Exits with 1 if it does not complete."""

    async def work(client: JobsClient) -> None:
        await client.get(job)
        await _watch(client, job, as_json=as_json)

    with_client(work, url, key, data_dir)


@commands.command("list")
def list_jobs(
    status: Annotated[str | None, typer.Option(help="Filter by status.")] = None,
    limit: Annotated[int, typer.Option(min=1, max=10_000)] = 20,
    as_json: JsonOption = False,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
) -> None:
    """List the most recent jobs."""

    async def work(client: JobsClient) -> None:
        found = await client.list(status=status and status.upper(), limit=limit)
        if as_json:
            typer.echo(json.dumps(found))
        elif not found:
            typer.echo("There are no jobs; submit one with: ai-platform jobs submit PROMPT")
        else:
            console = screen()
            console.print(jobs_table(found, width=console.width))

    with_client(work, url, key, data_dir)


@commands.command("cancel")
def cancel(
    job: Annotated[str | None, typer.Argument(metavar="JOB", help="The job's id.")] = None,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
    batch: BatchOption = None,
) -> None:
    """Cancel a queued or running job, or all unfinished jobs of a batch."""
    if bool(job) == bool(batch):
        raise typer.BadParameter("give either JOB or --batch")

    async def work(client: JobsClient) -> None:
        if batch:
            typer.echo(describe_batch(await client.cancel_batch(batch)))
        elif job:
            await client.cancel(job)
            typer.echo(f"{job} is cancelled")

    with_client(work, url, key, data_dir)


@commands.command("retry")
def retry(
    job: Annotated[str | None, typer.Argument(metavar="JOB", help="The job's id.")] = None,
    watch: Annotated[
        bool, typer.Option("--watch", "-w", help="Wait, and show the result or the progress.")
    ] = False,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
    failed: Annotated[
        bool, typer.Option("--failed", help="Retry all failed jobs of --batch or --since.")
    ] = False,
    batch: BatchOption = None,
    since: SinceOption = None,
    until: UntilOption = None,
    error_code: Annotated[
        str | None, typer.Option(help="Only jobs that failed with this code.")
    ] = None,
) -> None:
    """Resubmit a finished job as a new job, and print its id.

    With --failed, resubmit the failed jobs of a batch or a period. That is safe to repeat: a job
    that has been retried is skipped, unless its retry has failed too.
    """
    if failed and job is None:
        selection = selection_of(batch, since, until)
        retry_all = partial(
            retry_selection, selection=selection, error_code=error_code, watch=watch
        )
        with_client(retry_all, url, key, data_dir)
        return
    if job is None or any((failed, batch, since, until, error_code)):
        raise typer.BadParameter("give either JOB, or --failed with --batch or --since")

    async def work(client: JobsClient) -> None:
        new_job = await client.retry(job)
        if watch:
            await _watch(client, new_job["job_id"], as_json=False)
        else:
            typer.echo(new_job["job_id"])

    with_client(work, url, key, data_dir)


@commands.command("results")
def results(
    batch: BatchOption = None,
    since: SinceOption = None,
    until: UntilOption = None,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
) -> None:
    """Print the jobs of a batch or a period as JSON lines, each as its newest retry."""
    selection = selection_of(batch, since, until)

    async def work(client: JobsClient) -> None:
        async for result in client.results(selection):
            typer.echo(json.dumps({"original_job_id": result["original_job_id"], **result["job"]}))

    with_client(work, url, key, data_dir)


@commands.command("batch")
def batch(
    file: Annotated[
        Path,
        typer.Argument(
            metavar="FILE",
            exists=True,
            dir_okay=False,
            help="A .csv with a header, or JSONL: a POST /v1/jobs body or a string per line.",
        ),
    ],
    out: Annotated[
        Path,
        typer.Option(
            "--out", dir_okay=False, help="The results: .csv, .tsv, .xlsx, or else JSONL."
        ),
    ],
    config: ConfigOption = None,
    template: TemplateOption = None,
    at_once: Annotated[
        int | None,
        typer.Option(min=1, max=500, help="Maximum unfinished jobs; by default a minute's work."),
    ] = None,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
    retry_failed: Annotated[
        bool,
        typer.Option("--retry-failed", help="Retry the failed jobs and replace their results."),
    ] = False,
    prompt: Annotated[
        str | None, typer.Option(help="Each CSV row's prompt, such as 'Review: {{ text }}'.")
    ] = None,
    schema: SchemaOption = None,
    template_version: TemplateVersionOption = None,
    temperature: TemperatureOption = None,
    max_tokens: MaxTokensOption = None,
) -> None:
    """Run every row of a CSV file, or every line of a JSONL file, as one batch.

    If interrupted, the same command resumes, and repeats no job that the server still has. A table
    keeps the input's order. JSONL results are written as jobs finish, each with its input `line`;
    jobs carry `batch_line` in their metadata. Exits with 0 if every job completed, otherwise
    with 1.
    """
    names = {"config_name": config, "template_name": template}
    defaults = {name: value for name, value in names.items() if value is not None}
    defaults |= model_options(schema, template_version, temperature, max_tokens)
    file_run = FileRun(file, out, prompt, defaults)

    stopped = f"Stopped; run the same command to resume. Results are in {out}"

    async def work(client: JobsClient) -> None:
        running = file_run.run(client, at_once=at_once, retry_failed=retry_failed)
        await interruptible(running, stopped)

    try:
        with_client(work, url, key, data_dir, connections=(at_once or DEFAULT_WAITERS) + 1)
    except KeyboardInterrupt as error:
        raise CommandFailed(stopped) from error


def with_client(
    work: Callable[[JobsClient], Awaitable[None]],
    url: str | None,
    key: str | None,
    path: Path | None,
    *,
    connections: int = 10,
) -> None:
    async def connected() -> None:
        address, secret = _access(url, key, path)
        async with JobsClient(address, secret, connections=connections) as client:
            await work(client)

    run(connected())


def _access(url: str | None, key: str | None, path: Path | None) -> tuple[str, str]:
    """Return the server URL and API key. The demo key is sent only to its own server."""
    data_dir = data_dir_at(path)
    if key is not None:
        return url or base_url(data_dir), key
    server = data_dir.running()
    demo = credentials.load_demo(data_dir)
    is_local = server is not None and url in (None, server.base_url)
    if server is not None and is_local and demo is not None and demo.api_key is not None:
        return server.base_url, demo.api_key
    if url is None:
        base_url(data_dir)  # raises if no local server runs, which is the more useful error
    raise CommandFailed(
        "This needs an API key: set AI_PLATFORM_API_KEY, or make one with: ai-platform keys create "
        "--tenant SLUG --name NAME --scope jobs:write (for ai-tests: --scope '*')"
    )


async def _watch(client: JobsClient, job_id: str, *, as_json: bool) -> None:
    if as_json:
        job = await client.ended(job_id)
        typer.echo(json.dumps(job))
    else:
        job = await JobWatchDisplay(client, new_console(), new_console(stderr=True)).until_ended(
            job_id
        )
    if job["status"] != "COMPLETED":
        raise typer.Exit(1)


def _pairs(given: list[str] | None, option: str) -> dict[str, Any] | None:
    """Parse NAME=VALUE options. VALUE is parsed as JSON if possible, otherwise it is a string."""
    if not given:
        return None
    pairs: dict[str, Any] = {}
    for pair in given:
        name, equals, value = pair.partition("=")
        if not name or not equals:
            raise typer.BadParameter(f"{option} is written NAME=VALUE")
        try:
            pairs[name] = json.loads(value)
        except ValueError:
            pairs[name] = value
    return pairs
