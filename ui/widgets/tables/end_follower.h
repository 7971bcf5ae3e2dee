#pragma once

#include <QObject>

class QTableView;

namespace brokerscope {

// Keeps a table at its end while rows come there, unless the user has scrolled away from it, or has clicked a row and
// not scrolled since. Belongs to the table, whose model must be set already. GUI thread.
class EndFollower : public QObject {
    Q_OBJECT

public:
    explicit EndFollower(QTableView& table);

    void setEnabled(bool enabled) {
        m_isEnabled = enabled;
        m_isHeld = false;
    }

private:
    QTableView& m_table;
    bool m_isEnabled = true;
    bool m_wasAtEnd = true;
    bool m_isHeld = false;
    int m_end = 0;  // of the scroll bar
};

}  // namespace brokerscope
