#pragma once

#include "core/base/error.h"

#include <memory>
#include <span>

namespace google::protobuf {
class Descriptor;
class DescriptorPool;
class FileDescriptor;
}  // namespace google::protobuf

namespace brokerscope {

using ProtobufMessage = google::protobuf::Descriptor;

// A .proto file with its imports, parsed by libprotobuf. Thread safe once the last file is added.
class ProtobufSchema {
public:
    ProtobufSchema();
    ~ProtobufSchema();

    // `text` is source, or a FileDescriptorProto in base64. It may import earlier files and the well-known types, and
    // becomes the root. Types of a missing import have no fields. Errors: Other, with line and column.
    Result<void> add(const std::string& name, std::string_view text);
    static std::vector<std::string> importsOf(std::string_view text);

    // By full name, or by its name within the root's package. Null: there is none.
    const ProtobufMessage* message(const std::string& name) const;
    // By Confluent's message indexes. Python counts the hidden entry types of maps; Java does not.
    const ProtobufMessage* message(std::span<const std::int64_t> indexes, bool countsMapEntries) const;
    std::vector<std::string> messageNames(bool withMapEntries = false) const;  // of the root, sorted
    // As Java counts. Empty: it is not the root's.
    std::vector<std::int64_t> indexesOf(const ProtobufMessage& message) const;
    static std::string_view nameOf(const ProtobufMessage& message);

private:
    void addBuiltIn(const std::string& name);

    std::unique_ptr<google::protobuf::DescriptorPool> m_pool;
    const google::protobuf::FileDescriptor* m_root = nullptr;
};

}  // namespace brokerscope
