#include "ui/pages/compose/response/response_changes.h"

#include "core/codec/masked_requests.h"
#include "core/proxy/change_rule.h"
#include "ui/inspector/comparison_view.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/response/response_copy.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/title_bar.h"

#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kChangesTypingPauseMs = 150;
constexpr int kChangesStretch = 2;  // the rule has one

}  // namespace

struct ResponseChanges::Outcome {
    std::shared_ptr<const ValueTree> original;
    std::shared_ptr<const ValueTree> edited;
    Result<std::string> rule;
};

ResponseChanges::ResponseChanges(CurrentTab& current, QWidget* parent) : QWidget(parent), m_current(current) {
    m_delay.setSingleShot(true);
    m_delay.setInterval(kChangesTypingPauseMs);
    m_delay.callOnTimeout(this, &ResponseChanges::start);
}

void ResponseChanges::createViews() {
    if (m_comparison != nullptr) {
        return;
    }
    m_comparison = new ComparisonView(this);
    m_rule = new QPlainTextEdit;
    m_rulePanel = new TitledPanel(tr("Proxy rule"), m_rule, this);
    m_comparison->hideBytes(new QWidget);
    m_comparison->setFrameShape(QFrame::StyledPanel);
    m_comparison->setAutoFillBackground(true);
    m_comparison->setBackgroundRole(QPalette::Base);
    m_rule->setAccessibleName(tr("Proxy rule"));
    m_rule->setReadOnly(true);
    m_rule->setTabChangesFocus(true);
    m_rule->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_rule->setPlaceholderText(tr("Edit a field to create a rule for the proxy."));
    m_rule->setToolTip(tr("The rule waits for a response that has all the edited elements, in any order"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(m_comparison, kChangesStretch);
    layout->addWidget(m_rulePanel, 1);
    clear();
}

void ResponseChanges::clear() {
    if (m_comparison == nullptr) {
        return;
    }
    m_comparison->showNote(tr("Edit the response to see your changes here."));
    m_comparison->bar().setHeading(tr("No changes"));
    m_rule->clear();
    m_rulePanel->setRemark({});
}

QString ResponseChanges::shownRule() const {
    return m_rule != nullptr ? m_rule->toPlainText() : QString();
}

void ResponseChanges::followEdit() {
    m_work.cancel();
    m_isRuleRequested = false;
    if (m_current.tab() != nullptr && m_current->isResponse()) {
        createViews();
        m_delay.start();
    } else {
        m_delay.stop();
    }
}

void ResponseChanges::requestRule() {
    m_isRuleRequested = true;
    start();
}

void ResponseChanges::start() {
    m_delay.stop();
    const DraftModel& draft = m_current.draft();
    const auto edited = m_current.tree();
    const std::optional<OriginalResponse>& began = m_current->stored.original;
    if (edited == nullptr || !began) {
        return;
    }
    m_work.start(
        this,
        [context = m_current.context().frozen(), stored = *began, version = draft.version(),
         cluster = m_current.cluster().snapshot, edited, isInForm = !m_current.isEditingBytes(),
         body = std::make_shared<const ValueDraft>(draft.writtenBody().clone())](const CancelToken& /*cancel*/) {
            const auto original = baselineOf(context, stored, *body, version, cluster.get());
            return Outcome{
                original, edited,
                ruleForChanges(context.registry(), original, edited, isInForm ? body.get() : nullptr, cluster.get())};
        },
        [this](const Outcome& outcome) { showOutcome(outcome); });
}

void ResponseChanges::showOutcome(const Outcome& outcome) {
    const bool isRequested = std::exchange(m_isRuleRequested, false);
    if (outcome.rule && outcome.rule->empty()) {
        clear();
        if (isRequested) {
            Q_EMIT ruleRefused(tr("Nothing was changed yet, and the rule is made of your changes."));
        }
        return;
    }
    const auto documentOf = [this](const std::shared_ptr<const ValueTree>& tree) {
        DocumentContext context = m_current.context().document();
        context.topicName = [cluster = m_current.cluster().snapshot](const Uuid& id) {
            const TopicInfo* topic = cluster != nullptr ? cluster->topic(id) : nullptr;
            return topic != nullptr ? std::optional(topic->name) : std::nullopt;
        };
        auto document = std::make_shared<OpenDocument>(tree, std::move(context));
        document->showSecrets(m_current.draft().showsSecrets());
        return document;
    };
    const auto edited = documentOf(outcome.edited);
    edited->hideAlso(placesOfSecrets(m_current.editors().straySecrets, *outcome.edited->bytes));
    m_comparison->compare({tr("Original"), documentOf(outcome.original)},
                          {.title = tr("Edited"), .document = edited, .isEditedCopy = true});
    if (!outcome.rule) {
        const QString reason =
            tr("No rule can make these changes: %1.").arg(QString::fromStdString(outcome.rule.error().text()));
        m_rule->setPlainText(reason);
        m_rulePanel->setRemark({});
        if (isRequested) {
            Q_EMIT ruleRefused(reason);
        }
        return;
    }
    const QString rule = QString::fromStdString(*outcome.rule);
    m_rule->setPlainText(rule);
    m_rulePanel->setRemark(tr("the broker still handles the request"));
    if (isRequested) {
        Q_EMIT ruleMade(rule);
    }
}

}  // namespace brokerscope
