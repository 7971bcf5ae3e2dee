#include "ui/widgets/tables/field_columns.h"

#include "ui/style/metrics.h"

#include <QAbstractItemView>
#include <QGuiApplication>
#include <QHeaderView>
#include <QScrollBar>
#include <QTreeView>

#include <algorithm>
#include <utility>

namespace brokerscope {

namespace {

constexpr int kLeastWidth = 260;
constexpr int kLeastSection = 40;
constexpr int kMeasuredFieldRows = 60;  // with those in view, at each step of scrolling
constexpr int kIndentation = 16;
constexpr int kRoomBesideName = 24;  // for a badge, and the mark of a field's kind
// Letters below which a column is of little use.
constexpr int kLeastFieldLetters = 18;
constexpr int kLeastValueLetters = 18;
constexpr int kSpareLetters = 14;      // for deep names and long values, before offsets and lengths are shown
constexpr int kLeastTypeLetters = 15;  // "compact string"
constexpr int kFieldShare = 40;        // percent of what the bytes leave
constexpr int kFieldShareAlone = 58;   // where there are no types
constexpr int kMinValueLetters = 14;   // even beside the longest name
constexpr int kTypeShare = 24;
constexpr int kEditableValueLetters = 24;  // a date with its zone
constexpr int kWidestFieldLetters = 60;
constexpr int kWidestTypeLetters = 32;

}  // namespace

FieldColumnWidths FieldColumnWidths::share(int width, int bytes, int letter, int names, int types) {
    const int least = std::max(names, kLeastFieldLetters * letter) + kLeastValueLetters * letter +
                      (names > 0 ? kLeastValueLetters * letter : 0);
    const int leastType = kLeastTypeLetters * letter;
    const bool hasTypes = width >= least + leastType;
    const bool hasBytes = width - bytes >= least + leastType + kSpareLetters * letter;
    const int rest = std::max(0, hasBytes ? width - bytes : width);
    const int mostType = std::clamp(rest * kTypeShare / 100, leastType, kWidestTypeLetters * letter);
    const int type = !hasTypes ? 0 : types == 0 ? mostType : std::clamp(types, kLeastSection, mostType);
    const int most = std::min(rest * (hasTypes ? kFieldShare : kFieldShareAlone) / 100, kWidestFieldLetters * letter);
    const int field = names == 0 ? most
                                 : std::min(std::max(most, rest - type - kMinValueLetters * letter),
                                            std::max(names, kLeastFieldLetters * letter));
    return {field, type, hasBytes ? bytes : 0, rest - field - type};
}

FieldColumns::FieldColumns(QTreeView& view) : QObject(&view), m_view(view) {
    view.setFrameShape(QFrame::NoFrame);
    view.setUniformRowHeights(true);
    view.setIndentation(kIndentation);
    view.setAllColumnsShowFocus(true);
    view.setMouseTracking(true);
    view.setMinimumWidth(kLeastWidth);
    QHeaderView& header = *view.header();
    header.setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header.setMinimumSectionSize(kLeastSection);
    header.setResizeContentsPrecision(kMeasuredFieldRows);
    header.setStretchLastSection(false);
    header.setSectionResizeMode(static_cast<int>(FieldColumnOrder::Value), QHeaderView::Stretch);
    connect(&header, &QHeaderView::sectionResized, this, [this] {
        // A button may be held elsewhere, while the tree is laid out.
        const bool isHeld = QGuiApplication::mouseButtons() != Qt::NoButton && m_view.header()->underMouse();
        m_sizedByHand = m_sizedByHand || (isHeld && !m_isFitting);
    });
    connect(view.verticalScrollBar(), &QScrollBar::valueChanged, this, &FieldColumns::refit);
    connect(view.model(), &QAbstractItemModel::layoutChanged, this, &FieldColumns::refit);
    connect(&view, &QTreeView::expanded, this, &FieldColumns::refit);
    connect(view.model(), &QAbstractItemModel::rowsInserted, this, &FieldColumns::refit);
    connect(view.model(), &QAbstractItemModel::modelReset, this, &FieldColumns::forgetWidths);
}

void FieldColumns::forgetWidths() {
    m_names = m_types = 0;
    refit();
}

// Once the rows have their places.
void FieldColumns::refit() {
    if (std::exchange(m_isRefitting, true)) {
        return;
    }
    QMetaObject::invokeMethod(
        this,
        [this] {
            m_isRefitting = false;
            if (m_bytesWidth > 0) {
                fit(m_bytesWidth);
            }
        },
        Qt::QueuedConnection);
}

int FieldColumns::widest(FieldColumnOrder column, int before) const {
    // Not protected where every view has it.
    const int hint = static_cast<const QAbstractItemView&>(m_view).sizeHintForColumn(static_cast<int>(column));
    const int room = column != FieldColumnOrder::Field ? 0 : m_bytesColumn ? Metrics::Spacing : kRoomBesideName;
    return std::max(before, hint > 0 ? hint + room : 0);
}

void FieldColumns::fit(int bytesWidth) {
    if (m_sizedByHand) {
        return;
    }
    m_bytesWidth = bytesWidth;
    m_isFitting = true;
    m_names = widest(FieldColumnOrder::Field, m_names);
    m_types = widest(FieldColumnOrder::Type, m_types);
    const int numbers = std::max(bytesWidth + Metrics::CellRoom,
                                 m_view.header()->sectionSizeHint(static_cast<int>(FieldColumnOrder::Length)));
    const int letter = m_view.fontMetrics().averageCharWidth();
    int room = m_view.viewport()->width();
    if (m_bytesColumn) {
        const auto [min, max] = m_bytesColumn();
        const int bytes = std::clamp(std::min(room / 3, room - m_names - kEditableValueLetters * letter), min, max);
        m_view.header()->resizeSection(m_view.header()->count() - 1, bytes);
        room -= bytes;
    }
    const FieldColumnWidths widths =
        FieldColumnWidths::share(room, m_bytesColumn ? room : 2 * numbers, letter, m_names, m_types);
    for (const auto& [column, size] :
         {std::pair(FieldColumnOrder::Field, widths.field), std::pair(FieldColumnOrder::Type, widths.type),
          std::pair(FieldColumnOrder::Offset, widths.bytes / 2),
          std::pair(FieldColumnOrder::Length, widths.bytes / 2)}) {
        m_view.setColumnHidden(static_cast<int>(column), size == 0);
        if (size > 0) {
            m_view.header()->resizeSection(static_cast<int>(column), size);
        }
    }
    m_isFitting = false;
}

QByteArray FieldColumns::handState() const {
    return m_sizedByHand ? m_view.header()->saveState() : QByteArray();
}

void FieldColumns::restoreHandState(const QByteArray& state) {
    m_sizedByHand = m_view.header()->restoreState(state);
}

}  // namespace brokerscope
