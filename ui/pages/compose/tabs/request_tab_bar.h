#pragma once

#include "ui/pages/compose/tabs/request_tab.h"

#include <QMenu>
#include <QTabBar>
#include <QToolButton>

namespace brokerscope {

// The open tabs of Compose in their order, and the bar that shows them. It only reports what the user asks for. GUI
// thread. The registry must outlive it.
class RequestTabBar : public QWidget {
    Q_OBJECT

public:
    RequestTabBar(const SchemaRegistry& registry, QWidget* parent);

    const QList<SharedTab>& tabs() const { return m_tabs; }
    void insert(qsizetype position, const SharedTab& tab);
    void remove(const SharedTab& tab);
    void setCurrent(const SharedTab& tab);
    // The most recently used tab that `matches`; null: none.
    SharedTab latest(const std::function<bool(const RequestTab&)>& matches) const;
    QString title(const RequestTab& tab) const;  // "Metadata v8", "ListOffsets · payments"
    void updateTitles();

Q_SIGNALS:
    void selected(const brokerscope::SharedTab& tab);
    void closeRequested(const brokerscope::SharedTab& tab);
    void newRequested();
    void moved();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void listTabs(QMenu& menu);

    const SchemaRegistry& m_registry;
    QTabBar* m_bar;
    QList<SharedTab> m_tabs;
    std::uint64_t m_uses = 0;
};

}  // namespace brokerscope
