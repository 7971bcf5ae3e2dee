#pragma once

#include "core/base/diagnostic.h"
#include "core/base/error.h"
#include "core/base/strings/diagnostic_line.h"
#include "core/value/value_tree.h"

#include <span>
#include <string>
#include <vector>

namespace brokerscope {

// {"severity":"error","code":"TRUNCATED_VALUE","message":"…","offset":17,"size":4,"path":"topics[0].name"}
// "decompressed":true stands behind where the offset counts in bytes that are not those given.
void appendDiagnosticJson(std::string& out, const Diagnostic& diagnostic);
// The same shape with the severity "error"; offset and size are null where the error is not about bytes.
void appendErrorJson(std::string& out, const Error& error);
// An array of them, in their order.
void appendDiagnosticsJson(std::string& out, const std::vector<Diagnostic>& diagnostics);

}  // namespace brokerscope
