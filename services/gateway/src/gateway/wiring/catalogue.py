"""Builds the services of a shop's catalogue, customer list and imports."""

from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.options import ListKind
from commerce_agent.application.services.imports.reading.models import ReadingModelSource
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.imports.wizard import ImportWizard
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.stock import StockService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.services.variants import VariantService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.catalogue.stock_queries import SqlStockQueries
from commerce_agent.infrastructure.persistence.catalogue.storefront import SqlStorefrontQueries
from commerce_agent.infrastructure.persistence.channels.queries import SqlChannelQueries
from commerce_agent.infrastructure.persistence.customers.queries import (
    SqlCustomerQueries,
    SqlCustomerTimeline,
)
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherQueries
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.application.services.product_images import ProductImageService
from gateway.application.services.storefront.catalogue import StorefrontCatalogue
from gateway.application.services.storefront.images import StorefrontImages
from gateway.wiring.resources import Resources
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.kernel.clock import utc_now


@dataclass(frozen=True, kw_only=True)
class CatalogueServices:
    """Products, stock, prices, the customer list and their imports."""

    products: ProductService
    variants: VariantService
    product_queries: ProductQueries
    stock: StockService
    stock_queries: SqlStockQueries
    catalogue_search: CatalogueSearch
    product_images: ProductImageService
    storefront: StorefrontCatalogue
    storefront_images: StorefrontImages
    price_lists: PriceListService
    vouchers: VoucherService
    voucher_queries: SqlVoucherQueries
    catalogue_sheets: CatalogueSheets
    customer_queries: CustomerQueries
    customer_sheets: CustomerSheets
    customer_timeline: SqlCustomerTimeline
    import_wizard: ImportWizard


def build_catalogue(resources: Resources, tenants: TenantService) -> CatalogueServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    products = ProductService(uow, utc_now)
    product_queries = SqlProductQueries(database)
    customer_queries = SqlCustomerQueries(database)

    files = SpreadsheetFiles()
    sheets = SheetImport(uow, SqlUnitOfWork.joining)
    catalogue_sheets = CatalogueSheets(
        files, sheets, product_queries, utc_now, IsolatedDocumentReader()
    )
    customer_sheets = CustomerSheets(files, sheets, customer_queries, utc_now)
    wizard = ImportWizard(
        SqlImportStore(database),
        {ListKind.PRODUCTS: catalogue_sheets, ListKind.CUSTOMERS: customer_sheets},
        ReadingModelSource(uow, SqlLLMSettingsSource(database, resources.keys)),
    )
    database.on_close(wizard.close)

    return CatalogueServices(
        products=products,
        variants=VariantService(uow, utc_now),
        product_queries=product_queries,
        stock=StockService(uow, utc_now),
        stock_queries=SqlStockQueries(database),
        catalogue_search=SqlCatalogueSearch(database, semantic=resources.semantic),
        product_images=ProductImageService(resources.media, products),
        storefront=_build_storefront(resources, tenants),
        storefront_images=StorefrontImages(resources.media),
        price_lists=PriceListService(uow),
        vouchers=VoucherService(uow),
        voucher_queries=SqlVoucherQueries(database),
        catalogue_sheets=catalogue_sheets,
        customer_queries=customer_queries,
        customer_sheets=customer_sheets,
        customer_timeline=SqlCustomerTimeline(database),
        import_wizard=wizard,
    )


def _build_storefront(resources: Resources, tenants: TenantService) -> StorefrontCatalogue:
    database = resources.database
    return StorefrontCatalogue(
        tenants=tenants,
        tenant_queries=SqlTenantQueries(database),
        channels=SqlChannelQueries(database),
        products=SqlProductQueries(database),
        queries=SqlStorefrontQueries(database),
        # without embeddings, so that visitors cause no model calls
        search=SqlCatalogueSearch(database, words_ttl=timedelta(minutes=1)),
        connections=max(1, resources.settings.database.database_pool_size // 4),
    )
