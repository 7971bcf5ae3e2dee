#pragma once

#include "core/exchange/exchange.h"
#include "ui/inspector/comparison_view.h"
#include "ui/inspector/inspector.h"

#include <QComboBox>
#include <QObject>

#include <deque>
#include <functional>

class QStackedWidget;

namespace brokerscope {

class ElementTablePane;
class TextTable;

// What Compose shows of a response beside the views of every inspector: its arrays as tables, what differs from another
// response, and the times of the last ones. Table and differences are made only while they are shown. Belongs
// to the inspector. GUI thread.
class AnswerViews : public QObject {
    Q_OBJECT

public:
    AnswerViews(const SchemaRegistry& registry, Inspector& inspector);

    // Before the inspector shows it. `answer` is null where none came.
    void take(const Exchange& exchange, std::shared_ptr<OpenDocument> answer, const ClusterLabel& cluster);
    struct Baseline {
        QString title;
        std::function<std::shared_ptr<OpenDocument>()> open;
        ClusterLabel cluster = {};
    };
    // What Diff can compare the next response with; the first is the default.
    void setBaselines(QList<Baseline> baselines);
    ElementTablePane& table() const { return *m_table; }

    Inspector::View tableView() const { return m_tableView; }
    Inspector::View diffView() const { return m_diffView; }
    Inspector::View timingView() const { return m_timingView; }

Q_SIGNALS:
    void bytesWanted(const brokerscope::ComparedMessage& before, const brokerscope::ComparedMessage& after);
    void comparisonOverflowed();  // not all of its rows are in view

private:
    void follow();
    void addTimes(const Exchange& exchange, const QString& request);
    void compare();

    const SchemaRegistry& m_registry;
    Inspector& m_inspector;
    ElementTablePane* m_table;
    QStackedWidget* m_diff;
    ComparisonView* m_comparison = nullptr;  // null: not needed yet
    TextTable* m_times;
    Inspector::View m_tableView;
    Inspector::View m_diffView;
    Inspector::View m_timingView;
    std::deque<ExchangeTimes> m_timed;  // of the rows: they identify an exchange that is shown again
    QList<Baseline> m_baselines;
    QComboBox* m_baseline;
    ComparedMessage m_before;
    ComparedMessage m_latest;
    ComparedMessage m_after;  // m_latest, with the title that it has beside m_before
};

}  // namespace brokerscope
