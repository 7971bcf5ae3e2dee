#include "ui/pages/traffic/traffic_sources.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/page_metrics.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/job_marker.h"

#include <QComboBox>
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
    , m_chooser(new QComboBox(this))
    , m_facts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_progress(new QProgressBar(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_again(new QPushButton(tr("Reload"), this))
    , m_close(new QPushButton(tr("Close"), this)) {
    m_chooser->addItem(tr("This session"));
    m_chooser->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_chooser->setAccessibleName(tr("Traffic source"));
    followFontWidth(*m_progress, PageMetrics::kProgressWidth);
    m_progress->setAccessibleName(tr("Capture reading progress"));
    m_cancel->setToolTip(tr("Stop reading and keep the exchanges listed so far"));
    m_close->setToolTip(tr("Close the capture"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(m_chooser);
    layout->addWidget(m_facts, 1);
    layout->addWidget(m_progress);
    layout->addWidget(m_cancel);
    layout->addWidget(m_again);
    layout->addWidget(m_close);
    connect(m_chooser, &QComboBox::currentIndexChanged, this, &TrafficSources::showSource);
    new JobMarker(tr("reading the capture"), *m_progress, *m_cancel);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (Capture* capture = shownCapture()) {
            capture->reading.cancel();
        }
    });
    connect(m_close, &QPushButton::clicked, this, [this] { m_beforeClosing([this] { closeShown(); }); });
    connect(m_again, &QPushButton::clicked, this, [this] { m_beforeClosing([this] { readAgain(); }); });
    hide();
}

TrafficSources::~TrafficSources() = default;

void TrafficSources::openCapture(const QStringList& paths) {
    Q_EMIT opened(paths.front());
    const auto open =
        std::ranges::find_if(m_captures, [&paths](const auto& capture) { return capture->paths == paths; });
    if (open != m_captures.end()) {
        m_chooser->setCurrentIndex(static_cast<int>(open - m_captures.begin()) + 1);
        return;
    }
    m_captures.push_back(std::make_unique<Capture>());
    Capture& capture = *m_captures.back();
    capture.paths = paths;
    std::vector<std::string> files;
    std::ranges::transform(paths, std::back_inserter(files), &QString::toStdString);
    capture.store = std::make_shared<ExchangeStore>(kCaptureLimits);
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
    const QString first = QFileInfo(paths.front()).fileName();
    m_chooser->addItem(paths.size() == 1 ? first : tr("%1 and %2 more").arg(first, QString::number(paths.size() - 1)));
    m_chooser->setItemData(m_chooser->count() - 1, paths.join(u'\n'), Qt::ToolTipRole);
    setVisible(true);
    m_chooser->setCurrentIndex(m_chooser->count() - 1);
}

void TrafficSources::showLive() {
    m_chooser->setCurrentIndex(0);
}

void TrafficSources::showSource(int source) {
    m_shown = source > 0 ? m_captures[static_cast<std::size_t>(source - 1)]->store
                         : std::shared_ptr<const ExchangeStore>(m_live);
    showFacts();
    Q_EMIT chosen();
}

TrafficSources::Capture* TrafficSources::shownCapture() const {
    const int source = m_chooser->currentIndex();
    return source > 0 ? m_captures[static_cast<std::size_t>(source - 1)].get() : nullptr;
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

QString TrafficSources::name() const {
    return m_chooser->currentText();
}

QString TrafficSources::facts() const {
    return m_facts->text();
}

void TrafficSources::countProblems(Capture& capture) {
    for (const auto& exchange : capture.store->since(capture.counted)) {
        capture.counted = exchange->id;
        capture.problems += hasProblem(*exchange) ? 1 : 0;
    }
}

QString TrafficSources::status() const {
    const Capture* capture = shownCapture();
    if (capture == nullptr) {
        return {};
    }
    return tr("%1: %2").arg(name(), countText(capture->last.exchanges, tr("exchange"), tr("exchanges")));
}

std::uint64_t TrafficSources::warnings() const {
    return isCapture() ? shownCapture()->problems : 0;
}

bool TrafficSources::hasClients() const {
    return isCapture() && shownCapture()->last.packets > 0;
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
    m_again->setVisible(capture != nullptr && !isReading());
    m_close->setVisible(capture != nullptr);
}

void TrafficSources::closeShown() {
    const int source = m_chooser->currentIndex();
    if (source <= 0) {
        return;
    }
    {
        const QSignalBlocker quiet(m_chooser);
        m_chooser->setCurrentIndex(0);
        m_chooser->removeItem(source);
    }
    m_captures.erase(m_captures.begin() + (source - 1));
    showSource(0);
    setVisible(!m_captures.empty());
}

void TrafficSources::readAgain() {
    if (const QStringList files = paths(); !files.isEmpty()) {
        closeShown();
        openCapture(files);
    }
}

void TrafficSources::cancel() {
    for (const auto& capture : m_captures) {
        capture->reading.cancel();
    }
}

}  // namespace brokerscope
