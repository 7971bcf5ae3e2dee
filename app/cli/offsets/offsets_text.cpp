#include "app/cli/offsets/offsets_text.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/utc_time.h"
#include "core/investigation/topic_files/log_start.h"
#include "core/records/control_record.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/coordinators/share_drafts.h"
#include "core/text/diagnostic_json.h"
#include "core/text/record_texts.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

OffsetsText::OffsetsText(const CommandContext& context, const OffsetsPrinting& printing, TopicNameOf nameOf)
    : m_context(context)
    , m_printing(printing)
    , m_nameOf(std::move(nameOf))
    , m_texts(context.registry(), context.choice(), context.limits, context.readable())
    , m_current(m_texts.reader(), context.limits)
    , m_topic(*m_texts.reader().topic(m_printing.decodedAs))
    , m_flat(m_texts.reader(), m_topic, context.limits, context.readable())
    , m_reader(context.limits)
    , m_infoWriter({m_texts.reader(), m_topic, m_nameOf, context.limits}) {
    if (!m_printing.filter.isEmpty()) {
        const TopicRowContext rows{
            &context.registry(), m_printing.topic, m_printing.decodedAs, context.limits, {}, m_nameOf};
        m_filter.emplace(m_printing.filter, rows, context.choice(), m_printing.decodedAs == kShareStateTopic);
        m_filter->setScope([this](const RecordView& record) { return isWanted(record); });
    }
}

template <typename Take>
void OffsetsText::forEachRecord(const TopicEntry& entry, Take take) {
    m_infoWriter.beginBatch(entry.partition, isAtLogStart(entry));
    m_recordNumber = 0;
    for (m_reader.open(entry.entry); !isEnough() && m_reader.next(); ++m_recordNumber) {
        const RecordView& record = m_reader.record();
        if (record.offset >= entry.first && record.offset < entry.end) {
            take(record);
        }
    }
}

std::uint64_t OffsetsText::append(std::string& out, const TopicEntry& entry, std::uint64_t decided, std::string& told,
                                  const Spill& spill, PreparedInfo* prepared) {
    m_out = &out;
    if (m_partition != entry.partition || m_checkpoint != entry.checkpoint) {
        m_jsonPlace.clear();
    }
    m_partition = entry.partition;
    m_checkpoint = entry.checkpoint;
    if (m_filter) {
        m_filter->open(entry.partition, entry.entry, {.first = entry.first, .end = entry.end});
        if (m_filter->canSkipEntry() && decided == 0 && !m_printing.hasInfo()) {
            return 0;
        }
    }
    std::uint64_t printed = 0;
    forEachRecord(entry, [&](const RecordView& record) {
        if (m_printing.hasInfo()) {
            takeInfo(record, prepared);
        }
        if (m_reader.header().isControl()) {
            appendMarker(record, std::exchange(decided, 0));
        } else if ((!m_filter || m_filter->matches(m_recordNumber)) && appendData(record)) {
            ++printed;
        }
        spill(out);
    });
    tell(told, entry.entry.offset);
    return printed;
}

void OffsetsText::prepareInfo(const TopicEntry& entry, PreparedInfo& prepared) {
    forEachRecord(entry, [&](const RecordView& record) {
        prepared.texts += m_infoWriter.describe(entry.partition, m_reader.header(), record).text;
        prepared.bounds.push_back(prepared.texts.size());
    });
    m_reader.takeRemarks();  // reported when the entry is printed
}

void OffsetsText::takeInfo(const RecordView& record, PreparedInfo* prepared) {
    if (prepared != nullptr) {
        const std::size_t start = prepared->bounds.at(prepared->taken++);
        m_info = std::string_view(prepared->texts).substr(start, prepared->bounds.at(prepared->taken) - start);
        return;
    }
    const RecordInfo& info = m_infoWriter.describe(m_partition, m_reader.header(), record);
    m_info = info.text;
    m_markerGroup = &info.markerGroup;
}

void OffsetsText::appendOneLine(const RecordView& record, const std::string* group) {
    const std::string time = record.timestamp < 0 ? "" : utcTime(record.timestamp);
    appendPlace();
    *m_out += escapedControls(fmt::format("{}  {}  {}  {}", record.offset, time.empty() ? "-" : time,
                                          group == nullptr || group->empty() ? "-" : *group, m_info),
                              LineBreaks::Escaped);
    *m_out += '\n';
}

void OffsetsText::endFlatObject() {
    *m_out += R"(,"diagnostics":[],"info":)";
    appendJsonString(*m_out, m_info);
    *m_out += "}\n";
}

std::uint64_t OffsetsText::countPrinted(const TopicEntry& entry) {
    std::uint64_t count = 0;
    forEachRecord(entry, [&](const RecordView& record) {
        if (m_printing.isChoosing() && m_flat.read(record)) {
            count += isWanted(m_flat.record(), m_flat.phrase()) ? 1 : 0;
        } else if (m_printing.isChoosing()) {
            count += isWanted(record) ? 1 : 0;
        } else {
            ++count;
        }
    });
    return count;
}

OffsetsText::Known OffsetsText::countKnown(const TopicEntry& entry) {
    Known count;
    forEachRecord(entry, [&](const RecordView& record) {
        if (!m_reader.header().isControl()) {
            const TopicRecord read = m_texts.reader().read(m_topic, record.key, record.value);
            ++(read.type && !read.name.empty() ? count.known : count.unknown);
        }
    });
    m_reader.takeRemarks();  // told once, when it is printed
    return count;
}

bool OffsetsText::isWanted(const TopicRecord& read, const RecordPhrase& subject) const {
    const std::string* group = subject.group();
    if (!m_printing.groups.empty() && (group == nullptr || !m_printing.groups.contains(*group))) {
        return false;
    }
    return m_printing.types.empty() || m_printing.types.contains(asciiLowered(read.name)) ||
           (read.type && m_printing.types.contains(std::to_string(*read.type)));
}

bool OffsetsText::isWanted(const RecordView& record) const {
    const TopicRecord read = m_texts.reader().read(m_topic, record.key, record.value);
    return isWanted(read, phraseOf(read, record, m_nameOf, m_context.limits));
}

void OffsetsText::addPartition(JsonObject& object) const {
    object.add("topic", m_printing.topic);
    object.add("partition", m_partition);
    if (m_checkpoint >= 0) {
        object.add("checkpoint", m_checkpoint);
    }
}

void OffsetsText::addPlace(JsonObject& object, const RecordView& record) const {
    addPartition(object);
    object.add("offset", record.offset);
    object.add("timestamp", record.timestamp);
}

void OffsetsText::appendPlace() const {
    if (m_checkpoint >= 0) {
        *m_out += fmt::format("checkpoint {}, ", m_checkpoint);
    }
    *m_out += std::to_string(m_partition);
    *m_out += ':';
}

void OffsetsText::appendHeading(const RecordView& record, std::string_view heading) {
    if (m_reader.header().isTransactional()) {
        heading = m_heading.assign(heading)
                      .append(", pending until the marker of producer ")
                      .append(fmt::format_int(m_reader.header().producerId).c_str());
    }
    appendRecordLine(*m_out, record, heading);
}

// False: it is none of those that are wanted.
bool OffsetsText::appendData(const RecordView& record) {
    if (m_flat.read(record)) {
        return appendFlat(record);
    }
    const TopicRecord read = m_texts.reader().read(m_topic, record.key, record.value);
    const TopicRecordTrees trees = m_printing.isJson ? TopicRecordTrees() : m_texts.trees(read, record);
    const RecordPhrase subject = m_printing.isJson ? phraseOf(read, record, m_nameOf, m_context.limits)
                                                   : phraseOf(read, trees.subject(read), m_nameOf);
    if (!isWanted(read, subject)) {
        return false;
    }
    ++m_printed;
    if (m_printing.isJson) {
        appendObject(read, subject, record);
    } else if (m_printing.isOneLine) {
        appendOneLine(record, subject.group());
        const bool isWellFormed = m_texts.writeTrees(read, record, trees, 0, [](std::string_view) {});
        m_status = isWellFormed ? m_status : kDataError;
    } else {
        appendLines(read, trees, subject, record);
    }
    return true;
}

bool OffsetsText::appendFlat(const RecordView& record) {
    if (!isWanted(m_flat.record(), m_flat.phrase())) {
        return false;
    }
    ++m_printed;
    if (m_printing.isJson) {
        appendFlatObject(record);
    } else if (m_printing.isOneLine) {
        appendOneLine(record, m_flat.phrase().group());
    } else {
        appendPlace();
        appendHeading(record, m_flat.heading());
        *m_out += '\n';
        m_flat.appendTrees(*m_out);
    }
    return true;
}

void OffsetsText::appendNumber(std::string_view before, std::int64_t number) const {
    const fmt::format_int digits(number);
    m_out->append(before).append(digits.data(), digits.size());
}

void OffsetsText::beginFlatObject(const RecordView& record) {
    if (m_jsonPlace.empty()) {
        JsonObject object(m_jsonPlace);
        addPartition(object);
        object.addKey("offset");
    }
    appendNumber(std::string_view(m_jsonPlace).substr(0, m_jsonPlace.size() - 1), record.offset);
    appendNumber(R"(,"timestamp":)", record.timestamp);
}

// As appendObject(). Escaping each key again would take a third of the time.
void OffsetsText::appendFlatObject(const RecordView& record) {
    using namespace std::string_view_literals;
    std::string& out = *m_out;
    const auto addText = [&out](std::string_view before, const std::string* text) {
        out += before;
        if (text == nullptr) {
            out += "null"sv;
        } else {
            appendJsonString(out, *text);
        }
    };
    beginFlatObject(record);
    m_flat.appendMembers(out);
    const RecordPhrase& subject = m_flat.phrase();
    addText(R"(,"group":)"sv, subject.group());
    addText(R"(,"about":)"sv, subject.text.empty() ? nullptr : &subject.text);
    if (m_reader.header().isTransactional()) {
        appendNumber(R"(,"deletes":null,"transactional":true,"producerId":)"sv, m_reader.header().producerId);
        out += ",\"pending\":true"sv;
    } else {
        out += ",\"deletes\":null,\"transactional\":false"sv;
    }
    endFlatObject();
}

void OffsetsText::appendLines(const TopicRecord& read, const TopicRecordTrees& trees, const RecordPhrase& subject,
                              const RecordView& record) {
    appendPlace();
    std::string says = TopicRecordText::heading(read, subject.text);
    const std::string current = read.topic->topic == kOffsetsTopic ? m_current.of(record, m_nameOf) : std::string();
    says += current.empty() ? "" : ": " + escapedControls(current, LineBreaks::Escaped);
    appendHeading(record, says);
    *m_out += '\n';
    if (const std::string meaning = tombstoneMeaning(read, subject); !meaning.empty()) {
        *m_out += "  " + escapedControls(meaning, LineBreaks::Escaped) + '\n';
    }
    const bool isGood = m_texts.writeTrees(read, record, trees, 1, [this](std::string_view line) {
        if (line.find("TopicId") == std::string_view::npos) {
            *m_out += line;
        } else {
            *m_out += escapedControls(withTopicNames(line, m_nameOf), LineBreaks::Escaped);
        }
        *m_out += '\n';
    });
    m_status = isGood ? m_status : kDataError;
}

void OffsetsText::appendObject(const TopicRecord& read, const RecordPhrase& subject, const RecordView& record) {
    std::vector<Diagnostic> remarks;
    {
        JsonObject object(*m_out);
        addPlace(object, record);
        m_texts.addTo(object, read, record, m_reader.bytes(), remarks);
        for (Diagnostic& remark : remarks) {
            remark.span.offset += m_reader.bytesAt();
        }
        const auto addText = [&object](std::string_view key, const std::string* text) {
            if (text == nullptr) {
                object.addNull(key);
            } else {
                object.add(key, *text);
            }
        };
        const std::string* about = subject.text.empty() ? nullptr : &subject.text;
        addText("group", subject.group());
        addText("about", about);
        addText("deletes", read.isTombstone ? about : nullptr);
        const bool isTransactional = m_reader.header().isTransactional();
        object.add("transactional", isTransactional);
        if (isTransactional) {
            object.add("producerId", m_reader.header().producerId);
            object.add("pending", true);
        }
        object.addKey("diagnostics");
        appendDiagnosticsJson(*m_out, remarks);
        object.add("info", m_info);
    }
    *m_out += '\n';
    if (std::ranges::any_of(remarks, [](const Diagnostic& remark) { return remark.severity == Severity::Error; })) {
        m_status = kDataError;
    }
}

// A partition's markers differ only in their type and coordinator epoch.
const ControlText& OffsetsText::controlOf(const RecordView& record) {
    constexpr std::size_t kMaxControls = 64;
    const auto isPlain = [](const NullableBytes& field) { return !field.bytes.empty() && !field.isMissing; };
    const bool isCached = m_reader.header().isTransactional() && isPlain(record.key) && isPlain(record.value);
    const auto copied = [isCached](const NullableBytes& field) {
        return isCached ? std::string(asText(field.bytes)) : std::string();
    };
    if (m_controls.size() >= kMaxControls || !isCached) {
        m_controls.clear();
    }
    const auto [entry, isNew] = m_controls.try_emplace({copied(record.key), copied(record.value)});
    if (isNew) {
        entry->second = controlText(m_context.registry(), record, m_context.limits);
    }
    return entry->second;
}

// A marker decides commits that were printed: what was not asked for is not decided here.
void OffsetsText::appendMarker(const RecordView& record, std::uint64_t decided) {
    const bool isFound = m_filter && m_filter->matches(m_recordNumber);
    if (m_printing.isChoosing() && decided == 0 && !isFound) {
        return;
    }
    ++m_printed;
    if (m_printing.isOneLine) {
        appendOneLine(record, m_markerGroup);
        return;
    }
    const ControlText& control = controlOf(record);
    const std::int64_t producer = m_reader.header().producerId;
    if (!m_printing.isJson) {
        appendPlace();
        // Control records of __cluster_metadata are of no transaction.
        appendRecordLine(*m_out, record,
                         producer < 0 ? control.line()
                                      : fmt::format("{} marker of producer {}, applies to {} above", control.name,
                                                    producer, counted(decided, "record")));
        *m_out += '\n';
        return;
    }
    beginFlatObject(record);
    m_out->append(R"(,"type":null,"typeId":null,"control":)").append(control.json);
    appendNumber(R"(,"decides":)", static_cast<std::int64_t>(decided));
    m_out->append(R"(,"tombstone":false,"deletes":null,"transactional":)")
        .append(m_reader.header().isTransactional() ? "true" : "false");
    appendNumber(R"(,"producerId":)", producer);
    endFlatObject();
}

void OffsetsText::tell(std::string& told, std::int64_t offset) {
    for (const Diagnostic& remark : m_reader.takeRemarks()) {
        if (remark.severity == Severity::Note) {
            continue;
        }
        told += fmt::format("bscope: {}-{}, batch at offset {}: {}{}\n", m_printing.topic, m_partition, offset,
                            remark.span.buffer == BufferId::Main ? "" : "decompressed, ", diagnosticLine(remark));
        if (remark.severity == Severity::Error) {
            m_status = kDataError;
        }
    }
}

}  // namespace brokerscope
