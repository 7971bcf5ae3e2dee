#include "ui/pages/compose/request_tools.h"

#include "core/codec/frame_size.h"
#include "core/codec/masked_requests.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/record_json.h"
#include "core/requests/files/pasted_request.h"
#include "core/requests/files/request_secrets.h"
#include "core/requests/files/variable_text.h"
#include "core/schema/definitions/error_codes.h"
#include "core/schema/overlays.h"
#include "core/text/exchanges/request_commands.h"
#include "core/value/draft_json.h"
#include "core/value/overlay_values.h"
#include "core/workbench/config/config_reader.h"
#include "ui/inspector/change_marks.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/all_versions_window.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/style/icons.h"
#include "ui/widgets/message_bar.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QMenu>
#include <QTimer>

#include <QPushButton>
#include <algorithm>
#include <tuple>

namespace brokerscope {
namespace {

// Of more bytes a command is longer than systems take one argument.
constexpr std::size_t kLargestCommandFrame = 65'536;
// The controller answers before the brokers have heard of a change.
constexpr std::chrono::milliseconds kMetadataSpreadsIn{300};

CommandPlace commandPlaceOf(const ClusterSettings& settings, const ComposedRequest& request) {
    CommandPlace place{settings.bootstrap.empty() ? "HOST:PORT" : settings.bootstrap.front().toString(),
                       request.target,
                       {},
                       request.delivery};
    if (const FieldSpec* id = request.header ? request.header->root.spec->find("CorrelationId") : nullptr) {
        place.keepsCorrelationId = !std::holds_alternative<std::monostate>(request.header->root.fields[id->index]);
    }
    for (const auto& [from, to] : settings.resolve) {
        place.options.insert(place.options.end(), {"--resolve", addressMappingText(from, to)});
    }
    if (const auto& proxy = settings.socks5) {
        const std::string login = proxy->user.empty() ? "" : proxy->user + ":PASSWORD@";
        place.options.insert(place.options.end(), {"--socks5", login + proxy->address.toString()});
    }
    // The settings themselves may hold secrets.
    if (settings.security != nullptr) {
        place.options.insert(place.options.end(), {"--config", "client.properties"});
    }
    if (settings.readOnly) {
        place.options.emplace_back("--read-only");
    }
    return place;
}

// Other tools know no mapping or proxy, and would follow an advertised address into another cluster.
bool isReachedDirectly(const ClusterSettings& settings) {
    return settings.resolve.empty() && !settings.socks5 &&
           (!settings.identity || settings.identity->problems().empty());
}

bool hasVariables(const std::string& json) {
    return json.find("{{") != std::string::npos;
}

std::string typedJson(const DraftModel& draft) {
    return draftToJson(draft.writtenHeader(), -1).text + draftToJson(draft.body(), -1).text;
}

// Equal for two states of the page that send the same request to the same target.
auto requestFingerprint(CurrentTab& current, const InputGuard& guard) {
    const EditorValues editors = current.editors();
    return std::tuple(current->apiKey, current.draft().version(), typedJson(current.draft()),
                      current.isEditingBytes() ? current.frame() : ByteBuffer(), editors.target, editors.delivery,
                      guard.problem());
}

Result<ValueDraft> withValues(const ValueDraft& typed, const VariableScope& scope) {
    const std::string json = draftToJson(typed, -1).text;
    if (!hasVariables(json)) {
        return typed.clone();
    }
    return CommentedJson::parse(json)
        .and_then([&scope](const CommentedJson& text) { return expandJson(text, lookUpIn(scope)); })
        .and_then([&typed](const JsonExpansion& expanded) { return bodyFromJson(typed.spec, expanded.text); })
        .transform([](DraftWithRemarks read) { return std::move(read.draft); });
}

bool changesTopics(const SchemaRegistry& registry, const Exchange& exchange) {
    const int apiKey = exchange.apiKey.value_or(-1);
    const ApiFacts* facts = registry.overlays().api(apiKey);
    return exchange.response != nullptr && facts != nullptr && Workbench::isMutating(apiKey) &&
           std::ranges::count(facts->mutations, "topics", &MutatingRule::changes) > 0;
}

// Of a request that got no answer in time: how many bytes it lacks by its own size prefix.
std::uint64_t bytesWaitedFor(const Exchange& exchange) {
    if (!exchange.failure || exchange.failure->error.id != MessageId::TimedOut || exchange.request == nullptr) {
        return 0;
    }
    const auto announced =
        static_cast<std::uint64_t>(std::max(frameFacts(*exchange.request).sizePrefix.value_or(0), 0)) + kFrameSizeBytes;
    return announced - std::min(announced, exchange.requestBytes());
}

bool isOfOtherBroker(const SchemaRegistry& registry, const Exchange& exchange) {
    std::vector<std::int16_t> codes{error_code::kLeaderNotAvailable, kUnknownTopicIdError};
    const ApiFacts* facts = registry.overlays().api(exchange.apiKey.value_or(-1));
    for (const RouteRule& route : facts != nullptr ? std::span(facts->routes) : std::span<const RouteRule>()) {
        std::ranges::copy(registry.overlays().staleTargetErrors(route.target), std::back_inserter(codes));
    }
    const auto& found = exchange.errors.findings;
    return std::ranges::find_first_of(found, codes, {}, &ErrorFinding::code) != found.end();
}

}  // namespace

RequestTools::RequestTools(CurrentTab& current, RequestSender& sender, const Parts& parts, QWidget* parent)
    : QToolButton(parent)
    , m_current(current)
    , m_sender(sender)
    , m_parts(parts)
    , m_workbench(sender.workbench())
    , m_context(current.context()) {
    setText(tr("Request actions"));
    setIcon(brokerscope::icon(QStringLiteral("more")));
    setAutoRaise(true);
    setPopupMode(InstantPopup);
    setToolTip(tr("Paste, copy, malform or repeat the request, or set its timeout"));
    auto* all = new QMenu(this);
    QAction* const reset = all->addAction(tr("Reset to example"), this, &RequestTools::resetToExample);
    all->addAction(tr("Paste request"), this, &RequestTools::paste);
    QMenu* copies = all->addMenu(brokerscope::icon(QStringLiteral("copy")), tr("Copy as"));
    connect(copies, &QMenu::aboutToShow, this, [this, copies] { fillCopies(*copies); });
    QAction* const report = all->addAction(tr("Copy as report"), this, &RequestTools::copyReport);
    all->addSeparator();
    m_faults = all->addMenu(brokerscope::icon(QStringLiteral("warning")), tr("Malform"));
    addFaults(*m_faults);
    const qsizetype firstOfRequests = all->actions().size();
    all->addAction(tr("Transport options…"), this, &RequestTools::askForDelivery);
    all->addSeparator();
    all->addAction(brokerscope::icon(QStringLiteral("compare")), tr("Send at all versions"), this,
                   &RequestTools::sendAtAllVersions);
    all->addAction(brokerscope::icon(QStringLiteral("timing")), tr("Repeat…"), this, &RequestTools::askToRepeat);
    all->addSeparator();
    all->addAction(tr("Save conversation as collection…"), this, &RequestTools::conversationSaveRequested);
    setMenu(all);
    connect(&parts.tabs, &TabController::currentChanged, this, [this, all, reset, report, firstOfRequests] {
        report->setVisible(!m_current->isResponse());
        reset->setText(m_current->isResponse() ? tr("Reset to original") : tr("Reset to example"));
        for (QAction* action : all->actions().mid(firstOfRequests)) {
            action->setVisible(!m_current->isResponse());
        }
    });
    connect(&sender, &RequestSender::finished, this, &RequestTools::remarkOn);
}

void RequestTools::addFaults(QMenu& menu) {
    using enum FrameFault;
    for (const auto& [fault, name] : {std::pair{CutBody, tr("Truncate body")},
                                      {CutFrame, tr("Truncate body, keep size prefix")},
                                      {TrailingBytes, tr("Add trailing bytes")},
                                      {NegativeSize, tr("Size prefix -1")},
                                      {HugeSize, tr("Size prefix 2 GiB")},
                                      {BadUtf8, tr("Invalid UTF-8 in first string")},
                                      {UnknownVersion, tr("Unknown API version")},
                                      {Twice, tr("Send twice in one write, same correlation ID")}}) {
        QAction* action = menu.addAction(name, this, [this, fault = fault] { malform(fault); });
        if (fault == UnknownVersion) {
            connect(&menu, &QMenu::aboutToShow, action,
                    [this, action] { action->setVisible(!m_current->isResponse()); });
        }
    }
}

void RequestTools::showFaults() {
    m_faults->popup(mapToGlobal(rect().bottomLeft()));
}

void RequestTools::malform(FrameFault fault) {
    if (m_parts.guard.blocks(tr("Nothing was changed."))) {
        return;
    }
    const auto frame = m_current.tree();
    if (auto bytes = frame ? withFault(m_context.registry(), frame, fault) : std::nullopt) {
        m_parts.messages.clear();
        m_parts.request.editFrame(std::move(*bytes));
    } else {
        m_parts.messages.showMessage(
            StatusKind::Info, tr("Nothing changed: this fault is already applied or does not apply to the message."));
    }
}

void RequestTools::fillCopies(QMenu& menu) {
    menu.clear();
    if (!m_parts.guard.problem().isEmpty()) {
        menu.addAction(tr("Correct the invalid input first"))->setEnabled(false);
        return;
    }
    auto frame = m_current.tree();
    if (frame == nullptr) {
        return;
    }
    const MessageSpec& form = *m_current.draft().body().spec;
    const int version = m_current.draft().version();
    // The tree is that of the first frame, and does not know where the secrets of those behind it are.
    const auto masked =
        std::make_shared<ByteBuffer>(maskedEditedFrames(m_context.registry(), form, version, *frame->bytes));
    for (const ByteSpan& stray : placesOfSecrets(m_parts.request.secretsAstray(), *frame->bytes)) {
        std::ranges::fill(std::span(*masked).subspan(stray.offset, stray.length), '*');
    }
    const std::vector<ByteSpan> maskedSpans = editedBytes(*frame->bytes, *masked);
    const bool isMasked = !maskedSpans.empty() || !hiddenSpans(NodeRef::root(frame)).empty();
    if (isMasked) {
        menu.addAction(tr("Secrets are masked"))->setEnabled(false);
        frame = decodeEditedFrame(m_context.registry(), form, version, *masked, m_context.limits());
    }
    const bool isTyped = !isMasked && !m_current.isEditingBytes();
    if (frame->bytes->size() <= kLargestCommandFrame && !m_current->isResponse()) {
        const CommandPlace place = commandPlaceOf(m_workbench.settings(), *m_current.composed());
        auto commands =
            isReachedDirectly(m_workbench.settings()) ? toolCommands(frame, place) : std::vector<std::string>();
        const std::string body = isTyped ? editableBodyToJson(m_current.draft().storedBody(), -1).text : std::string();
        commands.insert(commands.begin(), bscopeCommand(frame, place, body));
        for (const std::string& command : commands) {
            const QString line = QString::fromStdString(command);
            menu.addAction(tr("%1 command").arg(line.section(u' ', 0, 0)), this,
                           [line] { QGuiApplication::clipboard()->setText(line); });
        }
        menu.addSeparator();
    }
    addFormats(menu, frame, maskedSpans, isMasked);
}

void RequestTools::addFormats(QMenu& menu, const std::shared_ptr<const ValueTree>& frame,
                              const std::vector<ByteSpan>& maskedSpans, bool isMasked) {
    const bool isTyped = !isMasked && !m_current.isEditingBytes();
    const auto document = std::make_shared<OpenDocument>(frame, m_context.document());
    document->hideAlso(maskedSpans);
    for (const CopyFormat format : nodeCopyFormats(isMasked)) {
        const NodeRef node =
            format == CopyFormat::Json || format == CopyFormat::KafkaJson ? bodyOf(frame) : NodeRef::root(frame);
        if (format == CopyFormat::Json && isTyped) {
            menu.addAction(copyFormatName(format), this, [this] {
                QGuiApplication::clipboard()->setText(
                    QString::fromStdString(editableBodyToJson(m_current.draft().storedBody()).text));
            });
        } else if (node.isValid() && format != CopyFormat::Value && format != CopyFormat::Path) {
            menu.addAction(copyFormatName(format), this,
                           [this, document, node, format] { m_copying.copyNode(*document, node, {}, format); });
        }
    }
    m_copying.addBodyMenu(menu, document);
}

void RequestTools::copyReport() {
    const TabResponse* shown = m_current->response();
    if (shown == nullptr || shown->result.exchange == nullptr) {
        m_parts.messages.showMessage(StatusKind::Info, tr("A report needs an exchange. Send the request first."));
        return;
    }
    m_copying.copyReport(m_context, shown->result.exchange);
}

void RequestTools::resetToExample() {
    if (m_current->isResponse()) {
        Q_EMIT originalRequested();
        return;
    }
    TabController& tabs = m_parts.tabs;
    const SharedTab before = tabs.current();
    tabs.open(tabs.exampleTab(before->apiKey, -1), before);
    m_parts.messages.showMessage(StatusKind::Info, tr("The draft was reset to the example."));
    const QPushButton* undo = m_parts.messages.addUndo();
    connect(undo, &QPushButton::clicked, this, [&tabs, before] { tabs.open(before, tabs.current()); });
    // From the first edit on, Undo means that edit.
    connect(&m_current.draft(), &DraftModel::draftChanged, undo, [this, undo] {
        if (m_current.draft().canUndo() && !undo->isHidden()) {
            m_parts.messages.clear();
        }
    });
}

void RequestTools::paste() {
    const QString text = QGuiApplication::clipboard()->text();
    if (isConfigText(text.toStdString())) {
        Q_EMIT configPasted(text);
        return;
    }
    const PastePlace place{static_cast<std::int16_t>(m_current->apiKey),
                           static_cast<std::int16_t>(m_current.draft().version())};
    m_pasting.start(
        this,
        [context = m_context.frozen(), text, place](const CancelToken&) {
            return std::make_shared<const Result<PastedRequest>>(
                readPastedRequest(context.registry(), text.toStdString(), place, context.limits()));
        },
        [this](const auto& pasted) { takePasted(*pasted); });
}

void RequestTools::takePasted(const Result<PastedRequest>& pasted) {
    if (!pasted) {
        m_parts.messages.showMessage(
            StatusKind::Error, tr("Cannot paste: %1.").arg(QString::fromStdString(pasted.error().text())),
            tr("Copy hex, a hex dump, a byte literal, base64, JSON, or a line from a broker's request log."));
        return;
    }
    ComposedRequest request = pasted->request.clone();
    request.target = m_current.composed().value_or(ComposedRequest()).target;
    request.delivery = m_parts.delivery.delivery();
    if (request.raw) {
        request.apiKey = frameFacts(*request.raw).apiKey.value_or(-1);
    }
    m_parts.tabs.openComposed(request, tr("Request pasted. Edit or send it."));
    m_parts.tabs.keepCurrent();
    if (!m_parts.request.areBytesMalformed()) {
        m_parts.request.setEditingBytes(false);
    }
    QStringList remarks;
    std::ranges::transform(pasted->remarks, std::back_inserter(remarks), &QString::fromStdString);
    m_parts.messages.clear();
    if (!remarks.isEmpty()) {
        m_parts.messages.showMessage(StatusKind::Warning, tr("Pasted %1.").arg(QString::fromStdString(pasted->what)),
                                     remarks.join(u'\n'));
    }
    Q_EMIT requestPasted();
}

void RequestTools::remarkOn(const SharedTab& /*tab*/, const SendResult& result) {
    if (changesTopics(m_context.registry(), *result.exchange)) {
        QTimer::singleShot(kMetadataSpreadsIn, this, [this] {
            if (m_current.cluster().snapshot != nullptr) {
                m_workbench.refresh();
            }
        });
    }
    // The form may have moved on to another request, which this advice would send.
    if (!m_parts.response.isShowing(*result.exchange)) {
        return;
    }
    ResponsePanel& response = m_parts.response;
    if (result.followers > 0) {
        response.addNote(tr("Sent %1 frames in one write. This is the result of the first; all are in Traffic.")
                             .arg(result.followers + 1));
    } else if (const std::uint64_t missing = bytesWaitedFor(*result.exchange); missing > 0) {
        response.addNote(tr("The broker was probably waiting for the rest of the frame: the size prefix declares %1 "
                            "more than were sent.")
                             .arg(countText(missing, tr("byte"), tr("bytes"))));
    } else if (isOfOtherBroker(m_context.registry(), *result.exchange)) {
        const bool isRouted = m_parts.target.value() == u"auto";
        const QPushButton* again =
            response.outcome().addLink(isRouted ? tr("Refresh and send again") : tr("Send to the right broker"));
        connect(again, &QPushButton::clicked, this, [this] {
            m_parts.target.setValue(QStringLiteral("auto"));
            refreshAndSend();
        });
    }
}

void RequestTools::refreshAndSend() {
    whenDone(m_workbench.refresh(), this, [this, tab = m_current.tab()](const Result<ClusterView>& view) {
        if (tab != m_current.tab()) {
            return;
        }
        if (view) {
            Q_EMIT sendRequested();
        } else {
            m_parts.messages.showMessage(StatusKind::Error, QString::fromStdString(view.error().text()));
        }
    });
}

std::optional<SeriesRequest> RequestTools::seriesRequest() {
    auto composed = m_current.composed();
    const auto once = m_sender.makeRequest();
    if (!once || !composed) {
        return std::nullopt;
    }
    if (composed->body) {
        composed->body = m_current.draft().body().clone();  // the stored one has no time in its records
    }
    const int apiKey = composed->raw ? frameFacts(*composed->raw).apiKey.value_or(-1) : composed->apiKey;
    const ApiInfo* api = m_context.registry().api(apiKey);
    return SeriesRequest{std::move(*composed),
                         once->target,
                         once->timeout,
                         m_current.cluster().versions
                             ? apiUsability(m_context.registry(), *m_current.cluster().versions, apiKey).usable
                             : VersionRange(),
                         api != nullptr ? QString::fromStdString(api->name) : tr("API %1").arg(apiKey),
                         m_current.cluster(),
                         [this, opened = requestFingerprint(m_current, m_parts.guard)] {
                             return opened == requestFingerprint(m_current, m_parts.guard);
                         },
                         {},
                         {},
                         once->straySecrets};
}

void RequestTools::sendAtAllVersions() {
    if (m_holdsSeriesBack(tr("Send at all versions"), [this] { sendAtAllVersions(); })) {
        return;
    }
    auto series = seriesRequest();
    if (!series) {
        return;
    }
    if (series->request.raw) {
        m_parts.messages.showMessage(StatusKind::Info, tr("Edited bytes and previews are tied to one version."),
                                     tr("Switch to the form of a released version first."));
    } else if (series->versions.isEmpty()) {
        m_parts.messages.showMessage(
            StatusKind::Info, tr("The client and the broker have no version of %1 in common.").arg(series->name));
    } else {
        series->reload = [this] { sendAtAllVersions(); };
        series->names = m_current.names();
        allVersions().open(std::move(*series));
        allVersions().startOrStop();
    }
}

void RequestTools::askToRepeat() {
    if (m_holdsSeriesBack(tr("Repeat"), [this] { askToRepeat(); })) {
        return;
    }
    if (auto series = seriesRequest()) {
        series->reload = [this] { askToRepeat(); };
        repeat().open(std::move(*series));
    }
}

void RequestTools::askForDelivery() {
    if (m_current->isResponse()) {
        return;
    }
    m_parts.delivery.show();
    m_parts.delivery.setFocus(Qt::TabFocusReason);  // which selects what is to be typed over
}

void RequestTools::leaveCluster() {
    for (SeriesWindow* window : std::initializer_list<SeriesWindow*>{m_allVersions, m_repeat}) {
        if (window != nullptr) {
            window->close();
        }
    }
}

AllVersionsWindow& RequestTools::allVersions() {
    if (m_allVersions == nullptr) {
        m_allVersions = new AllVersionsWindow(m_workbench, m_context, parentWidget());
    }
    return *m_allVersions;
}

RepeatWindow& RequestTools::repeat() {
    if (m_repeat == nullptr) {
        m_repeat = new RepeatWindow(m_workbench, m_context, parentWidget());
    }
    return *m_repeat;
}

bool RequestTools::askAboutVariables() {
    DraftModel& draft = m_current.draft();
    const std::string json = draft.isEmpty() || m_current.isEditingBytes() ? std::string() : typedJson(draft);
    if (!hasVariables(json) || json == m_asTyped) {
        return false;
    }
    const VariableScope scope = m_parts.collection.variables();
    const auto header = std::make_shared<const Result<ValueDraft>>(withValues(draft.writtenHeader(), scope));
    const auto body = std::make_shared<const Result<ValueDraft>>(*header ? withValues(draft.body(), scope)
                                                                         : std::unexpected(header->error()));
    MessageBar& messages = m_parts.messages;
    const QString environment = m_parts.collection.environment().currentData().toString();
    const QString undo = tr("Undo restores the variables.");
    messages.showMessage(StatusKind::Info, tr("The request contains variables."),
                         *body ? (environment.isEmpty() ? undo : tr("Environment: %1. %2").arg(environment, undo))
                               : QString::fromStdString(body->error().text()));
    if (*body) {
        connect(messages.addAction(tr("Substitute and send")), &QPushButton::clicked, this,
                [this, &draft, header, body, json] {
                    if (typedJson(draft) == json && draft.invalidFields().isEmpty()) {
                        draft.adopt((*header)->clone(), (*body)->clone(), draft.version());
                    }
                    Q_EMIT sendRequested();
                });
    }
    connect(messages.addAction(tr("Send as typed")), &QPushButton::clicked, this, [this, json] {
        m_asTyped = json;
        Q_EMIT sendRequested();
    });
    return true;
}

}  // namespace brokerscope
