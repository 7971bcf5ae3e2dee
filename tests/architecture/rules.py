"""What each folder may include."""

# Every folder with sources. A file includes only its own folder and those before it. The first two names of a path are its library.
FOLDERS = """
core/base core/base/strings core/base/files core/base/notation
core/schema/definitions core/schema/overlays core/schema
core/value/draft core/value core/value/filter core/value/json_edits
core/codec
core/records/compression core/records core/records/writing
core/payloads/formats core/payloads
core/storage/files core/storage/layouts core/storage/state core/storage/consumer_offsets core/storage/coordinators
    core/storage/cluster_metadata core/storage/history
core/security core/security/tls core/security/refusals
core/exchange/brokers core/exchange/document core/exchange core/exchange/connection core/exchange/summary core/exchange/recording
    core/exchange/comparison
core/capture/packets core/capture/streams core/capture/log_lines core/capture/identify core/capture
core/groups/events core/groups/sources core/groups/timeline core/groups/folding core/groups core/groups/offsets core/groups/lag
    core/groups/causes core/groups/assignors
core/investigation/findings core/investigation/delivery core/investigation/detectors core/investigation/events
    core/investigation/text_logs core/investigation/topic_files core/investigation
core/requests/assertions core/requests/files core/requests/collections core/requests/tabs core/requests/conversations
core/text/formats core/text core/text/reference core/text/records core/text/exchanges core/text/groups
core/net/login core/net core/net/cluster core/net/fetch core/net/polling
core/workbench/config core/workbench core/workbench/client core/workbench/connecting core/workbench/files core/workbench/topics
    core/workbench/sources core/workbench/produce core/workbench/state core/workbench/groups core/workbench/comparison core/workbench/preview
    core/workbench/collections core/workbench/recordings
core/proxy
ui/style
ui/widgets/behaviour ui/widgets ui/widgets/tables
ui/selection
ui/models/base ui/models/message ui/models/draft
ui/hexview
ui/charts
ui/forms
ui/inspector/search ui/inspector/text ui/inspector
ui/parts/exchanges ui/parts
ui/workspace
ui/pages/cluster ui/pages/compose/clusters
    ui/pages/compose/collections ui/pages/compose/history ui/pages/compose/tabs ui/pages/compose/request
    ui/pages/compose/response ui/pages/compose/conversation ui/pages/compose ui/pages/files ui/pages/groups/models
    ui/pages/groups/drawing ui/pages/groups/timeline
    ui/pages/groups/overview ui/pages/groups/details ui/pages/groups/stars ui/pages/groups
    ui/pages/reference ui/pages/topics/models
    ui/pages/topics/ruler ui/pages/topics/state ui/pages/topics/overview ui/pages/topics
    ui/pages/traffic/models ui/pages/traffic/proxy ui/pages/traffic/comparison ui/pages/traffic
ui/shell
ui/pictures
app/gui
app/cli/streams app/cli/support app/cli/output app/cli/live app/cli/messages app/cli/requests app/cli/files app/cli/captures app/cli/topics
    app/cli/proxy app/cli/groups app/cli/offsets app/cli
""".split()
# These include nothing of the project, so the folders before theirs may use them too.
SELF_CONTAINED_HEADERS = ["core/base/strings/parse_integer.h"]
MAX_HEADERS = 25  # in one folder
# The front ends reach brokers through core/workbench and core/proxy, and neither includes the other.
ONLY_INCLUDED_BY = {"core/net": "core", "ui": ("ui", "app/gui"), "app/gui": "app/gui"}
# Each folder directly below this one is a page, and includes no other page.
PAGES = "ui/pages"

WIDGETS = ["QtCore", "QtGui", "QtWidgets", "QtSvg"]
# Libraries of others, by the longest of these paths that a folder begins with.
LIBRARIES = {
    "core": ["nlohmann"],
    "core/base": [],
    "core/base/strings": ["openssl", "utfcpp", "utf8proc"],
    "core/base/files": ["archive", "zlib"],
    "core/records": ["zstd", "lz4", "snappy", "zlib", "xxhash"],
    "core/payloads": ["nlohmann", "protobuf", "zlib"],
    "core/security": ["nlohmann", "openssl"],
    "core/net": ["nlohmann", "QtCore", "QtNetwork"],
    "core/workbench": ["nlohmann", "QtCore", "QtNetwork", "keychain", "yaml"],
    "core/proxy": ["nlohmann", "QtCore", "QtNetwork"],
    "ui": WIDGETS,
    "ui/charts": [*WIDGETS, "qcustomplot"],
    "ui/pages/groups/stars": [*WIDGETS, "QtDBus"],
    # Item models need no widgets.
    "ui/selection": ["QtCore"],
    "ui/models": ["QtCore"],
    "ui/pages/groups/models": ["QtCore"],
    "ui/pages/topics/models": ["QtCore"],
    "app/gui": WIDGETS,
    "app/cli": ["CLI", "nlohmann", "QtCore", "utf8proc"],
}
# The beginnings of the paths that may name SendRequest. All other code reads through ClusterClient.
MAY_SEND = [
    # The mechanism, and the client on top of it.
    "core/workbench/workbench", "core/workbench/send_", "core/workbench/request_body.", "core/workbench/client/",
    # The user's own requests, and their review.
    "core/workbench/preview/write_gate.", "core/workbench/preview/destinations.",
    "core/workbench/collections/request_series.", "core/workbench/check_job.", "core/workbench/collections/", "core/workbench/recordings/recording_replay.",
    "ui/pages/compose/all_versions_window.", "ui/pages/compose/repeat_window.", "ui/pages/compose/series_window.",
    "ui/pages/compose/conversation/conversations.", "ui/pages/compose/request/send_confirmation.", "ui/pages/compose/tabs/request_sender.",
    "ui/pages/compose/clusters/cluster_pair.", "ui/pages/compose/collections/second_run.",
    "ui/pages/compose/compose_page.h", "app/cli/requests/send_command.",
    # Writes.
    "core/workbench/produce/producer_requests.", "core/workbench/groups/reset_writes.",
]
# Only core/investigation drives the analysis: the front ends print or paint its snapshots.
ANALYSIS = ["TimelineSet", "GroupTimeline", "GroupSources", "GroupRows", "GroupWatch", "FindingAnalysis", "FindingTallies",
            "EventAnalysis", "PartLinks", "TextLogs", "KeptGroups", "LagPoller", "LagAnalysis",
            "groupFindings", "applyTimelineRules", "relateEpisodes"]
# Every folder may use these.
EVERYWHERE = ["fmt"]

# First part of an <include> -> library name as above, beside the class headers of Qt (qt_headers.py).
LIBRARY_OF = {
    "nlohmann": "nlohmann", "archive.h": "archive", "archive_entry.h": "archive", "fmt": "fmt", "CLI": "CLI", "openssl": "openssl", "qt6keychain": "keychain", "yaml.h": "yaml",
    "QtCore": "QtCore", "QtGui": "QtGui", "QtWidgets": "QtWidgets", "QtNetwork": "QtNetwork",
    "zstd.h": "zstd", "lz4frame.h": "lz4", "snappy.h": "snappy", "snappy-sinksource.h": "snappy", "zlib.h": "zlib", "xxhash.h": "xxhash",
    "utf8proc.h": "utf8proc", "utf8.h": "utfcpp", "google": "protobuf",
    "qcustomplot.h": "qcustomplot", "QtSvg": "QtSvg", "QtSvgWidgets": "QtSvg", "QtConcurrent": "QtConcurrent", "QtTest": "QtTest", "QtMath": "QtCore",
}

# CMake target -> libraries as above.
LIBRARY_OF_TARGET = {
    "fmt::fmt": ["fmt"], "nlohmann_json::nlohmann_json": ["nlohmann"], "brokerscope::archive": ["archive"],
    "brokerscope::zstd": ["zstd"], "brokerscope::snappy": ["snappy"], "ZLIB::ZLIB": ["zlib"], "brokerscope::lz4": ["lz4"],
    "brokerscope::protobuf": ["protobuf"], "CLI11::CLI11": ["CLI"], "Qt6::Core": ["QtCore"], "Qt6::Network": ["QtNetwork"],
    "Qt6::Gui": ["QtGui"], "Qt6::Widgets": ["QtWidgets"], "Qt6::Svg": ["QtSvg"], "Qt6::DBus": ["QtDBus"],
    "QCustomPlotQt6::QCustomPlotQt6": ["qcustomplot"], "OpenSSL::SSL": ["openssl"], "OpenSSL::Crypto": ["openssl"], "qt6keychain": ["keychain"],
    "brokerscope::yaml": ["yaml"], "brokerscope::xxhash": ["xxhash"], "brokerscope::utf8proc": ["utf8proc"], "brokerscope::utf8cpp": ["utfcpp"],
}
# Targets of the build that are no libraries of others.
OWN_TARGETS = {"Threads::Threads", "${CMAKE_DL_LIBS}", "crypt32", "ws2_32", "brokerscope_embedded", "brokerscope_unoptimized", "brokerscope_config", "brokerscope_qt_config",
               "brokerscope_allow_shadowing"}

# The standard library, and what the systems offer for files and terminals. What is in no table is refused.
STANDARD = set("""
algorithm array atomic barrier bit bitset cassert cctype cerrno cfloat charconv chrono climits clocale cmath compare complex concepts
condition_variable csignal cstdarg cstddef cstdint cstdio cstdlib cstring ctime deque exception expected filesystem forward_list fstream
functional future initializer_list iomanip ios iosfwd iostream istream iterator latch limits list locale map memory
memory_resource mutex new numbers numeric optional ostream queue random ranges ratio regex semaphore set shared_mutex
source_location span sstream stack stdexcept streambuf string string_view system_error thread tuple type_traits typeindex
typeinfo unordered_map unordered_set utility valarray variant vector version""".split())
SYSTEM = {"dlfcn.h", "fcntl.h", "io.h", "share.h", "sys/file.h", "sys/resource.h", "sys/stat.h", "sys/ioctl.h", "sys/select.h", "termios.h", "unistd.h", "windows.h", "wincred.h", "wincrypt.h",
          "arm_acle.h", "arpa/inet.h", "ws2tcpip.h", "intrin.h", "malloc.h", "poll.h", "nmmintrin.h", "sys/auxv.h"}
SYSTEM_FOLDERS = {"app/cli", "app/gui", "core/base", "core/capture", "core/exchange", "core/net", "core/records", "core/security", "core/workbench",
                  "ui/widgets/behaviour"}
