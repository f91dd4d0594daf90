"""The console's questions about a catalogue as data, and a program's answers to them."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Final

from commerce_agent.application.services.imports.options import (
    BadImportOption,
    ImportOptions,
    Repair,
)
from commerce_agent.application.services.imports.report import (
    MAX_WARNING_ROWS,
    FileWarning,
    ImportQuestion,
    RepairOffer,
    Warnings,
)
from commerce_agent.application.services.imports.runner import ImportReport
from commerce_agent.application.services.imports.table import PLAIN_TEXT
from commerce_agent.application.services.imports.updates.prices import PriceQuestion
from commerce_agent.domain.services.imports.readiness import Obstacle
from commerce_agent.domain.services.imports.updates import Answer, ChangeKind, Question
from shared.kernel.errors import Detail

_YES_OR_NO: Final = ("yes", "no")
_NOTE_CHOICES: Final = (Answer.ON_SALE, Answer.SOLD_OUT, Answer.OFF_SALE)
_TWIN_CHOICES: Final = (Answer.SAME, Answer.NEW)
_UNLISTED_CHOICES: Final = (Answer.SOLD_OUT, Answer.ON_SALE)
_AMOUNT: Final = re.compile(r"[0-9]{1,10}(?:\.[0-9]{1,2})?")
"""Refuses "35.000", which has two readings."""


def with_answers(options: ImportOptions, pairs: Iterable[str]) -> ImportOptions:
    """Add a program's ``KEY=ANSWER`` pairs to its options. Raises `BadImportOption`."""
    for pair in pairs:
        key, _, answer = pair.rpartition("=")
        options = _with_answer(options, key, answer)
        options = replace(options, answered_keys=(*options.answered_keys, key))
    return options


def warn_of_unused_answers(
    options: ImportOptions, questions: Iterable[ImportQuestion]
) -> list[FileWarning]:
    """Report a program's answers to questions that the file does not raise.

    They are not refused, because a request that is sent again has settled some of its questions.
    """
    asked = {question.key for question in questions}
    warnings = Warnings()
    for key in options.answered_keys:
        if key not in asked:
            detail = f"the answer to {key[:80]!r} was not used: this file raises no such question"
            warnings.add("answer_not_used", detail)
    return warnings.summary()


def _with_answer(options: ImportOptions, key: str, answer: str) -> ImportOptions:
    match key.split(":", 1):
        case ["note", _] if answer in (*_NOTE_CHOICES, Answer.OPEN):
            return replace(options, answers={**options.answers, key: Answer(answer)})
        case ["name", _] if answer in (*_TWIN_CHOICES, Answer.OPEN):
            return replace(options, answers={**options.answers, key: Answer(answer)})
        case ["price", sku] if _AMOUNT.fullmatch(answer):
            return replace(options, prices={**options.prices, sku: answer})
        case ["repair", code] if code in Repair and answer == "yes":
            return replace(options, repairs=(*options.repairs, Repair(code)))
        case ["repair", code] if code in Repair and answer == "no":
            accepted = tuple(repair for repair in options.repairs if repair != code)
            declined = (*options.declined_repairs, Repair(code))
            return replace(options, repairs=accepted, declined_repairs=declined)
        case ["doubtful_prices"] if answer in _YES_OR_NO:
            return replace(options, confirms_prices=answer == "yes")
        case ["counts_stock"] if answer in _YES_OR_NO:
            return replace(options, counts_stock=answer == "yes")
        case ["unlisted"] if answer in _UNLISTED_CHOICES:
            return replace(options, sells_out_unlisted=answer == Answer.SOLD_OUT)
    detail = Detail(
        "%(pair)s answers no question: write KEY=ANSWER, with a question's key and one of its"
        " choices, or a price such as 35000",
        pair=repr(f"{key}={answer}".removeprefix("=")[:80]),
    )
    raise BadImportOption(detail)


def list_questions(
    report: ImportReport,
    options: ImportOptions,
    *,
    prices: Mapping[int, PriceQuestion],
    doubtful_prices: Collection[int],
    shop_counts: bool | None,
) -> list[ImportQuestion]:
    """List a catalogue's questions, both open and answered."""
    asked = report.update.questions if report.update else []
    questions = [
        *(_repair_question(offer, options) for offer in report.repairs),
        *map(_row_question, asked),
        *_price_questions(prices, options),
    ]
    if doubtful_prices:
        questions.append(
            ImportQuestion(
                key="doubtful_prices",
                detail="Import the prices that are 0, very low, or far from the old ones?",
                choices=_YES_OR_NO,
                answer=_answer(options.confirms_prices),
                rows=sorted(doubtful_prices)[:MAX_WARNING_ROWS],
                waits=options.confirms_prices is None,
            )
        )
    has_unread_counts = shop_counts is not False and _has_warning(report, "count_not_imported")
    is_asked = has_unread_counts or (shop_counts is None and counting_matters(report))
    if is_asked or options.counts_stock is not None:
        questions.append(
            ImportQuestion(
                key="counts_stock",
                detail="Do you count stock? Goods without a count sell until marked sold out.",
                choices=_YES_OR_NO,
                answer=_answer(options.counts_stock),
                waits=has_unread_counts and options.counts_stock is None,
            )
        )
    has_unlisted = report.update and ChangeKind.NOT_LISTED in report.update.counts
    if has_unlisted or options.sells_out_unlisted:
        questions.append(
            ImportQuestion(
                key="unlisted",
                detail="What about the uncounted goods that this list lacks? They stay on sale.",
                choices=_UNLISTED_CHOICES,
                answer=_answer(options.sells_out_unlisted, _UNLISTED_CHOICES),
            )
        )
    return questions


def counting_matters(report: ImportReport) -> bool:
    """Check whether the answer to "Do you count stock?" changes what customers can order."""
    if _has_warning(report, "not_counted", "count_not_imported"):
        return True
    # a daily list's "habis" is meant, but an offer of goods whose count is 0 is not
    if report.update and report.update.had_products and report.layout == PLAIN_TEXT:
        return ChangeKind.NO_STOCK in report.update.counts
    return report.readiness is not None and Obstacle.SOLD_OUT in report.readiness.obstacles


def _has_warning(report: ImportReport, *codes: str) -> bool:
    return any(warning.code in codes for warning in report.warnings)


def _answer(given: bool | None, choices: tuple[str, str] = _YES_OR_NO) -> str:
    return {True: choices[0], False: choices[1], None: Answer.OPEN}[given]


def _repair_question(offer: RepairOffer, options: ImportOptions) -> ImportQuestion:
    is_open = not offer.accepted and offer.code not in options.declined_repairs
    return ImportQuestion(
        key=f"repair:{offer.code}",
        detail=f"Repair this? {offer.detail[0].upper()}{offer.detail[1:]}.",
        choices=_YES_OR_NO,
        answer=_answer(None if is_open else offer.accepted),
        text=offer.before,
        rows=offer.rows,
        waits=is_open,
    )


def _row_question(question: Question) -> ImportQuestion:
    choices: tuple[str, ...] = _NOTE_CHOICES
    detail = f"What does {question.text!r} mean?"
    if question.has_other_unit:
        choices = (Answer.NEW,)
        detail = f"{question.text!r} has another unit than your {question.twin!r}. Is it new?"
    elif question.twin:
        choices = _TWIN_CHOICES
        detail = f"Is {question.text!r} your {question.twin!r}?"
    elif question.is_bare_name:
        detail = f"{question.text!r} has no price on this list. Is it for sale?"

    return ImportQuestion(
        key=question.key,
        detail=detail,
        choices=choices,
        answer=question.answer,
        text=question.text,
        twin=question.twin,
        rows=list(question.names)[:MAX_WARNING_ROWS],
        waits=question.answer is Answer.OPEN,
    )


def _price_questions(
    questions: Mapping[int, PriceQuestion], options: ImportOptions
) -> Iterator[ImportQuestion]:
    for number, question in sorted(questions.items()):
        price = options.prices.get(question.key)
        detail = f"What is the price of {str(question.name)!r}?"
        yield ImportQuestion(
            key=f"price:{question.key}",
            detail=detail if question.has_figure else f"{detail} Answer only if it is a product.",
            choices=(),
            answer=price or Answer.OPEN,
            text=question.name.text,
            rows=[number],
            waits=question.has_figure and not price,
        )
