#pragma once

#include <Qt>

#include <cstdint>

namespace brokerscope {

// What the models of trees, drafts and API lists say beyond the text of a cell. They say meanings; views choose
// colours, icons and widgets. Every role may be asked on any column of a row.
enum Role : int {
    // Values and their bytes.
    RawValueRole = Qt::UserRole + 1,  // QString: the value as it is on the wire, without names
    PathRole,                         // QString: topics[0].name
    OffsetRole,                       // qulonglong: first byte; invalid QVariant where a row has no bytes
    SizeRole,                         // qulonglong: bytes, prefixes included
    TintRole,                         // int: 0-6 a field's tint, 7 the tint of tag sections, -1 none
    RowKindRole,                      // int: RowKind
    IsErrorRole,                      // bool: an error code other than 0
    IsNullRole,                       // bool: null on the wire, or said as null
    // Remarks.
    SeverityRole,     // int: worst Severity of the row and all below it, -1 where there is none
    RemarkCountRole,  // int: warnings and errors of the row and all below it
    OwnRemarksRole,   // QStringList: sentences of the row itself
    HelpRole,         // QString: what the field means; empty where nothing is known
    IsMinorRole,      // bool: an empty tag section, or a field that the version lacks; views may hide it
    StableNameRole,   // QString: a name that does not depend on values
                      // Drafts.
    InVersionRole,    // bool: the chosen version has the field
    LossRole,         // int: Loss
    TouchedRole,      // bool: set by hand; otherwise the definition's default
    NullableRole,     // bool: may be null at the chosen version
    EditorRole,       // int: EditorKind
    LeastRole,        // qlonglong: range of a whole number
    GreatestRole,
    ChoicesRole,  // QVariantList of Choice: labels of an enumeration, known error codes, or a ListChoice each
    EntityRole,   // QString: entityType, empty where there is none
    // InvalidInput, or an invalid QVariant where the cell has none. Setting the latter discards it.
    InvalidInputRole,
    EditTextRole,    // QString: what an editor shows in place of EditRole, such as a date; empty: nothing else
    BlobFormatRole,  // int: BlobFormat
    // QStringList: the structures that a bytes field may hold. Setting one name replaces the bytes by that structure.
    EmbeddableRole,
    HasEmbeddedRole,      // bool: the rows below it are the content of its bytes
    IsPlaceholderRole,    // bool: its text says what to enter, and its editor begins empty
    StartsCollapsedRole,  // bool: a form does not expand it by itself
    // API lists.
    ApiKeyRole,       // int; invalid for a family
    ApiVersionsRole,  // QString: "0-13"
    SupportRole,      // int: Support
    SearchRole        // QString: all that the filter looks through, lower case
};

// A remark is a sentence about the whole message, in the value column.
enum class RowKind { Section, Field, Element, Range, Tags, UnknownTag, Gap, Remark };

// What the chosen version does to a value that it lacks.
enum class Loss { None, Dropped, Refused };

enum class EditorKind { None, Bool, Integer, Real, Text, Uuid, Bytes, Enumeration, Entity, ListChoice };

// How the key or value of a record or header is shown. None: the row is something else.
enum class BlobFormat : std::uint8_t { None, Text, Json, Hex };

// What a list is, where null and emptiness have a meaning of their own.
enum class ListChoice : int { Null, Empty, Elements };

// What the connected broker says about an API.
enum class Support { NotConnected, Supported, NotSupported, UnknownHere };

// Columns of the models of trees and drafts.
struct TreeColumn {
    enum Name : int { Field = 0, Value = 1, Type = 2, Offset = 3, Length = 4, Count };  // settings store the numbers
};

// One more column of drafts. It has no text: the form paints the bytes of the row there.
inline constexpr int kDraftBytesColumn = TreeColumn::Count;

}  // namespace brokerscope
