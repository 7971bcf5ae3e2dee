"""Lists what the library's headers declare, as libclang parses them. check_released_headers.py compares such lists."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

try:
    from clang import cindex  # type: ignore[import-not-found]
except ImportError:
    raise SystemExit("The bindings of libclang are missing: run scripts/install.sh full, and use /usr/bin/python3.") from None

Kind = cindex.CursorKind
CLASSES = (Kind.STRUCT_DECL, Kind.CLASS_DECL, Kind.UNION_DECL, Kind.CLASS_TEMPLATE)
FUNCTIONS = (Kind.FUNCTION_DECL, Kind.FUNCTION_TEMPLATE, Kind.CXX_METHOD, Kind.CONSTRUCTOR, Kind.CONVERSION_FUNCTION)
# The compiler evaluates these for each class T, which covers implicit constructors and the effects of private members.
TRAITS = {
    "aggregate": "__is_aggregate({T})",
    "default-constructible": "__is_constructible({T})",
    "copyable": "__is_constructible({T}, const {T}&)",
    "movable": "__is_constructible({T}, {T}&&)",
    "copy-assignable": "__is_assignable({T}&, const {T}&)",
    "move-assignable": "__is_assignable({T}&, {T}&&)",
    "derivable": "!__is_final({T})",
}
UNIT = "all_headers.cpp"
NAMESPACE = "brokerscope"


class Property(NamedTuple):
    """One statement about a declaration. Without `restricts`, programs rely on it and it must stay true.

    With `restricts` it may go, but must not be new if the function or class of that name is released.
    """

    name: str
    text: str
    header: str
    restricts: str = ""


class ParseError(Exception):
    pass


@dataclass(frozen=True)
class Headers:
    properties: set[Property]
    includes: dict[str, set[str]]  # of each header, the project's headers that it includes directly

    def reachable_from(self, header: str) -> set[str]:
        found, pending = {header}, [header]
        while pending:
            new = self.includes.get(pending.pop(), set()) - found
            found |= new
            pending += new
        return found


def is_public(header: str) -> bool:
    return "/detail/" not in header


def kind_of(cursor: cindex.Cursor) -> cindex.CursorKind:
    try:
        return cursor.kind
    except ValueError:  # the bindings of clang 16 lack some kinds, such as concepts
        return Kind.UNEXPOSED_DECL


def type_text(of: cindex.Type) -> str:
    """With aliases resolved, so that another spelling of the same type is no change."""
    return str(of.get_canonical().spelling).replace(f"{NAMESPACE}::", "")


def has_initializer(cursor: cindex.Cursor) -> bool:
    start = cursor.location.offset
    return any(token.spelling in ("=", "{") and token.location.offset >= start for token in cursor.get_tokens())


def specifiers(cursor: cindex.Cursor) -> set[str]:
    """The tokens before the name. libclang 16 has no query for `constexpr` and `explicit`."""
    before_name = cindex.SourceRange.from_locations(cursor.extent.start, cursor.location)
    return {token.spelling for token in cursor.translation_unit.get_tokens(extent=before_name)}


def is_private(cursor: cindex.Cursor) -> bool:
    return bool(cursor.access_specifier == cindex.AccessSpecifier.PRIVATE)


def is_deleted(cursor: cindex.Cursor) -> bool:
    return bool(cursor.availability == cindex.AvailabilityKind.NOT_AVAILABLE)


def access_of(cursor: cindex.Cursor) -> str:
    return "protected " if cursor.access_specifier == cindex.AccessSpecifier.PROTECTED else ""


def scopes_of(cursor: cindex.Cursor) -> list[cindex.Cursor]:
    """From the outermost namespace to the declaration itself. An anonymous union is no scope."""
    parent = cursor.semantic_parent
    if parent is None:
        return []
    if kind_of(cursor) in CLASSES and cursor.is_anonymous():
        return scopes_of(parent)
    return [*scopes_of(parent), cursor]


def name_of(cursor: cindex.Cursor) -> str:
    names = (scope.displayname if kind_of(scope) in CLASSES else scope.spelling for scope in scopes_of(cursor))
    return "::".join(names).removeprefix(f"{NAMESPACE}::")


def children_of(cursor: cindex.Cursor, *kinds: cindex.CursorKind) -> list[cindex.Cursor]:
    return [child for child in cursor.get_children() if kind_of(child) in kinds]


def constructor_properties(cursor: cindex.Cursor, header: str) -> Iterator[Property]:
    """A constructor has no address, so only the argument lists that it accepts matter."""
    if is_private(cursor) or is_deleted(cursor):
        return
    types = [type_text(argument) for argument in cursor.type.get_canonical().argument_types()]
    required = sum(not has_initializer(parameter) for parameter in children_of(cursor, Kind.PARM_DECL))
    words = specifiers(cursor)
    for count in range(required, len(types) + 1):
        text = f"constructor ({', '.join(types[:count])})"
        yield Property(name_of(cursor), f"{access_of(cursor)}{text}", header)
        if "explicit" not in words:
            yield Property(name_of(cursor), f"implicit {text}", header)
        if "constexpr" in words:
            yield Property(name_of(cursor), f"constexpr {text}", header)


def function_properties(cursor: cindex.Cursor, header: str) -> Iterator[Property]:
    name, signature = name_of(cursor), type_text(cursor.type)
    is_member = kind_of(cursor.semantic_parent) in CLASSES
    if is_member and cursor.spelling.partition("<")[0] == cursor.semantic_parent.spelling:
        yield from constructor_properties(cursor, header)
        return
    if is_member or cursor.spelling.isidentifier():  # new types need their own free operators
        yield Property(name, f"overload {signature}", header, restricts=name)
    if cursor.is_pure_virtual_method():
        yield Property(name, f"pure virtual {signature}", header, restricts=name_of(cursor.semantic_parent))
    if cursor.is_virtual_method():  # private ones can be overridden too
        yield Property(name, f"virtual {signature}", header)
    if is_private(cursor) or is_deleted(cursor):
        return
    static = "static " if cursor.is_static_method() else ""
    yield Property(name, f"{access_of(cursor)}{static}function {signature}", header)
    if "constexpr" in specifiers(cursor):
        yield Property(name, f"constexpr {signature}", header)
    for number, parameter in enumerate(children_of(cursor, Kind.PARM_DECL), 1):
        if has_initializer(parameter):
            yield Property(name, f"default for argument {number} of {signature}", header)


def class_properties(cursor: cindex.Cursor, header: str) -> Iterator[Property]:
    name = name_of(cursor)
    yield Property(name, f"{access_of(cursor)}class", header)
    for base in children_of(cursor, Kind.CXX_BASE_SPECIFIER):
        if not is_private(base):
            yield Property(name, f"{access_of(base)}base {type_text(base.type)}", header)
    members = [member for member in children_of(cursor, Kind.FIELD_DECL) if not is_private(member)]
    for position, member in enumerate(members, 1):
        yield Property(name, f"{member.spelling} as member {position}", header)
        yield Property(name_of(member), f"{access_of(member)}member of type {type_text(member.type)}", header)
        if member.type.is_pod() and not has_initializer(member):  # other types initialize themselves
            yield Property(name_of(member), "member without a default", header, restricts=name)
    for child in cursor.get_children():
        yield from declared(child, header)


def declared(cursor: cindex.Cursor, header: str) -> Iterator[Property]:
    """The properties of one declaration and of everything in it."""
    kind = kind_of(cursor)
    if kind == Kind.FRIEND_DECL:
        for friend in children_of(cursor, *FUNCTIONS):
            yield from function_properties(friend, header)
    elif kind in FUNCTIONS:
        if cursor.semantic_parent == cursor.lexical_parent:  # otherwise it only defines a declared function
            yield from function_properties(cursor, header)
    elif is_private(cursor):
        return
    elif kind == Kind.TYPE_ALIAS_TEMPLATE_DECL or (kind == Kind.NAMESPACE and cursor.spelling != "detail"):
        for child in cursor.get_children():
            yield from declared(child, header)
    elif kind in CLASSES and cursor.is_definition():
        yield from class_properties(cursor, header)
    elif kind == Kind.ENUM_DECL and cursor.is_definition():
        scoped = "scoped " if cursor.is_scoped_enum() else ""
        yield Property(name_of(cursor), f"{scoped}enum of {type_text(cursor.enum_type)}", header)
        for enumerator in children_of(cursor, Kind.ENUM_CONSTANT_DECL):
            yield Property(name_of(enumerator), f"value {enumerator.enum_value}", header)
    elif kind in (Kind.TYPE_ALIAS_DECL, Kind.TYPEDEF_DECL):
        yield Property(name_of(cursor), f"alias of {type_text(cursor.underlying_typedef_type)}", header)
    elif kind == Kind.VAR_DECL:
        yield Property(name_of(cursor), f"{access_of(cursor)}variable of type {type_text(cursor.type)}", header)
        if "constexpr" in specifiers(cursor):
            yield Property(name_of(cursor), "constexpr", header)
    elif kind == Kind.UNEXPOSED_DECL and cursor.spelling:
        yield Property(name_of(cursor), "concept or variable template", header)


def parse(source: str, flags: list[str]) -> cindex.TranslationUnit:
    options = cindex.TranslationUnit.PARSE_SKIP_FUNCTION_BODIES | cindex.TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD
    unit = cindex.Index.create().parse(UNIT, flags, [(UNIT, source)], options)
    errors = [str(diagnostic) for diagnostic in unit.diagnostics if diagnostic.severity >= cindex.Diagnostic.Error]
    if errors:
        raise ParseError("\n".join(errors))
    return unit


def class_traits(classes: list[Property], source: str, flags: list[str]) -> Iterator[Property]:
    """Each trait of each class becomes an enumerator, because libclang reports the values of those."""
    questions = [(of, trait) for of in classes for trait in TRAITS]
    expressions = (TRAITS[trait].format(T=of.name) for of, trait in questions)
    values = "".join(f"trait{index} = {expression},\n" for index, expression in enumerate(expressions))
    unit = parse(f"{source}namespace {NAMESPACE} {{ enum Traits {{\n{values}}}; }}\n", flags)
    *_, namespace = unit.cursor.get_children()
    for (of, trait), answer in zip(questions, next(namespace.get_children()).get_children(), strict=True):
        if answer.enum_value:
            yield Property(of.name, trait, of.header)


def read_headers(roots: list[Path], flags: list[str]) -> Headers:
    """Parses the public headers ROOT/core/**/*.h of each root, and what they include, as one translation unit."""
    paths = {str(path): path.relative_to(root).as_posix() for root in roots for path in sorted(root.glob("core/**/*.h"))}
    public = {header for header in paths.values() if is_public(header)}
    source = "".join(f"#include <{header}>\n" for header in sorted(public))
    flags = [*(f"-I{root}" for root in roots), *flags]
    properties: set[Property] = set()
    includes: dict[str, set[str]] = defaultdict(set)
    for cursor in parse(source, flags).cursor.get_children():
        header = paths.get(str(cursor.location.file))
        if header is None:
            continue
        if kind_of(cursor) == Kind.INCLUSION_DIRECTIVE:
            includes[header].add(cursor.spelling)
        elif kind_of(cursor) == Kind.NAMESPACE and cursor.spelling == NAMESPACE:
            properties.update(declared(cursor, header))
    classes = sorted(entry for entry in properties if entry.text == "class" and "<" not in entry.name)  # no templates
    properties.update(class_traits(classes, source, flags))
    return Headers(properties, dict(includes))
