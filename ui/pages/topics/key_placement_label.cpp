#include "ui/pages/topics/key_placement_label.h"

#include "core/workbench/produce/key_placement.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QEvent>

namespace brokerscope {
namespace {

constexpr int kKeyCheckIntervalMs = 1'000;

}  // namespace

KeyPlacementLabel::KeyPlacementLabel(const TopicRowsModel& model, QWidget* parent) : QLabel(parent), m_model(model) {
    setTextFormat(Qt::RichText);
    setWordWrap(true);
    setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing / 2);
    hide();
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &KeyPlacementLabel::refresh);
}

void KeyPlacementLabel::begin(int partitions) {
    m_partitions = partitions;
    m_work.cancel();
    m_text.clear();
    m_partitioner = Partitioner::Java;
    showText();
}

void KeyPlacementLabel::refreshSoon() {
    if (!m_delay.isActive()) {
        m_delay.start(kKeyCheckIntervalMs);
    }
}

void KeyPlacementLabel::refresh() {
    if (m_partitions == 1 || !m_model.context().decodedAs.empty()) {
        return;
    }
    if (m_work.isRunning()) {
        refreshSoon();
        return;
    }
    m_work.start(
        this,
        [partitions = m_partitions, chunks = m_model.pieces(),
         limits = m_model.context().limits](const CancelToken& cancel) {
            KeyPlacement placement(partitions);
            placement.addRecords(chunks, limits, cancel);
            return std::tuple(QString::fromStdString(placement.text()), placement.hasSplitKeys(),
                              placement.partitioner());
        },
        [this](const auto& result) {
            std::tie(m_text, m_isWarning, m_partitioner) = result;
            showText();
        });
}

std::optional<Partitioner> KeyPlacementLabel::partitioner(Partitioner fallback) const {
    if (m_partitions <= 1) {
        return fallback;
    }
    if (!m_text.isEmpty() && m_partitioner.value_or(fallback) == fallback) {
        return m_partitioner;
    }
    KeyPlacement placement(m_partitions);
    placement.addRecords(m_model.pieces(), m_model.context().limits, {});
    return placement.partitioner(fallback);
}

void KeyPlacementLabel::showText() {
    const Palette& colours = Palette::of(palette());
    setText(QStringLiteral("<span style='color:%1'>%2</span>")
                .arg((m_isWarning ? colours.warning : colours.muted).name(), m_text.toHtmlEscaped()));
    const bool keysFit = !m_isWarning && m_partitioner.has_value();
    setVisible(!m_text.isEmpty() && !keysFit);
}

void KeyPlacementLabel::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        showText();
    }
}

}  // namespace brokerscope
