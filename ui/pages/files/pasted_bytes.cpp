#include "ui/pages/files/pasted_bytes.h"

#include "core/input/input_path.h"
#include "core/notation/read_notation.h"
#include "core/text/hex_dump.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

constexpr std::size_t kShownBytes = 16;
constexpr std::uint64_t kMaxMessageFile = 1'048'576;

struct Pasted {
    Q_DECLARE_TR_FUNCTIONS(PastedBytes)
};

}  // namespace

Result<Identification> readPasted(const ReadingContext& context, const QString& text) {
    auto readings = readNotation(text.toStdString(), context.limits());
    if (!readings) {
        return tl::unexpected<Error>(readings.error());
    }
    Identification found = identify({context.registry(), {}, context.limits()}, std::move(*readings));
    if (!found.candidates.empty()) {
        return found;
    }
    const ByteView bytes = found.reading().bytes;
    const QString why =
        bytes.empty() ? Pasted::tr("The clipboard contains no bytes.")
        : found.notKafka
            ? Pasted::tr("Not Kafka: %1.").arg(QString::fromStdString(*found.notKafka))
            : Pasted::tr("No Kafka message fits these bytes: %1, starting with %2.")
                  .arg(QString::fromStdString(found.reading().description()),
                       QString::fromStdString(spacedHex(bytes.first(std::min(bytes.size(), kShownBytes)))));
    return failure(MessageId::Other, {why.toStdString()});
}

std::optional<Result<Identification>> readMessageFile(const ReadingContext& context, const std::string& path) {
    const auto content = openInput(path, context.limits()).and_then([](const auto& file) {
        return file->bytes(0, kMaxMessageFile + 1);
    });
    if (!content || content->empty() || content->size() > kMaxMessageFile) {
        return std::nullopt;
    }
    auto readings = readNotationOrBinary(asText(*content), context.limits());
    if (!readings) {
        return tl::unexpected<Error>(readings.error());
    }
    Identification found = identify({context.registry(), {}, context.limits()}, std::move(*readings));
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
