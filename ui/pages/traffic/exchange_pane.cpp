#include "ui/pages/traffic/exchange_pane.h"

#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/traffic/assumed_request_box.h"
#include "ui/pages/traffic/models/exchange_brief.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/parts/cited_field.h"
#include "ui/parts/exchanges/exchange_documents.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/failure_notice.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/shortcut_tip.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QApplication>
#include <QPushButton>
#include <QSplitter>
#include <QUndoStack>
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
    m_sides = new QSplitter(Qt::Horizontal, this);
    m_sides->setChildrenCollapsible(false);
    m_sides->setHandleWidth(Metrics::Spacing);
    m_inspector = makeInspector();
    connect(m_side, &SegmentedControl::currentIndexChanged, this, [this] {
        if (!m_showsBoth) {
            showTrees();
        }
    });
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget* /*before*/, const QWidget* now) {
        for (const Inspector* one : {m_inspector, m_requestInspector}) {
            if (m_showsBoth && one->isAncestorOf(now)) {
                takeSideOf(one);
            }
        }
    });
    m_assumedBox = new AssumedRequestBox(m_context.registry(), this);
    m_assumedBox->hide();
    connect(m_assumedBox, &AssumedRequestBox::requestChosen, this, &ExchangePane::assume);
    m_inspector->titleBar().addBefore(m_side);
    m_inspector->titleBar().addAfter(m_assumedBox);
    m_inspector->titleBar().addAfter(makeAnalysisButtons());
    m_inspector->titleBar().addAfter(m_compose);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->addWidget(m_sides);
    showNothing();
}

Inspector* ExchangePane::makeInspector() {
    auto* made = new Inspector(m_context.registry(), m_sides);
    m_sides->insertWidget(0, made);
    connect(made, &Inspector::pathHovered, this, &ExchangePane::pathHovered);
    connect(&made->fieldTree(), &FieldTree::menuOpening, this, [this, made](QMenu& menu, const NodeRef& node) {
        takeSideOf(made);
        Q_EMIT fieldMenuOpening(menu, node);
    });
    // Secrets are shown on both sides or on none.
    connect(made, &Inspector::shownChanged, this, [this, made] {
        for (Inspector* other : {m_inspector, m_requestInspector}) {
            if (m_showsBoth && other->showsSecrets() != made->showsSecrets()) {
                other->showSecrets(made->showsSecrets());
            }
        }
    });
    return made;
}

QWidget* ExchangePane::makeAnalysisButtons() {
    auto* buttons = new QWidget(this);
    auto* layout = new QHBoxLayout(buttons);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    auto* statistics = new QPushButton(tr("Statistics"), buttons);
    statistics->setToolTip(tr("Counts, bytes and latencies of the listed exchanges"));
    auto* delivery = new QPushButton(tr("Delivery"), buttons);
    delivery->setToolTip(tr("Lost, duplicated and reordered records"));
    connect(statistics, &QPushButton::clicked, this, &ExchangePane::statisticsWanted);
    connect(delivery, &QPushButton::clicked, this, &ExchangePane::deliveryWanted);
    layout->addWidget(statistics);
    layout->addWidget(delivery);
    return buttons;
}

void ExchangePane::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    setShowsBoth(window()->width() >= scaledToFont(kMinWindowWidthForBoth));
    // A low pane needs the room for a field.
    constexpr int kMinHeightForHeadings = 420;
    m_inspector->fieldTree().setHeaderHidden(!m_showsBoth && height() < scaledToFont(kMinHeightForHeadings));
}

void ExchangePane::setShowsBoth(bool showsBoth) {
    if (showsBoth == m_showsBoth) {
        return;
    }
    if (m_requestInspector == nullptr) {
        m_requestInspector = makeInspector();
        m_requestInspector->setNames(m_names);
    }
    m_requestInspector->clear();
    m_requestInspector->showSecrets(m_inspector->showsSecrets());
    m_showsBoth = showsBoth;
    m_requestInspector->setVisible(showsBoth);
    m_side->setVisible(!showsBoth);
    (showsBoth ? m_requestInspector : m_inspector)->titleBar().addAfter(m_compose);
    // Their minimum widths must not keep the window from becoming narrow again.
    m_sides->setSizePolicy(showsBoth ? QSizePolicy::Ignored : QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_sides->setSizes({width(), width()});
    m_chosen != nullptr ? showTrees() : showNothing();
}

void ExchangePane::takeSideOf(const Inspector* inspector) {
    if (m_showsBoth) {
        showSide(inspector == m_requestInspector);
    }
}

void ExchangePane::showSide(bool isRequest) {
    m_side->setCurrentIndex(isRequest ? 0 : 1);
}

Inspector& ExchangePane::inspector() const {
    return m_showsBoth && showsRequest() ? *m_requestInspector : *m_inspector;
}

void ExchangePane::setNames(const EntityNames& names) {
    m_names = names;
    m_inspector->setNames(names);
    if (m_requestInspector != nullptr) {
        m_requestInspector->setNames(names);
    }
}

void ExchangePane::clearBookmarkChanges() {
    m_inspector->navigator().changes().clear();
    if (m_requestInspector != nullptr) {
        m_requestInspector->navigator().changes().clear();
    }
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
    if (m_showsBoth) {
        m_requestInspector->clear();
    }
    showFaultySide();
    decode();
}

// The user's side returns with the next valid exchange.
void ExchangePane::showFaultySide() {
    const QSignalBlocker blocker(m_side);  // the new messages are not decoded yet
    if (m_chosen != nullptr && mayHaveMistake(*m_chosen)) {
        m_showedRequest = m_showedRequest.value_or(showsRequest());
        showSide(isRequestSuspect(*m_chosen));
    } else if (m_chosen != nullptr && m_showedRequest) {
        showSide(*m_showedRequest);
        m_showedRequest.reset();
    }
}

void ExchangePane::showField(const QString& path) {
    m_citedField = path;
    if (const std::optional<bool> isRequest = isFieldOfRequest(m_citedField)) {
        showSide(*isRequest);
        showTrees();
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
            showTrees();
            showRecordHit();
        });
}

void ExchangePane::showRecordHit() {
    const auto hit = m_hitOf && m_chosen ? m_hitOf(m_chosen->id) : std::nullopt;
    if (hit && !m_decoding.isRunning()) {
        showSide(!hit->isInResponse);
        inspector().setView(Inspector::View::Records);
        inspector().recordsPane().showRecord(hit->setPath, {hit->entry, hit->record});
    }
}

// While no exchange is chosen.
void ExchangePane::showNothing() {
    m_compose->setEnabled(false);
    m_assumedBox->hide();
    const QString select = tr("Select an exchange to see its request and response.");
    const QString compare = tr("To compare two exchanges, runs or clients, Ctrl+click the second.");
    const auto showText = [](Inspector& inspector, const QString& text) {
        inspector.titleBar().setHeading({});
        inspector.titleBar().setStatus({});
        inspector.titleBar().setFacts({});
        inspector.emptyPage().clearProblem();
        inspector.setEmptyText(text);
    };
    if (m_showsBoth) {
        showText(*m_requestInspector, select);
        showText(*m_inspector, compare);
    } else {
        showText(*m_inspector, select + u' ' + compare);
    }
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

void ExchangePane::showTrees() {
    if (!m_chosen) {
        return;
    }
    if (m_showsBoth) {
        showMessage(*m_requestInspector, true);
    }
    const bool isRequest = !m_showsBoth && showsRequest();
    m_assumedBox->setVisible(!isRequest && lacksRequest(*m_chosen));
    showMessage(*m_inspector, isRequest);
}

void ExchangePane::showMessage(Inspector& inspector, bool isRequest) {
    TitleBar& title = inspector.titleBar();
    const bool isAssumed = m_shown != m_chosen;
    QString heading = apiText(m_context.registry(), *m_shown);
    if (m_shown->apiVersion) {
        heading += QStringLiteral(" v%1").arg(*m_shown->apiVersion);
    }
    if (m_showsBoth) {
        heading = (isRequest ? tr("%1 request") : tr("%1 response")).arg(heading);
    }
    if (isAssumed) {
        heading = tr("%1 (assumed)").arg(heading);
    } else if (!m_chosen->internal && !alterationText(*m_chosen).isEmpty()) {
        heading = tr("%1 (altered)").arg(heading);
    }
    title.setHeading(heading);
    inspector.setEmptyText(missingMessageText(*m_chosen, isRequest));
    if (isRequest) {
        title.setStatus({});
        title.setFacts(requestFactsText(*m_chosen));
        inspector.emptyPage().clearProblem();
    } else {
        title.setStatus(outcomeText(m_context.registry(), *m_shown), outcomeKind(*m_shown));
        title.setFacts(isAssumed ? tr("request not captured · %1").arg(factsText(*m_shown)) : factsText(*m_shown));
        showFailure(inspector.emptyPage(), *m_chosen, alterationText(*m_chosen));
    }
    inspector.setDocument(isRequest ? m_request : m_response);
    if (isFieldOfRequest(m_citedField) == isRequest && selectCitedField(inspector, m_citedField)) {
        m_citedField.clear();
    }
}

}  // namespace brokerscope
