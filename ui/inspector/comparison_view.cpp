#include "ui/inspector/comparison_view.h"

#include "ui/inspector/compared_bytes.h"
#include "ui/inspector/comparison_tree.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/comparison_model.h"
#include "ui/models/message/open_document.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/title_bar.h"

#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

enum ComparisonPage : std::uint8_t { RowsPage, NotePage };

QSplitter* evenSplitter(Qt::Orientation orientation, QWidget* first, QWidget* second) {
    constexpr int kEqualShare = 10'000;  // pixels, which the splitter scales to its size
    auto* splitter = new QSplitter(orientation);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(first);
    splitter->addWidget(second);
    splitter->setSizes({kEqualShare, kEqualShare});
    return splitter;
}

std::vector<ByteSpan> differentBytes(const MessageComparison& comparison, std::size_t side) {
    std::vector<ByteSpan> spans;
    for (const ComparedField& field : comparison.fields) {
        if (field.verdict == ComparedField::Verdict::Different) {
            spans.push_back(field.sides[side].bytes);
        }
    }
    return spans;
}

}  // namespace

ComparisonView::ComparisonView(QWidget* parent)
    : QFrame(parent)
    , m_model(new ComparisonModel(this))
    , m_tree(new ComparisonTree(*m_model))
    , m_bar(new TitleBar)
    , m_showEqual(new QPushButton(tr("Show equal fields")))
    , m_pages(new QStackedWidget)
    , m_note(new EmptyPage({}, {}, {}, {}))
    , m_bytes{new ComparedBytes, new ComparedBytes} {
    setFrameShape(QFrame::StyledPanel);
    m_sides = evenSplitter(Qt::Vertical, m_bytes[0], m_bytes[1]);
    QSplitter* columns = evenSplitter(Qt::Horizontal, m_tree, m_sides);
    keepSizes(*columns, "comparisonView/columns");
    m_pages->addWidget(columns);
    m_pages->addWidget(m_note);
    m_showEqual->setCheckable(true);
    m_showEqual->setAutoDefault(false);
    m_bar->addAfter(m_showEqual);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_pages, 1);
    setFocusProxy(m_tree);

    connect(m_showEqual, &QPushButton::toggled, this, &ComparisonView::start);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &ComparisonView::markCurrentRow);
    for (std::size_t side = 0; side < m_bytes.size(); ++side) {
        connect(m_bytes[side], &ComparedBytes::pathHovered, this, &ComparisonView::pathHovered);
        connect(m_bytes[side], &ComparedBytes::byteSelected, this,
                [this, side](BufferId buffer, quint64 offset) { selectByte(side, buffer, offset); });
    }
}

QTreeView& ComparisonView::tree() const {
    return *m_tree;
}

void ComparisonView::showNote(const QString& note) {
    m_work.cancel();
    tellJob(*this, {});
    for (ComparedMessage& message : m_messages) {
        if (message.document != nullptr) {
            disconnect(message.document.get(), nullptr, this, nullptr);
        }
        message = {};
    }
    showRows(nullptr);
    m_showEqual->setEnabled(false);
    m_note->setNextStep(note);
    m_pages->setCurrentIndex(note.isEmpty() ? RowsPage : NotePage);
}

void ComparisonView::compare(ComparedMessage left, ComparedMessage right) {
    showNote({});
    m_messages = {std::move(left), std::move(right)};
    std::array titles{m_messages[0].title.split(u' '), m_messages[1].title.split(u' ')};
    // Narrow columns have room only for what distinguishes the sides.
    while (m_sides->isHidden() && !areClusters() && titles[0].size() > 1 && titles[1].size() > 1 &&
           titles[0].front() == titles[1].front()) {
        titles[0].removeFirst();
        titles[1].removeFirst();
    }
    m_model->setTitles(titles[0].join(u' '), titles[1].join(u' '));
    m_tree->setTints(m_messages[0].cluster.tint, m_messages[1].cluster.tint);
    for (std::size_t side = 0; side < m_messages.size(); ++side) {
        m_bytes[side]->setTitle(m_messages[side].title);
        connect(m_messages[side].document.get(), &OpenDocument::secretsShown, this, &ComparisonView::followSecrets);
    }
    m_showEqual->setEnabled(true);
    start();
}

void ComparisonView::start() {
    if (m_messages[0].document == nullptr) {
        return;
    }
    ComparedPair pair = areClusters() ? ComparedPair::OfTwoClusters : ComparedPair::OfOneCluster;
    if (m_messages[1].isEditedCopy) {
        pair = ComparedPair::OriginalAndEdited;
    }
    m_bar->setHeading(tr("Comparing…"));
    tellJob(*this, tr("comparing messages"), [this] { showNote(tr("The comparison was cancelled.")); });
    m_work.start(
        this,
        [copies = std::array{copyForComparison(*m_messages[0].document), copyForComparison(*m_messages[1].document)},
         withEqual = m_showEqual->isChecked(), pair](const CancelToken& cancel) {
            return std::make_shared<const ComparisonRows>(compareDocuments(copies, withEqual, cancel, pair));
        },
        [this](const std::shared_ptr<const ComparisonRows>& rows) {
            tellJob(*this, {});
            showRows(rows);
            followSecrets();
            step(false);
            Q_EMIT compared();
        });
}

void ComparisonView::showRows(const std::shared_ptr<const ComparisonRows>& rows) {
    m_model->setRows(rows);
    for (std::size_t side = 0; side < m_bytes.size(); ++side) {
        if (rows != nullptr) {
            m_bytes[side]->setDocument(rows->documents[side], differentBytes(rows->comparison, side));
        } else {
            m_bytes[side]->setDocument(nullptr, {});
        }
    }
    showSummary();
}

void ComparisonView::showSummary() {
    const ComparisonRows* rows = m_model->rows();
    if (rows == nullptr) {
        m_bar->setHeading({});
        m_bar->setFacts({});
        return;
    }
    const MessageComparison& comparison = rows->comparison;
    const bool hasOnlyExpected = rows->differenceCount == 0 && comparison.expectedCount > 0;
    if (rows->differenceCount > 0) {
        m_bar->setHeading(countText(rows->differenceCount, tr("difference"), tr("differences")));
    } else {
        m_bar->setHeading(hasOnlyExpected ? tr("Only expected differences") : tr("No differences"));
    }
    constexpr std::size_t kMax = MessageComparisonOptions::kMaxFields;
    QStringList limits;
    if (comparison.isCut) {
        limits.append(tr("stopped after %1 differing fields").arg(grouped(kMax)));
    }
    if (comparison.isShallow) {
        limits.append(tr("later records are compared as bytes"));
    }
    if (m_showEqual->isChecked() && comparison.equalCount > kMax) {
        limits.append(tr("first %1 equal fields").arg(grouped(kMax)));
    }
    m_bar->setFacts(limits.join(QStringLiteral(" · ")));
}

void ComparisonView::followSecrets() {
    const ComparisonRows* rows = m_model->rows();
    for (std::size_t side = 0; rows != nullptr && side < m_bytes.size(); ++side) {
        rows->documents[side]->showSecrets(m_messages[side].document->showsSecrets());
        m_bytes[side]->mark(m_bytes[side]->marked());
    }
    m_tree->viewport()->update();
}

void ComparisonView::step(bool backwards) {
    const QModelIndexList leaves = m_model->leaves();
    const qsizetype count = leaves.size();
    qsizetype at = leaves.indexOf(m_tree->currentIndex().siblingAtColumn(ComparisonModel::FieldColumn));
    if (at < 0 && backwards) {
        at = 0;
    }
    for (qsizetype tried = 0; tried < count; ++tried) {
        at = (at + (backwards ? count - 1 : 1)) % count;
        if (leaves[at].data(ComparisonModel::IsDifferenceRole).toBool()) {
            m_tree->setCurrentIndex(leaves[at]);
            return;
        }
    }
}

void ComparisonView::markCurrentRow() {
    const QModelIndex current = m_tree->currentIndex();
    for (std::size_t side = 0; side < m_bytes.size(); ++side) {
        m_bytes[side]->mark(m_model->bytesOf(current, side));
    }
    ByteSpan span = m_bytes.at(m_reportedSide)->marked();
    while (span.buffer != BufferId::Main) {
        const DocumentPart* part = m_model->rows()->documents.at(m_reportedSide)->wholeOf(span.buffer);
        span = Document::span(*part->parent, part->owner);
    }
    if (current.isValid()) {
        Q_EMIT bytesSelected(span);
    }
}

void ComparisonView::selectByte(std::size_t side, BufferId buffer, std::uint64_t offset) {
    if (const QModelIndex row = m_model->indexOfByte(side, buffer, offset); row.isValid()) {
        m_tree->setCurrentIndex(row);
    }
}

void ComparisonView::hideBytes(QWidget* inPlace) {
    setFrameShape(QFrame::NoFrame);
    m_sides->hide();
    m_showEqual->hide();
    m_bar->addAfter(inPlace);
}

}  // namespace brokerscope
