#include "ui/inspector/save_bytes.h"

#include "core/base/output_file.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>

namespace brokerscope {

QString saveToFile(ByteView bytes, const QString& path) {
    if (const auto saved = saveFile(path.toStdString(), bytes); !saved) {
        return QString::fromStdString(saved.error().text());
    }
    return QCoreApplication::translate("SaveBytes", "Saved %1 to %2.")
        .arg(countText(bytes.size(), QCoreApplication::translate("SaveBytes", "byte"),
                       QCoreApplication::translate("SaveBytes", "bytes")),
             path);
}

}  // namespace brokerscope
