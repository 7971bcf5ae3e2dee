#pragma once

#include "core/payloads/payload_settings.h"
#include "core/records/writing/new_record.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// A text editor would turn a carriage return into a line feed, so it shows this symbol instead.
inline constexpr QChar kCarriageReturnSymbol = u'␍';

// Whether the text has carriage returns, and that symbol is free to stand for them.
bool usesCarriageReturnSymbol(const QString& text);

// A key or value as users edit it.
struct PayloadText {
    std::string text = {};
    PayloadChoice format = {PayloadFormat::Text};
    QString hint = {};     // what to enter, for an empty editor
    QString warning = {};  // why the format may not be what the user expects
};

// Converts between the bytes and the text of one topic's keys or values. A value for any thread. Its functions may
// block for a schema until `cancel`, so they are not for the GUI thread.
class PayloadTextCodec {
public:
    // The context has payload settings.
    PayloadTextCodec(const ReadingContext& context, std::string topic, RecordSide side);

    // For a new record: the format selected for the topic, else the latest schema of its subject, else text.
    PayloadText blank(const CancelToken& cancel) const;
    // In a format that encode() writes with the same framing, if need be hex. For null: blank().
    PayloadText decode(const NewRecord& record, const CancelToken& cancel) const;
    // Errors: those of PayloadEncoder.
    Result<ByteBuffer> encode(const PayloadText& text, const CancelToken& cancel) const;

private:
    const PayloadChoice& selectedFormat() const;

    ReadingContext m_context;
    std::string m_topic;
    RecordSide m_side;
};

}  // namespace brokerscope
