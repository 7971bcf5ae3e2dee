#include "ui/pages/compose/send_confirmation.h"

#include "core/workbench/raw_request.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/change_effects.h"
#include "ui/pages/compose/compose_header.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/conversation_panel.h"
#include "ui/pages/compose/delivery_bar.h"
#include "ui/pages/compose/request_outcome.h"
#include "ui/pages/compose/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/target_box.h"
#include "ui/pages/parts/cluster_names.h"
#include "ui/widgets/message_bar.h"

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

SendConfirmation::SendConfirmation(ComposePage& page, ComposeHeader& header, Workbench& workbench,
                                   const ReadingContext& context, RequestTo requestTo)
    : QObject(&page)
    , m_page(page)
    , m_header(header)
    , m_workbench(workbench)
    , m_context(context)
    , m_requestTo(std::move(requestTo)) {
    connect(&page.draft(), &DraftModel::draftChanged, this, &SendConfirmation::follow);
    connect(&page.request(), &RequestPane::bytesEdited, this, &SendConfirmation::follow);
    connect(&page.target(), &TargetBox::targetChanged, this, &SendConfirmation::follow);
    connect(&page.messages(), &MessageBar::cleared, this, [this] {
        if (m_button != nullptr) {
            m_header.endQuestion(std::exchange(m_button, nullptr));
        }
    });
}

void SendConfirmation::leaveCluster() {
    m_waivedApis.clear();
    if (m_button != nullptr) {
        m_page.messages().clear();
    }
}

// The rule of the command line and of read-only mode.
std::optional<SendConfirmation::Change> SendConfirmation::change() const {
    const ByteBuffer frame = m_page.request().frame();
    const auto found = changeByRawBytes(m_context.registry(), frame, {{}, true}, m_context.limits());
    if (!found) {
        return std::nullopt;
    }
    if (found->what.empty()) {
        const QString api = m_page.sentApiName();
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
        (found->caveat.isEmpty() && (m_waivedApis.contains(found->api) || m_page.conversation().isRoutineStep()))) {
        return false;
    }
    m_reason.clear();
    ask(*found);
    return true;
}

void SendConfirmation::sendOrAsk() {
    if (!askIfNeeded()) {
        m_page.sendNow(change() || m_waivedApis.contains(m_page.sentApiName()));
    }
}

void SendConfirmation::askBecause(const QString& reason) {
    m_reason = reason;
    ask({m_page.sentApiName()});
}

void SendConfirmation::ask(const Change& asked) {
    m_asked = asked;
    MessageBar& bar = m_page.messages();
    bar.showMessage(StatusKind::Warning, question(-1), destination());
    m_button = bar.addAction(tr("Send %1").arg(asked.api));
    QCheckBox* waive = asked.caveat.isEmpty() ? bar.addOption(tr("Don't ask again for this API")) : nullptr;
    if (waive != nullptr) {
        waive->setToolTip(tr("Applies to %1 in this window, until it connects again").arg(asked.api));
    }
    m_button->setDefault(true);
    m_button->show();  // an inactive window, as after a dialog, does not remember the focus of a hidden widget
    m_button->setFocus(Qt::OtherFocusReason);
    m_header.beginQuestion(m_button);
    connect(m_button, &QPushButton::clicked, this, [this, waive] {
        if (waive != nullptr && waive->isChecked()) {
            m_waivedApis.insert(m_asked.api);
        }
        m_header.sendButton().setFocus(Qt::OtherFocusReason);
        m_page.messages().clear();
        m_page.sendNow(true);
    });
    follow();
}

QString SendConfirmation::question(std::int32_t brokerId) const {
    const QString& fixed = m_reason.isEmpty() ? m_asked.caveat : m_reason;
    return !fixed.isEmpty() ? fixed
                            : changeQuestion(m_page.request().tree(), m_asked.api, brokerId,
                                             entityNames(m_snapshot.get()), m_context.limits());
}

void SendConfirmation::follow() {
    if (m_button == nullptr) {
        return;
    }
    if (!m_page.draft().invalidFields().isEmpty() ||
        change() != (m_reason.isEmpty() ? std::optional(m_asked) : std::nullopt)) {
        m_page.messages().clear();  // this is another request now
        return;
    }
    m_effect.clear();
    m_brokerId = -1;
    m_page.messages().setCause(question(-1));
    m_page.messages().setNextStep(destination());
    const std::uint64_t lookup = ++m_lookups;
    auto target = m_page.target().target();
    // Without ApiVersions the request is meant to be the first that the cluster receives.
    if (!target || target->kind == TargetKind::Address || m_page.tools().delivery().delivery().skipsApiVersions) {
        return;
    }
    findChangeEffect(m_workbench, m_page.request().tree(), entityNames(m_snapshot.get()), this,
                     [this, lookup](const QString& effect) {
                         if (lookup == m_lookups && m_button != nullptr) {
                             m_effect = u'\n' + effect;
                             m_page.messages().setCause(question(m_brokerId) + m_effect);
                         }
                     });
    // Nobody has to wait for it; a lookup that fails is reported when the request is sent.
    whenDone(m_workbench.findTarget(m_requestTo(std::move(*target))), this,
             [this, lookup](const Result<FoundTarget>& found) {
                 if (found && lookup == m_lookups && m_button != nullptr) {
                     m_page.messages().setCause(question(m_brokerId = found->broker.id) + m_effect);
                     m_page.messages().setNextStep(destination(foundText(*found, m_workbench.settings().resolve)));
                 }
             });
}

QString SendConfirmation::destination(const QString& target) const {
    QStringList addresses;
    for (const Endpoint& address : m_workbench.settings().bootstrap) {
        addresses.append(QString::fromStdString(address.toString()));
    }
    return tr("%1 Cluster: %2.")
        .arg(target.isEmpty() ? m_page.target().explanation() : target, addresses.join(QLatin1String(", ")));
}

}  // namespace brokerscope
