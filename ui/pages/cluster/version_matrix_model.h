#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "ui/models/base/column_model.h"

#include <memory>
#include <vector>

namespace brokerscope {

struct VersionMatrixRow {
    int key = 0;
    QString name;
    QString ours;
    std::vector<ApiUsability> brokers;
};

// APIs by brokers: which versions each broker lists, beside those that we know, and what follows from both. Columns:
// key, name, ours, then the brokers; those with the same versions share one. GUI thread. The registry must outlive it.
class VersionMatrixModel : public ColumnModel<const VersionMatrixRow&> {
    Q_OBJECT

public:
    using Brokers = std::vector<std::shared_ptr<const BrokerVersions>>;

    enum Column : int { KeyColumn, NameColumn, OursColumn, FirstBrokerColumn };
    enum Role : int {
        StateRole = Qt::UserRole + 1,  // int: ApiState, on the columns of brokers
        ApiKeyRole                     // int
    };

    explicit VersionMatrixModel(const SchemaRegistry& registry, QObject* parent = nullptr);

    void setBrokers(Brokers brokers);
    int usableCount(int broker) const;  // APIs that can be used with the broker of that position

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const VersionMatrixRow& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const VersionMatrixRow& row, int role) const override;

    bool haveSameVersions(std::size_t broker, std::size_t other) const;
    std::vector<std::vector<std::size_t>> brokerGroups() const;  // positions in m_brokers
    void setUpColumns();
    QString brokerNames(const std::vector<std::size_t>& brokers) const;
    static QString cellText(const ApiUsability& api);
    static QString explanation(const ApiUsability& api);

    const SchemaRegistry& m_registry;
    Brokers m_brokers;
    std::vector<VersionMatrixRow> m_rows;
};

}  // namespace brokerscope
