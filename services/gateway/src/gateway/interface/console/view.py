"""Render a console page inside the shell, or only one of its regions."""

from collections.abc import Set
from dataclasses import dataclass, replace
from typing import Annotated, Any, Final
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from fastapi import Depends, Request
from starlette.responses import Response

from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.progress import OrderFacts, Progress, progress_of
from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.setup.sequence import find_step
from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Caller, Right, Scope
from gateway.domain.value_objects.features import Feature
from gateway.interface.console.guide_contents import guide_url
from gateway.interface.console.navigation import MENU, shown_pages, tabbed_page
from gateway.interface.console.shop_status import ShopStatus, load_status
from gateway.interface.http.console_session import ConsoleSession, CurrentSession
from gateway.interface.pages import page, region_of
from gateway.wiring.container import Container
from gateway.wiring.conversations import HelpdeskServices
from shared.health.problems import ProblemKind, Severity
from shared.kernel.clock import utc_now
from shared.kernel.demo import DEMO_SLUGS
from shared.kernel.ids import TenantId

_REGION_HEADER: Final = "x-region"
_PAGES_WITH_ADVICE: Final = ("/console/home", "/console/settings", "/console/health")


@dataclass(frozen=True, slots=True)
class View:
    """One request of a signed-in member, with their shop."""

    request: Request
    session: ConsoleSession
    shop: TenantRow

    @property
    def tenant_id(self) -> TenantId:
        return self.shop.id

    @property
    def caller(self) -> Caller:
        return self.session.caller

    @property
    def member_id(self) -> UserId:
        return self.session.session.user_id

    @property
    def zone(self) -> ZoneInfo:
        return ZoneInfo(self.shop.timezone)

    @property
    def services(self) -> Container:
        return get_container(self.request)

    @property
    def helpdesk(self) -> HelpdeskServices:
        """The services that reach conversations, limited to those that the member may see."""
        return self.services.helpdesk_for(self.caller.viewer)

    @property
    def is_demo(self) -> bool:
        """True in a demo shop of a server that only this machine can reach."""
        http = self.services.settings.http
        return http.demo_enabled and not http.is_public and self.shop.slug in DEMO_SLUGS

    @property
    def region(self) -> str | None:
        """The id of the only region that is asked for; a route may skip the others' queries."""
        return self.request.headers.get(_REGION_HEADER)

    def require(self, scope: Scope) -> None:
        """Check that the member has the scope. Raises `ScopeMissing`."""
        self.caller.require(scope)

    async def page(self, template: str, /, **values: Any) -> Response:
        """Render a template that extends ``console/layout.html``."""
        if "status" not in values:
            values["status"] = None if self.region else await self.status()
        if self.region:
            return region_of(template, self.region, **self._with_context(values))
        return self.fragment(template, **values)

    def progress(self, order: Order, facts: OrderFacts | None = None) -> Progress:
        """Return the order's stage and the member's actions. Without facts, the order decides."""
        return progress_of(order, self.caller.order_rights, facts or OrderFacts(now=utc_now()))

    async def status(self) -> ShopStatus:
        """Load the status. Advice is only for Home and Settings; a demo shop gets only outages."""
        status = await load_status(self.services, self.caller, self.tenant_id)
        path = self.request.query_params.get("shown_on", self.request.url.path)
        lowest = Severity.ADVICE if path in _PAGES_WITH_ADVICE else Severity.WARNING
        lowest = Severity.OUTAGE if self.is_demo else lowest
        problems = [each for each in status.problems if each.kind.severity >= lowest]
        if self.shop.restore and not self.shop.restore.is_open:  # since the last reading
            problems = [e for e in problems if e.kind is not ProblemKind.RESTORE_UNREVIEWED]
        return replace(status, problems=problems, has_banner=path != "/console/health")

    async def hidden(self) -> frozenset[str]:
        """Load the hidden features, for a region or a fragment: only a whole page has a status."""
        return await self.services.setup.queries.unused_features(self.tenant_id)

    def fragment(self, template: str, /, **values: Any) -> Response:
        """Render a template that has no layout, such as a dialog's content."""
        return page(template, **self._with_context(values))

    def secret(self, template: str, /, **values: Any) -> Response:
        """Render a fragment that shows a secret once. It is not stored for a retry."""
        response = self.fragment(template, **values)
        response.headers["cache-control"] = "no-store"
        return response

    def url_with(self, **changes: object) -> str:
        """Return this page's address with other query parameters, at the first page of its list."""
        current = dict(self.request.query_params) | {"cursor": None} | changes
        query = urlencode(
            {name: value for name, value in current.items() if value not in (None, "")}
        )
        return self.request.url.path + (f"?{query}" if query else "")

    def _with_context(self, values: dict[str, Any]) -> dict[str, Any]:
        is_page = isinstance(values.get("status"), ShopStatus)
        hidden = values["status"].unused_features if is_page else values.get("hidden", frozenset())
        # The search leads to a hidden part of a page with ``?with=<feature>``.
        return self._context(hidden - {self.request.query_params.get("with")}) | values

    def _context(self, hidden: Set[str]) -> dict[str, Any]:
        path = self.request.url.path
        # A page that was opened as a step of the checklist stands without its tabs.
        from_setup = self.request.query_params.get("from") == "setup"
        return {
            "request": self.request,
            "session": self.session.session,
            "form_token": self.session.form_token,
            "member": self.caller,
            "may": lambda scope: self.caller.may(Scope(scope)),
            "has_right": lambda right: self.caller.has_right(Right(right)),
            "may_collect": lambda right: self.caller.may_collect(Right(right)),
            "progress_of": self.progress,
            "shop": self.shop,
            "is_demo": self.is_demo,
            "zone": self.zone,
            "now": utc_now(),
            "url_with": self.url_with,
            "guide_url": guide_url(path),
            "shows": lambda feature: Feature(feature) not in hidden,
            "sections": shown_pages(MENU, self.caller, hidden, path),
            "from_setup": from_setup,
            "setup_step": find_step(path) if from_setup else None,
            "tabbed": None if from_setup else tabbed_page(path, self.caller, hidden),
        }


async def get_view(request: Request, session: CurrentSession) -> View:
    shop = await get_container(request).tenant_queries.get(session.tenant_id)
    return View(request, session, shop)


CurrentView = Annotated[View, Depends(get_view)]
