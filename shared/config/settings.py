"""Settings of all services, as small frozen groups read from the environment.

Only `main`, `worker` and `bootstrap` modules read them; other code receives the values it needs.
`.env.example` documents every variable, and a test keeps the two in sync.
"""

from datetime import timedelta
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from pathlib import Path
from typing import Annotated, Any, Literal
from urllib.parse import urlsplit

from pydantic import (
    AfterValidator,
    BeforeValidator,
    Field,
    SecretStr,
    ValidationInfo,
    field_validator,
)
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict


def _seconds(value: Any) -> Any:
    return timedelta(seconds=float(value)) if isinstance(value, str | int | float) else value


def _positive(value: timedelta) -> timedelta:
    if value <= timedelta(0):
        raise ValueError("must be more than 0 seconds")
    return value


def _not_negative(value: timedelta) -> timedelta:
    if value < timedelta(0):
        raise ValueError("must not be negative")
    return value


def _comma_separated(value: Any) -> Any:
    if isinstance(value, str):
        return tuple(part.strip() for part in value.split(",") if part.strip())
    return value


def _networks(value: Any) -> Any:
    return tuple(ip_network(each, strict=False) for each in _comma_separated(value))


def is_public_url(url: str | None) -> bool:
    """Check whether a URL names something other than this machine's loopback interface."""
    if url is None or not url.strip():
        return False
    try:
        host = urlsplit(url.strip()).hostname or ""
        return host != "localhost" and not ip_address(host).is_loopback
    except ValueError:
        return True


def _blank_is_unset(value: Any) -> Any:
    """An env file's ``NAME=`` means the same as no line at all."""
    return None if isinstance(value, str) and not value.strip() else value


def _server_address(value: str | None) -> str | None:
    if value is None:
        return None
    parts = urlsplit(value)
    if parts.scheme not in ("http", "https") or not parts.hostname or parts.port == 0:
        raise ValueError("must start with http:// or https:// and name a host")
    return value.rstrip("/")


def _secret_url(value: SecretStr | None) -> SecretStr | None:
    if value and " " in str(_server_address(value.get_secret_value())):
        raise ValueError("must not contain spaces")
    return value


Region = Annotated[str, AfterValidator(lambda region: region.strip() or "us-east-1")]
"""The region of a bucket. A blank one would be signed as it is, and refused."""

Seconds = Annotated[timedelta, BeforeValidator(_seconds), AfterValidator(_positive)]
"""A duration written as a number of seconds, more than zero."""

SecondsOrZero = Annotated[timedelta, BeforeValidator(_seconds), AfterValidator(_not_negative)]
"""A duration written as a number of seconds; zero switches the wait off."""

CommaSeparated = Annotated[tuple[str, ...], NoDecode, BeforeValidator(_comma_separated)]

Secret = Annotated[SecretStr | None, BeforeValidator(_blank_is_unset)]
Text = Annotated[str | None, BeforeValidator(_blank_is_unset)]
Days = Annotated[Annotated[int, Field(ge=1, le=36500)] | None, BeforeValidator(_blank_is_unset)]
ServerAddress = Annotated[
    str | None, BeforeValidator(_blank_is_unset), AfterValidator(_server_address)
]
"""The base URL of an HTTP server, without a trailing slash."""


def _hosts(*servers: str | None) -> tuple[str, ...]:
    """Return ``host:port`` of each configured server, in the format of OUTBOUND_ALLOW_HOSTS."""
    found = [urlsplit(server) for server in servers if server is not None]
    return tuple(
        f"{parts.hostname}:{parts.port or (443 if parts.scheme == 'https' else 80)}"
        for parts in found
    )


def _paired(secret: SecretStr | None, info: ValidationInfo, key_id: str) -> SecretStr | None:
    if (secret is None) != (info.data.get(key_id) is None):
        raise ValueError(f"must be set together with {key_id.upper()}")
    return secret


class Group(BaseSettings):
    """Base class of a settings group. Each field is read from its name in upper case."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", case_sensitive=False)


class DatabaseSettings(Group):
    database_url: Secret = None
    """Runtime role; a URL as psql takes it, `?sslmode=` included. Unset means embedded."""
    database_migration_url: Secret = None
    """Owner role, used by migrations only."""
    database_pool_size: int = Field(default=8, ge=1)
    database_max_overflow: int = Field(default=0, ge=0)
    database_pool_recycle_seconds: Seconds = timedelta(seconds=3600)
    database_pool_timeout_seconds: Seconds = timedelta(seconds=10)
    """Maximum wait for a free connection before `Unavailable`. The gateway uses 0.25 s."""


class CacheSettings(Group):
    redis_url: Secret = None
    """If unset, each process uses its own in-memory cache."""
    redis_job_ttl: Seconds = timedelta(seconds=3600)
    conversation_ttl: Seconds = timedelta(seconds=86400)
    """Time to live of a conversation's cached prompt context."""


class QueueSettings(Group):
    rabbitmq_url: Secret = None
    """Unset means that PostgreSQL carries the queues."""
    rabbitmq_task_queue: str = "ai_tasks"
    rabbitmq_crm_queue: str = "crm_tasks"
    rabbitmq_wa_queue: str = "wa_messages"
    queue_lease_seconds: Seconds = timedelta(seconds=30)
    queue_sweep_seconds: Seconds = timedelta(seconds=5)
    """How often hints that the broker lost are noticed; half of the delay that a purge may cost."""
    queue_poll_seconds: Seconds = timedelta(seconds=1)
    queue_hint_after_seconds: SecondsOrZero | None = None
    """When a task is announced through RabbitMQ. Unset: at once, and workers poll PostgreSQL while
    the broker is down. Above 0: only if no worker claimed it within this time. 0: at once, and
    workers claim nothing else, so tasks wait while the broker is down."""
    worker_concurrency: int = Field(default=32, ge=1)
    worker_drain_seconds: Seconds = timedelta(seconds=25)


class LlmSettings(Group):
    openai_api_key: Secret = None
    anthropic_api_key: Secret = None
    llm_key_env_allow: CommaSeparated = ("OPENAI_API_KEY", "ANTHROPIC_API_KEY", "LLM_KEY_*")
    """Names (or patterns with `*`) of variables that `llm_configs.api_key_env` may point at."""
    llm_default_timeout_seconds: Seconds = timedelta(seconds=120)
    llm_chat_timeout_seconds: Seconds = timedelta(seconds=30)
    """Timeout of one model call while a customer waits in a chat."""
    llm_max_retries: int = Field(default=3, ge=0)
    llm_retry_initial_delay: Seconds = timedelta(seconds=1)
    llm_retry_max_delay: Seconds = timedelta(seconds=60)
    llm_retry_budget_floor: int = Field(default=3, ge=0)
    """Retries a minute that a process may always make within its calls to one provider account."""
    llm_provider_concurrency: int = Field(default=64, ge=1)
    """Maximum concurrent calls per provider, model and key, in each worker process."""
    circuit_breaker_failure_threshold: int = Field(default=5, ge=1)
    circuit_breaker_success_threshold: int = Field(default=2, ge=1)
    circuit_breaker_timeout_seconds: Seconds = timedelta(seconds=60)
    job_default_max_retries: int = Field(default=3, ge=0, le=20)
    job_default_needs_moderation: bool = False
    job_refusal_is_result: bool = True
    """Whether "I can't help with that" completes a job. False makes it an invalid response."""


class WahaSettings(Group):
    waha_server_url: ServerAddress = None
    """Seeds the WAHA channel of DEFAULT_TENANT, and hosts the numbers of all shops.

    Its host and port are allowed even if they are private or use plain HTTP.
    """
    waha_api_key: Secret = None
    waha_timeout_seconds: Seconds = timedelta(seconds=30)
    send_pace_seconds: SecondsOrZero = timedelta(seconds=1)
    """Minimum time between two messages from one number."""
    typing_seconds_per_character: SecondsOrZero = timedelta(seconds=0.03)
    typing_max_seconds: SecondsOrZero = timedelta(seconds=5)


class PaymentSettings(Group):
    """Payment provider settings. The keys seed DEFAULT_TENANT's accounts and no others."""

    midtrans_server_key: Secret = None
    midtrans_is_production: bool = False
    midtrans_server_url: ServerAddress = None
    """Replaces Midtrans' URLs for every shop, for tests. May be a private address."""
    xendit_secret_key: Secret = None
    xendit_callback_token: Secret = None
    xendit_server_url: ServerAddress = None
    """Replaces Xendit's URL in the same way."""
    moota_server_url: ServerAddress = None
    """Replaces Moota's URL in the same way."""


class CourierSettings(Group):
    biteship_server_url: ServerAddress = None
    """Replaces Biteship's URL for every shop, for tests. May be a private address."""


class SecuritySettings(Group):
    master_key: Secret = None
    """32 random bytes in base64; wraps every tenant's own key."""
    master_key_previous: Secret = None
    """Also accepted for unwrapping, while the master key is rotated."""
    master_key_file: Annotated[Path | None, BeforeValidator(_blank_is_unset)] = None
    """A ``credentials.json`` whose rotated keys are picked up without a restart. Set by ``up``."""
    api_key_pepper: Secret = None
    """32 random bytes in base64; API keys are stored as HMAC under it."""
    outbound_allow_hosts: CommaSeparated = ()
    """`host` or `host:port` entries that are allowed even if private or plain HTTP."""
    default_tenant: Text = None
    """Slug of the tenant that the WAHA_* and MIDTRANS_* variables seed."""


class HttpSettings(Group):
    http_host: str = "127.0.0.1"
    http_port: int = Field(default=8000, ge=0, le=65535)
    http_keep_alive_seconds: Seconds = timedelta(seconds=130)
    """The timeout of an idle connection, and of a request's headers. It must exceed a proxy's idle
    timeout (Caddy's is two minutes), or the proxy reuses a closing connection and returns 502."""
    http_published_address: Text = None
    """The ``host:port`` at which a container's port is published. Compose sets it."""
    public_base_url: Text = None
    """The gateway's external URL, used to build webhook URLs."""
    trusted_proxies: Annotated[
        tuple[IPv4Network | IPv6Network, ...], NoDecode, BeforeValidator(_networks)
    ] = ()
    """Addresses or networks of the proxies whose ``X-Forwarded-For`` names the client."""
    simulator_enabled: bool = False
    """Enables simulated customers. They pay in the sandbox if the shop has no payment account."""
    demo_enabled: bool = False
    """Creates demo credentials. Rejected together with a non-loopback host."""
    media_dir: Annotated[Path | None, BeforeValidator(_blank_is_unset)] = None
    """Folder for product images and chat attachments, shared by all services.

    If unset, no files are accepted.
    """

    @property
    def is_public(self) -> bool:
        """True if others reach the gateway; a request from loopback may then be a proxy's."""
        return is_public_url(self.public_base_url)

    @property
    def base_url(self) -> str:
        """The gateway's external URL, without a trailing slash."""
        local_url = f"http://{self.http_host}:{self.http_port}"
        return (self.public_base_url or local_url).rstrip("/")

    @property
    def browser_url(self) -> str:
        """`base_url` for a link that a person opens: never a container's name or a wildcard."""
        parts = urlsplit(self.base_url)
        if parts.hostname not in ("gateway", "0.0.0.0"):  # noqa: S104
            return self.base_url
        host, _, port = (self.http_published_address or f":{parts.port or 80}").rpartition(":")
        host = host.strip("[]")
        if host in ("", "127.0.0.1", "0.0.0.0", "::"):  # noqa: S104
            host = "localhost"
        return f"http://[{host}]:{port}" if ":" in host else f"http://{host}:{port}"


class BucketSettings(Group):
    media_s3_bucket: Text = None
    """If set, new media files are stored in this S3-compatible bucket instead of MEDIA_DIR."""
    media_s3_prefix: Text = None
    media_s3_endpoint: ServerAddress = None
    """Unset means Amazon S3."""
    media_s3_region: Region = "us-east-1"
    media_s3_access_key_id: Text = None
    """If unset, the AWS_* variables or the machine's role are used."""
    media_s3_secret_access_key: Secret = None

    @field_validator("media_s3_secret_access_key")
    @classmethod
    def _require_both(cls, secret: SecretStr | None, info: ValidationInfo) -> SecretStr | None:
        return _paired(secret, info, "media_s3_access_key_id")


class BackupSettings(Group):
    backup_s3_bucket: Text = None
    """If set, encrypted backups are uploaded to this S3-compatible bucket."""
    backup_s3_prefix: Text = None
    backup_s3_endpoint: ServerAddress = None
    backup_s3_region: Region = "us-east-1"
    backup_s3_access_key_id: Text = None
    backup_s3_secret_access_key: Secret = None
    recovery_key: Secret = None
    """The age identity that encrypts them. It opens every shop's data."""
    backup_settings_file: Annotated[Path | None, BeforeValidator(_blank_is_unset)] = None
    """The installation's ``.env``, which they include."""
    waha_sessions_dir: Annotated[Path | None, BeforeValidator(_blank_is_unset)] = None
    """WAHA's folder of sessions, which they include."""

    @field_validator("backup_s3_secret_access_key")
    @classmethod
    def _require_both(cls, secret: SecretStr | None, info: ValidationInfo) -> SecretStr | None:
        return _paired(secret, info, "backup_s3_access_key_id")


class EmailSettings(Group):
    smtp_host: Text = None
    """If unset, no e-mail is sent, and invitation and password links are only shown."""
    smtp_port: int = Field(default=587, ge=1, le=65535)
    """Port 465 uses TLS from the start; others use STARTTLS."""
    smtp_username: Text = None
    smtp_password: Secret = None
    smtp_from: Text = None
    """The sender's address. By default the user name."""

    @property
    def sender(self) -> str:
        name = self.smtp_username or "no-reply"
        return self.smtp_from or (name if "@" in name else f"{name}@{self.smtp_host}")


class ConversationSettings(Group):
    message_buffer_initial_delay: SecondsOrZero = timedelta(seconds=2)
    """Quiet time after the customer's last message before the AI replies."""
    message_buffer_max_delay: SecondsOrZero = timedelta(seconds=10)
    """Maximum wait since the first unanswered message."""
    conversation_lease_seconds: Seconds = timedelta(seconds=30)
    turn_deadline_seconds: Seconds = timedelta(seconds=90)
    turns_per_customer_hour: int = Field(default=60, ge=1)
    """AI replies per customer and hour. Beyond that the conversation is handed over to staff."""
    unknown_send_seconds: Seconds = timedelta(seconds=60)
    """Time that a send with an unknown outcome waits for its echo or a history check."""


class RetentionSettings(Group):
    """How long each kind of data is kept. Unset means forever."""

    retention_raw_events_days: Days = None
    retention_journals_days: Days = None
    retention_jobs_days: Days = None
    retention_deliveries_days: Days = None
    retention_chat_files_days: Days = None
    retention_bank_texts_days: Days = None
    retention_logs_days: Days = None
    """Applies to the log files of ``ai-platform up``."""


class ObservabilitySettings(Group):
    log_level: Literal["DEBUG", "INFO", "WARNING", "ERROR"] = "INFO"
    log_format: Literal["json", "console"] = "json"
    metrics_host: str = "127.0.0.1"
    """The address of ``metrics_port``, which asks for no key."""
    metrics_port: Annotated[int | None, BeforeValidator(_blank_is_unset)] = None
    """Workers open this port for `/metrics`; unset opens none."""
    run_dir: Annotated[Path | None, BeforeValidator(_blank_is_unset)] = None
    """Folder of heartbeat files and metric sockets."""
    ready_services: CommaSeparated = ()
    """Services whose heartbeat `/ready` waits for."""
    otel_exporter_otlp_endpoint: Text = None
    """If set, traces are exported. OpenTelemetry reads this and its other variables itself."""
    heartbeat_url: Annotated[Secret, AfterValidator(_secret_url)] = None
    """The gateway calls it every minute while messages can be answered."""

    @property
    def heartbeat_hosts(self) -> tuple[str, ...]:
        """The monitor as an allowed host: the operator chose it, so it may be private."""
        return _hosts(self.heartbeat_url.get_secret_value()) if self.heartbeat_url else ()


class EmbeddingSettings(Group):
    embedding_model: str = ""
    """Empty means that search is lexical only."""
    embedding_base_url: ServerAddress = None
    embedding_api_key: Secret = None

    @property
    def server(self) -> str | None:
        """The OpenAI-compatible server, or ``None`` for a model that runs in the process."""
        default = "https://api.openai.com/v1" if self.embedding_api_key else None
        return self.embedding_base_url or default

    @property
    def hosts(self) -> tuple[str, ...]:
        """The server as an allowed host: the operator chose it, so it may be private."""
        return _hosts(self.server)


class TranscriptionSettings(Group):
    transcription_model: str = ""
    """Empty means that each shop's own provider transcribes, if it takes audio."""
    transcription_base_url: ServerAddress = None
    transcription_api_key: Secret = None
    transcription_language: str = Field(default="", pattern="^([a-z]{2})?$")
    """An ISO 639-1 code. Empty lets the model detect the language."""

    @property
    def server(self) -> str | None:
        """The OpenAI-compatible server, or ``None`` for a model that runs in the process."""
        default = "https://api.openai.com/v1" if self.transcription_api_key else None
        return self.transcription_base_url or default

    @property
    def hosts(self) -> tuple[str, ...]:
        """The server as an allowed host: the operator chose it, so it may be private."""
        return _hosts(self.server)


class PlatformSettings(Group):
    """All settings groups. Each service reads the ones it needs."""

    database: DatabaseSettings = Field(default_factory=DatabaseSettings)
    cache: CacheSettings = Field(default_factory=CacheSettings)
    queue: QueueSettings = Field(default_factory=QueueSettings)
    llm: LlmSettings = Field(default_factory=LlmSettings)
    waha: WahaSettings = Field(default_factory=WahaSettings)
    payments: PaymentSettings = Field(default_factory=PaymentSettings)
    couriers: CourierSettings = Field(default_factory=CourierSettings)
    security: SecuritySettings = Field(default_factory=SecuritySettings)
    http: HttpSettings = Field(default_factory=HttpSettings)
    conversation: ConversationSettings = Field(default_factory=ConversationSettings)
    observability: ObservabilitySettings = Field(default_factory=ObservabilitySettings)
    email: EmailSettings = Field(default_factory=EmailSettings)
    embeddings: EmbeddingSettings = Field(default_factory=EmbeddingSettings)
    transcription: TranscriptionSettings = Field(default_factory=TranscriptionSettings)
    bucket: BucketSettings = Field(default_factory=BucketSettings)
    backups: BackupSettings = Field(default_factory=BackupSettings)
    retention: RetentionSettings = Field(default_factory=RetentionSettings)

    @property
    def outbound_hosts(self) -> tuple[str, ...]:
        """Private or plain-HTTP hosts that channels may reach: OUTBOUND_ALLOW_HOSTS and WAHA."""
        return (*self.security.outbound_allow_hosts, *_hosts(self.waha.waha_server_url))

    @property
    def payment_hosts(self) -> tuple[str, ...]:
        """Private or plain-HTTP hosts that payment clients may reach."""
        urls = self.payments
        named = _hosts(urls.midtrans_server_url, urls.xendit_server_url, urls.moota_server_url)
        return (*self.security.outbound_allow_hosts, *named)

    @property
    def courier_hosts(self) -> tuple[str, ...]:
        """Private or plain-HTTP hosts that courier clients may reach."""
        return (*self.security.outbound_allow_hosts, *_hosts(self.couriers.biteship_server_url))

    @classmethod
    def from_environment(cls) -> PlatformSettings:
        """Read the environment; a bad value raises pydantic's error with the variable's name."""
        return cls()
