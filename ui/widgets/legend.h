#pragma once

#include <QWidget>

namespace brokerscope {

// Names beside squares of their colours, at the right end of its room. GUI thread.
class Legend : public QWidget {
public:
    static constexpr int kErrorTint = -1;
    using Entries = QList<std::pair<QString, int>>;  // with a tint of the palette

    explicit Legend(QWidget* parent = nullptr) : QWidget(parent) {}
    void setEntries(Entries entries);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Entries m_entries;
};

}  // namespace brokerscope
