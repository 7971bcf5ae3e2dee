#include "ui/pages/compose/response_panel.h"

#include "core/text/missing_acl.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/compose/answer_views.h"
#include "ui/pages/compose/request_outcome.h"
#include "ui/pages/parts/exchange_documents.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/failure_notice.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/title_bar.h"

#include <QVBoxLayout>

namespace brokerscope {

ResponsePanel::ResponsePanel(const ReadingContext& context, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_inspector(new Inspector(context.registry(), this))
    , m_views(new AnswerViews(context.registry(), *m_inspector)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    setFrameShape(QFrame::StyledPanel);
    layout->addWidget(m_inspector);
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
    m_outcome = outcomeText(m_context.registry(), exchange);
    if (const auto acls = missingAcls(m_context.registry(), exchange, {}, m_context.limits()); !acls.empty()) {
        m_outcome += QStringLiteral(" · ") + QString::fromStdString(acls.front());
    }
    m_outcomeKind = outcomeKind(exchange);
    showTitle();
    m_inspector->titleBar().setFacts(facts);
    m_inspector->titleBar().setSummary(responseSummary(result.request, result.response, m_names));
    m_nextStep.clear();
    showNextStep();
    m_inspector->setEmptyText(tr("No response is expected (acks=0)."));
    showFailure(m_inspector->emptyPage(), exchange,
                when.isEmpty() ? tr("The request is kept in the form above.") : QString());
    const auto answer = documentsOf(m_context, exchange, {result.request, result.response}).response;
    m_views->take(exchange, answer);
    m_inspector->setDocument(answer);
}

void ResponsePanel::showWaiting(const QString& what) {
    clear(tr("Waiting for the response…"));
    m_inspector->titleBar().setFacts(what);
}

void ResponsePanel::clear(const QString& reason, const QString& nextStep) {
    m_answered.reset();
    m_outcome.clear();
    showTitle();
    m_inspector->titleBar().setFacts({});
    m_inspector->titleBar().setSummary({});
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
    return m_answered && *m_answered != m_inForm;
}

void ResponsePanel::showTitle() {
    const bool isEarlier = isOfEarlierRequest();
    m_inspector->titleBar().setHeading(isEarlier ? tr("Previous response") : tr("Response"));
    m_inspector->titleBar().setStatus(m_outcome, isEarlier ? StatusKind::Neutral : m_outcomeKind);
}

void ResponsePanel::setNames(const EntityNames& names) {
    m_names = names;
    m_inspector->setNames(names);
}

}  // namespace brokerscope
