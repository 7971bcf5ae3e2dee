#include "core/proxy/partial_error.h"
#include <utility>

#include "core/codec/encoder.h"
#include <algorithm>

namespace brokerscope {
namespace {

using EntryArray = std::unique_ptr<DraftArray>;
using EntryStruct = std::unique_ptr<DraftStruct>;

// Below the top level, entries are topics or partitions; replicas and settings are not.
bool isEntryList(const FieldSpec& field, bool isTop) {
    return field.isArray && !field.tag &&
           (isTop || field.jsonName == "topics" || field.jsonName.starts_with("partition"));
}

// Null: it has no entries.
std::vector<DraftValue>* entriesOf(DraftStruct& structure, bool isTop) {
    for (const FieldSpec& field : structure.spec->fields) {
        const auto* array = std::get_if<EntryArray>(&structure.fields[field.index]);
        if (isEntryList(field, isTop) && array != nullptr && !(*array)->elements.empty()) {
            return &(*array)->elements;
        }
    }
    return nullptr;
}

// `keeps` is called for each innermost entry, while that is the only one. False: none is left.
bool filterEntries(DraftStruct& structure, bool isTop, const std::function<bool()>& keeps) {
    std::vector<DraftValue>* entries = entriesOf(structure, isTop);
    if (entries == nullptr) {
        return keeps();
    }
    std::vector<DraftValue> remaining;
    for (DraftValue& entry : std::exchange(*entries, std::vector<DraftValue>(1))) {
        DraftValue& only = entries->front() = std::move(entry);
        const auto* inner = std::get_if<EntryStruct>(&only);
        if (inner != nullptr ? filterEntries(**inner, false, keeps) : keeps()) {
            remaining.push_back(std::move(only));
        }
    }
    *entries = std::move(remaining);
    return !entries->empty();
}

// A request may name a topic by only one of its name and its id.
bool isSameEntry(const DraftStruct& entry, const DraftStruct& error) {
    return std::ranges::all_of(entry.spec->fields, [&](const FieldSpec& field) {
        const auto isEqual = [&]<typename Value>(const Value& unset) {
            const auto* own = std::get_if<Value>(&entry.fields[field.index]);
            const auto* other = std::get_if<Value>(&error.fields[field.index]);
            return own == nullptr || other == nullptr || *other == unset || *own == *other;
        };
        const bool isPartition =
            field.jsonName == "index" || field.jsonName == "partition" || field.jsonName == "partitionIndex";
        return isPartition ? isEqual(std::int64_t{-1})
                           : field.jsonName.starts_with("error") || (isEqual(DraftText()) && isEqual(Uuid()));
    });
}

// False: `errors` has no entries.
bool mergeEntries(DraftStruct& target, DraftStruct& errors, bool isTop) {
    std::vector<DraftValue>* added = entriesOf(errors, isTop);
    if (added == nullptr) {
        return false;
    }
    const auto field = std::ranges::find_if(errors.fields, [added](const DraftValue& value) {
        return std::holds_alternative<EntryArray>(value) && &std::get<EntryArray>(value)->elements == added;
    });
    DraftValue& list = target.fields[static_cast<std::size_t>(field - errors.fields.begin())];
    if (!std::holds_alternative<EntryArray>(list)) {
        list = std::make_unique<DraftArray>();
    }
    std::vector<DraftValue>& entries = std::get<EntryArray>(list)->elements;
    for (DraftValue& value : *added) {
        DraftStruct& error = *std::get<EntryStruct>(value);
        const auto same = std::ranges::find_if(
            entries, [&error](const DraftValue& one) { return isSameEntry(*std::get<EntryStruct>(one), error); });
        if (same == entries.end()) {
            entries.push_back(std::move(value));
        } else if (!mergeEntries(*std::get<EntryStruct>(*same), error, false)) {
            *same = std::move(value);
        }
    }
    return true;
}

}  // namespace

SplitRequest splitRequest(const ValueTree& request, const std::function<bool(const FrameBytes&)>& matches) {
    const auto part = [&](bool isMatching) -> FrameBytes {
        auto draft = request.hasErrors() ? std::nullopt : frameDraftFromTree(request);
        const auto encode = [&] {
            return encodeFrame(request.layouts.front(), draft->header, request.layouts.back(), draft->body)->bytes;
        };
        return draft && filterEntries(draft->body.root, true, [&] { return matches(encode()) == isMatching; })
                   ? encode()
                   : nullptr;
    };
    return {part(true), part(false)};
}

FrameBytes withErrorEntries(const ValueTree& response, const ValueTree& errors) {
    auto added = frameDraftFromTree(errors);
    return editFrame(response,
                     [&added](DraftStruct& body) { return added && mergeEntries(body, added->body.root, true); });
}

}  // namespace brokerscope
