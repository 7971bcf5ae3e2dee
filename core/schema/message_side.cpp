#include "core/schema/message_side.h"

namespace brokerscope {

Result<std::shared_ptr<const MessageLayout>> MessageSide::body(int apiKey, int version) const {
    const SchemaChoice choice{{}, true};
    return m_isResponse ? m_registry.response(apiKey, version, choice) : m_registry.request(apiKey, version, choice);
}

Result<int> MessageSide::headerVersion(int apiKey, int version) const {
    const SchemaChoice choice{{}, true};
    return m_isResponse ? m_registry.responseHeaderVersion(apiKey, version, choice)
                        : m_registry.requestHeaderVersion(apiKey, version, choice);
}

Result<std::shared_ptr<const MessageLayout>> MessageSide::header(int headerVersion) const {
    return m_isResponse ? m_registry.responseHeader(headerVersion) : m_registry.requestHeader(headerVersion);
}

std::string_view MessageSide::headerName() const {
    return m_isResponse ? "ResponseHeader" : "RequestHeader";
}

}  // namespace brokerscope
