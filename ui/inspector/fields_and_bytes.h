#pragma once

#include "ui/widgets/behaviour/hand_sized.h"

#include <QSplitter>

namespace brokerscope {

class BytesPane;

// Fields at the left and their bytes at the right. Until somebody moves the handle the bytes have the width of a row,
// a short one where the names of the fields would not be readable beside it, and the fields all other
// width. GUI thread.
class FieldsAndBytes : public QSplitter, public HandSized {
    Q_OBJECT

public:
    FieldsAndBytes(QWidget* fields, BytesPane& pane, QWidget* parent = nullptr);

    QByteArray handState() const override { return m_movedByHand ? saveState() : QByteArray(); }
    void restoreHandState(const QByteArray& state) override { m_movedByHand = restoreState(state); }

protected:
    bool event(QEvent* event) override;

private:
    void share();

    BytesPane& m_pane;
    bool m_movedByHand = false;
};

}  // namespace brokerscope
