#include "ui/pages/traffic/proxy/paused_request_bar.h"

#include "core/exchange/frame_facts.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QMenu>
#include <QPushButton>

namespace brokerscope {

PausedRequestBar::PausedRequestBar(const SchemaRegistry& registry, QWidget* parent)
    : MessageBar(parent)
    , m_registry(registry)
    , m_menu(new QMenu(this))
    , m_title(m_menu->addAction(QString()))
    , m_edit(m_menu->addAction(tr("Edit in Compose")))
    , m_forwardEdited(m_menu->addAction(tr("Forward edited")))
    , m_forward(m_menu->addAction(tr("Forward unchanged"))) {
    hideCloseButton();
    m_title->setEnabled(false);
    connect(m_edit, &QAction::triggered, this, [this] {
        m_forwardEdited->setEnabled(true);
        Q_EMIT composeWanted(m_paused);
    });
    connect(m_forwardEdited, &QAction::triggered, this, &PausedRequestBar::forwardEdited);
    connect(m_forward, &QAction::triggered, this, [this] { Q_EMIT resumeWanted(*m_paused, nullptr); });
}

void PausedRequestBar::setPaused(const Exchange* paused) {
    const bool isSame = paused != nullptr && m_paused != nullptr && paused->request == m_paused->request;
    if (isSame || (paused == nullptr && m_paused == nullptr)) {
        return;
    }
    // An open menu must not forward a request other than the one that it names.
    m_menu->close();
    m_paused = paused != nullptr ? std::make_shared<const Exchange>(*paused) : nullptr;
    m_forwardEdited->setEnabled(false);
    if (paused != nullptr) {
        m_title->setText(tr("Paused: %1 v%2 from %3")
                             .arg(apiText(m_registry, *paused), QString::number(paused->apiVersion.value_or(-1)),
                                  QString::fromStdString(paused->client->toString())));
    }
    showPaused();
}

void PausedRequestBar::setMenuInView(bool isInView) {
    if (std::exchange(m_isMenuInView, isInView) != isInView) {
        showPaused();
    }
}

void PausedRequestBar::showPaused() {
    clear();
    if (m_paused == nullptr || m_isMenuInView) {
        return;
    }
    showMessage(StatusKind::Info, m_title->text(), tr("The client waits until its request times out."));
    for (QAction* action : {m_edit, m_forwardEdited, m_forward}) {
        QPushButton* button = addAction(action->text());
        button->setEnabled(action->isEnabled());
        connect(action, &QAction::enabledChanged, button, &QPushButton::setEnabled);
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
    }
}

void PausedRequestBar::forwardEdited() {
    const auto frame = std::make_shared<const ByteBuffer>(m_editedFrame());
    if (frame->empty()) {
        return;  // Compose reports its invalid input
    }
    if (const FrameFacts facts = frameFacts(*frame);
        facts.apiKey == m_paused->apiKey && facts.apiVersion == m_paused->apiVersion) {
        Q_EMIT resumeWanted(*m_paused, frame);
        return;
    }
    setMenuInView(false);
    setNextStep(tr("Compose holds another API or version. Click Edit in Compose to load this request again."));
}

}  // namespace brokerscope
