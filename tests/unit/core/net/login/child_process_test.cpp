#include "core/net/login/child_process.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

#ifdef Q_OS_UNIX
TEST(ChildProcess, FindsTheUsersProgramsWithALaunchersPath) {
    const QTemporaryDir home;
    const auto restore = qScopeGuard([before = qgetenv("HOME")] { qputenv("HOME", before); });
    qputenv("HOME", home.path().toUtf8());
    ASSERT_TRUE(QDir(home.path()).mkpath(QStringLiteral(".local/bin")));
    ASSERT_TRUE(QFile::link(QStringLiteral("/bin/sh"), home.filePath(QStringLiteral(".local/bin/own-tool"))));
    QProcessEnvironment launcher;
    launcher.insert(QStringLiteral("PATH"), QStringLiteral("/usr/bin:/bin"));
    ChildProcess process(ChildProcess::Group::Own, launcher);
    ASSERT_TRUE(process.startProgram(
        {QStringLiteral("own-tool"), QStringLiteral("-c"), QStringLiteral("own-tool -c 'echo $PATH'")}));
    ASSERT_TRUE(process.waitForFinished());
    EXPECT_TRUE(process.readAll().startsWith("/usr/bin:/bin:/opt/homebrew/bin:"));
    EXPECT_FALSE(process.startProgram({QStringLiteral("no-such-tool")}));
}

TEST(ChildProcess, EndsItsChildrenToo) {
    // The reader's input ends only when the last writer is gone.
    QProcess reader;
    ChildProcess process(ChildProcess::Group::Own);
    process.setStandardOutputProcess(&reader);
    reader.start(QStringLiteral("cat"), {});
    ASSERT_TRUE(process.startCommandLine(QStringLiteral("sleep 600 & echo started; wait")));
    ASSERT_TRUE(reader.waitForReadyRead());
    process.end();
    EXPECT_TRUE(reader.waitForFinished());
}
#endif

}  // namespace
}  // namespace brokerscope
