#include "ui/pages/compose/compose_panes.h"

#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include "ui/style/icons.h"
#include "ui/widgets/behaviour/font_follower.h"
#include <QApplication>
#include <QGridLayout>
#include <QTimer>
#include <QToolButton>

namespace brokerscope {

namespace {

constexpr int kRequestShare = 5'300;
constexpr int kResponseShare = 4'700;
constexpr double kBytesShareOfWindow = 0.28;
constexpr int kMinResponseWidth = 300;

QGridLayout* makePaneGrid() {
    auto* pane = new QFrame;
    pane->setFrameShape(QFrame::StyledPanel);
    pane->setAutoFillBackground(true);
    pane->setBackgroundRole(QPalette::Base);
    auto* grid = new QGridLayout(pane);
    grid->setContentsMargins(1, 1, 1, 1);
    grid->setSpacing(0);
    return grid;
}

}  // namespace

ComposePanes::ComposePanes(RequestPane& request, ResponsePanel& response, const EntityNames& names, QWidget* parent)
    : QWidget(parent)
    , m_request(request)
    , m_response(response)
    , m_names(names)
    , m_requestAndBytes(new QSplitter(Qt::Vertical))
    , m_side(new SegmentedControl({tr("Request"), tr("Response")}))
    , m_title(new TitleBar({}, TitleBar::Height::Header))
    , m_finds(new QStackedWidget)
    , m_bytes(new QStackedWidget)
    , m_explanations(new QStackedWidget)
    , m_record(new QPushButton(tr("Open this record in Topics"))) {
    auto* messages = new QSplitter(Qt::Horizontal, this);
    messages->addWidget(m_requestAndBytes);
    m_requestAndBytes->addWidget(&request);
    m_requestAndBytes->addWidget(makeBytes());
    m_requestAndBytes->setStretchFactor(0, 1);
    auto* right = new QVBoxLayout(new QWidget(messages));
    right->setContentsMargins({});
    right->addWidget(&response);
    m_preview = new PreviewPane(right->parentWidget());
    m_preview->titleBar().addAfter(new MaximizeButton(*m_preview));
    right->addWidget(m_preview);
    connect(m_preview, &PreviewPane::askingChanged, this, &ComposePanes::followQuestion);
    // Fixed minimums, so that no label moves the divider.
    m_requestAndBytes->setMinimumWidth(request.minimumWidth());
    right->parentWidget()->setMinimumWidth(kMinResponseWidth);
    for (QSplitter* splitter : {messages, m_requestAndBytes}) {
        splitter->setChildrenCollapsible(false);
        splitter->setHandleWidth(Metrics::Spacing / 2);
    }
    messages->setSizes({kRequestShare, kResponseShare});
    keepSizes(*messages, "compose/sides");
    keepSizes(*m_requestAndBytes, "compose/rows");
    setUpExplanations();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(messages, 1);
    layout->addWidget(m_explanations);
    followSides();
    connect(m_requestAndBytes, &QSplitter::splitterMoved, this, [this] { m_isDragged = true; });
    followFont(*this, [this] { QTimer::singleShot(0, this, &ComposePanes::fitRows); });
}

void ComposePanes::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitRows();
}

// The hex pane has eight rows, or its share of the window: a message above the panes does not change that.
void ComposePanes::fitRows() {
    if (m_isDragged) {
        return;
    }
    const int eightRows =
        m_title->minimumHeight() + m_request.bytes().hexView().sizeHint().height() + (Metrics::Spacing / 2);
    const int lower = std::max(eightRows, qRound(kBytesShareOfWindow * window()->height()));
    const int room = m_requestAndBytes->height() - m_requestAndBytes->handleWidth();
    m_requestAndBytes->setSizes({std::max(1, room - lower), lower});
}

QWidget* ComposePanes::makeBytes() {
    QGridLayout* grid = makePaneGrid();
    m_side->setAccessibleName(tr("Bytes of"));
    m_side->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Ignored);
    m_title->addBefore(m_side);
    for (FindBar* bar : {&findBar(Request), &findBar(Response)}) {
        // A stack shows its current page, while the bar shows and hides itself.
        auto* page = new QHBoxLayout(new QWidget);
        page->setContentsMargins({});
        page->addWidget(bar);
        m_finds->addWidget(page->parentWidget());
        m_finds->setSizePolicy(bar->sizePolicy());
        connect(bar, &FindBar::opened, this, &ComposePanes::updateDetails);
        connect(bar, &FindBar::closed, this, &ComposePanes::updateDetails);
    }
    m_title->addAfterHeading(m_finds);
    m_title->addAfter(new MaximizeButton(*grid->parentWidget()));
    m_bytes->addWidget(&m_request.bytesBox());
    m_bytes->addWidget(&m_response.inspector().bytesPane());
    grid->addWidget(m_title, 0, 0);
    grid->addWidget(m_bytes, 1, 0);
    return grid->parentWidget();
}

void ComposePanes::setUpExplanations() {
    BytesPane& responseBytes = m_response.inspector().bytesPane();
    for (BytesPane* pane : {&m_request.bytes(), &responseBytes}) {
        pane->hideTitle();
        m_explanations->addWidget(&pane->strip());
    }
    m_request.bytes().strip().show();
    m_explanations->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QToolButton* ofRequest = &m_request.bytes().strip().more();
    QToolButton* ofResponse = &responseBytes.strip().more();
    connect(ofRequest, &QToolButton::toggled, ofResponse, &QToolButton::setChecked);
    connect(ofResponse, &QToolButton::toggled, ofRequest, &QToolButton::setChecked);
    m_record->setFlat(true);
    m_record->setIcon(icon(QStringLiteral("topics"), IconRole::Accent));
    responseBytes.strip().addButton(m_record);
    connect(m_record, &QPushButton::clicked, this, [this] {
        const NodeRef offset = selectedOffset();
        if (const auto entry = partitionEntry(offset.parent(), topicLookup(m_names))) {
            Q_EMIT recordRequested(QString::fromStdString(entry->topic), entry->partition, offset.node().integer);
        }
    });
}

void ComposePanes::followSides() {
    const auto follow = [this](Side side, const SelectionLink& link, const MessageNavigator& navigator) {
        connect(&link, &SelectionLink::selectionChanged, this, [this, side](const LinkedSelection& selection) {
            if (!selection.isEmpty()) {
                showSide(side);
            }
            updateDetails();
        });
        connect(&navigator, &MessageNavigator::bytesWanted, this, [this, side] {
            if (!m_bytes->isVisibleTo(this)) {
                MaximizeButton::restoreAll(*this);
            }
            showSide(side);
        });
        connect(&navigator.bytes(), &BytesPane::bufferShown, this, &ComposePanes::updateDetails);
    };
    follow(Request, m_request.link(), m_request.navigator());
    follow(Response, *m_response.inspector().link(), m_response.inspector().navigator());
    connect(&m_request, &RequestPane::bytesEdited, this, [this] { showSide(Request); });
    connect(m_side, &SegmentedControl::currentIndexChanged, this, &ComposePanes::updateDetails);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget* /*before*/, const QWidget* focused) {
        if (m_request.isAncestorOf(focused)) {
            showSide(Request);
        } else if (m_response.isAncestorOf(focused)) {
            showSide(Response);
        }
    });
    updateDetails();
}

void ComposePanes::followQuestion(bool isAsking) {
    if (isAsking) {
        MaximizeButton::restoreAll(*this);
        showSide(Request);
    }
    m_response.setVisible(!isAsking && m_changes->isHidden());
}

void ComposePanes::addChanges(QWidget& changes) {
    m_changes = &changes;
    m_preview->parentWidget()->layout()->addWidget(m_changes);
    m_changes->hide();
}

void ComposePanes::setEditingResponse(bool isResponse) {
    m_changes->setVisible(isResponse);
    m_response.setVisible(!isResponse && !m_preview->isAsking());
    m_side->setVisible(!isResponse);
    m_title->setHeading(isResponse ? tr("Bytes") : QString());
}

ComposePanes::Side ComposePanes::side() const {
    return static_cast<Side>(m_side->currentIndex());
}

void ComposePanes::showSide(Side side) {
    m_side->setCurrentIndex(side);
}

BytesPane& ComposePanes::bytes() const {
    return side() == Request ? m_request.bytes() : m_response.inspector().bytesPane();
}

FindBar& ComposePanes::findBar(Side side) const {
    return (side == Request ? m_request.navigator() : m_response.inspector().navigator()).findBar();
}

void ComposePanes::updateDetails() {
    const bool hasResponse = m_response.inspector().document() != nullptr;
    m_side->setItemEnabled(Response, hasResponse);
    if (!hasResponse) {
        showSide(Request);
    }
    m_bytes->setCurrentIndex(side());
    m_explanations->setCurrentIndex(side());
    const bool isFinding = findBar(side()).isOpen();
    m_finds->setCurrentIndex(side());
    m_finds->setVisible(isFinding);
    const auto tree = isFinding ? nullptr : bytes().tree();
    m_title->setFacts(tree != nullptr ? countText(tree->bytes->size(), tr("byte"), tr("bytes")) : QString());
    m_record->setVisible(selectedOffset().isValid());
}

NodeRef ComposePanes::selectedOffset() const {
    const Inspector& inspector = m_response.inspector();
    const bool isOfOwnCluster = side() == Response && !m_response.isOfSecondCluster();
    const NodeRef node = isOfOwnCluster ? inspector.document()->nodeOf(inspector.link()->selection()) : NodeRef();
    if (!node.isValid() || node.kind() != NodeKind::Scalar || node.field() == nullptr) {
        return {};
    }
    const bool isOffset = node.field()->spec->name.ends_with("Offset") && node.node().integer >= 0;
    return isOffset && partitionEntry(node.parent(), {}) ? node : NodeRef();
}

}  // namespace brokerscope
