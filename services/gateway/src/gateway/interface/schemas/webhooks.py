"""Webhooks over HTTP: endpoints, what was told to whom, and what it is signed with."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import AwareDatetime, Field

from commerce_agent.application.ports.webhook_endpoints import EndpointRow
from commerce_agent.application.ports.webhook_secrets import WebhookSecretStatus
from commerce_agent.application.queries.webhook_delivery_queries import (
    DeliveryAttemptRow,
    DeliveryRow,
)
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields

DeliveryState = Literal["pending", "delivered", "failed"]


class DeliveryResponse(ResponseBody):
    id: UUID = Field(description="The `webhook-id` that the receiver sees in every attempt.")
    job_id: UUID | None = Field(description="Whose `callback_url` it is for.")
    endpoint_id: UUID | None = Field(description="Or the endpoint that is told of an event.")
    type: str = Field(examples=["job.completed", "order.paid"])
    url: str
    state: DeliveryState
    attempts: int = Field(description="Calls that were begun, replays included.")
    last_status: int | None = Field(description="Null when nobody answered.")
    last_error: str | None
    next_at: datetime | None = Field(description="When the next attempt is due.")
    created_at: datetime
    finished_at: datetime | None


class DeliveryAttempt(ResponseBody):
    number: int
    started_at: datetime
    milliseconds: int | None = Field(
        description="Null while it is under way, and when the worker stopped in the middle of it."
    )
    status: int | None
    error: str | None


class DeliveryDetails(DeliveryResponse):
    log: list[DeliveryAttempt] = Field(description="The newest attempts, the last first.")

    @classmethod
    def of(cls, row: DeliveryRow, attempts: Sequence[DeliveryAttemptRow]) -> "DeliveryDetails":
        log = [DeliveryAttempt.model_validate(attempt) for attempt in attempts]
        return cls(**read_fields(row, cls, but=("log",)), log=log)


class WebhookSecretResponse(ResponseBody):
    created_at: datetime | None = Field(description="Null while there is none.")
    previous_valid_until: datetime | None = Field(
        description="Until then the secret before the present one signs too."
    )


class NewWebhookSecret(WebhookSecretResponse):
    secret: str = Field(description="Shown this once.", examples=["whsec_…"])

    @classmethod
    def of(cls, secret: str, status: WebhookSecretStatus) -> "NewWebhookSecret":
        return cls(secret=secret, **read_fields(status, WebhookSecretResponse))


Url = Annotated[str, Field(max_length=2000, examples=["https://example.com/hooks"])]
Events = Annotated[
    list[str],
    Field(min_length=1, max_length=100, examples=[["order.paid", "ticket.*"]]),
]
Description = Annotated[str, Field(max_length=200)]


class EndpointCreate(RequestBody):
    url: Url
    events: Events = Field(default=["*"], description="Names, `ticket.*`, or `*` for everything.")
    description: Description = ""


class EndpointUpdate(RequestBody):
    url: Url | None = None
    events: Events | None = None
    description: Description | None = None
    active: bool | None = Field(default=None, description="False tells it nothing more.")


class EndpointResponse(ResponseBody):
    id: UUID
    url: str
    events: list[str]
    description: str
    active: bool
    stopped_because: str | None = Field(description="Why the platform has switched it off.")
    failures: int = Field(description="Calls in a row that it has not taken.")
    rests_until: datetime | None = Field(description="Until then it is left alone.")
    previous_valid_until: datetime | None = Field(
        description="Until then the secret before the present one signs too."
    )
    created_at: datetime
    version: int


class NewEndpointResponse(EndpointResponse):
    secret: str = Field(description="Shown this once.", examples=["whsec_…"])

    @classmethod
    def of(cls, secret: str, endpoint: EndpointRow) -> "NewEndpointResponse":
        return cls(secret=secret, **read_fields(endpoint, EndpointResponse))


class ReplaySince(RequestBody):
    since: AwareDatetime


class ReplayResponse(ResponseBody):
    replayed: int
