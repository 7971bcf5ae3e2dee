#include "ui/pages/compose/entity_directory.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_text.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/when_read.h"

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

EntityOffers groupOffers(const ReadResult<std::vector<GroupOnBroker>>& groups) {
    EntityOffers found;
    for (const auto& [group, type] : groups.value_or(std::vector<GroupOnBroker>())) {
        const QString typeName = QString::fromStdString(type.empty() ? "classic" : type).toLower();
        found.byEntity[QStringLiteral("groupId")].append(QString::fromStdString(group));
        found.byEntity[QLatin1String("groupId:") + typeName].append(QString::fromStdString(group));
    }
    return found;
}

EntityOffers transactionOffers(const ReadResult<std::vector<TransactionOnBroker>>& transactions) {
    EntityOffers found;
    for (const auto& [id, producerId] : transactions.value_or(std::vector<TransactionOnBroker>())) {
        found.byEntity[QStringLiteral("transactionalId")].append(QString::fromStdString(id));
        found.byEntity[QStringLiteral("producerId")].append(QString::number(producerId));
    }
    return found;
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
    if (!m_view.snapshot || m_view.snapshot->fromController || !m_view.versions || !m_rest.hasExpired()) {
        return;
    }
    m_rest.setRemainingTime(kListsRest);
    const auto take = [this, cluster = m_cluster](const EntityOffers& found) {
        if (cluster == m_cluster && !found.byEntity.isEmpty()) {
            add(found);
        }
    };
    const ClusterClient client = backgroundClient(m_workbench);
    for (const BrokerInfo& broker : m_view.snapshot->brokers) {
        whenRead(client.listGroups(broker.id), this, groupOffers, take);
        whenRead(client.listTransactions(broker.id), this, transactionOffers, take);
    }
}

void EntityDirectory::add(const EntityOffers& found) {
    for (const auto& [entity, names] : found.byEntity.asKeyValueRange()) {
        (m_offers.byEntity[entity] += names).removeDuplicates();
    }
    m_draft.setOffers(m_offers);
    Q_EMIT changed();
}

}  // namespace brokerscope
