"""Spans exported over OTLP/HTTP. Needs the extra ``otel``; use it through `tracing`."""

import hashlib
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from uuid import UUID

from opentelemetry.context import Context
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor
from opentelemetry.sdk.trace.id_generator import RandomIdGenerator
from opentelemetry.sdk.trace.sampling import Decision
from opentelemetry.trace import Span, SpanKind, StatusCode
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from shared.kernel.errors import DomainError
from shared.observability.tracing import TRACEPARENT, Attributes, Errors
from shared.version import VERSION

_W3C = TraceContextTextMapPropagator()
_EXPORT_TIMEOUT_SECONDS = 3
"""Also bounds how long an unreachable collector delays a shutdown."""


class _Ids(RandomIdGenerator):
    """Random ids, unless ``fixed`` holds the trace and span id of the next span."""

    fixed: tuple[int, int] | None = None

    def generate_trace_id(self) -> int:
        return self.fixed[0] if self.fixed else super().generate_trace_id()

    def generate_span_id(self) -> int:
        return self.fixed[1] if self.fixed else super().generate_span_id()


class OtlpTracer:
    """One process's tracer.

    Its provider is not the global one, so libraries add no spans with URLs or prompts to it.
    """

    def __init__(self, process: str) -> None:
        self._ids = _Ids()
        resource = {
            "service.name": process,
            "service.namespace": "ai-platform",
            "service.version": VERSION,
        }
        self._provider = TracerProvider(resource=Resource.create(resource), id_generator=self._ids)
        exporter = OTLPSpanExporter(timeout=_EXPORT_TIMEOUT_SECONDS)
        self._provider.add_span_processor(BatchSpanProcessor(exporter))
        self._tracer = self._provider.get_tracer("ai-platform", VERSION)

    def close(self) -> None:
        self._provider.shutdown()

    def task_span(
        self, name: str, attributes: Attributes, parent: str | None, expected: Errors
    ) -> AbstractContextManager[None]:
        context = _W3C.extract({TRACEPARENT: parent} if parent else {}, Context())
        return self._span(name, attributes, SpanKind.CONSUMER, context, expected)

    def call_span(self, name: str, attributes: Attributes) -> AbstractContextManager[None]:
        return self._span(name, attributes, SpanKind.CLIENT, None, ())

    def record_call(
        self, name: str, attributes: Attributes, *, seconds: float, error: str | None
    ) -> None:
        span = self._tracer.start_span(
            name, kind=SpanKind.CLIENT, attributes=attributes, start_time=_ago(seconds)
        )
        _end(span, error)

    def record_webhook(
        self, event_id: UUID, source: str, *, seconds: float, error: str | None
    ) -> None:
        self._ids.fixed = _ids_of(event_id)
        try:
            span = self._tracer.start_span(
                f"webhook {source}", Context(), SpanKind.SERVER, start_time=_ago(seconds)
            )
        finally:
            self._ids.fixed = None
        _end(span, error)

    def webhook_traceparent(self, event_id: UUID) -> str:
        trace_id, span_id = _ids_of(event_id)
        # a ratio sampler decides by the trace id, so this repeats the gateway's decision
        decision = self._provider.sampler.should_sample(Context(), trace_id, "webhook").decision
        flags = int(decision is Decision.RECORD_AND_SAMPLE)
        return f"00-{trace_id:032x}-{span_id:016x}-{flags:02x}"

    def current_traceparent(self) -> str | None:
        carrier: dict[str, str] = {}
        _W3C.inject(carrier)
        return carrier.get(TRACEPARENT)

    @contextmanager
    def _span(
        self,
        name: str,
        attributes: Attributes,
        kind: SpanKind,
        context: Context | None,
        expected: Errors,
    ) -> Iterator[None]:
        # the SDK would record an exception's message, which can quote a customer
        with self._tracer.start_as_current_span(
            name, context, kind, attributes, record_exception=False, set_status_on_exception=False
        ) as span:
            try:
                yield
            except expected:
                raise
            except Exception as error:
                _fail(span, error.code if isinstance(error, DomainError) else type(error).__name__)
                raise


def _ids_of(event_id: UUID) -> tuple[int, int]:
    """Derive a trace id and a span id, so that storing a webhook writes no trace context."""
    digest = hashlib.sha256(event_id.bytes).digest()
    return int.from_bytes(digest[:16]), int.from_bytes(digest[16:24])


def _ago(seconds: float) -> int:
    return time.time_ns() - int(seconds * 1e9)


def _end(span: Span, error: str | None) -> None:
    if error is not None:
        _fail(span, error)
    span.end()


def _fail(span: Span, error: str) -> None:
    span.set_attribute("error.type", error)
    span.set_status(StatusCode.ERROR)
