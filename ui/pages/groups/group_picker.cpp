#include "ui/pages/groups/group_picker.h"

#include "ui/pages/groups/group_delegate.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/list_placeholder.h"
#include "ui/widgets/search_field.h"

#include <QTreeView>
#include <QVBoxLayout>

#include <utility>

namespace brokerscope {

GroupPicker::GroupPicker(QWidget* parent)
    : QWidget(parent)
    , m_model(new GroupListModel(this))
    , m_filtered(new GroupFilterModel(this))
    , m_filter(new SearchField(tr("Filter groups"), this))
    , m_list(new QTreeView(this)) {
    m_filtered->setSourceModel(m_model);
    setUpList();
    auto* placeholder = new ListPlaceholder(*m_list, {});
    connect(m_filter, &QLineEdit::textChanged, this, [this, placeholder](const QString& text) {
        placeholder->setText(text.isEmpty() ? QString() : tr("No group matches the filter."));
        m_filtered->setFilterText(text);
        expand();
    });
    connect(m_filter, &SearchField::resultsWanted, m_list, [this] { m_list->setFocus(Qt::ShortcutFocusReason); });
    connect(m_list, &QTreeView::clicked, this, &GroupPicker::toggle);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex& index) {
        if (index.parent().isValid()) {
            Q_EMIT groupActivated();
        } else if (!m_list->isExpanded(index)) {
            toggle(index);
        }
    });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& index) {
        const QString group = index.data(GroupListModel::GroupRole).toString();
        if (!group.isEmpty() && !signalsBlocked()) {
            m_selected = group;
            Q_EMIT chosen(group);
        }
    });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_filter);
    layout->addWidget(m_list, 1);
}

void GroupPicker::setUpList() {
    m_list->setModel(m_filtered);
    m_delegate = new GroupDelegate(m_list);
    m_list->setItemDelegate(m_delegate);
    m_list->setAccessibleName(tr("Groups"));
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setItemsExpandable(false);
    m_list->setIndentation(0);
    m_list->setUniformRowHeights(false);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

void GroupPicker::setGroups(std::vector<GroupHealth> groups) {
    QStringList names;
    for (const GroupHealth& group : groups) {
        names.append(QString::fromStdString(group.listing.group));
    }
    if (names != std::exchange(m_names, names)) {
        m_delegate->setNames(names);
    }
    if (groups.empty()) {
        m_selected.clear();
    }
    const bool isOnHeading = m_list->currentIndex().isValid() && !m_list->currentIndex().parent().isValid();
    // A group that changes its section is removed and inserted, and Qt selects a neighbour in between.
    const QSignalBlocker blocker(this);
    m_list->setAutoScroll(false);
    m_model->setGroups(std::move(groups));
    const QModelIndex index = m_filtered->mapFromSource(m_model->indexOf(m_selected.toStdString()));
    if (index != m_list->currentIndex() && !isOnHeading) {
        m_list->setCurrentIndex(index);
    }
    m_list->setAutoScroll(true);
    expand();
}

bool GroupPicker::choose(const QString& group) {
    const QModelIndex index = m_filtered->mapFromSource(m_model->indexOf(group.toStdString()));
    if (!index.isValid()) {
        return false;
    }
    m_list->setCurrentIndex(index);
    m_opened.erase(index.data(GroupListModel::SectionRole).toInt());
    expand();
    m_list->scrollTo(index);
    return true;
}

std::set<std::string> GroupPicker::visibleGroups() const {
    std::set<std::string> groups;
    for (QModelIndex row = m_list->indexAt({0, 0});
         row.isValid() && m_list->visualRect(row).top() < m_list->viewport()->height(); row = m_list->indexBelow(row)) {
        groups.insert(row.data(GroupListModel::GroupRole).toString().toStdString());
    }
    groups.erase("");  // headings
    return groups;
}

void GroupPicker::expand() {
    constexpr int kFewEmptyGroups = 5;
    for (int row = 0; row < m_filtered->rowCount(); ++row) {
        const QModelIndex heading = m_filtered->index(row, 0);
        const int section = heading.data(GroupListModel::SectionRole).toInt();
        const bool isFolded = section == static_cast<int>(GroupHealth::Section::Empty) && row > 0 &&
                              m_filtered->rowCount(heading) > kFewEmptyGroups &&
                              m_list->currentIndex().parent() != heading;
        const bool isOpen = m_opened.contains(section) ? m_opened.at(section) : !isFolded;
        m_list->setExpanded(heading, isOpen || !m_filter->text().isEmpty());
    }
}

void GroupPicker::toggle(const QModelIndex& heading) {
    if (!heading.parent().isValid()) {
        m_opened[heading.data(GroupListModel::SectionRole).toInt()] = !m_list->isExpanded(heading);
        expand();
    }
}

void GroupPicker::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

}  // namespace brokerscope
