#pragma once

#include "ui/pages/compose/series_window.h"

#include <vector>

class QComboBox;
class QTableView;

namespace brokerscope {

class ComparisonView;
class SegmentedControl;
class TextTable;

// Sends a request at every version that both sides know, one after the other, and compares the chosen version with the
// one before it or any other: the answers, or the requests. GUI thread.
class AllVersionsWindow : public SeriesWindow {
    Q_OBJECT

public:
    AllVersionsWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    QTableView& table() const { return *m_table; }
    ComparisonView& comparison() const { return *m_comparison; }

private:
    std::size_t count() const override;
    SendRequest request(std::size_t number) const override;
    void clearResults() override;
    void take(const SendResult& result) override;
    void selectVersions();
    void compare();

    std::vector<int> m_versions;        // that are sent
    std::uint64_t m_seriesId = 0;       // of the latest run, for the history
    std::vector<SendResult> m_results;  // by row
    TextTable* m_rows;
    SegmentedControl* m_side;
    QComboBox* m_against;
    QTableView* m_table;
    ComparisonView* m_comparison;
};

}  // namespace brokerscope
