#include "ui/pictures/cut_texts.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractScrollArea>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QToolButton>

namespace brokerscope {
namespace {

// By a parent that is too small.
bool isClipped(const QWidget& widget) {
    for (const QWidget* above = &widget; !above->isWindow();) {
        above = above->parentWidget();
        if (qobject_cast<const QAbstractScrollArea*>(above->parentWidget()) != nullptr) {
            return false;
        }
        if (!above->rect().contains(QRect(widget.mapTo(above, QPoint()), widget.size()))) {
            return true;
        }
    }
    return false;
}

int widthOf(const QString& text, const QWidget& widget) {
    return widget.fontMetrics().size(Qt::TextShowMnemonic, text).width();
}

void addCut(const QLabel& label, QStringList& cut) {
    const bool isShort = label.wordWrap() ? label.height() < label.heightForWidth(label.width())
                                          : label.width() < label.minimumSizeHint().width();
    if (isShort || isClipped(label)) {
        cut.append(label.text());
    }
}

void addCut(const QAbstractButton& button, QStringList& cut) {
    const auto* tool = qobject_cast<const QToolButton*>(&button);
    const bool hasIcon = !button.icon().isNull();
    const Qt::ToolButtonStyle style = tool != nullptr ? tool->toolButtonStyle() : Qt::ToolButtonTextBesideIcon;
    if (hasIcon && style == Qt::ToolButtonIconOnly) {
        return;
    }
    const int beside = hasIcon && style == Qt::ToolButtonTextBesideIcon ? button.iconSize().width() : 0;
    if (button.width() < std::min(widthOf(button.text(), button) + beside, button.sizeHint().width()) ||
        isClipped(button)) {
        cut.append(button.text());
    }
}

void addCut(const QLineEdit& field, QStringList& cut) {
    int room = field.contentsRect().marginsRemoved(field.textMargins()).width();
    for (const QToolButton* within : field.findChildren<QToolButton*>()) {
        room -= within->isVisible() ? within->width() : 0;
    }
    if (field.text().isEmpty() && room < widthOf(field.placeholderText(), field)) {
        cut.append(field.placeholderText());
    }
}

void addCut(const QHeaderView& header, QStringList& cut) {
    for (int section = 0; header.orientation() == Qt::Horizontal && section < header.count(); ++section) {
        const QString title = header.model()->headerData(section, Qt::Horizontal).toString();
        if (!header.isSectionHidden(section) && header.sectionSize(section) < widthOf(title, header)) {
            cut.append(title);
        }
    }
}

// Rows out of view count, since columns hold still when a table is scrolled.
int unusedWidth(const QTableView& table, int column) {
    constexpr int kMaxRowsAround = 500;
    const QHeaderView& header = *table.horizontalHeader();
    int needed = header.isVisible() ? header.sectionSizeHint(column) : 0;
    const int end = std::min(table.model()->rowCount(), table.rowAt(0) + kMaxRowsAround);
    for (int row = std::max(0, table.rowAt(0) - kMaxRowsAround); row < end; ++row) {
        needed = std::max(needed, table.sizeHintForIndex(table.model()->index(row, column)).width());
    }
    return table.columnWidth(column) - needed;
}

// Empty: no cell of the column is cut in view. A text that is wrapped is not cut.
QString firstCutCell(const QTableView& table, int column) {
    for (int row = std::max(0, table.rowAt(0));
         row < table.model()->rowCount() && table.rowViewportPosition(row) < table.viewport()->height(); ++row) {
        const QModelIndex cell = table.model()->index(row, column);
        const QSize needed = table.sizeHintForIndex(cell);
        const bool isWrapped =
            needed.height() > table.verticalHeader()->defaultSectionSize() && needed.height() <= table.rowHeight(row);
        if (!table.isRowHidden(row) && needed.width() > table.visualRect(cell).width() && !isWrapped) {
            return cell.data().toString();
        }
    }
    return {};
}

void addCut(const QTableView& table, QStringList& cut) {
    constexpr int kMaxUnusedLetters = 5;  // the gap between columns, and a number that has lost a digit
    int unused = table.viewport()->width() - table.horizontalHeader()->length();
    QStringList cells;
    for (int column = 0; column < table.horizontalHeader()->count(); ++column) {
        if (!table.isColumnHidden(column)) {
            unused = std::max(unused, unusedWidth(table, column));
            cells.append(firstCutCell(table, column));
        }
    }
    if (unused > kMaxUnusedLetters * table.fontMetrics().averageCharWidth()) {
        cut.append(cells);
    }
}

struct PaintedRow {
    QString text;
    QImage picture;
};

std::vector<PaintedRow> paintedRows(const QAbstractItemView& view, bool isFirstColumnOnly) {
    QWidget& viewport = *view.viewport();
    const QImage picture = viewport.grab().toImage().scaled(viewport.size());
    std::vector<PaintedRow> rows;
    for (int y = 0; y < viewport.height(); ++y) {
        const QModelIndex index = view.indexAt({1, y});
        QRect area = view.visualRect(index);
        y = std::max(y, area.bottom());
        QString text = index.data().toString();
        for (int column = index.column() + 1; !isFirstColumnOnly && index.siblingAtColumn(column).isValid(); ++column) {
            if (const QRect cell = view.visualRect(index.siblingAtColumn(column)) & viewport.rect(); !cell.isEmpty()) {
                text += u' ' + index.siblingAtColumn(column).data().toString();
                area |= cell;
            }
        }
        if (!area.isEmpty() && viewport.rect().contains(area)) {
            rows.push_back({text, picture.copy(area)});
        }
    }
    return rows;
}

void addLookalikes(const std::vector<PaintedRow>& rows, QStringList& found) {
    for (auto row = rows.begin(); row != rows.end(); ++row) {
        const auto twin = std::find_if(rows.begin(), row, [&row](const PaintedRow& other) {
            return other.text != row->text && other.picture == row->picture;
        });
        if (twin != row) {
            found.append(QStringLiteral("%1 looks like %2").arg(row->text, twin->text));
        }
    }
}

template <class... Kinds>
QStringList cutOfKinds(const QWidget& window) {
    QStringList cut;
    const auto addAll = [&](const auto& widgets) {
        for (const auto* widget : widgets) {
            if (widget->isVisible() && widget->window() == &window) {
                addCut(*widget, cut);
            }
        }
    };
    (addAll(window.findChildren<Kinds*>()), ...);
    return cut;
}

}  // namespace

QStringList cutTexts(const QWidget& window) {
    QStringList cut = cutOfKinds<QLabel, QAbstractButton, QLineEdit, QHeaderView, QTableView>(window);
    cut.removeAll(QString());
    return cut;
}

QStringList lookalikeRows(const QWidget& window) {
    QStringList found;
    for (const auto* view : window.findChildren<QAbstractItemView*>()) {
        if (view->isVisible() && view->window() == &window && view->model() != nullptr) {
            addLookalikes(paintedRows(*view, true), found);
            addLookalikes(paintedRows(*view, false), found);
        }
    }
    found.removeDuplicates();
    return found;
}

}  // namespace brokerscope
