#include "ui/pages/reference/reference_changes.h"

#include "core/text/reference/version_comparison.h"
#include "ui/pages/reference/layout_delegate.h"
#include "ui/pages/reference/layout_tree_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTreeView>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

// Percent of the width that the names of the fields leave. The attributes take the rest.
constexpr std::array<std::pair<int, int>, 3> kChangeColumnShares{
    {{LayoutTreeModel::ChangeColumn, 26}, {LayoutTreeModel::TypeColumn, 29}, {LayoutTreeModel::VersionsColumn, 10}}};
constexpr int kFieldColumnShare = 25;  // at least
constexpr int kWholePercent = 100;
constexpr int kRowsOfNotes = 3;

}  // namespace

ReferenceChanges::ReferenceChanges(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_earlier(new QComboBox(this))
    , m_summary(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_model(new LayoutTreeModel(LayoutTreeModel::Mode::Changes, this))
    , m_view(new QTreeView(this))
    , m_notes(new QPlainTextEdit(this)) {
    auto* label = new QLabel(tr("Changes since"), this);
    label->setBuddy(m_earlier);
    m_earlier->setAccessibleName(tr("Changes since version"));
    m_earlier->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(m_earlier, &QComboBox::activated, this, [this] { compareWith(m_earlier->currentData().toInt()); });
    m_notes->setReadOnly(true);
    m_notes->setTabChangesFocus(true);
    m_notes->setAccessibleName(tr("Notes on the versions"));
    setUpView();
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing / 2);
    bar->setSpacing(Metrics::Spacing);
    bar->addWidget(label);
    bar->addWidget(m_earlier);
    bar->addWidget(m_summary, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(bar);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_notes);
}

void ReferenceChanges::setUpView() {
    m_view->setModel(m_model);
    m_view->setAccessibleName(tr("Changes"));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setItemDelegate(new LayoutDelegate(*m_view, *m_view->header()));
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->setColumnHidden(LayoutTreeModel::HelpColumn, true);  // the tooltips have it
    m_view->header()->setResizeContentsPrecision(-1);            // all rows
    m_view->header()->moveSection(LayoutTreeModel::ChangeColumn, LayoutTreeModel::TypeColumn);
    followFont(*this, [this] {
        m_view->header()->setFixedHeight(headerHeight());
        m_notes->setFixedHeight(kRowsOfNotes * rowHeight());
    });
}

void ReferenceChanges::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
}

// A name cannot wrap, so its column is as wide as the longest one that is expanded.
void ReferenceChanges::fitColumns() {
    m_view->resizeColumnToContents(LayoutTreeModel::FieldColumn);
    const int names = std::max(m_view->columnWidth(LayoutTreeModel::FieldColumn) + Metrics::Spacing,
                               width() * kFieldColumnShare / kWholePercent);
    m_view->setColumnWidth(LayoutTreeModel::FieldColumn, names);
    for (const auto& [column, share] : kChangeColumnShares) {
        const int wanted = (width() - names) * share / kWholePercent;
        m_view->setColumnWidth(column, std::max(wanted, m_view->header()->sectionSizeHint(column)));
    }
}

void ReferenceChanges::setDefinitions(std::vector<std::string> definitions, const VersionRange& versions,
                                      const SchemaChoice& choice, int version) {
    if (definitions != m_definitions) {
        m_selected.reset();
    }
    m_definitions = versions.isEmpty() ? std::vector<std::string>() : std::move(definitions);
    m_choice = choice;
    m_version = version;
    m_earlier->clear();
    for (int each = version - 1; !versions.isEmpty() && each >= versions.min; --each) {
        m_earlier->addItem(QStringLiteral("v%1").arg(each), each);
    }
    m_earlier->setEnabled(m_earlier->count() > 0);
    showChanges();
}

void ReferenceChanges::compareWith(int earlier) {
    m_selected = earlier == m_version - 1 ? std::nullopt : std::optional(earlier);
    showChanges();
}

void ReferenceChanges::showChanges() {
    m_earlier->setCurrentIndex(std::max(0, m_earlier->findData(m_selected.value_or(m_version - 1))));
    const bool hasEarlier = m_earlier->count() > 0;
    const int earlier = hasEarlier ? m_earlier->currentData().toInt() : m_version;
    std::vector<LayoutSection> sections = layoutSections(m_registry, m_definitions, m_version, m_choice);
    for (const LayoutSection& before : layoutSections(m_registry, m_definitions, earlier, m_choice)) {
        const auto same = std::ranges::find(sections, before.title, &LayoutSection::title);
        if (hasEarlier && same != sections.end()) {
            same->earlier = before.layout;
        }
    }
    const bool isApi = m_definitions.size() > 1;
    std::erase_if(sections, [isApi](const LayoutSection& section) {
        const bool isSame = section.earlier == nullptr || section.earlier->version == section.layout->version;
        return isApi && isSame && section.layout->spec->type == MessageType::Header;
    });
    m_model->setSections(std::move(sections));
    QStringList summaries;
    bool hasChanges = false;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const QModelIndex section = m_model->index(row, 0);
        hasChanges = expandChanges(section) || hasChanges;
        const LayoutSection& shown = m_model->sections()[static_cast<std::size_t>(row)];
        if (!isApi || shown.layout->spec->type != MessageType::Header) {
            const QString change = section.siblingAtColumn(LayoutTreeModel::ChangeColumn).data().toString();
            summaries.append(tr("%1: %2").arg(shown.title, change));
        }
    }
    if (!hasChanges) {
        m_view->expandToDepth(0);
    }
    m_summary->setText(hasEarlier ? summaries.join(QStringLiteral(" · ")) : tr("This is the earliest known version."));
    showNotes(earlier);
    QModelIndex first = m_model->index(0, 0);
    while (first.isValid() && m_model->change(first) == LayoutTreeModel::Change::None) {
        first = m_view->indexBelow(first);
    }
    fitColumns();
    m_view->doItemsLayout();
    m_view->scrollToTop();
    m_view->scrollTo(first);
}

// Returns whether the row, or one below it, has a change.
bool ReferenceChanges::expandChanges(const QModelIndex& row) {
    using Change = LayoutTreeModel::Change;
    const Change change = m_model->change(row);
    bool hasChangeBelow = false;
    for (int child = 0; change != Change::Removed && child < m_model->rowCount(row); ++child) {
        hasChangeBelow = expandChanges(m_model->index(child, 0, row)) || hasChangeBelow;
    }
    m_view->setExpanded(row, hasChangeBelow);
    return hasChangeBelow || change != Change::None;
}

// The page's header has the notes on the shown version.
void ReferenceChanges::showNotes(int earlier) {
    std::map<int, QStringList, std::greater<>> notes;
    const auto comparisons = compareVersions(m_registry, m_definitions, {.from = earlier, .to = m_version}, m_choice);
    for (const VersionComparison& comparison : comparisons.value_or(std::vector<VersionComparison>())) {
        for (const NoteOnVersion& note : comparison.notes) {
            const QString text = QString::fromStdString(note.text);
            if (note.version != m_version && !notes[note.version].contains(text)) {
                notes[note.version].append(text);
            }
        }
    }
    QStringList lines;
    for (const auto& [version, texts] : notes) {
        lines.append(tr("v%1: %2").arg(version).arg(texts.join(u' ')));
    }
    m_notes->setPlainText(lines.join(u'\n'));
    m_notes->setVisible(!lines.isEmpty());
}

QString ReferenceChanges::summary() const {
    return m_summary->text();
}

QString ReferenceChanges::notes() const {
    return m_notes->toPlainText();
}

}  // namespace brokerscope
