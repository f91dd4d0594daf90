"""The rules for one order's deposit, and the amount that they give."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.pricing import allocate


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositTerms:
    """The deposit rules of a shop and of an order's products."""

    settings: DepositSettings = field(default_factory=DepositSettings)
    product_rules: Mapping[ProductId, DepositRule | None] = field(default_factory=dict)
    made_to_order: frozenset[ProductId] = frozenset()
    by_staff_only: bool = False
    """True if the rules do not apply, as for cash, COD and a replacement."""

    def including(self, products: Iterable[Product]) -> DepositTerms:
        """Add the present rules of the products that it does not have yet."""
        new = [each for each in products if each.id not in self.product_rules]
        return replace(
            self,
            product_rules={**self.product_rules, **{each.id: each.deposit for each in new}},
            made_to_order=self.made_to_order | {each.id for each in new if each.lead_days},
        )

    def of(self, lines: Sequence[OrderLine], total: int, by_staff: DepositRule | None) -> int:
        """Return what must be paid in advance, at most ``total``; zero if no rule applies.

        A deposit that staff set replaces all rules. Otherwise each line has its share of the total,
        with fees and discounts. A product's rule covers its lines, and the shop's rule the others,
        or only those that are `made_to_order`. Lines without any rule are paid in full.
        A deposit that consists only of named amounts is not rounded.
        """
        settings = self.settings
        if by_staff is not None:
            return settings.apply(by_staff, total)
        if self.by_staff_only or not lines:
            return 0
        shares = allocate(total, [each.amount.amount for each in lines])
        per_unit = 0
        covered: Counter[DepositRule | None] = Counter()  # so that a percentage is rounded once
        for line, share in zip(lines, shares, strict=True):
            rule = self.product_rules.get(line.product_id)
            if rule and rule.percent is None:
                per_unit += rule.of(share, units=line.unit.to_units(line.quantity))
            else:
                is_made = line.product_id in self.made_to_order
                covered[rule or settings.rule_for(total, is_made_to_order=is_made)] += share
        if not per_unit and not any(covered):
            return 0
        deposit = per_unit + sum(rule.of(part) if rule else part for rule, part in covered.items())
        is_named = all(rule and rule.amount for rule in covered)
        return deposit if is_named else settings.rounded(deposit, total)
