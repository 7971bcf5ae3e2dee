#include "core/exchange/connection/exchange_summarizer.h"
#include "core/proxy/proxy_machine.h"
#include "tests/support/investigated_exchanges.h"

#include <algorithm>
#include <cstdlib>

using namespace brokerscope;

namespace {

constexpr std::string_view kFuzzedRules = R"(correlationId:1 => error NOT_COORDINATOR
correlationId:2 => delay 3ms
correlationId:3 => set response.throttleTimeMs=5
correlationId:4 => pause
correlationId:5 => set request.groupId=g
correlationId:8 => drop response
correlationId:9 => close
=> cap Metadata=1)";

void drainMachine(ProxyMachine& machine, StreamTime now, ByteBuffer& forwarded) {
    machine.resume(nullptr);
    while (const FrameBytes frame = machine.takeForBroker(now)) {
        forwarded.insert(forwarded.end(), frame->begin(), frame->end());
    }
    while (machine.takeForClient(now) != nullptr) {
    }
}

}  // namespace

// input = flags:uint8 *( side:1 length:15 bytes ). Flags: 1 rules, 2 read-only. With neither, the broker gets exactly
// what the client sent. The exchanges go on to the findings.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    static const auto kRules = *parseFaultRules(kFuzzedRules, registry);
    const unsigned flags = size > 0 ? data[0] & 3U : 0;
    ProxyPolicy policy(registry, {{},
                                  {},
                                  (flags & 2U) != 0,
                                  [](const Endpoint&, std::int32_t) {
                                      return Endpoint{"proxy", 1};
                                  },
                                  [](const ProxyNotice&) {}});
    policy.faults().setRules((flags & 1U) != 0 ? kRules : std::vector<FaultRule>(), 0);
    testing::InvestigatedExchanges analysis;
    ExchangeSummarizer summarizer(registry, {}, {}, nullptr);
    std::uint64_t number = 0;
    ProxyMachine machine(policy, {}, [&](Exchange exchange) {
        summarizeProxied(summarizer, exchange);
        analysis.add(std::move(exchange));
        ++number;
    });
    ByteBuffer sent;
    ByteBuffer forwarded;
    StreamTime now;
    for (ByteView rest = ByteView(data, size).subspan(std::min<std::size_t>(size, 1)); rest.size() >= 2;) {
        const ByteView chunk =
            rest.subspan(2, std::min<std::size_t>((rest[0] & 0x7FU) << 8U | rest[1], rest.size() - 2));
        now = {now.steadyNs + 1'000'000, now.wallMs + 1000};
        if ((rest[0] & 0x80U) != 0) {
            machine.fromBroker(chunk, now);
        } else {
            sent.insert(sent.end(), chunk.begin(), chunk.end());
            machine.fromClient(chunk, now);
        }
        drainMachine(machine, now, forwarded);
        rest = rest.subspan(2 + chunk.size());
    }
    machine.clientClosed(now);
    machine.brokerClosed(now);
    drainMachine(machine, now, forwarded);
    machine.end("the input ended");
    if ((flags == 0 && forwarded != sent) || analysis.finish().size() > number * findingCatalog().size()) {
        std::abort();
    }
    return 0;
}
