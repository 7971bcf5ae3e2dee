#pragma once

#include "ui/widgets/status_kind.h"

#include <QListView>

class QStandardItemModel;

namespace brokerscope {

// Sentences about what is wrong, each with a sign and the place that it is about. A sentence that is longer than the
// list is wide takes a second line. GUI thread.
class ProblemList : public QListView {
    Q_OBJECT

public:
    struct Problem {
        StatusKind kind = StatusKind::Info;
        QString sentence;
        QVariant place;     // invalid: it leads nowhere
        QString link = {};  // names the place, at the right end
    };

    explicit ProblemList(QWidget* parent = nullptr);

    void setProblems(const QList<Problem>& problems);
    static QVariant placeOf(const QModelIndex& row);
    // So high that this many are seen at once, and no higher than what there is.
    int heightFor(int problems) const;

Q_SIGNALS:
    void placeWanted(const QVariant& place);  // of a problem that was clicked, or activated by key
    void heightsChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitRows();

    QStandardItemModel* m_items;
};

}  // namespace brokerscope
