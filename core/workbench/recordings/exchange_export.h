#pragma once

#include "core/base/limits.h"
#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"

#include <QFuture>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

enum class ExchangeForm : std::uint8_t { Recording, JsonLines, Pcapng, Hex, Vectors };
// The end of a file's name: "bsrec", "jsonl", "pcapng", "txt".
std::string_view fileSuffix(ExchangeForm form);

using Exchanges = std::vector<std::shared_ptr<const Exchange>>;

// Exchanges that are to be written to a file. Borrows the registry.
struct ExchangeExport {
    Exchanges exchanges;
    ExchangeForm form = ExchangeForm::Recording;
    const SchemaRegistry* registry = nullptr;
    Limits limits;
    bool keepsSecrets = false;  // else their bytes are '*'; what was masked before stays so either way
    bool keepsRecordContents = true;
    std::function<ByteBuffer()> view = {};  // gives the payload of a recording's View block, on the writing thread
};

struct ExportProgress {
    std::uint64_t written = 0;  // exchanges
    std::uint64_t missing = 0;  // that could not be written, such as answers that no one waited for in a capture
    std::uint64_t masked = 0;   // exchanges whose secrets were masked before: nobody can give them back
    bool isDone = false;        // the file has its name
    std::optional<Error> failure = {};
};

// Writes them on a thread of the global pool, what is written told now and then and at the end. The file has its name
// once it is whole, and can be read by its owner alone: QFuture::cancel() and a full disk leave what was there before.
// The registry must outlive the work. Failures: FileUnwritable.
QFuture<ExportProgress> exportExchanges(ExchangeExport what, const std::string& path);

// A recording of the exchanges, in memory: for whatever works on recordings. `isCancelled` is asked for each: true ends
// it there.
ByteBuffer recordingOf(const ExchangeExport& what, const std::function<bool()>& isCancelled = {});

}  // namespace brokerscope
