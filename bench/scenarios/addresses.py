"""Addresses generated from the official list of regions: wrong fees, questions and zones.

Every district is taken to have a fee of its own, as with couriers, and then every city. An address
gets a wrong fee if all the places that it is read as lie in one other district or city.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator
from random import Random

from bench.report import Row, row
from bench.runner import Options
from commerce_agent.domain.services.delivery.places import Place, find_places, split_places
from commerce_agent.domain.services.delivery.regions import Level, Region, children, postal_codes
from commerce_agent.domain.services.delivery.rules import Area, Coverage
from shared.kernel.errors import Invalid

SEED = 2026
"""Seed 1 is for tuning. This one is only for reporting."""
PER_STYLE = 500
WITH_DISTRICT_AND_CITY = (
    "{street} No. {n}, Kel. {village}, Kec. {district}, {titled_city}, {province} {code}",
    "{street} {n}, {village}, {district}, {city}",
    "{street} {n}, {district}, {city}",
    "{street} {n}, {district}, {titled_city} {code}",
    "{street} no {n} rt 3/8 {village} {district} {city}",
    "{street} {n} kec {district} {short_city}",
    "{street} {village} {district} {city} {code}",
    "kp. {hamlet} rt 02 rw 05 desa {village} kec. {district} {short_city}",
    "{street} {n} (dekat masjid), {district}, {city}, {province}, pagar hitam",
    "{street} {n}, {titled_city}, {district}, {province}, ID {code}",
)
PARTIAL = (
    "{street} {n}, {village}, {district}",
    "{street} {n} {village} {district}",
    "{street} {n}, {village}, {city}",
    "{street} {n}, Kec. {district}",
    "{street} {n} {district} {code}",
    "{street} {n}, {city} {code}",
    "{street} {n}, {titled_city}",
)
ONE_BARE_NAME = ("{street} {n}, {district}", "{street} {n}, {city}", "{street} {n}, {village}")
GROUPS = {"full": WITH_DISTRICT_AND_CITY, "partial": PARTIAL, "one_name": ONE_BARE_NAME}
STREETS = ("Jl. Mawar", "Jl. Ahmad Yani", "Gg. Melati", "Perum Griya Asri", "Jl. Raya {city}")


def cities() -> list[Region]:
    return [city for province in children(None) for city in children(province)]


def generate(style: str, count: int, seed: int) -> Iterator[tuple[str, Region]]:
    """Yield addresses with their villages. Streets and hamlets are also named after regions."""
    random, every = Random(f"{seed} {style}"), cities()
    for _ in range(count):
        city, other = random.choice(every), random.choice(every)
        district = random.choice(children(city))
        village = random.choice(children(district))
        text = style.format(
            street=random.choice(STREETS).format(city=other.bare_name),
            hamlet=random.choice(children(random.choice(children(other)))).name,
            n=random.randint(1, 150),
            village=village.name,
            district=district.name,
            city=city.bare_name,
            titled_city=city.name,
            short_city=city.name.replace("Kabupaten", "Kab."),
            province=city.ancestor(Level.PROVINCE).bare_name,
            code="".join(postal_codes(village)[:1]) if "{code}" in style else "",
        )
        yield random.choice((text, text.lower(), text.upper())), village


def outcome(address: str, village: Region, level: Level) -> str:
    """Return "right", "asked" or "wrong", if each region of a level has its own fee."""
    found = {each.region.ancestor(level) for each in find_places(address)}
    if len(found) != 1 or min(found).level < level:
        return "asked"
    return "right" if min(found).contains(village) else "wrong"


def works_as_zone(region: Region) -> bool:
    """Check that a region's official name, typed in the console, is stored as that region."""
    try:
        area = Area.parse(split_places(region.label)).official()
    except Invalid:
        return False
    return area.entries == (region.label,) and area.match_place(Place(region)) is Coverage.INSIDE


class Addresses:
    name = "addresses"
    title = "Generated addresses and zones"

    async def run(self, options: Options) -> list[Row]:
        regions = [each for city in cities() for each in (city, *children(city))]
        failed = [each.label for each in regions if not works_as_zone(each)]
        note = f"of {len(regions)}. {'; '.join(failed)}"
        rows = [row("addresses.zones_misread", [len(failed)], goal=0, better="lower", note=note)]
        for group, styles in GROUPS.items():
            counts: dict[Level, Counter[str]] = defaultdict(Counter)
            for style in styles:
                for address, village in generate(style, options.count(PER_STYLE), SEED):
                    for level in (Level.CITY, Level.DISTRICT):
                        counts[level][outcome(address, village, level)] += 1
            for level, count in counts.items():
                name, total = f"addresses.{group}.by_{level.name.lower()}", count.total()
                asked, goal = [100 * count["asked"] / total], 5 if group == "full" else None
                rows += [
                    row(
                        f"{name}.wrong",
                        [count["wrong"]],
                        goal=0,
                        better="lower",
                        note=f"of {total}",
                    ),
                    row(f"{name}.asked", asked, unit="%", goal=goal, better="lower"),
                ]
        return rows
