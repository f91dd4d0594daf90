"""What a task's route needs besides its handler. `commerce_agent.wiring.routes` lists them."""

from collections.abc import Callable, Mapping
from typing import Any, Final, Protocol, TypeAlias

from commerce_agent.application.ports.conversations.notification_store import NotificationSubject
from commerce_agent.application.services.notifications.confirmations import rewrite_confirmation
from commerce_agent.application.services.notifications.notification_check import (
    Writer,
)
from commerce_agent.application.services.notifications.orders import (
    rewrite_notification,
)
from commerce_agent.application.services.payments.delayed_instructions import (
    rewrite_payment_link,
)
from commerce_agent.application.services.returns.notifications import rewrite_return
from commerce_agent.application.unit_of_work import UnitOfWork
from shared.kernel.tasks import Claim
from shared.messaging.port import Handle, Route
from shared.persistence.unit_of_work import Transaction

NOTIFICATION_WRITERS: Final[Mapping[NotificationSubject, Writer]] = {
    NotificationSubject.EVENT: rewrite_notification,
    NotificationSubject.CONFIRMATION: rewrite_confirmation,
    NotificationSubject.PAYMENT_LINK: rewrite_payment_link,
    NotificationSubject.RETURN: rewrite_return,
}

Join: TypeAlias = Callable[[Transaction], UnitOfWork]
"""Opens a unit of work inside a transaction that the caller commits."""


class _Handler(Protocol):
    @property
    def handle(self) -> Handle: ...

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str, /) -> None: ...


def route_with_clean_up(join: Join, handler: _Handler, **options: Any) -> Route:
    """Build a route whose clean-up joins the transaction that gives the task up."""

    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        uow = join(tx)
        await handler.give_up(uow, claim, code)
        await uow.flush()

    return Route(handle=handler.handle, give_up=give_up, **options)
