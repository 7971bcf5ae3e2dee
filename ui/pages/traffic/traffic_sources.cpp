#include "ui/pages/traffic/traffic_sources.h"

#include "core/exchange/summary/malformed_exchange.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/page_metrics.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/job_marker.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <iterator>

namespace brokerscope {

TrafficSources::TrafficSources(std::shared_ptr<const ExchangeStore> live, QWidget* parent)
    : QWidget(parent)
    , m_live(std::move(live))
    , m_shown(m_live)
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_progress(new QProgressBar(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_stop(new QPushButton(tr("Stop following"), this)) {
    followFontWidth(*m_progress, PageMetrics::kProgressWidth);
    m_progress->setAccessibleName(tr("Capture reading progress"));
    m_cancel->setToolTip(tr("Stop reading and keep the exchanges listed so far"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(m_facts, 1);
    layout->addWidget(m_progress);
    layout->addWidget(m_cancel);
    layout->addWidget(m_stop);
    connect(m_stop, &QPushButton::clicked, m_cancel, &QPushButton::clicked);
    new JobMarker(tr("reading the capture"), *m_progress, *m_cancel);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (m_feed) {
            m_feed->cancel();
        }
    });
    hide();
}

void TrafficSources::setFeed(InvestigationFeed* feed) {
    if (m_feed) {
        m_feed->disconnect(this);
    }
    m_feed = feed;
    const auto before = std::exchange(m_shown, feed != nullptr && !feed->isLive() ? feed->exchanges() : m_live);
    m_counted = ExchangeId::None;
    m_problems = 0;
    m_hasClients = false;
    if (feed != nullptr) {
        connect(feed, &InvestigationFeed::changed, this, &TrafficSources::showSnapshot);
        connect(feed, &QObject::destroyed, this, [this] { setFeed(nullptr); });
    }
    if (!paths().isEmpty()) {
        m_feed->start();
        countProblems();
    }
    showFacts();
    if (before != m_shown) {
        Q_EMIT chosen();
    }
    Q_EMIT findingsChanged();
}

void TrafficSources::showSnapshot(const InvestigationSnapshot& before) {
    const InvestigationSnapshot& now = m_feed->snapshot();
    if (now.findings != before.findings || now.delivery != before.delivery) {
        Q_EMIT findingsChanged();
    }
    if (!isCapture()) {
        return;
    }
    countProblems();
    showFacts();
    if (now.isFinished && !now.files.captures.archiveDamage.empty()) {
        Q_EMIT archiveDamaged(QString::fromStdString(now.files.captures.archiveDamage));
    }
    Q_EMIT grew();
}

QString TrafficSources::name() const {
    const QString first = QFileInfo(path()).fileName();
    return !isCapture()         ? tr("This session")
           : paths().size() > 1 ? tr("%1 and %2 more").arg(first, QString::number(paths().size() - 1))
                                : first;
}

QStringList TrafficSources::paths() const {
    QStringList all;
    if (m_feed && isCapture()) {
        std::ranges::transform(m_feed->sources().files.exchangeFiles(), std::back_inserter(all),
                               &QString::fromStdString);
    }
    return all;
}

QString TrafficSources::facts() const {
    return m_facts->text();
}

void TrafficSources::countProblems() {
    for (const auto& exchange : m_shown->since(m_counted)) {
        m_counted = exchange->id;
        m_hasClients = m_hasClients || (exchange->client != nullptr && !exchange->internal);
        m_problems += hasProblem(*exchange) && (!exchange->internal || isMalformed(*exchange)) ? 1 : 0;
    }
}

QString TrafficSources::status() const {
    if (paths().isEmpty()) {
        return {};
    }
    return tr("%1: %2").arg(name(), countText(m_feed->snapshot().files.exchanges, tr("exchange"), tr("exchanges")));
}

QString TrafficSources::factsOfFiles() const {
    CapturePiece last = m_feed->snapshot().files.captures;
    if (last.progress.size == 0) {
        last.progress = m_feed->snapshot().files.progress;  // they could not be opened
    }
    if (last.progress.failure && last.exchanges == 0) {
        return QString::fromStdString(last.progress.failure->text());
    }
    QStringList texts{bytesCountText(last.progress.size)};
    // A recording has none.
    if (last.packets > 0) {
        texts.append(countText(last.packets, tr("packet"), tr("packets")));
    }
    texts.append(countText(last.connections, tr("connection"), tr("connections")));
    for (const std::string& skipped : last.skipped) {
        texts.append(QString::fromStdString(skipped));
    }
    if (last.remarks > 0) {
        texts.append(countText(last.remarks, tr("capture diagnostic"), tr("capture diagnostics")));
        std::ranges::transform(last.firstRemarks, std::back_inserter(texts), &QString::fromStdString);
    }
    if (const std::uint64_t evicted = m_shown->status().evicted; evicted > 0) {
        texts.append(tr("oldest %1 dropped").arg(grouped(static_cast<std::int64_t>(evicted))));
    }
    if (last.progress.failure) {
        texts.append(QString::fromStdString(last.progress.failure->text()));
    } else if (!isReading() && last.progress.read < last.progress.size) {
        texts.append(tr("stopped at %1 %").arg(last.progress.percent()));
    }
    return texts.join(QStringLiteral(" · "));
}

void TrafficSources::showFacts() {
    const FileProgress progress = m_feed ? m_feed->snapshot().files.progress : FileProgress();
    m_facts->setText(paths().isEmpty() ? QString() : factsOfFiles());
    m_progress->setValue(progress.read > 0 ? progress.percent() : 0);
    m_progress->setVisible(isReading());
    const bool isFollowing = m_feed && m_feed->snapshot().files.isFollowing;
    m_stop->setVisible(isFollowing);
    m_cancel->setVisible(isReading());
    setVisible(!paths().isEmpty());
}

}  // namespace brokerscope
