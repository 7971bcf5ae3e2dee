#include "core/net/login/child_process.h"

#include <QDir>
#include <QStandardPaths>

#include <csignal>

#ifdef Q_OS_UNIX
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

QStringList searchPathOf(const QProcessEnvironment& environment) {
    return environment.value(QStringLiteral("PATH")).split(QDir::listSeparator(), Qt::SkipEmptyParts);
}

}  // namespace

ChildProcess::ChildProcess(Group group, QProcessEnvironment environment) : m_group(group) {
#ifdef Q_OS_UNIX
    QStringList path = searchPathOf(environment);
    if (path.isEmpty()) {
        path = {QStringLiteral("/usr/bin"), QStringLiteral("/bin")};
    }
    path << QStringLiteral("/opt/homebrew/bin") << QStringLiteral("/usr/local/bin")
         << QStringLiteral("/home/linuxbrew/.linuxbrew/bin") << QDir::home().filePath(QStringLiteral(".local/bin"));
    path.removeDuplicates();
    environment.insert(QStringLiteral("PATH"), path.join(QDir::listSeparator()));
    if (group == Group::Own) {
        setChildProcessModifier([] { ::setpgid(0, 0); });
    }
#endif
    setProcessEnvironment(environment);
}

bool ChildProcess::startProgram(const QStringList& words) {
    // QProcess searches this program's PATH, and on Windows only for .exe files.
    const QString name = words.value(0);
    const bool hasFolder = QDir::fromNativeSeparators(name).contains(u'/');
    const QString found = QStandardPaths::findExecutable(hasFolder ? QDir::current().absoluteFilePath(name) : name,
                                                         searchPathOf(processEnvironment()));
    start(found.isEmpty() ? name : found, words.mid(1));
    const bool hasStarted = waitForStarted(-1);
    m_id = processId();
    return hasStarted;
}

bool ChildProcess::startCommandLine(const QString& line) {
#ifdef Q_OS_WIN
    return startProgram(splitCommand(line));
#else
    return startProgram({QStringLiteral("/bin/sh"), QStringLiteral("-c"), line});
#endif
}

void ChildProcess::end() {
    if (m_group == Group::Own && m_id > 0) {
#ifdef Q_OS_UNIX
        ::kill(-static_cast<pid_t>(m_id), SIGKILL);
#else
        // A .cmd file runs in cmd.exe, which leaves its program running when it is killed.
        if (state() != NotRunning) {
            QProcess killer;
            killer.start(QStringLiteral("taskkill"),
                         {QStringLiteral("/F"), QStringLiteral("/T"), QStringLiteral("/PID"), QString::number(m_id)});
            killer.waitForFinished();
        }
#endif
    }
    kill();
    waitForFinished();
}

ChildProcess::Group groupForPrompts() {
    return QFile(QStringLiteral("/dev/tty")).open(QIODevice::ReadOnly) ? ChildProcess::Group::Inherited
                                                                       : ChildProcess::Group::Own;
}

}  // namespace brokerscope
