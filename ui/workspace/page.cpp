#include "ui/workspace/page.h"

#include <QCoreApplication>

namespace brokerscope {

namespace {

struct Pages {
    Q_DECLARE_TR_FUNCTIONS(Pages)
};

}  // namespace

QString pageTitle(Page page) {
    const std::array<QString, kPages.size()> titles{Pages::tr("Cluster"),  Pages::tr("Compose"), Pages::tr("Traffic"),
                                                    Pages::tr("Groups"),   Pages::tr("Topics"),  Pages::tr("Files"),
                                                    Pages::tr("Reference")};
    return titles[static_cast<std::size_t>(page)];
}

QString pageName(Page page) {
    const std::array<QString, kPages.size()> names{
        QStringLiteral("cluster"), QStringLiteral("compose"), QStringLiteral("traffic"),  QStringLiteral("groups"),
        QStringLiteral("topics"),  QStringLiteral("files"),   QStringLiteral("reference")};
    return names[static_cast<std::size_t>(page)];
}

std::optional<Page> pageNamed(const QString& name) {
    if (name == u"proxy") {
        return Page::Traffic;
    }
    for (const Page page : kPages) {
        if (pageName(page) == name) {
            return page;
        }
    }
    return std::nullopt;
}

QString pageIcon(Page page) {
    return pageName(page);
}

QString pageManual(Page page) {
    constexpr std::array<const char*, kPages.size()> kManuals{"guide/connect.md",
                                                              "guide/compose.md",
                                                              "guide/traffic.md#explore-the-traffic-page",
                                                              "guide/groups.md",
                                                              "guide/records.md#browse-records-in-the-window",
                                                              "guide/bytes.md#open-files",
                                                              "guide/bytes.md#look-up-the-protocol"};
    return QLatin1String(kManuals.at(static_cast<std::size_t>(page)));
}

}  // namespace brokerscope
