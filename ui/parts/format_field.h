#pragma once

#include "core/payloads/payload_settings.h"

#include <QWidget>

class QComboBox;

namespace brokerscope {

// Edits a PayloadChoice: a format from the list, a registered schema, or a schema file. GUI thread.
class FormatField : public QWidget {
    Q_OBJECT
public:
    FormatField(const QString& name, const PayloadChoice& choice, QWidget* parent);

    void setChoice(const PayloadChoice& choice);
    Result<PayloadChoice> choice() const;

Q_SIGNALS:
    void edited();

private:
    QComboBox* m_text;
};

}  // namespace brokerscope
