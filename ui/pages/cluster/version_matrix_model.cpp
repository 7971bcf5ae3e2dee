#include "ui/pages/cluster/version_matrix_model.h"

#include <algorithm>
#include <set>

namespace brokerscope {

namespace {

constexpr std::size_t kMaxBrokersInTitle = 4;

}  // namespace

VersionMatrixModel::VersionMatrixModel(const SchemaRegistry& registry, QObject* parent)
    : ColumnModel(parent), m_registry(registry) {
    setUpColumns();
}

void VersionMatrixModel::setBrokers(Brokers brokers) {
    beginResetModel();
    m_brokers = std::move(brokers);
    m_rows.clear();
    std::set<int> keys;
    for (const auto& broker : m_brokers) {
        for (const ApiUsability& api : apiUsabilities(m_registry, *broker)) {
            keys.insert(api.key);
        }
    }
    for (const int key : keys) {
        const ApiInfo* info = m_registry.api(key);
        VersionMatrixRow row{key,
                             info ? QString::fromStdString(info->name) : tr("unknown API"),
                             info && !info->request.isEmpty() ? QString::fromStdString(info->request.toString())
                                                              : QStringLiteral("–"),
                             {}};
        for (const auto& broker : m_brokers) {
            row.brokers.push_back(apiUsability(m_registry, *broker, key));
        }
        m_rows.push_back(std::move(row));
    }
    setUpColumns();
    endResetModel();
}

bool VersionMatrixModel::haveSameVersions(std::size_t broker, std::size_t other) const {
    return std::ranges::all_of(m_rows, [&](const VersionMatrixRow& row) {
        const ApiUsability& first = row.brokers[broker];
        const ApiUsability& second = row.brokers[other];
        return first.advertised == second.advertised && first.state == second.state;
    });
}

// A server without a broker id keeps a column of its own, whose title is its address.
std::vector<std::vector<std::size_t>> VersionMatrixModel::brokerGroups() const {
    std::vector<std::vector<std::size_t>> groups;
    for (std::size_t broker = 0; broker < m_brokers.size(); ++broker) {
        const auto column = std::ranges::find_if(groups, [&](const std::vector<std::size_t>& others) {
            return m_brokers[broker]->brokerId >= 0 && m_brokers[others.front()]->brokerId >= 0 &&
                   haveSameVersions(broker, others.front());
        });
        if (column == groups.end()) {
            groups.push_back({broker});
        } else {
            column->push_back(broker);
        }
    }
    return groups;
}

void VersionMatrixModel::setUpColumns() {
    clearColumns();
    addNumberColumn("key", tr("Key"), [](const auto& row) { return QString::number(row.key); });
    addTextColumn("api", tr("API"), &VersionMatrixRow::name);
    addNumberColumn("client-versions", tr("Client versions"), &VersionMatrixRow::ours);
    for (const std::vector<std::size_t>& brokers : brokerGroups()) {
        const auto text = [at = brokers.front()](const auto& row) { return cellText(row.brokers[at]); };
        const auto roles = [at = brokers.front()](const auto& row, int role) -> QVariant {
            if (role == StateRole) {
                return static_cast<int>(row.brokers[at].state);
            }
            return role == Qt::ToolTipRole ? explanation(row.brokers[at]) : QVariant();
        };
        const QString names = brokerNames(brokers);
        const QString title = brokers.size() > kMaxBrokersInTitle ? tr("%1 brokers").arg(brokers.size()) : names;
        addColumn({.title = title, .text = text, .isNumber = true, .help = names, .other = roles});
    }
}

int VersionMatrixModel::usableCount(int broker) const {
    return static_cast<int>(std::count_if(m_rows.begin(), m_rows.end(), [broker](const VersionMatrixRow& row) {
        return static_cast<std::size_t>(broker) < row.brokers.size() &&
               row.brokers[static_cast<std::size_t>(broker)].highest >= 0;
    }));
}

QString VersionMatrixModel::cellText(const ApiUsability& api) {
    const QString listed = QString::fromStdString(api.advertised.toString());
    switch (api.state) {
        case ApiState::Usable:
            return listed;
        case ApiState::RefusedBelow:
            return tr("%1-%2 (advertises %3)").arg(api.servedFrom).arg(api.advertised.max).arg(listed);
        case ApiState::Hidden:
            return tr("hidden");
        case ApiState::Unknown:
            return api.advertised.isEmpty() ? tr("unknown") : tr("%1 (no definition)").arg(listed);
        case ApiState::Unsupported:
            return api.advertised.isEmpty() ? tr("unsupported") : tr("%1 (no common version)").arg(listed);
    }
    return {};
}

QString VersionMatrixModel::explanation(const ApiUsability& api) {
    switch (api.state) {
        case ApiState::Usable:
            return tr("Usable. The highest common version is %1.").arg(api.highest);
        case ApiState::RefusedBelow:
            return tr("The broker advertises versions below %1 for old clients but rejects them.").arg(api.servedFrom);
        case ApiState::Hidden:
            return tr("Supported but not advertised: the broker hides it while it has no telemetry receiver.");
        case ApiState::Unknown:
            return api.advertised.isEmpty() ? tr("Unknown: the broker's ApiVersions response had an error code.")
                                            : tr("Advertised by the broker, but no definition is loaded for it.");
        case ApiState::Unsupported:
            return api.advertised.isEmpty() ? tr("Not advertised by the broker on this listener.")
                                            : tr("Client and broker have no version in common.");
    }
    return {};
}

QVariant VersionMatrixModel::rowData(const VersionMatrixRow& row, int role) const {
    return role == ApiKeyRole ? QVariant(row.key) : QVariant();
}

QString VersionMatrixModel::brokerNames(const std::vector<std::size_t>& brokers) const {
    if (brokers.size() > 1) {
        QStringList ids;
        for (const std::size_t broker : brokers) {
            ids.append(QString::number(m_brokers[broker]->brokerId));
        }
        return tr("Brokers %1").arg(ids.join(QStringLiteral(", ")));
    }
    const BrokerVersions& versions = *m_brokers[brokers.front()];
    return versions.brokerId >= 0 ? tr("Broker %1").arg(versions.brokerId)
                                  : QString::fromStdString(versions.endpoint.toString());
}

}  // namespace brokerscope
