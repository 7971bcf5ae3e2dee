#include "core/proxy/message_edits.h"

#include "core/codec/encoder.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/default_value.h"
#include "core/schema/definitions/field_path.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using DraftVisitor = std::function<void(DraftValue&, const FieldSpec&)>;

void visitBelow(DraftValue& value, const FieldSpec& field, std::span<const PathStep> rest, const DraftVisitor& visit) {
    if (rest.empty()) {
        visit(value, field);
    } else if (auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&value)) {
        visitDraftValues(**structure, rest, visit);
    } else if (auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value)) {
        std::int64_t index = 0;
        for (DraftValue& element : (*array)->elements) {
            if (rest.front().accepts(index++)) {
                visitBelow(element, field, rest.subspan(1), visit);
            }
        }
    }
}

std::int64_t draftInteger(const DraftStruct& structure, std::string_view name) {
    const auto* value = std::get_if<std::int64_t>(&structure.fields[structure.spec->find(name)->index]);
    return value != nullptr ? *value : 0;
}

void hideApis(DraftStruct& apiVersions, bool hidesFeatures) {
    for (const FieldSpec& field : apiVersions.spec->fields) {
        DraftValue& value = apiVersions.fields[field.index];
        auto* list = std::get_if<std::unique_ptr<DraftArray>>(&value);
        if (list != nullptr && field.jsonName == "apiKeys") {
            std::erase_if((*list)->elements, [](const DraftValue& entry) {
                return draftInteger(*std::get<std::unique_ptr<DraftStruct>>(entry), "maxVersion") == kHiddenApi;
            });
        } else if (hidesFeatures && field.jsonName.find("Features") != std::string::npos) {
            value = DraftValue();
        }
    }
}

}  // namespace

FrameBytes editFrame(const ValueTree& frame, const std::function<bool(DraftStruct& body)>& edit) {
    auto draft = frame.hasErrors() ? std::nullopt : frameDraftFromTree(frame);
    if (!draft || !edit(draft->body.root)) {
        return nullptr;
    }
    return encodeFrame(frame.layouts.front(), draft->header, frame.layouts.back(), draft->body)->bytes;
}

void visitDraftValues(DraftStruct& structure, std::span<const PathStep> path, const DraftVisitor& visit) {
    if (const FieldSpec* field = path.empty() ? nullptr : structure.spec->find(path.front().name)) {
        visitBelow(structure.fields[field->index], *field, path.subspan(1), visit);
    }
}

FrameBytes withVersionCaps(const ValueTree& response, const VersionCaps& caps,
                           const std::function<void(std::int16_t, std::int64_t)>& onCap) {
    static const FilterPath kEntries = *FilterPath::parse("apiKeys[]");
    return editFrame(response, [&](DraftStruct& body) {
        bool isCapped = false;
        visitDraftValues(body, kEntries.steps, [&](DraftValue& value, const FieldSpec&) {
            DraftStruct& entry = *std::get<std::unique_ptr<DraftStruct>>(value);
            const auto key = static_cast<std::int16_t>(draftInteger(entry, "apiKey"));
            const auto cap = caps.find(caps.contains(key) ? key : kOtherApis);
            const std::int64_t listed = draftInteger(entry, "maxVersion");
            if (cap == caps.end() || listed <= cap->second) {
                return;
            }
            setField(entry, "MaxVersion", std::int64_t{cap->second});
            setField(entry, "MinVersion", std::min<std::int64_t>(cap->second, draftInteger(entry, "minVersion")));
            isCapped = true;
            if (onCap) {
                onCap(key, listed);
            }
        });
        hideApis(body, caps.contains(kOtherApis));
        return isCapped;
    });
}

}  // namespace brokerscope
