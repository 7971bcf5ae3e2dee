#include "app/cli/files/dump_command.h"

#include "app/cli/files/file_dump.h"
#include "app/cli/files/segment_listing.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/support/search_report.h"
#include "app/cli/support/wildcards.h"
#include "core/base/files/input_path.h"
#include "core/storage/layouts/topic_record_reader.h"

#include <CLI/CLI.hpp>
#include <set>

namespace brokerscope {
namespace {

constexpr const char* kDumpFooter =
    R"(Reads the files of a broker or controller, detected by name and content; - reads batches from standard input:
  .log, .checkpoint       batches and records; control records are named
  .index, .timeindex      entries, checked against the matching log
  .txnindex               aborted transactions, checked against the matching log
  .snapshot               producers, with version and checksum
  leader-epoch-checkpoint, *-offset-checkpoint, partition.metadata, meta.properties, quorum-state,
  .kafka_cleanshutdown    their lines or properties
For a folder, lists partitions and files with their sizes and batch, record and entry counts; --batches-only adds the
batches of its logs. Checksums are verified (except in a folder listing), damage is reported with its position and
skipped, and a truncated last batch is marked. A file may grow while it is read, and may be larger than
memory. --from and --to select batches, records and index entries by offset.
A file may be compressed, and a zip or tar archive is a folder: logs.tar.gz/orders-0 is a path.
Records of internal topics are decoded; the topic comes from the folder name, a .checkpoint file's name, or --decode.
See bscope help records for "decoded". Payloads are decoded as in fetch; schemas also come from a _schemas-0 folder
beside the partition.

Formats: text; json, one object per batch, or one per entry with "file", "kind", "entry" (its number) and
  index      "offset", "relativeOffset", "position"
  timeindex  "timestamp", "offset", "relativeOffset"
  txnindex   "version", "producerId", "firstOffset", "lastOffset", "lastStableOffset"
  snapshot   "producerId", "epoch", "lastSequence", "lastOffset", "offsetDelta", "timestamp", "coordinatorEpoch",
             "currentTxnFirstOffset"
  leader-epoch-checkpoint  "epoch", "startOffset"
  offset-checkpoint        "topic", "partition", "offset"
  others                   the keys in the file
and "diagnostics". An object without "entry" describes the file: "version", "crc", "count" and "diagnostics". A folder
listing has one object per file: "file", "topic", "partition", "kind", "size", "batches", "records", "baseOffset",
"lastOffset", "maxTimestamp", "entries", "diagnostics".
The exit status is 1 if bytes are malformed, a checksum is wrong or an index entry points to the wrong position.

Examples:
  bscope dump /var/lib/kafka/orders-0/00000000000000000000.log
  bscope dump orders-0/*.log --from 5000 --max 10 --format json
  bscope dump orders-0/*.index orders-0/*.snapshot
  bscope dump __consumer_offsets-7/*.log
  bscope dump logs.tar.gz
  bscope dump /var/lib/kafka)";

struct DumpOptions {
    std::vector<std::string> files;
    SegmentOptions segment;
    std::string filter;
};

class DumpRun {
public:
    DumpRun(const CommandContext& context, const SegmentOptions& options)
        : m_context(context)
        , m_dump(context, options)
        , m_listing(context, options.isJson,
                    options.batchesOnly ? [this](const std::string& path) { take(m_dump.dump(path)); }
                                        : SegmentListing::PrintLog()) {
        m_dump.setUnpackedHandler(
            [this](const std::string& path) { return dump(path) ? FileOutcome::Read : FileOutcome::Enough; });
    }

    // False once enough is printed.
    bool dump(const std::string& path) {
        const InputInfo info = inspectInput(path, m_context.limits).value_or(InputInfo());
        if (!info.isFolder) {
            return take(m_dump.dump(path));
        }
        if (const auto listed = m_listing.list(path); !listed) {
            m_context.fail(listed.error());
            m_isUnreadable = true;
        }
        if (info.damage) {
            m_context.fail(*info.damage);
            m_isDamaged = true;
        }
        return true;
    }
    int status() const {
        const bool hasError = m_isDamaged || m_dump.hasError() || m_listing.hasError();
        return m_isUnreadable ? kUsageError : hasError ? kDataError : kDone;
    }

private:
    bool take(FileOutcome outcome) {
        m_isUnreadable = m_isUnreadable || outcome == FileOutcome::Unreadable;
        return outcome != FileOutcome::Enough;
    }

    const CommandContext& m_context;
    FileDump m_dump;
    SegmentListing m_listing;
    bool m_isUnreadable = false;
    bool m_isDamaged = false;
};

// Null: there is no filter, or the files are not all of one internal topic.
const InternalTopicFacts* commonInternalTopic(const CommandContext& context, const DumpOptions& options) {
    if (options.filter.empty()) {
        return nullptr;
    }
    const TopicRecordReader reader(context.registry(), context.choice());
    std::set<const InternalTopicFacts*> topics;
    for (const std::string& path : options.files) {
        topics.insert(decodedTopic(reader, options.segment.decode, path));
    }
    if (topics.size() != 1) {
        return nullptr;
    }
    return *topics.begin();
}

int dumpFiles(const CommandContext& context, const DumpOptions& options, const SegmentOptions& segment) {
    const auto isFolder = [&context](const std::string& path) {
        return inspectInput(path, context.limits).value_or(InputInfo()).isFolder;
    };
    if (!segment.filter.isEmpty() && !segment.batchesOnly && std::ranges::any_of(options.files, isFolder)) {
        return context.fail(kUsageError,
                            "--filter searches segments, and a folder is only listed: name its .log files");
    }
    DumpRun dump(context, segment);
    for (const std::string& path : options.files) {
        if (options.files.size() > 1 && !segment.isJson) {
            context.line(path + ':');
        }
        if (!dump.dump(path)) {
            break;
        }
    }
    return dump.status();
}

int runDumpCommand(const CommandContext& context, const DumpOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    if (const std::string problem = options.segment.problem(); !problem.empty()) {
        return context.fail(kUsageError, problem);
    }
    SegmentOptions segment = options.segment;
    segment.isJson = *format == "json";
    auto filter = parseRecordFilter(context, options.filter, {}, commonInternalTopic(context, options));
    if (!filter) {
        return context.fail(filter.error());
    }
    segment.filter = std::move(*filter);
    const int status = dumpFiles(context, options, segment);
    if (segment.filter.isEmpty() || status == kUsageError) {
        return status;
    }
    context.streams.out.flush();
    return std::max(status, reportSearch(context, segment.filter, context.payloads->search(), "record"));
}

}  // namespace

void addDumpCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<DumpOptions>();
    CLI::App* command = app.add_subcommand("dump", "Print a broker's log segments, indexes, snapshots and checkpoints");
    command->footer(kDumpFooter);
    command->add_option("FILE", options->files, "Files from a log directory, folders, or - for standard input")
        ->required();
    addSegmentOptions(*command, options->segment);
    addRecordFilterOption(*command, options->filter);
    context.payloads->addOptions(*command);
    command->callback([&context, &action, options] {
        expandWildcards(options->files);
        action = [&context, options] { return runDumpCommand(context, *options); };
    });
}

}  // namespace brokerscope
