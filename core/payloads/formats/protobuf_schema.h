#pragma once

#include "core/base/error.h"

#include <memory>
#include <set>
#include <span>

namespace google::protobuf {
class Descriptor;
class DescriptorPool;
class FileDescriptor;
}  // namespace google::protobuf

namespace brokerscope {

using ProtobufMessage = google::protobuf::Descriptor;

// Which entry types of maps count in Confluent's message indexes.
enum class MapEntries : std::uint8_t {
    Declared,  // those that the schema spells out as messages: Java, and what a registry expects
    All,       // also those that `map<K, V>` implies: Python
    None       // Java with normalize.schemas
};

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
    // By Confluent's message indexes. Null also for an entry type.
    const ProtobufMessage* message(std::span<const std::int64_t> indexes, MapEntries counted) const;
    std::vector<std::string> messageNames(bool withMapEntries = false) const;  // of the root, sorted
    // With MapEntries::Declared. Empty: it is not the root's.
    std::vector<std::int64_t> indexesOf(const ProtobufMessage& message) const;
    static std::string_view nameOf(const ProtobufMessage& message);

private:
    // Those directly in `parent`, or in the root if that is null.
    std::vector<const ProtobufMessage*> messagesIn(const ProtobufMessage* parent, MapEntries counted) const;

    std::unique_ptr<google::protobuf::DescriptorPool> m_pool;
    const google::protobuf::FileDescriptor* m_root = nullptr;
    std::set<std::string, std::less<>> m_impliedEntries;  // full names
};

}  // namespace brokerscope
