#!/usr/bin/python3
"""scripts/check_released_headers.py reports each kind of incompatible change, and allows each kind of addition."""

import sys
import tempfile
import unittest
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(PROJECT / "scripts"), str(PROJECT / "scripts/checks")]

from check_released_headers import EXCEPTIONS, problems, promised  # noqa: E402
from header_declarations import ParseError, read_headers  # noqa: E402

RELEASED = """
using Offset = long;
template <class T> using Pointer = T*;
template <class T> concept Small = sizeof(T) < 4;
constexpr int kMax = 3;
enum class State : char { Empty, Stable };
struct Text { Text(); };
struct Owner { Owner(); Owner(Owner&&); };
struct Base {};
struct Options : Base { int size = 0; Offset start; };
template <class T> struct List { T first; T last() const; };
class Reader {
public:
    Reader(int size);
    int read(int count = 1) const;
    static int version();
    friend bool operator==(const Reader&, const Reader&);
private:
    void fill();
    int m_position;
};
struct Sink { virtual void add(int value); };
int parse(Offset from);
constexpr int twice(int value) { return 2 * value; }
"""
# released text, its replacement, what is reported
BREAKS = [
    ("int parse(Offset from);", "", "parse lost: function int (long)"),
    ("int parse(", "long parse(", "parse lost: function int (long)"),
    ("Offset from", "int from", "parse lost: function int (long)"),
    ("Offset from", "Offset from, int to = 0", "parse lost: function int (long)"),
    ("int parse(", "int parse(char); int parse(", "parse gained: overload int (char)"),
    ("int parse(", "template <class T> int parse(T*); int parse(", "parse gained: overload"),
    ("Offset from);", "Offset from) = delete;", "parse lost"),
    ("constexpr int twice", "inline int twice", "twice lost: constexpr"),
    ("void fill();", "void fill(); int read(char);", "Reader::read gained: overload int (char)"),
    ("count = 1) const", "count = 1)", "Reader::read lost: function int (int) const"),
    ("count = 1", "count", "Reader::read lost: default for argument 1"),
    ("static int", "int", "Reader::version lost: static function"),
    ("static int", "private: static int", "Reader::version lost"),
    ("friend bool operator==(const Reader&, const Reader&);", "", "operator== lost"),
    ("Reader(int size);", "Reader(int size, int limit);", "Reader::Reader lost: constructor (int)"),
    ("Reader(int size);", "explicit Reader(int size);", "Reader::Reader lost: implicit constructor (int)"),
    ("int m_position;", "Owner m_owner;", "Reader lost: copyable"),
    ("virtual void add", "void add", "Sink::add lost: virtual"),
    ("add(int value);", "add(int value); virtual void flush() = 0;", "Sink::flush gained: pure virtual"),
    ("struct Sink", "struct Sink final", "Sink lost: derivable"),
    ("struct Sink { virtual void add(int value); };", "struct Sink;", "Sink lost: class"),
    ("Options : Base", "Options", "Options lost: base Base"),
    ("int size = 0;", "", "Options::size lost: member of type int"),
    ("int size = 0;", "long size = 0;", "Options::size lost: member of type int"),
    ("int size = 0; Offset start;", "Offset start; int size = 0;", "Options lost: size as member 1"),
    ("Offset start;", "int end = 0; Offset start;", "Options lost: start as member 2"),
    ("Offset start;", "Offset start; int end;", "Options::end gained: member without a default"),
    ("Offset start;", "Offset start; int ends[2];", "Options::ends gained: member without a default"),
    ("Offset start;", "Offset start; Options();", "Options lost: aggregate"),
    ("Offset start;", "Offset start; private: int m_end = 0;", "Options lost: aggregate"),
    ("T first;", "T* first;", "::first lost: member"),
    ("T last() const;", "", "::last lost: function"),
    ("Empty, Stable", "Empty", "State::Stable lost: value 1"),
    ("Empty, Stable", "Empty, Dead, Stable", "State::Stable lost: value 1"),
    ("State : char", "State : int", "State lost: scoped enum of char"),
    ("Offset = long", "Offset = int", "Options::start lost: member of type long"),
    ("Pointer = T*", "Pointer = T&", "Pointer lost: alias"),
    ("concept Small", "concept Tiny", "Small lost"),
    ("constexpr int kMax", "constexpr long kMax", "kMax lost: variable of type const int"),
    ("constexpr int kMax = 3", "extern const int kMax", "kMax lost: constexpr"),
]
# released text, its replacement
ADDITIONS = [
    ("int parse(", "struct New { int size; void read(); void read(int); }; void print(New); int parse("),
    ("int parse(", "bool operator==(const Base&, const Base&); int parse("),
    ("Offset from", "const long offset = 0"),
    ("{ return 2 * value; }", "{ return value + value; }"),
    ("kMax = 3", "kMax = 4"),
    ("Empty, Stable", "Empty, Stable, Dead"),
    ("Offset start;", "Offset start; int end = 0; int step{}; Text name;"),
    ("Offset start;", "Offset start = 0; bool isEmpty() const; static constexpr int kStep = 1;"),
    ("Reader(int size);", "Reader(int size, int limit = 0); Reader(const char* path);"),
    ("static int", "void close(); static int"),
    ("void fill();", "void fill(int); void fill(char); struct Buffer { int size; };"),
    ("int m_position;", "Text m_name; long m_position;"),
    ("add(int value);", "add(int value); virtual void flush();"),
]


def header(text, include=None):
    directive = f'#include "{include}"\n' if include else ""
    return f"#pragma once\n{directive}namespace brokerscope {{{text}}}\n"


def read(files):
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            path = Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        return read_headers([Path(folder)], ["-std=c++20"])


def changed(old, new):
    assert RELEASED.count(old) == 1, old
    return read({"core/a.h": header(RELEASED.replace(old, new))})


class ReleasedHeadersTest(unittest.TestCase):
    released = promised(read({"core/a.h": header(RELEASED)}))

    def report(self, present):
        return "\n".join(problems({"first": self.released}, {}, present))

    def test_each_break_is_reported(self):
        for old, new, expected in BREAKS:
            with self.subTest(old=old, new=new):
                self.assertIn(expected, self.report(changed(old, new)))

    def test_each_addition_is_allowed(self):
        for old, new in ADDITIONS:
            with self.subTest(old=old, new=new):
                self.assertEqual(self.report(changed(old, new)), "")

    def test_a_declaration_may_move_only_to_an_included_header(self):
        moved = {"core/b.h": header("", "core/detail/c.h"), "core/detail/c.h": header(RELEASED)}
        self.assertEqual(self.report(read({**moved, "core/a.h": header("", "core/b.h")})), "")
        self.assertIn("core/a.h: parse moved to core/detail/c.h", self.report(read({**moved, "core/a.h": header("")})))
        self.assertIn("core/a.h: parse moved to core/detail/c.h", self.report(read(moved)))

    def test_details_are_not_promised(self):
        public = header("namespace detail { int skip(); }", "core/detail/b.h")
        self.assertEqual(promised(read({"core/a.h": public, "core/detail/b.h": header(RELEASED)})), set())

    def test_an_exception_does_not_cover_later_releases(self):
        second = changed("Offset from", "int from")
        releases = {"older": self.released, "first": self.released, "second": promised(second)}
        self.assertEqual(problems(releases, {"first": ("parse",)}, second), [])
        self.assertEqual(
            problems(releases, {"first": ("parse",)}, changed("int parse(Offset from);", "")),
            ["core/a.h: parse lost: function int (int) (release second)"],
        )

    def test_a_needless_exception_is_reported(self):
        found = problems({"first": self.released}, {"first": ("parse",)}, changed("kMax = 3", "kMax = 4"))
        self.assertEqual(found, ["parse is compatible: remove it from EXCEPTIONS (release first)"])

    def test_a_header_that_does_not_compile_is_an_error(self):
        with self.assertRaisesRegex(ParseError, "core/a.h:.*Unknown"):
            changed("Offset from", "Unknown from")

    def test_each_exception_is_documented(self):
        manual = (PROJECT / "docs/development/upgrading.md").read_text()
        self.assertEqual([name for names in EXCEPTIONS.values() for name in names if f"`{name}`" not in manual], [])


if __name__ == "__main__":
    unittest.main()
