"""All planted faults."""

from collections.abc import Sequence

from tests.mutants.callback_mutants import CALLBACKS
from tests.mutants.delivery_mutants import SHIPPING
from tests.mutants.edge_mutants import DOORS, TENANCY
from tests.mutants.intake_mutants import INTAKE
from tests.mutants.job_mutants import JOBS
from tests.mutants.money.bank_line_mutants import BANK_LINES
from tests.mutants.money.custom_line_mutants import CUSTOM_LINES
from tests.mutants.money.deposit_mutants import DEPOSITS
from tests.mutants.money.expense_mutants import EXPENSES
from tests.mutants.money.pack_mutants import PACKS
from tests.mutants.money.payment_mutants import MONEY
from tests.mutants.money.payout_mutants import PAYOUTS
from tests.mutants.money.pricing_mutants import PRICING
from tests.mutants.money.proposal_mutants import PROPOSALS
from tests.mutants.money.reading_mutants import READING_RULES
from tests.mutants.money.receipt_mutants import RECEIPTS
from tests.mutants.money.refund_mutants import REFUNDS
from tests.mutants.money.report_mutants import PROFIT
from tests.mutants.money.return_mutants import RETURNS
from tests.mutants.money.sale_mutants import SALES
from tests.mutants.money.stage_mutants import STAGES
from tests.mutants.money.undo_mutants import UNDO
from tests.mutants.money.voucher_mutants import DISCOUNTS
from tests.mutants.money.weighing_mutants import WEIGHING
from tests.mutants.mutant import Mutant
from tests.mutants.provider_mutants import PROVIDERS
from tests.mutants.queue_mutants import QUEUE
from tests.mutants.retention_mutants import RETENTION
from tests.mutants.sending_mutants import SENDING
from tests.mutants.tool_mutants import CUSTOM_TOOLS
from tests.mutants.turn_mutants import TURN

AREAS: tuple[tuple[str, Sequence[Mutant]], ...] = (
    ("The work queue", QUEUE),
    ("The turn", TURN),
    ("Sending", SENDING),
    ("LLM jobs", JOBS),
    ("Callbacks", CALLBACKS),
    ("Payment providers", PROVIDERS),
    ("Money and stock", MONEY),
    ("Receipts and books", RECEIPTS),
    ("Bank lines", BANK_LINES),
    ("Refunds", REFUNDS),
    ("Expenses", EXPENSES),
    ("Courier payouts", PAYOUTS),
    ("Vouchers", DISCOUNTS),
    ("Deposits", DEPOSITS),
    ("Order terms", PRICING),
    ("Sale prices", SALES),
    ("Packs", PACKS),
    ("Weighing", WEIGHING),
    ("Custom lines", CUSTOM_LINES),
    ("Returns", RETURNS),
    ("Order stages", STAGES),
    ("Profit", PROFIT),
    ("Undo", UNDO),
    ("Delivery", SHIPPING),
    ("Custom tools", CUSTOM_TOOLS),
    ("Proposals", PROPOSALS),
    ("Reading rules", READING_RULES),
    ("Intake", INTAKE),
    ("Retention", RETENTION),
    ("Between tenants", TENANCY),
    ("Webhooks and other input", DOORS),
)

PLANTED = tuple(mutant for _, mutants in AREAS for mutant in mutants)
