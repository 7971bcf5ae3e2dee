#pragma once

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QString>

class QSplitter;
class QTableView;

namespace brokerscope {

// The sizes that somebody has dragged in a window and in the windows that belong to it, by the names of the parts. A
// direct child of the topmost object; parts find it when they are first shown, however late they are made. What nobody
// has dragged is not kept, and follows the program. Filter fields store their latest filters here too. GUI thread.
class KeptSizes : public QObject {
    Q_OBJECT

public:
    // `stored`: what all() gave in an earlier run; entries that no part knows are kept as they are.
    KeptSizes(QHash<QString, QByteArray> stored, QObject& top) : QObject(&top), m_all(std::move(stored)) {}

    static KeptSizes* above(const QObject& part);  // null: there is none
    const QHash<QString, QByteArray>& all() const { return m_all; }
    void keep(const QString& name, const QByteArray& state) { m_all.insert(name, state); }

private:
    QHash<QString, QByteArray> m_all;
};

// Its handles come back to where they were dragged, and splitterMoved() says so as if they were dragged now. `name` is
// the same in every run and language: "groups/rows".
void keepSizes(QSplitter& splitter, const char* name);
// A column that was dragged keeps that width, whatever the program sets afterwards. It is stored under the table's `id`
// and the column's, which is the header's Qt::UserRole; neither may ever change. A column that is named after the data
// has no id, and is stored under its title.
void keepColumnWidths(QTableView& table, const char* id);

}  // namespace brokerscope
