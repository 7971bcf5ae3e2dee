#pragma once

#include "ui/pages/traffic/models/traffic_client.h"

#include <QObject>
#include <QTimer>

#include <unordered_map>
#include <vector>

namespace brokerscope {

class TrafficModel;

// The clients of a model's store with their errors, whatever the filter says. Background requests and folded runs do
// not count. It reads the store in slices of a few milliseconds. The model must outlive it. GUI thread.
class ClientCounts : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxClients = 500;

    struct Entry {
        TrafficClient client;
        QString software;
        QString host;
        std::uint64_t exchanges = 0;
        std::uint64_t errors = 0;
    };

    ClientCounts(const TrafficModel& model, QObject* parent);

    const std::vector<Entry>& entries() const { return m_entries; }  // in the order in which they first came
    bool hasMore() const { return m_hasMore; }                       // than kMaxClients

Q_SIGNALS:
    void changed();

private:
    void restart();
    void readSome();
    Entry* entryOf(const Exchange& exchange);

    const TrafficModel& m_model;
    std::vector<Entry> m_entries;
    std::unordered_map<std::string, std::size_t> m_positions;  // by client ID
    std::optional<std::size_t> m_composePosition;
    bool m_hasMore = false;
    ExchangeId m_last = ExchangeId::None;
    QTimer m_more;
};

}  // namespace brokerscope
