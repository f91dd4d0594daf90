"""Fits the rows of a list to the shop's variants, before the writer applies them."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import chain
from typing import Final

from commerce_agent.application.ports.imports.sheets import Sheet, SheetRow
from commerce_agent.application.services.imports.options import ImportOptions, Repair
from commerce_agent.application.services.imports.product_flags import may_be_status
from commerce_agent.application.services.imports.products import (
    AVAILABILITY,
    GENERATED_SKU,
    HEADING,
    NOTES,
)
from commerce_agent.application.services.imports.reading.rows import ListRow, ReadList
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.rows import RowWaits, UnreadLine
from commerce_agent.application.services.imports.suggestions.titles import mentions
from commerce_agent.application.services.imports.updates.codes import FOUND, GUESS, ListCodes
from commerce_agent.application.services.imports.updates.prices import NewPrices, PriceQuestion
from commerce_agent.application.services.imports.updates.shop import (
    KnownVariant,
    ShopNames,
    name_of,
)
from commerce_agent.domain.services.imports.cells import SOLD_OUT, Cell, make_sku
from commerce_agent.domain.services.imports.exported_stock import is_own_export
from commerce_agent.domain.services.imports.names import Name, SimilarNames, words_in
from commerce_agent.domain.services.imports.price_lines import (
    find_decoration,
    says_sold_out,
    split_names,
    without_marks,
    without_notes,
)
from commerce_agent.domain.services.imports.updates import (
    MAX_SHOWN,
    Answer,
    Change,
    ChangeKind,
    Question,
    ShopUpdate,
)
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Invalid

_MEANINGS: Final = (Answer.OFF_SALE, Answer.SOLD_OUT, Answer.OPEN, Answer.ON_SALE)
"""Of the answers to a row's notes, the first of these holds."""
_TABLE_ROW: Final = ListRow(name="", price=None)


class ListUpdate:
    """A `Sheet` whose rows name the variants that they mean, and say whether these are offered.

    A row with an unexplained note or a likely twin is a `Question`, and is left out until that is
    answered. A known variant on such a line of a price list is sold out meanwhile, because its old
    price may be wrong. Building and iterating block, so run them in a thread.
    """

    def __init__(
        self,
        source: Sheet | ReadList,
        variants: Sequence[KnownVariant],
        options: ImportOptions,
        repairs: Repairs,
        *,
        currency: str,
        has_suggested_codes: bool = False,
    ) -> None:
        self._shop = ShopNames(variants)
        self._new_goods: dict[int, PriceQuestion] = {}
        if isinstance(source, ReadList):
            new_prices = NewPrices(source, self._shop, options.prices, currency)
            self._new_goods = new_prices.questions
            source = new_prices.answered

        self._list = source if isinstance(source, ReadList) else None
        self._source = source.sheet_rows if isinstance(source, ReadList) else source.rows
        self._repairs = repairs
        self._options = options
        self._questions: dict[str, Question] = {}
        self._asked: defaultdict[int, set[str]] = defaultdict(set)
        """By `SheetRow.key`, the keys of the questions about notes that matter to the row."""
        self.price_questions = {
            number: asked
            for number, asked in self._new_goods.items()
            if asked.key in options.prices
        }
        """By row number, those of the lines without a clear price, both open and answered."""
        self._unclear_prices: dict[int, str] = {}
        self._left_out: dict[int, str] = {}
        """By row number, the keys under which lines that name no product are remembered."""
        same = (key.split(":", 2) for key, given in options.answers.items() if given == Answer.SAME)
        self._aliases = {parts[1]: parts[-1] for parts in same if len(parts) == 3}

        unidentified = self._source
        codes = ListCodes(
            unidentified(), self._shop, options.answers, is_suggested=has_suggested_codes
        )
        self.learned_codes = codes.learned
        self._source = lambda: map(codes.identify, unidentified())
        offers = (row.cells for row in unidentified() if "price" in row.cells)
        notes = [str(cells.get(NOTES, "")).casefold().splitlines() for cells in offers]
        self._decoration = find_decoration(notes)

        named = (row for row in self._rows() if row.names or self._is_readable(row))
        found = [self._find(row.names or row.cells) for row in named]
        self._named = {known.row.sku for known in found if known}
        self._unlisted = {
            sku: known
            for sku, known in self._shop.by_sku.items()
            if known.is_on_sale and sku not in self._named
        }
        priced = (row.cells.get(HEADING) for row in self._rows() if "price" in row.cells)
        self._title = next(priced, None)
        self._similar = SimilarNames((sku, known.name) for sku, known in self._unlisted.items())
        self.columns = ("name", "price") if isinstance(source, ReadList) else source.columns
        self.rows_expected = len(found)

    def rows(self) -> Iterator[SheetRow]:
        for row in chain.from_iterable(map(self._split, self._rows())):
            try:
                yield row if row.faults else replace(row, cells=self._fit(row))
            except Invalid as error:
                yield replace(row, cells={}, faults=[RowError.of(row.number, error)])

        for part, (sku, known) in enumerate(self._unlisted.items()):
            if self._sells_out(known):
                yield SheetRow(0, {"sku": sku, AVAILABILITY: Answer.SOLD_OUT}, part=part)

    def describe(self, update: ShopUpdate) -> None:
        """Add the questions, and the variants that stay as they are, after a pass."""
        update.had_products = bool(self._shop.by_sku)
        asked = set(chain.from_iterable(self._asked.values()))
        update.questions = [
            question
            for key, question in self._questions.items()
            if key in asked or question.twin or question.answer is not Answer.OPEN
        ]
        update.unclear_prices = self._unclear_prices
        update.left_out_before = [
            number for number, key in self._left_out.items() if key in self._options.answers
        ]
        for known in self._unlisted.values():
            if known.row.in_stock and not self._sells_out(known):
                change = Change(0, known.name.text, known.name.unit, known.row.whole_price)
                update.add(ChangeKind.NOT_LISTED, change)

    def newly_left_out(self) -> dict[str, Answer]:
        """Return the answers to store, so that a later list knows the lines that were left out."""
        keys = (key for key in self._left_out.values() if key not in self._options.answers)
        return dict.fromkeys(keys, Answer.OFF_SALE)

    def _rows(self) -> Iterator[SheetRow]:
        """Yield the rows, with the line's own name where the model's finds a variant without it."""
        for row in self._source():
            written = self._read(row).written
            guess = self._shop.find_row(row.cells) if written else None
            cells = dict(row.cells)
            if written and guess:
                cells |= {"name": written.text, "variant": "", "sku": make_sku(written.text)}
                cells |= {"unit": written.unit or cells.get("unit", ""), GUESS: guess.row.sku}
            yield replace(row, cells=cells)

    def _read(self, row: SheetRow) -> ListRow:
        return self._list.row(row.number) if self._list else _TABLE_ROW

    def _split(self, row: SheetRow) -> list[SheetRow]:
        """Make a row for each variant that a marked line without a price names.

        A product's name alone marks each of its variants that the list does not price.
        """
        line = name_of(row.cells).text
        is_marked = row.cells.keys() & {AVAILABILITY, NOTES} or says_sold_out(line)
        if not is_marked or "price" in row.cells or GENERATED_SKU not in row.cells:
            return [row]

        is_one = self._list is None or self._shop.find(Name(without_notes(line)))
        names = []
        for part in [line] if is_one else split_names(line):
            product = without_notes(part)
            variants = self._shop.products.get(Name(product).key, ())
            unpriced = (known for known in variants if known.row.sku not in self._named)
            names += [part.replace(product, known.name.text) for known in unpriced] or [part]
        if names == [line]:
            return [row]
        cells = _without(row.cells, "variant", "unit")
        return [replace(row, cells=cells | {"name": name}, part=n) for n, name in enumerate(names)]

    def _sells_out(self, known: KnownVariant) -> bool:
        is_markable = known.row.in_stock and not (known.row.track_stock or known.row.pack)
        return bool(self._options.sells_out_unlisted and is_markable)

    def _is_readable(self, row: SheetRow) -> bool:
        return not row.faults and (self._list is None or "price" in row.cells)

    def _find(self, cells: Mapping[str, Cell]) -> KnownVariant | None:
        if GENERATED_SKU not in cells or FOUND in cells:
            return self._shop.by_sku.get(str(cells.get(FOUND, cells.get("sku"))))
        alias = self._aliases.get(name_of(cells).unit_keys[0], "")
        return self._shop.find_row(cells) or self._shop.by_sku.get(alias)

    def _fit(self, row: SheetRow) -> dict[str, Cell]:
        """Return the cells to write. Raises `RowWaits`, `UnreadLine`."""
        cells = dict(row.cells)
        notes = str(cells.pop(NOTES, "")).splitlines()
        find = self._find_priced if self._is_readable(row) else self._find_unpriced
        read = self._read(row)
        lacks_thousands = read.bare_price and not self._repairs.ask(
            Repair.PRICE_IN_THOUSANDS, row.number, read.bare_price, cells["price"]
        )
        known, meaning = find(row, cells, notes)
        if read.is_skipped and not known:
            self._leave_out(row)
            raise RowWaits("The AI left this line out. If it is a product, tap it and save it.")
        meaning = min(meaning, self._heading_meaning(row, known), key=_MEANINGS.index)
        if lacks_thousands:
            del cells["price"]
            meaning = meaning if known and meaning is Answer.SOLD_OUT else Answer.OPEN
        if meaning in (Answer.SOLD_OUT, Answer.OFF_SALE):
            self._withdraw_questions(row)
        if meaning is not Answer.ON_SALE and any("\t" in note for note in notes):
            cells.pop("description", None)  # "besok" would outlast the day

        if known:
            self._unlisted.pop(known.row.sku, None)
        if meaning is Answer.OPEN and not (known and self._list):
            raise RowWaits
        if meaning is Answer.OFF_SALE:
            return self._identified(row, cells, known) | {"on_sale": False}

        # an export, or a count of 0, does not offer the goods
        is_silent = "price" not in cells or is_own_export(self.columns) or cells.get("on_hand") == 0
        if meaning is not Answer.ON_SALE or not is_silent:
            cells[AVAILABILITY] = meaning
        if self._list and not known and meaning is Answer.ON_SALE:
            remarks = [note for note in notes if note[1:] and note not in str(cells["name"])]
            cells |= {"description": ", ".join(remarks)} if remarks else {}
        return self._identified(row, cells, known)

    def _find_priced(
        self, row: SheetRow, cells: dict[str, Cell], notes: list[str]
    ) -> tuple[KnownVariant | None, Answer]:
        """Find a row's variant and what its notes mean. A note may be part of the name."""
        known = self._find(cells)
        name = str(cells.get("name", ""))
        is_new = not (known or self._shop.find_row(cells | {"name": without_notes(name)}))
        unexplained = [
            note
            for note in notes
            if not _is_part_of_name(note, cells, known)
            if not (is_new and f"({note})" in name and self._is_harmless(note))  # customers see it
        ]
        meaning = self._meaning(row, unexplained)
        is_in_name = self._list or any(note in name for note in unexplained)
        if is_in_name and meaning is not Answer.ON_SALE and not (known and self._list):
            cells["name"] = without_notes(name) if self._list else without_marks(name)
            if GENERATED_SKU in cells and not known:
                cells["sku"] = make_sku(str(cells["name"]), str(cells.get("variant", "")))
                known = self._find(cells)
                known = None if known and known.row.sku in self._named else known

        is_certain = known and self._shop.find_row(cells)
        twin = known or self._shop.by_sku.get(str(cells.get(GUESS)))
        return known if is_certain else self._find_twin(row, cells, twin), meaning

    def _find_unpriced(
        self, row: SheetRow, cells: dict[str, Cell], notes: list[str]
    ) -> tuple[KnownVariant | None, Answer]:
        """Find the variant that a line without a price speaks of. Raises `UnreadLine`."""
        line = name_of(cells).text
        known, rest = self._shop.find_at_start(line)
        is_marked = bool(notes) or AVAILABILITY in cells
        if known is None and (is_marked or without_notes(line) != line):
            named: dict[str, Cell] = {GENERATED_SKU: True, "name": without_notes(line)}
            known = self._shop.find_row(named) or self._find_twin(row, named, self._find(named))
            rest = line.replace(without_notes(line), "").strip(" -:()[]")
        if known is None or known.row.sku in self._named:
            self._leave_out(row)
            if row.number in self._new_goods:
                self.price_questions[row.number] = self._new_goods[row.number]
            raise UnreadLine

        # "Bayam Merah 5-6rb" may be other goods than the shop's Bayam
        price_question = self._new_goods.get(row.number)
        if price_question is None or not price_question.has_figure:
            price_question = PriceQuestion(known.row.sku, known.name)
        if price := self._options.prices.get(price_question.key):
            self.price_questions[row.number] = price_question
            cells |= {"name": known.product, "variant": known.row.name, "unit": known.name.unit}
            cells["price"] = Decimal(price)
            if not known.name.unit:
                del cells["unit"]
            return known, self._meaning(row, notes)

        # no answer about a note can make "35-40rb" a price
        if self._read(row).has_unclear_price or any(map(str.isdigit, rest)):
            self._unclear_prices[row.number] = known.name.text
            self.price_questions[row.number] = price_question
            meaning = self._meaning(row, notes)
            return known, Answer.OPEN if meaning is Answer.ON_SALE else meaning
        if rest or is_marked:
            return known, self._meaning(row, [*notes, rest] if rest else notes)

        meaning = self._meaning(row, [line])
        if question := self._questions.get(f"note:{line.casefold()}"):
            question.is_bare_name = True
        return known, meaning

    def _leave_out(self, row: SheetRow) -> None:
        """Record a line that is not imported. Its numbers, such as a date or a fee, may change."""
        self._withdraw_questions(row)
        read = self._read(row)
        line = f"{read.name} {read.variant}"
        key = _without_numbers(line)
        if key and not self._shop.is_named_in(line):
            self._left_out[row.number] = f"line:{key}"

    def _withdraw_questions(self, row: SheetRow) -> None:
        """Ask nothing for a row that is not offered, whatever its notes or its price may be."""
        self._asked.pop(row.key, None)
        if self._unclear_prices.pop(row.number, None):
            del self.price_questions[row.number]

    def _meaning(self, row: SheetRow, notes: Sequence[str]) -> Answer:
        answers = {row.cells.get(AVAILABILITY, Answer.ON_SALE)}
        for note in notes:
            key = note.casefold().partition("\t")[0]
            if key in SOLD_OUT:
                answers.add(Answer.SOLD_OUT)
            elif not self._marks_nothing(note.casefold()):
                answers.add(self._ask_about(row, key, note))
        return next(meaning for meaning in _MEANINGS if meaning in answers)

    def _marks_nothing(self, note: str) -> bool:
        subject, _, remark = note.partition("\t")
        is_unanswered = f"note:{subject}" not in self._options.answers
        if remark and mentions(subject, "description", "status"):
            return False
        is_plain = note in self._decoration and ": " not in note
        return is_plain and is_unanswered and self._is_harmless(remark or note)

    def _is_harmless(self, text: str) -> bool:
        """Check that a note names no status, and has no answer of the owner."""
        is_explained = f"note:{text.casefold()}" in self._options.answers
        return not is_explained and not may_be_status(text)

    def _heading_meaning(self, row: SheetRow, known: KnownVariant | None) -> Answer:
        """Ask about a heading that is neither the list's title, a category nor part of the name.

        The title is the heading above the first price. A shop's first import takes all headings as
        categories. A heading that says "sold out" holds even then. Numbers in a heading do not
        make it a new question.
        """
        heading = str(row.cells.get(HEADING, ""))
        key = _without_numbers(heading)  # a date changes daily
        words = set(key.split())
        usual = words_in(known.category, known.name.text) if known else self._shop.category_words
        is_usual = words - words_in(name_of(row.cells).text) <= usual
        is_explained = is_usual or heading == self._title or not self._shop.by_sku
        if says_sold_out(heading):
            return self._meaning(row, [heading])
        if is_explained and f"note:{key}" not in self._options.answers:
            return Answer.ON_SALE
        return self._ask_about(row, key, heading)

    def _ask_about(self, row: SheetRow, key: str, note: str) -> Answer:
        """Ask once about a note, or about all the remarks of a column."""
        subject, _, remark = note.partition("\t")
        question = self._ask(f"note:{key}", f"{subject}: …" if remark else note, _MEANINGS)
        self._asked[row.key].add(question.key)
        if len(question.names) < MAX_SHOWN:
            name = name_of(row.cells).text or str(row.cells.get("sku"))
            question.names[row.number] = f"{name} ({remark[:40]})" if remark else name
        return question.answer

    def _find_twin(
        self, row: SheetRow, cells: Mapping[str, Cell], known: KnownVariant | None
    ) -> KnownVariant | None:
        """Ask about a name that the shop lacks. ``known`` may come from an earlier answer.

        Until it is answered, the variant with the similar name counts as not on the list.
        """
        name = name_of(cells)
        # columns such as "Size" say that the row is a variant of the product that it names
        has_axes = "axes" in cells and Name(str(cells.get("name"))).key in self._shop.products
        if not cells.keys() & {GENERATED_SKU, GUESS} or has_axes:
            return known
        twin = known or self._shop.by_sku.get(self._similar.find(name) or "")
        if twin is None or (not known and name.has_other_numbers(twin.name)):
            return None

        key = f"name:{name.unit_keys[0]}:{twin.row.sku}"
        has_other_unit = name.has_other_unit(twin.name)
        choices = (Answer.NEW,) if has_other_unit else (Answer.SAME, Answer.NEW)
        question = self._ask(key, str(name), choices, twin=str(twin.name))
        question.has_other_unit = has_other_unit
        question.names[row.number] = name.text
        if question.answer is Answer.OPEN:
            raise RowWaits
        return twin if question.answer is Answer.SAME else None

    def _ask(self, key: str, text: str, choices: Sequence[Answer], twin: str = "") -> Question:
        given = self._options.answers.get(key, Answer.OPEN)
        answer = given if given in choices else Answer.OPEN
        question = Question(key=key, text=text, answer=answer, twin=twin)
        return self._questions.setdefault(key, question)

    def _identified(
        self, row: SheetRow, cells: dict[str, Cell], known: KnownVariant | None
    ) -> dict[str, Cell]:
        """Give the cells the names and the unit that the shop has for the variant."""
        name = name_of(cells)
        if GENERATED_SKU not in cells and not (known and GUESS in cells):
            return cells
        if known is None:
            if name.unit and self._shop.find(Name(name.text)):  # the same goods by another unit
                cells["variant"] = f"{cells.get('variant', '')} / {name.unit}".lstrip(" /")
                cells["sku"] = make_sku(str(cells["name"]), str(cells["variant"]))
            return cells

        if cells["name"] != known.product:  # the row's columns describe another split
            cells = _without(cells, "axes", "attributes")
        cells |= _converted(cells, name, known)
        cells |= {"sku": known.row.sku, "name": known.product, "variant": known.row.name}
        if known.name.unit and (self._list or name.unit or name.key != known.name.key):
            cells["unit"] = known.name.unit
        elif name.key != known.name.key:
            cells = _without(cells, "unit")
        if self._list is None:
            return cells

        if not self._read(row).is_described:  # a heading such as "Monday" changes daily
            cells = _without(cells, "category", "description")
        # an earlier list's "sold out" may have left a count of 0 in a shop that counts nothing
        is_offered = cells.get(AVAILABILITY) == Answer.ON_SALE and "on_hand" not in cells
        if is_offered and known.row.track_stock and not self._options.counts_stock:
            cells["not_counted"] = True
        return _without(cells, "step")


def _is_part_of_name(note: str, cells: Mapping[str, Cell], known: KnownVariant | None) -> bool:
    """Check for a note, such as "(pedas)", that the shop's own name has too."""
    if known is None:
        return False
    if key := Name(note).key:
        return note in name_of(cells).text and key in known.name.key
    return note in known.name.text


def _converted(cells: Mapping[str, Cell], name: Name, known: KnownVariant) -> dict[str, Cell]:
    """Convert a row's figures to the weight in which the shop sells the variant."""
    if not (name.grams and known.name.grams) or name.grams == known.name.grams:
        return {}
    ratio = known.name.grams / name.grams
    digits = minor_digits(known.row.price.currency)
    converted: dict[str, Cell] = {}
    for field, cell in cells.items():
        if isinstance(cell, Decimal) and field in ("price", "sale_price", "cost"):
            converted[field] = round(cell * ratio.numerator / ratio.denominator, digits)
        elif isinstance(cell, Decimal) and field == "on_hand":
            converted[field] = round(cell * ratio.denominator / ratio.numerator, 3)
    return converted


def _without_numbers(text: str) -> str:
    """Return a text's words in alphabetical order, as part of a question's key."""
    return " ".join(sorted(word for word in words_in(text) if word.isalpha()))


def _without(cells: Mapping[str, Cell], *names: str) -> dict[str, Cell]:
    return {name: cell for name, cell in cells.items() if name not in names}
