#include "ui/pages/compose/tabs/tab_store.h"

#include "ui/models/base/pool_work.h"

#include <QDir>
#include <QLockFile>

namespace brokerscope {

namespace {

constexpr int kTabSaveDelayMs = 1000;
constexpr int kTabLockTimeoutMs = 2000;

}  // namespace

TabStore::TabStore(const SchemaRegistry& registry, std::function<StoredTabs()> collect)
    : m_registry(registry), m_collect(std::move(collect)) {
    m_writer.setMaxThreadCount(1);
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &TabStore::save);
}

void TabStore::open(const QString& dataFolder) {
    const QString path = dataFolder + QStringLiteral("/tabs.jsonl");
    const auto file = std::make_shared<TabFile>(path.toStdString(), m_registry);
    const auto loading = onPool([file, dataFolder] {
        QDir().mkpath(dataFolder);
        return file->load(dataFolder.toStdString() + "/drafts.jsonl");
    });
    whenDone(loading, this, [this, file, path](const StoredTabs& tabs) {
        m_file = file;
        m_lockPath = path + QStringLiteral(".lock");
        Q_EMIT loaded(tabs);
        if (!tabs.problems.empty()) {
            Q_EMIT failed(tr("Cannot restore a tab: %1").arg(QString::fromStdString(tabs.problems.front())),
                          tabs.hasUnreadableLines);
        }
    });
}

void TabStore::noteChange() {
    m_delay.start(kTabSaveDelayMs);
}

void TabStore::discardUnreadable() {
    m_writer.start([file = m_file] { file->discardUnreadable(); });
    flush();
}

void TabStore::flush() {
    m_delay.stop();
    save();
}

QString TabStore::saveAndWait() {
    flush();
    m_writer.waitForDone();
    return m_file != nullptr && m_file->lacksTabs() ? m_failure : QString();
}

void TabStore::save() {
    if (m_file == nullptr) {
        return;
    }
    m_writer.start([this, file = m_file, tabs = m_collect(), lockPath = m_lockPath] {
        // Without the lock the folder is not writable, or another program hangs. Saving is tried all the same.
        QLockFile lock(lockPath);
        lock.tryLock(kTabLockTimeoutMs);
        const auto saved = file->save(tabs);
        const bool hadFailed = !m_failure.isEmpty();
        m_failure.clear();
        if (!saved) {
            m_failure = tr("Cannot save the tabs: %1").arg(QString::fromStdString(saved.error().text()));
            if (!hadFailed) {
                Q_EMIT failed(m_failure);
            }
        }
    });
}

}  // namespace brokerscope
