"""Actions on the sandbox payment page, and the webhooks that they trigger."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.application.ports.payments.stores import (
    SandboxPayment,
    SandboxPayments,
    SandboxState,
)
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from shared.kernel.money import Money


class SandboxAction(StrEnum):
    PAY = "pay"
    PAY_OTHER = "pay_other"
    """Pay a different amount than requested."""
    PAY_TOLD_TWICE = "pay_told_twice"
    """Pay and send the webhook twice, as real providers sometimes do."""
    FAIL = "fail"
    EXPIRE = "expire"


_RESULTING_STATE = {
    SandboxAction.FAIL: SandboxState.FAILED,
    SandboxAction.EXPIRE: SandboxState.EXPIRED,
}


@dataclass(frozen=True, slots=True)
class SandboxPage:
    payments: SandboxPayments
    accounts: PaymentAccountService
    notification: Callable[[SandboxPayment, str], bytes]
    """Builds the webhook body, signed with the account's key."""

    async def act(
        self, code: str, action: SandboxAction, *, amount: int | None = None
    ) -> tuple[SandboxPayment, Sequence[bytes]]:
        """Perform an action. ``amount`` is what `SandboxAction.PAY_OTHER` pays, in minor units.

        Returns:
            The payment, and the webhook bodies to deliver to its shop.

        Raises:
            NoSandboxPayment: there is no such page.
            SandboxPaymentEnded: the page no longer accepts payments.
        """
        payment = await self.payments.of_code(code)
        state = _RESULTING_STATE.get(action, SandboxState.PAID)
        requested = payment.amount
        wrong = action is SandboxAction.PAY_OTHER and amount is not None
        paid = Money(amount, requested.currency) if wrong and amount else requested
        payment = await self.payments.set_state(
            payment, state, paid=paid if state is SandboxState.PAID else None
        )
        keys = await self.accounts.keys_of(payment.tenant_id, payment.account_id)
        body = self.notification(payment, keys.secret_key)
        return payment, [body] * (2 if action is SandboxAction.PAY_TOLD_TWICE else 1)
