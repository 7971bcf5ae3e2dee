#include "ui/pages/traffic/exchange_pane.h"

#include "core/exchange/recording/recording_masking.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/traffic/assumed_request_box.h"
#include "ui/pages/traffic/models/exchange_brief.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/parts/cited_field.h"
#include "ui/parts/exchanges/exchange_documents.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/failure_notice.h"
#include "ui/style/icons.h"
#include "ui/widgets/behaviour/shortcut_tip.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace brokerscope {

ExchangePane::ExchangePane(ReadingContext context, const TrafficSources& sources, QWidget* parent)
    : QFrame(parent), m_context(std::move(context)), m_sources(sources) {
    setFrameShape(QFrame::StyledPanel);
    m_side = new SegmentedControl({tr("Request"), tr("Response")}, this);
    m_side->setCurrentIndex(1);
    m_side->setAccessibleName(tr("Request or response"));
    m_compose = new QPushButton(icon(QStringLiteral("compose")), tr("Open in Compose"), this);
    m_compose->setToolTip(tr("Edit and resend the request"));
    addShortcutToTip(*m_compose, "Ctrl+E");
    m_inspector = new Inspector(m_context.registry(), this);
    connect(m_side, &SegmentedControl::currentIndexChanged, this, &ExchangePane::showTree);
    m_assumedBox = new AssumedRequestBox(m_context.registry(), this);
    m_assumedBox->hide();
    connect(m_assumedBox, &AssumedRequestBox::requestChosen, this, &ExchangePane::assume);
    m_inspector->titleBar().addBefore(m_side);
    m_inspector->titleBar().addAfter(m_assumedBox);
    m_inspector->titleBar().addAfter(m_compose);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->addWidget(m_inspector);
    showNothing();
}

std::shared_ptr<const Exchange> ExchangePane::chosenAsShown() const {
    if (!m_chosen || m_inspector->showsSecrets()) {
        return m_chosen;
    }
    RecordedExchange masked = withoutSecrets(m_context.registry(), *m_chosen, {}, m_context.limits());
    masked.exchange.isRequestMasked = masked.isRequestMasked;
    return masked.isRequestMasked ? std::make_shared<const Exchange>(std::move(masked.exchange)) : m_chosen;
}

void ExchangePane::showExchange(const std::shared_ptr<const Exchange>& chosen) {
    if (chosen == m_chosen) {
        return;
    }
    m_chosen = chosen;
    m_citedField.clear();
    m_inspector->clear();
    decode();
}

void ExchangePane::showField(const QString& path) {
    m_citedField = path;
    if (const std::optional<bool> isRequest = isFieldOfRequest(m_citedField)) {
        m_side->setCurrentIndex(*isRequest ? 0 : 1);
        showTree();
    }
}

bool ExchangePane::showsRequest() const {
    return m_side->currentIndex() == 0;
}

void ExchangePane::decode() {
    m_decoding.cancel();
    m_request.reset();
    m_response.reset();
    m_shown = m_chosen;
    if (!m_chosen) {
        showNothing();
        return;
    }
    m_compose->setEnabled(true);
    struct Decoded {
        std::shared_ptr<const Exchange> exchange;
        ExchangeTrees trees;
    };
    const auto assumed = assumedOfChosen();
    m_assumedBox->setRequest(assumed);
    m_decoding.start(
        this,
        [context = m_context.frozen(), store = m_sources.store(), chosen = m_chosen,
         assumed](const CancelToken& cancel) {
            const auto exchange =
                assumed ? withAssumed(context.registry(), *chosen, *assumed, context.limits()) : chosen;
            return Decoded{exchange, decodeTrees(context.registry(), *store, *exchange, context.limits(), cancel)};
        },
        [this](const Decoded& decoded) {
            m_shown = decoded.exchange;
            const ExchangeDocuments documents = documentsOf(m_context, *m_shown, decoded.trees);
            m_request = documents.request;
            m_response = documents.response;
            showTree();
        });
}

// While no exchange is chosen.
void ExchangePane::showNothing() {
    m_compose->setEnabled(false);
    m_assumedBox->hide();
    TitleBar& title = m_inspector->titleBar();
    title.setHeading({});
    title.setStatus({});
    title.setFacts({});
    m_inspector->emptyPage().clearProblem();
    m_inspector->setEmptyText(tr("Select an exchange to see its request and response."));
}

std::optional<AssumedRequest> ExchangePane::assumedOfChosen() const {
    const auto store = m_assumed.find(m_sources.store());
    if (store == m_assumed.end() || !store->second.contains(m_chosen->id)) {
        return std::nullopt;
    }
    return store->second.at(m_chosen->id);
}

void ExchangePane::assume() {
    if (!m_chosen) {
        return;
    }
    std::erase_if(m_assumed, [](const auto& store) { return store.first.expired(); });
    if (const auto request = m_assumedBox->request()) {
        m_assumed[m_sources.store()][m_chosen->id] = *request;
    } else {
        m_assumed[m_sources.store()].erase(m_chosen->id);
    }
    decode();
}

void ExchangePane::showTree() {
    if (!m_chosen) {
        return;
    }
    const bool request = showsRequest();
    TitleBar& title = m_inspector->titleBar();
    const bool isAssumed = m_shown != m_chosen;
    m_assumedBox->setVisible(!request && lacksRequest(*m_chosen));
    const QString version = m_shown->apiVersion ? QStringLiteral(" v%1").arg(*m_shown->apiVersion) : QString();
    const QString heading = apiText(m_context.registry(), *m_shown) + version;
    const bool isAltered = !m_chosen->internal && !alterationText(*m_chosen).isEmpty();
    title.setHeading(isAssumed   ? tr("%1 (assumed)").arg(heading)
                     : isAltered ? tr("%1 (altered)").arg(heading)
                                 : heading);
    m_inspector->setEmptyText(missingMessageText(*m_chosen, request));
    if (request) {
        title.setStatus({});
        title.setFacts(requestFactsText(*m_chosen));
        m_inspector->emptyPage().clearProblem();
    } else {
        title.setStatus(outcomeText(m_context.registry(), *m_shown), outcomeKind(*m_shown));
        title.setFacts(isAssumed ? tr("request not captured · %1").arg(factsText(*m_shown)) : factsText(*m_shown));
        showFailure(m_inspector->emptyPage(), *m_chosen, alterationText(*m_chosen));
    }
    m_inspector->setDocument(request ? m_request : m_response);
    if (isFieldOfRequest(m_citedField) == request && selectCitedField(*m_inspector, m_citedField)) {
        m_citedField.clear();
    }
}

}  // namespace brokerscope
