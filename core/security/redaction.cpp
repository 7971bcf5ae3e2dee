#include "core/security/redaction.h"

#include <cctype>

namespace brokerscope {
namespace {

bool isInsideWord(std::string_view text, std::size_t at) {
    const auto isAlphanumeric = [](unsigned char c) { return std::isalnum(c) != 0; };
    return at > 0 && at < text.size() && isAlphanumeric(text[at - 1]) && isAlphanumeric(text[at]);
}

const ProvidedValue* longestValueAt(std::string_view text, std::size_t at, const ProvidedValues& values) {
    const ProvidedValue* longest = nullptr;
    for (const ProvidedValue& provided : values) {
        const std::size_t size = provided.value.size();
        if (size > (longest != nullptr ? longest->value.size() : 0) && text.substr(at).starts_with(provided.value) &&
            !isInsideWord(text, at) && !isInsideWord(text, at + size)) {
            longest = &provided;
        }
    }
    return longest;
}

class RedactedMechanism : public SaslMechanism {
public:
    RedactedMechanism(std::unique_ptr<SaslMechanism> mechanism, const ProvidedValues& values)
        : m_mechanism(std::move(mechanism)), m_values(values), m_masks(values) {
        for (ProvidedValue& mask : m_masks) {
            mask.reference.assign(mask.value.size(), '*');
        }
    }

    // Later tokens hold no settings.
    SaslToken first() override {
        SaslToken token = m_mechanism->first();
        token.masked = redacted(token.masked, m_masks);
        return token;
    }

    Result<std::optional<SaslToken>> respond(std::string_view challenge) override {
        return m_mechanism->respond(challenge).transform_error(
            [this](const Error& error) { return redacted(error, m_values); });
    }

    Error explainRefusal(const std::string& refusal) const override {
        return redacted(m_mechanism->explainRefusal(refusal), m_values);
    }

    StepDetails tokenDetails() const override {
        StepDetails details = m_mechanism->tokenDetails();
        for (auto& [name, value] : details) {
            if (auto* text = std::get_if<std::string>(&value)) {
                *text = redacted(*text, m_values);
            }
        }
        return details;
    }

private:
    std::unique_ptr<SaslMechanism> m_mechanism;
    ProvidedValues m_values;
    ProvidedValues m_masks;
};

}  // namespace

std::string redacted(std::string_view text, const ProvidedValues& values) {
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        if (const ProvidedValue* provided = longestValueAt(text, at, values)) {
            out += provided->reference;
            at += provided->value.size();
        } else {
            out += text[at++];
        }
    }
    return out;
}

Error redacted(Error error, const ProvidedValues& values) {
    if (!error.arguments.empty()) {
        error.arguments.front() = redacted(error.arguments.front(), values);
    }
    return error;
}

std::unique_ptr<SaslMechanism> redacted(std::unique_ptr<SaslMechanism> mechanism, const ProvidedValues& values) {
    return std::make_unique<RedactedMechanism>(std::move(mechanism), values);
}

}  // namespace brokerscope
