#include "ui/pages/compose/request_outcome.h"

#include "core/topology/node_values.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_batch_reader.h"
#include "ui/pages/compose/request_objects.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxListed = 3;
constexpr std::size_t kMaxVisitedNodes = 20'000;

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
    ApiWording{"ElectLeaders", QT_TRANSLATE_NOOP("RequestOutcome", "Elect leaders for %1")},
    ApiWording{"Metadata", QT_TRANSLATE_NOOP("RequestOutcome", "Auto-create %1 if missing")},
};

QString shortList(const QStringList& items) {
    const QString first = items.mid(0, kMaxListed).join(QStringLiteral(", "));
    return items.size() > kMaxListed ? OutcomeTexts::tr("%1 and %2 more").arg(first).arg(items.size() - kMaxListed)
                                     : first;
}

// "orders-0", of a struct with a partition index inside a struct that names the topic. Empty: it is no such struct.
QString partitionOf(const NodeRef& node, const EntityNames& names) {
    const std::int64_t index = integerField(node, "partitionIndex", integerField(node, "index", -1));
    if (index < 0) {
        return {};
    }
    const NodeRef topic = node.parent().parent();
    const QString id = QString::fromStdString(uuidField(topic, "topicId").toString());
    QString name = names.topicById.value(id, id);
    for (const char* field : {"name", "topic", "topicName"}) {
        if (const auto text = textField(topic, field)) {
            name = QString::fromStdString(*text);
        }
    }
    return QStringLiteral("%1-%2").arg(name, QString::number(index));
}

QString produceQuestion(const NodeRef& body, const EntityNames& names, const Limits& limits) {
    QStringList partitions;
    std::uint64_t count = 0;
    bool isCounted = true;
    for (const NodeRef& topic : elementsField(body, "topicData")) {
        for (const NodeRef& partition : elementsField(topic, "partitionData")) {
            partitions.append(partitionOf(partition, names));
            const auto records = partition.findField("records");
            for (const DraftBatch& batch : readDraftBatches(records ? records->content() : ByteView(), limits)) {
                count += static_cast<std::uint64_t>(batch.recordCount());
                isCounted = isCounted && batch.format != DraftBatch::kRaw;
            }
        }
    }
    const QString records = OutcomeTexts::tr("records");
    return partitions.isEmpty() ? QString()
                                : OutcomeTexts::tr("Write %1 to %2")
                                      .arg(isCounted ? countText(count, OutcomeTexts::tr("record"), records) : records,
                                           shortList(partitions));
}

// "orders-0 @ 25" for each partition that reports an offset.
QStringList partitionOffsets(const NodeRef& body, const EntityNames& names) {
    QStringList found;
    std::vector<NodeRef> nodes{body};
    for (std::size_t next = 0; next < nodes.size(); ++next) {
        const NodeRef node = nodes[next];
        for (std::size_t i = 0; i < node.childCount() && nodes.size() < kMaxVisitedNodes; ++i) {
            if (node.child(i).childCount() > 0) {
                nodes.push_back(node.child(i));
            }
        }
        const QString partition = next > 0 && node.kind() == NodeKind::Struct ? partitionOf(node, names) : QString();
        for (const char* field : {"baseOffset", "offset", "committedOffset", "lowWatermark", "highWatermark"}) {
            const std::int64_t offset = partition.isEmpty() ? -1 : integerField(node, field, -1);
            if (offset >= 0 && integerField(node, "errorCode", 0) == 0) {
                const bool isEnd = std::string_view(field) == "highWatermark";
                found.append((isEnd ? OutcomeTexts::tr("%1 HWM %2") : QStringLiteral("%1 @ %2"))
                                 .arg(partition, QString::number(offset)));
                break;
            }
        }
    }
    return nodes.size() < kMaxVisitedNodes ? found : QStringList();
}

// "Brokers: 3" for each array directly in the body.
QStringList arraySizes(const NodeRef& body) {
    QStringList sizes;
    for (std::size_t i = 0; i < body.childCount() && sizes.size() < kMaxListed; ++i) {
        if (const NodeRef child = body.child(i); child.kind() == NodeKind::Array && !child.isNull()) {
            sizes.append(
                QStringLiteral("%1: %2").arg(QString::fromStdString(child.name()), grouped(child.node().integer)));
        }
    }
    return sizes;
}

// `pattern` with the names of the elements of `array` that have no error; empty: there are none.
QString succeededNames(const NodeRef& body, const char* array, const QString& pattern) {
    QStringList names;
    for (const NodeRef& element : elementsField(body, array)) {
        if (const auto name = textField(element, "name"); name && integerField(element, "errorCode", 0) == 0) {
            names.append(QString::fromStdString(*name));
        }
    }
    return names.isEmpty() ? QString() : pattern.arg(shortList(names));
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
    const auto wording =
        std::ranges::find_if(kApiWordings, [&api](const ApiWording& one) { return api == QLatin1String(one.api); });
    return wording != kApiWordings.end()
               ? OutcomeTexts::tr(wording->question).arg(objects) + u'?'
               : OutcomeTexts::tr("Send %1 for %2? It modifies the cluster.").arg(api, objects);
}

QString responseSummary(const std::shared_ptr<const ValueTree>& request,
                        const std::shared_ptr<const ValueTree>& response, const EntityNames& names) {
    const NodeRef asked = request != nullptr ? bodyOf(request) : NodeRef();
    const NodeRef body = response != nullptr ? bodyOf(response) : NodeRef();
    if (!asked.isValid() || !body.isValid() || integerField(body, "errorCode", 0) != 0) {
        return {};
    }
    if (boolField(asked, "validateOnly", false)) {
        return OutcomeTexts::tr("Nothing changed (validateOnly)");
    }
    const std::string& message = request->layouts.back()->spec->name;
    if (message == "CreateTopicsRequest") {
        return succeededNames(body, "topics", OutcomeTexts::tr("Created %1"));
    }
    if (message == "DeleteTopicsRequest") {
        return succeededNames(body, "responses", OutcomeTexts::tr("Deleted %1"));
    }
    if (message == "FindCoordinatorRequest") {
        const auto coordinators = elementsField(body, "coordinators");
        const std::int64_t id = integerField(coordinators.size() == 1 ? coordinators.front() : body, "nodeId", -1);
        return id >= 0 ? OutcomeTexts::tr("Broker %1").arg(id) : QString();
    }
    if (const std::int64_t producer = integerField(body, "producerId", -1); producer >= 0) {
        return OutcomeTexts::tr("Producer ID %1, epoch %2").arg(producer).arg(integerField(body, "producerEpoch", -1));
    }
    const QStringList offsets = partitionOffsets(body, names);
    return offsets.isEmpty() ? arraySizes(body).join(QStringLiteral(", ")) : shortList(offsets);
}

}  // namespace brokerscope
