#include "core/workbench/connecting/suggested_setting.h"

#include "core/security/security_error.h"

#include <algorithm>

namespace brokerscope {

std::optional<SuggestedSetting> suggestedSetting(const ConnectionDiagnosis& diagnosis) {
    const std::string cause = diagnosis.cause ? diagnosis.cause->code : "";
    const std::vector<std::string> offered = stepDetail(diagnosis, ConnectionStep::Sasl, "offered");
    for (const char* mechanism : {"SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER", "AWS_MSK_IAM", "GSSAPI"}) {
        if (cause == messageCode(MessageId::MechanismNotEnabled) && std::ranges::count(offered, mechanism) > 0) {
            return SuggestedSetting{"sasl.mechanism", mechanism};
        }
    }
    const std::vector<std::string> protocol = stepDetail(diagnosis, ConnectionStep::Config, "securityProtocol");
    if (protocol.empty()) {
        return std::nullopt;
    }
    bool hasTls = protocol.front().ends_with("SSL");
    bool hasSasl = protocol.front().starts_with("SASL");
    if (cause == kTlsRequired || cause == messageCode(MessageId::TlsNotOffered)) {
        hasTls = cause == kTlsRequired;
    } else if (cause == messageCode(MessageId::SaslRequired) || cause == messageCode(MessageId::SaslNotOffered)) {
        hasSasl = cause == messageCode(MessageId::SaslRequired);
    } else {
        return std::nullopt;
    }
    return SuggestedSetting{"security.protocol", std::string(hasSasl ? "SASL_" : "") + (hasTls ? "SSL" : "PLAINTEXT")};
}

}  // namespace brokerscope
