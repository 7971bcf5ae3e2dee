#pragma once

#include "core/payloads/payload_decoder.h"
#include "core/text/document_secrets.h"
#include "core/workbench/topics/topic_row_fields.h"

#include <QCache>
#include <QString>

namespace brokerscope {

// A header of a record, or a field of its key or value.
struct RecordField {
    std::string name;  // the header's name, or a path of the filter language
    bool isHeader = false;

    QString title() const;
};

// Reads the cells of such columns when they are shown, and caches the latest. It uses only the schemas that are
// loaded. The pieces that it is asked about must outlive it. GUI thread.
class RecordFieldCells {
public:
    explicit RecordFieldCells(const TopicRowContext& context);

    // Several values are joined by commas. Empty: the record has none.
    QString text(const RecordField& field, const TopicPiece& piece, const TopicRow& row);

private:
    QStringList read(const RecordField& field);

    TopicRowFields m_fields;
    PayloadDecoder m_payloads;
    DocumentSecrets m_secrets;
    const InternalTopicFacts* m_internalTopic;
    QCache<std::pair<const TopicRow*, QString>, QString> m_texts;
};

}  // namespace brokerscope
