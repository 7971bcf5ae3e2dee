#include "core/text/exchanges/captured_json.h"

#include "core/base/strings/utc_time.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/value/json_object.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kNsPerCaptureMs = 1'000'000;

}  // namespace

std::string captureTime(std::int64_t timeNs) {
    if (timeNs <= 0) {
        return {};
    }
    std::string time = utcTime(timeNs / kNsPerCaptureMs);
    if (!time.empty()) {
        time.back() = static_cast<char>('0' + timeNs % kNsPerCaptureMs / 100'000);
        time += fmt::format("{:05}Z", timeNs % 100'000);
    }
    return time;
}

std::string captureTime(const Exchange& exchange) {
    return captureTime(exchange.times.sentNs >= 0 ? exchange.times.sentNs : exchange.times.firstByteNs);
}

std::string rebuiltLineJson(const Exchange& exchange) {
    std::string out;
    if (const auto origin = rebuiltOrigin(exchange)) {
        JsonObject object(out);
        object.add("file", origin->file);
        object.add("line", origin->line());
    }
    return out;
}

bool addCapturedJson(JsonObject& object, const ExchangeReading& reading, const CapturedExchange& captured,
                     const ShownExchange& shown) {
    object.add("connection", connectionName(captured.client, captured.exchange.broker));
    const std::uint64_t packet = captured.packet();
    object.add("frame", packet == 0 ? std::nullopt : std::optional<std::int64_t>(static_cast<std::int64_t>(packet)));
    object.addTextOrNull("time", captureTime(captured.exchange));
    object.addJson("broker", brokerJson(std::nullopt, captured.exchange.broker));
    if (isRebuilt(captured.exchange)) {
        object.addJson("line", rebuiltLineJson(captured.exchange));
        object.add("rebuilt", true);
    }
    return addExchangeJson(object, reading, shown);
}

ShownExchange shownExchange(const ExchangeReading& reading, const CapturedExchange& captured) {
    // What an answer without its request says is not known: its bytes are no message yet.
    const Exchange& exchange = captured.exchange;
    const bool isKnown = exchange.apiKey || exchange.saslMechanism;
    return {exchange, requestTree(*reading.registry, exchange, reading.choice, reading.limits),
            isKnown ? responseTree(*reading.registry, exchange, reading.choice, reading.limits) : nullptr, true};
}

}  // namespace brokerscope
