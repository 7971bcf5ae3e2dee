"""Random records as producers in Python, Java and Go write them, and random filters for these records."""

import json
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

from reference_filter import (
    COLUMNS,
    EPOCH,
    NUMBER,
    UNITS,
    Number,
    Record,
    epoch_milliseconds,
    header_forms,
    is_plausible_time,
    read_payload,
    read_time,
    written,
)

START = datetime(2026, 11, 30, 10, 41, 7, tzinfo=UTC)
ZONES = [UTC, UTC, timezone(timedelta(hours=9)), timezone(timedelta(hours=-8)), timezone(timedelta(hours=5, minutes=30))]

STATES = ["paid", "PAID", "Paid", "unpaid", "shipped", "on hold", "cancelled"]
NAMES = ["Müller", "MÜLLER", "Straße", "STRASSE", "Οδυσσεύς", "Жуков", "東京都", "محمد", "İzmir", "ﬁnch", "O'Brien", "𐐀𐐁 🚀"]
NOTES = [
    *("<b>R&D</b>", "https://shop.example/p?x=1&y=2", 'say "hello"', "C:\\temp\\new", "first\nsecond\tthird", "5*3", ""),
    *("(rush) || slow", "12 EUR", "21.09.2026", "true", "null", json.dumps({"name": "Müller"})),
]
CODES = ["007", "7", "+4930123", "4930123", "01067", "1067", "4711", "47110", "A1", "1e3", "1000", "19.90", "-5", "0"]
INTEGERS = [
    0,
    -1,
    1,
    7,
    42,
    1000,
    1024,
    1067,
    1500,
    4711,
    47110,
    120_000,
    2**53,
    2**53 + 1,
    2**63,
    2**64 + 1,
    -(2**63) - 1,
    10**30,
]
FLOATS = [0.0, -0.0, 0.1, 0.1 + 0.2, 0.25, 19.9, -273.15, 1000.0, 1e10, 1e21, 1.5e-7, 1.7976931348623157e308]
NOT_FINITE = [float("nan"), float("inf"), float("-inf")]
ODD_NAMES = ["order-id", "order_id", "order.id", "@type", "a.b c", "größe", "名前", "unit price", "x/y", 'q"t', "a:b", "0"]
PLAIN_TEXTS = ["[INFO] order 4711 paid", "paid", "Grüße aus der Straße", "4711", "19.90", "", "2026-11-30T10:41:07Z", "[12"]


# Documents


def random_moment(random):
    spread = random.choice([1, 90, 7200, 3 * 86_400])
    microseconds = random.choice([0, 204_000, 999_999, random.randrange(10**6)])
    return START + timedelta(seconds=random.randint(-spread, spread), microseconds=microseconds)


def random_number(random):
    return random.choice(random.choices([INTEGERS, FLOATS, NOT_FINITE, CODES], [8, 6, 1, 3])[0])


def random_value(random, depth):
    """A value of any kind."""
    match random.randrange(8 if depth else 5):
        case 0:
            return random.choice([None, True, False])
        case 1 | 2:
            return random_number(random)
        case 3:
            return random.choice(STATES + NAMES + NOTES)
        case 4:
            return random_moment(random)
        case 5:
            return {name: random_value(random, depth - 1) for name in random.sample(["id", "name", "x/y"], random.randrange(3))}
    return [random_value(random, depth - 1) for _ in range(random.randrange(4))]


def random_document(random):
    pick = random.choice
    item = lambda: {"sku": pick(CODES), "price": random_number(random)}  # noqa: E731
    members = {
        "id": pick(INTEGERS + CODES),
        "state": pick([*STATES, None]),
        "amount": random_number(random),
        "created": random_moment(random) if random.random() < 0.85 else pick([0, None, "2026-11-30", "21.09.2026", "never"]),
        "express": pick([True, False, None]),
        "customer": {"name": pick(NAMES), "address": pick([None, {}, {"zip": pick(CODES)}])},
        "items": [item() for _ in range(random.randrange(3))],
        "tags": random.sample(STATES + NAMES, random.randrange(3)),
        "note": pick(NOTES),
        "extra": random_value(random, 2),
        pick(ODD_NAMES): random_value(random, 0),
        pick(ODD_NAMES): pick(CODES),
    }
    document = {name: value for name, value in members.items() if random.random() < 0.6}
    return document if random.random() < 0.9 else [document, random_value(random, 1)]


def shuffled(value, random):
    """The same document with its object members in another order."""
    match value:
        case dict():
            return {name: shuffled(value[name], random) for name in random.sample(list(value), len(value))}
        case list():
            return [shuffled(element, random) for element in value]
    return value


# JSON writers


class Python:
    """json.dumps with its defaults."""

    def __init__(self, random):
        self.zone = random.choice(ZONES)
        self.time = random.choice([self.zoned_time, self.local_time, datetime.timestamp, epoch_milliseconds])

    def zoned_time(self, moment):
        return moment.astimezone(self.zone).isoformat()

    def local_time(self, moment):
        return moment.replace(tzinfo=None).isoformat()

    def write(self, value):
        return json.dumps(value, default=self.time)


class Jackson:
    def __init__(self, random):
        self.pretty = random.random() < 0.3
        self.time_format = random.choice(["milliseconds", "milliseconds", "seconds", "text"])

    def write(self, value, indent="\n"):
        match value:
            case dict() if self.pretty and value:
                inner = indent + "  "
                members = (f"{inner}{self.write(name)} : {self.write(member, inner)}" for name, member in value.items())
                return "{" + ",".join(members) + indent + "}"
            case dict():
                return "{" + ",".join(f"{self.write(name)}:{self.write(member)}" for name, member in value.items()) + "}"
            case list():
                parts = [self.write(element, indent) for element in value]
                return f"[ {', '.join(parts)} ]" if self.pretty else f"[{','.join(parts)}]"
            case float():
                return self.write_float(value)
            case datetime():
                return self.write_time(value)
        return json.dumps(value, ensure_ascii=False)

    def write_float(self, value):
        if not Decimal(value).is_finite():
            return f'"{json.dumps(value)}"'
        if value == 0 or 1e-3 <= abs(value) < 1e7:
            return repr(value)
        digits, exponent = f"{Decimal(repr(value)).normalize():E}".split("E")
        return f"{digits if '.' in digits else digits + '.0'}E{int(exponent)}"

    def write_time(self, moment):
        match self.time_format:
            case "milliseconds":
                return str(epoch_milliseconds(moment))
            case "seconds":
                return f"{epoch_milliseconds(moment) // 1000}.{moment.microsecond:06}000"
        return f'"{moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")}"'


class Go:
    """encoding/json. It sorts the keys of a map, and not the fields of a struct."""

    def __init__(self, random):
        self.zone = random.choice(ZONES)
        self.nanoseconds = random.choice([0, random.randrange(1000)])
        self.sorts = random.random() < 0.5

    def write(self, value):
        match value:
            case dict():
                names = sorted(value) if self.sorts else value
                return "{" + ",".join(f"{self.write(name)}:{self.write(value[name])}" for name in names) + "}"
            case list():
                return f"[{','.join(map(self.write, value))}]"
            case float():
                number = Decimal(repr(value)).normalize()
                if not number.is_finite():
                    return "null"
                return f"{number:f}" if value == 0 or 1e-6 <= abs(value) < 1e21 else f"{number:e}"
            case datetime():
                text = value.astimezone(self.zone).isoformat(timespec="seconds")
                fraction = f".{value.microsecond:06}{self.nanoseconds:03}".rstrip("0").rstrip(".")
                return f'"{text[:19]}{fraction}{text[19:].replace("+00:00", "Z")}"'
        return re.sub("[<>&]", lambda found: f"\\u{ord(found[0]):04x}", json.dumps(value, ensure_ascii=False))


def random_writer(random):
    """Returns a function from a document to its text, in one producer's style."""
    writer = random.choice([Python, Jackson, Go])(random)
    slash = "\\/" if random.random() < 0.2 else "/"
    prefix = "\ufeff" if random.random() < 0.1 else ""
    suffix = "\n" if random.random() < 0.1 else ""
    return lambda document: prefix + writer.write(document).replace("/", slash) + suffix


# Records


def malformed(text, random):
    match random.randrange(6):
        case 0:
            return text.replace('"', "'")
        case 1:
            return re.sub(r"\}(\s*)\Z", r",}\1", text)
        case 2:
            return text.replace(",", "", 1)
        case 3:
            return text + " trailer"
    return text[: random.randrange(2, max(3, len(text)))]


def random_binary(random):
    """Neither UTF-8 nor the framing of a schema. It has no ASCII letters or digits that a search could find by chance."""
    return bytes(
        [random.choice([0x08, 0x89, 0xAC]), 0xFF, *random.choices([*range(9), *range(0xF8, 0x100)], k=random.randrange(12))]
    )


def random_key(random, write):
    match random.randrange(10):
        case 0 | 1:
            return None
        case 2:
            return random_binary(random)
        case 3 | 4:
            return write({"id": random.choice(INTEGERS), "tenant": random.choice(NAMES)}).encode()
    return random.choice([*CODES, *NAMES, "order-4711", "order-42"]).encode()


def random_headers(random):
    pick = random.choice
    headers = [
        (b"source", pick(["web", "Mobile", "Köln"]).encode()),
        (b"source", b"import"),
        (b"attempt", pick([b"1", b"42", (42).to_bytes(4), (1).to_bytes(8), (-2).to_bytes(4, signed=True)])),
        (b"trace-id", pick([b"q7:z9", b""])),
    ]
    return tuple(random.sample(headers, pick([0, 0, 1, 2])))


def random_records(random, count):
    """Returns the records, and the pairs of offsets of records that differ only in the order of their object members."""
    records, twins = [], []
    while len(records) < count:
        write, document = random_writer(random), random_document(random)
        kind = random.choices(["json", "malformed", "text", "binary", "tombstone"], [13, 3, 2, 1, 1])[0]
        value = {
            "json": write(document).encode(),
            "malformed": malformed(write(document), random).encode(),
            "text": random.choice(PLAIN_TEXTS).encode(),
            "binary": random_binary(random),
            "tombstone": None,
        }[kind]
        time = epoch_milliseconds(random_moment(random))
        record = Record(len(records), time, random_key(random, write), value, random_headers(random))
        records.append(record)
        if kind == "json" and random.random() < 0.4 and (other := write(shuffled(document, random)).encode()) != value:
            twins.append((record.offset, len(records)))
            records.append(replace(record, offset=len(records), value=other))
    return records, twins


# Filters

RESERVED = {*COLUMNS, "and", "or", "not", "unknown", "eq", "gt", "ge", "lt", "le"}
EQUALS = [":", ":", ":", "=", "==", " == ", " eq ", "!="]
ORDERS = ["<", "<=", ">", ">=", "<", "<=", ">", ">=", " > ", " lt ", " le ", " gt ", " ge "]


def fields(value, steps):
    """Every value within a document, with the steps that lead to it."""
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for step, child in children:
        yield (*steps, step), child
        yield from fields(child, (*steps, step))


class Filters:
    """Writes filters whose paths and literals come mostly from the records."""

    def __init__(self, random, records):
        self.random, self.records = random, records
        payloads = [(root, getattr(record, root)) for record in records for root in ("key", "value")]
        payloads = [(root, read_payload(data)) for root, data in payloads if data is not None]
        self.fields = [field for root, payload in payloads for field in fields(payload.document, (root,))]
        self.scalars = [(steps, value) for steps, value in self.fields if not isinstance(value, dict | list)]
        self.times = [(steps, value) for steps, value in self.scalars if self.moment_in(value)]
        self.texts = [
            (root, payload.text)
            for root, payload in payloads
            if payload.document is None and not payload.binary | payload.invalid
        ]
        self.headers = [[*header_forms(*header)][-1] for record in records for header in record.headers]

    def chance(self, probability):
        return self.random.random() < probability

    def any_case(self, text):
        return self.random.choice([text, text, text, text.upper(), text.lower(), text.title()])

    def filter(self, depth=None):
        if depth is None:
            depth = self.random.choice([0, 0, 1, 1, 2, 3])
        if depth == 0:
            text = self.test()
        else:
            text = self.filter(depth - 1)
            for _ in range(self.random.choice([1, 1, 2])):
                joint = self.random.choice([" ", " and ", " && ", "&&", " or ", " or ", " || ", "||"])
                text += self.any_case(joint) + self.filter(self.random.randrange(depth))
        if self.chance(0.5 if depth else 0.1):
            text = self.random.choice(["({})", "({})", "(({}))", "( {} )", "unknown({})" if self.chance(0.3) else "({})"]).format(
                text
            )
        while self.chance(0.18):
            text = self.any_case(self.random.choice(["-", "!", "not "])) + text
        return text

    def test(self):
        kinds = [self.field_test, self.time_field_test, self.container_test, self.existence_test, self.column_test, self.word]
        return self.random.choices(kinds, [10, 3, 1, 2, 4, 2])[0]()

    def field_test(self):
        steps, value = self.random.choice(self.scalars)
        if self.chance(0.15):
            value = self.random.choice(self.scalars)[1]
        return self.path(steps) + self.comparison(value)

    def time_field_test(self):
        steps, value = self.random.choice(self.times)
        return self.path(steps) + self.time_comparison(self.moment_in(value))

    def container_test(self):
        steps, value = self.random.choice([field for field in self.scalars if len(field[0]) > 2])
        return self.path(steps[:-1]) + self.random.choice([self.comparison(value), "~" + self.part_of(str(steps[-1]))])

    def existence_test(self):
        steps, _ = self.random.choice(self.fields)
        return self.path(steps + self.random.choice([(), (), (), (0,), ("id",)]))

    def column_test(self):
        record = self.random.choice(self.records)
        match self.random.randrange(8):
            case 0:
                return self.any_case(
                    self.random.choice(["key", "header", "key:null", "value!=null", "tombstone:true", "tombstone:false"])
                )
            case 1:
                return self.any_case("offset") + self.random.choice(EQUALS + ORDERS) + str(record.offset)
            case 2 | 3:
                return self.any_case("time") + self.time_comparison(EPOCH + timedelta(milliseconds=record.time))
            case 4:
                header = self.random.choice(self.headers)
                return self.any_case("header") + self.random.choice([":" + self.text(header), "~" + self.part_of(header)])
            case 5:
                return self.any_case(self.random.choice(["key", "value", "text"])) + "~" + self.word()
        column, text = self.random.choice(self.texts)
        return self.any_case(column) + self.random.choice(EQUALS) + self.text(text)

    def word(self):
        """Avoids `null` and short hex, which previews may have, and JSON's separators, which depend on the order of members."""
        while True:
            steps, value = self.random.choice(self.scalars)
            sources = [written(value), str(steps[-1]), self.random.choice(self.headers), self.random.choice(self.texts)[1]]
            word = self.substring(self.random.choices(sources, [4, 1, 1, 1])[0])
            if len(word) > 2 and not re.fullmatch(r"[0-9a-f ]{,4}|nul|ull|null|.*[{},].*", word.casefold()):
                break
        return word if word.isalnum() and word.lower() not in RESERVED and self.chance(0.8) else self.quote(word)

    def path(self, steps):
        text = steps[0]
        for step in steps[1:]:
            if isinstance(step, int):
                text += self.random.choice([f"[{step}]", "[]", "" if text != steps[0] or len(steps) == 3 else "[]"])
            elif self.chance(0.07):
                text += "[]"
            else:
                name = re.sub(r"""[-.@/:"]""", "_", step) if self.chance(0.4) else step
                text += "." + (self.quote(name) if re.search(r"""[ .\[\]()"':=<>~!]""", name) or self.chance(0.05) else name)
        return text if text != steps[0] else text + "[]"

    def comparison(self, value):
        """An operator and a literal that are likely to match the value, or to miss it narrowly."""
        text = written(value)
        if self.chance(0.2):
            return "~" + self.part_of(text)
        if value is None or isinstance(value, bool):
            return self.random.choice(EQUALS) + self.any_case(text)
        if (moment := self.moment_in(value)) and self.chance(0.7):
            return self.time_comparison(moment)
        if re.fullmatch(NUMBER, text) and self.chance(0.8):
            return self.random.choice(EQUALS + EQUALS + ORDERS) + self.number(text)
        return self.random.choice(EQUALS) + self.text(text)

    def quote(self, text):
        mark = self.random.choice('""\'')
        return mark + text.replace("\\", "\\\\").replace(mark, "\\" + mark) + mark

    @staticmethod
    def can_be_bare(text):
        return bool(text) and not re.search(r"""[\s()"'\\]|&&|\|\||^[:=<>~!]|[&|]$""", text)

    def text(self, text):
        if self.chance(0.3):
            start, end = sorted(self.random.choices(range(len(text) + 1), k=2))
            pattern = self.random.choice(
                [f"{text[:end]}*", f"*{text[start:]}", f"{text[:start]}*{text[end:]}", f"*{text[start:end]}*"]
            )
            if self.can_be_bare(pattern):
                return pattern
        if self.chance(0.15):
            text = text.swapcase()
        return text if self.can_be_bare(text) and self.chance(0.7) else self.quote(text)

    def substring(self, text):
        start = self.random.randrange(len(text) // 2 + 1)
        part = text[start : start + self.random.randint(3, 10)]
        return self.random.choice([part, part.upper(), part.lower(), part.casefold()])

    def part_of(self, text):
        part = self.substring(text) or "paid"
        return part if self.can_be_bare(part) and "*" not in part and self.chance(0.7) else self.quote(part)

    def number(self, text):
        number = Decimal(text)
        if abs(number) > 10**40:
            return text
        plain = f"{number:f}"
        match self.random.randrange(8):
            case 0:
                return self.random.choice([f"{number:e}", f"{number:E}".replace("E+", "E")])
            case 1:
                return plain + ("00" if "." in plain else ".0")
            case 2:
                return str(int(number) + self.random.choice([-1, 1]))
            case 3:
                return plain + ("" if "." in plain else ".") + "00000000000000000001"
            case 4 if 0 < number < 10**7:
                unit = self.random.choice(list(UNITS))
                return f"{round(number / UNITS[unit], 3).normalize():f}{unit}"
            case 5:
                return plain
        return text

    @staticmethod
    def moment_in(value):
        if isinstance(value, Number):
            milliseconds = next((int(each) for each in (value.value, value.value * 1000) if is_plausible_time(each)), None)
        else:
            time = read_time(value) if isinstance(value, str) else None
            milliseconds = time and time.start
        return milliseconds and EPOCH + timedelta(milliseconds=milliseconds)

    def time_comparison(self, moment):
        relation = self.random.choice(EQUALS + ORDERS)
        moment += timedelta(milliseconds=self.random.choice([0, 0, 0, 0, 1, -1, 1000, -60_000]))
        if self.chance(0.15):
            return relation + str(epoch_milliseconds(moment))
        zone = self.random.choice(ZONES)
        text = moment.astimezone(zone).isoformat(timespec="milliseconds")
        suffix = self.random.choice(["", "", "Z", "+00:00"]) if zone is UTC else text[23:]
        if self.chance(0.1):
            text = text[:10]
        else:
            text = text[11 if self.chance(0.25) else 0 : self.random.choice([16, 16, 19, 19, 21, 23, 23])] + suffix
        return relation + (self.quote(text) if self.chance(0.2) else text)
