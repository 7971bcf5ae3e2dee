#include "ui/models/draft/draft_problems.h"

#include "core/codec/encoder.h"
#include "core/records/batch_crc.h"
#include "core/records/record_reader.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/json_reader_overrides.h"
#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/embedded_values.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxBatchDiagnostics = 20;
// A larger batch is decoded after an edit only if it may be wrong.
constexpr std::size_t kAlwaysCheckedBytes = 16'384;

std::string childPath(const std::string& path, std::string_view name) {
    return path + (path.empty() || name.empty() ? "" : ".") + std::string(name);
}

void addOverride(FormProblems& problems, std::string path, std::string text, Severity severity = Severity::Warning) {
    problems.diagnostics.push_back({severity, MessageId::Other, {std::move(text)}, {}, path});
    problems.overrides.push_back(std::move(path));
}

// Without their bytes, which may be secret.
void addFieldOverrides(FormProblems& problems, const DraftStruct& structure, const std::string& path) {
    for (const auto& [index, fieldOverride] : structure.overrides) {
        const auto field = std::ranges::find(structure.spec->fields, index, &FieldSpec::index);
        std::string at = childPath(path, index == DraftStruct::kTagSection ? kTagSectionName : field->jsonName);
        if (fieldOverride.bytes) {
            addOverride(problems, std::move(at), "overridden with raw bytes");
        } else if (fieldOverride.length || fieldOverride.count) {
            addOverride(problems, std::move(at), fieldOverride.length ? "length overridden" : "count overridden");
        } else {
            addOverride(problems, std::move(at), "written explicitly", Severity::Note);
        }
    }
}

void addBatchFields(FormProblems& problems, const DraftStruct& structure, BatchShape shape, const std::string& path) {
    for (const FieldSpec& field : structure.spec->fields) {
        const DraftValue& value = structure.fields[field.index];
        if (std::holds_alternative<std::monostate>(value)) {
            continue;
        }
        if (isInShape(field, shape)) {
            if (isComputedField(field)) {
                addOverride(problems, childPath(path, field.jsonName), "computed value overridden");
            }
        } else if (isInAnyShape(field) && !field.ignorable && !isDefault(field, value)) {
            problems.diagnostics.push_back({Severity::Error,
                                            MessageId::Other,
                                            {"not sent, because this message format does not have it"},
                                            {},
                                            childPath(path, field.jsonName)});
        }
    }
}

// A reader's diagnostic about an overridden field says more than that it is overridden, and takes that place.
void addDecodedProblem(FormProblems& problems, Diagnostic diagnostic, const std::string& path, std::size_t firstOwn) {
    const std::string field = childPath(path, diagnostic.path);
    const auto own = std::span(problems.diagnostics).subspan(firstOwn);
    const auto same = std::ranges::find(own, field, &Diagnostic::path);
    if (same != own.end()) {
        diagnostic.path = field;
        *same = std::move(diagnostic);
    } else {
        diagnostic.path = path;
        problems.diagnostics.push_back(std::move(diagnostic));
    }
}

void addBatch(FormProblems& problems, const DraftStruct& batch, std::string path, MessageType type,
              const Limits& limits) {
    const std::size_t firstOwn = problems.diagnostics.size();
    const BatchShape shape = shapeOfBatch(batch);
    visitDraftStructs(batch, nullptr, path, [&](const DraftStruct& structure, const FieldSpec*, const std::string& at) {
        addFieldOverrides(problems, structure, at);
        addBatchFields(problems, structure, shape, at);
        return true;
    });
    const ByteView bytes = encodedBatch(batch);
    if (bytes.size() > kAlwaysCheckedBytes && shape != BatchShape::Raw && problems.diagnostics.size() == firstOwn) {
        return;
    }
    std::vector<Diagnostic> found;
    RecordReader reader(limits);
    BatchIterator iterator(bytes);
    for (BatchEntry entry; found.size() < kMaxBatchDiagnostics && iterator.next(entry);) {
        const auto crc = checkCrc(entry);
        if (crc && !crc->isGood()) {
            const std::string text =
                fmt::format("checksum mismatch: stored {:#010x}, computed {:#010x}", crc->stored, crc->computed);
            found.push_back({Severity::Error, MessageId::Other, {text}, {}, "crc"});
        }
        for (reader.open(entry); reader.next();) {
        }
        std::ranges::move(reader.takeRemarks(), std::back_inserter(found));
    }
    for (Diagnostic& diagnostic : found) {
        // A response may end within a batch, but a request must not.
        const bool isCut = diagnostic.id == MessageId::BatchPartial || diagnostic.id == MessageId::BatchHeadPartial;
        if (isCut && type != MessageType::Response) {
            diagnostic.severity = Severity::Error;
        }
        addDecodedProblem(problems, std::move(diagnostic), path, firstOwn);
    }
}

void addEmbedded(FormProblems& problems, const DraftStruct& structure, const std::string& path) {
    const ValueDraft draft = embeddedDraft(structure);
    const auto version = static_cast<std::int16_t>(embeddedVersion(structure));
    if (!draft.spec->validVersions.contains(version)) {
        problems.diagnostics.push_back(
            {Severity::Warning, MessageId::Other, {"unknown version"}, {}, childPath(path, "version")});
    }
    for (Diagnostic& problem : validateDraft(*MessageLayout::make(draft.spec, version), draft)) {
        problem.path = childPath(path, problem.path);
        problems.diagnostics.push_back(std::move(problem));
    }
}

// Without the paths that a visit builds for every structure.
bool hasOverrideOrEmbedded(const DraftStruct& structure) {
    const auto isOrHas = [](const DraftValue& value) {
        const auto* inner = std::get_if<std::unique_ptr<DraftStruct>>(&value);
        return inner != nullptr && hasOverrideOrEmbedded(**inner);
    };
    return !structure.overrides.empty() || std::ranges::any_of(structure.spec->fields, [&](const FieldSpec& field) {
        if (field.structure == nullptr) {
            return field.type == FieldType::Records || field.type == FieldType::Bytes;
        }
        const DraftValue& value = structure.fields[field.index];
        const DraftArray* array = arrayIn(value);
        return array != nullptr ? std::ranges::any_of(array->elements, isOrHas) : isOrHas(value);
    });
}

}  // namespace

void FormProblems::add(const ValueDraft& draft, std::string path, const Limits& limits) {
    if (!draft.trailing.empty()) {
        addOverride(*this, path, std::to_string(draft.trailing.size()) + " bytes follow the last field");
    }
    if (!hasOverrideOrEmbedded(draft.root)) {
        return;
    }
    visitDraftStructs(draft.root, nullptr, path,
                      [&](const DraftStruct& structure, const FieldSpec* owner, const std::string& at) {
                          if (structure.spec == &batchFormSpec()) {
                              addBatch(*this, structure, at, draft.spec->type, limits);
                              return false;
                          }
                          if (owner != nullptr && owner->type == FieldType::Bytes) {
                              addEmbedded(*this, structure, at);
                          }
                          addFieldOverrides(*this, structure, at);
                          return true;
                      });
}

}  // namespace brokerscope
