// A protocol debug log through to its findings. A rebuilt message must decode.
#include "core/capture/protocol_logs.h"
#include "tests/support/investigated_exchanges.h"

using namespace brokerscope;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto file = std::make_shared<const MemoryByteSource>(ByteBuffer(data, data + size));
    if (!isProtocolLog(*file)) {
        return 0;
    }
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    ProtocolLogs logs(registry, {.capture = {}, .logNowMs = 1'800'000'000'000});
    logs.addFile("log", file);
    while (logs.readMore()) {
    }
    logs.finish();
    testing::InvestigatedExchanges analysis;
    for (const CapturedExchange& captured : logs.take().exchanges) {
        if (!isRebuilt(captured.exchange) || captured.exchange.malformed) {
            __builtin_trap();
        }
        analysis.add(captured.exchange);
    }
    analysis.finish();
    return 0;
}
