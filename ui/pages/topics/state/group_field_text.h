#pragma once

#include "core/storage/history/record_phrase.h"
#include "core/storage/state/state_object.h"

#include <QString>

namespace brokerscope {

struct StateFieldText {
    QString summary;  // one line: "has orders [0–2], on /10.0.0.7"
    QString details;  // every value, one per line
};

// A field of a group's state, in the wording of the column "What happened". It does not mask secrets.
StateFieldText groupFieldText(const StateFact& field, const TopicNameOf& nameOf);

}  // namespace brokerscope
