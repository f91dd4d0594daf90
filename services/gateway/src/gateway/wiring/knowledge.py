"""The shop's knowledge."""

from functools import partial

from commerce_agent.application.services.knowledge.documents import DocumentService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.knowledge.index import SqlKnowledgeIndex
from commerce_agent.infrastructure.persistence.knowledge.queries import SqlKnowledgeQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.wiring.container import KnowledgeServices
from gateway.wiring.resources import Resources


def build_knowledge(resources: Resources) -> KnowledgeServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    return KnowledgeServices(
        entries=KnowledgeService(uow),
        queries=SqlKnowledgeQueries(database),
        search=KnowledgeSearch(SqlKnowledgeIndex(database), resources.semantic),
        documents=DocumentService(uow),
        questions=QuestionService(uow, CacheChangeNotifier(resources.cache)),
    )
