#pragma once

#include <QProcess>

namespace brokerscope {

// A command of the user's, found as in a terminal. A desktop launcher passes on a short PATH, so the folders of
// Homebrew and of the user's own programs are added to it. On Windows a name also finds a .cmd or .bat file.
class ChildProcess : public QProcess {
public:
    enum class Group : std::uint8_t {
        Inherited,  // it may use the terminal, and gets its Ctrl+C
        Own         // end() ends its children too
    };

    explicit ChildProcess(Group group, QProcessEnvironment environment = QProcessEnvironment::systemEnvironment());

    // Both wait for the start, and return false if it failed.
    bool startProgram(const QStringList& words);
    // Through /bin/sh. Windows has no shell here: the line is split at blanks outside double quotes.
    bool startCommandLine(const QString& line);
    // Kills it and waits for that.
    void end();

private:
    Group m_group;
    qint64 m_id = 0;
};

// Own, unless this program has a terminal on which the command might prompt.
ChildProcess::Group groupForPrompts();

}  // namespace brokerscope
