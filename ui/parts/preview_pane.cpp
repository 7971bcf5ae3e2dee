#include "ui/parts/preview_pane.h"

#include "ui/style/destructive_button.h"
#include "ui/style/metrics.h"
#include "ui/widgets/title_bar.h"

#include <QBoxLayout>
#include <QKeyEvent>

#include <algorithm>

namespace brokerscope {

PreviewPane::PreviewPane(QWidget* parent)
    : QFrame(parent)
    , m_title(new TitleBar(tr("Before you send"), TitleBar::Height::Panel, this))
    , m_parts(new QVBoxLayout)
    , m_first(addPart())
    , m_send(new QPushButton(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_waiver(new QCheckBox(tr("Don't ask again"), this)) {
    setFrameShape(QFrame::StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_send->setDefault(true);
    m_waiver->hide();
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
    layout->addLayout(m_parts, 1);
    layout->addLayout(buttons);  // last, so that they stay in place when the preview arrives
    hide();
}

ClusterPreview* PreviewPane::addPart() {
    auto* part = new ClusterPreview(this);
    m_parts->addWidget(part, 1);
    connect(part, &ClusterPreview::reviewed, this, &PreviewPane::followReview);
    connect(part, &ClusterPreview::incrementalRequested, this, &PreviewPane::incrementalRequested);
    return part;
}

void PreviewPane::ask(WriteQuestion question, std::optional<WriteQuestion> ofSecondCluster) {
    m_first->ask(std::move(question));
    m_hasSecond = ofSecondCluster.has_value();
    if (ofSecondCluster) {
        if (m_second == nullptr) {
            m_second = addPart();
            setTabOrder(&m_first->table(), &m_second->table());
        }
        m_second->ask(std::move(*ofSecondCluster));
        m_second->show();
    } else if (m_second != nullptr) {
        m_second->withdraw();
        m_second->hide();
    }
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
        m_first->withdraw();
        if (m_hasSecond) {
            m_second->withdraw();
        }
        Q_EMIT askingChanged(false);
        if (hadFocus) {
            Q_EMIT focusReleased();
        }
    }
}

std::vector<const ClusterPreview*> PreviewPane::writtenParts() const {
    std::vector<const ClusterPreview*> parts{m_first, second()};
    std::erase_if(parts, [](const ClusterPreview* part) { return part == nullptr || !part->refusal().isEmpty(); });
    return parts;
}

void PreviewPane::followReview() {
    const bool wasWaiting = !m_send->isEnabled();
    updateButton();
    const std::vector<const ClusterPreview*> parts = writtenParts();
    if (parts.empty()) {
        m_waiver->hide();
    }
    // A key that is pressed too early must not write to another cluster.
    const bool staysInCluster = !m_hasSecond && destinationWarnings(previews()).empty();
    if (wasWaiting && m_send->isEnabled() && window()->focusWidget() == m_cancel && staysInCluster) {
        m_send->setFocus(Qt::OtherFocusReason);
    }
}

void PreviewPane::updateButton() {
    const std::vector<const ClusterPreview*> parts = writtenParts();
    QString text = m_first->action();
    if (parts.size() > 1) {
        text = tr("%1 (both clusters)").arg(m_first->question().button);
    } else if (m_hasSecond && !parts.empty()) {
        QString name = parts.front()->question().cluster.name;
        text = tr("%1 (%2 only)").arg(m_first->question().button, name.replace(u'&', QStringLiteral("&&")));
    }
    m_send->setText(text);
    m_send->setEnabled(!parts.empty() && std::ranges::none_of(parts, &ClusterPreview::isWaiting));
    m_send->setProperty(kDestructiveProperty, std::ranges::any_of(parts, &ClusterPreview::isDestructive));
    m_send->update();
}

void PreviewPane::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        withdraw();
    } else {
        QFrame::keyPressEvent(event);
    }
}

void PreviewPane::resizeEvent(QResizeEvent* event) {
    constexpr int kMinLettersSideBySide = 240;
    QFrame::resizeEvent(event);
    const bool isWide = width() >= kMinLettersSideBySide * fontMetrics().averageCharWidth();
    m_parts->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

}  // namespace brokerscope
