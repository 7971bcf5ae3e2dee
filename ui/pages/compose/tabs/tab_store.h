#pragma once

#include "core/requests/tabs/tab_file.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <functional>

namespace brokerscope {

// Reads and writes the TabFile in the background, soon after each change. GUI thread. The registry must outlive it.
class TabStore : public QObject {
    Q_OBJECT

public:
    TabStore(const SchemaRegistry& registry, std::function<StoredTabs()> collect);

    void open(const QString& dataFolder);  // loaded() follows; nothing is written before
    void noteChange();
    void discardUnreadable();
    void flush();  // the changes are in the file once this object is destroyed
    // Saves at once and waits for it. Returns why a tab is not in the file; empty: none would be lost by quitting.
    QString saveAndWait();

Q_SIGNALS:
    void loaded(const brokerscope::StoredTabs& tabs);
    void failed(const QString& message, bool canDiscard = false);

private:
    void save();

    const SchemaRegistry& m_registry;
    std::function<StoredTabs()> m_collect;
    QString m_lockPath;
    std::shared_ptr<TabFile> m_file;  // null: not loaded yet
    QTimer m_delay;
    QString m_failure;     // of the last save, in the writer's thread; a failure is reported once
    QThreadPool m_writer;  // one thread, to write in order; the last member, since it waits
};

}  // namespace brokerscope
