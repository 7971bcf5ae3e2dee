#include "core/proxy/error_response.h"

#include "core/codec/encoder.h"
#include "core/exchange/error_summary.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/request_frame.h"
#include "core/schema/api_keys.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Fetch and share session not found, invalid epoch, topic ID error and session limit.
constexpr std::array<std::int16_t, 6> kSessionErrors{70, 71, 106, 122, 123, 133};
// Kafka sets these to -1 beside an error, although their definitions have another default.
constexpr auto kUnknownOnError =
    std::to_array<std::string_view>({"baseOffset", "highWatermark", "committedOffset", "lowWatermark", "nodeId", "port",
                                     "producerId", "producerEpoch"});

bool hasErrorCode(const StructLayout& layout) {
    return std::ranges::any_of(layout.fields, [](const FieldLayout& field) {
        return isErrorCode(field) || (field.structure != nullptr && hasErrorCode(*field.structure));
    });
}

bool isPartitionNumber(const FieldSpec& field) {
    return field.jsonName == "index" || field.jsonName == "partition" || field.jsonName == "partitionIndex";
}

bool namesTheSame(const FieldSpec& a, const FieldSpec& b) {
    return a.jsonName == b.jsonName || (!a.entityType.empty() && a.entityType == b.entityType) ||
           (isPartitionNumber(a) && isPartitionNumber(b));
}

// The part of the request that one structure of the response is about: a structure, or an element of a list of keys.
struct RequestPart {
    const FieldLayout* array = nullptr;  // that it is an element of; null: the body
    const DraftValue* key = nullptr;
    const StructLayout* layout = nullptr;
    const DraftStruct* structure = nullptr;

    const FieldLayout* listFor(const FieldLayout& responseList) const {
        const FieldLayout* first = nullptr;
        for (const FieldLayout& field : fields()) {
            if (field.isArray && (first == nullptr || field.spec->jsonName == responseList.spec->jsonName)) {
                first = &field;
            }
        }
        return first;
    }

    std::span<const FieldLayout> fields() const {
        return layout != nullptr ? std::span<const FieldLayout>(layout->fields) : std::span<const FieldLayout>();
    }
};

void copyIdentity(const RequestPart& part, const StructLayout& layout, DraftStruct& response) {
    for (const FieldLayout& field : layout.fields) {
        if (field.isArray || field.structure != nullptr || field.spec->jsonName.starts_with("error") ||
            field.spec->jsonName == "timestamp") {
            continue;
        }
        if (part.key != nullptr && field.type == part.array->type) {
            response.fields[field.spec->index] = cloneValue(*part.key);
            return;
        }
        for (const FieldLayout& source : part.fields()) {
            const DraftValue& value = part.structure->fields[source.spec->index];
            if (!source.isArray && source.type == field.type && field.type != FieldType::Records &&
                namesTheSame(*source.spec, *field.spec) && !std::holds_alternative<DraftNull>(value)) {
                response.fields[field.spec->index] = cloneValue(value);
                break;
            }
        }
    }
}

class ErrorFiller {
public:
    ErrorFiller(std::int16_t code, bool prefersEntries) : m_code(code), m_prefersEntries(prefersEntries) {}

    // False: the code is nowhere in the structure.
    bool fill(const RequestPart& part, const StructLayout& layout, DraftStruct& response) const {
        if (part.array != nullptr) {
            copyIdentity(part, layout, response);
        }
        const auto list = std::ranges::find_if(layout.fields, [](const FieldLayout& field) {
            return field.isArray && field.structure != nullptr && hasErrorCode(*field.structure);
        });
        bool hasCode = list != layout.fields.end() && fillList(part, *list, response.fields[list->spec->index]);
        const bool skipsOwnCode = hasCode && m_prefersEntries;
        for (const FieldLayout& field : layout.fields) {
            if (isErrorCode(field) && !skipsOwnCode) {
                response.fields[field.spec->index] = std::int64_t{m_code};
                hasCode = true;
            } else if (m_code != 0 && std::ranges::count(kUnknownOnError, field.spec->jsonName) > 0 &&
                       std::holds_alternative<std::monostate>(response.fields[field.spec->index])) {
                response.fields[field.spec->index] = std::int64_t{-1};
            } else if (m_code != 0 && field.nullable && field.spec->jsonName == "protocolName") {
                response.fields[field.spec->index] = DraftNull();
            } else if (field.type == FieldType::Records) {
                response.fields[field.spec->index] = ByteBuffer();  // librdkafka rejects null
            } else if (field.spec->jsonName == "currentLeader" && field.structure != nullptr && !field.spec->tag) {
                // The share APIs' default would name broker 0 as the new leader.
                auto leader = std::make_unique<DraftStruct>(makeStruct(*field.structure->spec));
                setField(*leader, "LeaderId", std::int64_t{-1});
                setField(*leader, "LeaderEpoch", std::int64_t{-1});
                response.fields[field.spec->index] = std::move(leader);
            }
        }
        return hasCode;
    }

private:
    bool fillList(const RequestPart& part, const FieldLayout& list, DraftValue& target) const {
        const FieldLayout* source = part.listFor(list);
        const auto* requested =
            source != nullptr ? std::get_if<std::unique_ptr<DraftArray>>(&part.structure->fields[source->spec->index])
                              : nullptr;
        if (requested == nullptr) {
            return false;
        }
        bool hasCode = false;
        auto entries = std::make_unique<DraftArray>();
        for (const DraftValue& element : (*requested)->elements) {
            const auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&element);
            auto entry = std::make_unique<DraftStruct>(makeStruct(*list.structure->spec));
            hasCode |= fill(structure != nullptr ? RequestPart{source, nullptr, source->structure, structure->get()}
                                                 : RequestPart{source, &element},
                            *list.structure, *entry);
            entries->elements.emplace_back(std::move(entry));
        }
        target = std::move(entries);
        return hasCode;
    }

    std::int16_t m_code;
    bool m_prefersEntries;
};

}  // namespace

FrameBytes errorResponse(const SchemaRegistry& registry, const SchemaChoice& choice, const ValueTree& request,
                         std::int16_t errorCode) {
    const auto draft = request.hasErrors() ? std::nullopt : frameDraftFromTree(request);
    const FrameFacts facts = frameFacts(*request.bytes);
    if (!draft || !facts.apiKey) {
        return nullptr;
    }
    const auto layout = registry.response(*facts.apiKey, *facts.apiVersion, choice);
    const auto headerLayout =
        registry.responseHeaderVersion(*facts.apiKey, *facts.apiVersion, choice).and_then([&registry](int version) {
            return registry.responseHeader(version);
        });
    if (!layout || !headerLayout) {
        return nullptr;
    }
    ValueDraft header = ValueDraft::fromDefaults((*headerLayout)->spec);
    setField(header.root, "CorrelationId", std::int64_t{*facts.correlationId});
    ValueDraft body = ValueDraft::fromDefaults((*layout)->spec);
    // The top-level code of these is about the fetch session or the connection, not about the entries.
    const bool isFetch = facts.apiKey == api_key::kFetch || facts.apiKey == api_key::kShareFetch;
    const bool prefersEntries = isFetch || facts.apiKey == api_key::kMetadata;
    const bool isOfSession = isFetch && std::ranges::count(kSessionErrors, errorCode) > 0;
    const RequestPart whole{nullptr, nullptr, isOfSession ? nullptr : request.layouts.back()->root, &draft->body.root};
    return ErrorFiller(errorCode, prefersEntries).fill(whole, *(*layout)->root, body.root)
               ? encodeFrame(*headerLayout, header, *layout, body)->bytes
               : nullptr;
}

}  // namespace brokerscope
