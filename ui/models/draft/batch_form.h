#pragma once

#include "core/value/draft/value_draft.h"

#include <string_view>

namespace brokerscope {

// The entries of a `records` field as a form has them. One definition serves all magics, so that changing the format
// keeps the records. Its fields have the names of those on the wire; the rarely used ones are in a structure "more".
//
//   batch  => compression, crc, more, records
//   record => timestamp, key, value, headers, more
//
// An untouched timestamp is the time of sending, and other untouched fields may be computed.
//
// An override changes only the bytes of its field, and of the fields that are computed from those. For that, a batch
// has fields without rows for what it was read from: "readCompressed" with its "readFraming", which is written again
// while the records are the same, and "readBaseTimestamp" if that was not the first record's.

enum class BatchShape : std::uint8_t {
    Messages0,  // uncompressed messages of magic 0, one after the other
    Messages1,
    Wrapper0,  // a message whose value is such messages, compressed
    Wrapper1,
    Batch,
    Raw  // bytes that no fields represent
};

inline constexpr int kBatchFormat = 2;

// The values of the field "framing".
enum class CodecFraming : std::uint8_t { Usual, RawSnappy, OldLz4Checksum };

struct AttributeFlag {
    std::string_view name;
    int mask = 0;
};
inline constexpr AttributeFlag kAttributeFlags[] = {
    {"logAppendTime", 0x08}, {"transactional", 0x10}, {"control", 0x20}, {"deleteHorizon", 0x40}};

// The definitions, which live as long as the program.
const FieldSpec& batchListField();  // an array of batches
const StructSpec& batchFormSpec();
const StructSpec& recordFormSpec();
const StructSpec& recordHeaderSpec();
bool isMoreSpec(const StructSpec* structure);

// Null: neither the structure nor its "more" has such a field.
const FieldSpec* findFormField(const StructSpec& structure, std::string_view name);
bool isInShape(const FieldSpec& field, BatchShape shape);  // true for a field of another definition
bool isInAnyShape(const FieldSpec& field);
bool isComputedField(const FieldSpec& field);
// The field on the wire that has its bytes.
std::string_view wireNameOf(const FieldSpec& field, BatchShape shape);

// By the name of a field, also of one in "more". An unknown name is untouched, and cannot be set.
const DraftValue& draftField(const DraftStruct& draft, std::string_view name);
void setDraftField(DraftStruct& draft, std::string_view name, DraftValue value);
std::int64_t draftInteger(const DraftStruct& draft, std::string_view name);  // the default if it is untouched
DraftStruct& ownerOfField(DraftStruct& draft, std::string_view name);        // the draft itself, or its "more"

BatchShape shapeOfBatch(const DraftStruct& batch);
const std::vector<DraftValue>& recordsOfBatch(const DraftStruct& batch);
bool hasUnstampedRecords(const DraftStruct& batch);  // its bytes then depend on the time of sending

// A batch stores its bytes in "encoded" until it is edited.
ByteView encodedBatch(const DraftStruct& batch);  // empty: they are not stored
void forgetEncoding(DraftStruct& batch);          // does nothing to other structures

// As nextElements(), for any array of a form. A new batch has one record.
std::vector<DraftValue> nextFormElements(const FieldSpec& array, const DraftArray* existing, std::size_t count);

}  // namespace brokerscope
