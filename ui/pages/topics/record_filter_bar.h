#pragma once

#include "ui/pages/topics/models/record_search.h"
#include "ui/pages/topics/models/search_summary.h"
#include "ui/pages/topics/models/topic_rows_model.h"

#include <QTimer>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QPushButton;

namespace brokerscope {

class ElidedLabel;
class FilterField;
class UnknownResultsBar;

// The row that narrows a topic's records by group, filter and folding, and says how much was searched. GUI thread; the
// model outlives it.
class RecordFilterBar : public QWidget {
    Q_OBJECT

public:
    RecordFilterBar(TopicRowsModel& model, QWidget* parent);

    void begin();  // after the model's begin()
    // An empty `group` stands for all. It applies at once.
    void setFilter(const QString& text, const QString& group = {});
    QString group() const;
    QString query() const;  // the group and the text as one filter
    // Groups to offer besides those of the loaded records, until another topic begins.
    void addGroups(const QStringList& groups);
    const RecordSearch& search() const { return m_search; }  // the last one without an error
    QPushButton& offer() const { return *m_offer; }

    FilterField& field() const { return *m_field; }
    QString countText() const;

Q_SIGNALS:
    void applied(const brokerscope::Filter& filter);
    void groupsChanged(const QStringList& groups);
    void searchRequested(std::optional<std::int32_t> partition);  // of all its records; nothing: the whole topic
    void continueRequested();
    void stopRequested();

private:
    void apply();
    void listLoadedGroups();
    void showCount();
    void takeOffer();
    void searchAsText();

    TopicRowsModel& m_model;
    QComboBox* m_groups;
    FilterField* m_field;
    QCheckBox* m_folding;
    ElidedLabel* m_count;
    QPushButton* m_offer;  // does m_summary.offer
    UnknownResultsBar* m_unknown;
    QTimer m_typing;
    std::string m_topic;
    QStringList m_groupNames;  // sorted, as in the list after its first entry
    std::size_t m_loadedGroups = 0;
    RecordSearch m_search;
    SearchSummary m_summary;
    QString m_bareColumn;  // of the filter
};

}  // namespace brokerscope
