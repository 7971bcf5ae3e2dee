#pragma once

#include "core/exchange/exchange_store.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/parts/exchanges/exchange_documents.h"

#include <QFrame>

#include <array>
#include <functional>
#include <memory>
#include <vector>

class QPushButton;
class QStackedLayout;
class QTableView;

namespace brokerscope {

class ComparisonView;
class SegmentedControl;
class StepModel;
class TitleBar;

struct ComparedTraffic {
    QString name;                                            // "tiny, frame 9", "Run 2 · tiny", "rdkafka"
    std::vector<std::shared_ptr<const Exchange>> exchanges;  // oldest first
};

// Compares two exchanges, or the steps of two runs or clients, of which a click opens a pair. The work is done on the
// pool. GUI thread.
class ComparisonPane : public QFrame {
    Q_OBJECT

public:
    ComparisonPane(ReadingContext context, QWidget* parent);

    // One exchange each.
    void comparePair(std::shared_ptr<const ExchangeStore> store, ComparedTraffic left, ComparedTraffic right);
    // `frameOf` is called later on the GUI thread, and not after the next call of one of these three functions.
    void compareSequences(std::shared_ptr<const ExchangeStore> store, ComparedTraffic left, ComparedTraffic right,
                          std::function<std::uint64_t(const Exchange&)> frameOf);
    void clear();

    bool isComparing() const;
    ComparisonView& view() const { return *m_view; }
    QTableView& steps() const { return *m_table; }

Q_SIGNALS:
    void pathHovered(const QString& text);

private:
    struct Side {
        QString name;
        std::shared_ptr<const Exchange> exchange;
        ExchangeDocuments documents = {};
    };

    QWidget* createStepsPage();
    void openStep(const QModelIndex& index);
    void showSteps();
    void openPair(Side left, Side right);
    void showMessages();

    ReadingContext m_context;
    LatestWork m_work;
    std::shared_ptr<const ExchangeStore> m_store;
    std::array<QString, 2> m_names;  // of the sequences
    std::array<Side, 2> m_pair;
    QStackedLayout* m_pages;
    ComparisonView* m_view;
    SegmentedControl* m_direction;
    QPushButton* m_back;
    StepModel* m_model;
    QTableView* m_table;
    TitleBar* m_stepsBar;
};

}  // namespace brokerscope
