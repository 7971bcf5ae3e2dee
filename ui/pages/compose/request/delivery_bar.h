#pragma once

#include "core/base/delivery.h"
#include "ui/forms/whole_number_box.h"

#include <QWidget>

class QCheckBox;

namespace brokerscope {

// How requests get onto the wire. It counts while it is shown, so that nothing unseen changes what is sent. GUI thread.
class DeliveryBar : public QWidget {
    Q_OBJECT

public:
    explicit DeliveryBar(QWidget* parent = nullptr);  // hidden

    Delivery delivery() const;
    // Hides it if all is as usual. A timeout of 0 is the default.
    void showDelivery(const Delivery& delivery, std::chrono::milliseconds timeout = {});
    std::chrono::milliseconds timeout() const;

private:
    WholeNumberBox* m_timeout;
    WholeNumberBox* m_piece;
    WholeNumberBox* m_pause;
    QCheckBox* m_first;
};

}  // namespace brokerscope
