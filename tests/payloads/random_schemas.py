"""Seeded random schemas and values. $SEED gives others."""

import base64
import datetime
import decimal
import json
import os
import random
import struct
import subprocess
import uuid

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

rng = random.Random(int(os.environ.get("SEED", "1")))


def number(bits, signed=True):
    value = rng.getrandbits(rng.choice([0, 3, 7, 14, bits - signed]))
    return ~value if signed and rng.random() < 0.4 else value


def text():
    return "".join(rng.choices('ab "\\\n\x1bé€😀', k=rng.choice([0, 1, 5, 150])))


class Number(str):
    """A JSON number, as it is to be written."""


def spelled(value):
    """The digits of an int or a Decimal in one of JSON's notations."""
    sign, digits, exponent = decimal.Decimal(value).as_tuple()
    plain, unscaled = f"{decimal.Decimal(value):f}", "-" * sign + "".join(map(str, digits))
    padded = plain + ("0" if "." in plain else ".0")
    return Number(rng.choice([plain, padded, f"{unscaled}e{exponent}", f"{decimal.Decimal(value):E}"]))


def json_text(value):
    if isinstance(value, dict):
        return "{" + ",".join(f"{json.dumps(key)}:{json_text(each)}" for key, each in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(json_text, value)) + "]"
    return value if isinstance(value, Number) else json.dumps(value)


def respelled(value, shown):
    """`shown`, with the integers and decimals of the library's `value` as JSON numbers in any notation."""
    if isinstance(value, dict):
        return {key: respelled(value[key], shown[key]) for key in value}
    if isinstance(value, list):
        return [respelled(*pair) for pair in zip(value, shown, strict=True)]
    return spelled(value) if type(value) in (int, decimal.Decimal) else shown


def respelled_proto(message, shown):
    """The same for the JSON mapping of a message."""
    if message.DESCRIPTOR.name == "Int64Value":
        return spelled(message.value)
    for field, value in [] if message.DESCRIPTOR.name in WELL_KNOWN else message.ListFields():
        if field.message_type and field.message_type.GetOptions().map_entry:
            continue
        if field.message_type or field.cpp_type <= field.CPPTYPE_UINT64:
            respell = respelled_proto if field.message_type else lambda each, _: spelled(each)
            before = shown[field.json_name]
            if field.is_repeated:
                shown[field.json_name] = list(map(respell, value, before, strict=True))
            else:
                shown[field.json_name] = respell(value, before)
    return shown


def same(value):
    return value, value


def binary(size):
    value = rng.randbytes(size)
    return value, base64.b64encode(value).decode()


def moment(unit, part):
    micros = rng.choice([0, rng.randrange(1000) * 1000 if unit == "milliseconds" else rng.randrange(10**6)])
    value = part(datetime.datetime.fromtimestamp(rng.randrange(-(10**9), 4 * 10**9), datetime.UTC).replace(microsecond=micros))
    shown = value.isoformat(timespec=unit if micros else "seconds") if unit else value.isoformat()
    return value, shown.replace("+00:00", "Z")


def money():
    value = decimal.Decimal(number(80)).scaleb(-4)
    return value, f"{value:f}"


def logical(base, name, /, **more):
    return {"type": base, "logicalType": name, **more}


# A schema, and a function that gives a value for the library and as it is to be shown.
AVRO_SCALARS = [
    ("null", lambda: same(None)),
    ("boolean", lambda: same(rng.random() < 0.5)),
    ("int", lambda: same(number(32))),
    ("long", lambda: same(number(64))),
    ("float", lambda: same(number(16) / 4)),
    ("double", lambda: same(rng.gauss() * 10.0 ** rng.randrange(-200, 200))),
    ("string", lambda: same(text())),
    ("bytes", lambda: binary(rng.randrange(9))),
    (logical("string", "uuid"), lambda: same(str(uuid.UUID(int=rng.getrandbits(128))))),
    (logical("bytes", "decimal", precision=28, scale=4), money),
    (logical("int", "date"), lambda: moment(None, datetime.datetime.date)),
    (logical("int", "time-millis"), lambda: moment("milliseconds", datetime.datetime.time)),
    (logical("long", "time-micros"), lambda: moment("microseconds", datetime.datetime.time)),
    (logical("long", "timestamp-millis"), lambda: moment("milliseconds", lambda value: value)),
    (logical("long", "timestamp-micros"), lambda: moment("microseconds", lambda value: value)),
]


def unzipped(pairs):
    return tuple({key: pair[side] for key, pair in pairs.items()} for side in (0, 1))


def avro_record(depth=3):
    name = f"R{rng.getrandbits(40)}"
    fields = {f"f{i}": avro_type(depth - 1) for i in range(rng.randrange(7))}

    def value():
        return unzipped({key: generate() for key, (_, generate) in fields.items()})

    if rng.random() < 0.3:
        fields["next"] = ["null", name], lambda: value() if rng.random() < 0.4 else same(None)
    schema = {"type": "record", "name": name, "fields": [{"name": key, "type": each} for key, (each, _) in fields.items()]}
    return schema | rng.choice([{}, {"namespace": "a.b"}, {"namespace": "c"}]), value


def avro_type(depth):
    kind = rng.choice(["record", "array", "map", "union", "enum", "fixed", "decimal"]) if depth and rng.random() < 0.6 else None
    if kind in (None, "record"):
        return avro_record(depth) if kind else rng.choice(AVRO_SCALARS)
    name, size = f"N{rng.getrandbits(40)}", rng.randrange(1, 70)
    inner, item = avro_type(depth - 1)
    items = lambda: unzipped({text(): item() for _ in range(rng.randrange(4))})  # noqa: E731
    branches = [AVRO_SCALARS[0], AVRO_SCALARS[6], rng.choice([AVRO_SCALARS[3], avro_record(depth)])]
    rng.shuffle(branches)
    symbols = [f"S{i}" for i in range(size)]
    return {
        "array": ({"type": "array", "items": inner}, lambda: tuple(list(side.values()) for side in items())),
        "map": ({"type": "map", "values": inner}, items),
        "union": ([schema for schema, _ in branches], lambda: rng.choice(branches)[1]()),
        "enum": ({"type": "enum", "name": name, "symbols": symbols}, lambda: same(rng.choice(symbols))),
        "fixed": ({"type": "fixed", "name": name, "size": size}, lambda: binary(size)),
        "decimal": (logical("fixed", "decimal", name=name, size=14, precision=28, scale=4), money),
    }[kind]


INTEGERS = [kind + bits for kind in ("int", "uint", "sint", "fixed", "sfixed") for bits in ("32", "64")]
WELL_KNOWN = ["Timestamp", "Duration", "Struct", "FieldMask", "Any", "Empty", "Int64Value", "StringValue", "BoolValue"]


def proto_text():
    syntax = rng.choice(["proto2", "proto3"])
    types = [*INTEGERS, "bool", "float", "double", "string", "bytes", "E", "M0", "M1", "M1"]
    types += [f"google.protobuf.{name}" for name in WELL_KNOWN]
    lines = [f'syntax = "{syntax}"; package p; enum E {{ ZERO = 0; ONE = 1; BELOW = -5; }}']
    lines += [
        f'import "google/protobuf/{name}.proto";'
        for name in ["any", "duration", "empty", "field_mask", "struct", "timestamp", "wrappers"]
    ]
    for message in range(2):
        lines.append(f"message M{message} {{")
        for tag in rng.sample([*range(1, 40, 2), 3001, 536870001], 9):
            kind = rng.choice(types)
            field = f"{kind} field_{tag} = {tag}"
            forms = [
                f"optional {field};",
                f"{field};" if syntax == "proto3" else f"repeated group G{tag} = {tag} {{ optional {field}; }}",
                f"repeated {field} [packed = {rng.choice(['true', 'false']) if kind in INTEGERS else 'false'}];",
                f"map<{rng.choice([*INTEGERS, 'bool', 'string'])}, {kind}> field_{tag} = {tag};",
                f"oneof o{tag} {{ {field}; {rng.choice(types)} other_{tag} = {tag + 1}; }}",
            ]
            lines.append(rng.choice(forms))
        lines.append("}")
    return "\n".join(lines)


def compile_proto(path, name):
    command = ["protoc", "--include_imports", "-o", "/dev/stdout", "-I", path.parent, path]
    pool = descriptor_pool.DescriptorPool()
    for file in descriptor_pb2.FileDescriptorSet.FromString(subprocess.run(command, capture_output=True, check=True).stdout).file:
        pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName(name))


def proto_scalar(field):
    by_cpp_type = [number(32), number(64), number(32, False), number(64, False), rng.gauss()]
    by_cpp_type += [struct.unpack("f", struct.pack("f", rng.gauss()))[0], rng.random() < 0.5, rng.choice([0, 1, -5]), text()]
    return rng.randbytes(rng.randrange(5)) if field.type == field.TYPE_BYTES else by_cpp_type[field.cpp_type - 1]


def fill(message, depth=3):
    name = message.DESCRIPTOR.name
    if name in ("Timestamp", "Duration"):
        message.FromNanoseconds(number(30, name == "Timestamp") * rng.choice([1, 10**3, 10**6, 10**9]))
    elif name == "Struct":
        message.update({text(): [None, 1.5, True, {"a": text()}, []]})
    elif name == "FieldMask":
        message.paths.extend(["a_b.c", "d"])
    elif name == "Any":
        message.Pack(
            fill(message_factory.GetMessageClass(message.DESCRIPTOR.file.pool.FindMessageTypeByName("p.M1"))(), depth - 1)
        )
    else:
        for field in message.DESCRIPTOR.fields if depth > 0 else []:
            for _ in range(rng.randrange(3)):
                fill_field(message, field, depth - 1)
    return message


def fill_field(message, field, depth):
    value = getattr(message, field.name)
    if field.message_type and field.message_type.GetOptions().map_entry:
        key, item = field.message_type.fields
        if item.message_type:
            fill(value[proto_scalar(key)], depth)
        else:
            value[proto_scalar(key)] = proto_scalar(item)
    elif field.message_type:
        fill(value.add() if field.is_repeated else value, depth)
    elif field.is_repeated:
        value.append(proto_scalar(field))
    else:
        setattr(message, field.name, proto_scalar(field))
