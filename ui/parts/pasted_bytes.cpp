#include "ui/parts/pasted_bytes.h"

#include "core/base/files/input_path.h"
#include "core/base/notation/read_notation.h"
#include "core/capture/identify/payload_candidates.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxMessageFile = 1'048'576;

struct Pasted {
    Q_DECLARE_TR_FUNCTIONS(PastedBytes)
};

}  // namespace

Result<Identification> withUnknownBytes(Identification found) {
    if (!found.candidates.empty()) {
        return found;
    }
    const ByteView bytes = found.reading().bytes;
    if (bytes.empty()) {
        return failure(MessageId::Other, {Pasted::tr("The clipboard contains no bytes.").toStdString()});
    }
    found.candidates.push_back(unknownBytes(bytes));
    found.candidates[0].note =
        found.notKafka ? "Not Kafka: " + *found.notKafka + '.' : "No Kafka message fits these bytes.";
    return found;
}

std::optional<Result<Identification>> readMessageFile(const ReadingContext& context, const std::string& path) {
    const auto content = openInput(path, context.limits()).and_then([](const auto& file) {
        return file->bytes(0, kMaxMessageFile + 1);
    });
    if (!content || content->empty() || content->size() > kMaxMessageFile) {
        return std::nullopt;
    }
    const auto size = sizeInErrorText(asText(*content));
    auto readings = size ? NotationReadings{*size} : readNotationOrBinary(asText(*content), context.limits());
    if (!readings) {
        return std::unexpected<Error>(readings.error());
    }
    Identification found =
        identify({context.registry(), {}, context.limits()}, std::move(*readings), context.payloads());
    if (found.candidates.empty() && found.notKafka) {
        return failure(MessageId::Other, {"Not Kafka: " + *found.notKafka + '.'});
    }
    if (found.candidates.empty()) {
        return std::nullopt;
    }
    const Candidate& best = found.candidates.front();
    const bool isText = found.readings.at(best.reading).notation != Notation::Binary;
    return isText || !best.isGuess || best.isComplete() ? std::optional<Result<Identification>>(std::move(found))
                                                        : std::nullopt;
}

}  // namespace brokerscope
