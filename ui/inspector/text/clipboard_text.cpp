#include "ui/inspector/text/clipboard_text.h"

#include "ui/models/base/pool_work.h"

#include <QClipboard>
#include <QCursor>
#include <QGuiApplication>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxBytesCopiedAtOnce = 65'536;
constexpr QLatin1StringView kPendingCopyName("pendingCopy");

// A child of the clipboard while a text is made for it.
class PendingCopy : public QObject {
public:
    PendingCopy(QClipboard& clipboard, std::function<QString()> make) : QObject(&clipboard) {
        setObjectName(kPendingCopyName);
        QGuiApplication::setOverrideCursor(Qt::BusyCursor);
        connect(&clipboard, &QClipboard::dataChanged, this, &PendingCopy::end);
        m_work.start(
            this,
            [make = std::move(make)](const CancelToken& cancel) { return cancel.isCancelled() ? QString() : make(); },
            [this, &clipboard](const QString& text) {
                end();
                clipboard.setText(text);
            });
    }

    void end() {
        m_work.cancel();
        disconnect(parent(), nullptr, this, nullptr);
        setObjectName(QString());
        QGuiApplication::restoreOverrideCursor();
        deleteLater();
    }

private:
    LatestWork m_work;
};

}  // namespace

void copyText(std::uint64_t size, std::function<QString()> make) {
    QClipboard& clipboard = *QGuiApplication::clipboard();
    if (auto* earlier = dynamic_cast<PendingCopy*>(clipboard.findChild<QObject*>(kPendingCopyName))) {
        earlier->end();
    }
    if (size <= kMaxBytesCopiedAtOnce) {
        clipboard.setText(make());
    } else {
        new PendingCopy(clipboard, std::move(make));
    }
}

}  // namespace brokerscope
