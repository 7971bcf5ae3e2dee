#include "ui/pages/groups/details/group_findings_list.h"

#include "ui/forms/severity_kind.h"
#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/status_kind.h"

#include <algorithm>

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace brokerscope {
namespace {

constexpr int kFoldedFindings = 2;
constexpr int kUnfoldedFindings = 6;  // the rest scrolls, so that the window fits a small screen

}  // namespace

class GroupFindingsList::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(GroupFindingsList& list) : QStyledItemDelegate(&list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*index*/) const override {
        return {0, rowHeight()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const std::vector<RowLink> links = m_list.linksOf(index.row());
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        const int left = m_list.style()->subElementRect(QStyle::SE_ItemViewItemText, &cell, &m_list).left();
        const int right = links.empty() ? cell.rect.right() : links.back().rect.left();
        const int width = right - left - Metrics::CellRoom;
        if (cell.text.endsWith(u')') && cell.fontMetrics.horizontalAdvance(cell.text) > width) {
            cell.text = cell.text.left(cell.text.lastIndexOf(QLatin1String(" (")));  // Details has it
        }
        cell.text = m_list.m_names.of(m_list.m_timeline).elidedLine(cell.text, cell.fontMetrics, width);
        m_list.style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, &m_list);
        painter->setPen(Palette::of(cell.palette).accent);
        for (const RowLink& link : links) {
            painter->drawText(link.rect, Qt::AlignCenter, link.text);
        }
    }

private:
    GroupFindingsList& m_list;
};

GroupFindingsList::GroupFindingsList(QWidget* parent) : QListWidget(parent), m_links(new FindingLinks(parent)) {
    setAccessibleName(tr("Findings of the group"));
    setItemDelegate(new Delegate(*this));
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    hide();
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
    if (findings == m_findings) {
        return;
    }
    const QSignalBlocker blocker(this);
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
        if (finding.code == selected.code && finding.subject == selected.subject && finding.cause == selected.cause &&
            finding.effectOf == selected.effectOf && finding.severity == selected.severity) {
            setCurrentItem(item);
        }
    }
    setVisible(count() > 0);
    m_links->setFinding(this->selected());
    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
    updateGeometry();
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

int GroupFindingsList::shownRows() const {
    return std::min(count(), m_isUnfolded ? kUnfoldedFindings : kFoldedFindings);
}

std::vector<GroupFindingsList::RowLink> GroupFindingsList::linksOf(int row) const {
    std::vector<RowLink> links;
    if (row < 0 || row >= std::ssize(m_findings)) {
        return links;
    }
    if (const int more = count() - kFoldedFindings;
        more > 0 && row == verticalScrollBar()->value() + kFoldedFindings - 1) {
        const QString unfold = more == 1 ? tr("1 more finding ▾") : tr("%1 more findings ▾").arg(more);
        links.push_back({m_isUnfolded ? tr("Fewer findings ▴") : unfold, {}, false});
    }
    if (const auto& records = m_findings[static_cast<std::size_t>(row)].blockingRecords; !records.empty()) {
        links.push_back({records.size() == 1 ? tr("Open that record") : tr("Open a record"), {}, true});
    }
    QRect room = visualItemRect(item(row));
    for (RowLink& link : links) {
        link.rect = room;
        link.rect.setLeft(room.right() - fontMetrics().horizontalAdvance(link.text) - Metrics::CellRoom);
        room.setRight(link.rect.left() - 1);
    }
    return links;
}

QSize GroupFindingsList::sizeHint() const {
    return {QListWidget::sizeHint().width(), shownRows() * rowHeight() + 2 * frameWidth()};
}

void GroupFindingsList::mousePressEvent(QMouseEvent* event) {
    const int pressed = indexAt(event->pos()).row();
    const std::vector<RowLink> links = linksOf(pressed);
    const auto link =
        std::ranges::find_if(links, [event](const RowLink& one) { return one.rect.contains(event->pos()); });
    if (link == links.end() || event->button() != Qt::LeftButton) {
        QListWidget::mousePressEvent(event);
    } else if (link->opensRecord) {
        setCurrentRow(pressed);
        Q_EMIT m_links->clicked(FindingLinks::Link::Record);
    } else {
        m_isUnfolded = !m_isUnfolded;
        setVerticalScrollBarPolicy(m_isUnfolded ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff);
        updateGeometry();
    }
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
