#include "core/requests/files/request_plan.h"

#include "core/records/writing/record_json.h"
#include "core/requests/files/request_headers.h"
#include "core/requests/files/variable_text.h"
#include "core/value/draft/draft_nulls.h"
#include "core/value/json_edits/text_place.h"

#include <algorithm>

namespace brokerscope {
namespace {

ByteSpan placeOfPart(const JsonPart& part, std::size_t bodyBegin, bool isAboutName) {
    const bool isName = isAboutName && part.nameEnd > 0;
    const std::size_t begin = isName ? part.nameBegin : part.begin;
    return {BufferId::Main, bodyBegin + begin, (isName ? part.nameEnd : part.end) - begin};
}

// The definition that the body is read with before the broker's versions are known.
Result<std::shared_ptr<const MessageSpec>> bodySpec(const RequestPlan& plan, const PlanContext& context) {
    if (plan.version) {
        const auto layout = context.registry->request(*plan.apiKey, *plan.version, context.choice);
        if (layout) {
            return (*layout)->spec;
        }
    }
    return context.registry->spec(plan.apiName + "Request", context.choice);
}

void planBody(const RequestFile& file, const VariableScope& scope, const PlanContext& context, RequestHeaders& headers,
              RequestPlan& plan) {
    const std::size_t begin = file.bodyBegin();
    const std::size_t size = file.body().size();
    const auto tell = [&](const Error& error) {
        const Error placed = movedBy(error, begin, size);
        headers.remark(static_cast<std::size_t>(placed.where->offset), static_cast<std::size_t>(placed.where->length),
                       placed);
    };
    if (isBlankJson(file.body())) {
        return;
    }
    if (plan.raw || !plan.awaited.empty()) {
        const std::string key = plan.raw ? "raw" : "await";
        tell({MessageId::Other, {'"' + key + "\" cannot be combined with a body"}, {}, {}});
        return;
    }
    const auto json = CommentedJson::parse(std::string(file.body()), context.limits);
    if (!json) {
        // Its line and column are those of the body; the place says those of the file.
        Error error = json.error();
        if (error.id == MessageId::JsonSyntax && !error.arguments.empty()) {
            error = {MessageId::Other, {"invalid JSON: " + error.arguments.front()}, error.where, {}};
        }
        tell(error);
        return;
    }
    auto expansion = expandJson(*json, lookUpIn(scope));
    if (!expansion) {
        tell(expansion.error());
        return;
    }
    plan.pending = plan.pending.empty() ? expansion->pending : plan.pending;
    plan.body = std::move(expansion->text);
    const auto spec = plan.apiKey ? bodySpec(plan, context) : std::unexpected(Error{});
    const auto draft = spec ? bodyFromJson(*spec, *plan.body, context.limits) : std::unexpected(spec.error());
    if (!spec) {
        return;
    }
    for (const Error& error : draft ? unwritableNulls(draft->draft.root) : std::vector{draft.error()}) {
        const JsonPart& part = json->nearestPart(error.path);
        const bool isPending = std::ranges::count(expansion->pendingParts, part.begin) > 0;
        const bool isAboutName = error.id == MessageId::UnknownField;
        if (!isPending || isAboutName) {
            plan.remarks.push_back({draft ? Severity::Warning : Severity::Error, error.id, error.arguments,
                                    placeOfPart(part, begin, isAboutName), error.path});
        }
    }
}

}  // namespace

bool RequestPlan::hasErrors() const {
    return std::any_of(remarks.begin(), remarks.end(),
                       [](const Diagnostic& remark) { return remark.severity == Severity::Error; });
}

RequestPlan planRequest(const RequestFile& file, const VariableScope& scope, const PlanContext& context,
                        RequestUse use) {
    RequestPlan plan;
    RequestHeaders headers(file, scope, context, plan);
    headers.read();
    planBody(file, scope, context, headers, plan);
    std::stable_sort(plan.remarks.begin(), plan.remarks.end(), [](const Diagnostic& left, const Diagnostic& right) {
        return left.span.offset < right.span.offset;
    });
    for (Diagnostic& remark : plan.remarks) {
        if (use == RequestUse::Sending && remark.severity == Severity::Warning) {
            remark.severity = Severity::Error;
        }
    }
    return plan;
}

ByteSpan placeInBody(const RequestFile& file, const CommentedJson& json, std::string_view path) {
    return placeOfPart(json.nearestPart(path), file.bodyBegin(), false);
}

}  // namespace brokerscope
