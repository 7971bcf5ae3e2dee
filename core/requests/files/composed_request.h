#pragma once

#include "core/base/bytes.h"
#include "core/base/delivery.h"
#include "core/value/draft/value_draft.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope {

// What a request file says once its variables are put in, as an editor of requests holds it. Movable only.
struct ComposedRequest {
    std::int16_t apiKey = -1;
    std::int16_t version = -1;
    std::string target = "auto";       // as `send --target` takes it
    std::optional<ValueDraft> header;  // of RequestHeader: the fields that were written; nothing: none
    std::optional<ValueDraft> body;    // nothing: the minimal request
    std::optional<ByteBuffer> raw;     // these bytes instead, size prefix included
    Delivery delivery = {};

    ComposedRequest clone() const {
        return {apiKey,
                version,
                target,
                header ? std::optional(header->clone()) : std::nullopt,
                body ? std::optional(body->clone()) : std::nullopt,
                raw,
                delivery};
    }
};

}  // namespace brokerscope
