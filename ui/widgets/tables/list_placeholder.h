#pragma once

#include <QLabel>

class QAbstractItemView;

namespace brokerscope {

// A sentence in the middle of a list while the list is empty: why, and what to do. Takes no room and no clicks. Belongs
// to the view, whose model must be set. GUI thread.
class ListPlaceholder : public QLabel {
    Q_OBJECT

public:
    // The list counts as empty while it has only its `fixedRows`.
    ListPlaceholder(QAbstractItemView& view, const QString& sentence, int fixedRows = 0);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void follow();

    QAbstractItemView& m_view;
    int m_fixedRows;
};

}  // namespace brokerscope
