#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/request/payload_text.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QPlainTextEdit;

namespace brokerscope {

class FormatField;
class MessageBar;

// Edits a record's key or value as text in a format or schema, or sets it to null. GUI thread.
class PayloadEditor : public QWidget {
    Q_OBJECT

public:
    using Bytes = std::optional<ByteBuffer>;  // nothing: null

    // Starts with that side of `record`, and is disabled until its schema has been looked up. Null `record`: a new one.
    PayloadEditor(const ReadingContext& context, const std::string& topic, RecordSide side, const NewRecord* record,
                  QWidget* parent);

    // Calls `done` with the bytes, at once or later, or shows why there are none. Unedited bytes are returned as they
    // were given. An edit before then cancels it.
    void encode(const std::function<void(const Bytes&)>& done);
    void cancelEncoding();

Q_SIGNALS:
    void loaded();
    void edited();

private:
    void setUpLayout(const QString& name);
    void showLoaded(const PayloadText& text);
    void showError(const Error& error);
    std::string editedText() const;

    PayloadTextCodec m_codec;
    Bytes m_original;
    PayloadText m_loaded;
    bool m_showsCarriageReturns = false;  // as kCarriageReturnSymbol
    FormatField* m_format;
    QCheckBox* m_null;
    QPlainTextEdit* m_text;
    MessageBar* m_messages;
    LatestWork m_loading;
    LatestWork m_encoding;
};

}  // namespace brokerscope
