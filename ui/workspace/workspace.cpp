#include "ui/workspace/workspace.h"

#include "core/workbench/config/config_reader.h"
#include "ui/widgets/behaviour/job_board.h"

#include <QDir>
#include <QFileInfo>

namespace brokerscope {

Workspace::Workspace(ReadingContext context, std::function<Location()> locate, QObject* parent)
    : QObject(parent), m_context(std::move(context)), m_locate(std::move(locate)) {
    m_growth.setInterval(std::chrono::seconds(1));
    m_growth.callOnTimeout(this, &Workspace::checkGrowth);
}

// The end of a file ends its open exchanges, so one that turns out to grow is read again.
void Workspace::checkGrowth() {
    Source& shown = m_sources.at(m_current);
    if (!shown.isLive() && shown.captureBytes >= 0 && QFileInfo(shown.paths.front()).size() > shown.captureBytes) {
        shown.captureBytes = -1;
        shown.files.mayGrow = [] { return true; };
        investigate(shown);
    }
    for (const auto& pipe : shown.pipes) {
        if (const auto failure = pipe->failure(); failure && m_failedPipes.insert(shown.id).second) {
            Q_EMIT pipeFailed(QString::fromStdString(failure->text()));
        }
    }
}

Location Workspace::location() const {
    Location here = m_locate();
    here.source = m_current;
    return here;
}

InvestigationFeed* Workspace::feed(SourceId id) const {
    const auto found = m_feeds.find(id);
    return found != m_feeds.end() ? found->second.get() : nullptr;
}

void Workspace::setFeed(SourceId id, std::unique_ptr<InvestigationFeed> feed) {
    const auto before = std::exchange(m_feeds[id], std::move(feed));
    Q_EMIT feedReplaced(id, before.get());
}

void Workspace::investigate(const Source& source) {
    setFeed(source.id, std::make_unique<InvestigationFeed>(m_context, source.fileNames(),
                                                           InvestigationSources{source.files}, m_logOptions));
}

void Workspace::setLogOptions(TextLogOptions options) {
    m_logOptions = std::move(options);
    for (const auto& [id, source] : m_sources) {
        if (!source.isLive() && !source.files.logs.empty()) {
            investigate(source);
        }
    }
}

void Workspace::open(const QStringList& paths, std::optional<Page> page) {
    if (!paths.isEmpty()) {
        enqueue({paths, page, {}});
    }
}

void Workspace::add(const QStringList& paths) {
    enqueue({paths, {}, m_current});
}

void Workspace::enqueue(Request request) {
    for (QString& path : request.paths) {
        if (isPipePath(path.toStdString())) {
            const auto pipe = PipeSpool::open(path.toStdString(), m_context.limits().archiveSize);
            if (!pipe) {
                Q_EMIT pipeFailed(QString::fromStdString(pipe.error().text()));
                return;
            }
            path = QString::fromStdString(request.pipes.emplace_back(*pipe)->path());
            continue;
        }
        path = QFileInfo::exists(path) ? QDir::cleanPath(QFileInfo(path).absoluteFilePath()) : path;
        Q_EMIT opened(path);
    }
    m_requests.push_back(std::move(request));
    if (m_requests.size() == 1) {
        inspectNext();
    }
}

void Workspace::inspectNext() {
    const QString job =
        isOpening() && !m_requests.front().pipes.empty() ? tr("waiting for the pipe") : tr("opening files");
    tellJob(*this, isOpening() ? job : QString(), [this] {
        m_inspection.cancel();
        m_requests.clear();
        inspectNext();
    });
    if (!isOpening()) {
        return;
    }
    const Request& next = m_requests.front();
    const auto into = m_sources.find(next.into.value_or(SourceId::Current));
    QStringList paths = (into != m_sources.end() ? into->second.paths : QStringList()) + next.paths;
    paths.removeDuplicates();
    auto pipes = next.pipes;
    if (into != m_sources.end()) {
        std::ranges::copy(into->second.pipes, std::back_inserter(pipes));
    }
    m_inspection.start(
        this,
        [context = m_context.frozen(), paths, pipes](const CancelToken& cancel) {
            return sourceOf(context, paths, cancel, pipes);
        },
        [this](const Source& found) {
            adopt(m_requests.front(), found);
            m_requests.pop_front();
            inspectNext();
        });
}

void Workspace::adopt(const Request& request, Source found) {
    const auto known =
        request.into ? m_sources.find(*request.into) : std::ranges::find_if(m_sources, [&found](const auto& one) {
            return !one.second.isLive() && one.second.paths == found.paths;
        });
    if (known == m_sources.end() && request.into) {
        return;
    }
    if (known == m_sources.end() && !request.page && found.hasLogs && m_current == m_openLogs &&
        !source().paths.contains(found.paths.front())) {
        Q_EMIT logsJoined(source().paths, found.paths);
        add(found.paths);
        return;
    }
    const bool isKnown = known != m_sources.end();
    found.id = isKnown ? known->first : SourceId{++m_lastId};
    const bool isReadAnew = !isKnown || request.into || known->second.files.hasUnreadable || found.files.saved;
    found.revision = isKnown ? known->second.revision + (isReadAnew ? 1 : 0) : 0;
    if (found.isLive()) {
        found.files.saved = found.files.firstSaved = nullptr;
        found.files.mayGrow = nullptr;
    }
    m_openLogs = found.hasLogs && !request.page && !request.into ? found.id : m_openLogs;
    if (!isReadAnew) {
        found.captureBytes = known->second.captureBytes;
    }
    const Page best = request.paths.isEmpty() ? m_page : found.isLive() ? Page::Groups : found.firstPage(m_page);
    const Location first{.page = request.page.value_or(best), .source = found.id};
    const Source& source = m_sources[first.source] = std::move(found);
    if (isReadAnew && !source.isLive()) {
        investigate(source);
    }
    go(first);
}

void Workspace::close(SourceId id) {
    if (id == SourceId::Live) {
        Source& live = m_sources.at(id);
        const int revision = live.revision + (live.paths.isEmpty() ? 0 : 1);
        live = {};
        live.revision = revision;
    } else {
        m_sources.erase(id);
        for (auto* history : {&m_back, &m_forward}) {
            std::erase_if(*history, [id](const Location& one) { return one.source == id; });
        }
    }
    show({.page = m_page, .source = id == m_current ? SourceId::Live : m_current});
    if (id != SourceId::Live) {
        m_feeds.erase(id);
    }
}

void Workspace::select(SourceId id) {
    go({.page = showsSource(m_page) || id == SourceId::Live ? m_page : m_sources.at(id).firstPage(m_page),
        .source = id});
}

void Workspace::openText(const QString& text) {
    if (isConfigText(text.toStdString())) {
        Q_EMIT configPasted(text);
    } else {
        go({.page = Page::Files, .view = {{QStringLiteral("text"), text}}});
    }
}

void Workspace::go(Location location) {
    constexpr std::size_t kMaxHistory = 100;
    location.source = m_sources.contains(location.source) ? location.source : m_current;
    if (location.page != m_page || location.source != m_current || !location.isPageOnly()) {
        m_back.push_back(this->location());
        m_back.erase(m_back.begin(), m_back.begin() + (m_back.size() > kMaxHistory ? 1 : 0));
        m_forward.clear();
    }
    show(location);
}

void Workspace::step(int direction) {
    if (canGo(direction)) {
        std::vector<Location>& from = direction < 0 ? m_back : m_forward;
        const Location target = from.back();
        from.pop_back();
        (direction < 0 ? m_forward : m_back).push_back(location());
        show(target);
    }
}

void Workspace::show(const Location& location) {
    m_current = location.source;
    m_page = location.page;
    source().isLive() ? m_growth.stop() : m_growth.start();
    Q_EMIT navigated(location);
    Q_EMIT changed();
}

}  // namespace brokerscope
