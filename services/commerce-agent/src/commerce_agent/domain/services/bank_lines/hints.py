"""Signs of a line's payer that are weaker than her name. They make nothing certain."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Self
from uuid import UUID

from commerce_agent.domain.services.bank_lines.candidates import Candidate

MAX_EARLIER_LINES: Final = 1_000


@dataclass(frozen=True, slots=True)
class PayerHints:
    """Recognises a customer's first name, and a sender who has paid for her before."""

    senders: Mapping[UUID, Collection[frozenset[str]]]
    """By customer, the words of each of her linked lines that no other customer's line has."""

    @classmethod
    def of(cls, linked: Sequence[tuple[UUID, set[str]]]) -> Self:
        """Learn from each linked line's customer and words.

        A line has no field for its sender. The bank's own words are those that customers share.
        A payer's remark counts among her words, so a new line without it may be missed.
        """
        customers = defaultdict(set)
        for customer_id, words in linked:
            for word in words:
                customers[word].add(customer_id)

        senders = defaultdict(set)
        for customer_id, words in linked:
            if own := frozenset(word for word in words if len(customers[word]) == 1):
                senders[customer_id].add(own)
        return cls(dict(senders))

    def has_paid_for(self, customer_id: UUID | None, words: set[str]) -> bool:
        """Check whether a line's words have a sender who has paid for this customer before."""
        senders = self.senders.get(customer_id, ()) if customer_id else ()
        return any(sender <= words for sender in senders)

    def customers_of(self, words: set[str]) -> set[UUID]:
        """Return the customers for whom a line's sender has paid before."""
        return {key for key in self.senders if self.has_paid_for(key, words)}

    def count(self, candidate: Candidate, words: set[str]) -> int:
        """Count the hints at a candidate's customer in a line's words."""
        return self.has_paid_for(candidate.payer_id, words) + (candidate.first_name in words)
