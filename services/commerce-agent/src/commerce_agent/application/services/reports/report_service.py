"""A shop's reports for a period. The ``*_rows`` modules define every figure."""

from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable, Sequence
from dataclasses import Field, dataclass, fields, replace
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any, Final, get_origin
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
    Value,
)
from commerce_agent.application.ports.reports import DayTotal, Metric, ReportTotals, UnpaidStage
from commerce_agent.application.queries.product_queries import ProductQueries, ProductRow
from commerce_agent.application.queries.tenant_queries import TenantQueries, TenantRow
from commerce_agent.application.services.reports.chat_rows import (
    AiCostRow,
    AiShareRow,
    FunnelRow,
    HandOverRow,
    LostSalesRow,
    MissedSearchRow,
    ResponseTimeRow,
)
from commerce_agent.application.services.reports.costs import CostsRow, EstimatedCost, priced
from commerce_agent.application.services.reports.figures import (
    Amount,
    Dollars,
    Ranking,
    Series,
    Sums,
)
from commerce_agent.application.services.reports.follow_up_rows import RatingRow, RecoveryRow
from commerce_agent.application.services.reports.product_rows import (
    AxisValueRow,
    ReturnedProductRow,
    ReturnedVariantRow,
    ReturnReasonRow,
    TopProductRow,
    UnitQuantity,
    by_unit,
    common_unit,
    units_of,
)
from commerce_agent.application.services.reports.profit_rows import GrossProfitRow, UnpaidSalesRow
from commerce_agent.application.services.reports.sales_rows import (
    MONEY_METRICS,
    ChargesRow,
    PaymentMethodRow,
    SalesRow,
    VoucherRow,
)
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.reports.period import Interval, Period
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId

REFRESH_SECONDS: Final = 20.0
"""How long a reader waits for a backlog, such as the history after an upgrade."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reports:
    """The reports of one shop and period."""

    totals: ReportTotals
    products: ProductQueries
    shop: TenantRow
    today: date
    period: Period
    interval: Interval
    limit: int
    """The length of rankings."""
    is_complete: bool
    """False while older orders and chats are still being counted."""
    with_jobs: bool = True
    """False if the AI's cost leaves out LLM jobs."""

    @property
    def previous(self) -> Reports:
        """The reports of the period before, for comparison."""
        return replace(self, period=self.period.previous, interval=Interval.MONTH)

    @property
    def this_month(self) -> Reports:
        return replace(self, period=Period(self.today.replace(day=1), self.today))

    def by(self, interval: Interval) -> Reports:
        return replace(self, interval=interval)

    async def sales(self) -> Series[SalesRow]:
        metrics = (*MONEY_METRICS, Metric.WRITE_OFFS, Metric.ORDERS_PLACED, Metric.ORDERS_PAID)
        return await self._series(partial(SalesRow.of, currency=self.shop.currency), *metrics)

    async def charges(self) -> Series[ChargesRow]:
        row_of = partial(ChargesRow.of, currency=self.shop.currency)
        return await self._series(row_of, Metric.CHARGES, Metric.REFUNDED_TAX)

    async def payment_methods(self) -> Ranking[PaymentMethodRow]:
        counts = await self._top_keys(Metric.METHOD_ORDERS)
        # A method that brought only part payments has money and no orders.
        methods = list(counts | await self._top_keys(Metric.METHOD_SALES))[: self.limit]
        sales = await self._amounts(Metric.METHOD_SALES, methods)
        rows = (
            PaymentMethodRow(method=k, orders_paid=counts.get(k, 0), sales=sales[k])
            for k in methods
        )
        return Ranking(period=self.period, rows=tuple(rows))

    async def vouchers(self) -> Ranking[VoucherRow]:
        counts = await self._top_keys(Metric.VOUCHER_ORDERS)
        discounts = await self._amounts(Metric.VOUCHER_DISCOUNTS, list(counts))
        sales = await self._amounts(Metric.VOUCHER_SALES, list(counts))
        rows = tuple(
            VoucherRow(code=code, orders_paid=n, discounts=discounts[code], sales=sales[code])
            for code, n in counts.items()
        )
        return Ranking(period=self.period, rows=rows)

    async def funnel(self) -> Series[FunnelRow]:
        return await self._series(FunnelRow.of, Metric.FUNNEL)

    async def ai_share(self) -> Series[AiShareRow]:
        waiting = await self.totals.waiting_chats(self.shop, self.period)
        lost = await self.totals.lost_ai_chats(self.shop, self.period) - waiting
        more = [DayTotal(day, Metric.OUTCOMES, "lost", 1) for day, _ in lost]
        for day, _ in waiting:
            more.append(DayTotal(day, Metric.OUTCOMES, "ai", -1))
            more.append(DayTotal(day, Metric.OUTCOMES, "staff", 1))
        return await self._series(AiShareRow.of, Metric.OUTCOMES, more=more)

    async def lost_sales(self) -> Ranking[LostSalesRow]:
        rows = tuple(
            LostSalesRow(
                reason=total.reason,
                chats=total.chats,
                basket_value=Amount(total.basket, self.shop.currency),
                asked_for=total.items,
                latest=total.latest,
            )
            for total in await self.totals.lost_sales(self.shop, self.period, limit=self.limit)
        )
        return Ranking(period=self.period, rows=rows)

    async def response_times(self) -> Series[ResponseTimeRow]:
        return await self._series(ResponseTimeRow.of, Metric.RESPONSES, Metric.RESPONSE_TIME)

    async def ai_cost(self) -> Series[AiCostRow]:
        return await self._series(AiCostRow.of, Metric.ORDERS_PAID, more=await self._usage())

    async def costs(self) -> Series[CostsRow]:
        messages = await self.totals.messages_by_day(self.shop.id, self.period, self.shop.timezone)
        used = [*messages, *await self._usage()]
        row_of = partial(CostsRow.of, currency=self.shop.currency)
        return await self._series(
            row_of, Metric.ORDERS_PAID, more=[*used, *priced(used, self.shop)]
        )

    async def follow_ups(self) -> Series[RecoveryRow]:
        metrics = (Metric.FOLLOW_UPS, Metric.RECOVERED_ORDERS, Metric.RECOVERED_SALES)
        return await self._series(partial(RecoveryRow.of, currency=self.shop.currency), *metrics)

    async def ratings(self) -> Series[RatingRow]:
        return await self._series(RatingRow.of, Metric.FOLLOW_UPS, Metric.RATINGS)

    async def top_products(self) -> Ranking[TopProductRow]:
        units = await self._top_units(Metric.PRODUCT_UNITS)
        sales = await self._top_keys(Metric.PRODUCT_SALES, keys=list(units))
        products = await self._products(units)
        parts = await self._sold_by_unit(products)
        rows = tuple(
            TopProductRow(
                product_id=product.id,
                name=product.name,
                **units_of(units[str(product.id)]),
                unit=_unit_name(product) or common_unit(parts[product.id]),
                by_unit=parts[product.id],
                sales=Amount(sales.get(str(product.id), 0), self.shop.currency),
            )
            for product in products
        )
        return Ranking(period=self.period, rows=rows)

    async def top_axis_values(self) -> Ranking[AxisValueRow]:
        totals = await self.totals.by_axis(self.shop.id, self.period, limit=self.limit)
        rows = tuple(
            AxisValueRow(
                axis=axis, value=value, **units_of(units), sales=Amount(sales, self.shop.currency)
            )
            for axis, value, units, sales in totals
        )
        return Ranking(period=self.period, rows=rows)

    async def returned_products(self) -> Ranking[ReturnedProductRow]:
        units = await self._top_units(Metric.RETURNED_PRODUCTS)
        sold = await self._top_units(Metric.PRODUCT_UNITS, keys=list(units))
        back = await self._top_units(Metric.UNITS_BACK, keys=list(units))
        rows = []
        for product in await self._products(units):
            key = str(product.id)
            units_sold = units_of(sold.get(key, Decimal()) + back.get(key, 0))
            rows.append(
                ReturnedProductRow(
                    product_id=product.id,
                    name=product.name,
                    **units_of(units[key]),
                    units_sold=units_sold["units"],
                    exact_units_sold=units_sold["exact_units"],
                    unit=_unit_name(product),
                )
            )
        return Ranking(period=self.period, rows=tuple(rows))

    async def returned_variants(self) -> Ranking[ReturnedVariantRow]:
        counts = await self._top_units(Metric.RETURNED_VARIANTS)
        products = await self._products({key.split()[0] for key in counts})
        variants = {str(v.id): (product, v) for product in products for v in product.variants}
        rows = []
        for key, units in counts.items():
            _, variant_id, reason = key.split()
            product, variant = variants[variant_id]
            rows.append(
                ReturnedVariantRow(
                    variant_id=variant.id,
                    name=product.name,
                    variant=variant.name,
                    reason=reason,
                    **units_of(units),
                    unit=variant.unit.name or None,
                )
            )
        return Ranking(period=self.period, rows=tuple(rows))

    async def return_reasons(self) -> Ranking[ReturnReasonRow]:
        counts = await self._top_units(Metric.RETURN_REASONS)
        rows = tuple(
            ReturnReasonRow(reason=key, **units_of(units)) for key, units in counts.items()
        )
        return Ranking(period=self.period, rows=rows)

    async def gross_profit(self) -> Series[GrossProfitRow]:
        row_of = partial(GrossProfitRow.of, currency=self.shop.currency)
        spent = await self.totals.expenses_by_day(self.shop.id, self.period, self.shop.timezone)
        other = await self.totals.gains_and_losses_by_day(
            self.shop.id, self.period, self.shop.timezone
        )
        metrics = (Metric.PROFIT, Metric.CHARGES, Metric.KEPT_DEPOSITS, Metric.WRITE_OFFS)
        return await self._series(row_of, *metrics, more=[*spent, *other])

    async def unpaid_sales(self) -> Ranking[UnpaidSalesRow]:
        """Return what waits for payment now, whatever the period."""
        totals = await self.totals.unpaid_sales(self.shop.id)
        rows = tuple(
            UnpaidSalesRow(
                stage=UnpaidStage(total.stage),
                orders=total.orders,
                sales=Amount(total.sales, self.shop.currency),
                profit=Amount(total.profit, self.shop.currency),
            )
            for total in sorted(totals, key=lambda total: (-total.sales, total.stage))
        )
        return Ranking(period=Period(self.today, self.today), rows=rows[: self.limit])

    async def hand_overs(self) -> Ranking[HandOverRow]:
        counts = await self._top_keys(Metric.HAND_OVERS)
        rows = tuple(HandOverRow(reason=key, hand_overs=n) for key, n in counts.items())
        return Ranking(period=self.period, rows=rows)

    async def missed_searches(self) -> Ranking[MissedSearchRow]:
        counts = await self._top_keys(Metric.MISSED_SEARCHES)
        rows = tuple(MissedSearchRow(query=key, searches=n) for key, n in counts.items())
        return Ranking(period=self.period, rows=rows)

    async def _usage(self) -> Sequence[DayTotal]:
        return await self.totals.usage_by_day(self.shop.id, self.period, with_jobs=self.with_jobs)

    async def _products(self, keys: Iterable[str]) -> Sequence[ProductRow]:
        return await self.products.get_many(self.shop.id, [ProductId(UUID(key)) for key in keys])

    async def _amounts(self, metric: Metric, keys: Sequence[str]) -> dict[str, Amount]:
        found = await self._top_keys(metric, keys=keys)
        return {key: Amount(found.get(key, 0), self.shop.currency) for key in keys}

    async def _top_keys(self, metric: Metric, keys: Sequence[str] | None = None) -> dict[str, int]:
        return await self.totals.by_key(
            self.shop.id, metric, self.period, limit=self.limit, keys=keys
        )

    async def _top_units(
        self, metric: Metric, keys: Sequence[str] | None = None
    ) -> dict[str, Decimal]:
        return await self.totals.units_by_key(
            self.shop.id, metric, self.period, limit=self.limit, keys=keys
        )

    async def _sold_by_unit(
        self, products: Sequence[ProductRow]
    ) -> dict[ProductId, tuple[UnitQuantity, ...]]:
        keys = [str(variant.id) for product in products for variant in product.variants]
        steps = await self.totals.units_by_key(
            self.shop.id, Metric.VARIANT_UNITS, self.period, limit=len(keys), keys=keys
        )
        return {
            product.id: by_unit(
                (each.unit, steps[str(each.id)])
                for each in product.variants
                if str(each.id) in steps
            )
            for product in products
        }

    async def _series[T](
        self, row_of: Callable[[date, Sums], T], *metrics: Metric, more: Sequence[DayTotal] = ()
    ) -> Series[T]:
        period = self.period
        whole: Sums = Counter()
        parts: dict[date, Sums] = {start: Counter() for start in period.starts(self.interval)}
        stored = await self.totals.by_day(self.shop.id, metrics, period)
        for day, metric, key, value in (*stored, *more):
            parts[period.start_of(day, self.interval)][metric, key] += value
            whole[metric, key] += value
        return Series(
            period=period,
            rows=tuple(row_of(start, sums) for start, sums in parts.items()),
            total=row_of(period.first, whole),
        )


@dataclass(frozen=True, slots=True)
class ReportService:
    """Opens a shop's reports and exports them."""

    totals: ReportTotals
    tenants: TenantQueries
    products: ProductQueries
    files: SheetFiles
    now: Clock

    async def open(
        self,
        tenant_id: TenantId,
        first: date | None = None,
        last: date | None = None,
        *,
        interval: Interval = Interval.DAY,
        limit: int = 10,
        refresh_seconds: float = REFRESH_SECONDS,
    ) -> Reports:
        """Bring the shop's totals up to date and return its reports. Raises `BadPeriod`."""
        shop = await self.tenants.get(tenant_id)
        today = self.now().astimezone(ZoneInfo(shop.timezone)).date()
        return Reports(
            totals=self.totals,
            products=self.products,
            shop=shop,
            today=today,
            period=Period.of(first, last, today=today),
            interval=interval,
            limit=limit,
            is_complete=await self.totals.refresh(tenant_id, seconds=refresh_seconds),
        )

    def export(
        self, rows: Sequence[object], row_type: type[Any], form: SheetFormat
    ) -> AsyncIterator[bytes]:
        """Write a report's rows as a spreadsheet, with amounts in major units and no lists."""
        columns = [column.name for column in fields(row_type) if _is_exported(column, rows)]

        async def batches() -> RowBatches:
            yield [[_cell(_exact(row, name)) for name in columns] for row in rows]

        return self.files.write(form, columns, batches())


def _unit_name(product: ProductRow) -> str | None:
    keys = {variant.unit.key for variant in product.variants}
    return (product.variants[0].unit.name or None) if len(keys) == 1 else None


def _is_exported(column: Field[Any], rows: Sequence[object]) -> bool:
    if get_origin(column.type) in (dict, tuple) or column.name.startswith("exact_"):
        return False
    return "exclude_if" not in column.metadata or any(getattr(row, column.name) for row in rows)


def _exact(row: object, name: str) -> object:
    """Return a field, with its fraction if the row has that beside it."""
    return getattr(row, f"exact_{name}", None) or getattr(row, name)


def _cell(value: object) -> Value:
    if isinstance(value, Amount):
        return value.in_major_units
    if isinstance(value, Dollars | EstimatedCost):
        return value.amount
    if isinstance(value, float):
        return Decimal(str(value))
    return value if value is None or isinstance(value, int) else str(value)
