"""Let a proposal's content hold a question.

A payment that asks is stored with an order id of zeros, so 0.6.0 shows it but cannot book it.
That release reads an order with a claim on the shop's own terms.
"""

revision = "0182"
down_revision = "0181"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
