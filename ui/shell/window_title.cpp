#include "ui/shell/window_title.h"

#include "core/topology/release_guess.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/file_groups_feed.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/shell/groups_link.h"
#include "ui/shell/main_window.h"

#include <QFileInfo>

namespace brokerscope {
namespace {

QString shownFileOf(const MainWindow& window) {
    const FileGroupsFeed* groups = window.groupsLink().file();
    const ListedTopic* topic = window.topics().picker().chosen();
    switch (window.page()) {
        case Page::Traffic:
            return QFileInfo(window.traffic().sources().path()).fileName();
        case Page::Groups:
            return groups != nullptr ? groups->name() : QString();
        case Page::Topics:
            return topic != nullptr ? QFileInfo(topic->path()).fileName() : QString();
        case Page::Files:
            return window.files().shownName();
        default:
            return {};
    }
}

}  // namespace

QString windowTitleOf(const MainWindow& window, const QString& cluster) {
    QStringList parts{shownFileOf(window), cluster, MainWindow::tr("Brokerscope")};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" – "));
}

QString clusterSummary(const SchemaRegistry& registry, const ClusterView& view) {
    QStringList facts;
    if (view.snapshot) {
        facts.append(
            view.snapshot->fromController
                ? countText(view.snapshot->brokers.size(), MainWindow::tr("controller"), MainWindow::tr("controllers"))
                : countText(view.snapshot->brokers.size(), MainWindow::tr("broker"), MainWindow::tr("brokers")));
    }
    if (view.versions) {
        const QString release = QString::fromStdString(guessRelease(registry, *view.versions));
        if (!release.isEmpty()) {
            facts.append(MainWindow::tr("Kafka %1").arg(release));
        }
    }
    return facts.join(QStringLiteral(" · "));
}

}  // namespace brokerscope
