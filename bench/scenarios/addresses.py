"""Addresses at the checkout: refusals, wrong fees and questions. Also every region as a zone.

The addresses are generated from the official list of regions, or read from a list of real ones.
"""

import csv
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from random import Random

from bench.checkout import Outcome, check_out
from bench.report import Row, invariant, row
from bench.runner import Options
from commerce_agent.domain.services.delivery.places import Place, find_places, split_places
from commerce_agent.domain.services.delivery.regions import Level, Region, children, postal_codes
from commerce_agent.domain.services.delivery.rules import Area, Coverage
from shared.kernel.errors import Invalid

SEED = 2026
"""Seed 1 is for tuning. This one is only for reporting."""
PER_STYLE = 200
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
    random = Random(f"{seed} {style}")
    every = cities()
    for _ in range(count):
        city = random.choice(every)
        other = random.choice(every)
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


def read_register(path: Path) -> Iterator[tuple[str, Region]]:
    """Yield the address and the city of every second row. The other rows are for tuning."""
    with path.open(encoding="utf-8-sig", newline="") as file:
        rows = list(csv.DictReader(file, delimiter=";"))
    for each in rows[1::2]:
        name = each["kab"] if each["kab"].startswith("Kota ") else f"Kabupaten {each['kab']}"
        found = [place.region for place in find_places(name)]
        if len(found) == 1 and found[0].level is Level.CITY:
            yield " ".join(each["alamat"].split()), found[0]


def names_district_and_city(address: str, city: Region) -> bool:
    """Look for the official names of the city and one of its districts, after the street."""

    def pattern(name: str) -> str:
        return r"\b" + r"\W*".join(re.findall(r"\w", name)) + r"\b"

    text = re.split(r"(?i)\d|,|\bkec", address, maxsplit=1)[-1]
    for district in children(city):
        rest, count = re.subn(pattern(district.name), "_", text, count=1, flags=re.IGNORECASE)
        has_city = re.search(pattern(city.bare_name), rest, re.IGNORECASE)
        if count and has_city and district.name != "Kota":
            return True
    return False


async def measure(name: str, addresses: Iterable[tuple[str, Region]]) -> list[Row]:
    """Check out each address in both shops."""
    rows = []
    listed = list(addresses)
    outcomes = (Outcome.REFUSED, Outcome.WRONG, Outcome.ASKED_AGAIN, Outcome.ASKED)
    for shop, by_courier in (("by_city", False), ("couriers", True)):
        counts = Counter([await check_out(*each, by_courier=by_courier) for each in listed])
        rows += [
            row(
                f"addresses.{name}.{shop}.{outcome}",
                [100 * counts[outcome] / max(1, len(listed))],
                unit="%",
                note=f"{counts[outcome]} of {len(listed)}",
            )
            for outcome in outcomes
        ]
    return rows


def works_as_zone(region: Region) -> bool:
    """Check that a region's official name, typed in the console, is stored as that region."""
    try:
        area = Area.parse(split_places(region.label)).official()
    except Invalid:
        return False
    return area.entries == (region.label,) and area.match_place(Place(region)) is Coverage.INSIDE


class Addresses:
    name = "addresses"
    title = "Addresses and zones"

    async def run(self, options: Options) -> list[Row]:
        regions = [each for city in cities() for each in (city, *children(city))]
        failed = [each.label for each in regions if not works_as_zone(each)]
        note = f"of {len(regions)}. {'; '.join(failed)}"
        rows = [invariant("addresses.zones_misread", len(failed), note=note)]
        for group, styles in GROUPS.items():
            count = options.count(PER_STYLE)
            generated = (each for style in styles for each in generate(style, count, SEED))
            rows += await measure(group, generated)
        if options.addresses:
            real = list(read_register(options.addresses))
            full = [each for each in real if names_district_and_city(*each)]
            rows += await measure("real", real)
            rows += await measure("real_full", full)
        return rows
