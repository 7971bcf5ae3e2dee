#pragma once

#include "ui/inspector/inspector.h"

namespace brokerscope {

class MinorRows;

// The inspector of one record. It shows either the record's key, value and headers, or the whole batch around them;
// both views share the document and the selection. GUI thread.
class RecordInspector : public Inspector {
    Q_OBJECT

public:
    RecordInspector(const SchemaRegistry& registry, QWidget* parent);

    // `batch` is a record set of one batch, and `record` counts within it. Null: nothing.
    void showRecord(std::shared_ptr<OpenDocument> batch, std::uint32_t record, bool isInternal);
    void setWholeBatch(bool isWholeBatch);

Q_SIGNALS:
    void batchNeeded();  // a field outside the record was selected

private:
    void openRecord();
    void applyScope();
    void followSelection();
    bool isEnvelope(const QModelIndex& index) const;

    ValueTreeModel& m_fields;
    MinorRows& m_minorRows;
    NodeRef m_record;  // invalid until its key and value are open
    std::uint32_t m_number = 0;
    bool m_isInternal = false;
    bool m_isWholeBatch = false;
};

}  // namespace brokerscope
