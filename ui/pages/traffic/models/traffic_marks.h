#pragma once

#include "core/exchange/exchange.h"

#include <QString>

#include <map>
#include <memory>
#include <vector>

namespace brokerscope {

// What somebody has put on exchanges of one store. A value.
struct TrafficMarks {
    using Row = std::shared_ptr<const Exchange>;

    // Takes over the marks that exchanges came with, once for each; they are given oldest first.
    void adopt(const std::vector<Row>& rows);
    Row putOn(const Row& row) const;  // itself, or a copy whose annotation says the marks that it has now

    // They are listed whatever the filter says, and stay when the store evicts them.
    std::map<ExchangeId, Row> pinned;
    std::map<ExchangeId, QString> notes;
    ExchangeId adopted = ExchangeId::None;  // the last one
    bool isUnsaved = false;                 // one was put on or taken away since they were read or saved
};

}  // namespace brokerscope
