#include "app/cli/support/wildcards.h"

#include <QDir>
#include <QFileInfo>

namespace brokerscope {

namespace {

// Empty: the path is no pattern, or it matches nothing.
std::vector<std::string> matchesOf(const QString& path) {
    const QFileInfo file(path);
    const QString pattern = file.fileName();
    if ((!pattern.contains(u'*') && !pattern.contains(u'?')) || file.exists()) {
        return {};
    }
    std::vector<std::string> matches;
    const QString folder = path.chopped(pattern.size());
    for (const QString& name : file.dir().entryList({pattern}, QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name)) {
        matches.push_back((folder + name).toStdString());
    }
    return matches;
}

}  // namespace

void expandWildcards(std::vector<std::string>& paths) {
    std::vector<std::string> expanded;
    for (const std::string& path : paths) {
        const std::vector<std::string> matches = matchesOf(QString::fromStdString(path));
        if (matches.empty()) {
            expanded.push_back(path);
        } else {
            expanded.insert(expanded.end(), matches.begin(), matches.end());
        }
    }
    paths = std::move(expanded);
}

}  // namespace brokerscope
