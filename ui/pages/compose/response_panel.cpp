#include "ui/pages/compose/response_panel.h"

#include "core/text/missing_acl.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/compose/answer_views.h"

#include "core/exchange/exchange_info.h"
#include "core/schema/api_keys.h"
#include "core/text/error_texts.h"
#include "core/workbench/detail/write_outcome.h"
#include "ui/inspector/field_tree.h"
#include "ui/pages/parts/exchange_documents.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/failure_notice.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"

#include <QVBoxLayout>

namespace brokerscope {
namespace {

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
        return ResponsePanel::tr("The batch is transactional, but TransactionalId is null. Set it, or select Tools > "
                                 "Reset to example for a plain Produce.");
    }
    return QString::fromStdString(errorText(code).text + ' ' + errorText(code).hint);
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
    m_meaning->setNarrow();
    m_meaning->hideCloseButton();
    m_inspector->addBelowTitle(m_meaning);
    m_inspector->fieldTree().setHeaderHidden(true);
    showTitle();
    connect(m_inspector, &Inspector::pathHovered, this, &ResponsePanel::pathHovered);
    connect(m_inspector, &Inspector::emptyActionWanted, this, &ResponsePanel::nextStepWanted);
}

void ResponsePanel::showResult(const SendResult& result, const QString& when) {
    const Exchange& exchange = *result.exchange;
    QString facts = QStringLiteral("%1 v%2 · %3")
                        .arg(apiText(m_context.registry(), exchange))
                        .arg(exchange.apiVersion.value_or(-1))
                        .arg(factsText(exchange));
    if (!result.routing.empty()) {
        facts += QStringLiteral(" · ") + QString::fromStdString(result.routing);
    }
    if (!when.isEmpty()) {
        facts = QStringLiteral("%1 · %2").arg(when, facts);
    }
    m_answered = Request{exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(-1)};
    m_exchange = result.exchange;
    m_isPrevious = false;
    m_outcome = outcomeText(m_context.registry(), exchange);

    m_outcomeKind = outcomeKind(exchange);
    // The name of an error code is in the line below, and too long for the title.
    m_status = exchange.failure             ? tr("failed")
               : exchange.errors.count != 1 ? m_outcome
               : hasRealErrors(exchange)    ? tr("1 error")
                                            : QString();
    showTitle();
    m_inspector->titleBar().setFacts(facts);
    showMeaning(result, when.isEmpty() ? factsText(exchange) : facts);
    m_meaning->setToolTip(facts);
    m_nextStep.clear();
    showNextStep();
    m_inspector->setEmptyText(tr("No response is expected (acks=0)."));
    showFailure(m_inspector->emptyPage(), exchange,
                when.isEmpty() ? tr("The request is kept in the form.") : QString());
    const auto answer = documentsOf(m_context, exchange, {result.request, result.response}).response;
    m_views->take(exchange, answer);
    m_inspector->setDocument(answer);
}

void ResponsePanel::showMeaning(const SendResult& result, const QString& details) {
    const SchemaRegistry& registry = m_context.registry();
    const Exchange& exchange = *result.exchange;
    QString info =
        QString::fromStdString(exchangeInfoOfTrees(registry, exchange, result.request, result.response)).simplified();
    if (info.isEmpty()) {
        info = m_outcome;
    }
    const WriteOutcome write = writeOutcomeOf(registry, result);
    const QString writeText = QString::fromUtf8(writeOutcomeText(write));
    if (write == WriteOutcome::PossibleDuplicate) {
        showWarning(info, writeText);
    } else if (write == WriteOutcome::Unknown && exchange.errors.isEmpty()) {
        m_meaning->showMessage(exchange.noResponseByDesign ? StatusKind::Info : StatusKind::Warning, info, writeText);
    } else {
        const QString advice = exchange.errors.isEmpty() ? details : errorAdvice(m_context, result);
        m_meaning->showMessage(m_outcomeKind == StatusKind::Neutral ? StatusKind::Info : m_outcomeKind, info,
                               (writeText + u' ' + advice).trimmed());
        m_meaning->setVisible(!exchange.failure);
    }
}

void ResponsePanel::showWarning(const QString& cause, const QString& detail) {
    m_status = tr("warning");
    m_outcomeKind = StatusKind::Warning;
    showTitle();
    m_meaning->showMessage(StatusKind::Warning, cause, detail);
}

void ResponsePanel::markAsPrevious() {
    m_isPrevious = true;
    showTitle();
}

void ResponsePanel::showWaiting(const QString& what) {
    clear(tr("Waiting for the response…"));
    m_inspector->titleBar().setFacts(what);
}

void ResponsePanel::clear(const QString& reason, const QString& nextStep) {
    m_answered.reset();
    m_exchange = nullptr;
    m_outcome.clear();
    m_status.clear();
    showTitle();
    m_inspector->titleBar().setFacts({});
    m_meaning->clear();
    m_inspector->emptyPage().clearProblem();
    m_inspector->setEmptyText(reason);
    m_nextStep = nextStep;
    showNextStep();
    m_inspector->clear();
}

void ResponsePanel::setAnyway(bool anyway) {
    m_anyway = anyway;
    showNextStep();
}

void ResponsePanel::showNextStep() {
    m_inspector->setEmptyAction(m_anyway && !m_nextStep.isEmpty() ? tr("Send anyway") : m_nextStep);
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
    m_inspector->titleBar().setStatus(m_status, isEarlier ? StatusKind::Neutral : m_outcomeKind);
}

void ResponsePanel::setNames(const EntityNames& names) {

    m_inspector->setNames(names);
}

}  // namespace brokerscope
