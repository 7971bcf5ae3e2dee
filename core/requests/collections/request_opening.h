#pragma once

#include "core/requests/collections/collection.h"
#include "core/requests/files/composed_request.h"
#include "core/requests/files/request_plan.h"
#include "core/requests/files/variable_scope.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope {

// A variable that only an answer sets, and what stands for it until one does.
struct StandIn {
    std::string name;
    std::string setBy;  // path of the request whose answer sets it
    bool isNumber = false;

    // "{{member}}"; a field that takes no text shows kNumber.
    std::string text() const;
    static constexpr std::int64_t kNumber = -1;
};

// A request file opened to be edited.
struct OpenedRequestFile {
    ComposedRequest request;
    // The variables that the request was read with, stand-ins included: what is written back keeps them.
    VariableScope scope;
    std::vector<StandIn> standIns;    // that the file names
    std::vector<FileRemark> remarks;  // notes, such as on keys that mean nothing
};

// Reads a request of a chain with the variables of a settled scope. `usualVersion` tells the version that "highest"
// stands for. A target that is a stand-in becomes "auto". Errors: what is wrong in the file, each with its place; those
// of the variables that have no value are none.
std::expected<OpenedRequestFile, std::vector<FileRemark>>
openRequestFile(const CollectedChain& chain, std::size_t index, VariableScope scope, const PlanContext& context,
                const std::function<int(int apiKey)>& usualVersion);

}  // namespace brokerscope
