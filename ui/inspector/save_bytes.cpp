#include "ui/inspector/save_bytes.h"

#include "core/base/files/output_file.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/value_format.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileInfo>
#include <QPixmap>

namespace brokerscope {

QString saveToFile(ByteView bytes, const QString& path) {
    if (const auto saved = saveFile(path.toStdString(), bytes, FileAccess::OwnerOnly); !saved) {
        return QString::fromStdString(saved.error().text());
    }
    return QCoreApplication::translate("SaveBytes", "Saved %1 to %2.")
        .arg(countText(bytes.size(), QCoreApplication::translate("SaveBytes", "byte"),
                       QCoreApplication::translate("SaveBytes", "bytes")),
             path);
}

bool savePicture(const QPixmap& picture, const QString& path) {
    QBuffer buffer;
    return buffer.open(QIODevice::WriteOnly) && picture.save(&buffer, qPrintable(QFileInfo(path).suffix())) &&
           saveFile(path.toStdString(), viewOf(buffer.data())).has_value();
}

}  // namespace brokerscope
