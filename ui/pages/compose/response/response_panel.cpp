#include "ui/pages/compose/response/response_panel.h"

#include "core/capture/identify/exchange_cause.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/exchange_info.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/text/error_texts.h"
#include "core/text/exchanges/cell_text.h"
#include "core/text/exchanges/message_table.h"
#include "core/text/exchanges/missing_acl.h"
#include "core/workbench/client/write_outcome.h"
#include "ui/inspector/element_table_pane.h"
#include "ui/inspector/field_tree.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/parts/exchanges/exchange_documents.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/failure_notice.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QScopedValueRollback>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kViewSwitchPadding = 18;  // pixels, for all items together
constexpr int kMinTitleLetters = 48;    // the heading and the views, whatever they are at the moment

// Empty if the response has none. The limit only keeps a hostile or huge response from filling the window.
QString brokerMessageText(const SendResult& result) {
    constexpr qsizetype kMaxMessages = 3;
    constexpr qsizetype kMaxLetters = 1000;
    QStringList messages;
    for (const std::string& message : brokerErrorMessages(
             result.response != nullptr ? bodyOf(result.response) : NodeRef(), result.exchange->errors)) {
        messages.append(visibleText(QString::fromStdString(message)));
    }
    const QString text = messages.mid(0, kMaxMessages).join(u'\n');
    const bool isCut = messages.size() > kMaxMessages || text.size() > kMaxLetters;
    return isCut ? ResponsePanel::tr("%1\nMore in Table and JSON.").arg(text.left(kMaxLetters)) : text;
}

// For the first error code of a response.
QString errorAdvice(const ReadingContext& context, const SendResult& result) {
    constexpr std::int16_t kTransactionalIdDenied = 53;
    const Exchange& exchange = *result.exchange;
    if (const auto acls = missingAcls(context.registry(), exchange, {}, context.limits()); !acls.empty()) {
        return QString::fromStdString(acls.front());
    }
    if (exchange.errors.findings.empty()) {
        return {};
    }
    const std::int16_t code = exchange.errors.findings.front().code;
    if (code == kTransactionalIdDenied && exchange.apiKey == api_key::kProduce) {
        return ResponsePanel::tr("The batch is transactional, but TransactionalId is null. Set it, or select Request > "
                                 "Reset to example for a plain Produce.");
    }
    return QString::fromStdString(errorText(code).text + ' ' + errorText(code).hint);
}

// Whether its table has several rows. A member's response is about the member, whatever arrays it has.
bool isListResponse(const std::shared_ptr<const ValueTree>& response) {
    constexpr std::size_t kMaxCountedNodes = 10'000;  // only a list has more
    const NodeRef body = response->hasErrors() ? NodeRef() : bodyOf(response);
    if (!body.isValid() || body.kind() != NodeKind::Struct || body.findField("memberId")) {
        return false;
    }
    return response->nodes.size() > kMaxCountedNodes || !response->sparse.empty() ||
           MessageTable::of(body)->rowCount() > 1;
}

// Its summary visits every element.
bool isSlowToSummarize(const std::shared_ptr<const ValueTree>& message) {
    constexpr std::size_t kMaxSummarizedNodes = 50'000;
    constexpr std::size_t kMaxSummarizedBytes = 200'000;  // with a long array, whose elements have no nodes yet
    return message != nullptr && (message->nodes.size() > kMaxSummarizedNodes ||
                                  (!message->sparse.empty() && message->bytes->size() > kMaxSummarizedBytes));
}

}  // namespace

ResponsePanel::ResponsePanel(const ReadingContext& context, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_inspector(new Inspector(context.registry(), this))
    , m_views(new AnswerViews(context.registry(), *m_inspector)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    setFrameShape(QFrame::StyledPanel);
    layout->addWidget(m_inspector);
    m_meaning = new MessageBar(this);
    m_meaning->setHeadline();
    m_meaning->hideCloseButton();
    m_meaning->emphasizeErrors();
    // Six views would leave no room for the broker and the latency.
    SegmentedControl* views = &m_inspector->viewSwitch();
    views->hideDisabledItems();
    const auto fitViews = [views] { views->setMaximumWidth(views->minimumSizeHint().width() + kViewSwitchPadding); };
    followFont(*views, fitViews);
    connect(m_inspector, &Inspector::shownChanged, views, fitViews);
    connect(views, &SegmentedControl::currentIndexChanged, this, [this] {
        if (!m_isShowingResult) {
            m_chosenViews[m_answered.value_or(m_inForm).apiKey] = m_inspector->view();
        }
    });
    connect(m_meaning, &MessageBar::cleared, this, [this] { m_withoutAssertions.reset(); });
    TitleBar* title = &m_inspector->titleBar();
    title->layout()->setSpacing(Metrics::Spacing / 2);  // the latency has to fit between the stepper and the views
    title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    followFont(*title, [title] { title->setMinimumWidth(kMinTitleLetters * title->fontMetrics().averageCharWidth()); });
    setUpStepper();
    m_inspector->addBelowTitle(m_meaning);
    m_inspector->fieldTree().setHeaderHidden(true);
    showTitle();
    connect(m_inspector, &Inspector::pathHovered, this, &ResponsePanel::pathHovered);
    connect(m_views, &AnswerViews::comparisonOverflowed, this, &ResponsePanel::makeRoom);
}

void ResponsePanel::setUpStepper() {
    auto* stepper = new QWidget(this);
    auto* layout = new QHBoxLayout(stepper);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    const auto addButton = [&](const QString& iconName, const QString& text, int by) {
        auto* button = new QToolButton(stepper);
        button->setIcon(icon(iconName));
        button->setText(text);
        button->setToolTip(text);
        button->setAutoRaise(true);
        button->setFixedWidth(Metrics::IconSize);
        connect(button, &QToolButton::clicked, this, [this, by] { Q_EMIT stepRequested(by); });
        layout->addWidget(button);
        return button;
    };
    m_older = addButton(QStringLiteral("chevron-left"), tr("Older response"), -1);
    m_position = new QLabel(stepper);
    layout->addWidget(m_position);
    m_newer = addButton(QStringLiteral("chevron-right"), tr("Newer response"), 1);
    m_inspector->titleBar().addAfterHeading(stepper);
    stepper->hide();
}

void ResponsePanel::showTab(RequestTab& tab, const RequestTabBar& tabs, bool isNew) {
    const std::size_t count = tab.responses.size();
    const std::size_t position = tab.shownResponse.value_or(count);
    m_position->setText(position < count ? tr("%1/%2").arg(position + 1).arg(count) : tr("%1 earlier").arg(count));
    m_older->setEnabled(position > 0);
    m_newer->setEnabled(position + 1 < count);
    m_position->parentWidget()->setVisible(m_older->isEnabled() || m_newer->isEnabled());
    const TabResponse* response = tab.response();
    if (response == nullptr) {
        clear(tab.placeholder.isEmpty()
                  ? tr("Send the request to see its response.\nRight-click a field of it to make a test.")
                  : tab.placeholder);
        return;
    }
    offerBaselines(tab, position, tabs);
    const TabResponse* counterpart = tab.counterpartOf(*response);
    m_cluster = response->cluster;
    m_prefersDiff = counterpart != nullptr && counterpart->result.response != nullptr &&
                    (isNew || !m_chosenViews.contains(response->result.exchange->apiKey.value_or(-1)));
    m_mayMaximize = m_prefersDiff && isNew;
    const QString when = response->isCaptured ? tr("captured %1") : tr("sent %1");
    showResult(response->result,
               isNew ? QString() : when.arg(historyTimeText(response->result.exchange->times.wallMs)));
    showClusters(*response, counterpart);
    m_isPrevious = response->isOfEarlierConnection;
    if (!response->restoredNote.isEmpty()) {
        addNote(response->restoredNote);
    } else if (m_isPrevious) {
        addNote(tr("From %1, on an earlier connection.").arg(QString::fromStdString(m_exchange->broker.toString())));
    }
    showTitle();
}

// One green line must not stand for both clusters.
void ResponsePanel::showClusters(const TabResponse& shown, const TabResponse* counterpart) {
    if (shown.cluster.name.isEmpty() || m_meaning->isHidden()) {
        return;
    }
    m_meaning->setCause(tr("%1: %2").arg(shown.cluster.name, m_meaning->cause()));
    if (counterpart == nullptr) {
        return;
    }
    const SendResult& other = counterpart->result;
    const SchemaRegistry& registry = m_context.registry();
    const std::string line = summaryOf(other, m_counterpartSummary);
    const QString info = line.empty() ? outcomeText(registry, *other.exchange) : QString::fromStdString(line);
    m_meaning->setNextStep(
        (m_meaning->nextStep() + u'\n' + tr("%1: %2").arg(counterpart->cluster.name, visibleText(info))).trimmed());
    if (hasProblem(*other.exchange) && m_meaning->kind() != StatusKind::Error) {
        m_meaning->setKind(StatusKind::Warning);
    }
}

void ResponsePanel::makeRoom() {
    if (!std::exchange(m_mayMaximize, false) || !isVisible()) {
        return;
    }
    m_inspector->focusView();
    if (auto* button = m_inspector->titleBar().findChild<MaximizeButton*>();
        button != nullptr && !button->isChecked()) {
        button->setChecked(true);
        m_hasMaximized = true;
    }
}

void ResponsePanel::restoreSize() {
    if (std::exchange(m_hasMaximized, false)) {
        MaximizeButton::restoreAll(*this);
    }
}

// The other cluster's response to the same request, the tab's earlier responses, newest first, then its later ones,
// then the latest of each other tab.
void ResponsePanel::offerBaselines(const RequestTab& tab, std::size_t shown, const RequestTabBar& tabs) {
    QList<AnswerViews::Baseline> baselines;
    const auto offer = [&](const TabResponse& response, const QString& name) {
        const SendResult& other = response.result;
        if (other.response != nullptr && other.exchange->apiKey == tab.responses[shown].result.exchange->apiKey) {
            const QString named =
                response.cluster.name.isEmpty() ? name : tr("%1: %2").arg(response.cluster.name, name);
            const auto open = [this, other] {
                return documentsOf(m_context, *other.exchange, {other.request, other.response}).response;
            };
            baselines.insert(other.exchange == tab.responses[shown].counterpart ? 0 : baselines.size(),
                             {tr("%1 at %2").arg(named, wallTimeText(*other.exchange)), open, response.cluster});
        }
    };
    const std::size_t count = tab.responses.size();
    for (std::size_t back = 1; back < count; ++back) {
        const TabResponse& other = tab.responses[(shown + count - back) % count];
        offer(other, (other.isCaptured ? tr("captured %1 v%2") : tr("%1 v%2"))
                         .arg(apiText(m_context.registry(), *other.result.exchange))
                         .arg(other.result.exchange->apiVersion.value_or(-1)));
    }
    QList<SharedTab> others = tabs.tabs();
    std::ranges::sort(others, std::greater(), &RequestTab::lastUse);
    for (const SharedTab& other : std::as_const(others)) {
        if (other.get() == &tab || other->responses.empty()) {
            continue;
        }
        const TabResponse& latest = other->responses.back();
        const int version = latest.result.exchange->apiVersion.value_or(-1);
        offer(latest, version == other->version ? tabs.title(*other)
                                                : tr("%1 (sent as v%2)").arg(tabs.title(*other)).arg(version));
    }
    m_views->setBaselines(std::move(baselines));
}

void ResponsePanel::showResult(const SendResult& result, const QString& when) {
    const Exchange& exchange = *result.exchange;
    m_answered = Request{exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(-1)};
    m_exchange = result.exchange;
    m_isPrevious = false;
    m_when = when;
    showTitle();
    m_summary.cancel();
    m_counterpartSummary.cancel();
    showMeaning(result);
    m_meaning->setToolTip(
        QStringList{factsText(exchange), QString::fromStdString(result.routing)}.join(u'\n').trimmed());
    m_inspector->setEmptyText(tr("No response is expected (acks=0)."));
    showFailure(m_inspector->emptyPage(), exchange,
                when.isEmpty() ? tr("The request is kept in the form.") : QString());
    const auto answer = documentsOf(m_context, exchange, {result.request, result.response}).response;
    const QScopedValueRollback showing(m_isShowingResult, true);
    m_views->take(exchange, answer, m_cluster);
    m_inspector->setDocument(answer);
    if (answer != nullptr) {
        m_inspector->setView(viewFor(*answer));
    }
}

Inspector::View ResponsePanel::viewFor(const OpenDocument& document) const {
    using enum Inspector::View;
    if (m_prefersDiff) {
        return m_views->diffView();
    }
    const bool hasRecords = document.errors().empty() && !recordSetsOf(document.message(), 1).empty();
    const auto chosen = m_chosenViews.find(m_exchange->apiKey.value_or(-1));
    if (chosen != m_chosenViews.end() && (chosen->second != Records || hasRecords)) {
        return chosen->second;
    }
    if (hasRecords) {
        return Records;
    }
    return isListResponse(document.message()) ? m_views->tableView() : TreeAndHex;
}

// For a large exchange it returns a placeholder, and replaces that in the message later, wherever it then stands. So it
// does for a mistake of the other cluster, whose response has no repair bar.
std::string ResponsePanel::summaryOf(const SendResult& result, LatestWork& work) {
    const bool isOwn = &work == &m_summary;
    const bool needsCause = !isOwn && mayHaveMistake(*result.exchange);
    if (!needsCause && !isSlowToSummarize(result.request) && !isSlowToSummarize(result.response)) {
        return exchangeInfoOfTrees(m_context.registry(), *result.exchange, result.request, result.response);
    }
    const QString outcome = visibleText(outcomeText(m_context.registry(), *result.exchange));
    const QString placeholder = tr("%1 · summarizing…").arg(outcome);
    work.start(
        this,
        [context = m_context.frozen(), result, needsCause](const CancelToken& cancel) {
            if (cancel.isCancelled()) {
                return std::string();
            }
            if (needsCause) {
                return infoWithCause(context.registry(), *result.exchange, {result.request, result.response},
                                     context.limits())
                    .text;
            }
            return exchangeInfoOfTrees(context.registry(), *result.exchange, result.request, result.response);
        },
        [this, outcome, placeholder, isOwn](const std::string& line) {
            const QString summary = line.empty() ? outcome : visibleText(QString::fromStdString(line));
            if (!isOwn) {
                m_meaning->setNextStep(m_meaning->nextStep().replace(placeholder, summary));
                return;
            }
            m_meaning->setCause(m_meaning->cause().replace(placeholder, summary));
            if (m_withoutAssertions) {
                m_withoutAssertions->text.replace(placeholder, summary);
            }
        });
    return placeholder.toStdString();
}

void ResponsePanel::showMeaning(const SendResult& result) {
    const SchemaRegistry& registry = m_context.registry();
    const Exchange& exchange = *result.exchange;
    const QString outcome = outcomeText(registry, exchange);
    const std::string line = summaryOf(result, m_summary);
    const QString info = visibleText(line.empty() ? outcome : QString::fromStdString(line));
    const WriteOutcome write = writeOutcomeOf(registry, result);
    const QString writeText = QString::fromUtf8(writeOutcomeText(write));
    if (exchange.failure) {
        // The failure itself is explained in place of the response.
        write == WriteOutcome::Unknown ? showWarning(writeText, {}) : m_meaning->clear();
    } else if (write == WriteOutcome::PossibleDuplicate) {
        showWarning(info, writeText);
    } else if (write == WriteOutcome::Unknown && exchange.errors.isEmpty()) {
        m_meaning->showMessage(exchange.noResponseByDesign ? StatusKind::Info : StatusKind::Warning, info, writeText);
    } else {
        const StatusKind kind = outcomeKind(exchange);
        const QString advice = exchange.errors.isEmpty() ? QString() : errorAdvice(m_context, result);
        QStringList lines{brokerMessageText(result), (writeText + u' ' + advice).trimmed()};
        lines.removeAll(QString());
        m_meaning->showMessage(kind == StatusKind::Neutral ? StatusKind::Info : kind, info, lines.join(u'\n'));
    }
    const bool hasDiagnostics = exchange.unread > 0 || (exchange.errors.isEmpty() && exchange.responseDiagnostics > 0);
    if (hasDiagnostics && !exchange.failure && !line.empty()) {
        addNote(outcome);
    }
    if (exchange.throttleMs.value_or(0) > 0) {
        addNote(tr("Throttled for %1.").arg(millisText(*exchange.throttleMs)));
    }
}

void ResponsePanel::showWarning(const QString& cause, const QString& detail) {
    m_meaning->showMessage(StatusKind::Warning, cause, detail);
}

void ResponsePanel::showFailedAssertions(std::size_t count) {
    if (const auto plain = std::exchange(m_withoutAssertions, std::nullopt)) {
        m_meaning->setCause(plain->text);
        m_meaning->setKind(plain->kind);
    }
    if (count == 0 || m_meaning->isHidden()) {
        return;
    }
    m_withoutAssertions = Headline{m_meaning->kind(), m_meaning->cause()};
    m_meaning->setCause(
        tr("%1 failed · %2").arg(countText(count, tr("assertion"), tr("assertions")), m_meaning->cause()));
    m_meaning->setKind(StatusKind::Error);
}

void ResponsePanel::addNote(const QString& note) {
    if (m_meaning->isHidden()) {
        m_meaning->showMessage(StatusKind::Info, note);
    } else {
        m_meaning->setNextStep((m_meaning->nextStep() + u' ' + note).trimmed());
    }
}

void ResponsePanel::clear(const QString& reason) {
    m_answered.reset();
    m_summary.cancel();
    m_counterpartSummary.cancel();
    m_exchange = nullptr;
    m_cluster = {};
    m_prefersDiff = false;
    m_mayMaximize = false;
    showTitle();
    m_inspector->titleBar().setFacts({});
    m_meaning->clear();
    m_inspector->emptyPage().clearProblem();
    m_inspector->setEmptyText(reason);
    const QScopedValueRollback showing(m_isShowingResult, true);
    m_inspector->setDocument(nullptr);
}

void ResponsePanel::setFormRequest(int apiKey, int version) {
    m_inForm = {apiKey, version};
    showTitle();
}

bool ResponsePanel::isOfEarlierRequest() const {
    return m_answered && (m_isPrevious || *m_answered != m_inForm);
}

void ResponsePanel::showTitle() {
    const bool isEarlier = isOfEarlierRequest();
    m_inspector->titleBar().setHeading(isEarlier ? tr("Previous response") : tr("Response"));
    if (m_exchange == nullptr) {
        return;
    }
    QStringList facts{m_when};
    if (*m_answered != m_inForm) {
        facts.append(tr("%1 v%2").arg(apiText(m_context.registry(), *m_exchange)).arg(m_answered->version));
    }
    if (const double latency = timingOf(m_exchange->times).totalMs; latency >= 0) {
        // The last chips give way where room is short.
        const bool isFirst = !isEarlier && !m_position->parentWidget()->isHidden();
        facts.insert(isFirst ? 0 : facts.size(), millisText(latency));
    }
    facts.append(brokerText(*m_exchange));
    facts.removeAll(QString());
    m_inspector->titleBar().setFacts(facts.join(QStringLiteral(" · ")));
}

void ResponsePanel::setNames(const EntityNames& names) {
    m_inspector->setNames(names);
    m_views->table().model().setNames(names);
}

}  // namespace brokerscope
