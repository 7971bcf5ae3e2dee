#pragma once

#include "app/cli/offsets/current_sentence.h"
#include "app/cli/support/command_context.h"
#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/records/record_reader.h"
#include "core/storage/history/record_phrase.h"
#include "core/text/record_texts.h"
#include "core/text/records/flat_record_text.h"
#include "core/text/records/record_info.h"
#include "core/text/topic_record_text.h"
#include "core/workbench/topics/record_filter.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// Which records of an internal topic are printed, and how. An empty set chooses all.
struct OffsetsPrinting {
    std::string topic;      // whose records they are, for output
    std::string decodedAs;  // the internal topic by whose definitions they are read
    bool isJson = false;
    std::set<std::string> groups;
    std::set<std::string> types;        // names, lower case, or numbers
    Filter filter;                      // over the columns of a record (topicRowVocabulary)
    std::optional<std::uint64_t> most;  // records
    bool isGuessed = false;             // nothing but the records can tell whether they are of that internal topic
    bool isOneLine = false;

    bool hasInfo() const { return isJson || isOneLine; }
    bool isChoosing() const { return !groups.empty() || !types.empty() || !filter.isEmpty(); }
};

// The info of consecutive records. It depends on earlier records, so one thread writes it for those that print.
struct PreparedInfo {
    std::string texts;
    std::vector<std::size_t> bounds{0};  // of each record's text
    std::size_t taken = 0;
};

// Makes the text of entries of an internal topic, one object a record or a line with its trees below it:
//
//   {"topic","partition","offset","timestamp","type","typeId","version","key","value","tombstone","group","about",
//    "deletes","transactional","producerId","pending","control","decides","diagnostics","info"}
//
//   about    what the record is about: "group payments: member c-3"; null: nobody knows
//   deletes  the same of a tombstone, else null
//   pending  of a commit within a transaction: true, nothing is in force before its marker
//   checkpoint  of a record in a snapshot of __cluster_metadata: the end offset in its name
//   control  of a marker: as in `dump`; "decides" is then the number of printed commits that it decides
//
// Without a filter it depends on the entry alone, but for `most` and the info. Not thread safe: one a thread.
class OffsetsText {
public:
    // Called while an entry is written, with all the text so far; may take it and leave it empty.
    using Spill = std::function<void(std::string& text)>;

    OffsetsText(const CommandContext& context, const OffsetsPrinting& printing, TopicNameOf nameOf);

    // `decided` is the number of printed records that a marker in the entry decides. What is wrong with the entry
    // itself is added to `told`, a line each. Gives the number of records of data that were printed.
    std::uint64_t append(std::string& out, const TopicEntry& entry, std::uint64_t decided, std::string& told,
                         const Spill& spill, PreparedInfo* prepared = nullptr);
    // For a later append() of this entry by any OffsetsText. Entries are prepared, or appended unprepared, in order.
    void prepareInfo(const TopicEntry& entry, PreparedInfo& prepared);
    // Records of data that append() would print of it. Without a filter and `most`.
    std::uint64_t countPrinted(const TopicEntry& entry);

    // Records of data by whether their record type is known.
    struct Known {
        std::uint64_t known = 0;
        std::uint64_t unknown = 0;
    };
    Known countKnown(const TopicEntry& entry);

    // As many as asked for are there.
    bool isEnough() const { return m_printing.most && m_printed >= *m_printing.most; }
    bool hasPrinted() const { return m_printed > 0; }
    const RecordFilter* filter() const { return m_filter ? &*m_filter : nullptr; }
    // 1 where bytes were malformed, else 0.
    int status() const { return m_status; }

private:
    template <typename Take>
    void forEachRecord(const TopicEntry& entry, Take take);
    void appendMarker(const RecordView& record, std::uint64_t decided);
    void takeInfo(const RecordView& record, PreparedInfo* prepared);
    void appendOneLine(const RecordView& record, const std::string* group);
    void endFlatObject();
    bool appendData(const RecordView& record);
    bool isWanted(const TopicRecord& read, const RecordPhrase& subject) const;
    bool isWanted(const RecordView& record) const;
    void appendPlace() const;
    void appendHeading(const RecordView& record, std::string_view heading);
    const ControlText& controlOf(const RecordView& record);
    bool appendFlat(const RecordView& record);
    void appendNumber(std::string_view before, std::int64_t number) const;
    void beginFlatObject(const RecordView& record);
    void appendFlatObject(const RecordView& record);
    void appendLines(const TopicRecord& read, const TopicRecordTrees& trees, const RecordPhrase& subject,
                     const RecordView& record);
    void appendObject(const TopicRecord& read, const RecordPhrase& subject, const RecordView& record);
    void addPartition(JsonObject& object) const;
    void addPlace(JsonObject& object, const RecordView& record) const;
    void tell(std::string& told, std::int64_t offset);

    const CommandContext& m_context;
    const OffsetsPrinting& m_printing;
    TopicNameOf m_nameOf;
    TopicRecordText m_texts;
    CurrentSentence m_current;
    const InternalTopicFacts& m_topic;
    FlatRecordText m_flat;
    RecordReader m_reader;
    std::optional<RecordFilter> m_filter;
    std::size_t m_recordNumber = 0;  // of the current record, within its entry
    RecordInfoWriter m_infoWriter;
    std::string_view m_info;  // of the current record
    const std::string* m_markerGroup = nullptr;
    std::map<std::array<std::string, 2>, ControlText> m_controls;  // by key and value
    std::string* m_out = nullptr;                                  // of the entry under way
    std::string m_jsonPlace;  // of that entry, as an object that ends after the key "offset"; empty: not made yet
    std::string m_heading;    // a buffer
    std::int32_t m_partition = -1;
    std::int64_t m_checkpoint = -1;
    std::uint64_t m_printed = 0;
    int m_status = kDone;
};

}  // namespace brokerscope
