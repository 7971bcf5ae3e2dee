#include "ui/pages/compose/request/send_confirmation.h"

#include "core/workbench/raw_request.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/request_outcome.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/widgets/message_bar.h"

#include "core/exchange/brokers/node_values.h"
#include "core/value/json_reader.h"
#include "core/value/json_writer.h"
#include "ui/pages/compose/request/tab_controller.h"
#include <QCheckBox>
#include <QPushButton>

namespace brokerscope {

SendConfirmation::SendConfirmation(CurrentTab& current, RequestSender& sender, TabController& tabs,
                                   ComposeHeader& header, PreviewPane& pane, MessageBar& messages, QWidget& parent)
    : QObject(&parent)
    , m_current(current)
    , m_sender(sender)
    , m_tabs(tabs)
    , m_header(header)
    , m_messages(messages)
    , m_workbench(sender.workbench())
    , m_context(current.context())
    , m_pane(pane) {
    connect(&current.draft(), &DraftModel::draftChanged, this, &SendConfirmation::follow);
    connect(&header.target(), &TargetBox::targetChanged, this, &SendConfirmation::follow);
    connect(&tabs, &TabController::currentChanged, this, &SendConfirmation::withdraw);
    connect(&sender, &RequestSender::started, this, &SendConfirmation::withdraw);
    connect(&m_pane, &PreviewPane::askingChanged, this, &SendConfirmation::followAsking);
    connect(&m_pane, &PreviewPane::incrementalRequested, this, &SendConfirmation::openIncremental);
    connect(&m_pane, &PreviewPane::focusReleased, &header.sendButton(), qOverload<>(&QWidget::setFocus));
    connect(&m_pane, &PreviewPane::confirmed, this, &SendConfirmation::confirm);
}

void SendConfirmation::leaveCluster() {
    m_waivedApis.clear();
    withdraw();
}

void SendConfirmation::followAsking(bool isAsking) {
    if (isAsking) {
        m_header.beginQuestion(&m_pane);
    } else {
        m_header.endQuestion(&m_pane);
    }
}

void SendConfirmation::confirm() {
    if (m_pane.waiver().isChecked()) {
        m_waivedApis.insert(m_asked.api);
    }
    m_sender.send(true);
}

bool SendConfirmation::hasTypedAddress() const {
    return m_header.target().target().value_or(RequestTarget()).kind == TargetKind::Address;
}

// Its body is that of AlterConfigs, with an operation that defaults to SET.
void SendConfirmation::openIncremental() {
    const std::int16_t apiKey = m_context.registry().apiByName("IncrementalAlterConfigs")->key;
    const auto version = static_cast<std::int16_t>(m_current.newestVersion(apiKey));
    auto body = m_context.registry().request(apiKey, version).and_then([this](const auto& layout) {
        return draftFromJson(layout->spec, toJson(bodyOf(m_current.tree())));
    });
    if (!body) {
        Q_EMIT failed(QString::fromStdString(body.error().text()));
        return;
    }
    m_tabs.openComposed({apiKey, version, m_header.target().value().toStdString(), {}, std::move(body->draft), {}}, {});
    askIfNeeded();
}

// The rule of the command line and of read-only mode.
std::optional<SendConfirmation::Change> SendConfirmation::change() const {
    const ByteBuffer frame = m_current.frame();
    const auto found = changeByRawBytes(m_context.registry(), frame, {{}, true}, m_context.limits());
    if (!found) {
        return std::nullopt;
    }
    if (found->what.empty()) {
        const QString api = m_current.sentApiName();
        return Change{api, tr("%1 cannot be decoded and may modify the cluster.").arg(api)};
    }
    const QString api = QString::fromStdString(found->subject);
    const std::vector<ByteBuffer> requests = wholeRequests(frame);
    const bool isOneRequest = requests.size() == 1 && requests.front().size() == frame.size();
    return Change{api, isOneRequest ? QString() : tr("These bytes contain %1, which modifies the cluster.").arg(api)};
}

bool SendConfirmation::mayBeWaived(const QString& caveat) const {
    return caveat.isEmpty() && !hasTypedAddress();
}

bool SendConfirmation::askIfNeeded() {
    const auto found = change();
    // Read-only mode refuses by itself.
    if (!found || m_workbench.settings().readOnly ||
        (mayBeWaived(found->caveat) && (m_waivedApis.contains(found->api) || m_current.isRoutineStep()))) {
        return false;
    }
    m_reason.clear();
    ask(*found);
    return true;
}

void SendConfirmation::sendOrAsk() {
    if (!askIfNeeded()) {
        m_sender.send(m_current.secondClusterId().isEmpty() &&
                      (change() || m_waivedApis.contains(m_current.sentApiName())));
    }
}

void SendConfirmation::askBecause(const QString& reason) {
    m_reason = reason;
    ask({m_current.sentApiName()});
}

void SendConfirmation::ask(const Change& asked) {
    m_asked = asked;
    m_messages.clear();
    m_pane.waiver().setChecked(false);
    m_pane.waiver().setVisible(mayBeWaived(asked.caveat));
    m_pane.waiver().setToolTip(tr("Applies to %1 in this window, until it connects again").arg(asked.api));
    withdraw();
    review(0);
}

void SendConfirmation::follow() {
    constexpr int kTypingPauseMs = 250;
    if (!isAsking()) {
        return;
    }
    // A review would log in at each address that arises while one is typed.
    const bool isNewAddress = hasTypedAddress() && m_header.target().value() != m_described.second;
    if (!m_current.draft().invalidFields().isEmpty() || !m_header.target().target() || isNewAddress ||
        change() != (m_reason.isEmpty() ? std::optional(m_asked) : std::nullopt)) {
        withdraw();  // this is another request now
    } else if (m_described != std::pair(m_current.frame(), m_header.target().value())) {
        review(kTypingPauseMs);
    }
}

void SendConfirmation::review(int delayMs) {
    m_described = {m_current.frame(), m_header.target().value()};
    const QString fixed = m_reason.isEmpty() ? m_asked.caveat : m_reason;
    const auto headline = [this, fixed](const std::vector<WritePreview>& previews) {
        const std::int32_t brokerId = previews.empty() ? -1 : previews.front().destination.brokerId;
        return fixed.isEmpty()
                   ? changeQuestion(m_current.tree(), m_asked.api, brokerId, m_current.names(), m_context.limits())
                   : fixed;
    };
    std::vector<PlannedRequest> planned;
    planned.push_back({m_sender.requestTo(m_header.target().target().value_or(RequestTarget()))});
    WriteQuestion question{.source = {&m_workbench, m_workbench.settings(), m_current.cluster()},
                           .requests = plannedList(std::move(planned)),
                           .button = tr("Send %1").arg(m_asked.api),
                           .headline = headline,
                           .countsEffects = fixed.isEmpty(),
                           .mayConfirmUnread = !hasTypedAddress(),
                           .delayMs = delayMs};
    if (!m_current->stored.alsoSendTo.empty()) {
        question.warning = tr("Writes are not sent to the second cluster.");
    }
    m_pane.ask(std::move(question));
}

}  // namespace brokerscope
