"""Finds the prices and stock in a correction, which only the catalogue may state."""

from collections.abc import Sequence

from commerce_agent.domain.entities.knowledge import CorrectionKind
from commerce_agent.domain.services.knowledge.terms import content_words
from commerce_agent.domain.services.reply_check.amount_check import PRICE
from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.services.reply_check.evidence import Evidence, Topic
from commerce_agent.domain.services.reply_check.figures import ROLE_WORDS
from commerce_agent.domain.services.reply_check.parsing import Range
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts


def catalogue_claim(
    text: str, question: str, chat: Sequence[str], products: Sequence[ProductFact], currency: str
) -> tuple[CorrectionKind | None, str]:
    """Return whether a text states a price or stock, and the name of the product it is about.

    ``chat`` starts with the corrected reply and goes back. It names the product if the question
    has no subject of its own, or if the reply gave its price. Even a true claim counts, because it
    would outlast the next change.
    """
    read = Evidence(TurnFacts(products=tuple(products)), currency).read
    asked, reply = read(question), read(chat[0])
    has_subject = asked.subject_words(Range(0, len(asked.text)), PRICE, *ROLE_WORDS.values())
    gave_price = {each.value for each in reply.amounts} & {str(each.price) for each in products}
    earlier = chat if gave_price or not has_subject else ()
    mentions = (each for said in (text, question, *earlier) for each in read(said).mentions)
    name = next((min(p.name for p in each.products) for each in mentions if each.products), "")
    for stock in (0, 10**6):  # the reply check refuses a claim about stock for one of these
        variants = (ProductFact(name, p.variant, 0, stock) for p in products if p.name == name)
        facts = TurnFacts(products=tuple(variants), customer=(name,))
        for problem in check_reply(text, facts, currency=currency):
            if problem.topic is Topic.OFFER or (name and problem.topic is Topic.AMOUNT):
                return "price", name
            # a bare "ada" may answer any question
            if name and problem.topic is Topic.STOCK and content_words(problem.text):
                return "stock", name
    return None, name
