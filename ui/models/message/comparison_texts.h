#pragma once

#include "core/exchange/comparison/message_comparison.h"

#include <QString>

namespace brokerscope {

class OpenDocument;

// Names and values of a comparison. `document` is the one that the value belongs to.

struct ComparedPlace {
    QString group;  // the elements around it: "orders-0, batch"; empty: none
    QString name;   // within them: "Acks", "Record 0 › Value"; meaningless if this side lacks the value
};
ComparedPlace comparedPlace(const OpenDocument& document, const ComparedValue& value);

// What the document hides reads "***". Of a long value, the stretch that differs.
QString comparedText(const OpenDocument& document, const ComparedValue& value);
// "compact string"
QString comparedEncoding(const OpenDocument& document, const ComparedValue& value);
// The whole value, for the clipboard.
QString comparedCopy(const OpenDocument& document, const ComparedValue& value);

bool isRecordValue(const ComparedValue& value);  // a whole record of a batch

}  // namespace brokerscope
