#pragma once

#include "core/storage/history/record_phrase.h"
#include "core/text/topic_record_text.h"
#include "core/value/leaf_value.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace brokerscope {

// Prints flat records of an internal topic, such as offset commits, without building trees: the output is that of
// TopicRecordText and phraseOf(), several times faster. A record is flat if its key and value have only integers,
// uuids and short printable ASCII strings, no secrets, and no diagnostics. Borrows its arguments. Not thread safe.
class FlatRecordText {
public:
    FlatRecordText(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits,
                   const ReadableOptions& options);
    ~FlatRecordText();
    FlatRecordText(const FlatRecordText&) = delete;
    FlatRecordText& operator=(const FlatRecordText&) = delete;

    // False: it is not flat. Otherwise the functions below are about this record until the next read(),
    // which invalidates their references. They must not be called after a read() that failed.
    bool read(const RecordView& view);

    const TopicRecord& record() const;
    const RecordPhrase& phrase() const { return m_phrase; }
    // As TopicRecordText::heading(); valid until the next call.
    const std::string& heading();
    // The members that TopicRecordText::addTo() adds to a JSON object, each after a comma.
    void appendMembers(std::string& out);
    // As TopicRecordText::writeTrees() at depth 1; each line ends with \n.
    void appendTrees(std::string& out);
    // The text of valueSummary(). False, with nothing appended: a string has more than `maxStringBytes`.
    bool appendSummary(std::string& out, std::size_t maxBytes, std::size_t maxStringBytes);
    // The fields on the wire of the key or the value, until `visit` returns true; returns whether it did.
    bool visitFields(bool isKey, const std::function<bool(const LeafValue&)>& visit) const;

private:
    struct Part;
    struct Shape;

    std::unique_ptr<Shape> newShape(const TopicRecord& record) const;
    void readPhrase();

    const TopicRecordReader& m_reader;
    const InternalTopicFacts& m_topic;
    const Limits& m_limits;
    ReadableOptions m_options;
    std::map<std::uint32_t, std::unique_ptr<Shape>> m_shapes;  // by record type and version; null: never flat
    Shape* m_shape = nullptr;
    std::string m_heading;
    RecordPhrase m_phrase;
    const Shape* m_phraseShape = nullptr;
};

}  // namespace brokerscope
