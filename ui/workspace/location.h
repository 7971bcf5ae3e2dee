#pragma once

#include "core/exchange/exchange.h"
#include "core/groups/events/event_evidence.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "ui/workspace/page.h"

#include <QJsonObject>

namespace brokerscope {

enum class SourceId : int { Current = -1, Live = 0 };

// A group, member, partition, record, exchange or API. What is empty or -1 does not apply.
struct KafkaObject {
    QString group = {};
    QString member = {};      // its id
    QString memberName = {};  // as shortMemberName() gives it
    QString clientId = {};    // of a member only if no other member has it
    QString topic = {};
    int partition = -1;
    qint64 offset = -1;
    int apiKey = -1;
    int version = -1;
    GroupType groupType = GroupType::Unknown;
    std::optional<EventEvidence> evidence = {};
    QString field = {};  // of that evidence, as GroupEvidence::request() takes it
    std::shared_ptr<const Exchange> exchange = {};

    bool operator==(const KafkaObject&) const = default;
};

// A place in the workspace. With nothing but a page, it is that page as it was left.
struct Location {
    Page page = Page::Cluster;
    KafkaObject object = {};
    qint64 timeMs = -1;     // since 1970; negative: none
    QJsonObject view = {};  // what else its page needs, such as a filter or zoom
    SourceId source = SourceId::Current;

    bool operator==(const Location&) const = default;
    bool isPageOnly() const { return object == KafkaObject() && timeMs < 0 && view.isEmpty(); }
};

// For saved files. Only pages that show a source are read back, so a file can never fill in or send a request.
QByteArray locationsJson(const std::vector<Location>& locations);
std::vector<Location> parseLocations(const QByteArray& json);

}  // namespace brokerscope
