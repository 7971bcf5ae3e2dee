#pragma once

#include "ui/widgets/message_bar.h"

namespace brokerscope {

class SchemaRegistry;
class TrafficModel;

// Offers to search the records for words that no row has, and reports the matches in records that are not listed.
// Borrows its arguments. GUI thread.
class RecordSearchBar : public MessageBar {
    Q_OBJECT

public:
    RecordSearchBar(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent);

    void refresh(const QString& filter);  // whenever the filter or the model's counts change

Q_SIGNALS:
    void filterRequested(const QString& filter);

private:
    QString omissions() const;

    const SchemaRegistry& m_registry;
    const TrafficModel& m_model;
    QString m_filter;
    QString m_recordFilter;  // for m_filter; empty: it has no words
    QString m_message;       // that is shown or was dismissed
};

}  // namespace brokerscope
