#include "ui/pages/compose/request/delivery_bar.h"

#include "ui/style/metrics.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace brokerscope {
namespace {

constexpr int kUsualWritePauseMs = 10;
constexpr int kDefaultTimeoutSeconds = 30;
constexpr int kMaxTimeoutSeconds = 3600;

}  // namespace

DeliveryBar::DeliveryBar(QWidget* parent)
    : QWidget(parent)
    , m_timeout(new WholeNumberBox(1, kMaxTimeoutSeconds, this))
    , m_piece(new WholeNumberBox(0, WritePace::kLargestPiece, this))
    , m_pause(new WholeNumberBox(0, WritePace::kLongestPause.count(), this))
    , m_first(new QCheckBox(tr("Skip ApiVersions"), this)) {
    m_timeout->setUnit(tr("s"));
    m_timeout->setValue(kDefaultTimeoutSeconds);
    m_piece->setValue(0);
    m_piece->setToolTip(tr("0 writes the whole frame at once"));
    m_pause->setUnit(tr("ms"));
    m_pause->setValue(kUsualWritePauseMs);
    m_pause->setEnabled(false);
    connect(m_piece, &WholeNumberBox::textChanged, this, [this] { m_pause->setEnabled(m_piece->value() != 0); });
    auto* usual = new QPushButton(tr("Use defaults"), this);
    connect(usual, &QPushButton::clicked, this, [this] {
        m_timeout->setValue(kDefaultTimeoutSeconds);
        hide();
    });
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    for (const auto& [caption, box] :
         {std::pair{tr("Timeout"), m_timeout}, {tr("Bytes per write"), m_piece}, {tr("Pause"), m_pause}}) {
        box->setAccessibleName(caption);
        layout->addWidget(new QLabel(caption, this));
        layout->addWidget(box);
    }
    layout->addWidget(m_first, 1);
    layout->addWidget(usual);
    setFocusProxy(m_piece);
    hide();
}

std::chrono::milliseconds DeliveryBar::timeout() const {
    return std::chrono::seconds(m_timeout->value().value_or(kDefaultTimeoutSeconds));
}

Delivery DeliveryBar::delivery() const {
    if (isHidden()) {
        return {};
    }
    const WritePace pace{static_cast<std::size_t>(m_piece->value().value_or(0)),
                         std::chrono::milliseconds(m_pause->value().value_or(0))};
    return {pace.pieceBytes > 0 ? pace : WritePace(), m_first->isChecked()};
}

void DeliveryBar::showDelivery(const Delivery& delivery, std::chrono::milliseconds timeout) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(timeout).count();
    m_timeout->setValue(seconds > 0 ? seconds : kDefaultTimeoutSeconds);
    m_piece->setValue(static_cast<int>(delivery.pace.pieceBytes));
    m_pause->setValue(delivery.pace.pieceBytes > 0 ? static_cast<int>(delivery.pace.pause.count())
                                                   : kUsualWritePauseMs);
    m_first->setChecked(delivery.skipsApiVersions);
    setVisible(delivery != Delivery() || m_timeout->value() != kDefaultTimeoutSeconds);
}

}  // namespace brokerscope
