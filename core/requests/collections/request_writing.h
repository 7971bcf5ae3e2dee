#pragma once

#include "core/requests/collections/collection.h"
#include "core/requests/files/composed_request.h"
#include "core/requests/files/request_file.h"
#include "core/requests/files/variable_scope.h"
#include "core/schema/schema_registry.h"

#include <string>
#include <vector>

namespace brokerscope {

// What a request file was when it was opened: what did not change since then stays as it is written, "highest" and
// variables too.
struct RequestBefore {
    const ComposedRequest* request = nullptr;  // null: the file is new
    const VariableScope* scope = nullptr;      // null: no variables
};

// Changes a request file so that it says what the request says. Comments, unknown headers, expectations and whatever
// did not change keep their bytes; bytes take the place of everything that they say themselves: API, version, header
// fields and body. Gives the paths of what a file cannot say: texts that are no UTF-8, header fields with bytes of
// their own, and those whose text would be read as another one.
std::vector<std::string> writeRequest(RequestFile& file, const ComposedRequest& request, const RequestBefore& before,
                                      const SchemaRegistry& registry);

struct NewRequestFile {
    RequestFile file;
    std::vector<std::string> lost;  // as writeRequest()
};
// A new file of such a request.
NewRequestFile newRequestFile(const ComposedRequest& request, const SchemaRegistry& registry);

}  // namespace brokerscope
