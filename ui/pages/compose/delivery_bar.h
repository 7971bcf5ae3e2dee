#pragma once

#include "core/base/delivery.h"

#include <QWidget>

class QCheckBox;
class QSpinBox;

namespace brokerscope {

// How requests get onto the wire. It counts while it is shown, so that nothing unseen changes what is sent. GUI thread.
class DeliveryBar : public QWidget {
    Q_OBJECT

public:
    explicit DeliveryBar(QWidget* parent = nullptr);  // hidden

    Delivery delivery() const;
    void showDelivery(const Delivery& delivery);  // the usual one hides it

private:
    QSpinBox* m_piece;
    QSpinBox* m_pause;
    QCheckBox* m_first;
};

}  // namespace brokerscope
