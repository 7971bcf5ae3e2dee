#include "ui/pages/groups/group_picker.h"

#include "ui/pages/groups/group_delegate.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/pointer_watch.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QMouseEvent>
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
    auto* placeholder = new ListPlaceholder(*m_list, {}, 1);
    connect(m_filter, &QLineEdit::textChanged, this, [this, placeholder](const QString& text) {
        placeholder->setText(text.isEmpty() ? QString() : tr("No group matches the filter."));
        changeRows([this, &text] { m_filtered->setFilterText(text); });
        Q_EMIT filterChanged();
    });
    connect(m_filter, &SearchField::resultsWanted, m_list, [this] { m_list->setFocus(Qt::ShortcutFocusReason); });
    connect(m_list, &QTreeView::clicked, this, &GroupPicker::toggle);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex& index) {
        if (index.parent().isValid() || index.row() == 0) {
            Q_EMIT groupActivated();
        } else if (!isOpen(index)) {
            toggle(index);
        }
    });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& index) {
        const QString group = index.data(GroupListModel::GroupRole).toString();
        if (signalsBlocked() || !index.flags().testFlag(Qt::ItemIsSelectable)) {
            return;
        }
        m_selected = group;
        if (index.parent().isValid()) {
            Q_EMIT chosen(group);
        } else {
            Q_EMIT allGroupsChosen();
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
    m_pointer = new PointerWatch(*m_list->viewport());
    m_list->viewport()->installEventFilter(this);
    m_list->viewport()->setAttribute(Qt::WA_Hover);
    m_list->setAccessibleName(tr("Groups"));
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setItemsExpandable(false);
    m_list->setIndentation(0);
    m_list->setUniformRowHeights(false);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

// Under Earlier, the ranks rise together as time passes.
bool GroupPicker::wouldMoveRows(const std::vector<GroupHealth>& groups) const {
    const auto moves = [this](const GroupHealth& group) {
        const GroupHealth* listed = m_model->entryOf(m_model->indexOf(group.listing.group));
        if (listed == nullptr || listed->section() != group.section()) {
            return true;
        }
        return group.section() == GroupHealth::Section::Earlier ? group.rank() < listed->rank()
                                                                : group.rank() != listed->rank();
    };
    return std::ssize(groups) != m_model->groupCount() || std::ranges::any_of(groups, moves);
}

bool GroupPicker::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        const QModelIndex row = m_list->indexAt(mouse->pos());
        m_isOnStar = mouse->button() == Qt::LeftButton &&
                     m_delegate->starRect(m_list->visualRect(row), m_list->font(), row).contains(mouse->pos());
        // By the second click of a double click, another row may be there.
        if (m_isOnStar && type == QEvent::MouseButtonPress) {
            Q_EMIT starClicked(row.data(GroupListModel::GroupRole).toString());
        }
        return m_isOnStar;
    }
    if (type == QEvent::MouseButtonRelease) {
        return std::exchange(m_isOnStar, false);
    }
    return (m_isOnStar && type == QEvent::MouseMove) || QWidget::eventFilter(watched, event);
}

void GroupPicker::setStarred(const std::optional<std::set<std::string>>& groups) {
    m_starred = groups.value_or(std::set<std::string>());
    changeRows([this, &groups] { m_model->setStarred(groups); });
    m_list->viewport()->update();
}

void GroupPicker::addUnlistedStars(std::vector<GroupHealth>& groups) const {
    std::set<std::string> unlisted = groups.empty() ? std::set<std::string>() : m_starred;
    for (const GroupHealth& group : groups) {
        unlisted.erase(group.listing.group);
    }
    for (const std::string& name : unlisted) {
        GroupListing& listing = groups.emplace_back().listing;
        listing.group = name;
        listing.row.state = tr("not listed by the cluster").toStdString();
    }
}

void GroupPicker::setGroups(std::vector<GroupHealth> groups) {
    addUnlistedStars(groups);
    const bool waits = m_pointer->isPointing() && !groups.empty() && m_model->groupCount() > 0 && wouldMoveRows(groups);
    m_waiting = std::move(groups);
    if (!waits) {
        applyWaitingGroups();
    }
}

void GroupPicker::applyWaitingGroups() {
    if (!m_waiting) {
        return;
    }
    std::vector<GroupHealth> groups = std::move(*m_waiting);
    m_waiting.reset();
    QStringList names;
    for (const GroupHealth& group : groups) {
        names.append(QString::fromStdString(group.listing.group));
    }
    if (names != std::exchange(m_names, names)) {
        m_delegate->setNames(names);
    }
    if (groups.empty()) {
        m_selected.clear();
        m_list->setCurrentIndex({});
    }
    changeRows([this, &groups] { m_model->setGroups(std::move(groups)); });
}

// Qt selects a neighbour of a row that the filter hides, or that moves to another section.
void GroupPicker::changeRows(const std::function<void()>& change) {
    const bool isOnHeading = m_list->currentIndex().isValid() && !m_list->currentIndex().parent().isValid();
    const QSignalBlocker blocker(this);
    m_list->setAutoScroll(false);
    const QVariant sectionBefore = selectedIndex().data(GroupListModel::SectionRole);
    change();
    const QModelIndex index = selectedIndex();
    const QVariant section = index.data(GroupListModel::SectionRole);
    const bool hasMoved = sectionBefore.isValid() && section.isValid() && section != sectionBefore;
    if (hasMoved) {
        m_opened.erase(section.toInt());
    }
    if (index != m_list->currentIndex() && (!isOnHeading || hasMoved)) {
        m_list->setCurrentIndex(index);
    }
    m_list->setAutoScroll(true);
    expand();
    if (hasMoved) {
        m_list->scrollTo(index);
    }
}

QModelIndex GroupPicker::selectedIndex() const {
    return m_filtered->mapFromSource(m_model->indexOf(m_selected.toStdString()));
}

bool GroupPicker::choose(const QString& group) {
    if (!m_model->indexOf(group.toStdString()).isValid()) {
        applyWaitingGroups();
    }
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

void GroupPicker::chooseAllGroups() {
    m_list->setCurrentIndex(m_filtered->mapFromSource(m_model->allGroupsIndex()));
}

std::vector<GroupHealth> GroupPicker::filteredGroups() const {
    std::vector<GroupHealth> groups;
    for (int section = 0; section < m_filtered->rowCount(); ++section) {
        const QModelIndex heading = m_filtered->index(section, 0);
        for (int row = 0; row < m_filtered->rowCount(heading); ++row) {
            groups.push_back(*m_model->entryOf(m_filtered->mapToSource(m_filtered->index(row, 0, heading))));
        }
    }
    return groups;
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
    bool hasProblems = false;
    for (int row = 1; row < m_filtered->rowCount(); ++row) {
        const QModelIndex heading = m_filtered->index(row, 0);
        const int section = heading.data(GroupListModel::SectionRole).toInt();
        const bool isOfProblems = section <= static_cast<int>(GroupHealth::Section::Earlier);
        hasProblems = hasProblems || isOfProblems;
        const bool isClutter = section == static_cast<int>(GroupHealth::Section::Empty) && row > 1 &&
                               m_filtered->rowCount(heading) > kFewEmptyGroups;
        const bool wouldHideSelected =
            selectedIndex().parent() == heading && !m_starred.contains(m_selected.toStdString());
        const bool isFolded = !isOfProblems && (hasProblems || isClutter) && !wouldHideSelected;
        const bool showsAll =
            (m_opened.contains(section) ? m_opened.at(section) : !isFolded) || !m_filter->text().isEmpty();
        const bool hasStar = m_filtered->index(0, 0, heading).data(GroupListModel::StarredRole).toBool();
        showOnlyStarred(heading, !showsAll && hasStar);
        m_list->setExpanded(heading, showsAll || hasStar);
    }
    m_delegate->setPartlyFolded(m_partlyFolded);
}

bool GroupPicker::isOpen(const QModelIndex& heading) const {
    return m_list->isExpanded(heading) && !m_partlyFolded.contains(heading.data(GroupListModel::SectionRole).toInt());
}

void GroupPicker::showOnlyStarred(const QModelIndex& heading, bool isOn) {
    const int section = heading.data(GroupListModel::SectionRole).toInt();
    if (m_partlyFolded.erase(section) == 0 && !isOn) {
        return;
    }
    for (int row = 0; row < m_filtered->rowCount(heading); ++row) {
        const bool isHidden = isOn && !m_filtered->index(row, 0, heading).data(GroupListModel::StarredRole).toBool();
        if (isHidden != m_list->isRowHidden(row, heading)) {
            m_list->setRowHidden(row, heading, isHidden);
        }
        if (isHidden) {
            m_partlyFolded.insert(section);
        }
    }
}

void GroupPicker::toggle(const QModelIndex& heading) {
    if (!heading.parent().isValid() && heading.row() > 0) {
        m_opened[heading.data(GroupListModel::SectionRole).toInt()] = !isOpen(heading);
        expand();
    }
}

void GroupPicker::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

}  // namespace brokerscope
