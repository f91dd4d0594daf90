"""Turns the arguments of ``propose`` into proposals, and refuses those that the chat lacks."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from uuid import UUID

from commerce_agent.application.agent_tools.context import AgentContext, as_result, error_data
from commerce_agent.application.agent_tools.deals.proposals import to_money
from commerce_agent.application.ports.readings import ChatToRead, Reading
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    PaymentBasis,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.changes import (
    called_off,
    is_less,
    lines_since,
    successor,
)
from commerce_agent.domain.services.proposals.evidence import (
    NothingNew,
    Unfounded,
    UnwrittenAmount,
    has_staffs_word,
    of_customer,
    of_staff,
    require_current,
    require_sale,
    require_unused,
    with_claims,
    with_guesses_as_staffs,
    without_closing_lines,
)
from commerce_agent.domain.services.proposals.further import find_renewed
from commerce_agent.domain.services.proposals.payments import (
    repeats_payment,
    weigh_payment,
    with_details_of,
)
from commerce_agent.domain.services.proposals.rests import with_old_debt, with_payday
from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES, OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.llm.proposals.arguments import (
    EntryArguments,
    OrderArguments,
    PaymentArguments,
    ProposeArguments,
    Withdrawal,
)
from commerce_agent.infrastructure.llm.proposals.further import FurtherReader
from commerce_agent.infrastructure.llm.proposals.orders import OrderReader, local_time
from commerce_agent.infrastructure.llm.proposals.prompt import book_ids, numbered
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.money import Money


@dataclass(slots=True)
class Resolver:
    """Resolves one call. ``problems`` then says what was left out, and why."""

    chat: ChatToRead
    context: AgentContext
    products: ProductQueries
    has_refused_amount: bool = False
    """Passed on from the call that this one corrects."""
    problems: list[str] = field(default_factory=list)
    _is_incomplete: bool = False
    _proposals: list[Proposal] = field(default_factory=list)
    _new_orders: dict[str, Proposal] = field(default_factory=dict)
    _withdrawn: dict[UUID, ProposalId | None] = field(default_factory=dict)
    _cancelled: list[Order] = field(default_factory=list)
    _delivered: dict[OrderId, TranscriptLine] = field(default_factory=dict)

    async def resolve(self, arguments: ProposeArguments) -> Reading:
        entries = self._entries()
        named = (entries.get(withdrawal.id) for withdrawal in arguments.withdraw)
        ending = [entry for entry in named if isinstance(entry, Proposal)]
        for number, order in enumerate(arguments.orders, 1):
            with self._noting(f"order {number}", is_entry=True):
                self._new_orders[f"new{number}"] = await self._order(order, ending)
        for number, payment in enumerate(arguments.payments, 1):
            with self._noting(f"payment {number}", is_entry=True):
                self._payment(payment)
        self._resolve_further(arguments)
        for withdrawal in arguments.withdraw:
            with self._noting("withdraw"):
                self._withdraw(withdrawal)
        for delivered in arguments.handed_over:
            with self._noting("handed_over"):
                self._note_delivery(delivered)
        has_trade = arguments.orders or arguments.payments or arguments.purchases
        return Reading(
            proposals=self._proposals,
            withdrawn=self._withdrawn,
            delivered=self._delivered,
            cancelled=self._cancelled,
            is_incomplete=self._is_incomplete,
            is_personal=arguments.personal and not has_trade,
        )

    def _resolve_further(self, arguments: ProposeArguments) -> None:
        reader = FurtherReader(self.chat, self.context)
        withdrawn = {withdrawal.id for withdrawal in arguments.withdraw}
        for number, purchase in enumerate(arguments.purchases, 1):
            with self._noting(f"purchase {number}", is_entry=True):
                quoted = self._current(purchase.messages)
                self._add_further(reader.expense(purchase, quoted), quoted, purchase.replaces)
        for number, given in enumerate(arguments.refunds, 1):
            with self._noting(f"refund {number}", is_entry=True):
                quoted = self._current(given.messages)
                refund = given.model_copy(
                    update={"cancels": given.cancels or given.order in withdrawn}
                )
                order = self._paid_order(refund.order)
                self._add_further(reader.refund(refund, quoted, order), quoted)
                if refund.cancels and isinstance(order, Order) and order.is_in_shop:
                    self._cancel(order)
        for number, payday in enumerate(arguments.paydays, 1):
            with self._noting(f"payday {number}", is_entry=True):
                quoted = self._current(payday.messages)
                order = self._entry(payday.order) if payday.order else None
                self._add_further(reader.payday(payday, quoted, order), quoted)

    def _add_further(self, content: AnyFurther, quoted: Lines, replaces: str | None = None) -> None:
        earlier = self._entries().get(replaces or "")
        if not (isinstance(earlier, Proposal) and earlier.content.kind is content.kind):
            standing = [each for each in self.chat.proposals if each.id not in self._withdrawn]
            earlier = find_renewed(content, quoted, standing)
        if earlier is None:
            self._add(content, quoted)
        else:
            more_ids = [line.id for line in quoted]
            self._replace(earlier, successor(earlier, content, more_ids, at=self.chat.turn.now))

    @contextmanager
    def _noting(self, name: str, *, is_entry: bool = False) -> Iterator[None]:
        try:
            yield
        except Unfounded as error:
            self.has_refused_amount |= isinstance(error, UnwrittenAmount)
            self._is_incomplete |= is_entry and not isinstance(error, NothingNew)
            self.problems.append(f"{name}: {error}")
        except (Conflict, Invalid, NotFound) as error:
            self._is_incomplete |= is_entry
            self.problems.append(f"{name}: {error.detail} {as_result(error_data(error))}")

    async def _order(self, given: OrderArguments, ending: Sequence[Proposal]) -> Proposal:
        quoted = self._quoted(given.messages)
        changed = self._changed_order(given, quoted, ending)
        others = [
            proposal
            for proposal in self.chat.proposals
            if proposal not in (changed, *ending) and proposal.id not in self._withdrawn
        ]
        ending_lines = self.chat.ending.lines if self.chat.ending else None
        chat = self.chat
        agreeing = quoted
        may_be_greeting = not of_staff(quoted) and any(line.may_be_staffs for line in quoted)
        if may_be_greeting:
            chat = replace(chat, transcript=with_guesses_as_staffs(chat.transcript))
            agreeing = with_guesses_as_staffs(quoted)
        if ending_lines is None:
            require_sale(agreeing, others, is_change=changed is not None)
        elif any(line in ending_lines for line in quoted):
            require_unused(quoted, others, is_change=changed is not None)
        else:
            raise NothingNew("Its messages are older than the last order or answer of staff.")
        reader = OrderReader(chat, self.context, self.products, self.has_refused_amount)
        content, lines = await reader.read(given, agreeing, changed)
        content = replace(
            content, is_unconfirmed=ending_lines is not None, may_be_greeting=may_be_greeting
        )

        if not isinstance(changed, Proposal):
            return self._add(content, lines)
        if not self._is_staffs_word(without_closing_lines(quoted), changed):
            if is_less(content, changed.content):
                return self._call_off(changed, quoted)
            if all(line.written_at <= changed.created_at for line in lines):
                content = _with_questions_of(changed, content)
        proposal = self._add(content, lines)
        self._withdrawn[changed.id] = proposal.id
        return proposal

    def _changed_order(
        self, given: OrderArguments, quoted: Lines, ending: Sequence[Proposal]
    ) -> Order | Proposal | None:
        """Find the order that one replaces. To withdraw it and quote its messages is the same."""
        if given.replaces:
            entry = self._entry(given.replaces)
            if isinstance(entry, Proposal) and not isinstance(entry.content, ProposedOrder):
                raise Unfounded(f"{given.replaces} is no order.")
            return entry
        for ended in ending:
            is_order = isinstance(ended.content, ProposedOrder)
            if is_order and any(line.id in ended.quoted_ids for line in quoted):
                return ended
        return None

    def _payment(self, given: PaymentArguments) -> None:
        quoted = self._current(given.messages)
        order = self._paid_order(given.order)
        recorded = order if isinstance(order, Order) else None
        reported = ProposedPayment(
            order_id=OrderId(order.id) if order else None,
            amount=to_money(self.context, given.amount or None),
            method=ManualMethod(given.method) if given.method else None,
            paid_at=quoted[-1].at,
            paid_before=recorded.amount_paid if recorded else Money(0, self.context.currency),
            basis=PaymentBasis.STAFF if given.confirmed else PaymentBasis.ANSWERED,
            note=given.note.strip() if given.old_debt or order is None else "",
            is_outside_books=given.old_debt or (order is None and bool(given.order)),
        )
        earlier = self._same_payment(given, reported, quoted)
        known = [recorded.outstanding] if recorded else []
        if earlier is not None:
            assert isinstance(earlier.content, ProposedPayment)
            reported = with_details_of(earlier.content, reported)
            known += filter(None, [earlier.content.amount])
        content, lines = weigh_payment(
            reported,
            quoted,
            self.chat.transcript,
            proposals=[*self.chat.proposals, *self._proposals],
            known_amounts=known,
        )
        content, rest_lines = self._with_rest(given, content, quoted)
        lines = [line for line in self.chat.transcript if line in (*lines, *rest_lines)]

        if earlier is None:
            self._add(content, lines)
        else:
            self._renew_payment(earlier, content, lines)

    def _with_rest(
        self, given: PaymentArguments, payment: ProposedPayment, quoted: Lines
    ) -> tuple[ProposedPayment, Lines]:
        """Add what stays due, and its day. The money is proposed even if these are refused."""
        transcript = self.chat.transcript
        with self._noting("old_debt_total", is_entry=True):
            if total := to_money(self.context, given.old_debt_total or None):
                payment = with_old_debt(payment, total, transcript)
        with self._noting("pay_by"):
            if pay_by := local_time(self.context, given.pay_by):
                source = next(iter(numbered(transcript, [given.pay_by_said_in or 0])), None)
                return with_payday(payment, pay_by, source, quoted, transcript)
        return payment, quoted

    def _paid_order(self, name: str | None) -> Order | Proposal | None:
        """Find a payment's order. Money for one that the books lack is proposed without it."""
        ids = book_ids(self.chat)
        recorded = {
            ids[proposal.id]: proposal for proposal in self.chat.proposals if proposal.recorded_as
        }
        entry = (recorded | self._entries()).get(name or "")
        is_payment = isinstance(entry, Proposal) and not isinstance(entry.content, ProposedOrder)
        return None if is_payment else entry

    def _same_payment(
        self, given: PaymentArguments, reported: ProposedPayment, quoted: Lines
    ) -> Proposal | None:
        """Find the open proposal of the same money. Raises `Unfounded` for a mere repetition."""
        chat = self.chat
        ids = book_ids(chat)
        payments = [
            proposal
            for proposal in chat.proposals
            if isinstance(proposal.content, ProposedPayment) and proposal.id not in self._withdrawn
        ]
        same = [payment for payment in payments if ids[payment.id] == given.replaces] or [
            payment
            for payment in payments
            if repeats_payment(reported, quoted, payment, chat.transcript, is_another=given.another)
        ]

        def closeness(payment: Proposal) -> tuple[int, bool]:
            return sum(line.id in payment.quoted_ids for line in quoted), payment.is_open

        for payment in sorted(same, key=closeness, reverse=True):
            has_news = any(line.written_at > payment.created_at for line in quoted)
            if payment.is_open and has_news:
                return payment
            if payment.status is not ProposalStatus.DISMISSED or not has_news:
                raise NothingNew(
                    f"It seems to be {ids[payment.id]} in <books>. Leave it out if it is the same."
                    " For more money, quote its own messages and set another."
                )
        return None

    def _renew_payment(self, earlier: Proposal, content: ProposedPayment, lines: Lines) -> None:
        """Replace an open payment. The customer's word neither lowers it nor puts it in doubt."""
        old = earlier.content
        assert isinstance(old, ProposedPayment)
        if is_less(content, old) and not self._is_staffs_word(lines, earlier):
            self._call_off(earlier, lines)
            return
        if content.is_question and not old.is_question:
            if content.amount == old.amount:
                return
            if not self._is_staffs_word(lines, earlier):
                raise Unfounded("Staff confirmed its amount. Give only the rest, and set another.")
        more_ids = [line.id for line in lines]
        self._replace(earlier, successor(earlier, content, more_ids, at=self.chat.turn.now))

    def _withdraw(self, given: Withdrawal) -> None:
        entry = self._entry(given.id)
        if isinstance(entry, Order):
            self._cancel(entry)
            return
        if entry.id in self._withdrawn or entry in self._proposals:
            return

        quoted = numbered(self.chat.transcript, given.messages)
        if not any(line.written_at > entry.created_at for line in quoted):
            quoted = lines_since(entry, self.chat.transcript) or quoted
        if self._is_staffs_word(quoted, entry):
            self._withdrawn[entry.id] = None
        elif quoted:
            self._call_off(entry, quoted)
        else:
            raise Unfounded("Give the messages that call it off.")

    def _cancel(self, order: Order) -> None:
        has_ended = order.status in (*ENDED_UNPAID_STATUSES, OrderStatus.REFUNDED)
        if not has_ended and order not in self._cancelled:
            self._cancelled.append(order)

    def _note_delivery(self, given: EntryArguments) -> None:
        order = self._entry(given.id)
        if not isinstance(order, Order):
            raise Unfounded(f"{given.id} is not recorded. Give it in orders, with handed_over.")
        self._delivered[order.id] = self._quoted(given.messages)[-1]

    def _is_staffs_word(self, quoted: Lines, proposal: Proposal) -> bool:
        is_unseen = proposal.id in self.chat.unseen_ids
        return is_unseen or has_staffs_word(quoted, proposal, self.chat.transcript)

    def _call_off(self, proposal: Proposal, quoted: Lines) -> Proposal:
        """Keep a proposal that only the customer has ended or reduced, and ask staff about it."""
        for made in self._proposals:
            if made.id == self._withdrawn.get(proposal.id):
                return made
        lines = with_claims(quoted, of_customer(quoted), self.chat.transcript)
        question = called_off(proposal, lines, at=self.chat.turn.now)
        if question is not proposal:
            self._replace(proposal, question)
        return question

    def _add(self, content: ProposedOrder | ProposedPayment | AnyFurther, lines: Lines) -> Proposal:
        proposal = self.chat.proposal(content, [line.id for line in lines])
        self._proposals.append(proposal)
        return proposal

    def _replace(self, old: Proposal, new: Proposal) -> None:
        self._proposals.append(new)
        self._withdrawn[old.id] = new.id

    def _quoted(self, numbers: Sequence[int]) -> Lines:
        quoted = numbered(self.chat.transcript, numbers)
        if not quoted:
            raise Unfounded("The chat has no such messages.")
        return quoted

    def _current(self, numbers: Sequence[int]) -> Lines:
        """Return the quoted messages of people. They must end after the number was linked."""
        quoted = [line for line in self._quoted(numbers) if line.by != "automatic"]
        if not quoted:
            raise Unfounded("It quotes no message of staff or the customer.")
        require_current(quoted[-1:])
        return quoted

    def _entries(self) -> dict[str, Order | Proposal]:
        ids = book_ids(self.chat)
        return {
            **{ids[proposal.id]: proposal for proposal in self.chat.proposals if proposal.is_open},
            **{ids[order.id]: order for order in self.chat.orders},
            **self._new_orders,
        }

    def _entry(self, name: str) -> Order | Proposal:
        entries = self._entries()
        if name not in entries:
            raise Unfounded(f"Its id must be one of {sorted(entries)}.")
        return entries[name]


def _with_questions_of(old: Proposal, new: ProposedOrder) -> ProposedOrder:
    """Keep what staff are asked about an order that is repeated without a new message."""
    assert isinstance(old.content, ProposedOrder)
    claimed = new.claimed or old.content.claimed
    return replace(new, claimed=claimed, is_called_off=old.content.is_called_off)
