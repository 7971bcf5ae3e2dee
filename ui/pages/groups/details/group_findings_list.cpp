#include "ui/pages/groups/details/group_findings_list.h"

#include "ui/forms/severity_kind.h"
#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/pointer_watch.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/status_kind.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <algorithm>

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace brokerscope {
namespace {

bool isSameFinding(const Finding& one, const Finding& other) {
    return one.code == other.code && one.subject == other.subject && one.cause == other.cause &&
           one.effectOf == other.effectOf && one.severity == other.severity;
}

void sortNewestFindingsFirst(std::vector<Finding>& findings) {
    std::ranges::stable_sort(findings, std::greater(), [](const Finding& finding) {
        return std::pair(finding.isOngoing == true, latestStartOf(finding));
    });
    sortFindings(findings);
    // The group's own problems come before those of a broker.
    std::ranges::stable_partition(
        findings, [](const Finding& finding) { return finding.subject.group && finding.severity > Severity::Note; });
}

}  // namespace

class GroupFindingsList::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(GroupFindingsList& list) : QStyledItemDelegate(&list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*index*/) const override {
        return {0, rowHeight()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QRect link = m_list.linkRect(index.row());
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        const int left = m_list.style()->subElementRect(QStyle::SE_ItemViewItemText, &cell, &m_list).left();
        const int right = link.isEmpty() ? cell.rect.right() : link.left();
        const int width = right - left - Metrics::CellRoom;
        if (m_list.m_timeline != nullptr) {
            cell.text = m_list.m_shortNames.shortened(*m_list.m_timeline, cell.text);
        }
        if (cell.text.endsWith(u')') && cell.fontMetrics.horizontalAdvance(cell.text) > width) {
            cell.text = cell.text.left(cell.text.lastIndexOf(QLatin1String(" (")));  // Details has it
        }
        cell.text = m_list.m_names.of(m_list.m_timeline).elidedLine(cell.text, cell.fontMetrics, width);
        m_list.style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, &m_list);
        painter->setPen(Palette::of(cell.palette).accent);
        painter->drawText(link, Qt::AlignCenter, m_list.linkText(index.row()));
    }

private:
    GroupFindingsList& m_list;
};

GroupFindingsList::GroupFindingsList(QWidget* parent)
    : QListWidget(parent), m_links(new FindingLinks(parent)), m_pointer(new PointerWatch(*viewport())) {
    setAccessibleName(tr("Findings of the group"));
    setItemDelegate(new Delegate(*this));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    new ListPlaceholder(*this, tr("No findings for this group."));
    const auto select = [this] {
        m_links->setFinding(selected());
        if (const auto items = selectedItems(); !items.isEmpty()) {
            Q_EMIT findingSelected(m_findings[static_cast<std::size_t>(row(items.front()))]);
        }
    };
    connect(this, &QListWidget::itemSelectionChanged, this, select);
    connect(this, &QListWidget::itemClicked, this, select);
    connect(m_links, &FindingLinks::diagnosisRequested, this, std::bind_front(diagnoseAddress, this));
}

Finding GroupFindingsList::selected() const {
    const auto at = static_cast<std::size_t>(std::max(0, currentRow()));
    return at < m_findings.size() ? m_findings[at] : Finding();
}

void GroupFindingsList::setFindings(std::vector<Finding> findings) {
    std::erase_if(findings, [this](const Finding& one) {
        return one.code == "NOT_OBSERVED" && MessageBar::isReportedOutage(*this, QString::fromStdString(one.message));
    });
    sortNewestFindingsFirst(findings);
    m_waiting.reset();
    if (findings == m_findings) {
        return;
    }
    if (mustWait(findings)) {
        m_waiting = std::move(findings);
        return;
    }
    QSignalBlocker blocker(this);
    const Finding selected =
        selectedItems().isEmpty() ? Finding() : m_findings[static_cast<std::size_t>(row(selectedItems().front()))];
    const int scrolled = verticalScrollBar()->value();
    clear();
    m_findings = std::move(findings);
    for (const Finding& finding : m_findings) {
        const StatusKind kind = kindOf(finding.severity);
        auto* item = new QListWidgetItem(icon(statusIconName(kind), statusIconRole(kind)), findingLine(finding), this);
        item->setToolTip(QString::fromStdString(finding.code));
        item->setData(Qt::AccessibleDescriptionRole, statusName(kind));
        if (isSameFinding(finding, selected) && (currentRow() < 0 || finding.firstMs == selected.firstMs)) {
            setCurrentItem(item);
        }
    }
    m_links->setFinding(this->selected());
    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
    blocker.unblock();
    Q_EMIT findingsChanged();
}

bool GroupFindingsList::mustWait(const std::vector<Finding>& findings) const {
    if (findings.empty() || m_findings.empty()) {
        return false;
    }
    const QPoint pointer = viewport()->mapFromGlobal(QCursor::pos());
    const bool isOnLink = viewport()->underMouse() && linkRect(indexAt(pointer).row()).contains(pointer);
    const auto hasSameRow = [](const Finding& one, const Finding& other) {
        return isSameFinding(one, other) && one.blockingRecords == other.blockingRecords;
    };
    return (isOnLink || m_pointer->isPointing()) && !std::ranges::equal(findings, m_findings, hasSameRow);
}

void GroupFindingsList::leaveEvent(QEvent* event) {
    QListWidget::leaveEvent(event);
    if (m_waiting) {
        setFindings(*m_waiting);
    }
}

void GroupFindingsList::follow(const TimelineSelection& selection) {
    const auto matches = [&](const Finding& finding) {
        const std::optional<LaneRow>& lane = selection.row;
        return selection.timeMs >= 0 && finding.timeMs == selection.timeMs &&
               (!lane || (lane->kind == LaneKind::Member &&
                          m_timeline->lanes.members[lane->index].memberId == finding.memberId));
    };
    if (selectedItems().isEmpty() || !matches(selected())) {
        const QSignalBlocker blocker(this);
        const auto found = std::ranges::find_if(m_findings, matches);
        setCurrentRow(found == m_findings.end() ? -1 : static_cast<int>(found - m_findings.begin()));
        m_links->setFinding(selected());
    }
}

QString GroupFindingsList::linkText(int row) const {
    if (row < 0 || row >= std::ssize(m_findings)) {
        return {};
    }
    const auto& records = m_findings[static_cast<std::size_t>(row)].blockingRecords;
    if (records.empty()) {
        return {};
    }
    return records.size() == 1 ? tr("Open that record") : tr("Open a record");
}

QRect GroupFindingsList::linkRect(int row) const {
    const QString text = linkText(row);
    if (text.isEmpty()) {
        return {};
    }
    QRect rect = visualItemRect(item(row));
    rect.setLeft(rect.right() - fontMetrics().horizontalAdvance(text) - Metrics::CellRoom);
    return rect;
}

void GroupFindingsList::mousePressEvent(QMouseEvent* event) {
    const int pressed = indexAt(event->pos()).row();
    if (event->button() != Qt::LeftButton || !linkRect(pressed).contains(event->pos())) {
        QListWidget::mousePressEvent(event);
        return;
    }
    setCurrentRow(pressed);
    Q_EMIT m_links->clicked(FindingLinks::Link::Record);
}

void GroupFindingsList::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) {
        QListWidget::keyPressEvent(event);
    } else {
        Q_EMIT m_links->clicked(!selected().blockingRecords.empty() ? FindingLinks::Link::Record
                                                                    : FindingLinks::Link::Evidence);
    }
}

}  // namespace brokerscope
