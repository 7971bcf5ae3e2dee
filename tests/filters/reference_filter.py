"""Record filters as the section "Filters" of docs/reference/languages.md defines them.

This is written from that page alone. Keep it so: when it disagrees with bscope, the page decides, not bscope's source.
An evaluation returns the set of outcomes that the page allows, which nearly always has one element.
"""

import json
import operator
import re
import string
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from enum import IntEnum
from functools import cache, cached_property


class Outcome(IntEnum):
    """In this order, `and` is the minimum and `or` the maximum."""

    MISS = 0
    UNKNOWN = 1
    MATCH = 2

    def negated(self):
        return Outcome(2 - self)


MISS, UNKNOWN, MATCH = Outcome


def outcome_of(condition):
    return MATCH if condition else MISS


def combine(function, parts, neutral):
    outcomes = {neutral}
    for part in parts:
        outcomes = {function(left, right) for left in outcomes for right in part}
    return outcomes


def any_of(parts):
    return combine(max, parts, MISS)


def all_of(parts):
    return combine(min, parts, MATCH)


def negated(outcomes):
    return {outcome.negated() for outcome in outcomes}


# Records


@dataclass(frozen=True)
class Record:
    offset: int
    time: int
    key: bytes | None
    value: bytes | None
    headers: tuple[tuple[bytes, bytes], ...]


@dataclass(frozen=True)
class Number:
    written: str

    @property
    def value(self):
        return Decimal(self.written)


@dataclass(frozen=True)
class Payload:
    """A key or value that is not null."""

    text: str
    binary: bool = False
    invalid: bool = False
    document: dict | list | None = None


@cache
def read_payload(data):
    text = data.decode(errors="surrogateescape")
    if re.search(r"[\x00-\x08\x0e-\x1f\udc80-\udcff]", text):
        return Payload(text, binary=True)
    source = text.removeprefix("\ufeff")
    try:
        document = json.loads(source, parse_int=Number, parse_float=Number, parse_constant=str)
    except ValueError:
        return Payload(text, invalid=bool(re.match(r'\s*(\{|\[\s*[{\["])', source)))
    return Payload(text, document=document if isinstance(document, dict | list) else None)


# Numbers and times

NUMBER = r"[+-]?[0-9]+(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?"
DURATIONS = {"us": Decimal("0.001"), "ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000}
SIZES = {"B": 1, "kB": 10**3, "MB": 10**6, "GB": 10**9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}
UNITS = DURATIONS | SIZES
DAY = 86_400_000
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
DATE = r"[0-9]{4}-[0-9]{2}-[0-9]{2}"
CLOCK = r"[0-9]{2}:[0-9]{2}(?P<seconds>:[0-9]{2}(?:\.(?P<fraction>[0-9]+))?)?(?:Z|[+-][0-9]{2}:[0-9]{2})?"


def epoch_milliseconds(moment):
    return (moment - EPOCH) // timedelta(milliseconds=1)


FIRST_TIME, END_OF_TIMES = (epoch_milliseconds(datetime(year, 1, 1, tzinfo=UTC)) for year in (2001, 2100))


def is_plausible_time(number):
    return FIRST_TIME <= number < END_OF_TIMES


def is_code(text):
    return bool(re.fullmatch(NUMBER, text) and re.match(r"\+|0[0-9]", text))


@dataclass(frozen=True)
class Time:
    """An interval in epoch milliseconds. Without a date, it starts on 1970-01-01 in its zone."""

    start: int
    length: int
    zone: int
    has_date: bool

    def position_of(self, milliseconds):
        """-1 before the interval, 0 within it and 1 after it."""
        if not self.has_date:
            milliseconds = (int(milliseconds // 1) + self.zone) % DAY - self.zone
        return -1 if milliseconds < self.start else int(milliseconds >= self.start + self.length)


@cache
def read_time(text):
    text = text.upper()  # RFC 3339 allows `t` and `z`.
    if re.fullmatch(DATE, text):
        has_date, length = True, DAY
    elif found := re.fullmatch(f"(?P<date>{DATE}T)?{CLOCK}", text):
        has_date = bool(found["date"])
        length = 10 ** max(0, 3 - len(found["fraction"] or "")) if found["seconds"] else 60_000
    else:
        return None
    try:
        moment = datetime.fromisoformat(text if has_date else f"1970-01-01T{text}")
    except ValueError:
        return None
    moment = moment.replace(tzinfo=moment.tzinfo or UTC)
    return Time(epoch_milliseconds(moment), length, moment.utcoffset() // timedelta(milliseconds=1), has_date)


# Comparing one value


@dataclass(frozen=True)
class Literal:
    """The value of a test."""

    text: str
    quoted: bool

    @cached_property
    def number(self):
        found = None if self.quoted else re.fullmatch(f"({NUMBER})({'|'.join(UNITS)})?", self.text)
        if not found:
            return None
        return Decimal(found[1]) * UNITS[found[2]] if found[2] else Decimal(found[1])

    @cached_property
    def time(self):
        return read_time(self.text)

    @cached_property
    def has_wildcard(self):
        return not self.quoted and "*" in self.text

    @cached_property
    def pattern(self):
        parts = self.text.split("*") if self.has_wildcard else [self.text]
        return re.compile(".*".join(map(re.escape, parts)), re.DOTALL)

    def is_keyword(self, keyword):
        return not self.quoted and self.text.lower() == keyword

    def matches_text(self, text):
        return bool(self.pattern.fullmatch(text))


ORDERS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


def order(value, relation, literal):
    """The outcomes of `relation(value, literal)` for a literal that is a number or a time."""
    if isinstance(value, Number):
        number = value.value
    elif not isinstance(value, str):
        return {MISS}
    elif re.fullmatch(NUMBER, value):
        number = Decimal(value)
    elif value in ("Infinity", "-Infinity"):
        if literal.time:  # The page places them among numbers only.
            return {MISS, UNKNOWN, outcome_of(relation(Decimal(value), 0))}
        number = Decimal(value)
    elif (time := read_time(value)) and time.has_date:
        if literal.time:
            return {outcome_of(relation(literal.time.position_of(time.start), 0))}
        if is_plausible_time(literal.number):
            return {outcome_of(relation(time.start, literal.number))}
        return {MISS if relation is operator.eq else UNKNOWN}
    else:
        expects_order = literal.time or relation is not operator.eq
        return {UNKNOWN if expects_order and re.search("[0-9]", value) else MISS}
    if not literal.time:
        return {outcome_of(relation(number, literal.number))}
    if number > 0 and not is_plausible_time(number):
        return {UNKNOWN}
    return {outcome_of(relation(literal.time.position_of(number), 0))}


def equals(value, literal):
    match value:
        case None:
            return {outcome_of(literal.is_keyword("null"))}
        case bool():
            return {outcome_of(literal.text.lower() == written(value))}
        case dict():
            return {MISS}
    text = written(value)
    if not literal.time and (literal.number is None or is_code(text) or is_code(literal.text)):
        return {outcome_of(literal.matches_text(text))}
    return {MATCH} if text == literal.text else order(value, operator.eq, literal)


def written(value):
    match value:
        case str():
            return value
        case Number():
            return value.written
    return json.dumps(value)


ESCAPES = re.compile(r'(?:\\u[0-9a-fA-F]{4}|\\["\\/bfnrt])+')


@cache
def searched_forms(text):
    return text.casefold(), ESCAPES.sub(lambda found: json.loads(f'"{found[0]}"'), text).casefold()


def contains(value, part):
    match value:
        case dict():
            return contains([*value, *value.values()], part)
        case list():
            return any(contains(element, part) for element in value)
    return any(part.casefold() in form for form in searched_forms(written(value)))


def test_value(value, relation, literal):
    match relation:
        case "~":
            return {outcome_of(contains(value, literal.text))}
        case ":":
            return equals(value, literal)
        case "!=":
            return negated(equals(value, literal))
    return order(value, ORDERS[relation], literal)


# Paths

ANY = None  # The step `[]`. The other steps are names and indexes.


def elements(value):
    if isinstance(value, list):
        for element in value:
            yield from elements(element)
    else:
        yield value


def is_named(name, step):
    return len(name) == len(step) and all(
        actual == wanted or (wanted == "_" and actual in string.punctuation) for actual, wanted in zip(name, step, strict=True)
    )


def follow(value, step):
    match step, value:
        case str(), _:
            objects = (element for element in elements(value) if isinstance(element, dict))
            return [member for each in objects for name, member in each.items() if is_named(name, step)]
        case int(), list():
            return value[step : step + 1]
        case None, list():
            return value
        case None, dict():
            return list(value.values())
    return []


# The tree of a filter. `negations` counts the negations around a node.


@dataclass(frozen=True)
class PathTest:
    root: str
    steps: tuple
    relation: str | None
    literal: Literal | None

    def evaluate(self, record, negations):
        data = getattr(record, self.root)
        if data is None:
            return {MISS}
        payload = read_payload(data)
        if payload.binary:
            return {UNKNOWN}
        if payload.invalid:
            return self.evaluate_invalid(payload.text.removeprefix("\ufeff").strip(), negations)
        values = [payload.document]
        for step in self.steps:
            values = [found for value in values for found in follow(value, step)]
        if not self.relation:
            return {outcome_of(values)}
        return any_of(test_value(value, self.relation, self.literal) for value in elements(values))

    def evaluate_invalid(self, text, negations):
        """Unknown, unless the JSON is skipped because it lacks the text of the test."""
        closing = "}" if text[0] == "{" else "]"
        if self.relation not in (":", "~") or negations % 2 or not text.endswith(closing) or self.literal.pattern.search(text):
            return {UNKNOWN}
        return {MISS, UNKNOWN}


def header_forms(name, content):
    """`name:value`, and the same with the number that a binary value holds."""
    payload = read_payload(content)
    yield f"{name.decode()}:{payload.text}"
    if payload.binary and len(content) in (4, 8):
        yield f"{name.decode()}:{int.from_bytes(content, signed=True)}"


COLUMNS = (
    *("partition", "offset", "time", "size", "type", "group", "topic", "member", "about", "tombstone", "control"),
    *("transactional", "producer", "faulty", "key", "value", "says", "header", "text"),
)


@dataclass(frozen=True)
class ColumnTest:
    column: str
    relation: str | None
    literal: Literal | None

    def evaluate(self, record, negations):
        if not self.relation:
            return {outcome_of(self.values(record))}
        return any_of(map(self.compare, self.values(record)))

    def compare(self, value):
        """Columns of text are compared only as text."""
        if isinstance(value, str) and self.relation in (":", "!="):
            return {outcome_of(self.literal.matches_text(value) == (self.relation == ":"))}
        return test_value(value, self.relation, self.literal)

    def values(self, record):
        match self.column:
            case "offset" | "time":
                return [Number(str(getattr(record, self.column)))]
            case "key" | "value":
                data = getattr(record, self.column)
                return [None if data is None else read_payload(data).text]
            case "tombstone":
                return [record.key is not None and record.value is None]  # As Kafka defines it.
            case "header":
                return [form for header in record.headers for form in header_forms(*header)]
            case "text":
                payloads = [read_payload(data).text for data in (record.key, record.value) if data is not None]
                return payloads + [form for header in record.headers for form in header_forms(*header)]
        raise NotImplementedError(f"the column {self.column}")


@dataclass(frozen=True)
class Junction:
    join: object
    parts: tuple

    def evaluate(self, record, negations):
        return self.join(part.evaluate(record, negations) for part in self.parts)


@dataclass(frozen=True)
class Not:
    part: object

    def evaluate(self, record, negations):
        return negated(self.part.evaluate(record, negations + 1))


@dataclass(frozen=True)
class IsUnknown:
    part: object

    def evaluate(self, record, negations):
        return {outcome_of(outcome is UNKNOWN) for outcome in self.part.evaluate(record, 0)}


# Parsing

QUOTED = r""""(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
NAME = r"""(?:(?!&&|\|\|)[^\s.\[\]()"':=<>~!])+"""
BARE = r"(?:(?!&&|\|\|)[^\s)])+"
KEYWORD_END = r"(?=[\s(])"
RELATIONS = {"==": ":", "=": ":", "eq": ":", "gt": ">", "ge": ">=", "lt": "<", "le": "<="}


def unquote(text):
    return re.sub(r"\\(.)", r"\1", text[1:-1], flags=re.DOTALL)


class Parser:
    def __init__(self, text):
        self.text, self.position = text, 0

    def peek(self, pattern):
        return re.compile(pattern, re.DOTALL | re.IGNORECASE).match(self.text, self.position)

    def take(self, pattern):
        if found := self.peek(pattern):
            self.position = found.end()
        return found

    def expect(self, pattern):
        if found := self.take(pattern):
            return found
        raise ValueError(f"expected {pattern} at position {self.position} of {self.text}")

    def alternatives(self):
        parts = [self.conjunction()]
        while self.take(rf"\s*(\|\||or{KEYWORD_END})"):
            parts.append(self.conjunction())
        return Junction(any_of, tuple(parts))

    def conjunction(self):
        parts = [self.unary()]
        while not self.peek(rf"\s*(\Z|\)|\|\||or{KEYWORD_END})"):
            self.take(rf"\s*(&&|and{KEYWORD_END})")
            parts.append(self.unary())
        return Junction(all_of, tuple(parts))

    def unary(self):
        self.take(r"\s*")
        if self.take(rf"-|!|not{KEYWORD_END}"):
            return Not(self.unary())
        if opening := self.take(r"(unknown)?\("):
            inner = self.alternatives()
            self.expect(r"\s*\)")
            return IsUnknown(inner) if opening[1] else inner
        return self.test()

    def test(self):
        if root := self.take(r"(key|value)(?=[.\[])"):
            return PathTest(root[0].lower(), tuple(self.steps()), *self.comparison())
        if column := self.take(rf"({'|'.join(COLUMNS)})(?!{NAME})"):
            return ColumnTest(column[0].lower(), *self.comparison())
        return ColumnTest("text", "~", self.literal())

    def steps(self):
        while step := self.take(rf"\.({QUOTED})|\.({NAME})|\[([0-9]*)\]"):
            quoted, name, index = step.groups()
            yield unquote(quoted) if quoted else name or (int(index) if index else ANY)

    def comparison(self):
        found = self.take(r"\s*(==|!=|<=|>=|[:=<>~])\s*") or self.take(r"\s+(eq|gt|ge|lt|le)\s+")
        return (RELATIONS.get(found[1].lower(), found[1]), self.literal()) if found else (None, None)

    def literal(self):
        if quoted := self.take(QUOTED):
            return Literal(unquote(quoted[0]), quoted=True)
        return Literal(self.expect(BARE)[0], quoted=False)


def parse(text):
    """Returns a function from a record to its allowed outcomes."""
    parser = Parser(text)
    tree = parser.alternatives() if text.strip() else Junction(all_of, ())
    parser.expect(r"\s*\Z")
    return lambda record: tree.evaluate(record, 0)
