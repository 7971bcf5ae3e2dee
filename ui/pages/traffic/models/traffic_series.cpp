#include "ui/pages/traffic/models/traffic_series.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/text/formats/assignment_text.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/latency_panel.h"
#include <cmath>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxTrafficGroups = 2'000;
constexpr qint64 kMaxChartPeriods = 200;
constexpr qint64 kMinChartPeriods = 60;
constexpr qint64 kMaxChartTimeMs = qint64{1} << 46;
constexpr auto kChartStepsMs = std::to_array<qint64>({10, 20, 50, 100, 200, 500, 1'000, 2'000, 5'000, 10'000, 20'000,
                                                      60'000, 120'000, 300'000, 600'000, 1'200'000, 3'600'000});
constexpr std::array kSeriesTints{0, 2, 1, 4};  // none is near the colour of errors
constexpr int kOtherSeriesTint = 7;
constexpr double kNoLatency = std::numeric_limits<double>::quiet_NaN();

bool hasChartTime(const Exchange& exchange) {
    return exchange.times.wallMs > 0 && exchange.times.wallMs < kMaxChartTimeMs;
}

// Every consumer that exits leaves a Fetch without a response, and so does the end of a capture.
bool isChartError(const Exchange& exchange) {
    return hasProblem(exchange) &&
           (!exchange.errors.isEmpty() || exchange.malformed || (exchange.failure && !isLongPoll(exchange)));
}

// Of a long poll, only the time beyond the wait that it asked for.
double chartLatencyMs(const SchemaRegistry& registry, const Exchange& exchange) {
    const double totalMs = timingOf(exchange.times).totalMs;
    const std::int64_t waitMs =
        isLongPoll(exchange) ? integerField(bodyOf(requestTree(registry, exchange, {}, {})), "maxWaitMs", -1) : 0;
    return totalMs < 0 || waitMs < 0 || exchange.failure ? kNoLatency
                                                         : std::max(0.0, totalMs - static_cast<double>(waitMs));
}

QString measureText(TrafficMeasure measure, double value) {
    if (measure == TrafficMeasure::Latency) {
        return latencyText(value);
    }
    const QString count = value < 10 ? QString::number(value, 'g', 2) : grouped(qRound64(value));
    return QObject::tr("%1/s").arg(measure == TrafficMeasure::Bytes ? bytesCountText(static_cast<std::uint64_t>(value))
                                                                    : count);
}

TimeChart::Data emptyPeriods(const std::vector<std::shared_ptr<const Exchange>>& exchanges) {
    qint64 firstMs = kMaxChartTimeMs;
    qint64 lastMs = 0;
    for (const auto& exchange : exchanges) {
        if (hasChartTime(*exchange)) {
            firstMs = std::min<qint64>(firstMs, exchange->times.wallMs);
            lastMs = std::max<qint64>(lastMs, exchange->times.wallMs);
        }
    }
    if (lastMs == 0) {
        return {};
    }
    const qint64 minStepMs = (lastMs - firstMs) / kMaxChartPeriods;
    const auto usual = std::ranges::upper_bound(kChartStepsMs, minStepMs);
    const qint64 stepMs =
        usual != kChartStepsMs.end() ? *usual : (minStepMs / kChartStepsMs.back() + 1) * kChartStepsMs.back();
    firstMs -= firstMs % stepMs;
    return {.fromMs = firstMs,
            .stepMs = stepMs,
            .errors = QList<double>(std::max(kMinChartPeriods, (lastMs - firstMs) / stepMs + 1))};
}

double combinedValue(const TimeChart::Data& data, double one, double other) {
    return data.isStacked ? one + other : std::fmax(one, other);
}

void addLargestGroups(TrafficSeries& series, const std::vector<QList<double>>& values, const TrafficGroups& groups) {
    const auto combine = std::bind_front(combinedValue, std::cref(series.data));
    std::vector<std::pair<double, std::size_t>> ranked;
    ranked.reserve(values.size());
    for (const QList<double>& one : values) {
        ranked.emplace_back(-std::accumulate(one.begin(), one.end(), 0.0, combine), ranked.size());
    }
    std::ranges::sort(ranked);
    // In a fixed order, so that two of equal size do not swap their colours while traffic comes.
    std::ranges::sort(std::span(ranked).first(std::min(ranked.size(), kSeriesTints.size())), {},
                      [&groups](const auto& one) { return groups.sortKey(one.second); });
    for (std::size_t rank = 0; rank < ranked.size(); ++rank) {
        const std::size_t group = ranked[rank].second;
        if (rank > kSeriesTints.size()) {
            QList<double>& other = series.data.series.back().values;
            std::ranges::transform(other, values[group], other.begin(), combine);
            continue;
        }
        const int tint = rank < kSeriesTints.size() ? kSeriesTints.at(rank) : kOtherSeriesTint;
        series.data.series.append({tint, values[group]});
        series.legend.append(
            {tint == kOtherSeriesTint && ranked.size() > rank + 1 ? QObject::tr("other") : groups.name(group), tint});
    }
}

}  // namespace

bool isLongPoll(const Exchange& exchange) {
    return exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch ||
           exchange.apiKey == api_key::kJoinGroup || exchange.apiKey == api_key::kSyncGroup;
}

void TrafficGroups::add(std::string_view key, const Exchange& exchange, double share) {
    auto known = m_numbers.find(key);
    if (known == m_numbers.end() && m_names.size() >= kMaxTrafficGroups) {
        m_keys.resize(kMaxTrafficGroups + 1);
        m_names.resize(kMaxTrafficGroups + 1, QObject::tr("(all further ones)"));
        m_shares.push_back({kMaxTrafficGroups, share});
        return;
    }
    if (known == m_numbers.end()) {
        known = m_numbers.emplace(key, m_names.size()).first;
        const QString name = m_grouping == TrafficGrouping::Api ? apiText(m_registry, exchange)
                                                                : QString::fromStdString(escapedName(key));
        m_keys.emplace_back(key);
        m_names.push_back(key.empty() ? QObject::tr("(none)") : name);
    }
    m_shares.push_back({known->second, share});
}

void TrafficGroups::addTopics(const Exchange& exchange) {
    readTopicBytes(m_registry, exchange, m_topics);
    // Each counts one byte more, so that topics without records have equal shares.
    double total = 0;
    for (const TopicBytes& one : m_topics) {
        total += static_cast<double>(one.recordBytes + 1);
    }
    for (const auto& [topic, bytes] : m_topics) {
        add(topic, exchange, static_cast<double>(bytes + 1) / total);
    }
    if (m_topics.empty()) {
        add({}, exchange);
    }
}

const std::vector<TrafficGroups::Share>& TrafficGroups::groupsOf(const Exchange& exchange) {
    m_shares.clear();
    switch (m_grouping) {
        case TrafficGrouping::Api:
            add(exchange.apiKey ? std::to_string(*exchange.apiKey) : std::string(), exchange);
            break;
        case TrafficGrouping::Client:
            add(clientIdOf(exchange), exchange);
            break;
        case TrafficGrouping::Broker:
            add(exchange.broker.toString(), exchange);
            break;
        case TrafficGrouping::Topic:
            addTopics(exchange);
            break;
    }
    return m_shares;
}

TrafficSeries trafficSeries(const SchemaRegistry& registry,
                            const std::vector<std::shared_ptr<const Exchange>>& exchanges, TrafficMeasure measure,
                            TrafficGrouping grouping, const CancelToken& cancel) {
    TrafficSeries series{emptyPeriods(exchanges), {}};
    TimeChart::Data& data = series.data;
    data.isStacked = measure != TrafficMeasure::Latency;
    data.valueText = std::bind_front(measureText, measure);
    const QList<double> empty(data.errors.size(), data.isStacked ? 0 : kNoLatency);
    const double perSecond = 1000 / static_cast<double>(data.stepMs);
    TrafficGroups groups(registry, grouping);
    std::vector<QList<double>> values;
    for (const auto& exchange : exchanges) {
        if (!hasChartTime(*exchange) || cancel.isCancelled()) {
            continue;
        }
        const qint64 period = (exchange->times.wallMs - data.fromMs) / data.stepMs;
        const double rate = perSecond * (measure == TrafficMeasure::Bytes
                                             ? static_cast<double>(exchange->requestBytes() + exchange->responseBytes())
                                             : 1);
        const bool isError = isChartError(*exchange);
        data.errors[period] += isError ? rate : 0;
        const double value = data.isStacked ? rate : chartLatencyMs(registry, *exchange);
        if ((isError && data.isStacked) || std::isnan(value)) {
            continue;
        }
        for (const auto& [group, share] : groups.groupsOf(*exchange)) {
            values.resize(std::max(values.size(), group + 1), empty);
            values[group][period] = combinedValue(data, values[group][period], data.isStacked ? value * share : value);
        }
    }
    addLargestGroups(series, values, groups);
    series.legend.append({QObject::tr("errors"), Legend::kErrorTint});
    return series;
}

}  // namespace brokerscope
