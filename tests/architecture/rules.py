"""The include table: what each folder may include besides itself and the standard library."""

OFFLINE = [
    "core/base", "core/input", "core/notation", "core/identify", "core/schema", "core/value", "core/codec", "core/records", "core/log_files", "core/security",
    "core/internal_topics", "core/document", "core/query", "core/topology", "core/exchange", "core/groups", "core/findings", "core/capture", "core/collections", "core/text", "core/text_logs", "core/conversations", "core/payloads",
    "core/lag", "core/log_line_formats", "core/topic_files", "core/investigation",
]
CORE = OFFLINE + ["core/net", "core/cluster", "core/workbench"]
UI_LEAVES = ["ui/style", "ui/widgets", "ui/models", "ui/selection", "ui/hexview", "ui/charts", "ui/forms", "ui/inspector"]
BELOW_PARTS = OFFLINE + ["core/workbench", "core/proxy"] + UI_LEAVES
WIDGETS = ["QtCore", "QtGui", "QtWidgets", "QtSvg"]
EXCHANGE = ["core/base", "core/schema", "core/value", "core/codec", "core/records", "core/internal_topics",
            "core/payloads", "core/document", "core/query", "core/topology"]

# folder -> (folders, libraries)
MAY_INCLUDE = {
    "core/base": ([], []),
    "core/input": (["core/base"], ["archive", "zlib"]),
    "core/notation": (["core/base"], []),
    "core/security": (["core/base"], ["nlohmann", "openssl"]),
    "core/schema": (["core/base", "core/input"], ["nlohmann"]),
    "core/value": (["core/base", "core/schema"], ["nlohmann"]),
    "core/codec": (["core/base", "core/schema", "core/value"], []),
    "core/records": (["core/base", "core/schema", "core/value", "core/codec"], ["zstd", "lz4", "snappy", "zlib", "isal"]),
    "core/internal_topics": (["core/base", "core/schema", "core/value", "core/codec", "core/records"], []),
    "core/payloads": (["core/base", "core/input", "core/schema", "core/value", "core/codec", "core/records"], ["nlohmann", "protobuf", "zlib"]),
    "core/document": (["core/base", "core/payloads", "core/schema", "core/value", "core/codec", "core/records", "core/internal_topics"], []),
    "core/log_files": (["core/base", "core/input", "core/schema", "core/value", "core/codec", "core/records"], []),
    "core/topology": (["core/base", "core/schema", "core/value"], []),
    "core/query": (["core/base", "core/schema", "core/value"], []),
    "core/exchange": (EXCHANGE, ["nlohmann"]),
    "core/groups": (EXCHANGE + ["core/exchange"], []),
    "core/findings": (EXCHANGE + ["core/identify", "core/exchange", "core/groups", "core/lag"], ["nlohmann"]),
    "core/capture": (EXCHANGE + ["core/exchange", "core/input", "core/notation", "core/security", "core/log_line_formats"], []),
    "core/log_line_formats": (EXCHANGE + ["core/exchange", "core/notation", "core/security"], ["nlohmann"]),
    "core/identify": (EXCHANGE + ["core/notation", "core/exchange", "core/capture"], []),
    "core/collections": (["core/base", "core/notation", "core/schema", "core/value", "core/codec", "core/records", "core/document", "core/query"], ["nlohmann"]),
    "core/conversations": (EXCHANGE + ["core/exchange", "core/collections", "core/groups"], ["nlohmann"]),
    "core/text": ([folder for folder in OFFLINE if folder not in ("core/topic_files", "core/investigation")], ["nlohmann"]),
    "core/text_logs": (EXCHANGE + ["core/findings", "core/groups", "core/lag", "core/log_line_formats"], ["nlohmann"]),
    "core/lag": (EXCHANGE + ["core/exchange", "core/groups"], ["nlohmann"]),
    "core/topic_files": (EXCHANGE + ["core/exchange", "core/input", "core/log_files", "core/capture"], []),
    "core/investigation": (OFFLINE, []),
    "core/net": (OFFLINE, ["QtCore", "QtNetwork"]),
    "core/cluster": (OFFLINE + ["core/net"], ["QtCore", "QtNetwork"]),
    "core/workbench": (CORE, ["QtCore", "QtNetwork", "keychain", "yaml"]),
    "core/proxy": (CORE, ["QtCore", "QtNetwork"]),
    "ui/style": ([], WIDGETS),
    "ui/widgets": (["ui/style"], WIDGETS),
    "ui/models": (OFFLINE + ["ui/selection"], ["QtCore"]),
    "ui/selection": (OFFLINE, ["QtCore"]),
    "ui/hexview": (["core/base", "ui/style", "ui/widgets"], WIDGETS),
    "ui/charts": (["ui/style"], WIDGETS + ["qcustomplot"]),
    "ui/forms": (OFFLINE + ["ui/models", "ui/hexview", "ui/widgets", "ui/style"], WIDGETS),
    "ui/inspector": (OFFLINE + ["ui/models", "ui/selection", "ui/hexview", "ui/widgets", "ui/style"], WIDGETS),
    "ui/parts": (BELOW_PARTS, WIDGETS),
    "ui/workspace": (BELOW_PARTS + ["ui/parts"], WIDGETS),
    "ui/pages": (BELOW_PARTS + ["ui/parts", "ui/workspace"], WIDGETS),
    "ui/shell": (BELOW_PARTS + ["ui/parts", "ui/workspace", "ui/pages"], WIDGETS),
    "ui/pictures": (BELOW_PARTS + ["ui/parts", "ui/workspace", "ui/pages", "ui/shell"], WIDGETS),
    "app/cli": (OFFLINE + ["core/workbench", "core/proxy"], ["CLI", "nlohmann", "QtCore", "archive"]),
    "app/gui": (["core/workbench", "ui/workspace", "ui/shell", "ui/pictures"], WIDGETS),
}
# The parts of the core, lowest first, as docs/development/architecture.md draws them. No folder includes one of a later part.
PARTS = {
    "base": ["base", "input", "notation"],
    "protocol": ["schema", "value", "codec", "records", "payloads", "document", "query", "topology", "internal_topics", "log_files"],
    "traffic": ["security", "exchange", "capture", "identify", "log_line_formats"],
    "analysis": ["groups", "lag", "findings", "text_logs", "topic_files", "investigation"],
    "requests": ["collections", "conversations"],
    "text": ["text"],
    "live": ["net", "cluster", "workbench", "proxy"],
}
# folder -> its sub-folders, lowest first: each may include those before it. "." stands for the files directly in the folder.
SUBFOLDERS = {
    "core/workbench": ["config", ".", "client", "connecting", "tasks", "files", "topics", "state", "groups", "comparison", "preview", "collections", "recordings"],
    "ui/models": ["base", "message", "draft"],
    "ui/pages": ["cluster", "compose/collections", "compose/history", "compose/tabs", "compose", "files", "groups/models", "groups/timeline",
                 "groups/overview", "groups", "proxy", "reference", "topics/models", "topics/state", "topics/overview", "topics", "traffic"],
    "app/cli": ["support", "output", "live", "messages", "requests", "files", "captures", "topics", "proxy", "groups", "offsets", "."],
}
# Each folder directly below this one is a page, and includes no other page.
PAGES = "ui/pages"
# The item models of a page are on Qt Core alone, like ui/models.
PAGE_MODEL_FOLDERS = ["ui/pages/groups/models", "ui/pages/topics/models"]
# The beginnings of the paths that may name SendRequest. All other code reads through ClusterClient.
MAY_SEND = [
    # The mechanism, and the client on top of it.
    "core/workbench/workbench", "core/workbench/send_", "core/workbench/detail/request_body.", "core/workbench/client/",
    # The user's own requests, and their review.
    "core/workbench/preview/detail/write_gate.", "core/workbench/preview/detail/destinations.",
    "core/workbench/request_series.", "core/workbench/check_job.", "core/workbench/collections/", "core/workbench/recordings/recording_replay.",
    "ui/pages/compose/all_versions_window.", "ui/pages/compose/repeat_window.", "ui/pages/compose/series_window.",
    "ui/pages/compose/conversations.", "ui/pages/compose/send_confirmation.", "ui/pages/compose/tabs/request_sender.",
    "ui/pages/compose/compose_page.h", "app/cli/requests/send_command.",
    # Writes.
    "core/workbench/topics/detail/producer_requests.", "core/workbench/groups/detail/reset_writes.",
    # Released types that hold a request: the client sends a StateQuestion, and the metadata log is fetched by a planner of its own.
    "core/workbench/comparison/state_questions.h", "core/workbench/topics/metadata_log_reading.", "core/workbench/topics/metadata_topic_source.",
]
# Only core/investigation drives the analysis: the front ends print or paint its snapshots.
ANALYSIS = ["TimelineSet", "GroupTimeline", "GroupSources", "GroupRows", "GroupWatch", "FindingAnalysis", "FindingTallies",
            "MembershipDetectors", "TextLogs", "KeptGroups", "LagPoller", "LagAnalysis",
            "groupFindings", "applyTimelineRules", "relateEpisodes"]
# Classes (a header and its source count once) in one folder of those above, or of app/.
MAX_CLASSES = 30
# The folder of a page has its widgets, models and controller.
MAX_PAGE_CLASSES = 45
# Every folder may use these.
EVERYWHERE = ["fmt", "tl"]

# First part of an <include> -> library name as above, beside the class headers of Qt (qt_headers.py).
LIBRARY_OF = {
    "nlohmann": "nlohmann", "archive.h": "archive", "archive_entry.h": "archive", "fmt": "fmt", "tl": "tl", "CLI": "CLI", "openssl": "openssl", "qt6keychain": "keychain", "yaml.h": "yaml",
    "QtCore": "QtCore", "QtGui": "QtGui", "QtWidgets": "QtWidgets", "QtNetwork": "QtNetwork",
    "zstd.h": "zstd", "lz4frame.h": "lz4", "snappy.h": "snappy", "snappy-sinksource.h": "snappy", "zlib.h": "zlib", "isa-l": "isal", "google": "protobuf",
    "qcustomplot.h": "qcustomplot", "QtSvg": "QtSvg", "QtSvgWidgets": "QtSvg", "QtConcurrent": "QtConcurrent", "QtTest": "QtTest", "QtMath": "QtCore",
}

# CMake target -> libraries as above.
LIBRARY_OF_TARGET = {
    "fmt::fmt": ["fmt"], "tl::expected": ["tl"], "nlohmann_json::nlohmann_json": ["nlohmann"], "brokerscope::archive": ["archive"],
    "brokerscope::zstd": ["zstd"], "brokerscope::snappy": ["snappy"], "ZLIB::ZLIB": ["zlib"], "brokerscope::lz4": ["lz4"],
    "brokerscope::isal": ["isal"], "brokerscope::protobuf": ["protobuf"], "CLI11::CLI11": ["CLI"], "Qt6::Core": ["QtCore"], "Qt6::Network": ["QtNetwork"],
    "Qt6::Gui": ["QtGui"], "Qt6::Widgets": ["QtWidgets"], "Qt6::Svg": ["QtSvg"],
    "QCustomPlotQt6::QCustomPlotQt6": ["qcustomplot"], "OpenSSL::SSL": ["openssl"], "OpenSSL::Crypto": ["openssl"], "qt6keychain": ["keychain"],
    "brokerscope::yaml": ["yaml"],
}
# Targets of the build that are no libraries of others.
OWN_TARGETS = {"Threads::Threads", "${CMAKE_DL_LIBS}", "crypt32", "ws2_32", "brokerscope_embedded", "brokerscope_unoptimized", "brokerscope_config", "brokerscope_qt_config",
               "brokerscope_allow_shadowing"}

# The standard library, and what the systems offer for files and terminals. What is in no table is refused.
STANDARD = set("""
algorithm array atomic barrier bit bitset cassert cctype cerrno cfloat charconv chrono climits clocale cmath compare complex concepts
condition_variable csignal cstdarg cstddef cstdint cstdio cstdlib cstring ctime deque exception filesystem forward_list fstream
functional future initializer_list iomanip ios iosfwd iostream istream iterator latch limits list locale map memory
memory_resource mutex new numbers numeric optional ostream queue random ranges ratio regex semaphore set shared_mutex
source_location span sstream stack stdexcept streambuf string string_view system_error thread tuple type_traits typeindex
typeinfo unordered_map unordered_set utility valarray variant vector version""".split())
SYSTEM = {"dlfcn.h", "fcntl.h", "io.h", "share.h", "sys/file.h", "sys/resource.h", "sys/stat.h", "sys/ioctl.h", "sys/select.h", "termios.h", "unistd.h", "windows.h", "wincred.h", "wincrypt.h",
          "arm_acle.h", "intrin.h", "malloc.h", "poll.h", "nmmintrin.h", "sys/auxv.h"}
SYSTEM_FOLDERS = {"app/cli", "app/gui", "core/base", "core/exchange", "core/input", "core/net", "core/records", "core/security", "core/workbench"}
