#!/usr/bin/env python3
"""Each rule of check_sources.py and fmt_headers.py finds a fault that is made for it, and accepts the same file without the fault."""
import pathlib
import sys
import tempfile

import check_sources
import fmt_headers

CASES = [
    ("includes", "core/base/a.cpp", '#include "core/codec/decoder.h"\n', '#include "core/base/bytes.h"\n'),
    ("includes", "core/codec/a.cpp", "#include <QObject>\n", "#include <vector>\n"),
    ("includes", "ui/models/base/a.cpp", "#include <QWidget>\n", "#include <QObject>\n"),
    ("includes", "core/base/a.h", '#include "bytes.h"\n', '#include "core/base/bytes.h"\n'),
    ("includes", "core/investigation/a.cpp", '#include "core/text/b.h"\n', '#include "core/groups/b.h"\n'),
    ("includes", "core/unheard/a.h", "\n", None),
    ("includes", "core/base/a.cpp", "#include <boost/asio.hpp>\n", "#include <atomic>\n"),
    ("includes", "core/base/a.cpp", "#include <sys/socket.h>\n", None),
    ("includes", "core/codec/a.cpp", "#include <unistd.h>\n", None),
    ("includes", "ui/models/base/a.cpp", "#include <qwidget.h>\n", None),
    ("includes", "ui/models/base/a.h", '#include "ui/parts/b.h"\n', '#include "core/base/bytes.h"\n'),
    ("includes", "ui/workspace/a.h", '#include "ui/pages/files/b.h"\n', '#include "ui/parts/b.h"\n'),
    ("includes", "ui/pages/groups/models/a.h", "#include <QWidget>\n", "#include <QObject>\n"),
    ("includes", "ui/pages/compose/tabs/a.h", '#include "ui/pages/compose/b.h"\n', '#include "ui/pages/compose/history/b.h"\n'),
    ("includes", "ui/pages/topics/a.h", '#include "ui/pages/groups/models/b.h"\n', '#include "ui/pages/topics/models/b.h"\n'),
    ("includes", "ui/parts/a.h", '#include "core/net/cluster/b.h"\n', '#include "core/workbench/b.h"\n'),
    ("includes", "app/cli/a.h", '#include "ui/models/base/b.h"\n', '#include "app/cli/support/b.h"\n'),
    ("folders", "headers", {f"ui/pages/files/a{n}.h": "" for n in range(26)},
     {f"ui/pages/files/a{n}.{suffix}": "" for n in range(25) for suffix in ("h", "cpp")}),
    ("hidden_names", "two sub-folders",
     {f"tests/unit/ui/pages/{part}/a.cpp": "namespace {\nint size() {}\n}  // namespace\n" for part in ("groups", "files")},
     {f"tests/unit/ui/{part}/a.cpp": "namespace {\nint size() {}\n}  // namespace\n" for part in ("pages/files", "models/base")}),
    ("links", "core/value/CMakeLists.txt", "brokerscope_library(FOLDER core/value LINKS core_codec)\n",
     "brokerscope_library(FOLDER core/value LINKS core_value)\n"),
    ("links", "core/value/CMakeLists.txt", "brokerscope_library(FOLDER core/value\n  LINKS core_value Qt6::Core)\n",
     "brokerscope_library(FOLDER core/value\n  LINKS core_value fmt::fmt)\n"),
    ("links", "core/value/CMakeLists.txt", "brokerscope_library(FOLDER core/value LINKS Boost::boost)\n", None),
    ("links", "core/value/CMakeLists.txt", "target_link_libraries(core_value PRIVATE core_codec)\n",
     "target_link_libraries(core_value PRIVATE core_value)\n"),
    ("links", "app/gui/CMakeLists.txt", "target_link_libraries(\n  brokerscope PRIVATE core_net)\n",
     "target_link_libraries(brokerscope PRIVATE ui_shell)\n"),
    ("sizes", "core/base/a.h", "\n" * 151, "\n" * 150),
    ("sizes", "core/base/a.cpp", "int f() {\n" + "    g();\n" * 61 + "}\n", "int f() {\n" + "    g();\n" * 60 + "}\n"),
    ("sizes", "core/base/a.cpp", "A::A()\n    : m_b(0) {\n" + "    g();\n" * 61 + "}\n",
     "struct A {\n" + "    int b;\n" * 61 + "};\n"),
    ("sizes", "core/base/a.cpp", "void f() {\n    auto g = [] {\n" + "        h();\n" * 61 + "    };\n}\n",
     "int a[] = {\n" + "    1,\n" * 61 + "};\n"),
    ("file_map", "docs/development/architecture.md", {"docs/development/architecture.md": "| `core/base` | x |\n", "core/base/a.h": "", "core/new/a.h": ""},
     {"docs/development/architecture.md": "| `core/base` | x |\n", "core/base/a.h": ""}),
    ("file_map", "docs/development/architecture.md", {"docs/development/architecture.md": "| `core/base` | x |\n| `core/gone` | x |\n", "core/base/a.h": ""}, None),
    ("format", "core/base/a.cpp", "int  f(){}\n", "int f() {}\n"),
    ("habits", "ui/pages/a.cpp", "connect(a, &A::b, [] {});\n", "connect(a, &A::b, this, [] {});\n"),
    ("habits", "ui/pages/a.cpp", "QObject::connect(a, &A::b, [] {});\n", "QObject::connect(a, &A::b, this, [] {});\n"),
    ("habits", "ui/pages/a.cpp", "QTimer::singleShot(0, [] {});\n", "QTimer::singleShot(0, this, [] {});\n"),
    ("habits", "ui/pages/a.cpp", "QCoreApplication::processEvents();\n", "x();\n"),
    ("analysis", "ui/pages/a.h", "TimelineSet m_timelines;\n", "auto max = TimelineSet::kMost;  // of a TimelineSet\n"),
    ("analysis", "app/cli/a.cpp", "std::make_shared<KeptGroups>(registry);\n", "std::shared_ptr<const KeptGroups> files;\n"),
    ("habits", "core/base/byte_utils.h", "\n", None),
    ("hidden_names", "two files",
     {"core/base/a.cpp": "namespace {\nint size() {}\n}  // namespace\n",
      "core/base/b.cpp": "namespace {\nconstexpr int size = 4;\n}  // namespace\n"},
     {"core/base/a.cpp": "namespace {\nint size() {}\n}  // namespace\n",
      "core/schema/b.cpp": "namespace {\nint size() {}\n}  // namespace\n"}),
    ("hidden_names", "two files",
     {"core/base/a.cpp": "namespace {\nenum A : int { First, Key };\n}  // namespace\n",
      "core/base/b.cpp": "namespace {\nenum B : int { Key };\n}  // namespace\n"},
     {"core/base/a.cpp": "namespace {\nenum class A { First, Key };\n}  // namespace\n",
      "core/base/b.cpp": "namespace {\nenum B : int { Key };\n}  // namespace\n"}),
    ("hidden_names", "two files",
     {"core/base/a.cpp": "namespace {\nusing Kind = A;\n}  // namespace\n",
      "core/base/b.cpp": "namespace {\nusing Kind = B;\n}  // namespace\n"},
     {"core/base/a.cpp": "namespace {\nusing Kind = A;\n}  // namespace\n",
      "core/base/b.cpp": "namespace {\nusing Kind = A;\n}  // namespace\n"}),
    ("split_classes", "a second file", {"ui/shell/a.cpp": "A::A() {}\n", "ui/shell/a_input.cpp": "const B& A::b() const {}\n"},
     {"ui/shell/a.cpp": "A::A() {}\n", "ui/shell/b.cpp": "const A::Kind kKind = A::kind();\nA::Kind B::b() {\n    A::a();\n}\n"}),
    ("split_classes", "a nested class", {"ui/shell/a.cpp": "A::~A() {}\n", "ui/shell/a_state.cpp": "void A::State::b() {}\n"},
     {"ui/shell/a.cpp": "A::~A() {}\n", "ui/shell/a_windows.cpp": "void A::State::b() {}\n"}),
    ("own_reads", "a request", {"ui/pages/topics/a.cpp": "SendRequest request;\n"},
     {"core/workbench/client/a.cpp": "SendRequest request;\n"}),
    ("own_reads", "app/cli/a.cpp", "future.waitForFinished();\n", "QProcess process;\nprocess.waitForFinished();\n"),
    ("fmt_headers", "core/base/a.cpp", "#include <fmt/format.h>\nauto s = fmt::join(a, b);\n",
     "#include <fmt/ranges.h>\nauto s = fmt::join(a, b);\n"),
    ("fmt_headers", "tests/gui/a.h", "auto s = fmt::streamed(a);\n", "auto s = fmt::format(a);\n"),
    ("schemas_text", "schemas/4.4.0/clients/A.json", '{"about": "x"}', '{"name": "x"}'),
]


def breaks_of(rule, name, text):
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for path, content in (text if isinstance(text, dict) else {name: text}).items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(content)
        return list(getattr(fmt_headers if rule == "fmt_headers" else check_sources, rule)(root))


def main():
    wrong = []
    for rule, name, faulty, good in CASES:
        if not breaks_of(rule, name, faulty):
            wrong.append(f"{rule} accepts {name} with {faulty!r}")
        if good is not None and breaks_of(rule, name, good):
            wrong.append(f"{rule} objects to {name} with {good!r}: {breaks_of(rule, name, good)}")
    print("\n".join(wrong) if wrong else f"{len(CASES)} faults found")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
