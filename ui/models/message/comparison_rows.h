#pragma once

#include "core/exchange/comparison/message_comparison.h"

#include <QString>

#include <array>
#include <memory>
#include <vector>

namespace brokerscope {

class OpenDocument;

struct ComparisonRow {
    enum class Kind : std::uint8_t {
        Field,
        Compression,   // attributes of a batch that differ in the codec alone
        Producer,      // producer ID, epoch and sequence of a batch
        Records,       // consecutive records that one side lacks
        EqualRecords,  // all those of a batch
        Group,         // the element that its children are in
        Expected       // its children are the expected differences
    };

    Kind kind = Kind::Field;
    QString name;
    std::vector<std::size_t> fields = {};  // positions in MessageComparison::fields; none for the last two kinds
    std::vector<ComparisonRow> children = {};
};

// A comparison arranged for reading.
struct ComparisonRows {
    std::array<std::shared_ptr<OpenDocument>, 2> documents;  // scratch copies, which own the compared parts
    MessageComparison comparison;
    std::vector<ComparisonRow> rows;
    std::size_t differenceCount = 0;  // rows of real differences
};

// A copy of the document for compareDocuments(). Keys and values of records stay bytes in it. GUI thread.
std::shared_ptr<OpenDocument> copyForComparison(const OpenDocument& document);
// How two messages are related, which decides the differences that are expected.
enum class ComparedPair : std::uint8_t { OfOneCluster, OfTwoClusters, OriginalAndEdited };
// Work for a thread of the pool, which has the copies to itself until this returns.
ComparisonRows compareDocuments(const std::array<std::shared_ptr<OpenDocument>, 2>& copies, bool withEqual,
                                const CancelToken& cancel, ComparedPair pair = ComparedPair::OfOneCluster);

}  // namespace brokerscope
