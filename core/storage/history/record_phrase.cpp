#include "core/storage/history/record_phrase.h"

#include "core/base/strings/utf8.h"
#include "core/records/record_trees.h"
#include "core/storage/consumer_offsets/group_operation.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <cctype>

namespace brokerscope {
namespace {

constexpr std::string_view kTopicIdField = "topicId";

const RecordTypeFacts* typeFactsOf(const TopicRecord& record) {
    return record.topic != nullptr && record.type ? record.topic->find(*record.type) : nullptr;
}

bool hasPhrase(const RecordTypeFacts* facts) {
    return facts != nullptr && !facts->subject.empty();
}

std::shared_ptr<const ValueTree> phraseTree(const TopicRecord& record, const RecordView& view, const Limits& limits) {
    const bool isKeyed = record.topic->form == RecordForm::Keyed;
    const TopicRecordPart& part = isKeyed ? record.key : record.value;
    const NullableBytes& content = isKeyed ? view.key : view.value;
    if (content.isNull || part.layout == nullptr) {
        return nullptr;
    }
    return decodeWithin(part.layout, std::make_shared<const ByteBuffer>(content.bytes.begin(), content.bytes.end()),
                        {BufferId::Main, part.fieldsAt, content.bytes.size() - part.fieldsAt}, limits);
}

// Nothing: the version lacks the field, or it could not be read.
std::optional<std::string> fieldText(const NodeRef& node) {
    if (node.isNull()) {
        return "null";
    }
    switch (node.kind()) {
        case NodeKind::Scalar:
            return std::to_string(node.node().integer);
        case NodeKind::Uuid:
            return Uuid::fromBytes(node.content()).toString();
        case NodeKind::String:
            return displayUtf8(node.content());
        default:
            return std::nullopt;
    }
}

std::string phraseText(const NodeRef& node, const std::string& path, const std::string& text,
                       const TopicNameOf& nameOf) {
    if (nameOf && node.kind() == NodeKind::Uuid && path == kTopicIdField) {
        return nameOf(Uuid::fromBytes(node.content())).value_or(text);
    }
    return text;
}

}  // namespace

const std::string* RecordPhrase::field(std::string_view path) const {
    const auto found = std::ranges::find(fields, path, &std::pair<std::string, std::string>::first);
    return found == fields.end() ? nullptr : &found->second;
}

const std::string* RecordPhrase::group() const {
    const std::string* group = field("group");
    return group != nullptr ? group : field("groupId");
}

RecordPhrase phraseOf(const TopicRecord& record, const RecordView& view, const TopicNameOf& nameOf,
                      const Limits& limits) {
    return hasPhrase(typeFactsOf(record)) ? phraseOf(record, phraseTree(record, view, limits), nameOf) : RecordPhrase();
}

RecordPhrase phraseOf(const TopicRecord& record, const std::shared_ptr<const ValueTree>& tree,
                      const TopicNameOf& nameOf) {
    RecordPhrase subject;
    const RecordTypeFacts* facts = typeFactsOf(record);
    if (tree == nullptr || !hasPhrase(facts)) {
        return subject;
    }
    const NodeRef root = NodeRef::root(tree);
    for (const SubjectPiece& piece : facts->subject) {
        if (!piece.isField) {
            subject.text += piece.text;
            continue;
        }
        const auto node = root.find(piece.text);
        const auto text = node ? fieldText(*node) : std::nullopt;
        if (!text) {
            return {};
        }
        subject.text += phraseText(*node, piece.text, *text, nameOf);
        subject.fields.emplace_back(piece.text, *text);
    }
    return subject;
}

std::string withTopicNames(std::string_view text, const TopicNameOf& nameOf) {
    constexpr std::size_t kIdLetters = 22;
    const auto isOfId = [](unsigned char letter) {
        return std::isalnum(letter) != 0 || letter == '-' || letter == '_';
    };
    std::string named;
    auto copied = text.begin();
    for (auto at = text.begin(); nameOf && at != text.end();) {
        const auto begin = std::find_if(at, text.end(), isOfId);
        at = std::find_if_not(begin, text.end(), isOfId);
        const std::string_view word(begin, at);
        const Uuid id = word.size() == kIdLetters ? Uuid::fromString(word).value_or(Uuid()) : Uuid();
        if (const auto name = id.isZero() ? std::nullopt : nameOf(id)) {
            named.append(copied, at).append(" (").append(*name).append(")");
            copied = at;
        }
    }
    return named.append(copied, text.end());
}

std::string tombstoneMeaning(const TopicRecord& record, const RecordPhrase& phrase) {
    if (!record.isTombstone || phrase.text.empty() || record.topic->topic != kOffsetsTopic) {
        return {};
    }
    if (const std::string* member = phrase.field("memberId")) {
        return "member " + *member + " left, or was removed or replaced";
    }
    switch (static_cast<GroupRecordType>(record.type.value_or(-1))) {
        case GroupRecordType::LegacyOffsetCommit:
        case GroupRecordType::OffsetCommit:
            return "explicitly, with its topic, or by expiry (offsets.retention.minutes)";
        case GroupRecordType::RegularExpression:
        case GroupRecordType::ConsumerTopics:
            return {};
        default:
            return "the group was deleted, expired, or changed its type";
    }
}

}  // namespace brokerscope
