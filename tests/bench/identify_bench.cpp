// Identification rates and time: identify_bench FILE…, captures (*.pcap*) or conformance vectors (*.zst).
#include "core/base/hex.h"
#include "core/capture/capture_reader.h"
#include "core/identify/identification.h"
#include "tests/conformance/vector_file.h"

#include <chrono>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>

namespace {

using namespace brokerscope;

struct Rate {
    int count = 0;
    int top1 = 0;
    int top3 = 0;
    double maxMs = 0;
};

// A candidate is right if it has the name and its versions include the true one.
void measure(Rate& rate, const ByteBuffer& bytes, const std::string& name, int version) {
    const auto start = std::chrono::steady_clock::now();
    const Identification found = identify({SchemaRegistry::embedded()}, {{Notation::Binary, bytes}});
    rate.maxMs = std::max(rate.maxMs,
                          std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
    const auto right = std::ranges::find_if(found.candidates, [&](const Candidate& one) {
        return one.name == name && one.minVersion <= version && version <= one.version;
    });
    const auto rank = right == found.candidates.end() ? INT32_MAX : right - found.candidates.begin();
    ++rate.count;
    rate.top1 += rank < 1 ? 1 : 0;
    rate.top3 += rank < 3 ? 1 : 0;
}

void measureCapture(std::map<std::string, Rate>& rates, const std::string& path) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    std::ifstream file(path, std::ios::binary);
    CaptureReader reader(registry);
    reader.feed(asBytes(std::string(std::istreambuf_iterator<char>(file), {})));
    reader.finish();
    for (const CapturedExchange& captured : reader.take().exchanges) {
        const Exchange& exchange = captured.exchange;
        const ApiInfo* api = registry.api(exchange.apiKey.value_or(-1));
        const int version = exchange.apiVersion.value_or(0);
        if (api == nullptr || exchange.malformed || exchange.request == nullptr) {
            continue;
        }
        measure(rates["captured requests"], *exchange.request, api->name + "Request", version);
        if (exchange.response != nullptr && !exchange.failure) {
            const bool isFallback = std::ranges::any_of(
                exchange.notes, [](const Diagnostic& note) { return note.id == MessageId::ApiVersionsFallback; });
            measure(rates[exchange.response->size() > 32 ? "captured responses over 32 bytes"
                                                         : "captured responses up to 32 bytes"],
                    *exchange.response, api->name + "Response", isFallback ? 0 : version);
        }
    }
}

void measureVectors(std::map<std::string, Rate>& rates, const std::string& path) {
    testing::forEachLine(path, [&rates](std::string_view line) {
        const auto vector = nlohmann::json::parse(line);
        const std::string name = vector.at("name");
        const ByteBuffer bytes = fromHex(vector.at("hex").get<std::string>()).value();
        if ((name.ends_with("Request") || name.ends_with("Response")) && bytes.size() > 32 && bytes.size() <= 4096) {
            measure(rates["vector bodies of 33 to 4096 bytes"], bytes, name, vector.at("version"));
        }
    });
}

}  // namespace

int main(int argc, char** argv) {
    std::map<std::string, Rate> rates;
    for (const std::string& path : std::vector<std::string>(argv + 1, argv + argc)) {
        (path.ends_with(".zst") ? measureVectors : measureCapture)(rates, path);
    }
    for (const auto& [name, rate] : rates) {
        fmt::print("{}: {}, top-1 {:.1f} %, top-3 {:.1f} %, slowest {:.0f} ms\n", name, rate.count,
                   100.0 * rate.top1 / rate.count, 100.0 * rate.top3 / rate.count, rate.maxMs);
    }
    return 0;
}
