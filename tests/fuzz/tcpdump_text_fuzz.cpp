// Any text in two chunks: the result is a valid pcap file that does not depend on where the text is cut.
#include "core/capture/packets/capture_file_parser.h"
#include "core/capture/packets/tcpdump_text.h"

#include <cstdlib>

using namespace brokerscope;

namespace {

ByteBuffer converted(std::string_view text, std::size_t cut) {
    TcpdumpText converter;
    ByteBuffer file;
    const auto append = [&file](ByteView bytes) { file.insert(file.end(), bytes.begin(), bytes.end()); };
    append(converter.feed(text.substr(0, cut)));
    append(converter.feed(text.substr(cut)));
    append(converter.finish());
    return file;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = asText({data, size});
    const ByteBuffer file = converted(text, 0);
    CaptureFileParser parser;
    parser.feed(file);
    while (parser.next()) {
    }
    if (parser.error() || parser.position() != file.size() || countTcpdumpPackets(text) > size ||
        file != converted(text, size == 0 ? 0 : data[size - 1] % size)) {
        std::abort();
    }
    return 0;
}
