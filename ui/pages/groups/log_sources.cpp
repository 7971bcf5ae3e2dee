#include "ui/pages/groups/log_sources.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <map>

namespace brokerscope {

QString logSourcesText(const std::vector<TextLogReport>& logs) {
    constexpr qsizetype kMaxNamed = 3;
    constexpr qsizetype kMaxSentences = 7;
    if (logs.empty()) {
        return {};
    }
    qulonglong lines = 0;
    qulonglong used = 0;
    std::map<std::string, QStringList> files;  // by note
    for (const TextLogReport& log : logs) {
        lines += log.lines;
        used += log.usedLines;
        for (const std::string& note : log.notes) {
            files[note].append(QFileInfo(QString::fromStdString(log.file)).fileName());
        }
    }
    QStringList sentences{QCoreApplication::translate("LogSources", "Lines used: %L1 of %L2").arg(used).arg(lines)};
    for (const auto& [note, names] : files) {
        const QString who = names.size() > kMaxNamed
                                ? QCoreApplication::translate("LogSources", "%1 logs").arg(names.size())
                                : names.join(QStringLiteral(", "));
        sentences.append(who + QStringLiteral(": ") + QString::fromStdString(note));
    }
    if (sentences.size() > kMaxSentences) {
        sentences.resize(kMaxSentences);
        sentences.last() = QCoreApplication::translate("LogSources", "bscope groups watch --file lists more");
    }
    return sentences.join(QStringLiteral(". ")) + u'.';
}

}  // namespace brokerscope
