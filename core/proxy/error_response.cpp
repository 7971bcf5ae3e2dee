#include "core/proxy/error_response.h"

#include "core/codec/encoder.h"
#include "core/exchange/error_summary.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <set>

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
           (isPartitionNumber(a) && isPartitionNumber(b)) || (a.jsonName == "name" && b.jsonName == "user");
}

bool isOfUsers(const FieldLayout& list) {
    return list.structure->fields.front().spec->jsonName == "user";
}

bool namesTopic(const StructLayout* layout) {
    return layout != nullptr && std::ranges::any_of(layout->fields, [](const FieldLayout& field) {
               return !field.isArray && field.spec->entityType == "topicName";
           });
}

// The part of the request that one structure of the response is about: a structure, or an element of a list of keys.
struct RequestPart {
    const FieldLayout* array = nullptr;  // that it is an element of; null: the body
    const DraftValue* key = nullptr;
    const StructLayout* layout = nullptr;
    const DraftStruct* structure = nullptr;

    // The elements of the list with the name of `responseList`, or else of the first list. Users have several.
    std::vector<RequestPart> partsFor(const FieldLayout& responseList) const {
        auto source = std::ranges::find_if(fields(), [&responseList](const FieldLayout& field) {
            return field.spec->jsonName == responseList.spec->jsonName;
        });
        if (source == fields().end()) {
            source = std::ranges::find_if(fields(), &FieldLayout::isArray);
        }
        std::vector<RequestPart> parts;
        for (auto field = source; field != fields().end() && (field == source || isOfUsers(responseList)); ++field) {
            if (const auto* list = std::get_if<std::unique_ptr<DraftArray>>(&structure->fields[field->spec->index])) {
                addElements(*field, **list, responseList, parts);
            }
        }
        return parts;
    }

    static void addElements(const FieldLayout& field, const DraftArray& list, const FieldLayout& responseList,
                            std::vector<RequestPart>& parts) {
        // AlterReplicaLogDirs has its topics inside of folders, and its response has not.
        const bool isDeeper = namesTopic(responseList.structure) && field.structure != nullptr &&
                              !namesTopic(field.structure) &&
                              std::ranges::any_of(field.structure->fields, namesTopic, &FieldLayout::structure);
        for (const DraftValue& element : list.elements) {
            const auto* inner = std::get_if<std::unique_ptr<DraftStruct>>(&element);
            const RequestPart part = inner != nullptr ? RequestPart{&field, nullptr, field.structure, inner->get()}
                                                      : RequestPart{&field, &element};
            if (isDeeper) {
                std::ranges::copy(part.partsFor(responseList), std::back_inserter(parts));
            } else {
                parts.push_back(part);
            }
        }
    }

    std::span<const FieldLayout> fields() const {
        return layout != nullptr ? std::span<const FieldLayout>(layout->fields) : std::span<const FieldLayout>();
    }
};

void copyIdentity(const RequestPart& part, const StructLayout& layout, DraftStruct& response) {
    for (const FieldLayout& field : layout.fields) {
        if (field.isArray && field.spec->jsonName == "entity") {
            auto entity = std::make_unique<DraftArray>();
            for (const RequestPart& component : part.partsFor(field)) {
                auto copy = std::make_unique<DraftStruct>(makeStruct(*field.structure->spec));
                copyIdentity(component, *field.structure, *copy);
                entity->elements.emplace_back(std::move(copy));
            }
            response.fields[field.spec->index] = std::move(entity);
        }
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
                namesTheSame(*source.spec, *field.spec) &&
                (field.nullable || !std::holds_alternative<DraftNull>(value))) {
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
        bool hasCode = false;
        auto entries = std::make_unique<DraftArray>();
        std::set<std::string> users;
        for (const RequestPart& requested : part.partsFor(list)) {
            auto entry = std::make_unique<DraftStruct>(makeStruct(*list.structure->spec));
            hasCode |= fill(requested, *list.structure, *entry);
            // A user has one result for all of its credentials.
            const FieldSpec& first = *list.structure->fields.front().spec;
            const auto* user = std::get_if<DraftText>(&entry->fields[first.index]);
            if (!isOfUsers(list) || user == nullptr || users.insert(user->bytes).second) {
                entries->elements.emplace_back(std::move(entry));
            }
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
