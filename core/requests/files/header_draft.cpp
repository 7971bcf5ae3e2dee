#include "core/requests/files/header_draft.h"

#include "core/value/json_reader.h"

namespace brokerscope {

Result<std::shared_ptr<const MessageSpec>> requestHeaderSpec(const PlanContext& context,
                                                             std::optional<std::int16_t> version) {
    if (!version) {
        return context.registry->spec("RequestHeader", context.choice);
    }
    return context.registry->requestHeader(*version).transform([](const auto& layout) { return layout->spec; });
}

Result<ValueDraft> requestHeaderDraft(const PlanContext& context, std::string_view json,
                                      std::optional<std::int16_t> version) {
    const auto spec = requestHeaderSpec(context, version);
    auto read = spec ? draftFromJson(*spec, json, context.limits) : std::unexpected(spec.error());
    if (!read) {
        return std::unexpected(Error{read.error().id, read.error().arguments, {}, {}});
    }
    read->draft.headerVersion = version;
    return std::move(read->draft);
}

}  // namespace brokerscope
