"""The net profit with unknown costs as zero, for tests of the books whose goods have no cost."""

_ADDED = ("income", "other_income")
_DEDUCTED = ("refunds", "waived", "cost", "lost_goods", "stock_losses", "expenses")


def with_net_profit(row):
    """Return a report's row in which a null `net_profit` is the sum of its parts."""
    if row.get("net_profit", 0) is not None:
        return row
    added, deducted = (sum(row[name]["amount"] for name in part) for part in (_ADDED, _DEDUCTED))
    return row | {"net_profit": row["income"] | {"amount": added - deducted}}
