#include "ui/pages/compose/request/request_outcome.h"

#include "core/exchange/brokers/node_values.h"
#include "core/workbench/preview/written_records.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/request/request_objects.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxListed = 3;

struct OutcomeTexts {
    Q_DECLARE_TR_FUNCTIONS(RequestOutcome)
};

struct ApiWording {
    const char* api = "";
    const char* question = "";  // %1: the objects that the request names
};
constexpr std::array kApiWordings{
    ApiWording{"CreateTopics", QT_TRANSLATE_NOOP("RequestOutcome", "Create %1")},
    ApiWording{"DeleteTopics", QT_TRANSLATE_NOOP("RequestOutcome", "Permanently delete %1")},
    ApiWording{"DeleteRecords", QT_TRANSLATE_NOOP("RequestOutcome", "Delete records of %1")},
    ApiWording{"CreatePartitions", QT_TRANSLATE_NOOP("RequestOutcome", "Add partitions to %1")},
    ApiWording{"DeleteGroups", QT_TRANSLATE_NOOP("RequestOutcome", "Delete %1")},
    ApiWording{"OffsetCommit", QT_TRANSLATE_NOOP("RequestOutcome", "Commit offsets for %1")},
    ApiWording{"OffsetDelete", QT_TRANSLATE_NOOP("RequestOutcome", "Delete committed offsets for %1")},
    ApiWording{"JoinGroup", QT_TRANSLATE_NOOP("RequestOutcome", "Join and rebalance %1")},
    ApiWording{"LeaveGroup", QT_TRANSLATE_NOOP("RequestOutcome", "Remove members from %1")},
    ApiWording{"InitProducerId", QT_TRANSLATE_NOOP("RequestOutcome", "Take over %1, fencing any producer")},
    ApiWording{"ElectLeaders", QT_TRANSLATE_NOOP("RequestOutcome", "Elect leaders for %1")},
    ApiWording{"Metadata", QT_TRANSLATE_NOOP("RequestOutcome", "Auto-create %1 if missing")},
};

QString shortList(const QStringList& items) {
    const QString first = items.mid(0, kMaxListed).join(QStringLiteral(", "));
    return items.size() > kMaxListed ? OutcomeTexts::tr("%1 and %2 more").arg(first).arg(items.size() - kMaxListed)
                                     : first;
}

QString produceQuestion(const NodeRef& body, const EntityNames& names, const Limits& limits) {
    QStringList partitions;
    std::uint64_t count = 0;
    bool isCounted = true;
    for (const NodeRef& topic : elementsField(body, "topicData")) {
        for (const NodeRef& partition : elementsField(topic, "partitionData")) {
            partitions.append(QString::fromStdString(elementLabel(partition, topicLookup(names))));
            const auto records = partition.findField("records");
            const std::int64_t written = writtenRecordCount(records ? records->content() : ByteView(), limits);
            count += static_cast<std::uint64_t>(written);
            isCounted = isCounted && written > 0;
        }
    }
    const QString records = OutcomeTexts::tr("records");
    partitions.removeAll(QString());
    return partitions.isEmpty() ? QString()
                                : OutcomeTexts::tr("Write %1 to %2")
                                      .arg(isCounted ? countText(count, OutcomeTexts::tr("record"), records) : records,
                                           shortList(partitions));
}

}  // namespace

QString changeQuestion(const std::shared_ptr<const ValueTree>& request, const QString& api, std::int32_t brokerId,
                       const EntityNames& names, const Limits& limits) {
    const NodeRef body = bodyOf(request);
    if (const QString write = api == u"Produce" && body.isValid() ? produceQuestion(body, names, limits) : QString();
        !write.isEmpty()) {
        return brokerId < 0 ? write + u'?' : OutcomeTexts::tr("%1 on broker %2?").arg(write, QString::number(brokerId));
    }
    const QString objects =
        requestObjects(NodeRef::root(request), names).replace(QStringLiteral(" · "), OutcomeTexts::tr(" and "));
    if (objects.isEmpty()) {
        return OutcomeTexts::tr("Send %1? It modifies the cluster.").arg(api);
    }
    if (api == u"EndTxn" && body.isValid()) {
        return (boolField(body, "committed", false) ? OutcomeTexts::tr("Commit the transaction of %1?")
                                                    : OutcomeTexts::tr("Abort the transaction of %1?"))
            .arg(objects);
    }
    if (api.endsWith(u"GroupHeartbeat") && body.isValid() && integerField(body, "memberEpoch", -1) == 0) {
        return OutcomeTexts::tr("Join group %1?").arg(QString::fromStdString(textField(body, "groupId").value_or("")));
    }
    const auto wording =
        std::ranges::find_if(kApiWordings, [&api](const ApiWording& one) { return api == QLatin1String(one.api); });
    return wording != kApiWordings.end()
               ? OutcomeTexts::tr(wording->question).arg(objects) + u'?'
               : OutcomeTexts::tr("Send %1 for %2? It modifies the cluster.").arg(api, objects);
}

}  // namespace brokerscope
