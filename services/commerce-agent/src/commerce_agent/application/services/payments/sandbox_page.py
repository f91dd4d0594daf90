"""What somebody does on the sandbox's payment page, and what the shop is told of it."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.application.ports.sandbox_payments import (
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
    """An amount that was not asked for."""
    PAY_TOLD_TWICE = "pay_told_twice"
    """The shop hears of it twice, as happens with every provider."""
    FAIL = "fail"
    EXPIRE = "expire"


_LEADS_TO = {SandboxAction.FAIL: SandboxState.FAILED, SandboxAction.EXPIRE: SandboxState.EXPIRED}


@dataclass(frozen=True, slots=True)
class SandboxPage:
    payments: SandboxPayments
    accounts: PaymentAccountService
    notification: Callable[[SandboxPayment, str], bytes]
    """Writes what the shop is told, signed with the account's key."""

    async def act(
        self, code: str, action: SandboxAction, *, amount: int | None = None
    ) -> tuple[SandboxPayment, Sequence[bytes]]:
        """Do it; ``amount`` is what `SandboxAction.PAY_OTHER` pays, in minor units.

        Returns:
            The payment, and the notifications that its shop has to get.

        Raises:
            NoSandboxPayment: there is no such page.
            SandboxPaymentEnded: nobody can pay there any more.
        """
        payment = await self.payments.of_code(code)
        state = _LEADS_TO.get(action, SandboxState.PAID)
        asked = payment.amount
        wrong = action is SandboxAction.PAY_OTHER and amount is not None
        paid = Money(amount, asked.currency) if wrong and amount else asked
        payment = await self.payments.become(
            payment, state, paid=paid if state is SandboxState.PAID else None
        )
        keys = await self.accounts.keys_of(payment.tenant_id, payment.account_id)
        told = self.notification(payment, keys.secret_key)
        return payment, [told] * (2 if action is SandboxAction.PAY_TOLD_TWICE else 1)
