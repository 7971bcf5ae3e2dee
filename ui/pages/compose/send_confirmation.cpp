#include "ui/pages/compose/send_confirmation.h"

#include "core/workbench/raw_request.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/compose_header.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/request_objects.h"
#include "ui/pages/compose/request_outcome.h"
#include "ui/pages/compose/target_box.h"
#include "ui/widgets/message_bar.h"

#include "core/topology/node_values.h"
#include "core/value/json_reader.h"
#include "core/value/json_writer.h"
#include "ui/pages/compose/tab_controller.h"
#include <QCheckBox>
#include <QPushButton>

namespace brokerscope {
namespace {

QString foundText(const FoundTarget& found, const AddressMappings& mappings) {
    QString address = QString::fromStdString(found.broker.endpoint.toString());
    if (const Endpoint mapped = mappedAddress(mappings, found.broker.endpoint); mapped != found.broker.endpoint) {
        address = SendConfirmation::tr("%1, mapped from %2").arg(QString::fromStdString(mapped.toString()), address);
    }
    if (!found.routing.empty()) {
        return SendConfirmation::tr("Target: %1 (%2).").arg(address, QString::fromStdString(found.routing));
    }
    return found.broker.id < 0 ? SendConfirmation::tr("Target: %1.").arg(address)
                               : SendConfirmation::tr("Target: %1 (broker %2).").arg(address).arg(found.broker.id);
}

}  // namespace

SendConfirmation::SendConfirmation(CurrentTab& current, RequestSender& sender, TabController& tabs,
                                   ComposeHeader& header, ComposePanes& panes, MessageBar& messages, QWidget& parent)
    : QObject(&parent)
    , m_current(current)
    , m_sender(sender)
    , m_tabs(tabs)
    , m_header(header)
    , m_panes(panes)
    , m_messages(messages)
    , m_parent(parent)
    , m_workbench(sender.workbench())
    , m_context(current.context())
    , m_pane(panes.preview()) {
    connect(&current.draft(), &DraftModel::draftChanged, this, &SendConfirmation::follow);
    connect(&header.target(), &TargetBox::targetChanged, this, &SendConfirmation::follow);
    connect(&tabs, &TabController::currentChanged, this, &SendConfirmation::withdraw);
    connect(&sender, &RequestSender::started, this, &SendConfirmation::withdraw);
    connect(&m_pane, &PreviewPane::cancelled, this, &SendConfirmation::withdraw);
    connect(&m_pane, &PreviewPane::incrementalRequested, this, &SendConfirmation::openIncremental);
    connect(&m_pane.sendButton(), &QPushButton::clicked, this, &SendConfirmation::confirm);
    m_typingPause.setSingleShot(true);
    m_typingPause.callOnTimeout(this, &SendConfirmation::lookUp);
}

void SendConfirmation::leaveCluster() {
    m_waivedApis.clear();
    withdraw();
}

void SendConfirmation::withdraw() {
    if (!std::exchange(m_isAsking, false)) {
        return;
    }
    ++m_lookups;
    m_reading.cancel();
    m_typingPause.stop();
    m_header.endQuestion(&m_pane);
    if (m_pane.isAncestorOf(m_parent.focusWidget())) {
        m_header.sendButton().setFocus(Qt::OtherFocusReason);
    }
    m_pane.banner().clear();
    m_panes.showPreview(false);
}

void SendConfirmation::confirm() {
    if (!m_isAsking) {
        return;
    }
    if (m_pane.waiver().isChecked()) {
        m_waivedApis.insert(m_asked.api);
    }
    withdraw();
    m_sender.send(true);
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

bool SendConfirmation::askIfNeeded() {
    const auto found = change();
    if (!found || m_workbench.settings().readOnly ||
        (found->caveat.isEmpty() && (m_waivedApis.contains(found->api) || m_current.isRoutineStep()))) {
        return false;
    }
    m_reason.clear();
    ask(*found);
    return true;
}

void SendConfirmation::sendOrAsk() {
    if (!askIfNeeded()) {
        m_sender.send(change() || m_waivedApis.contains(m_current.sentApiName()));
    }
}

void SendConfirmation::askBecause(const QString& reason) {
    m_reason = reason;
    ask({m_current.sentApiName()});
}

void SendConfirmation::ask(const Change& asked) {
    m_asked = asked;
    m_isAsking = true;
    m_described = {};
    m_messages.clear();
    m_pane.waiver().setChecked(false);
    m_pane.waiver().setVisible(asked.caveat.isEmpty());
    m_pane.waiver().setToolTip(tr("Applies to %1 in this window, until it connects again").arg(asked.api));
    m_panes.showPreview(true);
    m_pane.sendButton().setFocus(Qt::OtherFocusReason);
    m_header.beginQuestion(&m_pane);
    follow();
    if (m_isAsking) {
        m_typingPause.start(0);
    }
}

QString SendConfirmation::question(std::int32_t brokerId) const {
    const QString& fixed = m_reason.isEmpty() ? m_asked.caveat : m_reason;
    return !fixed.isEmpty()
               ? fixed
               : changeQuestion(m_current.tree(), m_asked.api, brokerId, m_current.names(), m_context.limits());
}

void SendConfirmation::follow() {
    constexpr int kTypingPauseMs = 250;
    if (!m_isAsking) {
        return;
    }
    if (!m_current.draft().invalidFields().isEmpty() || !m_header.target().target() ||
        change() != (m_reason.isEmpty() ? std::optional(m_asked) : std::nullopt)) {
        withdraw();  // this is another request now
        return;
    }
    const std::pair request(m_current.frame(), m_header.target().value());
    if (std::exchange(m_described, request) == request) {
        return;
    }
    ++m_lookups;
    m_reading.cancel();
    m_preview.reset();
    m_brokerId = -1;
    m_pane.showQuestion(question(-1), m_asked.api, nullptr);
    m_pane.destination().setText(destination());
    m_typingPause.start(kTypingPauseMs);
}

// Nobody has to wait for either; a target that is not found is reported when the request is sent.
void SendConfirmation::lookUp() {
    const PreviewSource source{&m_workbench, m_workbench.settings(), m_current.cluster(),
                               m_header.target().target().value_or(RequestTarget()),
                               m_current.editors().delivery.skipsApiVersions};
    m_reading.start(
        this,
        [source, frame = m_described.first](const CancelToken& cancel) { return previewFrames(source, frame, cancel); },
        [this](const WritePreview& preview) {
            m_preview = preview;
            if (!m_reason.isEmpty() && preview.effects.empty()) {
                m_preview->effects.push_back({"an internal topic"});
            }
            if (!m_asked.caveat.isEmpty()) {
                m_preview->action.clear();
            }
            m_pane.showQuestion(question(m_brokerId), m_asked.api, &*m_preview);
        });
    if (source.target.kind == TargetKind::Address || source.isFirstRequest) {
        return;
    }
    whenDone(m_workbench.findTarget(m_sender.requestTo(source.target)), this,
             [this, lookup = m_lookups](const Result<FoundTarget>& found) {
                 if (found && lookup == m_lookups) {
                     m_brokerId = found->broker.id;
                     m_pane.showQuestion(question(m_brokerId), m_asked.api, m_preview ? &*m_preview : nullptr);
                     m_pane.destination().setText(destination(foundText(*found, m_workbench.settings().resolve)));
                 }
             });
}

QString SendConfirmation::whatIsChanged() const {
    const auto tree = m_current.tree();
    const QString objects = tree ? requestObjects(NodeRef::root(tree), m_current.names()) : QString();
    return (objects.isEmpty() ? QString() : objects + QStringLiteral(". ")) + destination();
}

QString SendConfirmation::destination(const QString& target) const {
    QStringList addresses;
    for (const Endpoint& address : m_workbench.settings().bootstrap) {
        addresses.append(QString::fromStdString(address.toString()));
    }
    return tr("%1 Cluster: %2.")
        .arg(target.isEmpty() ? m_header.target().explanation() : target, addresses.join(QLatin1String(", ")));
}

}  // namespace brokerscope
