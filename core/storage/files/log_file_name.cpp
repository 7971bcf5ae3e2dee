#include "core/storage/files/log_file_name.h"

#include "core/base/files/file_signature.h"
#include "core/base/strings/parse_integer.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

struct KindRow {
    LogFileKind kind;
    std::string_view name;
    std::string_view phrase;
};

constexpr std::array kKinds{
    KindRow{LogFileKind::Unknown, "unknown", "an unknown file type"},
    KindRow{LogFileKind::Log, "log", "a log segment"},
    KindRow{LogFileKind::OffsetIndex, "index", "an offset index"},
    KindRow{LogFileKind::TimeIndex, "timeindex", "a time index"},
    KindRow{LogFileKind::TransactionIndex, "txnindex", "a transaction index"},
    KindRow{LogFileKind::ProducerSnapshot, "snapshot", "a producer snapshot"},
    KindRow{LogFileKind::MetadataSnapshot, "checkpoint", "a metadata snapshot"},
    KindRow{LogFileKind::LeaderEpochCheckpoint, "leader-epoch-checkpoint", "a leader epoch checkpoint"},
    KindRow{LogFileKind::OffsetCheckpoint, "offset-checkpoint", "an offset checkpoint"},
    KindRow{LogFileKind::PartitionMetadata, "partition.metadata", "partition metadata"},
    KindRow{LogFileKind::MetaProperties, "meta.properties", "log directory properties"},
    KindRow{LogFileKind::QuorumState, "quorum-state", "a quorum state file"},
    KindRow{LogFileKind::CleanShutdown, "clean-shutdown", "a clean shutdown marker"},
    KindRow{LogFileKind::Lock, "lock", "a log directory lock"},
};

const KindRow& row(LogFileKind kind) {
    return kKinds[static_cast<std::size_t>(kind)];
}

struct NameRow {
    std::string_view name;
    LogFileKind kind;
};

constexpr std::array kWholeNames{
    NameRow{"leader-epoch-checkpoint", LogFileKind::LeaderEpochCheckpoint},
    NameRow{"recovery-point-offset-checkpoint", LogFileKind::OffsetCheckpoint},
    NameRow{"log-start-offset-checkpoint", LogFileKind::OffsetCheckpoint},
    NameRow{"replication-offset-checkpoint", LogFileKind::OffsetCheckpoint},
    NameRow{"cleaner-offset-checkpoint", LogFileKind::OffsetCheckpoint},
    NameRow{"partition.metadata", LogFileKind::PartitionMetadata},
    NameRow{"meta.properties", LogFileKind::MetaProperties},
    NameRow{"quorum-state", LogFileKind::QuorumState},
    NameRow{".kafka_cleanshutdown", LogFileKind::CleanShutdown},
    NameRow{".lock", LogFileKind::Lock},
};
constexpr std::array kEndings{
    NameRow{".log", LogFileKind::Log},
    NameRow{".index", LogFileKind::OffsetIndex},
    NameRow{".timeindex", LogFileKind::TimeIndex},
    NameRow{".txnindex", LogFileKind::TransactionIndex},
    NameRow{".snapshot", LogFileKind::ProducerSnapshot},
    NameRow{".checkpoint", LogFileKind::MetadataSnapshot},
    NameRow{".leader_epoch_checkpoint", LogFileKind::LeaderEpochCheckpoint},
};
constexpr std::array<std::string_view, 5> kSuffixes{"deleted", "cleaned", "swap", "tmp", "part"};
constexpr std::array<std::string_view, 3> kFolderSuffixes{"delete", "future", "stray"};

// Tiered storage appends "-" and a segment or topic id: 22 base64 characters, of which the last holds two bits.
std::string_view withoutTieredId(std::string_view name) {
    constexpr std::size_t kSuffixLength = 23;
    const bool hasId = name.size() > kSuffixLength && name[name.size() - kSuffixLength] == '-' &&
                       std::string_view("AQgw").find(name.back()) != std::string_view::npos;
    return name.substr(0, name.size() - (hasId ? kSuffixLength : 0));
}

}  // namespace

std::string_view logFileKindName(LogFileKind kind) {
    return row(kind).name;
}

std::string_view logFileKindPhrase(LogFileKind kind) {
    return row(kind).phrase;
}

LogFileName readLogFileName(std::string_view name) {
    LogFileName found;
    name = withoutCompressionSuffix(name);
    const std::size_t dot = name.rfind('.');
    if (dot != std::string_view::npos && dot > 0) {
        const auto suffix = std::find(kSuffixes.begin(), kSuffixes.end(), name.substr(dot + 1));
        if (suffix != kSuffixes.end()) {
            found.suffix = *suffix;
            name = name.substr(0, dot);
        }
    }
    for (const NameRow& whole : kWholeNames) {
        if (whole.name == name) {
            found.kind = whole.kind;
            return found;
        }
    }
    for (const NameRow& ending : kEndings) {
        if (!name.ends_with(ending.name)) {
            continue;
        }
        found.kind = ending.kind;
        std::string_view stem = withoutTieredId(name.substr(0, name.size() - ending.name.size()));
        if (const std::size_t dash = stem.find('-');
            found.kind == LogFileKind::MetadataSnapshot && dash != std::string_view::npos) {
            found.epoch = parseDigits<std::int32_t>(stem.substr(dash + 1));
            stem = stem.substr(0, dash);
        }
        found.offset = parseDigits<std::int64_t>(stem);
    }
    return found;
}

std::optional<PartitionName> readPartitionName(std::string_view name) {
    PartitionName found;
    name = withoutTieredId(name);
    for (const std::string_view suffix : kFolderSuffixes) {
        const std::size_t dash = name.rfind('-');
        const std::size_t dot = name.rfind('.');
        if (dash != std::string_view::npos && dot != std::string_view::npos && name.substr(dash + 1) == suffix &&
            dot < dash) {
            found.suffix = suffix;
            name = name.substr(0, dot);
        }
    }
    const std::size_t dash = name.rfind('-');
    if (dash == std::string_view::npos || dash == 0) {
        return std::nullopt;
    }
    const auto partition = parseDigits<std::int32_t>(name.substr(dash + 1));
    const bool isTopic = std::all_of(name.begin(), name.begin() + static_cast<std::ptrdiff_t>(dash), [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '.' || c == '_' ||
               c == '-';
    });
    if (!partition || !isTopic) {
        return std::nullopt;
    }
    found.topic = name.substr(0, dash);
    found.partition = *partition;
    return found;
}

}  // namespace brokerscope
