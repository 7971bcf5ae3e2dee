#pragma once

#include "core/payloads/detail/payload_settings.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QDialog>

class QLineEdit;
class QPlainTextEdit;

namespace brokerscope {

class FormatField;
class MessageBar;

// Encodes JSON as a record's key or value, with an existing schema. Deletes itself when closed. GUI thread.
class EncodeDialog : public QDialog {
    Q_OBJECT
public:
    // `present`: the bytes that it replaces; they are offered for editing. The context has payload settings.
    EncodeDialog(const ReadingContext& context, const QString& topic, RecordSide side, const QByteArray& present,
                 QWidget* parent);

    void accept() override;

Q_SIGNALS:
    void encoded(const QByteArray& bytes);

private:
    void offer(const QByteArray& present);

    ReadingContext m_context;
    RecordSide m_side;
    QLineEdit* m_topic;
    FormatField* m_format;
    QPlainTextEdit* m_text;
    MessageBar* m_messages;
    LatestWork m_work;
};

}  // namespace brokerscope
