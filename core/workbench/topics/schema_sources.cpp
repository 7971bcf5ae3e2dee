#include "core/workbench/topics/schema_sources.h"

#include "core/base/files/input_path.h"
#include "core/investigation/topic_files/topic_segment_reader.h"
#include "core/records/record_reader.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/workbench.h"

#include <filesystem>

namespace brokerscope {

namespace {

void addSchemaRecords(SchemaCatalog& catalog, RecordReader& reader, const BatchEntry& entry) {
    for (reader.open(entry); reader.next();) {
        catalog.addRecord(reader.record());
    }
}

Result<SchemaCatalog> fetchSchemas(Workbench& workbench, const Limits& limits,
                                   const std::function<bool()>& isCancelled) {
    FetchOptions options;
    options.topic = kSchemasTopic;
    options.isInternal = true;
    const auto stream = workbench.fetch(options);
    SchemaCatalog catalog("the topic _schemas", limits);
    RecordReader reader(limits);
    std::optional<FetchProblem> problem;
    while (!stream->end()) {
        if (isCancelled()) {
            stream->cancel();
            return failure(MessageId::Cancelled);
        }
        if (const auto piece = stream->next(std::chrono::milliseconds(10))) {
            problem = piece->problem;
            BatchIterator entries(piece->records);
            for (BatchEntry entry; entries.next(entry);) {
                addSchemaRecords(catalog, reader, entry);
            }
        }
    }
    problem = problem ? problem : stream->end()->problem;
    return problem ? failure(MessageId::SchemaUnavailable, {kSchemasTopic, problem->error.text()})
                   : Result<SchemaCatalog>(std::move(catalog));
}

}  // namespace

bool isRegistryUrl(std::string_view location) {
    return location.find("://") != std::string_view::npos;
}

bool isAddressWithoutScheme(const std::string& location) {
    // After a drive letter.
    const bool hasColon = location.find(':', 2) != std::string::npos;
    const bool hasLogin = location.find('@', location.find(':')) != std::string::npos;
    std::error_code ignored;
    return (hasColon || hasLogin) && !isRegistryUrl(location) && !std::filesystem::exists(location, ignored);
}

SchemaSource schemaSourceAt(const RegistryAccess& access) {
    if (access.urls.empty() || isRegistryUrl(access.urls)) {
        return registrySource(access);
    }
    return catalogSource([path = access.urls, limits = access.limits](const CancelToken& cancel) {
        return readSchemaPath(path, limits, cancel);
    });
}

Result<SchemaCatalog> readSchemaPath(const std::string& path, const Limits& limits, const CancelToken& cancel) {
    // The path may lead into an archive.
    if (isAddressWithoutScheme(path) && !inspectInput(path, limits, cancel)) {
        return failure(MessageId::Other, {"no such folder; a URL starts with http:// or https://"});
    }
    SchemaCatalog catalog(path, limits);
    const auto topics = listFileTopics(path, cancel, limits);
    bool isRenamed = false;
    if (const FileTopic* topic = topics ? topicOfListing(*topics, kSchemasTopic, isRenamed) : nullptr) {
        TopicSegmentReader segments(topic->segments, limits);
        RecordReader reader(limits);
        for (auto step = segments.next(); step != TopicSegmentReader::Step::End && !cancel.isCancelled();
             step = segments.next()) {
            const SegmentPart& part = segments.part();
            if (step == TopicSegmentReader::Step::Part && part.skipped == 0 && (!part.crc || part.crc->isGood())) {
                addSchemaRecords(catalog, reader, part.entry);
            }
        }
    }
    if (const auto added = catalog.isEmpty() ? catalog.addFolder(path) : Result<void>(); !added) {
        return std::unexpected(added.error());
    }
    return catalog.isEmpty() ? failure(MessageId::FileUnreadable,
                                       {path, "it has no .avsc, .proto or .json files, and no records of _schemas"})
                             : Result<SchemaCatalog>(std::move(catalog));
}

std::string schemasBeside(const std::string& path, const Limits& limits) {
    std::error_code ignored;
    auto folder = std::filesystem::absolute(path, ignored).lexically_normal();
    for (int level = 0; level < 3; ++level, folder = folder.parent_path()) {
        if (const std::string candidate = (folder / "_schemas-0").string(); isInputFolder(candidate, limits)) {
            return candidate;
        }
    }
    return {};
}

SchemaSource clusterSchemaSource(Workbench& workbench, const CancelToken& isOver) {
    return catalogSource([&workbench, isOver, limits = workbench.settings().limits](const CancelToken& cancel) {
        const auto isCancelled = [&] { return cancel.isCancelled() || isOver.isCancelled(); };
        return isCancelled() ? failure(MessageId::Cancelled) : fetchSchemas(workbench, limits, isCancelled);
    });
}

}  // namespace brokerscope
