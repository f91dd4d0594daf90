"""Request and response schemas for outgoing webhooks: endpoints, deliveries and secrets."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from commerce_agent.application.ports.webhooks import EndpointRow, WebhookSecretStatus
from commerce_agent.application.queries.webhook_delivery_queries import (
    DeliveryAttemptRow,
    DeliveryRow,
)
from gateway.interface.schemas.common import (
    Moment,
    RequestBody,
    ResponseBody,
    from_attributes,
    read_fields,
)
from shared.kernel import limits

DeliveryState = Literal["pending", "delivered", "failed"]


class DeliveryResponse(ResponseBody):
    id: UUID = Field(description="The `webhook-id` that the receiver sees in every attempt.")
    job_id: UUID | None = Field(description="The job, if this delivery is a job callback.")
    endpoint_id: UUID | None = Field(description="The endpoint, if this delivery is a shop event.")
    type: str = Field(examples=["job.completed", "order.paid"])
    url: str
    state: DeliveryState
    attempts: int = Field(description="Attempts started, including replays.")
    last_status: int | None = Field(
        description="The last HTTP status; null if there was no response."
    )
    last_error: str | None
    next_at: datetime | None = Field(description="When the next attempt is due.")
    created_at: datetime
    finished_at: datetime | None


class DeliveryAttempt(ResponseBody):
    number: int
    started_at: datetime
    milliseconds: int | None = Field(
        description="Null while the attempt is running, or if the worker stopped during it."
    )
    status: int | None
    error: str | None


class DeliveryDetails(DeliveryResponse):
    log: list[DeliveryAttempt] = Field(description="The most recent attempts, newest first.")

    @classmethod
    def of(cls, row: DeliveryRow, attempts: Sequence[DeliveryAttemptRow]) -> DeliveryDetails:
        log = [DeliveryAttempt.model_validate(attempt) for attempt in attempts]
        return from_attributes(cls, row, log=log)


class WebhookSecretResponse(ResponseBody):
    created_at: datetime | None = Field(description="Null if no secret exists yet.")
    previous_valid_until: datetime | None = Field(
        description="Until this time, the previous secret also signs."
    )


class NewWebhookSecret(WebhookSecretResponse):
    secret: str = Field(description="Shown only once.", examples=["whsec_…"])

    @classmethod
    def of(cls, secret: str, status: WebhookSecretStatus) -> NewWebhookSecret:
        return cls(secret=secret, **read_fields(status, WebhookSecretResponse))


Url = Annotated[str, Field(max_length=limits.URL, examples=["https://example.com/hooks"])]
Events = Annotated[
    list[str],
    Field(min_length=1, max_length=limits.WEBHOOK_EVENTS, examples=[["order.paid", "ticket.*"]]),
]
Description = Annotated[str, Field(max_length=limits.WEBHOOK_DESCRIPTION)]


class EndpointCreate(RequestBody):
    url: Url
    events: Events = Field(
        default=["*"], description="Event names, patterns such as `ticket.*`, or `*` for all."
    )
    description: Description = ""


class EndpointUpdate(RequestBody):
    url: Url | None = None
    events: Events | None = None
    description: Description | None = None
    active: bool | None = Field(
        default=None, description="If false, no more events are sent to it."
    )


class EndpointResponse(ResponseBody):
    id: UUID
    url: str
    events: list[str]
    description: str
    active: bool
    stopped_because: str | None = Field(description="Why the platform disabled the endpoint.")
    failures: int = Field(description="The number of consecutive failed attempts.")
    rests_until: datetime | None = Field(description="Deliveries are paused until this time.")
    previous_valid_until: datetime | None = Field(
        description="Until this time, the previous secret also signs."
    )
    created_at: datetime
    version: int


class NewEndpointResponse(EndpointResponse):
    secret: str = Field(description="Shown only once.", examples=["whsec_…"])

    @classmethod
    def of(cls, secret: str, endpoint: EndpointRow) -> NewEndpointResponse:
        return cls(secret=secret, **read_fields(endpoint, EndpointResponse))


class ReplaySince(RequestBody):
    since: Moment


class ReplayResponse(ResponseBody):
    replayed: int
