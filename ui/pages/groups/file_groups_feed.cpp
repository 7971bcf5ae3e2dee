#include "ui/pages/groups/file_groups_feed.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/groups/group_lags.h"
#include "ui/pages/groups/log_sources.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/store_findings.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

SharedLags lagsOf(const std::vector<TimedOffsets>& rounds, const SchemaRegistry& registry) {
    auto lags = std::make_shared<std::vector<GroupLag>>();
    for (const TimedOffsets& round : rounds) {
        lags->push_back(lagOf(round.offsets, registry, round.timeMs));
    }
    return lags;
}

}  // namespace

FileGroupsFeed::FileGroupsFeed(const ReadingContext& context, QStringList paths, TextLogOptions logs, QObject* parent)
    : GroupsFeed(parent), m_context(context), m_paths(std::move(paths)), m_logOptions(std::move(logs)) {}

FileGroupsFeed::~FileGroupsFeed() {
    m_cancel.cancel();
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

QString FileGroupsFeed::name() const {
    QStringList names;
    for (const QString& path : m_paths) {
        names.append(QFileInfo(path).fileName());
    }
    constexpr qsizetype kMaxNames = 4;
    return names.size() > kMaxNames ? tr("%1 + %2 more").arg(names.front()).arg(names.size() - 1)
                                    : names.join(QStringLiteral(" + "));
}

bool FileGroupsFeed::isAnalysed() const {
    return m_kept != nullptr && !m_isReading && !findChild<StoreFindings*>()->isRunning();
}

void FileGroupsFeed::start() {
    if (m_kept == nullptr) {
        auto kept = std::make_shared<KeptGroups>(m_context.registry(), m_context.limits(),
                                                 KeptGroupsOptions{.logs = m_logOptions});
        m_kept = kept;
        m_isReading = true;
        auto* findings = new StoreFindings(m_context, this);
        connect(findings, &StoreFindings::analysed, this, &GroupsFeed::trafficAnalysed);
        connect(this, &GroupsFeed::finished, findings, [this, findings, kept] {
            m_saved ? trafficAnalysed(m_saved->trafficFindings) : findings->analyse(kept->exchanges());
        });
        m_thread = std::thread([this, kept] { read(kept); });
    }
}

void FileGroupsFeed::read(std::shared_ptr<KeptGroups> kept) {
    GroupRows rows;
    TimelineSet timelines;
    std::int64_t lastMs = 0;
    const auto hand = [&](KeptGroupsPiece piece, bool isLast) {
        if (m_saved) {
            piece.events.clear();
            piece.offsets.clear();
        }
        News news;
        news.rows = rows.take(piece.events) ? listingsOf(rows.rows()) : nullptr;
        for (const GroupEvent& event : piece.events) {
            lastMs = std::max(lastMs, event.timeMs);
        }
        timelines.append(std::exchange(piece.events, {}));
        if (isLast) {
            timelines.finish();
        }
        news.timelines = std::make_shared<const TimelineNews>(timelines.takeNews());
        news.lastMs = lastMs;
        news.lags = lagsOf(std::exchange(piece.offsets, {}), m_context.registry());
        news.piece = std::move(piece);
        if (m_saved && isLast) {
            news.rows = std::make_shared<const std::vector<GroupListing>>(m_saved->groups);
            news.timelines = std::make_shared<const TimelineNews>(TimelineNews{m_saved->timelines, {}});
            news.lags = std::make_shared<const std::vector<GroupLag>>(m_saved->lags);
            news.lastMs = m_saved->nowMs;
        }
        news.isLast = isLast;
        // Queued calls of an object that is gone are dropped; the destructor waits for this thread.
        QMetaObject::invokeMethod(
            this, [this, news] { take(news); }, Qt::QueuedConnection);
    };
    KeptGroupsPiece last;
    const auto take = [&](KeptGroupsPiece piece) {
        last = {piece.progress, {}, piece.exchanges, piece.records, piece.faults, piece.damage, {}, piece.logs};
        hand(std::move(piece), false);
    };
    std::vector<std::string> paths;
    std::ranges::transform(std::as_const(m_paths), std::back_inserter(paths), &QString::toStdString);
    kept->read(paths, take, m_cancel);
    hand(std::move(last), true);
}

void FileGroupsFeed::take(const News& news) {
    m_progress = news.piece.progress;
    m_nowMs = news.lastMs;
    m_logs = news.piece.logs;
    if (news.rows != nullptr) {
        m_hasRows = true;
        Q_EMIT listed(news.rows);
    } else if (news.isLast && !m_hasRows) {
        Q_EMIT listed(std::make_shared<const std::vector<GroupListing>>());
    }
    if (!news.timelines->empty()) {
        Q_EMIT timelinesCame(news.timelines);
    }
    if (!news.lags->empty()) {
        Q_EMIT lagsCame(news.lags);
    }
    if (news.isLast) {
        m_isReading = false;
        if (news.piece.progress.failure) {
            Q_EMIT failed(QString::fromStdString(news.piece.progress.failure->text()));
        }
        Q_EMIT finished();
    }
    tellSource(news.piece);
    Q_EMIT progressed();
}

void FileGroupsFeed::tellSource(const KeptGroupsPiece& piece) {
    QStringList parts{name()};
    if (m_saved) {
        parts.append(tr("saved from %1").arg(QString::fromStdString(m_saved->origin)));
    }
    if (piece.exchanges > 0) {
        parts.append(countText(piece.exchanges, tr("exchange"), tr("exchanges")));
    }
    if (piece.records > 0) {
        parts.append(countText(piece.records, tr("batch"), tr("batches")));
    }
    if (!piece.logs.empty()) {
        parts.append(logSourcesText(piece.logs));
    } else if (m_isReading) {
        parts.append(QStringLiteral("%1 %").arg(piece.progress.percent()));
    }
    const bool isCut = !m_isReading && piece.progress.read < piece.progress.size;
    Q_EMIT sourcesChanged(
        {{parts.join(QStringLiteral(" · ")), isCut ? tr("Only the first %1 % of %2 was read; later events are missing.")
                                                         .arg(piece.progress.percent())
                                                         .arg(bytesCountText(piece.progress.size))
                                                   : QString::fromStdString(piece.damage)}});
}

}  // namespace brokerscope
