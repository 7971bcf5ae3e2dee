#include "core/net/login/gssapi_mechanism.h"

#include "core/net/login/gss_library.h"
#include "core/security/security_error.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr gss::Oid kKerberosMechanism{9, "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02"};
constexpr gss::Oid kPrincipalName{10, "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02\x01"};
constexpr gss::Oid kHostBasedService{10, "\x2a\x86\x48\x86\xf7\x12\x01\x02\x01\x04"};
constexpr std::uint32_t kMutualWithIntegrity = 2 | 32;
constexpr int kInitiateOnly = 1;

gss::Buffer gssBuffer(std::string& bytes) {
    return {bytes.size(), bytes.data()};
}

class GssapiMechanism : public SaslMechanism {
public:
    GssapiMechanism(const gss::Library& library, std::string service) : m_gss(library), m_service(std::move(service)) {}
    GssapiMechanism(const GssapiMechanism&) = delete;
    GssapiMechanism& operator=(const GssapiMechanism&) = delete;

    ~GssapiMechanism() override {
        m_gss.deleteSecContext(&m_minor, &m_context, nullptr);
        m_gss.releaseCred(&m_minor, &m_credentials);
        m_gss.releaseName(&m_minor, &m_target);
        m_gss.releaseName(&m_minor, &m_principal);
    }

    Result<void> obtainTicket(const KerberosSettings& settings) {
        return importName(m_service, kHostBasedService, m_target)
            .and_then([&] { return acquireCredentials(settings); })
            .and_then([this] { return advance({}); })
            .transform([this](SaslToken token) { m_first = std::move(token); });
    }

    SaslToken first() override { return m_first; }

    Result<std::optional<SaslToken>> respond(std::string_view challenge) override {
        if (m_isLayerChosen) {
            return std::nullopt;
        }
        auto token = m_isEstablished ? chooseNoLayer(std::string(challenge)) : advance(std::string(challenge));
        return token.transform([](const SaslToken& next) { return std::optional(next); });
    }

    Error explainRefusal(const std::string& refusal) const override {
        return securityError(MessageId::Kerberos,
                             fmt::format("The Kerberos ticket for {} was rejected: {}", m_service, refusal),
                             "Check the broker's keytab, its principal-to-local rules and both clocks.")
            .error();
    }

    StepDetails tokenDetails() const override { return {{"source", "Kerberos"}, {"service", m_service}}; }

private:
    Result<void> check(gss::Status major) const {
        if (!gss::isError(major)) {
            return {};
        }
        return securityError(
            MessageId::Kerberos, fmt::format("Kerberos for {} failed: {}", m_service, m_gss.describe(major, m_minor)),
            "Check sasl.kerberos.service.name and krb5.conf, and run kinit or set sasl.kerberos.keytab.");
    }

    Result<void> importName(std::string name, const gss::Oid& type, gss::Handle& handle) {
        gss::Buffer buffer = gssBuffer(name);
        return check(m_gss.importName(&m_minor, &buffer, &type, &handle));
    }

    Result<void> acquireCredentials(const KerberosSettings& settings) {
        if (settings.keytab.empty() && settings.ticketCache.empty() && settings.principal.empty()) {
            return {};
        }
        if (m_gss.acquireCredFrom == nullptr) {
            return securityError(
                MessageId::Kerberos, "This system's GSS-API library only uses the default ticket cache",
                "Run kinit, and remove the principal, keytab and ticket cache from the configuration.");
        }
        // Tickets from a keytab stay in this process, and leave the user's cache alone.
        const std::string cache =
            settings.keytab.empty() ? settings.ticketCache : "MEMORY:" + settings.principal + settings.keytab;
        std::vector<gss::KeyValue> store;
        if (!cache.empty()) {
            store.push_back({"ccache", cache.c_str()});
        }
        if (!settings.keytab.empty()) {
            store.push_back({"client_keytab", settings.keytab.c_str()});
        }
        const gss::KeyValueSet set{static_cast<std::uint32_t>(store.size()), store.data()};
        const auto named =
            settings.principal.empty() ? Result<void>() : importName(settings.principal, kPrincipalName, m_principal);
        return named.and_then([&] {
            return check(m_gss.acquireCredFrom(&m_minor, m_principal, 0, nullptr, kInitiateOnly,
                                               store.empty() ? nullptr : &set, &m_credentials, nullptr, nullptr));
        });
    }

    Result<SaslToken> advance(std::string challenge) {
        gss::Buffer in = gssBuffer(challenge);
        gss::Buffer out;
        const gss::Status major =
            m_gss.initSecContext(&m_minor, m_credentials, &m_context, m_target, &kKerberosMechanism,
                                 kMutualWithIntegrity, 0, nullptr, &in, nullptr, &out, nullptr, nullptr);
        m_isEstablished = major == 0;
        const std::string token = m_gss.take(out);
        return check(major).transform([&token] { return SaslToken::withSecret({}, token); });
    }

    // offer, choice = layers:u8 maxBytes:u24; bit 1 is "no security layer", the only one that Kafka has.
    Result<SaslToken> chooseNoLayer(std::string offer) {
        std::string choice("\x01\0\0\0", 4);
        gss::Buffer in = gssBuffer(offer);
        gss::Buffer out;
        return check(m_gss.unwrap(&m_minor, m_context, &in, &out, nullptr, nullptr))
            .and_then([&] {
                m_gss.take(out);
                in = gssBuffer(choice);
                return check(m_gss.wrap(&m_minor, m_context, 0, 0, &in, nullptr, &out));
            })
            .transform([&] {
                SaslToken token = SaslToken::withSecret({}, m_gss.take(out));
                token.isUnanswered = m_isLayerChosen = true;
                return token;
            });
    }

    const gss::Library& m_gss;
    std::string m_service;
    gss::Status m_minor = 0;
    gss::Handle m_principal = nullptr;
    gss::Handle m_target = nullptr;
    gss::Handle m_credentials = nullptr;
    gss::Handle m_context = nullptr;
    SaslToken m_first;
    bool m_isEstablished = false;
    bool m_isLayerChosen = false;
};

}  // namespace

Result<std::unique_ptr<SaslMechanism>> gssapiMechanism(const KerberosSettings& settings, const std::string& host) {
    const auto& library = gss::systemLibrary();
    if (!library) {
        return std::unexpected(library.error());
    }
    auto mechanism = std::make_unique<GssapiMechanism>(*library, settings.service + '@' + host);
    if (const auto ticket = mechanism->obtainTicket(settings); !ticket) {
        return std::unexpected(ticket.error());
    }
    return mechanism;
}

}  // namespace brokerscope
