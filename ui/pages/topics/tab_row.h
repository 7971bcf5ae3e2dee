#pragma once

#include <QHBoxLayout>
#include <QTabBar>

namespace brokerscope {

// A row of tabs above a hairline. Widgets that are added to row() stand to the right of them. GUI thread.
class TabRow : public QWidget {
public:
    TabRow(const QStringList& titles, const QString& accessibleName, QWidget* parent);

    QTabBar& tabs() const { return *m_tabs; }
    QHBoxLayout& row() const { return *m_row; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QTabBar* m_tabs;
    QHBoxLayout* m_row;
};

}  // namespace brokerscope
