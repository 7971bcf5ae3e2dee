#include "ui/parts/preview_pane.h"

#include "ui/style/destructive_button.h"
#include "ui/style/metrics.h"
#include "ui/widgets/title_bar.h"

#include <QBoxLayout>
#include <QKeyEvent>

namespace brokerscope {

PreviewPane::PreviewPane(QWidget* parent)
    : QFrame(parent)
    , m_title(new TitleBar(tr("Before you send"), TitleBar::Height::Panel, this))
    , m_preview(new ClusterPreview(this))
    , m_send(new QPushButton(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_waiver(new QCheckBox(tr("Don't ask again"), this)) {
    setFrameShape(QFrame::StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_send->setDefault(true);
    m_waiver->hide();
    connect(m_preview, &ClusterPreview::reviewed, this, &PreviewPane::followReview);
    connect(m_preview, &ClusterPreview::incrementalRequested, this, &PreviewPane::incrementalRequested);
    connect(m_cancel, &QPushButton::clicked, this, &PreviewPane::withdraw);
    connect(m_send, &QPushButton::clicked, this, [this] {
        if (m_isAsking) {
            withdraw();
            Q_EMIT confirmed();
        }
    });
    setTabOrder(m_send, m_cancel);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    buttons->setSpacing(Metrics::Spacing);
    buttons->addWidget(m_send);
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_waiver);
    buttons->addStretch();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(m_title);
    layout->addWidget(m_preview, 1);
    layout->addLayout(buttons);  // last, so that they stay in place when the preview arrives
    hide();
}

void PreviewPane::ask(WriteQuestion question) {
    m_preview->ask(std::move(question));
    updateButton();
    if (!std::exchange(m_isAsking, true)) {
        Q_EMIT askingChanged(true);
        show();
        (m_send->isEnabled() ? m_send : m_cancel)->setFocus(Qt::OtherFocusReason);
    }
}

void PreviewPane::withdraw() {
    if (std::exchange(m_isAsking, false)) {
        const bool hadFocus = isAncestorOf(window()->focusWidget());
        hide();
        m_preview->withdraw();
        Q_EMIT askingChanged(false);
        if (hadFocus) {
            Q_EMIT focusReleased();
        }
    }
}

void PreviewPane::followReview() {
    const bool wasWaiting = !m_send->isEnabled();
    updateButton();
    if (!m_preview->refusal().isEmpty()) {
        m_waiver->hide();
    }
    // A key that is pressed too early must not write to another cluster.
    const bool staysInCluster = destinationWarnings(previews()).empty();
    if (wasWaiting && m_send->isEnabled() && window()->focusWidget() == m_cancel && staysInCluster) {
        m_send->setFocus(Qt::OtherFocusReason);
    }
}

void PreviewPane::updateButton() {
    m_send->setText(m_preview->action());
    m_send->setEnabled(m_preview->refusal().isEmpty() && !m_preview->isWaiting());
    m_send->setProperty(kDestructiveProperty, m_preview->refusal().isEmpty() && m_preview->isDestructive());
    m_send->update();
}

void PreviewPane::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        withdraw();
    } else {
        QFrame::keyPressEvent(event);
    }
}

}  // namespace brokerscope
