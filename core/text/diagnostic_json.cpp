#include "core/text/diagnostic_json.h"

#include "core/value/json_object.h"

namespace brokerscope {

void appendDiagnosticJson(std::string& out, const Diagnostic& diagnostic) {
    JsonObject object(out);
    object.add("severity", severityName(diagnostic.severity));
    object.add("code", diagnostic.code());
    object.add("message", diagnostic.text());
    object.add("offset", diagnostic.span.offset);
    object.add("size", diagnostic.span.length);
    object.add("path", diagnostic.path);
    if (diagnostic.span.buffer != BufferId::Main) {
        object.add("decompressed", true);
    }
}

void appendErrorJson(std::string& out, const Error& error) {
    JsonObject object(out);
    object.add("severity", severityName(Severity::Error));
    object.add("code", error.code());
    object.add("message", error.text());
    if (error.where) {
        object.add("offset", error.where->offset);
        object.add("size", error.where->length);
    } else {
        object.addNull("offset");
        object.addNull("size");
    }
    object.add("path", error.path);
}

void appendDiagnosticsJson(std::string& out, const std::vector<Diagnostic>& diagnostics) {
    JsonArray array(out);
    for (const Diagnostic& diagnostic : diagnostics) {
        array.next();
        appendDiagnosticJson(out, diagnostic);
    }
}

}  // namespace brokerscope
