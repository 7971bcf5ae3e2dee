#include "core/exchange/summary/topic_bytes.h"

#include "core/codec/frame_walk.h"
#include "core/codec/null_sink.h"
#include "core/exchange/topic_names.h"
#include "core/schema/overlays/field_meaning.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool isOfEntity(const FieldLayout& field, std::string_view entity) {
    const FieldSpec& spec = *field.spec;
    return (spec.meaning != nullptr && !spec.meaning->entity.empty() ? spec.meaning->entity : spec.entityType) ==
           entity;
}

class TopicBytesSink : public NullSink {
public:
    TopicBytesSink(ByteView bytes, const TopicNames* names, std::vector<TopicBytes>& topics)
        : m_bytes(bytes), m_names(names), m_topics(topics) {}

    void beginStruct(const FieldLayout* field, std::uint32_t /*offset*/, std::uint8_t /*prefixSize*/) {
        m_isNamed = false;
        const std::string_view name = field != nullptr ? std::string_view(field->spec->name) : std::string_view();
        if (m_skippedDepth > 0 || name == "ForgottenTopicsData" || name.ends_with("Cursor")) {
            ++m_skippedDepth;
        }
    }

    void endStruct(std::uint32_t /*end*/) { m_skippedDepth -= m_skippedDepth > 0 ? 1 : 0; }

    void uuid(const FieldLayout* field, std::uint32_t offset) {
        if (m_skippedDepth > 0 || m_isNamed || !isOfEntity(*field, "topicId")) {
            return;
        }
        if (const Uuid id = Uuid::fromBytes(m_bytes.subspan(offset, sizeof(Uuid))); !id.isZero()) {
            auto name = m_names != nullptr ? m_names->name(id) : std::nullopt;
            m_topics.push_back({name ? std::move(*name) : id.toString()});
            m_idEnd = offset + sizeof(Uuid);
        }
    }

    void blob(const FieldLayout* field, NodeKind kind, std::uint32_t offset, std::uint8_t prefixSize,
              std::uint32_t size, bool /*isNull*/) {
        const ByteView content = m_bytes.subspan(offset + prefixSize, size - prefixSize);
        if (kind == NodeKind::Records && !m_topics.empty()) {
            m_topics.back().recordBytes += content.size();
        } else if (kind == NodeKind::String && m_skippedDepth == 0 && !content.empty() &&
                   isOfEntity(*field, "topicName")) {
            // A name replaces the id that stands before it.
            if (offset == m_idEnd) {
                m_topics.pop_back();
            }
            m_topics.push_back({std::string(asText(content))});
            m_isNamed = !field->isArray;
        }
    }

private:
    ByteView m_bytes;
    const TopicNames* m_names;
    std::vector<TopicBytes>& m_topics;
    int m_skippedDepth = 0;
    bool m_isNamed = false;  // the current structure
    std::size_t m_idEnd = 0;
};

}  // namespace

void readTopicBytes(const SchemaRegistry& registry, const Exchange& exchange, std::vector<TopicBytes>& topics) {
    topics.clear();
    // An incremental Fetch names its topics only in the response.
    const bool readsResponse =
        (exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch) && exchange.response != nullptr;
    const auto& frame = readsResponse ? exchange.response : exchange.request;
    if (frame == nullptr || !exchange.apiKey || exchange.saslMechanism) {
        return;
    }
    const Limits limits;
    TopicBytesSink sink(*frame, exchange.topicNames.get(), topics);
    FrameWalk<TopicBytesSink> walk(*frame, 0, sink, limits);
    if (readsResponse) {
        walk.responseFrame(registry, *exchange.apiKey, exchange.apiVersion.value_or(0), {});
    } else {
        walk.requestFrame(registry, {});
    }
    std::ranges::sort(topics, {}, &TopicBytes::topic);
    for (std::size_t at = topics.size(); at-- > 1;) {
        if (topics[at].topic == topics[at - 1].topic) {
            topics[at - 1].recordBytes += topics[at].recordBytes;
        }
    }
    topics.erase(std::ranges::unique(topics, {}, &TopicBytes::topic).begin(), topics.end());
}

}  // namespace brokerscope
