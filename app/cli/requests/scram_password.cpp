#include "app/cli/requests/scram_password.h"

#include "core/base/files/text_decoder.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/draft_json.h"
#include "core/value/json_reader.h"
#include "core/workbench/preview/scram_credential.h"
#include <QStringList>
#include <fstream>

namespace brokerscope {
namespace {

Result<std::string> readPasswordLine(std::istream& in) {
    constexpr qsizetype kMaxFileBytes = 4096;
    QByteArray bytes(kMaxFileBytes + 1, '\0');
    bytes.resize(in.read(bytes.data(), bytes.size()).gcount());
    const std::string text = decodeText(bytes.toStdString(), NonUtf8::Refuse).value_or("");
    const QStringList lines = QString::fromStdString(text).replace(u'\r', u'\n').split(u'\n', Qt::SkipEmptyParts);
    if (bytes.size() > kMaxFileBytes || lines.size() != 1 || lines.front().contains(u'\0')) {
        return failure(MessageId::Other, {"--scram-password-file needs one line of UTF-8, of at most 4 KiB"});
    }
    return lines.front().toStdString();
}

}  // namespace

Result<std::string> withScramPassword(const CommandContext& context, const std::string& body, const std::string& file) {
    std::ifstream stream(file, std::ios::binary);
    if (file != "-" && !stream) {
        return failure(MessageId::Other, {"--scram-password-file: the file cannot be opened"});
    }
    const auto password = readPasswordLine(file == "-" ? context.streams.in : stream);
    auto read = context.registry().spec("AlterUserScramCredentialsRequest").and_then([&](const auto& spec) {
        return draftFromJson(spec, body, context.limits);
    });
    if (!password || !read) {
        return std::unexpected(password ? read.error() : password.error());
    }
    const DraftStruct& root = read->draft.root;
    const DraftArray* upsertions = arrayIn(root.fields[root.spec->find("upsertions")->index]);
    bool isUsed = false;
    for (std::size_t i = 0; upsertions != nullptr && i < upsertions->elements.size(); ++i) {
        DraftStruct* upsertion = structIn(upsertions->elements[i]);
        if (upsertion == nullptr) {
            continue;
        }
        const auto* given = std::get_if<ByteBuffer>(&upsertion->fields[upsertion->spec->find("saltedPassword")->index]);
        if (given != nullptr && !given->empty()) {
            continue;
        }
        if (const auto derived = deriveScramCredential(*upsertion, *password); !derived) {
            return failure(MessageId::Other, {"upsertions[" + std::to_string(i) + "]: " + derived.error().text()});
        }
        isUsed = true;
    }
    if (!isUsed) {
        return failure(MessageId::Other, {"--scram-password-file needs an upsertion without saltedPassword"});
    }
    return draftToJson(read->draft).text;
}

}  // namespace brokerscope
