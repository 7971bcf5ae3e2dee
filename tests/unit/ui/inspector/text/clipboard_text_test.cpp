#include "ui/inspector/text/clipboard_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QTest>
#include <QThread>
#include <QThreadPool>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

void copyLargeText(const QString& text) {
    copyText(UINT64_MAX, [text] { return QThread::currentThread() != qApp->thread() ? text : QString(); });
}

QString clipboardAfterAllCopies() {
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    EXPECT_EQ(QGuiApplication::overrideCursor(), nullptr);
    return QGuiApplication::clipboard()->text();
}

TEST(ClipboardText, ALargeTextIsMadeInTheBackground) {
    copyLargeText(QStringLiteral("large"));
    EXPECT_NE(QGuiApplication::overrideCursor(), nullptr);
    EXPECT_EQ(clipboardAfterAllCopies(), u"large");
}

TEST(ClipboardText, ALaterCopyWins) {
    copyLargeText(QStringLiteral("earlier"));
    copyLargeText(QStringLiteral("later"));
    EXPECT_EQ(clipboardAfterAllCopies(), u"later");
    copyLargeText(QStringLiteral("earlier"));
    copyText(1, [] { return QStringLiteral("small"); });
    EXPECT_EQ(clipboardAfterAllCopies(), u"small");
    copyLargeText(QStringLiteral("earlier"));
    QGuiApplication::clipboard()->setText(QStringLiteral("of a line edit"));
    EXPECT_EQ(clipboardAfterAllCopies(), u"of a line edit");
}

}  // namespace
}  // namespace brokerscope
