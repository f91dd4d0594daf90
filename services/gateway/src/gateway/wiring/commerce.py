"""Builds the services of a shop, from those of its areas, and its broadcasts and knowledge."""

from dataclasses import dataclass
from functools import partial

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.activity.service import UndoService
from commerce_agent.application.services.broadcasts.broadcast_service import BroadcastService
from commerce_agent.application.services.knowledge.documents import DocumentService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.restore_review import RestoreReviewService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from commerce_agent.infrastructure.persistence.activity.queries import SqlActivityQueries
from commerce_agent.infrastructure.persistence.broadcasts.queries import SqlBroadcastQueries
from commerce_agent.infrastructure.persistence.knowledge.queries import SqlKnowledgeQueries
from commerce_agent.infrastructure.persistence.knowledge.search import SqlKnowledgeIndex
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.wiring.books import BookServices, build_books
from gateway.wiring.catalogue import CatalogueServices, build_catalogue
from gateway.wiring.orders import OrderServices, build_orders
from gateway.wiring.payments import PaymentServices, build_payments
from gateway.wiring.resources import Resources
from shared.kernel.clock import utc_now


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastServices:
    """Broadcasts."""

    service: BroadcastService
    queries: SqlBroadcastQueries


@dataclass(frozen=True, slots=True, kw_only=True)
class KnowledgeServices:
    """The shop's knowledge."""

    entries: KnowledgeService
    queries: SqlKnowledgeQueries
    search: KnowledgeSearch
    documents: DocumentService
    questions: QuestionService


@dataclass(frozen=True, kw_only=True)
class CommerceServices(CatalogueServices, OrderServices, PaymentServices, BookServices):
    """Shops, with the services of all their areas and the undo that spans them."""

    tenants: TenantService
    tenant_queries: TenantQueries
    restore_reviews: RestoreReviewService
    undo: UndoService
    activity_queries: SqlActivityQueries


def build_commerce(resources: Resources) -> CommerceServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    tenants = TenantService(uow, SqlTenantRegistry(database), resources.keys, utc_now)
    checks = PaymentStatusSync(uow, resources.gateways, StoredQrImages(resources.media))

    return CommerceServices(
        tenants=tenants,
        tenant_queries=SqlTenantQueries(database),
        restore_reviews=RestoreReviewService(uow),
        undo=UndoService(uow),
        activity_queries=SqlActivityQueries(database),
        **vars(build_catalogue(resources, tenants)),
        **vars(build_orders(resources, checks)),
        **vars(build_payments(resources, checks)),
        **vars(build_books(resources)),
    )


def build_broadcasts(resources: Resources) -> BroadcastServices:
    return BroadcastServices(
        service=BroadcastService(partial(SqlUnitOfWork, resources.database)),
        queries=SqlBroadcastQueries(resources.database),
    )


def build_knowledge(resources: Resources) -> KnowledgeServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    return KnowledgeServices(
        entries=KnowledgeService(uow, resources.media),
        queries=SqlKnowledgeQueries(database),
        search=KnowledgeSearch(SqlKnowledgeIndex(database), resources.semantic),
        documents=DocumentService(uow),
        questions=QuestionService(uow, CacheChangeNotifier(resources.cache)),
    )
