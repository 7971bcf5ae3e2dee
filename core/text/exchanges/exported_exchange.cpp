#include "core/text/exchanges/exported_exchange.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/text/exchanges/captured_json.h"
#include "core/text/exchanges/exchange_hex.h"
#include "core/text/test_vector.h"
#include "core/value/json_object.h"

namespace brokerscope {
namespace {

void addFrameHex(JsonObject& object, std::string_view key, const std::shared_ptr<const ByteBuffer>& frame) {
    if (frame != nullptr) {
        object.add(key, toHex(*frame));
    } else {
        object.addNull(key);
    }
}

std::string maskedJson(const ExportedExchange& exported) {
    std::string out;
    {
        JsonObject object(out);
        object.add("request", exported.isRequestMasked);
        object.add("response", exported.isResponseMasked);
    }
    return out;
}

// Read as whoever has the line alone reads it: without what the connection told.
std::string vectorLine(const ExchangeReading& reading, const std::string& name, int version,
                       const std::shared_ptr<const ValueTree>& tree, bool isMasked) {
    const NestedOpener opener(*reading.registry, reading.choice, reading.limits);
    return namedTestVector(name, version, NodeRef::root(tree), opener, reading.limits,
                           {reading.choice.release, isMasked}) +
           '\n';
}

}  // namespace

std::string exchangeJsonLine(const ExchangeReading& reading, const ExportedExchange& exported) {
    const Exchange& exchange = exported.captured.exchange;
    std::string out;
    {
        JsonObject object(out);
        addCapturedJson(object, reading, exported.captured, shownExchange(reading, exported.captured));
        object.add("run", std::uint64_t{exported.run} + 1);
        object.add("internal", exchange.internal);
        if (const auto& said = exchange.annotation; said != nullptr && (said->isPinned || !said->note.empty())) {
            object.add("pinned", said->isPinned);
            object.add("note", said->note);
        }
        object.addJson("masked", maskedJson(exported));
        addFrameHex(object, "requestHex", exchange.request);
        addFrameHex(object, "responseHex", exchange.response);
    }
    return out + '\n';
}

std::string exchangeHexText(const ExchangeReading& reading, const ExportedExchange& exported) {
    const Exchange& exchange = exported.captured.exchange;
    return exchangeHex(*reading.registry, exchange,
                       {exported.number, captureTime(exchange),
                        connectionName(exported.captured.client, exchange.broker), exported.isRequestMasked,
                        exported.isResponseMasked});
}

std::string exchangeVectorLines(const ExchangeReading& reading, const ExportedExchange& exported) {
    const Exchange& exchange = exported.captured.exchange;
    const ApiInfo* api = exchange.apiKey ? reading.registry->api(*exchange.apiKey) : nullptr;
    // Rebuilt bytes are our encoder's, so they are no test of another.
    if (api == nullptr || !exchange.apiVersion || exchange.saslMechanism || exchange.request == nullptr ||
        isRebuilt(exchange)) {
        return {};
    }
    const int key = *exchange.apiKey;
    const int version = *exchange.apiVersion;
    std::string lines = vectorLine(
        reading, api->name + "Request", version,
        decodeRequestFrame(*reading.registry, exchange.request, reading.choice, reading.limits, {key, version}),
        exported.isRequestMasked);
    if (exchange.response != nullptr) {
        lines += vectorLine(
            reading, api->name + "Response", version,
            decodeResponseFrame(*reading.registry, key, version, exchange.response, reading.choice, reading.limits),
            exported.isResponseMasked);
    }
    return lines;
}

}  // namespace brokerscope
