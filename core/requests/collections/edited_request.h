#pragma once

#include "core/requests/collections/request_writing.h"
#include "core/requests/files/composed_request.h"
#include "core/requests/files/variable_scope.h"
#include "core/schema/schema_registry.h"

#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

// A request that is edited: the file that it is from, as it was then, and what is written back. Movable only.
class EditedRequest {
public:
    // Of no file yet: the first one that it is saved into is made new.
    EditedRequest() = default;
    // `text`: every byte of the file; `request`: what it said with the variables of `scope`.
    EditedRequest(std::string path, std::string text, ComposedRequest request, VariableScope scope)
        : m_path(std::move(path)), m_text(std::move(text)), m_request(std::move(request)), m_scope(std::move(scope)) {}

    const std::string& path() const { return m_path; }
    void setPath(std::string path) { m_path = std::move(path); }  // it was renamed
    const std::string& text() const { return m_text; }
    const ComposedRequest& request() const { return m_request; }

    // False: the file has other bytes by now, whatever they say, or cannot be read. True also where it is gone.
    bool isUnchanged() const;
    // Writes the file as `now` says, with its comments, to `path`, and is that file from then on. The `expect` lines
    // become `assertions`. A file that holds a secret is readable only by its owner.
    // Gives what a file cannot say, as writeRequest(). Errors: FileUnwritable, and those of RequestFile::parse;
    // everything is as before then.
    Result<std::vector<std::string>> save(const std::string& path, const ComposedRequest& now,
                                          const std::vector<std::string>& assertions, const SchemaRegistry& registry);
    // What that would write. Errors: those of RequestFile::parse().
    Result<NewRequestFile> asSaved(const ComposedRequest& now, const std::vector<std::string>& assertions,
                                   const SchemaRegistry& registry) const;
    std::vector<std::string> assertions() const;  // the values of its `expect` lines, as they are written

    EditedRequest clone() const { return {m_path, m_text, m_request.clone(), m_scope}; }

private:
    std::string m_path;
    std::string m_text;  // empty: there is no file
    ComposedRequest m_request;
    VariableScope m_scope;
};

}  // namespace brokerscope
