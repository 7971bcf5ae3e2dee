#pragma once

#include <QPushButton>

#include <cstdint>

namespace brokerscope {

class OverviewTab;

// Writes what an overview shows to a file, on a thread of the pool. GUI thread; the overview outlives it.
class OverviewExportButton : public QPushButton {
    Q_OBJECT

public:
    // The checks are the objects of `bscope offsets --diagnostics`.
    enum class Form : std::uint8_t { GroupsCsv, ChecksJson };

    OverviewExportButton(const OverviewTab& overview, QWidget* parent);

    void saveAs(Form form, const QString& path);  // finished() follows

Q_SIGNALS:
    void finished(bool isGood, const QString& message);

private:
    void askAndSave(Form form);

    const OverviewTab& m_overview;
};

}  // namespace brokerscope
