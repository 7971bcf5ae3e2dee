#include "core/workbench/groups/log_zone.h"

#include <QDateTime>
#include <QTimeZone>

namespace brokerscope {

Result<TextLogOptions> logOptionsForZone(const std::string& zone) {
    if (zone.empty() || QString::fromStdString(zone).compare(u"UTC", Qt::CaseInsensitive) == 0) {
        return TextLogOptions();
    }
    // ISO 8601 wants two digits for the hour.
    std::string offset = zone;
    if (zone.size() == 2 || zone.find(':') == 2) {
        offset.insert(1, "0");
    }
    if (const auto time = zone.find_first_of("+-Z") == 0 ? readTime("1970-01-01T00:00" + offset) : std::nullopt) {
        return TextLogOptions{[offsetMs = -time->fromMs](std::int64_t) { return offsetMs; }, zone};
    }
    const QByteArray id = QByteArray::fromStdString(zone);
    if (zone != "local" && !QTimeZone::isTimeZoneIdAvailable(id)) {
        return failure(MessageId::InvalidValue,
                       {"--log-zone", zone, "UTC, local, an offset such as +01:00, or a name such as Europe/Berlin"});
    }
    const QTimeZone named = zone == "local" ? QTimeZone::systemTimeZone() : QTimeZone(id);
    return TextLogOptions{[named](std::int64_t ms) {
                              return std::int64_t{1000} *
                                     named.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()));
                          },
                          named.id().toStdString()};
}

}  // namespace brokerscope
