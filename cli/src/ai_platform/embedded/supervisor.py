"""The process supervisor behind ``ai-platform up``.

It starts PostgreSQL and Valkey and migrates the schema, while the web process imports its modules.
Then it starts the worker, loads the demo shops, and lets the web process serve. A process that
exits is restarted. On Ctrl-C or SIGTERM, web and worker drain before the servers stop. If the
supervisor is killed, the kernel ends them all.
"""

import asyncio
import os
import shutil
import signal
import time
import urllib.error
import urllib.request
from collections.abc import Coroutine, Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from pydantic import SecretStr

from ai_platform.backup.automatic import AutomaticBackups
from ai_platform.demo.opening import close_demo_login, ensure_demo_shop, published_catalogues
from ai_platform.demo.real_model import (
    chosen_models,
    offer_real_model,
    use_real_model,
    withdraw_real_model,
)
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.credentials import Credentials, DemoCredentials
from ai_platform.embedded.data_dir import RunningServer, runtime_dir
from ai_platform.embedded.environment import Addresses, has_simulator, service_environment
from ai_platform.embedded.logs import LogTail, expire_logs, readable
from ai_platform.embedded.options import UpOptions
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.embedded.prepare import create_empty_database
from ai_platform.embedded.processes import PostgresProcess, ServiceProcess, ValkeyProcess
from ai_platform.embedded.restarts import SupervisedProcess, keep_running
from ai_platform.embedded.screen import Screen
from ai_platform.embedded.valkey import EmbeddedValkey
from ai_platform.targets import key_ring
from shared.config.settings import BackupSettings, DatabaseSettings, RetentionSettings
from shared.kernel.demo import DEMO_SLUGS
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
lazy from gateway.application.services.setup.opening import SetupLinks
lazy from gateway.infrastructure.persistence.setup import SqlSetup

_SLOW_START_SECONDS = 30.0


class Supervisor:
    """One run of the platform on one data directory."""

    def __init__(self, options: UpOptions, screen: Screen) -> None:
        self._options = options
        self._screen = screen
        self._servers: list[SupervisedProcess] = []
        self._services: list[ServiceProcess] = []
        self._tasks: list[asyncio.Task[None]] = []
        self._catalogues: list[str] = []
        self._real_model: str | None = None
        self._chosen_models: dict[str, str] = {}
        self._postgres: EmbeddedPostgres | None = None
        self._valkey: EmbeddedValkey | None = None
        self._backups: AutomaticBackups | None = None
        self._owes_upload = False
        self._last_upload: asyncio.Task[None] | None = None
        self._runtime_dir = runtime_dir(options.data_dir.path)
        self._started_at = time.monotonic()

    async def run(self) -> None:
        """Run until a signal asks to stop.

        Raises:
            CommandFailed: it cannot start; nothing is left running.
        """
        with self._options.data_dir.claimed():
            main_task = asyncio.create_task(self._supervise())
            self._on_signals(main_task)
            with suppress(asyncio.CancelledError):
                await main_task

    def _on_signals(self, main_task: asyncio.Task[None]) -> None:
        def stop() -> None:
            if main_task.cancelling():  # asked twice: do not wait for the drain
                self._kill_services()
                self._skip_last_upload()
            else:
                main_task.cancel()
                self._screen.note("Stopping")

        loop = asyncio.get_running_loop()
        for signum in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            # a signal that we were started to ignore (nohup) stays ignored
            if signal.getsignal(signum) is not signal.SIG_IGN:
                loop.add_signal_handler(signum, stop)

    async def _supervise(self) -> None:
        try:
            data_dir = self._options.data_dir
            credentials = stored.load_or_generate(data_dir)
            if BackupSettings().backup_s3_bucket:  # the upload before a migration needs the key
                credentials = stored.with_recovery_key(data_dir, credentials)
                place = "RECOVERY_KEY" if os.environ.get("RECOVERY_KEY") else data_dir.credentials
                self._screen.note(f"Keep a copy of the backups' recovery key, which is in {place}")
            addresses = self._choose_servers()
            environment = self._environment(addresses, credentials)
            web = self._add_service("web", environment)
            # Only the slower of the two: on two cores, a third busy process delays the migrations.
            web.preload()
            await self._start_servers(addresses)
            if not self._options.is_private:
                await self._close_demo_login(environment)
            await self._prepare_demo_model(environment)
            await self._start_service(self._add_service("worker", environment))
            demo = await self._open_shop(environment)
            setup_link = await self._setup_link(environment)
            await self._start_service(web)  # last, so that /ready implies the demo shops
            await self._until_ready()
            self._announce(addresses, demo, setup_link)
            if self._backups is not None:
                self._spawn(self._backups.run_daily())
                self._owes_upload = True
            if days := RetentionSettings().retention_logs_days:
                self._spawn(expire_logs(self._options.data_dir.logs, days, say=self._screen.note))
            await asyncio.gather(*self._tasks)
        finally:
            await self._stop()

    def _choose_servers(self) -> Addresses:
        """Take the environment's servers, or else embedded ones, which are not started yet."""
        data_dir = self._options.data_dir.path
        if not (redis := os.environ.get("REDIS_URL")):
            self._valkey = EmbeddedValkey(data_dir, self._runtime_dir)
            redis = self._valkey.url
        if given := os.environ.get("DATABASE_URL"):
            owner = os.environ.get("DATABASE_MIGRATION_URL") or None
            return Addresses(database=given, migration=owner, redis=redis)
        self._postgres = EmbeddedPostgres(data_dir)
        return Addresses.embedded_database(self._postgres, redis=redis)

    async def _start_servers(self, addresses: Addresses) -> None:
        """Start the embedded servers, and migrate the schema."""
        if self._valkey is not None:
            await self._start_server(ValkeyProcess(self._valkey))
        has_bucket = BackupSettings().backup_s3_bucket is not None
        if self._postgres is not None:
            await self._start_server(PostgresProcess(self._postgres))
            await self._back_up_and_migrate(await create_empty_database(self._postgres))
        elif owner := addresses.migration:
            await (self._back_up_and_migrate(owner) if has_bucket else migrate(owner))
        elif has_bucket:
            self._screen.note("No backups are uploaded: DATABASE_MIGRATION_URL is not set")

    async def _back_up_and_migrate(self, owner: str) -> None:
        self._backups = AutomaticBackups(
            data_dir=self._options.data_dir,
            owner_url=owner,
            say=self._screen.note,
            keep=self._options.keep_backups,
        )
        await self._backups.before_migration()
        await migrate(owner)
        await self._backups.schedule().postpone()
        self._spawn(self._backups.watch_replacement())

    async def _start_server(self, process: SupervisedProcess) -> None:
        self._servers.append(process)
        await process.start()
        self._watch(process)

    def _environment(self, addresses: Addresses, credentials: Credentials) -> dict[str, str]:
        run_dir = self._runtime_dir / "run"
        # heartbeats of a run that was killed must not make this one look ready
        shutil.rmtree(run_dir, ignore_errors=True)
        run_dir.mkdir(mode=0o700)
        environment = service_environment(
            os.environ, self._options, addresses, credentials, run_dir
        )
        if previous := stored.previous_master_key(credentials):
            environment["MASTER_KEY_PREVIOUS"] = previous
        if stored.uses_stored_master_key():
            environment["MASTER_KEY_FILE"] = str(self._options.data_dir.credentials)
        return environment

    def _add_service(self, name: str, environment: Mapping[str, str]) -> ServiceProcess:
        """Return a service that is not started yet, and follow its log."""
        log = self._options.data_dir.logs / f"{name}.log"
        process = ServiceProcess(
            name, f"ai_platform.embedded.{name}", environment=environment, log=log
        )
        self._services.append(process)
        self._spawn(self._follow(LogTail(log)))
        return process

    async def _start_service(self, process: ServiceProcess) -> None:
        await process.start()
        self._watch(process)

    async def _close_demo_login(self, environment: Mapping[str, str]) -> None:
        """Runs before the gateway listens, and with --no-demo too."""
        url = SecretStr(environment["DATABASE_URL"])
        async with open_database(DatabaseSettings(database_url=url)) as database:
            if await close_demo_login(self._options.data_dir, database):
                self._screen.note(
                    "Others can reach this server: the demo key and password no longer work"
                )

    async def _prepare_demo_model(self, environment: Mapping[str, str]) -> None:
        """Runs before the worker starts, and with --no-demo too."""
        url = SecretStr(environment["DATABASE_URL"])
        async with open_database(DatabaseSettings(database_url=url)) as database:
            if self._options.real_model:
                self._real_model = await offer_real_model(database, environment)
            else:
                await withdraw_real_model(self._options.data_dir, database)

    async def _open_shop(self, environment: Mapping[str, str]) -> DemoCredentials | None:
        if not self._options.demo:
            return None
        url = SecretStr(environment["DATABASE_URL"])
        async with open_database(DatabaseSettings(database_url=url)) as database:
            demo = await ensure_demo_shop(
                self._options.data_dir,
                database,
                key_ring(environment["MASTER_KEY"], environment.get("MASTER_KEY_PREVIOUS")),
                SecretStr(environment["API_KEY_PEPPER"]),
                login=self._options.is_private,
                history=self._options.demo_history,
            )
            if self._options.real_model:
                await use_real_model(self._options.data_dir, database)
            self._chosen_models = await chosen_models(self._options.data_dir, database)
            self._catalogues = await published_catalogues(self._options.data_dir, database)
        return demo

    async def _setup_link(self, environment: Mapping[str, str]) -> str | None:
        url = SecretStr(environment["DATABASE_URL"])
        async with open_database(DatabaseSettings(database_url=url)) as database:
            links = SetupLinks(SqlSetup(database), environment["PUBLIC_BASE_URL"])
            return await links.issue_first(demo_slug=DEMO_SLUGS)

    def _watch(self, process: SupervisedProcess) -> None:
        self._spawn(keep_running(process, say=self._screen.note, monotonic=time.monotonic))

    def _spawn(self, work: Coroutine[Any, Any, None]) -> None:
        self._tasks.append(asyncio.create_task(work))

    async def _follow(self, tail: LogTail) -> None:
        while True:
            for line in tail.lines():
                shown = readable(line, verbose=self._options.verbose)
                if shown is not None:
                    self._screen.log(shown)
            await asyncio.sleep(0.5)

    async def _until_ready(self) -> None:
        warn_at = time.monotonic() + _SLOW_START_SECONDS
        while not await asyncio.to_thread(_is_ok, f"{self._options.base_url}/ready"):
            if time.monotonic() > warn_at:
                logs = self._options.data_dir.logs
                self._screen.note(f"Still not ready; see the logs in {logs}")
                warn_at += _SLOW_START_SECONDS
            await asyncio.sleep(0.1)

    def _announce(
        self, addresses: Addresses, demo: DemoCredentials | None, setup_link: str | None
    ) -> None:
        # the operator's own URLs may contain passwords, so they are not written to the file
        self._options.data_dir.announce(
            RunningServer(
                pid=os.getpid(),
                base_url=self._options.base_url,
                database_url=addresses.database if self._postgres else None,
                database_migration_url=addresses.migration if self._postgres else None,
                redis_url=addresses.redis if self._valkey else None,
                demo_login=self._options.is_private,
                follows_stored_key=stored.uses_stored_master_key(),
            )
        )
        elapsed = timedelta(seconds=time.monotonic() - self._started_at)
        self._screen.ready(
            self._options,
            took=elapsed,
            demo=demo,
            other_demos=stored.load_demos(self._options.data_dir)[1:] if demo else (),
            catalogues=self._catalogues,
            has_simulator=has_simulator(os.environ),
            setup_link=setup_link,
            real_model=self._real_model,
            chosen_models=self._chosen_models,
        )

    def _kill_services(self) -> None:
        for process in self._services:
            process.kill()

    def _skip_last_upload(self) -> None:
        self._owes_upload = False
        if self._last_upload is not None:
            self._last_upload.cancel()

    async def _stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await asyncio.gather(*(process.stop() for process in self._services))

        if self._backups is not None and self._owes_upload:
            self._last_upload = asyncio.create_task(self._backups.schedule().upload_last())
            await asyncio.wait([self._last_upload])  # the servers stop however it ends

        for server in self._servers:
            await server.stop()
        shutil.rmtree(self._runtime_dir, ignore_errors=True)


def _is_ok(url: str) -> bool:
    """Return whether a GET returns 200, bypassing any proxy."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(url, timeout=2) as response:
            return int(response.status) == 200
    except OSError, urllib.error.URLError:
        return False
