"""All planted faults."""

from collections.abc import Sequence

from tests.mutants.callback_mutants import CALLBACKS
from tests.mutants.custom_line_mutants import CUSTOM_LINES
from tests.mutants.delivery_mutants import SHIPPING
from tests.mutants.deposit_mutants import DEPOSITS
from tests.mutants.edge_mutants import DOORS, TENANCY
from tests.mutants.expense_mutants import EXPENSES
from tests.mutants.job_mutants import JOBS
from tests.mutants.mutant import Mutant
from tests.mutants.payment_mutants import MONEY
from tests.mutants.pricing_mutants import PRICING
from tests.mutants.provider_mutants import PROVIDERS
from tests.mutants.queue_mutants import QUEUE
from tests.mutants.receipt_mutants import RECEIPTS
from tests.mutants.refund_mutants import REFUNDS
from tests.mutants.report_mutants import PROFIT
from tests.mutants.retention_mutants import RETENTION
from tests.mutants.return_mutants import RETURNS
from tests.mutants.sale_mutants import SALES
from tests.mutants.sending_mutants import SENDING
from tests.mutants.stage_mutants import STAGES
from tests.mutants.tool_mutants import CUSTOM_TOOLS
from tests.mutants.turn_mutants import TURN
from tests.mutants.voucher_mutants import DISCOUNTS

AREAS: tuple[tuple[str, Sequence[Mutant]], ...] = (
    ("The work queue", QUEUE),
    ("The turn", TURN),
    ("Sending", SENDING),
    ("LLM jobs", JOBS),
    ("Callbacks", CALLBACKS),
    ("Payment providers", PROVIDERS),
    ("Money and stock", MONEY),
    ("Receipts and books", RECEIPTS),
    ("Refunds", REFUNDS),
    ("Expenses", EXPENSES),
    ("Vouchers", DISCOUNTS),
    ("Deposits", DEPOSITS),
    ("Order terms", PRICING),
    ("Sale prices", SALES),
    ("Custom lines", CUSTOM_LINES),
    ("Returns", RETURNS),
    ("Order stages", STAGES),
    ("Profit", PROFIT),
    ("Delivery", SHIPPING),
    ("Custom tools", CUSTOM_TOOLS),
    ("Retention", RETENTION),
    ("Between tenants", TENANCY),
    ("Webhooks and other input", DOORS),
)

PLANTED = tuple(mutant for _, mutants in AREAS for mutant in mutants)
