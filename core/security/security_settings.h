#pragma once

#include "core/base/error.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

class ClientConfig;

// Where certificates or a key come from: a file or folder, inline PEM, or both.
struct StoreSource {
    std::string location;
    std::string pem;
    std::string password;
};

// A value from a config provider, and the text that messages show in its place.
struct ProvidedValue {
    std::string value;
    std::string reference;
};
using ProvidedValues = std::vector<ProvidedValue>;

enum class TlsVersion : std::uint16_t { V12 = 0x0303, V13 = 0x0304 };

struct TlsSettings {
    StoreSource trust;     // empty: the system's roots
    StoreSource identity;  // the client certificate, perhaps with its key; empty: none
    StoreSource key;       // the key where it is apart; the password is ssl.key.password in either case
    bool verifyCertificate = true;
    bool verifyHostName = true;
    TlsVersion minVersion = TlsVersion::V12;
    TlsVersion maxVersion = TlsVersion::V13;
    std::string cipherSuites;  // IANA or OpenSSL names; empty: OpenSSL's default
    std::string serverName;    // for SNI and the name check; empty: the broker's host
    std::string keyLogFile;    // empty: none is written
    ProvidedValues provided = {};
};

enum class SaslKind : std::uint8_t { Plain, ScramSha256, ScramSha512, OAuthBearer, Gssapi, AwsMskIam };

// The first source of a token that is set counts.
struct OAuthSettings {
    bool isAwsIam = false;
    std::string token;
    std::string command;
    std::string endpoint;  // http, https or file URL
    std::string unsecuredSubject;
    std::string clientId;
    std::string clientSecret;
    std::string scope;
    std::string endpointCaFile;
    std::vector<std::pair<std::string, std::string>> extensions;
    std::string endpointCaPem = {};
    std::string endpointCaPassword = {};
    bool verifyEndpointHostName = true;
    bool urlEncodesCredentials = false;  // in the Authorization header (RFC 6749, 2.3.1)
    std::string audience = {};
    std::vector<std::string> unsecuredScopes = {};
};

struct KerberosSettings {
    std::string service;
    std::string principal;    // empty: that of the keytab or ticket cache
    std::string keytab;       // empty: a ticket cache is used
    std::string ticketCache;  // empty: the default one
};

struct AwsSettings {
    std::string profile;
    std::string region;  // empty: from the broker's name, else the environment
    std::string credentialsCommand;
};

struct SaslSettings {
    SaslKind kind = SaslKind::Plain;
    std::string mechanism;  // its name on the wire
    std::int16_t maxHandshakeVersion = 1;
    std::string username;
    std::string password;
    bool isDelegationToken = false;
    OAuthSettings oauth;
    KerberosSettings kerberos;
    AwsSettings aws;
    ProvidedValues provided = {};
};

// How connections are secured. A value; it holds secrets.
struct SecuritySettings {
    std::optional<TlsSettings> tls;
    std::optional<SaslSettings> sasl;
    bool skipsLogin = false;  // the user sends the SASL requests; `sasl` is empty then
};

// Keys of a layer that security.protocol does not use are ignored, as clients do. Reads no files. Errors: BadConfig,
// which names the key and its place; if nothing else is wrong, also for references that are not resolved().
Result<SecuritySettings> securitySettings(const ClientConfig& config);

}  // namespace brokerscope
