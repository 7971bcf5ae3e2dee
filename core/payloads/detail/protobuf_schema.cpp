#include "core/payloads/detail/protobuf_schema.h"

#include "core/base/base64.h"

#include <algorithm>
#include <fmt/format.h>
#include <google/protobuf/any.pb.h>
#include <google/protobuf/api.pb.h>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/duration.pb.h>
#include <google/protobuf/empty.pb.h>
#include <google/protobuf/field_mask.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/struct.pb.h>
#include <google/protobuf/timestamp.pb.h>
#include <google/protobuf/wrappers.pb.h>
#include <map>

namespace brokerscope {

namespace {

namespace pb = google::protobuf;

// Keeps the first error. Release 22 renamed the methods.
class ProtobufErrors : public pb::io::ErrorCollector, public pb::DescriptorPool::ErrorCollector {
public:
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    void RecordError(int line, int column, absl::string_view text) override {
        add(line, column, std::string(text));
    }
    void RecordError(absl::string_view, absl::string_view element, const pb::Message*, ErrorLocation,
                     absl::string_view text) override {
        add(std::string(element), std::string(text));
    }
#else
    void AddError(int line, int column, const std::string& text) override {
        add(line, column, text);
    }
    void AddError(const std::string&, const std::string& element, const pb::Message*, ErrorLocation,
                  const std::string& text) override {
        add(element, text);
    }

    // It would print to stderr about peers' text.
    pb::LogSilencer silencer;
#endif

    std::string first;

private:
    void add(int line, int column, const std::string& text) {
        add(fmt::format("line {}, column {}", line + 1, column + 1), text);
    }
    void add(const std::string& place, const std::string& text) {
        first = first.empty() ? place + ": " + text : first;
    }
};

// The parser recurses without a limit.
bool isNestedTooDeeply(std::string_view text) {
    constexpr int kMaxNesting = 64;
    ProtobufErrors ignored;
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokens(&input, &ignored);
    int braces = 0;
    int angles = 0;
    while (braces + angles <= kMaxNesting && tokens.Next()) {
        const std::string& token = tokens.current().text;
        braces = std::max(0, braces + (token == "{" ? 1 : token == "}" ? -1 : 0));
        angles = std::max(0, angles + (token == "<" ? 1 : token == ">" ? -1 : 0));
    }
    return braces + angles > kMaxNesting;
}

Result<void> parseProto(std::string_view text, pb::FileDescriptorProto& file) {
    ProtobufErrors errors;
    if (const auto bytes = fromBase64(text.substr(0, text.find_last_not_of("\r\n") + 1));
        bytes && file.ParseFromString(std::string(asText(*bytes)))) {
        return {};
    }
    if (isNestedTooDeeply(text)) {
        return failure(MessageId::Other, {"nested too deeply"});
    }
    file.Clear();
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokens(&input, &errors);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    return parser.Parse(&tokens, &file) && errors.first.empty() ? Result<void>()
                                                                : failure(MessageId::Other, {errors.first});
}

// Serializers do not register these imports: their package, and their fields.
const std::map<std::string, std::pair<const char*, const char*>>& unregisteredImports() {
    static const std::map<std::string, std::pair<const char*, const char*>> kImports{
        {"confluent/type/decimal.proto",
         {"confluent.type", "message Decimal{bytes value=1;uint32 precision=2;int32 scale=3;}"}},
        {"google/type/date.proto", {"google.type", "message Date{int32 year=1;int32 month=2;int32 day=3;}"}},
        {"google/type/decimal.proto", {"google.type", "message Decimal{string value=1;}"}},
        {"google/type/latlng.proto", {"google.type", "message LatLng{double latitude=1;double longitude=2;}"}},
        {"google/type/money.proto",
         {"google.type", "message Money{string currency_code=1;int64 units=2;int32 nanos=3;}"}},
        {"google/type/timeofday.proto",
         {"google.type", "message TimeOfDay{int32 hours=1;int32 minutes=2;int32 seconds=3;int32 nanos=4;}"}}};
    return kImports;
}

// Those directly in `parent`, or in the file if that is null.
std::vector<const ProtobufMessage*> messagesIn(const pb::FileDescriptor& file, const ProtobufMessage* parent,
                                               bool withMapEntries) {
    std::vector<const ProtobufMessage*> messages;
    for (int i = 0; i < (parent != nullptr ? parent->nested_type_count() : file.message_type_count()); ++i) {
        const ProtobufMessage* message = parent != nullptr ? parent->nested_type(i) : file.message_type(i);
        if (withMapEntries || !message->options().map_entry()) {
            messages.push_back(message);
        }
    }
    return messages;
}

}  // namespace

ProtobufSchema::ProtobufSchema() : m_pool(std::make_unique<pb::DescriptorPool>()) {}
ProtobufSchema::~ProtobufSchema() = default;

void ProtobufSchema::addBuiltIn(const std::string& name) {
    // A static libprotobuf has only the files that are referred to.
    for (const ProtobufMessage* type :
         {pb::Any::descriptor(), pb::Api::descriptor(), pb::Duration::descriptor(), pb::Empty::descriptor(),
          pb::FieldMask::descriptor(), pb::FileOptions::descriptor(), pb::SourceContext::descriptor(),
          pb::StringValue::descriptor(), pb::Struct::descriptor(), pb::Timestamp::descriptor(),
          pb::Type::descriptor()}) {
        if (type->file()->name() == name) {
            pb::FileDescriptorProto file;
            type->file()->CopyTo(&file);
            std::ignore = add(name, toBase64(asBytes(file.SerializeAsString())));
        }
    }
    if (const auto found = unregisteredImports().find(name); found != unregisteredImports().end()) {
        std::ignore =
            add(name, fmt::format("syntax=\"proto3\";package {};{}", found->second.first, found->second.second));
    }
}

Result<void> ProtobufSchema::add(const std::string& name, std::string_view text) {
    m_root = m_pool->FindFileByName(name);
    pb::FileDescriptorProto file;
    if (auto parsed = m_root == nullptr ? parseProto(text, file) : Result<void>(); m_root != nullptr || !parsed) {
        return parsed;
    }
    file.set_name(name);
    for (const std::string& dependency : file.dependency()) {
        addBuiltIn(dependency);
        if (m_pool->FindFileByName(dependency) == nullptr) {
            m_pool->AllowUnknownDependencies();
        }
    }
    ProtobufErrors errors;
    m_root = m_pool->BuildFileCollectingErrors(file, &errors);
    return m_root != nullptr ? Result<void>() : failure(MessageId::Other, {errors.first});
}

std::vector<std::string> ProtobufSchema::importsOf(std::string_view text) {
    pb::FileDescriptorProto file;
    std::ignore = parseProto(text, file);
    return {file.dependency().begin(), file.dependency().end()};
}

const ProtobufMessage* ProtobufSchema::message(const std::string& name) const {
    const ProtobufMessage* found = m_pool->FindMessageTypeByName(std::string(m_root->package()) + '.' + name);
    return found != nullptr ? found : m_pool->FindMessageTypeByName(name);
}

const ProtobufMessage* ProtobufSchema::message(std::span<const std::int64_t> indexes, bool countsMapEntries) const {
    const ProtobufMessage* found = nullptr;
    for (const std::int64_t index : indexes) {
        const auto messages = messagesIn(*m_root, found, countsMapEntries);
        if (index < 0 || index >= std::ssize(messages)) {
            return nullptr;
        }
        found = messages[static_cast<std::size_t>(index)];
    }
    return found == nullptr || found->options().map_entry() ? nullptr : found;
}

std::vector<std::string> ProtobufSchema::messageNames(bool withMapEntries) const {
    std::vector<std::string> names;
    for (auto pending = messagesIn(*m_root, nullptr, withMapEntries); !pending.empty();) {
        names.emplace_back(nameOf(*pending.back()));
        const auto nested = messagesIn(*m_root, pending.back(), withMapEntries);
        pending.pop_back();
        pending.insert(pending.end(), nested.begin(), nested.end());
    }
    std::ranges::sort(names);
    return names;
}

std::vector<std::int64_t> ProtobufSchema::indexesOf(const ProtobufMessage& message) const {
    std::vector<std::int64_t> indexes;
    for (const ProtobufMessage* at = &message; at != nullptr && at->file() == m_root; at = at->containing_type()) {
        const auto siblings = messagesIn(*m_root, at->containing_type(), false);
        indexes.insert(indexes.begin(), std::ranges::find(siblings, at) - siblings.begin());
    }
    return indexes;
}

std::string_view ProtobufSchema::nameOf(const ProtobufMessage& message) {
    return {message.full_name().data(), message.full_name().size()};
}

}  // namespace brokerscope
