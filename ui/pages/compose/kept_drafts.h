#pragma once

#include "core/collections/draft_file.h"
#include "core/schema/schema_registry.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <functional>
#include <map>

namespace brokerscope {

enum class DraftSource : std::uint8_t {
    Current,  // a conversation's draft if there is one, else the user's
    User,     // the user's; a conversation's is dropped
    Example   // both are dropped
};

// The user's drafts of the APIs that are not in the form now, one for each; and the file in which they and the form's
// outlive the program (core/collections/draft_file.h), written in the background soon after each change; what another
// running program has saved stays. GUI thread. The
// registry must outlive it.
class KeptDrafts : public QObject {
    Q_OBJECT

public:
    // What the form holds, with header and body; nothing: nobody has touched it.
    using Present = std::function<std::optional<ComposedRequest>()>;

    KeptDrafts(const SchemaRegistry& registry, Present present);

    void open(const QString& path);  // opened() follows where the file has drafts
    void keepPresent();
    std::optional<ComposedRequest> take(int apiKey);  // it is kept no longer
    void noteChange();
    void flush();  // what was noted is in the file once this object is gone

Q_SIGNALS:
    void opened(int lastApiKey);
    void failed(const QString& sentence);

private:
    void save();

    const SchemaRegistry& m_registry;
    Present m_present;
    std::map<int, ComposedRequest> m_drafts;
    QString m_path;      // empty: none has been read
    DraftLines m_saved;  // of the writer's thread, once the file has been read
    QTimer m_soon;
    bool m_hasFailed = false;  // of the writer's thread: it is said once
    QThreadPool m_writer;  // one thread, so that the last one written is the newest; the last member, since it waits
};

}  // namespace brokerscope
