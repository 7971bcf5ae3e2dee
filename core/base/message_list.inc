// Every sentence that the offline half can say about a failure or about data: its name here, its code in JSON, its
// English template. A place {0} takes the argument of that number; {0:bytes} puts the noun after it, without its s after 1;
// {0:ms} is a duration in milliseconds, said in the largest unit that it is a whole number of.
// The comment of a message tells what its arguments are. Included by message_text.cpp alone.

// Reading bytes.
BROKERSCOPE_MESSAGE(TruncatedValue, "TRUNCATED_VALUE", "needs {0:bytes}, {1} left")  // {0} needed bytes, {1} left
// {0} greatest number of bytes
BROKERSCOPE_MESSAGE(VarintTooLong, "VARINT_TOO_LONG", "varint is longer than {0:bytes}")
BROKERSCOPE_MESSAGE(VarintTruncated, "VARINT_TRUNCATED", "the bytes end inside a varint")
// {0} value, {1} bytes used, {2} bytes needed
BROKERSCOPE_MESSAGE(VarintOverlong, "VARINT_OVERLONG", "{0} is written in {1:bytes} where {2} would do (not canonical)")
BROKERSCOPE_MESSAGE(VarintExtraBits, "VARINT_EXTRA_BITS",
                    "bits beyond the value are set in the last byte and ignored; value {0}")  // {0} value kept
BROKERSCOPE_MESSAGE(NullNotAllowed, "NULL_NOT_ALLOWED", "null is not allowed here")
BROKERSCOPE_MESSAGE(LengthNegative, "LENGTH_NEGATIVE", "length {0} is not allowed")  // {0} length
BROKERSCOPE_MESSAGE(LengthBeyondEnd, "LENGTH_BEYOND_END", "length {0} > {1:bytes} left")  // {0} length, {1} bytes left
BROKERSCOPE_MESSAGE(CountNegative, "COUNT_NEGATIVE", "array length {0} is not allowed")  // {0} count
// {0} count, {1} bytes left
BROKERSCOPE_MESSAGE(CountBeyondEnd, "COUNT_BEYOND_END", "array length {0} > {1:bytes} left")
// {0} length
BROKERSCOPE_MESSAGE(StringTooLong, "STRING_TOO_LONG", "string of {0:bytes}; Kafka refuses strings longer than 32767")
// {0} position of the first bad byte within the value
BROKERSCOPE_MESSAGE(InvalidUtf8, "INVALID_UTF8", "not valid UTF-8 from byte {0} of the value")
BROKERSCOPE_MESSAGE(BooleanUnusual, "BOOLEAN_UNUSUAL", "byte {0} is read as true, which is written as 1")  // {0} byte
BROKERSCOPE_MESSAGE(NanUnusual, "NAN_UNUSUAL", "not a number, written as {0}")  // {0} bits
// {0} marker
BROKERSCOPE_MESSAGE(NullMarkerUnusual, "NULL_MARKER_UNUSUAL",
                    "null marker is {0}; Kafka writes 1 for a structure that is present, "
                    "and for null -1 (0 within a tag)")
// {0} count, {1} bytes left
BROKERSCOPE_MESSAGE(TagCountBeyondEnd, "TAG_COUNT_BEYOND_END", "tag count {0} > {1:bytes} left")
// {0} size, {1} bytes left
BROKERSCOPE_MESSAGE(TagSizeBeyondEnd, "TAG_SIZE_BEYOND_END", "tag size {0} > {1:bytes} left")
// {0} tag, {1} the one before
BROKERSCOPE_MESSAGE(TagsNotAscending, "TAGS_NOT_ASCENDING", "tags are not ascending: {0} follows {1}")
BROKERSCOPE_MESSAGE(TagRepeated, "TAG_REPEATED", "tag {0} is repeated (the last value is used)")  // {0} tag
BROKERSCOPE_MESSAGE(TagBytesLeft, "TAG_BYTES_LEFT", "{1:bytes} of tag {0} not consumed")  // {0} tag, {1} bytes left
BROKERSCOPE_MESSAGE(UnknownTag, "UNKNOWN_TAG", "unknown tag {0} of {1:bytes}, kept as it is")  // {0} tag, {1} size
// {0} message, {1} version
BROKERSCOPE_MESSAGE(UnknownBody, "UNKNOWN_BODY", "the body of {0} version {1} is not known")
// {0} bytes, {1} what did not consume them
BROKERSCOPE_MESSAGE(BytesLeft, "BYTES_LEFT", "{0:bytes} not consumed by {1}")
// {0} limit's name, {1} value, {2} limit
BROKERSCOPE_MESSAGE(LimitExceeded, "LIMIT_EXCEEDED",
                    "{1} is more than the limit \"{0}\" of {2} (raise it with --limit {0}=…)")

// Frames.
// Where it is known who sent the size, the last argument says so: " from 127.0.0.1:9092".
// {0} size, {1} sender
BROKERSCOPE_MESSAGE(FrameSizeNegative, "FRAME_SIZE_NEGATIVE", "size {0}{1} is negative: not a Kafka frame")
// {0} sender
BROKERSCOPE_MESSAGE(FrameSizeZero, "FRAME_SIZE_ZERO",
                    "size 0{0}: not a Kafka frame (legal only while raw SASL tokens flow)")
// {0} size, {1} sender
BROKERSCOPE_MESSAGE(FrameSizeTooSmall, "FRAME_SIZE_TOO_SMALL", "size {0}{1} is less than a header: not a Kafka frame")
// {0} size, {1} limit, {2} sender
BROKERSCOPE_MESSAGE(FrameSizeTooLarge, "FRAME_SIZE_TOO_LARGE",
                    "size {0}{2} is more than the limit \"frame\" of {1} (raise it with --limit frame=…)")
// {0} size, {1} what brokers take
BROKERSCOPE_MESSAGE(RequestTooLarge, "REQUEST_TOO_LARGE",
                    "{0:bytes} without the header, more than the {1} that a broker takes (its socket.request.max.bytes)")
// {0} what it is, {1} what it was said to be
BROKERSCOPE_MESSAGE(FrameIsAnother, "FRAME_IS_ANOTHER", "the frame is of {0}, not of {1}: it is read as what it says")
// {0} size prefix, {1} bytes that follow it
BROKERSCOPE_MESSAGE(FrameSizeMismatch, "FRAME_SIZE_MISMATCH", "size prefix says {0:bytes}, {1} follow it")

// Versions and names.
// {0} name, {1} nearest name or empty
BROKERSCOPE_MESSAGE(UnknownMessage, "UNKNOWN_MESSAGE", "no message is called \"{0}\"{1}")
BROKERSCOPE_MESSAGE(UnknownApiKey, "UNKNOWN_API_KEY", "no known API has key {0}")  // {0} key
// {0} message, {1} version, {2} known versions
BROKERSCOPE_MESSAGE(UnknownVersion, "UNKNOWN_VERSION", "{0} has no version {1}; known: {2}")
BROKERSCOPE_MESSAGE(NoVersions, "NO_VERSIONS", "{0} has no versions left")  // {0} message
// {0} release, {1} those that are known
BROKERSCOPE_MESSAGE(UnknownRelease, "UNKNOWN_RELEASE", "no definitions of release {0}; known: {1}")
// {0} message, {1} release, {2} releases that have it
BROKERSCOPE_MESSAGE(NotInRelease, "NOT_IN_RELEASE", "{0} is not in release {1}; {2}")

// Text input.
// {0} reason, {1} line, {2} column
BROKERSCOPE_MESSAGE(JsonSyntax, "JSON_SYNTAX", "not valid JSON at line {1}, column {2}: {0}")
// {0} field, {1} expected, {2} found
BROKERSCOPE_MESSAGE(JsonWrongType, "JSON_WRONG_TYPE", "{0}: expected {1}, found {2}")
// {0} field, {1} nearest name or empty
BROKERSCOPE_MESSAGE(UnknownField, "UNKNOWN_FIELD", "no field is called \"{0}\"{1}")
// {0} field, {1} value, {2} least, {3} greatest
BROKERSCOPE_MESSAGE(ValueOutOfRange, "VALUE_OUT_OF_RANGE", "{0}: {1} is outside {2} to {3}")
BROKERSCOPE_MESSAGE(InvalidValue, "INVALID_VALUE", "{0}: \"{1}\" is not {2}")  // {0} field, {1} value, {2} expected
// {0} position, {1} character
BROKERSCOPE_MESSAGE(InvalidHex, "INVALID_HEX", "not a hexadecimal digit at position {0}: {1}")
BROKERSCOPE_MESSAGE(HexOddDigits, "HEX_ODD_DIGITS", "odd number of hexadecimal digits")

// Drafts.
// {0} field, {1} version: refused, since it is not ignorable
BROKERSCOPE_MESSAGE(FieldNotInVersion, "FIELD_NOT_IN_VERSION",
                    "{0} does not exist in version {1} and may not be left out")
// {0} field, {1} version: left out, since it is ignorable
BROKERSCOPE_MESSAGE(FieldDropped, "FIELD_DROPPED", "{0} does not exist in version {1}; its value is left out")
BROKERSCOPE_MESSAGE(TagIsField, "TAG_IS_FIELD", "tag {0} is that of {1} here, not unknown")  // {0} tag, {1} field
// {0} tag, {1} the one told before
BROKERSCOPE_MESSAGE(TagsSorted, "TAGS_SORTED", "tag {0} is told after tag {1}: they are written in ascending order")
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
BROKERSCOPE_MESSAGE(CorrelationUnexpected, "CORRELATION_UNEXPECTED", "expected {1}, got {0}: no request waits for it")
BROKERSCOPE_MESSAGE(CorrelationOutOfOrder, "CORRELATION_OUT_OF_ORDER",
                    "out of order ({0} before {1}): a Java client would fail here")  // {0} id, {1} oldest id waiting
BROKERSCOPE_MESSAGE(CorrelationDuplicate, "CORRELATION_DUPLICATE",
                    "correlation id {0} is used by more than one waiting request")  // {0} id
// {0} version asked, {1} what the answer says of those that the broker knows
BROKERSCOPE_MESSAGE(ApiVersionsFallback, "API_VERSIONS_FALLBACK",
                    "fallback v0: the broker does not know ApiVersions v{0}, {1}")
// {0} mechanism, {1} bytes of the client's token
BROKERSCOPE_MESSAGE(SaslToken, "SASL_TOKEN",
                    "SASL token ({0}) of {1:bytes}, hidden; after SaslHandshake v0 tokens have a length and no header")
// {0} bytes of the server's token, {1} what it means
BROKERSCOPE_MESSAGE(SaslTokenAnswer, "SASL_TOKEN_ANSWER", "server token of {0:bytes}: {1}")
BROKERSCOPE_MESSAGE(SaslTokenUnanswered, "SASL_TOKEN_UNANSWERED", "the server sent no token back; a request follows")
BROKERSCOPE_MESSAGE(FetchSession, "FETCH_SESSION", "fetch session {0}: {1}")  // {0} session id, {1} what is known of it
// {0} what it looks like, {1} " 127.0.0.1:9092" where it is known
BROKERSCOPE_MESSAGE(NotKafka, "NOT_KAFKA", "the peer{1} does not speak Kafka: {0}")
BROKERSCOPE_MESSAGE(ConnectRefused, "CONNECT_FAILED", "cannot connect to {0}: {1}")  // {0} address, {1} reason
BROKERSCOPE_MESSAGE(HostUnknown, "HOST_UNKNOWN", "cannot find host {0}: {1}")  // {0} host, {1} reason
BROKERSCOPE_MESSAGE(TimedOut, "TIMED_OUT", "{0}: no answer within {1:ms}")  // {0} what, {1} ms
// {0} address, {1} cause
BROKERSCOPE_MESSAGE(ConnectionClosed, "CONNECTION_CLOSED", "{0} closed the connection without an answer: {1}")
// {0} broker, {1} first byte that does not decode, {2} reason
BROKERSCOPE_MESSAGE(AnswerMalformed, "ANSWER_MALFORMED", "the answer of {0} does not decode: byte {1}, {2}")
// {0} address, {1} bytes
BROKERSCOPE_MESSAGE(AnswerUnasked, "ANSWER_UNASKED", "{0} sent {1:bytes} that nobody asked for")
BROKERSCOPE_MESSAGE(AnswerStopped, "ANSWER_STOPPED", "the answer stopped after {0:bytes}")  // {0} bytes that came
BROKERSCOPE_MESSAGE(AnswerLate, "ANSWER_LATE", "the answer came after the request had been given up")
// {0} error code's name
BROKERSCOPE_MESSAGE(ApiVersionsRefused, "API_VERSIONS_REFUSED",
                    "ApiVersions was answered with {0}: which versions the broker knows is not known")
BROKERSCOPE_MESSAGE(NoApisListed, "NO_APIS_LISTED", "the broker's ApiVersions answer lists no APIs")
BROKERSCOPE_MESSAGE(NoVersionsTold, "NO_VERSIONS_TOLD", "no broker told its versions")
// {0} API, {1} what each side has and what is done, or nothing
BROKERSCOPE_MESSAGE(NoCommonVersion, "NO_COMMON_VERSION", "no version of {0} is known to both sides{1}")
// {0} message, {1} version, {2} version whose form it has
BROKERSCOPE_MESSAGE(FormOfOtherVersion, "FORM_OF_OTHER_VERSION",
                    "{0} has no version {1} here: it is sent in the form of version {2}")
BROKERSCOPE_MESSAGE(NothingToCheck, "NOTHING_TO_CHECK", "{0}")  // {0} sentence
BROKERSCOPE_MESSAGE(NoBroker, "NO_BROKER", "no broker found for {0}")  // {0} target
// {0} api
BROKERSCOPE_MESSAGE(ReadOnlyRefused, "READ_ONLY", "{0} changes the cluster and is refused in read-only mode")
// {0} what would be done
BROKERSCOPE_MESSAGE(ChangeNotAllowed, "CHANGE_NOT_ALLOWED", "{0}: nobody has allowed that")

// Records.
// {0} bytes of the batch, {1} bytes that were asked for
BROKERSCOPE_MESSAGE(BatchBeyondMaxBytes, "BATCH_BEYOND_MAX_BYTES",
                    "larger than max bytes ({0} > {1}): the first batch is always sent whole")
BROKERSCOPE_MESSAGE(OffsetsNotAssigned, "OFFSETS_NOT_ASSIGNED",
                    "offsets are not assigned yet: the leader does so when it appends")
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(BatchPartial, "BATCH_PARTIAL",
                    "partial batch: {0} of {1:bytes} are here; "
                    "a limit of at least {1:bytes} a partition brings it whole")
// {0} bytes there
BROKERSCOPE_MESSAGE(BatchHeadPartial, "BATCH_HEAD_PARTIAL", "partial batch: {0:bytes}, too few to know its size")
BROKERSCOPE_MESSAGE(BatchLengthInvalid, "BATCH_LENGTH_INVALID",
                    "length {0} is less than the least of {1}: no batch begins here")  // {0} length, {1} least
BROKERSCOPE_MESSAGE(MagicUnknown, "MAGIC_UNKNOWN", "unsupported magic {0}: the bytes stay as they are")  // {0} magic
// {0} stored, {1} computed, {2} first byte covered, {3} end
BROKERSCOPE_MESSAGE(CrcMismatch, "CRC_MISMATCH", "stored {0}, computed {1} over bytes {2} to {3}")
// {0} stored, {1} what it is, {2} what belongs here
BROKERSCOPE_MESSAGE(CrcOtherKind, "CRC_OTHER_KIND", "{0} is the {1} of these bytes, where {2} belongs")
// {0} codec
BROKERSCOPE_MESSAGE(CompressionUnknown, "COMPRESSION_UNKNOWN", "unknown codec {0}: the bytes stay compressed")
// {0} codec, {1} reason, {2} bytes gained before it
BROKERSCOPE_MESSAGE(CompressionFailed, "COMPRESSION_FAILED",
                    "{0} data cannot be decompressed: {1}; {2:bytes} gained before")
BROKERSCOPE_MESSAGE(CompressionTrailing, "COMPRESSION_TRAILING",
                    "trailing garbage: {0:bytes} after the end of the {1} data")  // {0} bytes, {1} codec
// {0} found, {1} right
BROKERSCOPE_MESSAGE(Lz4ChecksumLegacy, "LZ4_CHECKSUM_LEGACY",
                    "legacy LZ4 header checksum {0} (hashed with the magic bytes, "
                    "as old clients did; right would be {1})")
// {0} found, {1} right
BROKERSCOPE_MESSAGE(Lz4ChecksumWrong, "LZ4_CHECKSUM_WRONG", "bad LZ4 header checksum {0}; right would be {1}")
BROKERSCOPE_MESSAGE(SnappyWordOrder, "SNAPPY_WORD_ORDER", "the version words of the xerial header are little-endian")
BROKERSCOPE_MESSAGE(RecordCountMismatch, "RECORD_COUNT_MISMATCH", "{0} records said, {1} found")  // {0} said, {1} found
// {0} offset, {1} last offset
BROKERSCOPE_MESSAGE(OffsetBeyondBatch, "OFFSET_BEYOND_BATCH", "offset {0} is beyond the batch's last offset {1}")
// {0} ranges of offsets, {1} offset after the batch
BROKERSCOPE_MESSAGE(OffsetsCompacted, "OFFSETS_COMPACTED", "gap {0}: compacted away; continue at {1}")
// {0} bits
BROKERSCOPE_MESSAGE(AttributeBitsUnknown, "ATTRIBUTE_BITS_UNKNOWN", "attribute bits {0} have no known meaning")
// {0} type
BROKERSCOPE_MESSAGE(ControlTypeUnknown, "CONTROL_TYPE_UNKNOWN", "control type {0} is not known: readers ignore it")
BROKERSCOPE_MESSAGE(ControlRecordInvalid, "CONTROL_RECORD_INVALID", "not a control record: {0}")  // {0} reason
// {0} inner, {1} wrapper
BROKERSCOPE_MESSAGE(InnerMagicDiffers, "INNER_MAGIC_DIFFERS", "magic {0} within a wrapper of magic {1}")
BROKERSCOPE_MESSAGE(ZstdBeforeBatches, "ZSTD_BEFORE_BATCHES",
                    "zstd in a message of magic {0}: Kafka reads it only in record batches (KIP-110)")  // {0} magic
BROKERSCOPE_MESSAGE(NestedCompression, "NESTED_COMPRESSION",
                    "a compressed message within a compressed message is not opened")
// {0} producer, {1} expected, {2} found
BROKERSCOPE_MESSAGE(SequenceGap, "SEQUENCE_GAP", "producer {0}: sequence {1} expected, {2} found")
// {0} producer, {1} first, {2} last
BROKERSCOPE_MESSAGE(SequenceDuplicate, "SEQUENCE_DUPLICATE", "producer {0}: sequences {1} to {2} were there before")
// {0} producer, {1} epoch, {2} newer one
BROKERSCOPE_MESSAGE(ProducerEpochOld, "PRODUCER_EPOCH_OLD", "producer {0}: epoch {1} after epoch {2}")

// Files of a broker.
// {0} first bytes
BROKERSCOPE_MESSAGE(SegmentNotKnown, "SEGMENT_NOT_KNOWN", "no batch or message was found in it: it begins with {0}")
// {0} bytes, {1} what stands there, {2} where reading goes on
BROKERSCOPE_MESSAGE(SegmentSkipped, "SEGMENT_SKIPPED", "{0:bytes} skipped ({1}); {2}")
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(BatchIncomplete, "BATCH_INCOMPLETE", "incomplete batch: {0} of {1:bytes} are here")
BROKERSCOPE_MESSAGE(SpaceUnused, "SPACE_UNUSED", "unused preallocated space, {0:bytes}")  // {0} bytes
// {0} first bytes
BROKERSCOPE_MESSAGE(FileNotKnown, "FILE_NOT_KNOWN",
                    "neither its name nor its content is that of a file that is known: it begins with {0}")
BROKERSCOPE_MESSAGE(FileIsCapture, "FILE_IS_CAPTURE",
                    "it is a packet capture, which has no batches of its own: bscope capture reads it")
// {0} what the name says, {1} what the content is
BROKERSCOPE_MESSAGE(FileNameDiffers, "FILE_NAME_DIFFERS", "by its name it is {0}, by its content {1}")
// {0} how many, {1} offset of the first
BROKERSCOPE_MESSAGE(RecordsMissing, "RECORDS_MISSING",
                    "{0:records} that the state is made of are not there any more, the first at offset {1}")
// {0} bytes that were read or expected, {1} size now
BROKERSCOPE_MESSAGE(FileShrank, "FILE_SHRANK", "cut off while it was read: it had {0:bytes}, and has {1}")
// {0} line, {1} column, {2} reason
BROKERSCOPE_MESSAGE(FileTextInvalid, "FILE_TEXT_INVALID", "line {0}, column {1}: {2}")
BROKERSCOPE_MESSAGE(FileCountDiffers, "FILE_COUNT_DIFFERS", "{0} entries said, {1} found")  // {0} said, {1} found
// {0} bytes there, {1} bytes of the whole
BROKERSCOPE_MESSAGE(EntryPartial, "ENTRY_PARTIAL", "the file ends inside an entry: {0} of {1:bytes} are here")
// {0} field, {1} value, {2} that of the entry before
BROKERSCOPE_MESSAGE(EntryOrder, "ENTRY_ORDER", "{0} {1} follows {2}: not ascending")
BROKERSCOPE_MESSAGE(EntryInvalid, "ENTRY_INVALID", "{0} {1}: {2}")  // {0} field, {1} value, {2} reason
BROKERSCOPE_MESSAGE(EntryMissing, "ENTRY_MISSING", "{0} is missing{1}")  // {0} field, {1} what may be instead, or nothing
BROKERSCOPE_MESSAGE(SnapshotIncomplete, "SNAPSHOT_INCOMPLETE", "not a whole snapshot: {0}")  // {0} what is missing
// {0} position, {1} what stands there
BROKERSCOPE_MESSAGE(LogPositionInvalid, "LOG_POSITION_INVALID", "no batch of the log begins at byte {0}: {1}")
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
BROKERSCOPE_MESSAGE(FilterOperator, "FILTER_OPERATOR", "{1} cannot be compared with {0}; it takes {2}")

// Captures.
// {0} first bytes
BROKERSCOPE_MESSAGE(CaptureNotKnown, "CAPTURE_NOT_KNOWN", "neither pcap nor pcapng: it begins with {0}")
// {0} byte position in the file, {1} reason
BROKERSCOPE_MESSAGE(CaptureUnreadable, "CAPTURE_UNREADABLE", "the capture cannot be read from byte {0} on: {1}")
// {0} bytes, {1} their byte position in the file, {2} reason
BROKERSCOPE_MESSAGE(CaptureDamaged, "CAPTURE_DAMAGED", "{0:bytes} skipped at byte {1}: {2}")
// {0} bytes left over
BROKERSCOPE_MESSAGE(CaptureTruncated, "CAPTURE_TRUNCATED", "the capture ends inside a packet: {0:bytes} left over")
BROKERSCOPE_MESSAGE(PacketUnreadable, "PACKET_UNREADABLE", "{0} cannot be read: {1}")  // {0} layer, {1} reason
BROKERSCOPE_MESSAGE(StreamGap, "STREAM_GAP", "{0:bytes} not captured ({1})")  // {0} bytes, {1} why
// {0} bytes that no frame begins in, {1} where they stand
BROKERSCOPE_MESSAGE(StreamSkipped, "STREAM_SKIPPED", "{0:bytes} skipped {1}: no frame is known to begin there")
// {0} bytes that came twice and differ
BROKERSCOPE_MESSAGE(StreamConflict, "STREAM_CONFLICT",
                    "{0:bytes} came twice with other contents; the first ones are used")
// {0} segments
BROKERSCOPE_MESSAGE(StreamStrays, "STREAM_STRAYS",
                    "{0:segments} left out: too far from the bytes before and after to belong to them")
// {0} what it is, {1} what is known beside
BROKERSCOPE_MESSAGE(StreamNotRead, "STREAM_NOT_READ", "{0}: not decoded{1}")
BROKERSCOPE_MESSAGE(RequestNotCaptured, "REQUEST_NOT_CAPTURED", "request not captured: what this answers is not known")
// {0} bytes there, {1} bytes of the whole, {2} why
BROKERSCOPE_MESSAGE(RequestIncomplete, "REQUEST_INCOMPLETE",
                    "request incomplete: {0} of {1:bytes} are here, the rest was not captured ({2})")
BROKERSCOPE_MESSAGE(AnswerNotCaptured, "ANSWER_NOT_CAPTURED", "answer not captured: {0}")  // {0} why
// {0} bytes there, {1} bytes of the whole, {2} why
BROKERSCOPE_MESSAGE(AnswerIncomplete, "ANSWER_INCOMPLETE",
                    "answer incomplete: {0} of {1:bytes} are here, the rest was not captured ({2})")

// Recordings.
// {0} path, {1} reason
BROKERSCOPE_MESSAGE(FileUnwritable, "FILE_UNWRITABLE", "cannot write {0}: {1}")
// {0} first bytes
BROKERSCOPE_MESSAGE(RecordingNotKnown, "RECORDING_NOT_KNOWN", "no recording: it begins with {0}")
// {0} bytes, {1} what is wrong with them, {2} where reading goes on
BROKERSCOPE_MESSAGE(RecordingDamaged, "RECORDING_DAMAGED", "{0:bytes} are not readable ({1}); {2}")
// {0} kind of the block, {1} its version
BROKERSCOPE_MESSAGE(RecordingBlockUnknown, "RECORDING_BLOCK_UNKNOWN",
                    "a block of kind {0}, version {1}, is not known here and skipped")
// {0} exchanges that are missing, {1} why
BROKERSCOPE_MESSAGE(RecordingLost, "RECORDING_LOST", "{0:exchanges} not recorded: {1}")

// Structures within bytes, records of internal topics.
// {0} what is known
BROKERSCOPE_MESSAGE(NestedUnknown, "NESTED_UNKNOWN", "which structure these bytes hold is not known: {0}")
// {0} structure, {1} version, {2} version that it is read as
BROKERSCOPE_MESSAGE(NewerVersion, "NEWER_VERSION",
                    "{0} version {1} is newer than any that is known; read as version {2}")
BROKERSCOPE_MESSAGE(RecordTypeUnknown, "RECORD_TYPE_UNKNOWN",
                    "unknown record type {1} of {0}: key and value stay as they are")  // {0} topic, {1} record type
// {0} topic, {1} record type, {2} name, {3} "retired" or "reserved"
BROKERSCOPE_MESSAGE(RecordTypeNotDefined, "RECORD_TYPE_NOT_DEFINED",
                    "record type {1} of {0} is {2} ({3}), which has no definition here: key and value stay as they are")
// {0} frame version
// {0} record type, {1} what is other
BROKERSCOPE_MESSAGE(RecordVariantRead, "RECORD_VARIANT", "not Kafka's layout of {0}: {1}")
BROKERSCOPE_MESSAGE(RecordFrameUnknown, "RECORD_FRAME_UNKNOWN", "unknown frame version {0}: the value stays as it is")
BROKERSCOPE_MESSAGE(Other, "OTHER", "{0}")  // {0} sentence

// No message: the rows above are the enumerators of MessageId, in their order. New messages go below (message_id.h).
BROKERSCOPE_MESSAGE(Count, "", "")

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
                    "the log was truncated from offset {0} to {1} by the leader of epoch {2} (unclean election): "
                    "the records between are gone. Reading continues at {1}")
// {0} broker, {1} ms
BROKERSCOPE_MESSAGE(FetchThrottled, "FETCH_THROTTLED",
                    "{0} throttles this client and returns no records (throttleTimeMs {1}). Raise the "
                    "consumer_byte_rate quota of this user or client id, or the timeout")
// {0} broker, {1} API, {2} error
BROKERSCOPE_MESSAGE(RequestRefused, "REQUEST_REFUSED", "{0} refused {1}: {2}")
// {0} why the response did not decode, {1} API, {2} that version, {3} the version in use
BROKERSCOPE_MESSAGE(VersionFallback, "VERSION_FALLBACK", "{0}. Using {1} v{3} instead of v{2}")

// Structures that other clients write in their own way.
// {0} definition, {1} declared version, {2} version that fits
BROKERSCOPE_MESSAGE(OlderLayout, "OLDER_LAYOUT",
                    "{0} declares v{1} but has the layout of v{2}; brokers accept it, a group leader may not")
// {0} the usual definition
BROKERSCOPE_MESSAGE(OtherLayout, "OTHER_LAYOUT",
                    "not the Java client's layout of {0}; this one fits the bytes exactly (inferred)")
