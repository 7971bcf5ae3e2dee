#include "ui/inspector/element_table_pane.h"

#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/element_table_model.h"
#include "ui/widgets/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QHeaderView>
#include <QPushButton>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kMeasuredElements = 100;

// The table in which a node is a cell; invalid for the body.
NodeRef tableAround(const NodeRef& node) {
    const NodeRef above = node.isValid() ? node.parent() : NodeRef();
    if (!above.isValid() || above.kind() == NodeKind::Frame) {
        return {};
    }
    return above.elementIndex() >= 0 ? above.parent() : above;
}

NodeRef firstTable(const NodeRef& selected, const NodeRef& frame) {
    const auto hasRows = [](const NodeRef& node) { return node.kind() == NodeKind::Array && node.childCount() > 0; };
    for (NodeRef node = selected; node.isValid(); node = node.parent()) {
        if (hasRows(node) && node.child(0).kind() == NodeKind::Struct) {
            return node;
        }
    }
    const NodeRef body = frame.child(2);  // after size and header
    NodeRef largest = body;
    for (std::size_t i = 0; body.isValid() && i < body.childCount(); ++i) {
        const NodeRef field = body.child(i);
        if (hasRows(field) && (largest == body || field.span().length > largest.span().length)) {
            largest = field;
        }
    }
    return largest;
}

}  // namespace

ElementTablePane::ElementTablePane(const SchemaRegistry& registry, Inspector& inspector)
    : m_inspector(inspector)
    , m_model(new ElementTableModel(FieldTexts(registry), this))
    , m_bar(new TitleBar({}, TitleBar::Height::Panel, this))
    , m_up(new QPushButton(tr("Up"), this))
    , m_table(makePlainTable(*m_model, tr("Array elements"), this)) {
    m_up->setToolTip(tr("Go to the parent"));
    m_bar->addAfter(m_up);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setSelectionBehavior(QAbstractItemView::SelectItems);
    m_table->horizontalHeader()->setStretchLastSection(false);
    m_table->horizontalHeader()->setResizeContentsPrecision(kMeasuredElements);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_table, 1);
    connect(m_up, &QPushButton::clicked, this, [this] { showNode(tableAround(m_model->shown())); });
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& index) {
        if (const NodeRef cell = m_model->node(index); cell.isValid() && cell.childCount() > 0) {
            showNode(cell);
        }
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& index) {
        if (const NodeRef cell = m_model->node(index); cell.isValid()) {
            m_inspector.link()->select(m_inspector.document()->linkedTo(cell), this);
        }
    });
}

void ElementTablePane::refresh() {
    const auto& document = m_inspector.document();
    showNode(document != nullptr
                 ? firstTable(document->nodeOf(m_inspector.link()->selection()), NodeRef::root(document->message()))
                 : NodeRef());
}

void ElementTablePane::showNode(const NodeRef& node) {
    m_model->show(m_inspector.document(), node);
    m_table->resizeColumnsToContents();
    const QString path = node.isValid() ? QString::fromStdString(node.path()) : QString();
    m_bar->setHeading(path.isEmpty() ? tr("Body") : path);
    m_bar->setFacts(tr("%1 · Press Enter to expand a cell")
                        .arg(countText(static_cast<std::uint64_t>(m_model->rowCount()), tr("row"), tr("rows"))));
    m_up->setEnabled(tableAround(node).isValid());
}

}  // namespace brokerscope
