"""What the public catalogue says of a shop's address."""

import re
from dataclasses import dataclass

from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.delivery.places import find_places
from commerce_agent.domain.services.delivery.regions import Level


@dataclass(frozen=True, slots=True)
class PublicAddress:
    shown: str
    hidden: str = ""

    @classmethod
    def of(cls, tenant: Tenant) -> PublicAddress:
        address = tenant.profile.address
        if tenant.storefront.shows_address and address:
            return cls(address)
        return cls(tenant.storefront.city or _city_of(address), hidden=address)

    def apply(self, text: str) -> str:
        """Replace the hidden address, or a part of it with a house number, in a shop's own text.

        With "Jl. Melati 7, Bandung" hidden, "Butik di jl melati 7" gives "Butik di Bandung".
        """
        parts = [part for part in re.split(r"[,\n]", self.hidden) if _is_numbered_street(part)]
        patterns = [
            r"\W+".join(words)
            for each in (self.hidden, *parts)
            if (words := re.findall(r"\w+", each))
        ]
        if not patterns:
            return text
        return re.sub(rf"(?i)\b(?:{'|'.join(patterns)})\b", lambda _: self.shown, text)


def _is_numbered_street(part: str) -> bool:
    """Check for two words and a number. A shorter part, such as "No. 7", may be a size."""
    return len(re.findall(r"\w+", part)) > 2 and any(map(str.isdigit, part))


def _city_of(address: str) -> str:
    """Return the city that an address names, or nothing if that is not clear."""
    names = {place.region.ancestor(Level.CITY).bare_name for place in find_places(address)}
    return names.pop() if len(names) == 1 else ""
