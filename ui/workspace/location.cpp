#include "ui/workspace/location.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonValue>

namespace brokerscope {

QByteArray locationsJson(const std::vector<Location>& locations) {
    QJsonArray all;
    for (const Location& location : locations) {
        QJsonObject one;
        one[u"page"] = pageName(location.page);
        one[u"group"] = location.object.group;
        one[u"member"] = location.object.member;
        one[u"time"] = location.timeMs;
        one[u"view"] = location.view;
        all.append(one);
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact);
}

std::vector<Location> parseLocations(const QByteArray& json) {
    std::vector<Location> locations;
    for (const QJsonValue one : QJsonDocument::fromJson(json).array()) {
        for (const Page page : {Page::Groups, Page::Traffic}) {
            if (one[u"page"] == pageName(page)) {
                locations.push_back({page,
                                     {one[u"group"].toString(), one[u"member"].toString()},
                                     one[u"time"].toInteger(-1),
                                     one[u"view"].toObject()});
            }
        }
    }
    return locations;
}

}  // namespace brokerscope
