#include "ui/pages/traffic/traffic_sources.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/page_metrics.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/job_marker.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalBlocker>

#include <algorithm>
#include <iterator>

namespace brokerscope {
namespace {

// Of one capture: more than of a run, since a file does not go on for days.
constexpr ExchangeStoreLimits kCaptureLimits{1'000'000, std::uint64_t{1} << 30};

}  // namespace

TrafficSources::TrafficSources(const ReadingContext& context, std::shared_ptr<const ExchangeStore> live,
                               QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_live(std::move(live))
    , m_shown(m_live)
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_progress(new QProgressBar(this))
    , m_cancel(new QPushButton(tr("Cancel"), this)) {
    followFontWidth(*m_progress, PageMetrics::kProgressWidth);
    m_progress->setAccessibleName(tr("Capture reading progress"));
    m_cancel->setToolTip(tr("Stop reading and keep the exchanges listed so far"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(m_facts, 1);
    layout->addWidget(m_progress);
    layout->addWidget(m_cancel);
    new JobMarker(tr("reading the capture"), *m_progress, *m_cancel);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (Capture* capture = shownCapture()) {
            capture->reading.cancel();
        }
    });
    hide();
}

TrafficSources::~TrafficSources() = default;

void TrafficSources::openCapture(const QStringList& paths, int revision) {
    std::erase_if(m_captures,
                  [&](const auto& capture) { return capture->paths == paths && capture->revision != revision; });
    const auto open =
        std::ranges::find_if(m_captures, [&paths](const auto& capture) { return capture->paths == paths; });
    if (open != m_captures.end()) {
        showSource(open->get());
        return;
    }
    m_captures.push_back(std::make_unique<Capture>());
    Capture& capture = *m_captures.back();
    capture.paths = paths;
    capture.revision = revision;
    std::vector<std::string> files;
    std::ranges::transform(paths, std::back_inserter(files), &QString::toStdString);
    capture.store = std::make_shared<ExchangeStore>(kCaptureLimits);
    if (paths.isEmpty()) {
        showSource(&capture);
        return;
    }
    capture.reading.start(
        this, readCaptures(std::move(files), m_context.registry(), capture.store, m_context.limits()),
        [this, &capture](const CapturePiece& piece) {
            capture.last = piece;
            countProblems(capture);
            if (&capture == shownCapture()) {
                showFacts();
                Q_EMIT grew();
            }
        },
        [this, &capture] {
            showFacts();
            if (!capture.last.archiveDamage.empty()) {
                Q_EMIT archiveDamaged(QString::fromStdString(capture.last.archiveDamage));
            }
            Q_EMIT grew();
        });
    showSource(&capture);
}

void TrafficSources::showLive() {
    showSource(nullptr);
}

void TrafficSources::showSource(const Capture* capture) {
    const auto before = std::exchange(m_shown, capture != nullptr ? capture->store : m_live);
    showFacts();
    if (before != m_shown) {
        Q_EMIT chosen();
    }
}

TrafficSources::Capture* TrafficSources::shownCapture() const {
    const auto shown =
        std::ranges::find_if(m_captures, [this](const auto& capture) { return capture->store == m_shown; });
    return shown != m_captures.end() ? shown->get() : nullptr;
}

std::shared_ptr<const ExchangeStore> TrafficSources::storeOf(const QStringList& paths) const {
    const auto open = std::ranges::find(m_captures, paths, &Capture::paths);
    return open != m_captures.end() ? (*open)->store : nullptr;
}

void TrafficSources::closeAllBut(const QList<QStringList>& open) {
    std::erase_if(m_captures,
                  [&open](const auto& capture) { return !capture->paths.isEmpty() && !open.contains(capture->paths); });
    showSource(shownCapture());
}

QString TrafficSources::name() const {
    const QString first = QFileInfo(path()).fileName();
    return !isCapture()         ? tr("This session")
           : paths().size() > 1 ? tr("%1 and %2 more").arg(first, QString::number(paths().size() - 1))
                                : first;
}

bool TrafficSources::isCapture() const {
    return shownCapture() != nullptr;
}

bool TrafficSources::isReading() const {
    const Capture* capture = shownCapture();
    return capture != nullptr && capture->reading.isRunning();
}

QStringList TrafficSources::paths() const {
    return isCapture() ? shownCapture()->paths : QStringList();
}

QString TrafficSources::facts() const {
    return m_facts->text();
}

void TrafficSources::countProblems(Capture& capture) {
    for (const auto& exchange : capture.store->since(capture.counted)) {
        capture.counted = exchange->id;
        capture.hasClients = capture.hasClients || (exchange->client != nullptr && !exchange->internal);
        capture.problems += hasProblem(*exchange) ? 1 : 0;
    }
}

QString TrafficSources::status() const {
    const Capture* capture = shownCapture();
    if (paths().isEmpty()) {
        return {};
    }
    return tr("%1: %2").arg(name(), countText(capture->last.exchanges, tr("exchange"), tr("exchanges")));
}

std::uint64_t TrafficSources::warnings() const {
    return isCapture() ? shownCapture()->problems : 0;
}

bool TrafficSources::hasClients() const {
    return isCapture() && shownCapture()->hasClients;
}

QString TrafficSources::factsOf(const Capture& capture) const {
    const CapturePiece& last = capture.last;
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
    if (const std::uint64_t evicted = capture.store->status().evicted; evicted > 0) {
        texts.append(tr("oldest %1 dropped").arg(grouped(static_cast<std::int64_t>(evicted))));
    }
    if (last.progress.failure) {
        texts.append(QString::fromStdString(last.progress.failure->text()));
    } else if (!capture.reading.isRunning() && last.progress.read < last.progress.size) {
        texts.append(tr("stopped at %1 %").arg(last.progress.percent()));
    }
    return texts.join(QStringLiteral(" · "));
}

void TrafficSources::showFacts() {
    const Capture* capture = shownCapture();
    m_facts->setText(capture != nullptr ? factsOf(*capture) : tr("live"));
    m_progress->setValue(capture != nullptr && capture->last.progress.read > 0 ? capture->last.progress.percent() : 0);
    m_progress->setVisible(isReading());
    m_cancel->setVisible(isReading());
    setVisible(!paths().isEmpty());
}

void TrafficSources::cancel() {
    for (const auto& capture : m_captures) {
        capture->reading.cancel();
    }
}

}  // namespace brokerscope
