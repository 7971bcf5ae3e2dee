#include "ui/pages/reference/reference_definition.h"

#include "core/schema/release_history.h"
#include "core/text/reference/layout_bnf.h"
#include "ui/pages/reference/fact_table_view.h"
#include "ui/pages/reference/layout_delegate.h"
#include "ui/pages/reference/reference_changes.h"
#include "ui/pages/reference/reference_header.h"
#include "ui/pages/reference/reference_tables.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QApplication>
#include <QClipboard>
#include <QFrame>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QStackedWidget>
#include <QTreeView>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

// Percent of the layout table's width, where a title needs no more; the last column takes the rest.
constexpr std::array kColumnShares{24, 19, 0, 15};

}  // namespace

ReferenceDefinition::ReferenceDefinition(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_header(new ReferenceHeader(registry, this))
    , m_tabs(new SegmentedControl({tr("Layout"), tr("BNF"), tr("Changes"), tr("Releases")}, this))
    , m_stack(new QStackedWidget(this))
    , m_layoutModel(new LayoutTreeModel(LayoutTreeModel::Mode::Layout, this)) {
    m_tabs->setAccessibleName(tr("Definition view"));
    m_stack->setFrameShape(QFrame::StyledPanel);
    setUpLayoutView();
    m_changes = new ReferenceChanges(registry, this);
    m_stack->addWidget(m_layoutView);
    m_stack->addWidget(makeGrammar());
    m_stack->addWidget(m_changes);
    m_stack->addWidget(makeReleases());
    auto* tabs = new QHBoxLayout;
    tabs->addWidget(m_tabs);
    tabs->addStretch(1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_header);
    layout->addLayout(tabs);
    layout->addWidget(m_stack, 1);
    setUpConnections();
}

void ReferenceDefinition::setUpLayoutView() {
    m_layoutView = new QTreeView(this);
    m_layoutView->setModel(m_layoutModel);
    m_layoutView->setAccessibleName(tr("Layout table"));
    m_layoutView->setFrameShape(QFrame::NoFrame);
    m_layoutView->setItemDelegate(new LayoutDelegate(*m_layoutView, *m_layoutView->header()));
    m_layoutView->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_layoutView->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_layoutView->header()->setStretchLastSection(true);
    followFont(*this, [this] { fitColumns(); });
    connect(m_layoutView->header(), &QHeaderView::sectionResized, this,
            [this](int column) { m_isSizedByHand = m_isSizedByHand || column != LayoutTreeModel::HelpColumn; });
}

void ReferenceDefinition::fitColumns() {
    QHeaderView& header = *m_layoutView->header();
    header.setFixedHeight(headerHeight());
    if (m_isSizedByHand) {
        return;
    }
    const QScopedValueRollback notByHand(m_isSizedByHand);
    for (int column = 0; const int share : kColumnShares) {
        header.resizeSection(column, std::max(width() * share / 100, header.sectionSizeHint(column)));
        ++column;
    }
}

void ReferenceDefinition::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
}

QWidget* ReferenceDefinition::makeGrammar() {
    auto* page = new QWidget(this);
    auto* bar = new TitleBar(tr("Kafka protocol guide notation"), TitleBar::Height::Panel, page);
    auto* copy = new QPushButton(icon(QStringLiteral("copy")), tr("Copy"), bar);
    bar->addAfter(copy);
    m_grammar = new QPlainTextEdit(page);
    m_grammar->setReadOnly(true);
    followMonospaceFont(*m_grammar);
    m_grammar->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_grammar->setFrameShape(QFrame::NoFrame);
    m_grammar->setAccessibleName(tr("Message grammar"));
    m_grammar->setTabChangesFocus(true);
    connect(copy, &QPushButton::clicked, this, &ReferenceDefinition::copyGrammar);
    auto* layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(bar);
    layout->addWidget(m_grammar, 1);
    return page;
}

QWidget* ReferenceDefinition::makeReleases() {
    auto* page = new QWidget(this);
    m_versionReleases = new FactTableView("releases-of-each-version", tr("Releases of each version"),
                                          FactTableView::Parts::Table, page);
    m_versionReleases->setHeading(tr("Releases since %1").arg(QString::fromStdString(kafkaReleases().front())));
    m_releases = new FactTableView("releases", tr("Releases"), FactTableView::Parts::Table, page);
    m_releases->setHeading(tr("Loaded definitions"));
    auto* layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_versionReleases, 2);
    layout->addWidget(m_releases, 1);
    return page;
}

void ReferenceDefinition::showReleases() {
    m_releases->setTable(releaseFactTable(m_registry, m_definitions));
    m_versionReleases->setVisible(m_api != nullptr);
    if (m_api != nullptr) {
        m_versionReleases->setTable(versionReleaseTable(*m_api));
        m_versionReleases->chooseNumber(version());
    }
}

void ReferenceDefinition::setUpConnections() {
    connect(m_tabs, &SegmentedControl::currentIndexChanged, this, &ReferenceDefinition::showTab);
    connect(m_header, &ReferenceHeader::versionChosen, this, &ReferenceDefinition::showVersion);
    connect(m_header, &ReferenceHeader::releaseChosen, this, &ReferenceDefinition::showVersion);
    connect(m_header, &ReferenceHeader::composeWanted, this, &ReferenceDefinition::compose);
}

void ReferenceDefinition::showTarget(const ReferenceTarget& target) {
    m_target = target;
    const std::string name = target.name.toStdString();
    m_api = target.kind == ReferenceTarget::Kind::Api ? m_registry.apiByName(name) : nullptr;
    m_definitions = m_api != nullptr ? std::vector{name + "Request", name + "Response"} : std::vector{name};
    m_header->setDefinitions(m_api, m_definitions, target.number);
    showVersion();
}

SchemaChoice ReferenceDefinition::choice() const {
    return m_header->choice();
}

int ReferenceDefinition::version() const {
    return m_header->version();
}

void ReferenceDefinition::stepVersion(int by) {
    m_header->setVersion(version() + by);
}

void ReferenceDefinition::showNewestVersion() {
    m_header->showNewestVersion();
}

void ReferenceDefinition::setTab(Tab tab) {
    m_tabs->setCurrentIndex(static_cast<int>(tab));
}

ReferenceDefinition::Tab ReferenceDefinition::tab() const {
    return static_cast<Tab>(m_tabs->currentIndex());
}

void ReferenceDefinition::showVersion() {
    showTab();
    Q_EMIT versionShown(version());
}

void ReferenceDefinition::showTab() {
    m_stack->setCurrentIndex(m_tabs->currentIndex());
    if (m_definitions.empty()) {
        return;
    }
    switch (tab()) {
        case Tab::Layout:
            showLayouts();
            break;
        case Tab::Grammar:
            showGrammar();
            break;
        case Tab::Changes:
            m_changes->setDefinitions(m_definitions, m_header->versions(), choice(), version());
            break;
        case Tab::Releases:
            showReleases();
            break;
    }
}

std::vector<LayoutSection> ReferenceDefinition::sections() const {
    if (m_header->versions().isEmpty()) {
        return {};
    }
    return layoutSections(m_registry, m_definitions, version(), choice());
}

void ReferenceDefinition::showLayouts() {
    m_layoutModel->setSections(sections());
    m_layoutView->expandAll();
    // Headers are the same everywhere: folded.
    for (int row = 0; row < m_layoutModel->rowCount(); ++row) {
        const QModelIndex index = m_layoutModel->index(row, 0);
        const auto& layout = m_layoutModel->sections()[static_cast<std::size_t>(row)].layout;
        if (m_api != nullptr && layout->spec->type == MessageType::Header) {
            m_layoutView->collapse(index);
        }
    }
}

void ReferenceDefinition::showGrammar() {
    std::string text;
    for (const LayoutSection& section : sections()) {
        if (m_api == nullptr || section.layout->spec->type != MessageType::Header) {
            text += (text.empty() ? "" : "\n") + layoutBnf(*section.layout);
        }
    }
    m_grammar->setPlainText(QString::fromStdString(text));
}

QString ReferenceDefinition::grammar() const {
    return m_grammar->toPlainText();
}

void ReferenceDefinition::copyGrammar() const {
    QApplication::clipboard()->setText(grammar());
}

void ReferenceDefinition::compose() {
    if (m_api != nullptr) {
        Q_EMIT composeWanted(m_api->key, version());
    }
}

QByteArray ReferenceDefinition::columnState() const {
    return m_isSizedByHand ? m_layoutView->header()->saveState() : QByteArray();
}

void ReferenceDefinition::restoreColumnState(const QByteArray& state) {
    if (!state.isEmpty()) {
        m_isSizedByHand = m_layoutView->header()->restoreState(state);
    }
}

void ReferenceDefinition::showField(const QString& name, bool isOfResponse) {
    setTab(Tab::Layout);
    const QModelIndexList found = m_layoutModel->match(m_layoutModel->index(0, 0), Qt::DisplayRole, name, -1,
                                                       Qt::MatchExactly | Qt::MatchRecursive);
    if (!found.isEmpty()) {
        m_layoutView->setCurrentIndex(isOfResponse ? found.last() : found.first());
        m_layoutView->scrollTo(m_layoutView->currentIndex(), QAbstractItemView::PositionAtCenter);
    }
}

}  // namespace brokerscope
