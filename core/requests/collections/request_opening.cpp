#include "core/requests/collections/request_opening.h"

#include "core/requests/collections/chain_run.h"
#include "core/requests/files/header_draft.h"
#include "core/requests/files/request_draft.h"
#include "core/requests/files/request_plan.h"
#include "core/requests/files/variable_text.h"
#include "core/value/json_reader.h"

#include <algorithm>

namespace brokerscope {
namespace {

using Remarks = std::vector<FileRemark>;

VariableValue valueOf(const StandIn& standIn) {
    return standIn.isNumber ? VariableValue::ofNumber(StandIn::kNumber) : VariableValue::ofText(standIn.text());
}

// Whether "{{name" stands somewhere in the text, which need not be well formed.
bool isUsed(const std::string& text, const std::string& name) {
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1)) {
        const std::size_t before = at == 0 ? std::string::npos : text.find_last_not_of(' ', at - 1);
        const bool isWhole = !isVariableName(text.substr(at + name.size(), 1));
        if (isWhole && before != std::string::npos && before > 0 && text.compare(before - 1, 2, "{{") == 0) {
            return true;
        }
    }
    return false;
}

// Variables that requests before this one set, as far as this one names them and no answer has set them yet.
std::vector<StandIn> standInsFor(const CollectedChain& chain, std::size_t index, const VariableScope& scope,
                                 const PlanContext& context) {
    const std::string& text = chain.requests[index].content.text();
    const std::vector<RequestPlan> plans = planChain(chain, scope, context);
    std::vector<StandIn> standIns;
    for (std::size_t i = 0; i < index; ++i) {
        for (const AnswerVariable& variable : plans[i].variables) {
            const bool isNew = std::ranges::find(standIns, variable.name, &StandIn::name) == standIns.end();
            const VariableValue* value = scope.find(variable.name);
            const bool isAnswered = value != nullptr && value->json && !value->setBy.empty();
            if (isNew && !isAnswered && isUsed(text, variable.name)) {
                standIns.push_back({variable.name, chain.requests[i].path, false});
            }
        }
    }
    return standIns;
}

void put(VariableScope& scope, const std::vector<StandIn>& standIns) {
    for (const StandIn& standIn : standIns) {
        scope.set(VariableLayer::Answer, standIn.name, valueOf(standIn));
    }
}

// The text that a remark is about may name a variable that is no text: a number stands for it then.
bool becomesNumber(const RequestFile& file, const Diagnostic& remark, std::vector<StandIn>& standIns) {
    const auto begin = static_cast<std::size_t>(remark.span.offset);
    const std::string part = file.text().substr(begin, static_cast<std::size_t>(remark.span.length));
    const auto uses = variablesIn(part);
    bool isOther = false;
    for (StandIn& standIn : standIns) {
        const bool isNamed = uses && std::ranges::find(*uses, standIn.name, &VariableUse::name) != uses->end();
        if (isNamed && !standIn.isNumber) {
            standIn.isNumber = true;
            isOther = true;
        }
    }
    return isOther;
}

RequestPlan planWith(const RequestFile& file, VariableScope& scope, const PlanContext& context,
                     std::vector<StandIn>& standIns) {
    while (true) {
        put(scope, standIns);
        RequestPlan plan = planRequest(file, scope, context, RequestUse::Editing);
        bool isOther = false;
        for (const Diagnostic& remark : plan.remarks) {
            isOther = (remark.severity == Severity::Error && becomesNumber(file, remark, standIns)) || isOther;
        }
        if (!isOther) {
            return plan;
        }
    }
}

Result<std::optional<ValueDraft>> headerDraft(const RequestPlan& plan, const PlanContext& context) {
    if (!plan.header) {
        return std::nullopt;
    }
    return requestHeaderDraft(context, *plan.header, plan.headerVersion).transform([](ValueDraft draft) {
        return std::optional(std::move(draft));
    });
}

Result<std::optional<ValueDraft>> draftOfBody(const RequestFile& file, const RequestPlan& plan, int version,
                                              const VariableScope& scope, const PlanContext& context) {
    if (!plan.body || plan.raw) {
        return std::nullopt;
    }
    const auto layout = context.registry->request(*plan.apiKey, version, context.choice);
    if (!layout) {
        return std::unexpected<Error>(layout.error());
    }
    auto draft = bodyDraft(file, (*layout)->spec, scope, context.limits);
    if (!draft) {
        return std::unexpected<Error>(draft.error());
    }
    return std::optional(std::move(draft->draft));
}

}  // namespace

std::string StandIn::text() const {
    return "{{" + name + "}}";
}

std::expected<OpenedRequestFile, std::vector<FileRemark>>
openRequestFile(const CollectedChain& chain, std::size_t index, VariableScope scope, const PlanContext& context,
                const std::function<int(int apiKey)>& usualVersion) {
    const CollectedRequest& request = chain.requests[index];
    const RequestFile& file = request.content;
    const auto refused = [&](const Error& error) {
        return std::unexpected<Remarks>({remarkOn(request.file, file.text(), error)});
    };
    std::vector<StandIn> standIns = standInsFor(chain, index, scope, context);
    PlanContext reading = context;
    reading.checkTarget = {};
    RequestPlan plan = planWith(file, scope, reading, standIns);
    Remarks remarks;
    for (const Diagnostic& remark : plan.remarks) {
        remarks.push_back(remarkOn(request.file, file.text(), remark));
    }
    if (plan.hasErrors()) {
        return std::unexpected<Remarks>(std::move(remarks));
    }
    OpenedRequestFile opened{{}, {}, std::move(standIns), std::move(remarks)};
    opened.request.apiKey = plan.apiKey.value_or(-1);
    opened.request.version = plan.version.value_or(static_cast<std::int16_t>(usualVersion(opened.request.apiKey)));
    const bool isTargetKnown = !context.checkTarget || !context.checkTarget(plan.target);
    opened.request.target = isTargetKnown ? plan.target : "auto";
    auto header = headerDraft(plan, context);
    auto body = draftOfBody(file, plan, opened.request.version, scope, context);
    if (!header || !body) {
        return refused(header ? body.error() : header.error());
    }
    opened.request.header = std::move(*header);
    opened.request.body = std::move(*body);
    opened.request.raw = std::move(plan.raw);
    opened.request.delivery = plan.delivery;
    opened.scope = std::move(scope);
    return opened;
}

}  // namespace brokerscope
