"""The one list of what a release's program or scenarios see differently today.

`test_behaviour.py` fails on a difference that is not listed, and on an entry that no longer holds.
Name each entry on the new release's page in docs/api/changes/ too.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, kw_only=True)
class Difference:
    """An intended difference. It has one of ``corrects``, ``restored_by`` and ``released_in``."""

    release: str
    case: str
    """A key in the release's ``frozen/results``, or a scenario's ``file: title``."""
    now: object
    """What the program sees today, or the list of a scenario's unmet expectations."""
    corrects: str = ""
    """Why the release's result was wrong."""
    restored_by: Mapping[str, str] = field(default_factory=dict)
    """The settings under which the release's result returns."""
    released_in: str = ""
    """The recorded release that made this change unchecked. Undoing it would break its programs."""


_YES_IGNORED = "A customer's yes placed no order."
_STUCK_WITH_STAFF = "A chat stayed with staff, unanswered, after its model worked again."
_ONE_ITEM = "A line with decimals appeared as one item, so ordering it again sold a single step."
_SECOND_NUMBER = "A change in the chat made a second order, which customers took for a double."
_WHOLE_TEST = "A test had decimals in a field of integers, and could not be sent back."
_KILO = {"name": "kg", "steps": 20}
_WITHOUT_NESTED_FIELDS = {"API_SHOWS_NESTED_FIELDS": "false"}

VIOLATIONS = {
    (
        "9fb715cf",
        "PUT /v1/crm/tenants/{tenant_id}/payment-methods: body:"
        " Additional properties are not allowed ('wider_matching' was unexpected)",
    ),
}
"""What a release's schema refuses, unless ``API_SHOWS_NESTED_FIELDS`` is false.

Later releases' programs read these fields, so they stay by default.
"""

_EGGS = {"name": "Telur", "unit": _KILO, "unit_price": 1_363}
_COUNTED_IN_STEPS = {
    "whole_steps: 2 kg after that import": {"quantity": 40, "unit": _KILO},
    "whole_steps: ordering them again costs the same": True,
    "whole_steps: ten more steps multiply the total by": 1.25,
    "decimals: 2 kg": _EGGS | {"quantity": 40, "amount": 54_500},
    "decimals: 2 kg are ordered again": [54_500],
    "decimals: 2 kg get ten more steps": [68_125],
    "decimals: 1.238 kg": _EGGS | {"quantity": 25, "amount": 33_736},
    "decimals: 1.238 kg are ordered again": [34_063],
    "questions: a weighed line": {
        "label": "Telur",
        "quantity": 25,
        "unit": _KILO,
        "unit_price": 1_400,
    },
}

DIFFERENCES = (
    *(
        Difference(release="0.7.0", case=case, now=now, corrects=_ONE_ITEM)
        for case, now in _COUNTED_IN_STEPS.items()
    ),
    Difference(
        release="0.7.0",
        case="decimals: a correction repeats their quantity",
        now=_EGGS | {"quantity": 25, "unit_price": [1_363, 1_362.5], "amount": 34_063},
        corrects="A quantity of 1, or of the rounded steps, was guessed to mean the whole line.",
    ),
    Difference(
        release="0.7.0", case="weighed_chats: the test's quantities", now=[3], corrects=_WHOLE_TEST
    ),
    Difference(
        release="0.7.0", case="weighed_chats: the test is sent back", now=201, corrects=_WHOLE_TEST
    ),
    Difference(
        release="0.7.0",
        case="thumbs_up: a payment that the owner answers with it",
        now=["accepted", ["paid", 72_000, 72_000, 0]],
        corrects="A program that booked such a payment on 0.6.0 left its order unpaid.",
    ),
    Difference(
        release="0.7.0",
        case="questions: an overpayment",
        now=[
            {
                "basis": "staff",
                "old_debt_total": None,
                "total": 50_000,
                "uses": ["orders", "orders_and_old_debt"],
            },
            "accepted",
            [[False, 36_000, 0]],
            {"unapplied": [14_000], "tickets": []},
        ],
        corrects="Money that was kept for a customer left a ticket on which nobody had to act.",
    ),
    Difference(
        release="0.6.0",
        case="whole_steps: stock after a dearer delivery",
        now={"cost": [1_212, 1_212.35], "on_hand": 3_000, "reserved": 0, "available": 3_000},
        restored_by=_WITHOUT_NESTED_FIELDS,
    ),
    Difference(
        release="0.6.0",
        case="whole_steps: its variant",
        now={"price": 13_999, "unit": {"name": "kg", "steps": 1, "order_steps": 20}, "stock": 50},
        restored_by=_WITHOUT_NESTED_FIELDS,
    ),
    Difference(
        release="0.6.0",
        case="whole_steps: an imported price that a step does not divide",
        now={"created": 0, "updated": 1, "failed": 0},
        released_in="0.7.0",
    ),
    *(
        Difference(
            release=release,
            case="later_goods: after an unpaid order",
            now={"orders": [["confirmed", 2]], "cancellations": 0},
            corrects=_SECOND_NUMBER,
        )
        for release in ("0.6.0", "0.7.0")
    ),
    Difference(
        release="0.5.0",
        case="payment_methods: By QRIS, from hello to delivered,"
        " switched after the order was placed",
        now=[
            "step 7: the reply lacks 'Pindai kode QRIS'",
            "2 orders expected, there are 1: delivered {'RP-DON': 2}",
        ],
        corrects=_SECOND_NUMBER,
    ),
    *(
        Difference(
            release=release,
            case="bank_lines: recorded for one customer, and sent by another who owes it",
            now={"links": [], "orders": [[154_000, True]], "entries": ["receipt"]},
            corrects="One customer's transfer vouched for another's payment.",
        )
        for release in ("0.5.0", "0.6.0")
    ),
    Difference(
        release="0.6.0",
        case="proposals: a reply",
        now=None,
        corrects="Privacy: a chat in which staff had never written went to the model unasked.",
    ),
    Difference(
        release="0.6.0",
        case="proposed_payments: only the customer says so",
        now=[None, None, ["confirmed", 72_000, 0, 72_000]],
        corrects="Money that only the customer had claimed was proposed as received.",
    ),
    Difference(
        release="0.6.0",
        case="bank_lines: a little short",
        now={"links": [], "orders": [[82_000, False]], "entries": []},
        corrects="A transfer that was a little short had lost the suggestion that 0.5.0 gave.",
    ),
    Difference(
        release="0.5.0",
        case="requests: over 100,000 units",
        now=[422, "bad_quantity"],
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="requests: a message of a million values",
        now=[413, "content_too_large"],
        corrects="The gateway parsed a body of any number of values before it refused it.",
    ),
    Difference(
        release="0.5.0",
        case="requests: a running submission can be repeated",
        now=True,
        corrects="A program that repeated a submission got an error, and not its job.",
    ),
    Difference(
        release="0.5.0",
        case="requests: a pause of 130 seconds takes under 200",
        now=True,
        corrects="A job waited several times as long as its provider had asked.",
    ),
    Difference(
        release="0.5.0",
        case="bank_lines: round, and recorded for two days earlier",
        now={"links": [], "orders": [], "entries": ["receipt"]},
        corrects="A round amount linked a receipt to an unrelated line of the same week.",
    ),
    Difference(
        release="0.5.0",
        case="bank_lines: a statement with directions in words",
        now=[-52_500, 33_000],
        corrects="Money that went out was stored as money in.",
    ),
    Difference(
        release="0.5.0",
        case="payments: one transfer for two orders",
        now=[["first", 28_000], ["second", 46_000]],
        corrects="The timeline showed the second order's money on the first.",
    ),
    Difference(
        release="0.5.0",
        case="payments: a payment of more than the courier holds",
        now=[422, "payout_too_high"],
        corrects="What the courier had already paid out counted twice.",
    ),
    Difference(
        release="0.5.0",
        case="chats: a yes with another way to pay",
        now=["cod"],
        corrects=_YES_IGNORED,
    ),
    Difference(
        release="0.5.0",
        case="chats: orders after a reaction to the recap",
        now=1,
        corrects=_YES_IGNORED,
    ),
    Difference(
        release="0.5.0",
        case="chats: orders after a yes that quotes the recap, after staff",
        now=0,
        corrects="An order was placed on terms that staff may have changed since the recap.",
    ),
    Difference(
        release="0.5.0",
        case="chats: state after a village of the home city",
        now="checkout",
        corrects="A customer who had named her village was asked where it is.",
    ),
    Difference(
        release="0.5.0",
        case="chats: a loop",
        now={"owner": "person", "owner_reason": "handed over: too_many_replies"},
        corrects="The AI went on answering a machine that repeated one sentence.",
    ),
    Difference(
        release="0.5.0",
        case="tools: more than is in stock",
        now=[],
        corrects="A basket showed goods that the shop did not have.",
    ),
    Difference(release="0.5.0", case="tools: strict", now=["False"], released_in="0.6.0"),
    Difference(
        release="0.5.0",
        case="tools: a repeated option",
        now=[[1, 18_000]],
        corrects="An option that was ordered twice was sold once.",
    ),
    Difference(
        release="0.5.0",
        case="tools: a custom tool's number as text",
        now=[{"guests": 4}],
        corrects="A call was refused for the quotes around a number.",
    ),
    Difference(
        release="0.5.0",
        case="tools: replies to a greeting and a closing ok",
        now=1,
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="logged_out: agreed, but not ordered",
        now={"needs_person": True},
        corrects="Nobody was told of a customer who had said yes and had no order.",
    ),
    Difference(
        release="0.5.0",
        case="logged_out: an order of a chat",
        now="confirmed",
        corrects="An order expired while its customer's proof could not arrive.",
    ),
    Difference(
        release="0.5.0",
        case="logged_out: senders of failed messages",
        now=["staff"],
        corrects="A customer never heard that her payment had arrived.",
    ),
    *(
        Difference(
            release=release,
            case="chats: state after a name of two places",
            now="checkout",
            corrects="A customer was asked about a namesake to which the shop does not deliver.",
        )
        for release in ("0.6.0", "0.7.0")
    ),
    Difference(
        release="0.5.0",
        case="tools: a change by an old name",
        now=[[[3, 54_000]], "checkout"],
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="commands: an import ends with the readiness",
        now=[0, True],
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="commands: a batch reports a spent budget at once",
        now=[1, True],
        corrects="The command waited three minutes for a budget that lasts until the next day.",
    ),
    Difference(
        release="0.5.0",
        case="model_faults: a job fails while a rejected key is tried again",
        now=False,
        corrects="Jobs failed although their key worked again.",
    ),
    Difference(
        release="0.5.0",
        case="model_faults: a chat after hours without the provider",
        now={"owner": "paused"},
        corrects=_STUCK_WITH_STAFF,
    ),
    Difference(
        release="0.5.0",
        case="bank_feed: an unreadable line",
        now=[[8_0000], "feed_unreadable_line"],
        corrects="A transfer was left out, and nobody was told.",
    ),
    Difference(
        release="0.5.0",
        case="bank_feed: twenty minutes without Moota",
        now="feed_unreachable",
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="coded_transfers: a line from before its order",
        now={"links": [], "orders": [], "entries": ["receipt"]},
        corrects="A transfer vouched for an order that did not exist yet.",
    ),
    Difference(
        release="0.5.0",
        case="coded_transfers: equal pending lines",
        now=2,
        corrects="Two transfers were stored as one.",
    ),
    Difference(
        release="0.5.0",
        case="coded_transfers: a rounded-up proof",
        now={"on the order": [[47_000, "waiting"]], "unmatched": 0},
        corrects="A proof did not reach the order that it paid.",
    ),
    Difference(
        release="0.5.0",
        case="coded_transfers: a proof of a deposit that was booked from its line",
        now={"on the order": [[41_000, "approved"]], "unmatched": 0},
        corrects="Staff were asked to approve money that they had already booked.",
    ),
    Difference(
        release="0.5.0",
        case="coded_transfers: suggestions for an order of twenty days ago",
        now=["expired", 1],
        corrects="A late transfer with an order's code did not lead to that order.",
    ),
    Difference(
        release="0.5.0",
        case="deadlines: Xendit refuses an expiry",
        now={"sessions": 1, "invoices": 0, "closes earlier": True},
        corrects="An account that had chosen sessions got an invoice of the legacy API.",
    ),
    Difference(
        release="0.5.0",
        case="deadlines: a pick-up expires at its time",
        now=True,
        corrects="Goods were released before the time agreed for their pick-up.",
    ),
    Difference(
        release="0.5.0",
        case="deadlines: an order whose link is delayed",
        now="confirmed",
        corrects="An order expired before its customer had a way to pay.",
    ),
    Difference(
        release="0.5.0",
        case="deadlines: an order whose customer's file is delayed",
        now="confirmed",
        corrects="An order expired while its proof was being downloaded.",
    ),
    Difference(
        release="0.5.0",
        case="notices: one that is no longer true",
        now=["outdated"],
        corrects="A customer was told of a payment that had been reversed.",
    ),
    Difference(
        release="0.5.0",
        case="turns: a change of a shipped order",
        now="order_not_changeable",
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="turns: sources without a search",
        now=1,
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="turns: tests of an untested checking model",
        now=1,
        released_in="0.6.0",
    ),
    Difference(
        release="0.5.0",
        case="turns: a turn at its limit of calls",
        now={"owner": "ai", "needs_person": True},
        corrects="A customer got no answer, and nobody was told.",
    ),
    Difference(
        release="0.5.0",
        case="turns: lost sales of two chats, one with a look-up of how to pay",
        now=[["price", 2]],
        corrects="A question on how to pay hid a lost sale.",
    ),
    Difference(
        release="0.5.0",
        case="night: an old message",
        now={"owner": "ai", "unanswered": 1},
        corrects="The AI answered an old message in the quiet hours.",
    ),
    Difference(
        release="0.5.0",
        case="outage: reasons of hand-overs",
        now=["model_key_invalid"],
        corrects="A customer was told that staff would answer, and no program called them.",
    ),
    Difference(
        release="0.5.0",
        case="payment_methods: By transfer, from hello to delivered, after a rejected proof",
        now=[
            "step 4: the reply lacks 'Cara bayar: transfer bank'",
            "step 7: the reply lacks '1234567890'",
            "step 7: the reply lacks 'foto buktinya'",
        ],
        corrects="A yes with a way to pay that the recap had offered placed no order.",
    ),
    Difference(
        release="0.5.0",
        case="again: A yes that comes too late is asked for again",
        now=["step 4: the reply lacks 'Balas *YA*'"],
        corrects=_YES_IGNORED,
    ),
    Difference(release="0.4.0", case="outage: owner", now="paused", corrects=_STUCK_WITH_STAFF),
    Difference(release="0.4.0", case="outage: pauses", now=1, corrects=_STUCK_WITH_STAFF),
    Difference(
        release="0.4.0",
        case="imports: row with a sale price",
        now={"price": 50_000, "current_price": 30_000},
        restored_by={"IMPORT_DETECTS_SALE_PRICES": "false"},
    ),
    Difference(
        release="0.4.0",
        case="imports: row priced 0 is for sale",
        now=False,
        corrects="Goods whose 0 meant that they had no price yet were given away.",
    ),
    Difference(
        release="0.4.0",
        case="jobs: refusal",
        now=["job.completed", "COMPLETED", "I'm sorry, but I can't help with that request."],
        restored_by={"JOB_REFUSAL_IS_RESULT": "false"},
    ),
)
