#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/parts/investigation_feed.h"
#include "ui/workspace/source.h"
#include <QTimer>
#include <set>

#include <deque>

namespace brokerscope {

// The sources of a window, where the user is among them, and the way back. GUI thread.
class Workspace : public QObject {
    Q_OBJECT

public:
    // `locate` gives what the current page shows.
    Workspace(ReadingContext context, std::function<Location()> locate, QObject* parent);

    const std::map<SourceId, Source>& sources() const { return m_sources; }
    const Source& source() const { return m_sources.at(m_current); }
    // The one investigation of a source, which all pages show. Null: there is no such source.
    InvestigationFeed* feed(SourceId id) const;
    void setFeed(SourceId id, std::unique_ptr<InvestigationFeed> feed);  // GroupsLink sets that of the live source
    const TextLogOptions& logOptions() const { return m_logOptions; }
    void setLogOptions(TextLogOptions options);  // files with logs are read again
    Page page() const { return m_page; }
    // Cluster, Compose and Proxy do so whatever the source is.
    bool showsCluster() const { return source().isLive() || (!showsSource(m_page) && m_page != Page::Reference); }
    Location location() const;

    // These three take effect in turn, once the files have been inspected. Files that are open already are selected.
    // Without a page, text logs join those that are shown.
    void open(const QStringList& paths, std::optional<Page> page = {});
    void add(const QStringList& paths);  // to the current source
    void reload() { add({}); }
    bool isOpening() const { return !m_requests.empty(); }
    void close(SourceId id);  // of the live cluster, the files that were added

    // Pasted or dropped text: a client configuration is offered for import, and anything else is identified on Files.
    void openText(const QString& text);

    void go(Location location);
    void select(SourceId id);
    bool canGo(int direction) const { return !(direction < 0 ? m_back : m_forward).empty(); }
    void step(int direction);  // -1: back, 1: forward

Q_SIGNALS:
    void configPasted(const QString& text);
    void pipeFailed(const QString& message);
    void navigated(const brokerscope::Location& location);
    void changed();  // the sources, the current one, or the history
    // `before` may be null, and is deleted afterwards.
    void feedReplaced(brokerscope::SourceId id, const brokerscope::InvestigationFeed* before);
    void opened(const QString& path);
    void logsJoined(const QStringList& before, const QStringList& added);

private:
    struct Request {
        QStringList paths;
        std::optional<Page> page;
        std::optional<SourceId> into;
        std::vector<std::shared_ptr<PipeSpool>> pipes = {};
    };

    void enqueue(Request request);
    void inspectNext();
    void checkGrowth();
    void adopt(const Request& request, Source found);
    void investigate(const Source& source);
    void show(const Location& location);

    ReadingContext m_context;
    std::function<Location()> m_locate;
    std::map<SourceId, Source> m_sources{{SourceId::Live, {}}};
    std::map<SourceId, std::unique_ptr<InvestigationFeed>> m_feeds;
    TextLogOptions m_logOptions;
    SourceId m_current = SourceId::Live;
    SourceId m_openLogs = SourceId::Current;  // the source that further logs join while it is shown
    int m_lastId = 0;
    Page m_page = Page::Cluster;
    std::vector<Location> m_back;
    std::vector<Location> m_forward;
    std::deque<Request> m_requests;
    LatestWork m_inspection;
    QTimer m_growth;
    std::set<SourceId> m_failedPipes;
};

}  // namespace brokerscope
