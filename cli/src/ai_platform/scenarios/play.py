"""Execution of a scenario's steps, recording the transcript and any problems."""

import re
from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Final

from ai_platform.demo.payments import draw_code
from ai_platform.scenarios.environment import ScenarioEnvironment
from ai_platform.scenarios.expectations import missing, present
from ai_platform.scenarios.scenario import (
    CatalogueCart,
    Pays,
    Pin,
    Scenario,
    ScenarioMessage,
    ScenarioPhoto,
    Step,
)
from ai_platform.scenarios.staff import Staff, StaffActionFailed
from commerce_agent.application.ports.payments.stores import SandboxPaymentEnded
from commerce_agent.application.services.payments.sandbox_page import SandboxAction
from gateway.application.ports.simulated_phone import SimulatedShop
from gateway.application.services.whatsapp import simulator
from shared.inbox import InboxEvent
from shared.kernel.cart import Cart, CartItem
from shared.kernel.errors import DomainError
from shared.kernel.ids import ChannelId

_BETWEEN_MESSAGES: Final = timedelta(seconds=55)
"""Simulated time that a customer takes to read a reply."""

_PAYMENT_LINK: Final = re.compile(r"/pay/([\w-]+)")
_PAYS: Final[Mapping[Pays, tuple[SandboxAction, int]]] = {
    "exactly": (SandboxAction.PAY, 0),
    "too little": (SandboxAction.PAY_OTHER, 1),
    "too much": (SandboxAction.PAY_OTHER, 4),
    "told twice": (SandboxAction.PAY_TOLD_TWICE, 0),
    "and fails": (SandboxAction.FAIL, 0),
    "too late": (SandboxAction.EXPIRE, 0),
}
"""The sandbox action, and the amount paid in halves of the total (0 means the total)."""
_OTHER_CUSTOMER: Final = "Orang Lain"
_NEW_MESSAGES: Final = """
    SELECT sends.seq, sends.body, sends.state
    FROM sends JOIN conversations ON conversations.tenant_id = sends.tenant_id
        AND conversations.id = sends.conversation_id
    WHERE sends.tenant_id = $1 AND conversations.address = $2 AND sends.seq > $3
    ORDER BY sends.seq
"""
_OWNER: Final = "SELECT owner FROM conversations WHERE tenant_id = $1 AND address = $2"


@dataclass(slots=True)
class Phone:
    """One customer of the shop."""

    name: str
    address: str
    seen: int = 0
    """The sequence number of the last message read."""
    reply: tuple[str, ...] = ()
    """The shop's messages since the customer's last one."""


@dataclass(frozen=True, slots=True)
class TranscriptLine:
    """One message in the transcript."""

    who: str
    text: str


@dataclass(slots=True)
class PlayResult:
    """The transcript of a run and its failed expectations."""

    lines: list[TranscriptLine] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)

    @property
    def answers(self) -> Iterator[str]:
        return (line.text for line in self.lines if line.who == "shop")


class ScenarioPlayer:
    """Runs one scenario in its shop."""

    def __init__(self, stage: ScenarioEnvironment, shop: SimulatedShop, scenario: Scenario) -> None:
        self._environment = stage
        self._shop = shop
        self._scenario = scenario
        self._phones: dict[str, Phone] = {}
        self.played = PlayResult()

    async def run(self, steps: Sequence[Step] = ()) -> PlayResult:
        """Play the scenario's chat, or these steps in its place."""
        for number, step in enumerate(steps or self._scenario.chat, start=1):
            before = len(self.played.problems)
            await self._step(step)
            self.played.problems[before:] = [
                f"step {number}: {problem}" for problem in self.played.problems[before:]
            ]
        return self.played

    async def customer(self) -> Phone:
        """Return the phone of the scenario's main customer."""
        return await self._phone(self._scenario.name, self._scenario.phone)

    async def _step(self, step: Step) -> None:
        customer = await self.customer()
        if step.customer is not None:
            await self._writes(customer, step.customer)
        elif step.other is not None:
            await self._writes(await self._phone(_OTHER_CUSTOMER), step.other)
        elif step.reply is not None:
            self._note(f"the reply lacks {each!r}" for each in missing(step.reply, customer.reply))
        elif step.reply_lacks is not None:
            found = present(step.reply_lacks, customer.reply)
            self._note(f"the reply says {each!r}" for each in found)
        else:
            if step.wait is not None:
                await self._environment.wait(self._shop.tenant_id, step.wait)
            elif step.pays is not None:
                await self._pays(step.pays)
                await self._environment.settle()
            else:
                await self._staff(customer, step)
                await self._environment.settle()
            await self._read(customer)

    async def _pays(self, step: Pays) -> None:
        """Act on the newest payment link and deliver the provider's notifications."""
        links = [code for text in self.played.answers for code in _PAYMENT_LINK.findall(text)]
        if not links:
            self._note(["there is no payment link"])
            return
        action, share = _PAYS[step]
        page = self._environment.payments
        payment = await page.payments.of_code(links[-1])
        amount = payment.amount.amount * share // 2 if share else None
        try:
            payment, notifications = await page.act(links[-1], action, amount=amount)
        except SandboxPaymentEnded:
            self._note(["the payment link is no longer valid"])
            return
        for body in notifications:
            await self._environment.inbox.accept(
                InboxEvent(payment.tenant_id, "sandbox", ChannelId(payment.account_id), body)
            )

    async def _staff(self, customer: Phone, step: Step) -> None:
        staff = Staff(self._environment, self._shop.tenant_id, customer.address)
        try:
            if step.staff is not None:
                await staff.do(step.staff)
            elif step.staff_writes is not None:
                await staff.write(step.staff_writes)
            elif step.ships is not None:
                await staff.ship(step.ships)
            elif step.prices is not None:
                await staff.ask_prices(step.prices)
            elif step.stock is not None:
                await staff.count_stock(step.stock)
        except (DomainError, StaffActionFailed) as error:
            self._note([f"staff could not do it: {error}"])

    async def _writes(self, phone: Phone, messages: Sequence[ScenarioMessage]) -> None:
        for message in messages:
            sent = _content(message)
            await self._environment.simulator.send(self._shop, phone.address, sent, self._deliver)
            self.played.lines.append(TranscriptLine(phone.name, str(message)))
        await self._environment.settle()
        await self._read(phone)
        if not phone.reply and await self._owner(phone) == "ai":  # staff need not reply at once
            self._note(["nobody answered"])
        await self._environment.clock.advance(_BETWEEN_MESSAGES)

    async def _owner(self, phone: Phone) -> str | None:
        """Return the owner of this customer's conversation."""
        owner: str | None = await self._environment.owner.fetchval(
            _OWNER, self._shop.tenant_id, phone.address
        )
        return owner

    async def _deliver(self, shop: SimulatedShop, body: bytes) -> None:
        await self._environment.inbox.accept(
            InboxEvent(shop.tenant_id, "waha", shop.channel_id, body)
        )

    async def _read(self, phone: Phone) -> None:
        rows = await self._environment.owner.fetch(
            _NEW_MESSAGES, self._shop.tenant_id, phone.address, phone.seen
        )
        phone.reply = tuple(row["body"] or "" for row in rows if row["state"] == "sent")
        phone.seen = rows[-1]["seq"] if rows else phone.seen
        self.played.lines += [TranscriptLine("shop", text) for text in phone.reply]

    async def _phone(self, name: str, number: str | None = None) -> Phone:
        if name not in self._phones:
            customer = await self._environment.simulator.add_customer(
                self._shop, name=name, phone=number
            )
            self._phones[name] = Phone(name, customer.address)
        return self._phones[name]

    def _note(self, problems: Iterator[str] | Sequence[str]) -> None:
        self.played.problems += problems


def _content(message: ScenarioMessage) -> simulator.SimulatedContent:
    if isinstance(message, ScenarioPhoto):
        return simulator.Photo(b64encode(draw_code(message.photo)).decode(), message.caption)
    if isinstance(message, CatalogueCart):
        items = tuple(CartItem(sku=sku, quantity=units) for sku, units in message.cart.items())
        return simulator.SentCart(Cart(items=items))
    return simulator.Text(message) if isinstance(message, str) else _location(message)


def _location(pin: Pin) -> simulator.Location:
    return simulator.Location(pin.latitude, pin.longitude, pin.name, pin.address)
