#pragma once

#include "core/base/strings/utf8.h"
#include "core/codec/null_sink.h"
#include "core/exchange/topic_names.h"
#include "core/schema/overlays/field_meaning.h"

namespace brokerscope {

// Adds to a sink that `names` learns from each structure of the body that has a topic's name and its id. Borrows the
// bytes of the walk, and the names.
template <class Sink>
class TopicNameSink : public Sink {
public:
    TopicNameSink(ByteView bytes, TopicNames& names) : m_bytes(bytes), m_names(names) {}

    // Whether the message that began has such a structure.
    bool mayLearn() const { return !m_topics.empty(); }

    void beginMessage(const std::shared_ptr<const MessageLayout>& layout, bool isHeader) {
        Sink::beginMessage(layout, isHeader);
        m_topics.clear();
        for (const auto& structure : layout->structs) {
            Topic topic{structure.get()};
            findFields(structure->fields, topic);
            findFields(structure->tagged, topic);
            if (topic.nameField != nullptr && topic.idField != nullptr) {
                m_topics.push_back(topic);
            }
        }
    }
    void beginStruct(const FieldLayout* field, std::uint32_t offset, std::uint8_t prefixSize) {
        Sink::beginStruct(field, offset, prefixSize);
        for (Topic& topic : m_topics) {
            if (field != nullptr && field->structure == topic.structure) {
                topic.name = topic.id = {};
            }
        }
    }
    void uuid(const FieldLayout* field, std::uint32_t offset) {
        Sink::uuid(field, offset);
        for (Topic& topic : m_topics) {
            if (field == topic.idField) {
                topic.id = m_bytes.subspan(offset, sizeof(Uuid));
                learnIfComplete(topic);
            }
        }
    }
    void blob(const FieldLayout* field, NodeKind kind, std::uint32_t offset, std::uint8_t prefixSize,
              std::uint32_t size, bool isNull) {
        Sink::blob(field, kind, offset, prefixSize, size, isNull);
        for (Topic& topic : m_topics) {
            if (field == topic.nameField) {
                topic.name = m_bytes.subspan(offset + prefixSize, size - prefixSize);
                learnIfComplete(topic);
            }
        }
    }

private:
    // A structure that names topics, and what has been read of the current one.
    struct Topic {
        const StructLayout* structure = nullptr;
        const FieldLayout* nameField = nullptr;
        const FieldLayout* idField = nullptr;
        ByteView name = {};
        ByteView id = {};
    };

    static void findFields(const std::vector<FieldLayout>& fields, Topic& topic) {
        for (const FieldLayout& field : fields) {
            const FieldMeaning* meaning = field.spec->meaning;
            if (meaning == nullptr || field.isArray) {
                continue;
            }
            if (field.type == FieldType::String && meaning->entity == "topicName") {
                topic.nameField = &field;
            } else if (field.type == FieldType::Uuid && meaning->entity == "topicId") {
                topic.idField = &field;
            }
        }
    }

    void learnIfComplete(const Topic& topic) {
        if (topic.name.empty() || topic.id.empty()) {
            return;
        }
        if (firstInvalidUtf8(topic.name)) {
            m_names.learn(Uuid::fromBytes(topic.id), displayUtf8(topic.name));
        } else {
            m_names.learn(Uuid::fromBytes(topic.id), asText(topic.name));
        }
    }

    ByteView m_bytes;
    TopicNames& m_names;
    std::vector<Topic> m_topics;
};

}  // namespace brokerscope
