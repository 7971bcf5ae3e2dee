#include "core/payloads/formats/protobuf_schema.h"

#include "core/base/strings/base64.h"
#include "core/payloads/formats/protobuf_imports.h"

#include <algorithm>
#include <fmt/format.h>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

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

// Java registers a map as a message with "option map_entry = true". The parser rejects that option from release 25 on,
// so it passes under another name of the same length, which keeps the columns of errors.
constexpr std::string_view kMapEntryOption = "map_entry";
constexpr std::string_view kMapEntryStandIn = "mapEntry_";

std::string withMapEntryStandIn(std::string_view source) {
    std::string text(source);
    for (std::size_t at = source.find(kMapEntryOption, 1); at != std::string_view::npos;
         at = source.find(kMapEntryOption, at + 1)) {
        const std::size_t end = source.find_last_not_of(" \t\r\n", at - 1) + 1;
        if (end < at && source.substr(0, end).ends_with("option")) {
            text.replace(at, kMapEntryStandIn.size(), kMapEntryStandIn);
        }
    }
    return text;
}

// Turns the stand-in into the real option, and collects the entry types that the parser has added itself.
void restoreMapEntries(pb::DescriptorProto& message, const std::string& scope, std::vector<std::string>& implied) {
    const std::string name = scope.empty() ? message.name() : scope + '.' + message.name();
    if (message.options().map_entry()) {
        implied.push_back(name);
    }
    for (int i = message.options().uninterpreted_option_size(); i-- > 0;) {
        const pb::UninterpretedOption& option = message.options().uninterpreted_option(i);
        if (option.name_size() == 1 && option.name(0).name_part() == kMapEntryStandIn) {
            message.mutable_options()->set_map_entry(option.identifier_value() == "true");
            message.mutable_options()->mutable_uninterpreted_option()->DeleteSubrange(i, 1);
        }
    }
    for (pb::DescriptorProto& nested : *message.mutable_nested_type()) {
        restoreMapEntries(nested, name, implied);
    }
}

// Returns the entry types that `map<K, V>` implies. A descriptor has none: Java turns all of its types into text.
Result<std::vector<std::string>> parseProto(std::string_view text, pb::FileDescriptorProto& file) {
    ProtobufErrors errors;
    std::vector<std::string> implied;
    if (const auto bytes = fromBase64(text.substr(0, text.find_last_not_of("\r\n") + 1));
        bytes && file.ParseFromString(std::string(asText(*bytes)))) {
        return implied;
    }
    if (isNestedTooDeeply(text)) {
        return failure(MessageId::Other, {"nested too deeply"});
    }
    file.Clear();
    const std::string source = withMapEntryStandIn(text);
    pb::io::ArrayInputStream input(source.data(), static_cast<int>(source.size()));
    pb::io::Tokenizer tokens(&input, &errors);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    if (!parser.Parse(&tokens, &file) || !errors.first.empty()) {
        return failure(MessageId::Other, {errors.first});
    }
    for (pb::DescriptorProto& message : *file.mutable_message_type()) {
        restoreMapEntries(message, file.package(), implied);
    }
    return implied;
}

}  // namespace

ProtobufSchema::ProtobufSchema() : m_pool(std::make_unique<pb::DescriptorPool>()) {}
ProtobufSchema::~ProtobufSchema() = default;

Result<void> ProtobufSchema::add(const std::string& name, std::string_view text) {
    m_root = m_pool->FindFileByName(name);
    if (m_root != nullptr) {
        return {};
    }
    pb::FileDescriptorProto file;
    const auto implied = parseProto(text, file);
    if (!implied) {
        return std::unexpected(implied.error());
    }
    m_impliedEntries.insert(implied->begin(), implied->end());
    file.set_name(name);
    for (const std::string& dependency : file.dependency()) {
        if (const std::string builtIn = builtInImport(dependency); !builtIn.empty()) {
            std::ignore = add(dependency, builtIn);
        }
        if (m_pool->FindFileByName(dependency) == nullptr) {
            m_pool->AllowUnknownDependencies();
        }
    }
    ProtobufErrors errors;
    m_root = m_pool->BuildFileCollectingErrors(file, &errors);
    return m_root != nullptr ? Result<void>() : failure(MessageId::Other, {errors.first});
}

std::vector<const ProtobufMessage*> ProtobufSchema::messagesIn(const ProtobufMessage* parent,
                                                               MapEntries counted) const {
    std::vector<const ProtobufMessage*> messages;
    for (int i = 0; i < (parent != nullptr ? parent->nested_type_count() : m_root->message_type_count()); ++i) {
        const ProtobufMessage* message = parent != nullptr ? parent->nested_type(i) : m_root->message_type(i);
        if (!message->options().map_entry() || counted == MapEntries::All ||
            (counted == MapEntries::Declared && !m_impliedEntries.contains(nameOf(*message)))) {
            messages.push_back(message);
        }
    }
    return messages;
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

const ProtobufMessage* ProtobufSchema::message(std::span<const std::int64_t> indexes, MapEntries counted) const {
    const ProtobufMessage* found = nullptr;
    for (const std::int64_t index : indexes) {
        const auto messages = messagesIn(found, counted);
        if (index < 0 || index >= std::ssize(messages)) {
            return nullptr;
        }
        found = messages[static_cast<std::size_t>(index)];
    }
    return found == nullptr || found->options().map_entry() ? nullptr : found;
}

std::vector<std::string> ProtobufSchema::messageNames(bool withMapEntries) const {
    std::vector<std::string> names;
    const MapEntries counted = withMapEntries ? MapEntries::All : MapEntries::None;
    for (auto pending = messagesIn(nullptr, counted); !pending.empty();) {
        names.emplace_back(nameOf(*pending.back()));
        const auto nested = messagesIn(pending.back(), counted);
        pending.pop_back();
        pending.insert(pending.end(), nested.begin(), nested.end());
    }
    std::ranges::sort(names);
    return names;
}

std::vector<std::int64_t> ProtobufSchema::indexesOf(const ProtobufMessage& message) const {
    std::vector<std::int64_t> indexes;
    for (const ProtobufMessage* at = &message; at != nullptr && at->file() == m_root; at = at->containing_type()) {
        const auto siblings = messagesIn(at->containing_type(), MapEntries::Declared);
        indexes.insert(indexes.begin(), std::ranges::find(siblings, at) - siblings.begin());
    }
    return indexes;
}

std::string_view ProtobufSchema::nameOf(const ProtobufMessage& message) {
    return {message.full_name().data(), message.full_name().size()};
}

}  // namespace brokerscope
