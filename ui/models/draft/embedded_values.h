#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/document/document.h"
#include "core/records/writing/editable_body.h"
#include "core/value/draft/draft_elements.h"

#include <functional>
#include <set>

namespace brokerscope {

// A form has an *expanded* body. There a `records` field is an array of batches (batch_form.h), and a bytes field with
// a subscription or an assignment is that structure, with its version as one more field. Everything outside the form
// gets the *collapsed* body, in which both are bytes again. GUI thread.

// What all drafts of one model share.
struct DraftContext {
    std::function<DocumentContext()> document;                // with a registry
    std::shared_ptr<const ClusterSnapshot> cluster;           // for topics that have only a name; may be null
    std::int64_t nowMs = 0;                                   // for records without a timestamp
    std::set<std::int64_t> automaticTimes{kUnsetRecordTime};  // and all that `nowMs` has been

    void setNow(std::int64_t ms) {
        nowMs = ms;
        automaticTimes.insert(ms);
    }
};

// The structure of an expanded bytes field.
struct EmbeddedSpec : StructSpec {
    std::shared_ptr<const MessageSpec> message;
};

// The definitions that a bytes field may hold behind an int16 version.
std::vector<std::shared_ptr<const MessageSpec>>
embeddableSpecs(const SchemaRegistry& registry, const MessageSpec& message, const std::string& path, int version);
DraftValue blankEmbedded(const std::shared_ptr<const MessageSpec>& spec);  // at its newest version
// The draft of an expanded bytes field, without its version.
ValueDraft embeddedDraft(const DraftStruct& structure);
int embeddedVersion(const DraftStruct& structure);
// Of that version alone, to annotate its bytes.
const std::shared_ptr<const MessageLayout>& embeddedVersionLayout();

// Replaces bytes by what they hold. Bytes that no definition gives again stay as they are.
void expandBody(ValueDraft& body, int version, const DraftContext& context);
DraftValue expandedValue(const MessageSpec& message, const FieldSpec& field, const std::string& path, ByteBuffer bytes,
                         int version, const DraftContext& context);

// Stores the bytes of batches that were edited. False: the body has nothing expanded.
bool encodeBatches(ValueDraft& body, std::int64_t nowMs);
// Both need those bytes.
ValueDraft collapsedBody(const ValueDraft& body);
ByteBuffer collapsedBytes(const DraftValue& value);
// The collapsed body to store: records without a timestamp have kUnsetRecordTime wherever JSON can list them.
ValueDraft storableBody(const ValueDraft& body);

// Calls visit(structure, field, path) from the top, and goes below a structure if it returns true. The field of the
// root is null.
template <typename Struct, typename Visit>
void visitDraftStructs(Struct& structure, const FieldSpec* owner, std::string& path, const Visit& visit) {
    if (!visit(structure, owner, path)) {
        return;
    }
    const std::size_t size = path.size();
    for (const FieldSpec& field : structure.spec->fields) {
        const DraftValue& value = structure.fields[field.index];
        const DraftArray* array = arrayIn(value);
        const std::span<const DraftValue> inner = array != nullptr ? std::span(array->elements) : std::span(&value, 1);
        for (std::size_t i = 0; i < inner.size(); ++i) {
            if (structIn(inner[i]) == nullptr) {
                continue;
            }
            path.append(size == 0 ? "" : ".").append(field.jsonName);
            if (array != nullptr) {
                path.append("[").append(std::to_string(i)).append("]");
            }
            visitDraftStructs<Struct>(*structIn(inner[i]), &field, path, visit);
            path.resize(size);
        }
    }
}

}  // namespace brokerscope
