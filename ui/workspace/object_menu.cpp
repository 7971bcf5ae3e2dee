#include "ui/workspace/object_menu.h"

#include "core/exchange/broker_log.h"
#include "core/groups/timeline/member_names.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/coordinators/share_drafts.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/findings_panel.h"

#include <QAbstractScrollArea>
#include <QClipboard>
#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QWidget>

namespace brokerscope {

namespace {

struct ObjectMenu {
    Q_DECLARE_TR_FUNCTIONS(ObjectMenu)
};

QJsonObject filterView(const QString& filter) {
    return {{QStringLiteral("filter"), filter}};
}

// Requests that only read, in versions that take names and that brokers from 2.4 on support.
std::vector<Location> requestsAbout(const KafkaObject& object) {
    std::vector<Location> requests;
    const auto add = [&requests](int apiKey, int version, const char* json, const QString& name,
                                 const QString& partition = {}) {
        const QString list = QString::fromUtf8(QJsonDocument(QJsonArray{name}).toJson(QJsonDocument::Compact));
        const QString body = QString::fromUtf8(json).replace(u'#', partition).arg(list.mid(1).chopped(1));
        requests.push_back({Page::Compose,
                            {.apiKey = apiKey, .version = version},
                            -1,
                            {{QStringLiteral("body"), QJsonDocument::fromJson(body.toUtf8()).object()}}});
    };
    if (!object.topic.isEmpty() && object.partition >= 0) {
        add(api_key::kFetch, 11,
            R"({"maxWaitMs":500,"minBytes":1,"topics":[{"topic":%1,"partitions":[{#,"partitionMaxBytes":1048576}]}]})",
            object.topic,
            QStringLiteral("\"partition\":%1,\"fetchOffset\":%2")
                .arg(object.partition)
                .arg(std::max<qint64>(0, object.offset)));
        add(api_key::kListOffsets, 5,
            R"({"replicaId":-1,"topics":[{"name":%1,"partitions":[{"partitionIndex":#,"timestamp":-1}]}]})",
            object.topic, QString::number(object.partition));
    }
    if (!object.topic.isEmpty()) {
        add(api_key::kMetadata, 9, R"({"topics":[{"name":%1}],"allowAutoTopicCreation":false})", object.topic);
    }
    if (!object.group.isEmpty()) {
        const GroupType type = object.groupType;
        if (type == GroupType::Classic || type == GroupType::Unknown) {
            add(api_key::kDescribeGroups, 5, R"({"groups":[%1]})", object.group);
        } else {
            add(type == GroupType::Consumer ? api_key::kConsumerGroupDescribe
                : type == GroupType::Share  ? api_key::kShareGroupDescribe
                                            : api_key::kStreamsGroupDescribe,
                type == GroupType::Share ? 1 : 0, R"({"groupIds":[%1]})", object.group);
        }
        add(api_key::kOffsetFetch, 6, R"({"groupId":%1,"topics":null})", object.group);
    }
    return requests;
}

void fillObjectMenu(QMenu& menu, PageContext& context, const Location& of) {
    const KafkaObject& object = of.object;
    Workspace* const workspace = &context.workspace;
    const auto add = [workspace](QMenu& to, bool applies, const QString& text, const Location& target) {
        if (applies) {
            to.addAction(icon(pageIcon(target.page)), text, workspace, [workspace, target] { workspace->go(target); });
        }
    };
    const QString title = objectTitle(object);
    const bool hasGroup = !object.group.isEmpty();
    if (!title.isEmpty()) {
        constexpr int kMaxTitleWidth = 360;
        menu.addAction(menu.fontMetrics()
                           .elidedText(title.simplified(), Qt::ElideMiddle, kMaxTitleWidth)
                           .replace(u'&', QStringLiteral("&&")))
            ->setEnabled(false);
    }
    add(menu, hasGroup, ObjectMenu::tr("Show in timeline"), timelineOf(of));
    add(menu, !title.isEmpty(), ObjectMenu::tr("Show traffic"), trafficOf(of));
    add(menu, !object.topic.isEmpty() && object.offset < 0, ObjectMenu::tr("Show records"),
        {Page::Topics,
         {.topic = object.topic, .partition = object.partition},
         -1,
         {{QStringLiteral("read"), true}},
         of.source});
    add(menu, hasGroup, ObjectMenu::tr("Show offset history"), offsetHistoryOf(of));
    add(menu, object.evidence.has_value(), ObjectMenu::tr("Show evidence"), bytesOf(of, workspace->page()));
    if (const auto requests = requestsAbout(object); !requests.empty() || object.exchange != nullptr) {
        QMenu& compose = *menu.addMenu(icon(pageIcon(Page::Compose)), ObjectMenu::tr("Compose"));
        add(compose, object.exchange != nullptr, ObjectMenu::tr("This request"),
            {Page::Compose, {.exchange = object.exchange}});
        for (const Location& request : requests) {
            const ApiInfo* api = context.reading.registry().api(request.object.apiKey);
            add(compose, api != nullptr, QString::fromStdString(api != nullptr ? api->name : ""), request);
        }
    }
    Location reset = timelineOf(of);
    reset.view[u"reset"] = true;
    add(menu, hasGroup && (of.source == SourceId::Live || workspace->source().isLive()),
        of.timeMs >= 0 ? ObjectMenu::tr("Reset offsets to this moment…") : ObjectMenu::tr("Reset offsets…"), reset);
    if (!title.isEmpty()) {
        const bool isMember = !object.member.isEmpty() && object.offset < 0;
        menu.addAction(icon(QStringLiteral("copy")),
                       isMember ? ObjectMenu::tr("Copy member ID") : ObjectMenu::tr("Copy name"), &menu,
                       [text = isMember ? object.member : title] { QGuiApplication::clipboard()->setText(text); });
    }
}

}  // namespace

QString objectTitle(const KafkaObject& object) {
    const QString partition =
        object.partition >= 0 ? object.topic + u'-' + QString::number(object.partition) : object.topic;
    if (object.offset >= 0) {
        return partition + QStringLiteral(" @ ") + QString::number(object.offset);
    }
    const QString byId = QString::fromStdString(shortMemberId(object.member.toStdString()));
    QStringList names{object.memberName, byId, object.clientId, partition, object.group};
    names.removeAll(QString());
    return names.value(0);
}

KafkaObject memberObject(const TimelineSnapshot& timeline, MemberIndex member) {
    KafkaObject object{.group = QString::fromStdString(timeline.group), .groupType = timeline.type};
    if (member != MemberIndex::None) {
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(member)];
        object.member = QString::fromStdString(lane.memberId);
        object.memberName = QString::fromStdString(shortMemberName(timeline.lanes, member));
        if (std::ranges::count(timeline.lanes.members, lane.clientId, &MemberLane::clientId) == 1) {
            object.clientId = QString::fromStdString(lane.clientId);
        }
    }
    return object;
}

Location findingLocation(const Finding& finding, const SharedTimeline& timeline) {
    Location location{.timeMs = finding.timeMs > 0 ? finding.timeMs : -1};
    KafkaObject& object = location.object;
    if (timeline != nullptr) {
        object = memberObject(*timeline, finding.memberId.empty() ? MemberIndex::None
                                                                  : findMember(timeline->lanes, finding.memberId));
    }
    std::string group = finding.subject.group.value_or("");
    if (!finding.affectedGroups.empty()) {
        group = timeline != nullptr && concernsGroup(finding, timeline->group) ? timeline->group
                                                                               : finding.affectedGroups.front();
    }
    object.group = QString::fromStdString(group);
    object.member = QString::fromStdString(finding.memberId);
    object.topic = QString::fromStdString(finding.subject.topic.value_or(""));
    object.clientId =
        object.member.isEmpty() ? QString::fromStdString(finding.subject.clientId.value_or("")) : object.clientId;
    if (const Citation* cited = mainCitation(finding)) {
        object.evidence = cited->place;
        object.field = QString::fromStdString(cited->field);
    }
    return location;
}

Location recordLocation(const TopicRecordPlace& record, bool isFromLog) {
    return {.page = Page::Topics,
            .object = {.topic = QString::fromStdString(record.topic),
                       .partition = record.partition,
                       .offset = record.offset},
            .source = isFromLog ? SourceId::Live : SourceId::Current};
}

Location linkOf(const Finding& finding, const SharedTimeline& timeline, FindingLinks::Link link, Page shown) {
    if (link == FindingLinks::Link::Record && !finding.blockingRecords.empty()) {
        return recordLocation(finding.blockingRecords.front(), !finding.lines.empty());
    }
    if (link == FindingLinks::Link::Traffic) {
        Location target = trafficOf(findingLocation(finding, timeline));
        if (!finding.subject.clientId && !finding.subject.group && !finding.subject.topic) {
            target.view = filterView({});
        }
        if (const Citation* cited = mainExchangeCitation(finding)) {
            target.object.evidence = cited->place;
            target.object.field = QString::fromStdString(cited->field);
        }
        return target;
    }
    const Location found = findingLocation(finding, timeline);
    return link == FindingLinks::Link::Timeline ? timelineOf(found) : bytesOf(found, shown);
}

Location timelineOf(const Location& of) {
    const KafkaObject& object = of.object;
    const bool isPartition = object.offset < 0;
    return {Page::Groups,
            {.group = object.group,
             .member = object.member,
             .topic = isPartition ? object.topic : QString(),
             .partition = isPartition ? object.partition : -1},
            of.timeMs,
            {},
            of.source};
}

Location offsetHistoryOf(const Location& of) {
    const KafkaObject& object = of.object;
    const bool isPartition = object.partition >= 0 && object.offset < 0;
    if (object.groupType == GroupType::Share) {
        QString filter = QStringLiteral("group:") + quotedForFilter(object.group);
        if (isPartition) {
            filter += QStringLiteral(" topic:%1 key.partition:%2")
                          .arg(quotedForFilter(object.topic), QString::number(object.partition));
        }
        QJsonObject view = filterView(filter);
        view[u"read"] = true;
        return {Page::Topics, {.topic = QString::fromUtf8(kShareStateTopic)}, -1, view, of.source};
    }
    const QString filter = isPartition ? QStringLiteral("key.topic:%1 key.partition:%2")
                                             .arg(quotedForFilter(object.topic), QString::number(object.partition))
                                       : QString();
    return {Page::Topics, {object.group}, -1, filterView(filter), of.source};
}

Location trafficOf(const Location& of) {
    KafkaObject object = of.object;
    object.evidence.reset();
    // Fetches name no member, and a client id may be shared with other groups.
    const QString filter =
        !object.clientId.isEmpty()
            ? QStringLiteral("clientId:") + quotedForFilter(object.clientId) +
                  (object.member.isEmpty()
                       ? QString()
                       : QStringLiteral(" (request.groupId:%1 or -request.groupId)").arg(quotedForFilter(object.group)))
        : !object.member.isEmpty()
            ? QStringLiteral("request.memberId:%1 or response.memberId:%1 or request.members[].memberId:%1")
                  .arg(quotedForFilter(object.member))
        : object.topic.isEmpty() || (object.offset >= 0 && !object.group.isEmpty())
            ? QStringLiteral("request.groupId:%1 or request.groups[].groupId:%1").arg(quotedForFilter(object.group))
            : QStringLiteral("topic:") + quotedForFilter(object.topic);
    return {Page::Traffic, object, of.timeMs, filterView(filter), of.source};
}

Location bytesOf(const Location& of, Page shown) {
    Location target = timelineOf(of);
    target.object.evidence = of.object.evidence;
    target.object.field = of.object.field;
    const bool isExchange = of.object.evidence && of.object.evidence->exchange != ExchangeId::None;
    if ((shown == Page::Traffic && isExchange) || of.object.group.isEmpty()) {
        target.page = Page::Traffic;
        target.view = filterView({});
    }
    return target;
}

void addObjectMenu(QAbstractScrollArea& view, PageContext& context, std::function<Location()> selected,
                   const QMenu* more) {
    view.setContextMenuPolicy(Qt::CustomContextMenu);
    QObject::connect(&view, &QWidget::customContextMenuRequested, &view,
                     [&view, &context, selected = std::move(selected), more](QPoint at) {
                         auto* menu = new QMenu(&view);
                         menu->setAttribute(Qt::WA_DeleteOnClose);
                         fillObjectMenu(*menu, context, selected());
                         if (more != nullptr) {
                             menu->addSeparator();
                             menu->addActions(more->actions());
                         }
                         menu->isEmpty() ? menu->deleteLater() : menu->popup(view.viewport()->mapToGlobal(at));
                     });
}

}  // namespace brokerscope
