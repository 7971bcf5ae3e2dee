#include "core/workbench/collections/planned_collection.h"

#include "core/base/strings/ascii.h"
#include "core/requests/files/header_draft.h"
#include "core/requests/files/variable_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::optional<std::string> pendingHeader(const RequestFile& file, std::string_view key, const VariableScope& scope) {
    for (const HeaderLine& line : file.headers()) {
        if (equalIgnoringCase(line.key, key) &&
            !expandText(line.value, lookUpIn(scope)).value_or(TextExpansion()).pending.empty()) {
            return std::string(line.value);
        }
    }
    return std::nullopt;
}

IsPendingField pendingFieldsOf(const RequestFile& file, const VariableScope& scope, const Limits& limits) {
    if (pendingHeader(file, "api", scope) || pendingHeader(file, "raw", scope)) {
        return [](const std::string& /*path*/) { return true; };
    }
    auto json = CommentedJson::parse(std::string(file.body()), limits);
    const auto expansion = json.and_then([&](const CommentedJson& body) { return expandJson(body, lookUpIn(scope)); });
    if (!expansion || expansion->pendingParts.empty()) {
        return {};
    }
    return [body = std::move(*json), parts = expansion->pendingParts](const std::string& path) {
        return std::ranges::count(parts, body.nearestPart(path).begin) > 0;
    };
}

PlannedRequest plannedRequestOf(const CollectedRequest& file, const RequestPlan& plan, SendRequest request,
                                const VariableScope& scope, const Limits& limits) {
    PlannedRequest planned{std::move(request), {file.path}, pendingFieldsOf(file.content, scope, limits)};
    // The reader of record batches takes no null, which stands for a pending value. A literal one was refused before.
    if (auto* body = std::get_if<JsonBody>(&planned.request.body); body != nullptr && planned.isPending) {
        static const QRegularExpression kPendingBatchField(
            QStringLiteral(R"re("(producerId|producerEpoch|baseSequence)"\s*:\s*\Knull)re"));
        body->text = QString::fromStdString(body->text).replace(kPendingBatchField, QStringLiteral("-1")).toStdString();
    }
    if (const auto target = pendingHeader(file.content, "target", scope)) {
        planned.pendingTarget = target->find(':') != std::string::npos ? PendingTarget::Address : PendingTarget::Broker;
        planned.caveats.emplace_back(
            "An earlier response gives the target. If that is in another cluster, the request is not sent.");
    }
    if (plan.retry) {
        planned.caveats.push_back(
            fmt::format("{} may be sent again for {} ms, and each attempt may write.", file.path, plan.retry->forMs));
    }
    for (const Diagnostic& note : plan.remarks) {
        planned.caveats.push_back(fmt::format("In {}, the {}.", file.path, note.text()));
    }
    return planned;
}

std::vector<PlannedRequest> plannedRequestsOf(const Collection& collection, const VariableScope& variables,
                                              const PlanContext& context) {
    std::vector<PlannedRequest> planned;
    for (const CollectedChain& chain : collection.chains()) {
        VariableScope scope = variables;
        scope.set(VariableLayer::BuiltIn, "nowMs", {});  // it is set anew for each request
        for (const CollectedRequest& file : chain.requests) {
            const RequestPlan plan = planRequest(file.content, scope, context);
            auto request = sendRequestOf(plan, context);
            if (request && !plan.hasErrors() && plan.awaited.empty() && plan.skipReason.empty()) {
                planned.push_back(plannedRequestOf(file, plan, std::move(*request), scope, context.limits));
            }
            for (const AnswerVariable& variable : plan.variables) {
                scope.set(VariableLayer::Answer, variable.name, {});
            }
        }
    }
    return planned;
}

}  // namespace

Result<SendRequest> sendRequestOf(const RequestPlan& plan, const PlanContext& context) {
    SendRequest request;
    request.apiKey = plan.apiKey.value_or(-1);
    auto target = RequestTarget::parse(plan.target);
    if (!target) {
        return std::unexpected(target.error());
    }
    request.target = std::move(*target);
    request.delivery = plan.delivery;
    request.hasOwnConnection = plan.hasOwnConnection;
    if (plan.raw) {
        request.rawFrame = *plan.raw;
        return request;
    }
    request.version = plan.version;
    if (plan.body) {
        request.body = JsonBody{*plan.body};
    }
    if (plan.header) {
        auto header = requestHeaderDraft(context, *plan.header, plan.headerVersion);
        if (!header) {
            return std::unexpected(header.error());
        }
        request.header = std::move(*header);
    }
    return request;
}

PlannedRequests plannedCollection(std::shared_ptr<const Collection> collection, const VariableScope& variables,
                                  const PlanContext& context) {
    return [collection = std::move(collection), variables, context, next = PlannedRequests()]() mutable {
        if (!next) {
            next = plannedList(plannedRequestsOf(*collection, variables, context));
        }
        return next();
    };
}

}  // namespace brokerscope
