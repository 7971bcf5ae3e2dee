#include "ui/widgets/behaviour/kept_sizes.h"

#include "ui/widgets/behaviour/topmost.h"

#include <QEvent>
#include <QHeaderView>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QTableView>

#include <algorithm>

namespace brokerscope {
namespace {

class DraggedHandles : public QObject {
public:
    DraggedHandles(QSplitter& splitter, const char* name)
        : QObject(&splitter), m_splitter(splitter), m_name(QLatin1String(name)) {
        splitter.installEventFilter(this);
        connect(&splitter, &QSplitter::splitterMoved, this, [this] {
            if (KeptSizes* kept = m_isRestoring ? nullptr : KeptSizes::above(m_splitter)) {
                kept->keep(m_name, m_splitter.saveState());
            }
        });
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Show) {
            watched->removeEventFilter(this);
            const KeptSizes* kept = KeptSizes::above(m_splitter);
            if (kept != nullptr && kept->all().contains(m_name) && m_splitter.restoreState(kept->all().value(m_name))) {
                const QScopedValueRollback restoring(m_isRestoring, true);
                Q_EMIT m_splitter.splitterMoved(m_splitter.sizes().value(0), 1);
            }
        }
        return false;
    }

private:
    QSplitter& m_splitter;
    QString m_name;
    bool m_isRestoring = false;
};

class DraggedColumns : public QObject {
public:
    DraggedColumns(QTableView& table, const char* id)
        : QObject(&table)
        , m_table(table)
        , m_header(*table.horizontalHeader())
        , m_name(QStringLiteral("widths/") + QLatin1String(id)) {
        m_header.viewport()->installEventFilter(this);
        connect(&m_header, &QHeaderView::sectionResized, this,
                [this](int column) { m_isDragging ? keep(column) : restore(column); });
        connect(&m_header, &QHeaderView::sectionCountChanged, this, &DraggedColumns::restoreAll);
    }

protected:
    // A header does not say who has resized a section.
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if (event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick) {
            m_isDragging = m_header.cursor().shape() == Qt::SplitHCursor;
        } else if (event->type() == QEvent::MouseButtonRelease) {
            m_isDragging = false;
        } else if (const KeptSizes* kept = event->type() == QEvent::Show ? KeptSizes::above(m_table) : nullptr) {
            m_widths = QJsonDocument::fromJson(kept->all().value(m_name)).object();
            restoreAll();
        }
        return false;
    }

private:
    QString idOf(int column) const {
        const QVariant id = m_table.model()->headerData(column, Qt::Horizontal, Qt::UserRole);
        return (id.isValid() ? id : m_table.model()->headerData(column, Qt::Horizontal)).toString();
    }
    bool hasOwnWidth(int column) const {
        return m_header.sectionSize(column) > 0 && m_header.sectionResizeMode(column) == QHeaderView::Interactive &&
               !(m_header.stretchLastSection() &&
                 m_header.sectionPosition(column) + m_header.sectionSize(column) >= m_header.length());
    }

    void keep(int column) {
        if (!hasOwnWidth(column)) {
            return;
        }
        m_widths[idOf(column)] = m_header.sectionSize(column);
        if (KeptSizes* kept = KeptSizes::above(m_table)) {
            kept->keep(m_name, QJsonDocument(m_widths).toJson(QJsonDocument::Compact));
        }
    }
    void restore(int column) {
        const int width = m_widths.isEmpty() ? 0 : m_widths.value(idOf(column)).toInt();
        if (width > 0 && hasOwnWidth(column)) {
            m_header.resizeSection(column,
                                   std::clamp(width, m_header.minimumSectionSize(), m_header.maximumSectionSize()));
        }
    }
    void restoreAll() {
        for (int column = 0; column < m_header.count(); ++column) {
            restore(column);
        }
    }

    QTableView& m_table;
    QHeaderView& m_header;
    QString m_name;
    QJsonObject m_widths;  // pixels by idOf()
    bool m_isDragging = false;
};

}  // namespace

KeptSizes* KeptSizes::above(const QObject& part) {
    return topmostOf(part).findChild<KeptSizes*>({}, Qt::FindDirectChildrenOnly);
}

void keepSizes(QSplitter& splitter, const char* name) {
    new DraggedHandles(splitter, name);
}

void keepColumnWidths(QTableView& table, const char* id) {
    new DraggedColumns(table, id);
}

}  // namespace brokerscope
