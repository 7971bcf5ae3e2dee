#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <QVariant>
#include <cstdint>
#include <optional>

namespace brokerscope {

// Text that was entered into a field and is not a value of it. It is stored beside the field's previous value and shown
// in its place, and the request cannot be sent until it is corrected or discarded.
struct InvalidInput {
    static constexpr int kHexFormat = 0;

    QString text;
    QString reason;  // a sentence
    int format = 0;  // for bytes: the BytesEditor::Form that the text was entered in
};

struct InvalidField {
    QString path;  // as PathRole has it; empty: the whole body, entered as JSON
    InvalidInput input;
};
using InvalidFields = QList<InvalidField>;

inline std::optional<InvalidInput> asInvalidInput(const QVariant& value) {
    return value.metaType() == QMetaType::fromType<InvalidInput>() ? std::optional(value.value<InvalidInput>())
                                                                   : std::nullopt;
}

inline QString integerExpected(std::int64_t min, std::int64_t max) {
    return QCoreApplication::translate("InvalidInput", "Enter an integer from %1 to %2, without separators.")
        .arg(min)
        .arg(max);
}

}  // namespace brokerscope
