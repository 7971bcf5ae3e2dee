#include "ui/pages/compose/delivery_bar.h"

#include "ui/style/metrics.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>

namespace brokerscope {
namespace {

constexpr int kUsualWritePauseMs = 10;

}  // namespace

DeliveryBar::DeliveryBar(QWidget* parent)
    : QWidget(parent)
    , m_piece(new QSpinBox(this))
    , m_pause(new QSpinBox(this))
    , m_first(new QCheckBox(tr("Skip ApiVersions"), this)) {
    m_piece->setRange(0, WritePace::kLargestPiece);
    m_piece->setSpecialValueText(tr("all"));
    m_pause->setRange(0, static_cast<int>(WritePace::kLongestPause.count()));
    m_pause->setValue(kUsualWritePauseMs);
    m_pause->setSuffix(tr(" ms"));
    m_pause->setEnabled(false);
    connect(m_piece, &QSpinBox::valueChanged, this, [this](int bytes) { m_pause->setEnabled(bytes > 0); });
    auto* usual = new QPushButton(tr("Use defaults"), this);
    connect(usual, &QPushButton::clicked, this, &QWidget::hide);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    for (const auto& [caption, box] : {std::pair{tr("Bytes per write"), m_piece}, {tr("Pause"), m_pause}}) {
        box->setAccessibleName(caption);
        layout->addWidget(new QLabel(caption, this));
        layout->addWidget(box);
    }
    layout->addWidget(m_first, 1);
    layout->addWidget(usual);
    setFocusProxy(m_piece);
    hide();
}

Delivery DeliveryBar::delivery() const {
    if (isHidden()) {
        return {};
    }
    const WritePace pace{static_cast<std::size_t>(m_piece->value()), std::chrono::milliseconds(m_pause->value())};
    return {pace.pieceBytes > 0 ? pace : WritePace(), m_first->isChecked()};
}

void DeliveryBar::showDelivery(const Delivery& delivery) {
    m_piece->setValue(static_cast<int>(delivery.pace.pieceBytes));
    m_pause->setValue(delivery.pace.pieceBytes > 0 ? static_cast<int>(delivery.pace.pause.count())
                                                   : kUsualWritePauseMs);
    m_first->setChecked(delivery.skipsApiVersions);
    setVisible(delivery != Delivery());
}

}  // namespace brokerscope
