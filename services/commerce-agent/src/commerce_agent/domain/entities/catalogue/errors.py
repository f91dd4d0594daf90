"""Errors of the catalogue."""

from collections.abc import Sequence

from shared.kernel.errors import Conflict, Detail, Invalid, NotFound


class ProductNotFound(NotFound):
    code = "product_not_found"
    message = "There is no such product."


class VariantNotFound(NotFound):
    code = "variant_not_found"
    message = "This product has no such variant."


class SkuTaken(Conflict):
    """Duplicate SKU; ``data['skus']`` lists the conflicts."""

    code = "sku_taken"
    message = "Another variant of this shop has this SKU."

    def __init__(self, skus: Sequence[str]) -> None:
        super().__init__(
            Detail("already in use: %(skus)s", skus=", ".join(skus[:5])), skus=list(skus)
        )


class StockBelowReserved(Conflict):
    code = "stock_below_reserved"
    message = "Stock cannot be lower than the quantity reserved for orders."


class StockNotTracked(Conflict):
    code = "stock_not_tracked"
    message = "This variant is made to order, so it has no stock count."


class BadProduct(Invalid):
    code = "bad_product"
    message = "The product is not valid."


class BadPack(Invalid):
    code = "bad_pack"
    message = "A pack holds another variant of the same product."


class PackSharesStock(Conflict):
    code = "pack_shares_stock"
    message = "A pack has the stock and the cost of the variant that it holds."

    def __init__(self, sku: str, base_sku: str) -> None:
        text = Detail(
            "%(sku)s is a pack of %(base)s. Set the stock, its limit and the cost there.",
            sku=sku,
            base=base_sku,
        )
        super().__init__(text, sku=sku, base_sku=base_sku)
