#include "ui/pages/compose/entity_directory.h"

#include "core/schema/api_keys.h"
#include "core/topology/node_values.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_text.h"
#include "ui/parts/cluster_names.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kListsRest{10};

bool isListedEntity(const FieldSpec& field) {
    const std::string entity = entityOf(field);
    return entity == "groupId" || entity == "transactionalId" || entity == "producerId";
}

bool namesListedEntity(const StructSpec& structure) {
    return std::ranges::any_of(structure.fields, [](const FieldSpec& field) {
        return field.structure != nullptr ? namesListedEntity(*field.structure) : isListedEntity(field);
    });
}

void gatherEntities(const NodeRef& node, EntityOffers& found) {
    const bool isText = node.kind() == NodeKind::String;
    if ((isText || node.kind() == NodeKind::Scalar) && node.field() != nullptr && isListedEntity(*node.field()->spec)) {
        found.byEntity[QString::fromStdString(entityOf(*node.field()->spec))].append(
            isText ? QString::fromStdString(node.text())
                   : QString::number(integerField(node.parent(), node.field()->spec->jsonName, -1)));
    }
    if (isText && node.field() != nullptr && entityOf(*node.field()->spec) == "groupId") {
        const QString type = QString::fromStdString(textField(node.parent(), "groupType").value_or("classic"));
        found.byEntity[QLatin1String("groupId:") + type.toLower()].append(QString::fromStdString(node.text()));
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        gatherEntities(node.child(i), found);
    }
}

}  // namespace

EntityDirectory::EntityDirectory(Workbench& workbench, DraftModel& draft)
    : QObject(&draft), m_workbench(workbench), m_draft(draft) {
    connect(&draft, &DraftModel::versionChanged, this, &EntityDirectory::askForDraft);
}

void EntityDirectory::setCluster(const ClusterView& view) {
    m_view = view;
    ++m_cluster;
    m_rest = {};
    m_offers = {};
    add(entityOffers(view.snapshot.get()));
    askForDraft();
}

void EntityDirectory::askForDraft() {
    if (!m_draft.isEmpty() &&
        (namesListedEntity(m_draft.body().spec->root) || m_draft.body().spec->apiKey == api_key::kFindCoordinator)) {
        ask();
    }
}

void EntityDirectory::ask() {
    if (!m_view.snapshot || !m_view.versions || !m_rest.hasExpired()) {
        return;
    }
    m_rest.setRemainingTime(kListsRest);
    for (const std::int16_t apiKey : {api_key::kListGroups, api_key::kListTransactions}) {
        if (m_view.versions->api(apiKey) == nullptr) {
            continue;
        }
        for (const BrokerInfo& broker : m_view.snapshot->brokers) {
            SendRequest request;
            request.apiKey = apiKey;
            request.body = JsonBody{"{}"};
            request.target.kind = TargetKind::Broker;
            request.target.brokerId = broker.id;
            request.isInternal = true;
            whenDone(m_workbench.send(std::move(request)), this,
                     [this, cluster = m_cluster](const Result<SendResult>& result) { take(result, cluster); });
        }
    }
}

void EntityDirectory::take(const Result<SendResult>& result, std::uint64_t cluster) {
    if (!result || failureOf(*result->exchange)) {
        return;
    }
    const auto gathering = onPool([answer = result->response] {
        EntityOffers found;
        gatherEntities(NodeRef::root(answer), found);
        return found;
    });
    whenDone(gathering, this, [this, cluster](const EntityOffers& found) {
        if (cluster == m_cluster && !found.byEntity.isEmpty()) {
            add(found);
        }
    });
}

void EntityDirectory::add(const EntityOffers& found) {
    for (const auto& [entity, names] : found.byEntity.asKeyValueRange()) {
        (m_offers.byEntity[entity] += names).removeDuplicates();
    }
    m_draft.setOffers(m_offers);
    Q_EMIT changed();
}

}  // namespace brokerscope
