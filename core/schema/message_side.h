#pragma once

#include "core/schema/schema_registry.h"

namespace brokerscope {

// The layouts of either the requests or the responses of all APIs, previews included, for code that edits both. Borrows
// the registry. Errors: those of SchemaRegistry.
class MessageSide {
public:
    MessageSide(const SchemaRegistry& registry, MessageType type)
        : m_registry(registry), m_isResponse(type == MessageType::Response) {}

    Result<std::shared_ptr<const MessageLayout>> body(int apiKey, int version) const;
    Result<int> headerVersion(int apiKey, int version) const;
    Result<std::shared_ptr<const MessageLayout>> header(int headerVersion) const;
    std::string_view headerName() const;  // of its definition

private:
    const SchemaRegistry& m_registry;
    bool m_isResponse;
};

}  // namespace brokerscope
