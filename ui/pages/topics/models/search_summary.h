#pragma once

#include <QStringList>
#include <string>

#include <cstdint>

namespace brokerscope {

class TopicRowsModel;
struct RecordSearch;

enum class SearchOffer : std::uint8_t { None, Stop, Continue, SearchPartition, SearchTopic };

// The line below a topic's filter: what was found, in which part of the topic, and how to get the rest.
struct SearchSummary {
    QStringList parts;  // none: there is nothing to say
    SearchOffer offer = SearchOffer::None;
    QString offerText;
    std::string unknown;  // SearchTally::unknownText()
};

// `groups` are the known ones, for a filter that misspells one.
SearchSummary summarizeSearch(const TopicRowsModel& rows, const RecordSearch& search, const QStringList& groups);

// A button's label with the amount that it reads: "Read all (184 MB)". `bytes` below 0: not known.
QString withSize(const QString& label, std::int64_t bytes);

}  // namespace brokerscope
