#include "ui/pages/groups/group_findings_list.h"

#include "core/text/assignment_text.h"
#include "ui/forms/severity_kind.h"
#include "ui/style/icons.h"
#include "ui/widgets/status_kind.h"

#include <algorithm>

namespace brokerscope {

GroupFindingsList::GroupFindingsList(QWidget* parent) : QListWidget(parent), m_links(new FindingLinks(parent)) {
    setAccessibleName(tr("Findings of the group"));
    setWordWrap(true);
    setResizeMode(Adjust);
    setVerticalScrollMode(ScrollPerPixel);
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
}

Finding GroupFindingsList::selected() const {
    const auto at = static_cast<std::size_t>(std::max(0, currentRow()));
    return at < m_findings.size() ? m_findings[at] : Finding();
}

void GroupFindingsList::setFindings(std::vector<Finding> findings) {
    if (findings == m_findings) {
        return;
    }
    const QSignalBlocker blocker(this);
    const Finding selected =
        selectedItems().isEmpty() ? Finding() : m_findings[static_cast<std::size_t>(row(selectedItems().front()))];
    clear();
    m_findings = std::move(findings);
    for (const Finding& finding : m_findings) {
        const StatusKind kind = kindOf(finding.severity);
        const QString sentence =
            finding.certainty == Certainty::Inferred ? tr("%1: %2 (inferred). %3") : tr("%1: %2. %3");
        auto* item = new QListWidgetItem(icon(statusIconName(kind), statusIconRole(kind)),
                                         sentence.arg(QString::fromStdString(finding.title),
                                                      QString::fromStdString(escapedName(finding.message)),
                                                      QString::fromStdString(finding.advice)),
                                         this);
        item->setToolTip(QString::fromStdString(finding.code));
        item->setData(Qt::AccessibleDescriptionRole, statusName(kind));
        if (finding.code == selected.code && finding.subject == selected.subject && finding.cause == selected.cause) {
            setCurrentItem(item);
        }
    }
    setVisible(count() > 0);
    if (count() > 1 && selectedItems().isEmpty()) {
        setCurrentRow(0);  // shows whose links they are
    }
    m_links->setFinding(this->selected());
    fitRows();
}

// The style gives every row the height of one line. The width leaves room for the icon and a scroll bar.
void GroupFindingsList::fitRows() {
    const int line = fontMetrics().height();
    const QRect room(0, 0, std::max(line, width() - 4 * line), 0);
    for (int at = 0; at < count(); ++at) {
        item(at)->setSizeHint(
            {0, fontMetrics().boundingRect(room, Qt::TextWordWrap, item(at)->text()).height() + line / 2});
    }
    updateGeometry();
}

QSize GroupFindingsList::sizeHint() const {
    constexpr int kMaxRows = 3;
    constexpr int kMaxLines = 8;  // the rest scrolls, so that the window fits a small screen
    int height = 0;
    for (int at = 0; at < std::min(count(), kMaxRows); ++at) {
        height += item(at)->sizeHint().height();
    }
    return {QListWidget::sizeHint().width(), std::min(height, kMaxLines * fontMetrics().height()) + 2 * frameWidth()};
}

void GroupFindingsList::resizeEvent(QResizeEvent* event) {
    QListWidget::resizeEvent(event);
    fitRows();
}

}  // namespace brokerscope
