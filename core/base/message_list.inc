// Every sentence that the offline half can say about a failure or about data: its name here, its code in JSON, its
// English template. A place {0} takes the argument of that number; {0:bytes} puts the noun after it, without its s after 1;
// {0:ms} is a duration in milliseconds, said in the largest unit that it is a whole number of.
// The comment of a message tells what its arguments are.

// Reading bytes.
BROKERSCOPE_MESSAGE(TruncatedValue, "TRUNCATED_VALUE", "needs {0:bytes}, {1} left")  // {0} needed bytes, {1} left
// {0} greatest number of bytes
BROKERSCOPE_MESSAGE(VarintTooLong, "VARINT_TOO_LONG", "varint is longer than {0:bytes}")
BROKERSCOPE_MESSAGE(VarintTruncated, "VARINT_TRUNCATED", "truncated varint")
// {0} value, {1} bytes used, {2} bytes needed
BROKERSCOPE_MESSAGE(VarintOverlong, "VARINT_OVERLONG",
                    "non-canonical varint: {0} is encoded in {1:bytes} instead of {2}")
BROKERSCOPE_MESSAGE(VarintExtraBits, "VARINT_EXTRA_BITS",
                    "excess bits in the last byte of the varint are ignored; value {0}")  // {0} value kept
BROKERSCOPE_MESSAGE(NullNotAllowed, "NULL_NOT_ALLOWED", "null is not allowed here")
BROKERSCOPE_MESSAGE(LengthNegative, "LENGTH_NEGATIVE", "invalid length {0}")              // {0} length
BROKERSCOPE_MESSAGE(LengthBeyondEnd, "LENGTH_BEYOND_END", "length {0} > {1:bytes} left")  // {0} length, {1} bytes left
BROKERSCOPE_MESSAGE(CountNegative, "COUNT_NEGATIVE", "invalid array length {0}")          // {0} count
// {0} count, {1} bytes left
BROKERSCOPE_MESSAGE(CountBeyondEnd, "COUNT_BEYOND_END", "array length {0} > {1:bytes} left")
// {0} length
BROKERSCOPE_MESSAGE(StringTooLong, "STRING_TOO_LONG", "string of {0:bytes} exceeds Kafka's maximum of 32767")
// {0} position of the first bad byte within the value
BROKERSCOPE_MESSAGE(InvalidUtf8, "INVALID_UTF8", "invalid UTF-8 at byte {0} of the value")
BROKERSCOPE_MESSAGE(BooleanUnusual, "BOOLEAN_UNUSUAL",
                    "non-canonical boolean: byte {0} is read as true (normally 1)")  // {0} byte
BROKERSCOPE_MESSAGE(NanUnusual, "NAN_UNUSUAL", "non-canonical NaN: {0}")             // {0} bits
// {0} marker
BROKERSCOPE_MESSAGE(NullMarkerUnusual, "NULL_MARKER_UNUSUAL",
                    "null marker is {0}; Kafka writes 1 for a non-null struct and -1 for null (0 in a tagged field)")
// {0} count, {1} bytes left
BROKERSCOPE_MESSAGE(TagCountBeyondEnd, "TAG_COUNT_BEYOND_END", "tag count {0} needs more than the {1:bytes} left")
// {0} size, {1} bytes left
BROKERSCOPE_MESSAGE(TagSizeBeyondEnd, "TAG_SIZE_BEYOND_END", "tag size {0} > {1:bytes} left")
// {0} tag, {1} the one before
BROKERSCOPE_MESSAGE(TagsNotAscending, "TAGS_NOT_ASCENDING", "tags are not ascending: {0} follows {1}")
BROKERSCOPE_MESSAGE(TagRepeated, "TAG_REPEATED", "tag {0} is repeated (the last value is used)")  // {0} tag
BROKERSCOPE_MESSAGE(TagBytesLeft, "TAG_BYTES_LEFT", "{1:bytes} of tag {0} not consumed")  // {0} tag, {1} bytes left
BROKERSCOPE_MESSAGE(UnknownTag, "UNKNOWN_TAG", "unknown tag {0} ({1:bytes}), preserved")  // {0} tag, {1} size
// {0} message, {1} version
BROKERSCOPE_MESSAGE(UnknownBody, "UNKNOWN_BODY", "no definition for the body of {0} v{1}")
// {0} bytes, {1} what did not consume them
BROKERSCOPE_MESSAGE(BytesLeft, "BYTES_LEFT", "{0:bytes} not consumed by {1}")
// {0} limit's name, {1} value, {2} limit
BROKERSCOPE_MESSAGE(LimitExceeded, "LIMIT_EXCEEDED",
                    "{1} exceeds the \"{0}\" limit of {2} (raise it with --limit {0}=…)")

// Frames.
// Where it is known who sent the size, the last argument says so: " from 127.0.0.1:9092".
// {0} size, {1} sender
BROKERSCOPE_MESSAGE(FrameSizeNegative, "FRAME_SIZE_NEGATIVE", "size {0}{1} is negative: not a Kafka frame")
// {0} sender
BROKERSCOPE_MESSAGE(FrameSizeZero, "FRAME_SIZE_ZERO", "size 0{0}: not a Kafka frame (valid only for raw SASL tokens)")
// {0} size, {1} sender
BROKERSCOPE_MESSAGE(FrameSizeTooSmall, "FRAME_SIZE_TOO_SMALL",
                    "size {0}{1} is too small for a header: not a Kafka frame")
// {0} size, {1} limit, {2} sender
BROKERSCOPE_MESSAGE(FrameSizeTooLarge, "FRAME_SIZE_TOO_LARGE",
                    "size {0}{2} exceeds the \"frame\" limit of {1} (raise it with --limit frame=…)")
// {0} size, {1} what brokers take
BROKERSCOPE_MESSAGE(RequestTooLarge, "REQUEST_TOO_LARGE",
                    "{0:bytes} without the header exceeds the broker limit of {1} (socket.request.max.bytes)")
// {0} what it is, {1} what it was said to be
BROKERSCOPE_MESSAGE(FrameIsAnother, "FRAME_IS_ANOTHER", "the frame is {0}, not {1}: decoded according to its header")
// {0} size prefix, {1} bytes that follow it
BROKERSCOPE_MESSAGE(FrameSizeMismatch, "FRAME_SIZE_MISMATCH", "size prefix declares {0:bytes}, found {1}")

// Versions and names.
// {0} name, {1} nearest name or empty
BROKERSCOPE_MESSAGE(UnknownMessage, "UNKNOWN_MESSAGE", "unknown message \"{0}\"{1}")
BROKERSCOPE_MESSAGE(UnknownApiKey, "UNKNOWN_API_KEY", "unknown API key {0}")  // {0} key
// {0} message, {1} version, {2} known versions
BROKERSCOPE_MESSAGE(UnknownVersion, "UNKNOWN_VERSION", "{0} has no version {1}; known versions: {2}")
BROKERSCOPE_MESSAGE(NoVersions, "NO_VERSIONS", "{0} has no supported versions")  // {0} message
// {0} release, {1} those that are known
BROKERSCOPE_MESSAGE(UnknownRelease, "UNKNOWN_RELEASE", "unknown release {0}; known releases: {1}")
// {0} message, {1} release, {2} releases that have it
BROKERSCOPE_MESSAGE(NotInRelease, "NOT_IN_RELEASE", "{0} is not in release {1}; {2}")

// Text input.
// {0} reason, {1} line, {2} column
BROKERSCOPE_MESSAGE(JsonSyntax, "JSON_SYNTAX", "invalid JSON at line {1}, column {2}: {0}")
// {0} field, {1} expected, {2} found
BROKERSCOPE_MESSAGE(JsonWrongType, "JSON_WRONG_TYPE", "{0}: expected {1}, found {2}")
// {0} field, {1} nearest name or empty
BROKERSCOPE_MESSAGE(UnknownField, "UNKNOWN_FIELD", "unknown field \"{0}\"{1}")
// {0} field, {1} value, {2} least, {3} greatest
BROKERSCOPE_MESSAGE(ValueOutOfRange, "VALUE_OUT_OF_RANGE", "{0}: {1} is out of range ({2} to {3})")
BROKERSCOPE_MESSAGE(InvalidValue, "INVALID_VALUE", "{0}: \"{1}\" is not {2}")  // {0} field, {1} value, {2} expected
// {0} position, {1} character
BROKERSCOPE_MESSAGE(InvalidHex, "INVALID_HEX", "invalid hexadecimal digit at position {0}: {1}")
BROKERSCOPE_MESSAGE(HexOddDigits, "HEX_ODD_DIGITS", "odd number of hexadecimal digits")

// Drafts.
// {0} field, {1} version: refused, since it is not ignorable
BROKERSCOPE_MESSAGE(FieldNotInVersion, "FIELD_NOT_IN_VERSION", "{0} does not exist in version {1} and is not ignorable")
// {0} field, {1} version: left out, since it is ignorable
BROKERSCOPE_MESSAGE(FieldDropped, "FIELD_DROPPED", "{0} does not exist in version {1} and is omitted")
BROKERSCOPE_MESSAGE(TagIsField, "TAG_IS_FIELD",
                    "tag {0} is not an unknown tag: it belongs to {1}")  // {0} tag, {1} field
// {0} tag, {1} the one told before
BROKERSCOPE_MESSAGE(TagsSorted, "TAGS_SORTED", "tag {0} is listed after tag {1}: tags are written in ascending order")
// {0} version
BROKERSCOPE_MESSAGE(TagsNotInVersion, "TAGS_NOT_IN_VERSION", "version {0} is not flexible and has no tagged fields")

// Schema files.
BROKERSCOPE_MESSAGE(SchemaInvalid, "SCHEMA_INVALID", "{0}: {1}: {2}")  // {0} file, {1} field, {2} reason
// {0} path, {1} reason
BROKERSCOPE_MESSAGE(SchemaUnreadable, "SCHEMA_UNREADABLE", "cannot read definitions from {0}: {1}")
BROKERSCOPE_MESSAGE(OverlayInvalid, "OVERLAY_INVALID", "{0}: {1}: {2}")  // {0} file, {1} rule, {2} reason

// Files and work.
BROKERSCOPE_MESSAGE(FileUnreadable, "FILE_UNREADABLE", "cannot read {0}: {1}")  // {0} path, {1} reason
BROKERSCOPE_MESSAGE(Cancelled, "CANCELLED", "cancelled")

// Exchanges and connections.
// {0} what came, {1} what was waited for: "8" and "correlation id 7", or "one with correlation id 8" and "no answer"
BROKERSCOPE_MESSAGE(CorrelationUnexpected, "CORRELATION_UNEXPECTED", "expected {1}, got {0}: no matching request")
BROKERSCOPE_MESSAGE(CorrelationOutOfOrder, "CORRELATION_OUT_OF_ORDER",
                    "out of order ({0} before {1}): a Java client would fail here")  // {0} id, {1} oldest id waiting
BROKERSCOPE_MESSAGE(CorrelationDuplicate, "CORRELATION_DUPLICATE",
                    "correlation id {0} is used by more than one in-flight request")  // {0} id
// {0} version asked, {1} what the answer says of those that the broker knows
BROKERSCOPE_MESSAGE(ApiVersionsFallback, "API_VERSIONS_FALLBACK",
                    "fallback to v0: the broker does not support ApiVersions v{0}, {1}")
// {0} mechanism, {1} bytes of the client's token
BROKERSCOPE_MESSAGE(
    SaslToken, "SASL_TOKEN",
    "SASL token ({0}) of {1:bytes}, masked; after SaslHandshake v0, tokens have a length prefix and no header")
// {0} bytes of the server's token, {1} what it means
BROKERSCOPE_MESSAGE(SaslTokenAnswer, "SASL_TOKEN_ANSWER", "server token of {0:bytes}: {1}")
BROKERSCOPE_MESSAGE(SaslTokenUnanswered, "SASL_TOKEN_UNANSWERED",
                    "the server sent no token; the next frame is a request")
BROKERSCOPE_MESSAGE(FetchSession, "FETCH_SESSION", "fetch session {0}: {1}")  // {0} session id, {1} what is known of it
// {0} what it looks like, {1} " 127.0.0.1:9092" where it is known
BROKERSCOPE_MESSAGE(NotKafka, "NOT_KAFKA", "the peer{1} does not use the Kafka protocol: {0}")
// {2} of these three is optional: further sentences, starting with ". "
BROKERSCOPE_MESSAGE(ConnectRefused, "CONNECT_FAILED", "cannot connect to {0}: {1}{2}")  // {0} address, {1} reason
BROKERSCOPE_MESSAGE(HostUnknown, "HOST_UNKNOWN", "cannot resolve host {0}: {1}{2}")     // {0} host, {1} reason
BROKERSCOPE_MESSAGE(TimedOut, "TIMED_OUT", "{0}: no response within {1:ms}{2}")         // {0} what, {1} ms
// {0} address, {1} cause
BROKERSCOPE_MESSAGE(ConnectionClosed, "CONNECTION_CLOSED", "{0} closed the connection without a response: {1}")
// {0} address, {1} reason
BROKERSCOPE_MESSAGE(ReauthenticationFailed, "REAUTHENTICATION_FAILED", "re-authentication with {0} failed: {1}")
// {0} broker, {1} first byte that does not decode, {2} reason
BROKERSCOPE_MESSAGE(AnswerMalformed, "ANSWER_MALFORMED", "malformed response from {0}: byte {1}, {2}")
// {0} address, {1} bytes
BROKERSCOPE_MESSAGE(AnswerUnasked, "ANSWER_UNASKED", "{0} sent {1:bytes} with no request in flight")
BROKERSCOPE_MESSAGE(AnswerStopped, "ANSWER_STOPPED", "the response stopped after {0:bytes}")  // {0} bytes that came
BROKERSCOPE_MESSAGE(AnswerLate, "ANSWER_LATE", "the response arrived after the request was abandoned")
// {0} error code's name
BROKERSCOPE_MESSAGE(ApiVersionsRefused, "API_VERSIONS_REFUSED",
                    "ApiVersions failed with {0}: the broker's supported versions are unknown")
BROKERSCOPE_MESSAGE(NoApisListed, "NO_APIS_LISTED", "the broker's ApiVersions response lists no APIs")
BROKERSCOPE_MESSAGE(NoVersionsTold, "NO_VERSIONS_TOLD", "no broker reported its API versions")
// {0} API, {1} what each side has and what is done, or nothing
BROKERSCOPE_MESSAGE(NoCommonVersion, "NO_COMMON_VERSION", "client and broker have no common version of {0}{1}")
// {0} message, {1} version, {2} version whose form it has
BROKERSCOPE_MESSAGE(FormOfOtherVersion, "FORM_OF_OTHER_VERSION",
                    "no definition for {0} v{1}: sent with the layout of v{2}")
BROKERSCOPE_MESSAGE(NothingToCheck, "NOTHING_TO_CHECK", "{0}")         // {0} sentence
BROKERSCOPE_MESSAGE(NoBroker, "NO_BROKER", "no broker found for {0}")  // {0} target
// {0} api
BROKERSCOPE_MESSAGE(ReadOnlyRefused, "READ_ONLY", "{0} changes the cluster and is refused in read-only mode")
// {0} what would be done
BROKERSCOPE_MESSAGE(ChangeNotAllowed, "CHANGE_NOT_ALLOWED", "{0}: confirmation required")

// Records.
// {0} bytes of the batch, {1} bytes that were asked for
BROKERSCOPE_MESSAGE(BatchBeyondMaxBytes, "BATCH_BEYOND_MAX_BYTES",
                    "larger than max bytes ({0} > {1}): the first batch is always returned in full")
BROKERSCOPE_MESSAGE(OffsetsNotAssigned, "OFFSETS_NOT_ASSIGNED",
                    "offsets are not assigned yet: the leader assigns them on append")
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(BatchPartial, "BATCH_PARTIAL",
                    "partial batch: {0} of {1:bytes}; fetch at least {1:bytes} per partition to get all of it")
// {0} bytes there
BROKERSCOPE_MESSAGE(BatchHeadPartial, "BATCH_HEAD_PARTIAL",
                    "partial batch: {0:bytes}, too short to contain the batch length")
BROKERSCOPE_MESSAGE(BatchLengthInvalid, "BATCH_LENGTH_INVALID",
                    "invalid batch length {0}: the minimum is {1}")                       // {0} length, {1} least
BROKERSCOPE_MESSAGE(MagicUnknown, "MAGIC_UNKNOWN", "unsupported magic {0}: not decoded")  // {0} magic
// {0} stored, {1} computed, {2} first byte covered, {3} end
BROKERSCOPE_MESSAGE(CrcMismatch, "CRC_MISMATCH", "stored {0}, computed {1} over bytes {2} to {3}")
// {0} stored, {1} what it is, {2} what belongs here
BROKERSCOPE_MESSAGE(CrcOtherKind, "CRC_OTHER_KIND", "{0} is the {1} of these bytes; expected {2}")
// {0} codec
BROKERSCOPE_MESSAGE(CompressionUnknown, "COMPRESSION_UNKNOWN", "unknown compression codec {0}: not decompressed")
// {0} codec, {1} reason, {2} bytes gained before it
BROKERSCOPE_MESSAGE(CompressionFailed, "COMPRESSION_FAILED", "cannot decompress {0} data: {1}; {2:bytes} recovered")
BROKERSCOPE_MESSAGE(CompressionTrailing, "COMPRESSION_TRAILING",
                    "trailing garbage: {0:bytes} after the end of the {1} data")  // {0} bytes, {1} codec
// {0} found, {1} right
BROKERSCOPE_MESSAGE(Lz4ChecksumLegacy, "LZ4_CHECKSUM_LEGACY",
                    "legacy LZ4 header checksum {0} (includes the magic bytes, as in old clients; expected {1})")
// {0} found, {1} right
BROKERSCOPE_MESSAGE(Lz4ChecksumWrong, "LZ4_CHECKSUM_WRONG", "bad LZ4 header checksum {0}; expected {1}")
BROKERSCOPE_MESSAGE(SnappyWordOrder, "SNAPPY_WORD_ORDER", "the version fields of the xerial header are little-endian")
BROKERSCOPE_MESSAGE(RecordCountMismatch, "RECORD_COUNT_MISMATCH",
                    "{0} records declared, {1} found")  // {0} said, {1} found
// {0} offset, {1} last offset
BROKERSCOPE_MESSAGE(OffsetBeyondBatch, "OFFSET_BEYOND_BATCH", "offset {0} is beyond the batch's last offset {1}")
// {0} ranges of offsets, {1} offset after the batch
BROKERSCOPE_MESSAGE(OffsetsCompacted, "OFFSETS_COMPACTED", "gap {0}: removed by compaction; next offset {1}")
// {0} bits
BROKERSCOPE_MESSAGE(AttributeBitsUnknown, "ATTRIBUTE_BITS_UNKNOWN", "unknown attribute bits {0}")
// {0} type
BROKERSCOPE_MESSAGE(ControlTypeUnknown, "CONTROL_TYPE_UNKNOWN", "unknown control type {0}: consumers ignore it")
BROKERSCOPE_MESSAGE(ControlRecordInvalid, "CONTROL_RECORD_INVALID", "invalid control record: {0}")  // {0} reason
// {0} inner, {1} wrapper
BROKERSCOPE_MESSAGE(InnerMagicDiffers, "INNER_MAGIC_DIFFERS", "inner message has magic {0}, its wrapper has magic {1}")
BROKERSCOPE_MESSAGE(
    ZstdBeforeBatches, "ZSTD_BEFORE_BATCHES",
    "zstd in a message with magic {0}: Kafka supports it only in record batches (KIP-110)")  // {0} magic
BROKERSCOPE_MESSAGE(NestedCompression, "NESTED_COMPRESSION",
                    "nested compression: the inner message is not decompressed")
// {0} producer, {1} expected, {2} found
BROKERSCOPE_MESSAGE(SequenceGap, "SEQUENCE_GAP", "producer {0}: expected sequence {1}, found {2}")
// {0} producer, {1} first, {2} last
BROKERSCOPE_MESSAGE(SequenceDuplicate, "SEQUENCE_DUPLICATE", "producer {0}: duplicate sequences {1} to {2}")
// {0} producer, {1} epoch, {2} newer one
BROKERSCOPE_MESSAGE(ProducerEpochOld, "PRODUCER_EPOCH_OLD", "producer {0}: epoch {1} after epoch {2}")

// Files of a broker.
// {0} first bytes
BROKERSCOPE_MESSAGE(SegmentNotKnown, "SEGMENT_NOT_KNOWN", "no record batch or message found: the file starts with {0}")
// {0} bytes, {1} what stands there, {2} where reading goes on
BROKERSCOPE_MESSAGE(SegmentSkipped, "SEGMENT_SKIPPED", "{0:bytes} skipped ({1}); {2}")
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(BatchIncomplete, "BATCH_INCOMPLETE", "incomplete batch: {0} of {1:bytes}")
BROKERSCOPE_MESSAGE(SpaceUnused, "SPACE_UNUSED", "unused preallocated space, {0:bytes}")  // {0} bytes
// {0} first bytes
BROKERSCOPE_MESSAGE(FileNotKnown, "FILE_NOT_KNOWN", "unrecognised file name and content: the file starts with {0}")
BROKERSCOPE_MESSAGE(FileIsCapture, "FILE_IS_CAPTURE", "the file is a packet capture: open it with bscope capture")
// {0} what the name says, {1} what the content is
BROKERSCOPE_MESSAGE(FileNameDiffers, "FILE_NAME_DIFFERS", "the file name indicates {0}, but the content is {1}")
// {0} how many, {1} offset of the first
BROKERSCOPE_MESSAGE(RecordsMissing, "RECORDS_MISSING",
                    "the state is missing {0:records} no longer in the log, the first at offset {1}")
// {0} bytes that were read or expected, {1} size now
BROKERSCOPE_MESSAGE(FileShrank, "FILE_SHRANK", "{2} was truncated while it was read, from {0:bytes} to {1}")
// {0} line, {1} column, {2} reason
BROKERSCOPE_MESSAGE(FileTextInvalid, "FILE_TEXT_INVALID", "line {0}, column {1}: {2}")
BROKERSCOPE_MESSAGE(FileCountDiffers, "FILE_COUNT_DIFFERS", "{0} entries declared, {1} found")  // {0} said, {1} found
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(EntryPartial, "ENTRY_PARTIAL", "truncated entry at the end of the file: {0} of {1:bytes}")
// {0} field, {1} value, {2} that of the entry before
BROKERSCOPE_MESSAGE(EntryOrder, "ENTRY_ORDER", "{0} {1} follows {2}: not ascending")
BROKERSCOPE_MESSAGE(EntryInvalid, "ENTRY_INVALID", "{0} {1}: {2}")  // {0} field, {1} value, {2} reason
BROKERSCOPE_MESSAGE(EntryMissing, "ENTRY_MISSING",
                    "{0} is missing{1}")  // {0} field, {1} what may be instead, or nothing
BROKERSCOPE_MESSAGE(SnapshotIncomplete, "SNAPSHOT_INCOMPLETE", "incomplete snapshot: {0}")  // {0} what is missing
// {0} position, {1} what stands there
BROKERSCOPE_MESSAGE(LogPositionInvalid, "LOG_POSITION_INVALID", "no batch starts at byte {0} of the log: {1}")
// {0} what is beyond it, {1} end of the log
BROKERSCOPE_MESSAGE(LogEndExceeded, "LOG_END_EXCEEDED", "{0} is beyond the end of the log ({1})")
BROKERSCOPE_MESSAGE(LogOffsetDiffers, "LOG_OFFSET_DIFFERS", "offset {0}, but {1}")  // {0} offset, {1} what the log has
// {0} timestamp, {1} what the log has
BROKERSCOPE_MESSAGE(LogTimestampDiffers, "LOG_TIMESTAMP_DIFFERS", "timestamp {0}, but {1}")
// {0} producer, {1} offset, {2} what stands there
BROKERSCOPE_MESSAGE(LogMarkerMissing, "LOG_MARKER_MISSING", "no ABORT marker of producer {0} at offset {1}: {2}")
BROKERSCOPE_MESSAGE(LogNotChecked, "LOG_NOT_CHECKED", "not checked against the log: {0}")  // {0} reason

// Filters.
// {0} what may stand there, {1} what does
BROKERSCOPE_MESSAGE(FilterExpected, "FILTER_EXPECTED", "expected {0}, found {1}")
// {0} operator, {1} name, {2} operators that the name takes
BROKERSCOPE_MESSAGE(FilterOperator, "FILTER_OPERATOR", "operator {0} is not valid for {1}; use {2}")

// Captures.
// {0} first bytes
BROKERSCOPE_MESSAGE(CaptureNotKnown, "CAPTURE_NOT_KNOWN", "not a pcap or pcapng file: it starts with {0}")
// {0} byte position in the file, {1} reason
BROKERSCOPE_MESSAGE(CaptureUnreadable, "CAPTURE_UNREADABLE", "cannot read the capture past byte {0}: {1}")
// {0} bytes, {1} their byte position in the file, {2} reason
BROKERSCOPE_MESSAGE(CaptureDamaged, "CAPTURE_DAMAGED", "{0:bytes} skipped at byte {1}: {2}")
// {0} bytes left over
BROKERSCOPE_MESSAGE(CaptureTruncated, "CAPTURE_TRUNCATED", "the capture ends in a truncated packet ({0:bytes})")
BROKERSCOPE_MESSAGE(PacketUnreadable, "PACKET_UNREADABLE", "cannot read {0}: {1}")  // {0} layer, {1} reason
BROKERSCOPE_MESSAGE(StreamGap, "STREAM_GAP", "{0:bytes} not captured ({1})")        // {0} bytes, {1} why
// {0} bytes that no frame begins in, {1} where they stand
BROKERSCOPE_MESSAGE(StreamSkipped, "STREAM_SKIPPED", "{0:bytes} skipped {1}: no frame boundary found")
// {0} bytes that came twice and differ
BROKERSCOPE_MESSAGE(StreamConflict, "STREAM_CONFLICT",
                    "{0:bytes} retransmitted with different content; using the first copy")
// {0} segments
BROKERSCOPE_MESSAGE(StreamStrays, "STREAM_STRAYS",
                    "{0:segments} ignored: sequence numbers are too far from the rest of the stream")
// {0} what it is, {1} what is known beside
BROKERSCOPE_MESSAGE(StreamNotRead, "STREAM_NOT_READ", "{0}: not decoded{1}")
BROKERSCOPE_MESSAGE(RequestNotCaptured, "REQUEST_NOT_CAPTURED",
                    "request not captured: the API of this response is unknown")
// {0} bytes there, {1} bytes of the whole, {2} why
BROKERSCOPE_MESSAGE(RequestIncomplete, "REQUEST_INCOMPLETE", "request incomplete: {0} of {1:bytes} captured ({2})")
BROKERSCOPE_MESSAGE(AnswerNotCaptured, "ANSWER_NOT_CAPTURED", "response not captured: {0}")  // {0} why
// {0} bytes there, {1} bytes of the whole, {2} why
BROKERSCOPE_MESSAGE(AnswerIncomplete, "ANSWER_INCOMPLETE", "response incomplete: {0} of {1:bytes} captured ({2})")

// Recordings.
// {0} path, {1} reason
BROKERSCOPE_MESSAGE(FileUnwritable, "FILE_UNWRITABLE", "cannot write {0}: {1}")
// {0} first bytes
BROKERSCOPE_MESSAGE(RecordingNotKnown, "RECORDING_NOT_KNOWN", "not a recording: the file starts with {0}")
// {0} bytes, {1} what is wrong with them, {2} where reading goes on
BROKERSCOPE_MESSAGE(RecordingDamaged, "RECORDING_DAMAGED", "{0:bytes} unreadable ({1}); {2}")
// {0} kind of the block, {1} its version
BROKERSCOPE_MESSAGE(RecordingBlockUnknown, "RECORDING_BLOCK_UNKNOWN",
                    "skipped an unsupported block (kind {0}, version {1})")
// {0} exchanges that are missing, {1} why
BROKERSCOPE_MESSAGE(RecordingLost, "RECORDING_LOST", "{0:exchanges} not recorded: {1}")

// Structures within bytes, records of internal topics.
// {0} what is known
BROKERSCOPE_MESSAGE(NestedUnknown, "NESTED_UNKNOWN", "cannot identify the embedded structure: {0}")
// {0} structure, {1} version, {2} version that it is read as
BROKERSCOPE_MESSAGE(NewerVersion, "NEWER_VERSION",
                    "{0} version {1} is newer than any known version; decoded as version {2}")
BROKERSCOPE_MESSAGE(RecordTypeUnknown, "RECORD_TYPE_UNKNOWN",
                    "unknown record type {1} in {0}: key and value are not decoded")  // {0} topic, {1} record type
// {0} topic, {1} record type, {2} name, {3} "retired" or "reserved"
BROKERSCOPE_MESSAGE(RecordTypeNotDefined, "RECORD_TYPE_NOT_DEFINED",
                    "no definition for record type {1} in {0}, {2} ({3}): key and value are not decoded")
// {0} frame version
// {0} record type, {1} what is other
BROKERSCOPE_MESSAGE(RecordVariantRead, "RECORD_VARIANT", "non-standard layout of {0}: {1}")
BROKERSCOPE_MESSAGE(RecordFrameUnknown, "RECORD_FRAME_UNKNOWN", "unknown frame version {0}: the value is not decoded")
BROKERSCOPE_MESSAGE(Other, "OTHER", "{0}")  // {0} sentence

// Profiles.
// {0} profile, {1} key
BROKERSCOPE_MESSAGE(ProfileKeyUnknown, "PROFILE_KEY_UNKNOWN",
                    "profile \"{0}\": unknown key \"{1}\" has no effect and stays in the file")

// Secured connections (core/security/security_error.h): {0} the evidence, {1} the next step.
BROKERSCOPE_MESSAGE(BadConfig, "BAD_CONFIG", "{0}. {1}")
BROKERSCOPE_MESSAGE(StorePassword, "STORE_PASSWORD", "{0}. {1}")
BROKERSCOPE_MESSAGE(KeyPassword, "KEY_PASSWORD", "{0}. {1}")
BROKERSCOPE_MESSAGE(TlsNotOffered, "TLS_NOT_OFFERED", "{0}. {1}")
BROKERSCOPE_MESSAGE(TlsVersion, "TLS_VERSION", "{0}. {1}")
BROKERSCOPE_MESSAGE(TlsFailed, "TLS_FAILED", "{0}. {1}")
BROKERSCOPE_MESSAGE(UntrustedCertificate, "UNTRUSTED_CERTIFICATE", "{0}. {1}")
BROKERSCOPE_MESSAGE(HostnameMismatch, "HOSTNAME_MISMATCH", "{0}. {1}")
BROKERSCOPE_MESSAGE(CertificateExpired, "CERTIFICATE_EXPIRED", "{0}. {1}")
BROKERSCOPE_MESSAGE(ClientCertificateRequired, "CLIENT_CERTIFICATE_REQUIRED", "{0}. {1}")
BROKERSCOPE_MESSAGE(ClientCertificateExpired, "CLIENT_CERTIFICATE_EXPIRED", "{0}. {1}")
BROKERSCOPE_MESSAGE(ClientCertificateRejected, "CLIENT_CERTIFICATE_REJECTED", "{0}. {1}")
BROKERSCOPE_MESSAGE(SaslRequired, "SASL_REQUIRED", "{0}. {1}")
BROKERSCOPE_MESSAGE(SaslNotOffered, "SASL_NOT_OFFERED", "{0}. {1}")
BROKERSCOPE_MESSAGE(SaslProtocol, "SASL_PROTOCOL", "{0}. {1}")
BROKERSCOPE_MESSAGE(MechanismNotEnabled, "MECHANISM_NOT_ENABLED", "{0}. {1}")
BROKERSCOPE_MESSAGE(BadCredentials, "BAD_CREDENTIALS", "{0}. {1}")
BROKERSCOPE_MESSAGE(UnknownUser, "UNKNOWN_USER", "{0}. {1}")
BROKERSCOPE_MESSAGE(TokenEndpoint, "TOKEN_ENDPOINT", "{0}. {1}")
BROKERSCOPE_MESSAGE(TokenExpired, "TOKEN_EXPIRED", "{0}. {1}")
BROKERSCOPE_MESSAGE(TokenRejected, "TOKEN_REJECTED", "{0}. {1}")
BROKERSCOPE_MESSAGE(Kerberos, "KERBEROS", "{0}. {1}")
BROKERSCOPE_MESSAGE(AdvertisedListenerUnreachable, "ADVERTISED_LISTENER_UNREACHABLE", "{0}. {1}")
BROKERSCOPE_MESSAGE(ControllerListener, "CONTROLLER_LISTENER", "{0}. {1}")

// Failing and unusual brokers.
// {0} offset that had been reached, {1} offset where the logs diverge, {2} leader epoch
BROKERSCOPE_MESSAGE(LogTruncated, "LOG_TRUNCATED",
                    "the log was truncated from offset {0} to {1} by the leader of epoch {2} (unclean election): the "
                    "records in between are lost. Resuming at {1}")
// {0} broker, {1} ms
BROKERSCOPE_MESSAGE(FetchThrottled, "FETCH_THROTTLED",
                    "{0} throttles this client and returns no records (throttleTimeMs {1}). Raise the "
                    "consumer_byte_rate quota of this user or client id, or the timeout")
// {0} broker, {1} API, {2} error
BROKERSCOPE_MESSAGE(RequestRefused, "REQUEST_REFUSED", "{0} rejected {1}: {2}")
// {0} why the response did not decode, {1} API, {2} that version, {3} the version in use
BROKERSCOPE_MESSAGE(VersionFallback, "VERSION_FALLBACK", "{0}. Using {1} v{3} instead of v{2}")

// Structures that other clients write in their own way.
// {0} definition, {1} declared version, {2} version that fits
BROKERSCOPE_MESSAGE(OlderLayout, "OLDER_LAYOUT",
                    "{0} declares v{1} but has the layout of v{2}; brokers accept it, a group leader may not")
// {0} the usual definition
BROKERSCOPE_MESSAGE(OtherLayout, "OTHER_LAYOUT",
                    "not the Java client's layout of {0}; decoded with a layout that matches exactly (inferred)")

BROKERSCOPE_MESSAGE(Lz4LinkedBlocks, "LZ4_LINKED_BLOCKS",
                    "the LZ4 frame has linked blocks, which brokers and Java clients reject; use independent blocks")

// Traffic that a capture reader skips.
// {0} packets, {1} reasons with their counts
BROKERSCOPE_MESSAGE(PacketsSkipped, "PACKETS_SKIPPED", "{0:packets} skipped: {1}")
// {0} connections, {1} reasons with their counts
BROKERSCOPE_MESSAGE(ConnectionsSkipped, "CONNECTIONS_SKIPPED", "{0:connections} skipped: {1}")
// {0} bytes
BROKERSCOPE_MESSAGE(UnrecognizedBytesSkipped, "UNRECOGNIZED_BYTES_SKIPPED",
                    "{0:bytes} skipped before the connection was recognized as Kafka")

// {0} lastOffsetDelta, {1} record count
BROKERSCOPE_MESSAGE(LastOffsetDeltaDiffers, "LAST_OFFSET_DELTA_DIFFERS",
                    "lastOffsetDelta {0} disagrees with the record count {1}; a producer must send the count minus one")

// {0} path, {1} cause
BROKERSCOPE_MESSAGE(ArchiveDamaged, "ARCHIVE_DAMAGED", "cannot unpack all of {0}: {1}")

// The proxy.
BROKERSCOPE_MESSAGE(ProxyCannotListen, "PROXY_CANNOT_LISTEN", "cannot listen on {0}: {1}")  // {0} address, {1} cause
BROKERSCOPE_MESSAGE(RuleInvalid, "RULE_INVALID", "line {0}, column {1}: {2}")
BROKERSCOPE_MESSAGE(ProxyAltered, "PROXY_ALTERED", "altered by the proxy: {0}")  // {0} the rule, or another cause
BROKERSCOPE_MESSAGE(ProxyBrokerSide, "PROXY_BROKER_SIDE", "the broker's side of the altered exchange before it")
BROKERSCOPE_MESSAGE(ProxyNoResponse, "PROXY_NO_RESPONSE", "no response: {0}")  // {0} why
BROKERSCOPE_MESSAGE(TopicIdUnknown, "TOPIC_ID_UNKNOWN", "the cluster metadata has no ID for topic {0}, which v{1} needs: sending the zero ID")
BROKERSCOPE_MESSAGE(SeveralLeaders, "SEVERAL_LEADERS", "the partitions are led by brokers {0}, but a request goes to one broker, which rejects the partitions of the others")
BROKERSCOPE_MESSAGE(OneCoordinator, "ONE_COORDINATOR", "{0} covers only the broker that receives it, one of {1}; send it to each broker for a complete list")
// {0} evidence with both ids, {1} next step
BROKERSCOPE_MESSAGE(ClusterMismatch, "CLUSTER_MISMATCH", "{0}. {1}")
BROKERSCOPE_MESSAGE(BrokerMismatch, "BROKER_MISMATCH", "{0}. {1}")
BROKERSCOPE_MESSAGE(PossibleSaslToken, "POSSIBLE_SASL_TOKEN", "this frame has no request header and may be a SASL token, so it is masked; brokers accept raw tokens only after SaslHandshake v0")
BROKERSCOPE_MESSAGE(RecordsLeftOut, "RECORDS_LEFT_OUT", "these records were masked when the file was saved, because one held a secret or because record contents were not included")
BROKERSCOPE_MESSAGE(RecordingHasView, "RECORDING_HAS_VIEW", "the file also holds saved timelines, which the Groups page shows; they may cover more than its exchanges")
BROKERSCOPE_MESSAGE(PayloadInvalid, "PAYLOAD_INVALID", "{0}")
BROKERSCOPE_MESSAGE(SchemaNotFound, "SCHEMA_NOT_FOUND", "{0} was not found in {1}")
BROKERSCOPE_MESSAGE(SchemaUnavailable, "SCHEMA_UNAVAILABLE", "{0}: {1}")
BROKERSCOPE_MESSAGE(Lz4SecondFrame, "LZ4_SECOND_FRAME", "a second LZ4 frame: Kafka reads only the first, and rejects the batch if its records continue here")
BROKERSCOPE_MESSAGE(PartitionNotListed, "PARTITION_NOT_LISTED", "the {0} response does not list the partition")
BROKERSCOPE_MESSAGE(GroupUnanswered, "GROUP_UNANSWERED", "{0}")
BROKERSCOPE_MESSAGE(TextNotKnown, "CAPTURE_NOT_KNOWN", "this is text without packets or logged requests; bscope findings and the window read logs with timestamps or known Kafka lines")
BROKERSCOPE_MESSAGE(RebuiltFromLog, "REBUILT_FROM_LOG", "rebuilt from {0}:{1}{2}")  // see rebuilt_exchange.cpp
BROKERSCOPE_MESSAGE(RequestCancelled, "REQUEST_CANCELLED", "the connection was closed before the response (line {0})")
BROKERSCOPE_MESSAGE(EndOffsetContradicted, "END_OFFSET_CONTRADICTED", "the broker contradicts itself: Fetch gives the end offset {0}, and a later ListOffsets gives {1}. Records were read up to {0}")
BROKERSCOPE_MESSAGE(BrokerLost, "BROKER_LOST", "the broker stopped responding after {0}; the remaining {1} versions were not run: {2}")
BROKERSCOPE_MESSAGE(BatchInOldProduce, "BATCH_IN_OLD_PRODUCE", "Produce v{0} carries message sets, but this is a record batch (magic 2); it is sent as it is. For a message set, set magic to {1}")
BROKERSCOPE_MESSAGE(LibrdkafkaSpareBytes, "BYTES_LEFT", "3 spare bytes, which librdkafka sends when it asks for all topics; Apache Kafka ignores them")
BROKERSCOPE_MESSAGE(TopicIdConflict, "TOPIC_ID_CONFLICT", "the body names topic {0}, but v{1} sends the ID beside that name, which belongs to {2}")
// {0} field, {1} version
BROKERSCOPE_MESSAGE(WriteLacksField, "FIELD_NOT_IN_VERSION", "the write is refused: {0} does not exist in version {1}, so the broker would act without it. Select a version that has the field, or remove it")
// as TopicIdConflict
BROKERSCOPE_MESSAGE(WriteToOtherTopic, "TOPIC_ID_CONFLICT", "the write is refused: it names topic {0}, but v{1} sends the ID beside that name, which belongs to {2}. Remove the ID or the name")
BROKERSCOPE_MESSAGE(WriteHasMask, "INVALID_VALUE", "the write is refused: a secret is still masked (***), and would be set to that mask. Enter the secret again")
