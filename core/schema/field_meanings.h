#pragma once

#include "core/base/error.h"
#include "core/schema/definitions/message_spec.h"
#include "core/schema/overlays/field_meaning.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// One overlay file.
struct OverlayText {
    std::string file;
    std::string_view text;
};

// The overlays' rules about fields (bits, entities, enums, errors, secrets, times), bound to the fields of each
// definition when it is parsed. Immutable, thread safe.
class FieldMeanings {
public:
    // Those embedded in the program; made on first call.
    static const FieldMeanings& embedded();
    // Errors: OverlayInvalid with file, rule and reason.
    static Result<FieldMeanings> read(const std::vector<OverlayText>& texts);
    ~FieldMeanings();
    FieldMeanings(FieldMeanings&&) noexcept;
    FieldMeanings& operator=(FieldMeanings&&) noexcept;

    // Sets FieldSpec::meaning and MessageSpec::meanings. Rules whose path the definition lacks are left out: releases
    // differ.
    void bind(MessageSpec& spec) const;
    const EnumTable* enumeration(std::string_view name) const;  // null: no such list

private:
    struct Impl;
    explicit FieldMeanings(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace brokerscope
