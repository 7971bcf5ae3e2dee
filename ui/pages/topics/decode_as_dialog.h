#pragma once

#include "core/payloads/payload_settings.h"

#include <QDialog>

class QLineEdit;

namespace brokerscope {

class FormatField;
class MessageBar;

// Asks for the formats of a topic, and where its source's schemas are. Deletes itself when closed. GUI thread.
class DecodeAsDialog : public QDialog {
    Q_OBJECT
public:
    DecodeAsDialog(const QString& topic, const PayloadChoices& choices, const QString& location, QWidget* parent);

    void accept() override;
    PayloadChoices choices() const;  // once it is accepted
    QString location() const;

private:
    FormatField* m_key;
    FormatField* m_value;
    QLineEdit* m_location;
    MessageBar* m_messages;
};

}  // namespace brokerscope
