#pragma once

#include "core/capture/capture_files.h"

namespace brokerscope::testing {

// Of a capture or recording, read as both programs read it.
inline std::vector<std::shared_ptr<const Exchange>> exchangesInFile(const std::string& path) {
    std::vector<std::shared_ptr<const Exchange>> exchanges;
    CaptureFiles::open(SchemaRegistry::embedded(), {path}, {}).value()->readAll([&exchanges](CaptureOutput output) {
        for (CapturedExchange& captured : output.exchanges) {
            exchanges.push_back(std::make_shared<const Exchange>(std::move(captured.exchange)));
        }
        return true;
    });
    return exchanges;
}

}  // namespace brokerscope::testing
