#include "core/requests/tabs/tab_file.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <unistd.h>

// Saving what was loaded never makes a line unreadable.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const auto path = std::filesystem::temp_directory_path() / ("brokerscope-tabs-" + std::to_string(getpid()));
    std::ofstream(path, std::ios::binary) << asText(ByteView(data, size));
    TabFile file(path.string(), SchemaRegistry::embedded());
    const StoredTabs loaded = file.load({});
    if (file.save(loaded) && file.load({}).problems.size() != loaded.problems.size()) {
        std::abort();
    }
    std::filesystem::remove(path);
    return 0;
}
