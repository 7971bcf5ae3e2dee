#include "core/workbench/collections/collection_preparation.h"

#include "core/workbench/collections/collection_run.h"

namespace brokerscope {
namespace {

void addErrors(const CollectedRequest& request, const RequestPlan& plan, std::vector<FileRemark>& problems) {
    for (const Diagnostic& remark : plan.remarks) {
        if (remark.severity == Severity::Error) {
            problems.push_back(remarkOn(request.file, request.content.text(), remark));
        }
    }
}

}  // namespace

std::expected<VariableScope, FileRemark> collectionVariables(const Collection& collection,
                                                             const CollectionTerms& terms) {
    VariableScope scope;
    addBuiltInVariables(scope);
    for (const auto& [name, value] : terms.assignments) {
        scope.set(VariableLayer::CommandLine, name, value);
    }
    for (const auto& [name, value] : terms.handedOn) {
        scope.set(VariableLayer::Answer, name, value);
    }
    std::string environment;
    if (!terms.environment.empty()) {
        auto text = collection.addEnvironment(terms.environment, scope, terms.context.limits);
        if (!text) {
            return std::unexpected<FileRemark>(text.error());
        }
        environment = std::move(*text);
    }
    if (const auto settled = scope.settle(terms.context.limits); !settled) {
        const Error& error = settled.error().error;
        return std::unexpected<FileRemark>(
            settled.error().layer == VariableLayer::Environment
                ? remarkOn(collection.environmentFile(terms.environment), environment, error)
                : remarkOn("--set " + error.path, {}, Error{error.id, error.arguments, std::nullopt, {}}));
    }
    return scope;
}

PreparedCollection prepareCollection(const Collection& collection, const CollectionTerms& terms) {
    PreparedCollection prepared;
    auto variables = collectionVariables(collection, terms);
    if (!variables) {
        prepared.problems.push_back(variables.error());
        return prepared;
    }
    prepared.variables = std::move(*variables);
    prepared.problems = collection.problems();
    for (const CollectedChain& chain : collection.chains()) {
        const std::vector<RequestPlan> plans = planChain(chain, prepared.variables, terms.context);
        for (std::size_t i = 0; i < plans.size(); ++i) {
            addErrors(chain.requests[i], plans[i], prepared.problems);
        }
        const std::vector<CollectionChange> changes = changesByChain(chain, plans, terms.context);
        prepared.changes.insert(prepared.changes.end(), changes.begin(), changes.end());
    }
    return prepared;
}

}  // namespace brokerscope
