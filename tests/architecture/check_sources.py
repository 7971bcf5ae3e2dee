#!/usr/bin/env python3
"""Rules for the sources: `check_sources.py includes|folders|links|sizes|split_classes|format|file_map|habits|analysis|own_reads|hidden_names|schemas_text ROOT`. Prints each break, exits 1 on any."""
import json
import pathlib
import re
import shutil
import subprocess
import sys

from qt_headers import qt_module
from rules import (ANALYSIS, EVERYWHERE, FOLDERS, LIBRARIES, LIBRARY_OF, LIBRARY_OF_TARGET, MAX_HEADERS, MAY_SEND, ONLY_INCLUDED_BY,
                   OWN_TARGETS, PAGES, SELF_CONTAINED_HEADERS, STANDARD, SYSTEM, SYSTEM_FOLDERS)

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.M)
HEADER_LINES, SOURCE_LINES, FUNCTION_LINES = 150, 600, 60


def sources(root, tops=("core", "ui", "app")):
    for top in tops:
        for path in sorted((root / top).rglob("*")):
            if path.suffix in (".h", ".cpp", ".inl"):
                yield path


def folder_of(root, path):
    """The folder of the library or test program that the file is compiled into."""
    parts = path.parent.relative_to(root).parts
    return "/".join(parts[: 4 if parts[:2] == ("tests", "unit") else 2])


def is_within(folder, others):
    return any(f"{folder}/".startswith(f"{other}/") for other in ([others] if isinstance(others, str) else others))


def libraries_of(folder):
    return LIBRARIES[max((path for path in LIBRARIES if is_within(folder, path)), key=len)] + EVERYWHERE


def library_of(name):
    first = name.split("/")[0]
    return LIBRARY_OF.get(first) or qt_module(first)


def why_not_included(folder, target):
    if target not in FOLDERS:
        return "it is not written from the root"
    if FOLDERS.index(target) > FOLDERS.index(folder):
        return f"{target} comes after {folder} (FOLDERS in tests/architecture/rules.py)"
    if is_within(folder, PAGES) and is_within(target, PAGES) and folder.split("/")[2] != target.split("/")[2]:
        return "a page may not include another page; move what they share to ui/parts"
    for private, users in ONLY_INCLUDED_BY.items():
        if is_within(target, private) and not is_within(folder, users):
            return f"{private} is not for {folder}"
    return None


def includes(root):
    for path in sources(root):
        folder = path.parent.relative_to(root).as_posix()
        if folder not in FOLDERS:
            yield f"{folder}: not in FOLDERS (tests/architecture/rules.py)"
            continue
        for bracket, name in INCLUDE.findall(path.read_text()):
            library = library_of(name)
            if bracket == '"':
                is_free = name.endswith(".moc") or name in SELF_CONTAINED_HEADERS
                if not is_free and (why := why_not_included(folder, name.rpartition("/")[0])):
                    yield f"{path}: may not include {name}: {why}"
            elif library is None:
                if name not in STANDARD and not (name in SYSTEM and is_within(folder, SYSTEM_FOLDERS)):
                    yield f"{path}: <{name}> is in no table (tests/architecture/rules.py)"
            elif library not in libraries_of(folder):
                yield f"{path}: {folder} may not use {library} (<{name}>)"


def folders(root):
    for folder in sorted({path.parent for path in sources(root)}):
        if (count := len(list(folder.glob("*.h")))) > MAX_HEADERS:
            yield f"{folder}: {count} headers, at most {MAX_HEADERS}"


LIBRARY = re.compile(r"^\s*brokerscope_(?:ui_)?library\(\s*FOLDER\s+(\S+)([^)]*)\)", re.M)
LINKED = re.compile(r"^\s*target_link_libraries\(\s*(\S+)([^)]*)\)", re.M)
NO_LINK = {"FOLDER", "LINKS", "PRIVATE_LINKS", "QT", "NO_MOC", "PCH", "PRIVATE", "PUBLIC", "INTERFACE"}


def link_lists(path, text):
    """Folder and targets of each list. Precompiled headers are not linked into anything."""
    for folder, rest in LIBRARY.findall(text):
        if "$" not in folder:
            yield folder, rest
    for target, rest in LINKED.findall(text):
        if not target.endswith("_pch") and "$" not in target:
            yield target.replace("_", "/", 1) if target.startswith("core_") else path, rest


def links(root):
    """What a library or program links is what its folder may include: a link would bring the rest along."""
    for top in ("core", "ui", "app"):
        for path in sorted((root / top).rglob("CMakeLists.txt")):
            for folder, rest in link_lists(folder_of(root, path), re.sub(r"#.*", "", path.read_text())):
                own = [each for each in FOLDERS if is_within(each, folder)]
                for target in re.sub(r"\bPCH\s+\S+", "", rest).split():
                    if target in NO_LINK or target in OWN_TARGETS:
                        continue
                    linked = target.replace("_", "/", 1)
                    if linked.split("/")[0] in ("core", "ui", "app"):
                        first = next((each for each in FOLDERS if is_within(each, linked)), None)
                        if why_not_included(own[-1], first):
                            yield f"{path}: {folder} may not link {linked}"
                    elif target not in LIBRARY_OF_TARGET:
                        yield f"{path}: {target} is not in the table of targets (tests/architecture/rules.py)"
                    elif not set(LIBRARY_OF_TARGET[target]) <= {library for each in own for library in libraries_of(each)}:
                        yield f"{path}: {folder} may not link {target}"


def sizes(root):
    for path in sources(root):
        text = path.read_text()
        lines = text.count("\n")
        limit = HEADER_LINES if path.suffix == ".h" else SOURCE_LINES
        if lines > limit:
            yield f"{path}: {lines} lines, at most {limit}"
        for line, length in long_functions(text):
            yield f"{path}:{line}: a function of {length} lines, at most {FUNCTION_LINES}"


def long_functions(text):
    """A body ends at the brace that stands where its head began; clang-format puts it there."""
    opened, head = {}, []
    for number, line in enumerate(text.split("\n"), 1):
        words = line.strip()
        indent = len(line) - len(line.lstrip(" "))
        if words and not words.startswith("#"):
            opened = {deep: at for deep, at in opened.items() if deep <= indent}
        head = [*head, (number, line)] if words and not words.startswith(("//", "#")) else []
        if words.endswith("{") and head:
            begun = head[0][1]
            said = " ".join(part.strip() for _, part in head)
            if (")" in said or re.search(r"\[[^\[\]]*\]\s*\{$", said)) and not re.match(r"(namespace|class|struct|enum|union|constexpr std::array)\b", said):
                opened[len(begun) - len(begun.lstrip(" "))] = number
        elif words in ("}", "};", "});"):
            begun = opened.pop(indent, number)
            if number - begun - 1 > FUNCTION_LINES:
                yield begun, number - begun - 1
        if words.endswith(("{", "}", ";", ":")):
            head = []


MEMBER_DEFINITION = re.compile(r"^(?!using |template|static_assert)(?:\w[^=;{\n]*?[ *&])?([A-Z]\w*)(?:<[^>\n]*>)?(?:::[A-Z]\w*)*::(?:~?\w+|operator\S+?)\(", re.M)
PLATFORM_SUFFIX = re.compile(r"_(windows|posix|unix|linux|macos)$")


def split_classes(root):
    """A class, with those nested in it, has one source file and its variants for platforms."""
    seen = {}
    for path in (path for path in sources(root) if path.suffix == ".cpp"):
        file = path.with_name(PLATFORM_SUFFIX.sub("", path.stem))
        for name in sorted(set(MEMBER_DEFINITION.findall(HIDDEN.sub("", RAW_TEXT.sub("", path.read_text()))))):
            first_file, first = seen.setdefault(name, (file, path))
            if first_file != file:
                yield f"{path}: {name} also has member functions in {first.name}; make each responsibility a class of its own"


def format(root):
    """Every source is as clang-format leaves it."""
    tool = shutil.which("clang-format")
    if tool is None:
        yield "clang-format is missing"
        return
    paths = [str(path) for path in sources(root, ("core", "ui", "app", "tests", "examples"))]
    run = subprocess.run([tool, "--dry-run", "-Werror", *paths], capture_output=True, text=True)
    for path in sorted({line.split(":")[0] for line in run.stderr.splitlines() if ": error:" in line}):
        yield f"{path}: clang-format would change it"


def file_map(root):
    text = (root / "docs/development/architecture.md").read_text()
    folders = {folder_of(root, path) for path in sources(root)}
    named = set(re.findall(r"^\| `([a-z_/]+)` \|", text, re.M))
    for folder in sorted(folders - named):
        yield f"docs/development/architecture.md: the file map lacks {folder}"
    for folder in sorted(n for n in named - folders if n.split("/")[0] in ("core", "ui", "app")):
        yield f"docs/development/architecture.md: {folder} is in the file map and holds no sources"


FORBIDDEN = [
    (re.compile(r"\bprocessEvents\s*\("), "the event loop is never pumped"),
    (re.compile(r"(?<![\w>.])connect\(\s*[^,]+,\s*[^,]+,\s*\["), "connect to a lambda needs a context object"),
    (re.compile(r"\bsingleShot\(\s*[^,()]+(?:\([^()]*\))?,\s*\["), "a timer that calls a lambda needs a context object"),
    (re.compile(r"\bSIGNAL\(|\bSLOT\("), "connect by name"),
    (re.compile(r"\bqWarning\s*\("), "a warning is no return value"),
]
FILE_NAMES = re.compile(r"(^|_)(util|utils|misc|helper|helpers|common|manager)(_|\.)")


def habits(root):
    for path in sources(root):
        if FILE_NAMES.search(path.name):
            yield f"{path}: the name says nothing"
        text = path.read_text()
        for pattern, why in FORBIDDEN:
            for found in pattern.finditer(text):
                yield f"{path}:{text.count(chr(10), 0, found.start()) + 1}: {why}"


def analysis(root):
    """A front end may read a constant of these, or hold one as const to look up evidence, but not create or feed one."""
    used = re.compile(rf"(?<!const )(?<!class )\b({'|'.join(ANALYSIS)})\b(?!::k[A-Z])")
    for path in sources(root, ("ui", "app")):
        for number, line in enumerate(path.read_text().split("\n"), 1):
            if found := used.search(line.split("//")[0]):
                yield f"{path}:{number}: {found[1]} belongs to core/investigation; show its snapshot instead"


def own_reads(root):
    """Brokerscope's own reads go through ClusterClient, and every wait for a future through awaitResult."""
    for path in sources(root):
        name, text = path.relative_to(root).as_posix(), path.read_text()
        code = re.sub(r"//.*", "", text)
        if re.search(r"\bSendRequest\b", code) and not name.startswith(tuple(MAY_SEND)):
            yield f"{path}: read through ClusterClient; only writes and the user's requests use SendRequest (MAY_SEND in rules.py)"
        if re.search(r"\bwaitForFinished\(\)", code) and "QProcess" not in code and path.name != "await_result.h":
            yield f"{path}: wait for a future with awaitResult"


RAW_TEXT = re.compile(r'R"(\w*)\(.*?\)\1"', re.S)
HIDDEN = re.compile(r"^namespace \{\n(.*?)^\}  // namespace$", re.S | re.M)


ENUMERATORS = re.compile(r"^enum(?!\s+(?:class|struct)\b)[^;{]*\{([^}]*)\}", re.M)
ALIAS = re.compile(r"^using (\w+ = [^;]+);", re.M)


def names_in(hidden):
    """What is declared at the top of an anonymous namespace, the values of plain enumerations among it."""
    for values in ENUMERATORS.findall(hidden):
        yield from re.findall(r"(?:^|,)\s*(\w+)", re.sub(r"//.*", "", values))
    for line in hidden.splitlines():
        if not line or line[0] in " }#/)" or line.startswith(("template", "using")):
            continue
        named = re.match(r"(?:class|struct|enum class|enum)\s+(\w+)", line)
        head = re.sub(r"<.*>|\[.*", "", re.split(r"[({=;]", line, maxsplit=1)[0].strip())
        named = named or re.search(r"\s(\w+)$", head)
        if named:
            yield named[1]


def types_defined_twice(root):
    """The linker silently picks one destructor for two types of one name."""
    seen = {}
    for path in sources(root, ("core", "ui", "app")):
        text = re.sub(r"(?ms)^namespace ((?:brokerscope::)?(?!brokerscope)\w+) \{.*?^\}  // namespace \1$", "", path.read_text())
        for name in re.findall(r"(?m)^(?:struct|class) (\w+) (?:final )?[{:]", text) if path.suffix == ".h" else ():
            if seen.setdefault(name, path) != path:
                yield f"{path}: {name} is also defined in {seen[name].name}"


def hidden_names(root):
    """Unity builds compile the files of a folder as one (docs/development/decisions/0007-unity-builds.md). Each file of tests/bench and tests/fuzz
    is a program of its own."""
    yield from types_defined_twice(root)
    seen = {}
    for path in sources(root, ("core", "ui", "app", "tests")):
        if path.suffix == ".cpp" and folder_of(root, path) not in ("tests/bench", "tests/fuzz"):
            for name in sorted({name for hidden in HIDDEN.findall(RAW_TEXT.sub("", path.read_text())) for name in names_in(hidden)}):
                first = seen.setdefault((folder_of(root, path), name), path)
                if first != path:
                    yield f"{path}: {name} stands in an anonymous namespace of {first.name} too"
            for hidden in HIDDEN.findall(RAW_TEXT.sub("", path.read_text())):
                # An alias may be repeated as long as it means one type.
                for name, meaning in (alias.split(" = ", 1) for alias in ALIAS.findall(hidden)):
                    first, others = seen.setdefault((folder_of(root, path), name, "alias"), (path, meaning))
                    if others != meaning:
                        yield f"{path}: {name} is another type in {first.name}"


def schemas_text(root):
    """Definitions are facts: no `about`, no comments."""
    for path in sorted((root / "schemas").rglob("*.json")):
        text = path.read_text()
        if re.search(r'"about"\s*:', text) or re.search(r"^\s*//", text, re.M):
            yield f"{path}: holds documentation text or comments"
        json.loads(text)


def main():
    check, root = sys.argv[1], pathlib.Path(sys.argv[2])
    breaks = list(globals()[check](root))
    print("\n".join(breaks) if breaks else f"{check}: nothing to object to")
    return 1 if breaks else 0


if __name__ == "__main__":
    sys.exit(main())
