#include "core/workbench/preview/scram_credential.h"

#include "core/exchange/request_frame.h"
#include "core/security/digest.h"
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinUpsertIterations = 4096;  // Kafka's limits
constexpr std::int64_t kMaxUpsertIterations = 16384;
constexpr std::size_t kUpsertSaltBytes = 32;

std::optional<DigestKind> digestOfScramMechanism(std::int64_t mechanism) {
    constexpr std::array kByMechanism{DigestKind::Sha256, DigestKind::Sha512};  // from 1
    if (mechanism < 1 || mechanism > std::ssize(kByMechanism)) {
        return std::nullopt;
    }
    return kByMechanism.at(static_cast<std::size_t>(mechanism - 1));
}

}  // namespace

std::optional<std::size_t> saltedPasswordSize(std::int64_t mechanism) {
    const auto kind = digestOfScramMechanism(mechanism);
    return kind ? std::optional(digest(*kind, {}).size()) : std::nullopt;
}

Result<void> deriveScramCredential(DraftStruct& upsertion, std::string_view password) {
    const auto number = [&upsertion](std::string_view name) {
        const FieldSpec* field = upsertion.spec->find(name);
        const auto* value = field != nullptr ? std::get_if<std::int64_t>(&upsertion.fields[field->index]) : nullptr;
        return value != nullptr ? *value : 0;
    };
    const auto kind = digestOfScramMechanism(number("mechanism"));
    const std::int64_t iterations = number("iterations");
    if (!kind || iterations < kMinUpsertIterations || iterations > kMaxUpsertIterations) {
        return failure(MessageId::Other,
                       {fmt::format("set mechanism to 1 (SHA-256) or 2 (SHA-512), and iterations to {} to {}",
                                    kMinUpsertIterations, kMaxUpsertIterations)});
    }
    if (password.empty()) {
        return failure(MessageId::Other, {"the password is empty"});
    }
    const ByteBuffer salt = secureRandomBytes(kUpsertSaltBytes);
    if (salt.empty()) {
        return failure(MessageId::Other, {"the system's random generator failed"});
    }
    setField(upsertion, "Salt", salt);
    setField(upsertion, "SaltedPassword", pbkdf2(*kind, asBytes(password), salt, static_cast<int>(iterations)));
    return {};
}

}  // namespace brokerscope
