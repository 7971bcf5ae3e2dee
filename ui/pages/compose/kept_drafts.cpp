#include "ui/pages/compose/kept_drafts.h"

#include "ui/models/base/pool_work.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>

#include <utility>

namespace brokerscope {
namespace {

constexpr int kDraftsSavedAfterMs = 1000;
constexpr int kDraftsLockTimeoutMs = 2000;

}  // namespace

KeptDrafts::KeptDrafts(const SchemaRegistry& registry, Present present)
    : m_registry(registry), m_present(std::move(present)) {
    m_writer.setMaxThreadCount(1);
    m_soon.setSingleShot(true);
    m_soon.callOnTimeout(this, &KeptDrafts::save);
}

void KeptDrafts::open(const QString& path) {
    const auto loading = onPool([&registry = m_registry, path] {
        QDir().mkpath(QFileInfo(path).path());
        return std::make_shared<LoadedDrafts>(loadDrafts(path.toStdString(), registry));
    });
    whenDone(loading, this, [this, path](const std::shared_ptr<LoadedDrafts>& loaded) {
        m_path = path;
        m_writer.waitForDone();
        m_saved = draftLines(loaded->drafts, m_registry);
        int last = -1;
        for (ComposedRequest& draft : loaded->drafts) {
            last = draft.apiKey;
            m_drafts.try_emplace(last, std::move(draft));
        }
        if (last >= 0) {
            Q_EMIT opened(last);
        }
        if (!loaded->problems.empty()) {
            Q_EMIT failed(tr("Cannot restore a draft: %1").arg(QString::fromStdString(loaded->problems.front())));
        }
    });
}

void KeptDrafts::keepPresent() {
    if (auto present = m_present()) {
        const int apiKey = present->apiKey;
        m_drafts.insert_or_assign(apiKey, std::move(*present));
    }
}

std::optional<ComposedRequest> KeptDrafts::take(int apiKey) {
    auto kept = m_drafts.extract(apiKey);
    return kept ? std::optional(std::move(kept.mapped())) : std::nullopt;
}

void KeptDrafts::noteChange() {
    m_soon.start(kDraftsSavedAfterMs);
}

void KeptDrafts::flush() {
    if (m_soon.isActive()) {
        m_soon.stop();
        save();
    }
}

void KeptDrafts::save() {
    if (m_path.isEmpty()) {
        return;
    }
    auto present = m_present();
    auto all = std::make_shared<std::vector<ComposedRequest>>();
    for (const auto& [apiKey, draft] : m_drafts) {
        if (!present || present->apiKey != apiKey) {
            all->push_back(draft.clone());
        }
    }
    if (present) {
        all->push_back(std::move(*present));
    }
    m_writer.start([this, all, path = m_path] {
        // Where it cannot be taken the folder is not writable, or another program hangs: saving is tried all the same.
        QLockFile lock(path + QStringLiteral(".lock"));
        lock.tryLock(kDraftsLockTimeoutMs);
        const auto saved = mergeDrafts(path.toStdString(), *all, m_registry, m_saved);
        if (!std::exchange(m_hasFailed, !saved) && !saved) {
            Q_EMIT failed(tr("Cannot save drafts: %1").arg(QString::fromStdString(saved.error().text())));
        }
    });
}

}  // namespace brokerscope
