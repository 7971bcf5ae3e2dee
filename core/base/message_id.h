#pragma once

#include <cstdint>

namespace brokerscope {

// Every sentence that the offline half can say about a failure or about data. The list with templates and arguments is
// core/base/message_list.inc. The numbers are not stored anywhere and may change.
//
// Nearly every source includes this header, so it gets no more enumerators; Count is their number. A new message is a
// row at the end of the list, which defines a constant above Count (not constexpr, so no case label). Declare it where
// it is used; the linker checks the name:
//
//   namespace message {
//   extern const MessageId kProfileKeyUnknown;
//   }
// clang-format off
enum class MessageId : std::uint16_t {
    TruncatedValue, VarintTooLong, VarintTruncated, VarintOverlong, VarintExtraBits, NullNotAllowed, LengthNegative,
    LengthBeyondEnd, CountNegative, CountBeyondEnd, StringTooLong, InvalidUtf8, BooleanUnusual, NanUnusual,
    NullMarkerUnusual, TagCountBeyondEnd, TagSizeBeyondEnd, TagsNotAscending, TagRepeated, TagBytesLeft, UnknownTag,
    UnknownBody, BytesLeft, LimitExceeded, FrameSizeNegative, FrameSizeZero, FrameSizeTooSmall, FrameSizeTooLarge,
    RequestTooLarge, FrameIsAnother, FrameSizeMismatch, UnknownMessage, UnknownApiKey, UnknownVersion, NoVersions,
    UnknownRelease, NotInRelease, JsonSyntax, JsonWrongType, UnknownField, ValueOutOfRange, InvalidValue, InvalidHex,
    HexOddDigits, FieldNotInVersion, FieldDropped, TagIsField, TagsSorted, TagsNotInVersion, SchemaInvalid,
    SchemaUnreadable, OverlayInvalid, FileUnreadable, Cancelled, CorrelationUnexpected, CorrelationOutOfOrder,
    CorrelationDuplicate, ApiVersionsFallback, SaslToken, SaslTokenAnswer, SaslTokenUnanswered, FetchSession, NotKafka,
    ConnectRefused, HostUnknown, TimedOut, ConnectionClosed, AnswerMalformed, AnswerUnasked, AnswerStopped, AnswerLate,
    ApiVersionsRefused, NoApisListed, NoVersionsTold, NoCommonVersion, FormOfOtherVersion, NothingToCheck, NoBroker,
    ReadOnlyRefused, ChangeNotAllowed, BatchBeyondMaxBytes, OffsetsNotAssigned, BatchPartial, BatchHeadPartial,
    BatchLengthInvalid, MagicUnknown, CrcMismatch, CrcOtherKind, CompressionUnknown, CompressionFailed,
    CompressionTrailing, Lz4ChecksumLegacy, Lz4ChecksumWrong, SnappyWordOrder, RecordCountMismatch, OffsetBeyondBatch,
    OffsetsCompacted, AttributeBitsUnknown, ControlTypeUnknown, ControlRecordInvalid, InnerMagicDiffers,
    ZstdBeforeBatches, NestedCompression, SequenceGap, SequenceDuplicate, ProducerEpochOld, SegmentNotKnown,
    SegmentSkipped, BatchIncomplete, SpaceUnused, FileNotKnown, FileIsCapture, FileNameDiffers, RecordsMissing,
    FileShrank, FileTextInvalid, FileCountDiffers, EntryPartial, EntryOrder, EntryInvalid, EntryMissing,
    SnapshotIncomplete, LogPositionInvalid, LogEndExceeded, LogOffsetDiffers, LogTimestampDiffers, LogMarkerMissing,
    LogNotChecked, FilterExpected, FilterOperator, CaptureNotKnown, CaptureUnreadable, CaptureDamaged, CaptureTruncated,
    PacketUnreadable, StreamGap, StreamSkipped, StreamConflict, StreamStrays, StreamNotRead, RequestNotCaptured,
    RequestIncomplete, AnswerNotCaptured, AnswerIncomplete, FileUnwritable, RecordingNotKnown, RecordingDamaged,
    RecordingBlockUnknown, RecordingLost, NestedUnknown, NewerVersion, RecordTypeUnknown, RecordTypeNotDefined,
    RecordVariantRead, RecordFrameUnknown, Other, Count
};
// clang-format on

}  // namespace brokerscope
