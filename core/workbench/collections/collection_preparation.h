#pragma once

#include "core/requests/collections/collection.h"
#include "core/requests/files/request_plan.h"
#include "core/requests/files/variable_scope.h"
#include "core/workbench/collections/collection_changes.h"

#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

// What a collection is run with beside itself.
struct CollectionTerms {
    std::string environment;          // empty: none
    NamedVariables assignments = {};  // of the command line
    PlanContext context;
    NamedVariables handedOn =
        {};  // by requests that were run before, where a chain is run step by step; the last counts
};

// Everything that is known of a run before a broker is asked.
struct PreparedCollection {
    VariableScope variables;                // settled
    std::vector<CollectionChange> changes;  // what would change the cluster
    std::vector<FileRemark> problems;       // errors: nothing is to be sent where there are some
};

// The variables of a collection, settled: built-in ones, the environment, the assignments. Errors, with their file: as
// Collection::addEnvironment() and VariableScope::settle(); one of an assignment has "--set NAME" in the place of a
// file.
std::expected<VariableScope, FileRemark> collectionVariables(const Collection& collection,
                                                             const CollectionTerms& terms);

// Reads every request as far as it can be read now.
PreparedCollection prepareCollection(const Collection& collection, const CollectionTerms& terms);

}  // namespace brokerscope
