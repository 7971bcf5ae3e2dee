#include "core/security/tls/key_store.h"

#include "core/base/files/text_decoder.h"
#include "core/security/config_text.h"
#include "core/security/openssl_handle.h"
#include "core/security/security_error.h"
#include "core/security/tls/java_key_store.h"

#include <algorithm>
#include <filesystem>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/x509v3.h>

namespace brokerscope {
namespace {

struct StoreRequest {
    std::string name;
    std::string password;
    std::optional<std::string> keyPassword;
};

std::unexpected<Error> unreadableStore(const StoreRequest& request, const std::string& why) {
    return securityError(MessageId::BadConfig, "Cannot read " + request.name + ": " + why,
                         "Supported formats: PEM, DER, PKCS#12 and JKS.");
}

// A properties file joins continued lines, and JSON leaves "\n" as two characters; OpenSSL wants real line ends.
std::string withRestoredLineEnds(std::string text) {
    for (std::size_t at = text.find("\\n"); at != text.npos; at = text.find("\\n", at)) {
        text.replace(at, 2, " \n");
    }
    std::string out;
    for (std::size_t begin = text.find("-----BEGIN "); begin != text.npos;
         begin = text.find("-----BEGIN ", begin + 1)) {
        const std::size_t labelEnd = text.find("-----", begin + 5);
        const std::size_t end = labelEnd == text.npos ? labelEnd : text.find("-----END ", labelEnd + 5);
        if (end == text.npos) {
            break;
        }
        const std::string label = text.substr(begin + 11, labelEnd - begin - 11);
        std::string body = text.substr(labelEnd + 5, end - labelEnd - 5);
        // The headers of a key in OpenSSL's traditional encryption are lines that matter.
        if (body.find("Proc-Type:") == body.npos) {
            std::erase_if(body, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
            std::string wrapped = "\n";
            for (std::size_t at = 0; at < body.size(); at += 64) {
                wrapped.append(body, at, 64) += '\n';
            }
            body = std::move(wrapped);
        }
        out.append("-----BEGIN ").append(label).append("-----").append(body).append("-----END ").append(label) +=
            "-----\n";
        begin = end;
    }
    return out;
}

BioHandle readOnlyBio(std::string_view bytes) {
    return BioHandle(BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
}

Result<void> addPem(const std::string& text, const StoreRequest& request, KeyStore& store) {
    const std::string pem = withRestoredLineEnds(text);
    // With a password, even an empty one, OpenSSL does not prompt on the terminal.
    std::string password = request.keyPassword.value_or("");
    const BioHandle certificates = readOnlyBio(pem);
    while (X509* certificate = PEM_read_bio_X509_AUX(certificates.get(), nullptr, nullptr, password.data())) {
        store.certificates.emplace_back(certificate);
    }
    if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) {
        return unreadableStore(request, takeOpenSslReason());
    }
    ERR_clear_error();
    if (request.keyPassword && pem.find("PRIVATE KEY-----") != pem.npos) {
        store.key.reset(PEM_read_bio_PrivateKey(readOnlyBio(pem).get(), nullptr, nullptr, password.data()),
                        EVP_PKEY_free);
        const std::string reason = takeOpenSslReason();
        if (store.key == nullptr) {
            return pem.find("ENCRYPTED") != pem.npos ? wrongKeyPassword(request.name, password)
                                                     : unreadableStore(request, reason);
        }
    }
    return {};
}

bool addDerCertificate(ByteView der, KeyStore& store) {
    const unsigned char* at = der.data();
    X509* certificate = d2i_X509(nullptr, &at, static_cast<long>(der.size()));
    if (certificate != nullptr) {
        store.certificates.emplace_back(certificate);
    }
    return certificate != nullptr;
}

void addOtherIdentity(EVP_PKEY* owned, const std::vector<Certificate>& certificates, KeyStore& store) {
    const std::shared_ptr<EVP_PKEY> key(owned, EVP_PKEY_free);
    if (auto chain = key ? chainOfKey(owned, certificates) : std::vector<Certificate>(); !chain.empty()) {
        store.otherIdentities.push_back({key, std::move(chain)});
    }
}

EVP_PKEY* newKeyOfDer(const ByteBuffer& der) {
    const unsigned char* at = der.data();
    return d2i_AutoPrivateKey(nullptr, &at, static_cast<long>(der.size()));
}

Result<void> addJks(ByteView bytes, const StoreRequest& request, KeyStore& store) {
    const auto parsed = parseJavaKeyStore(bytes, request.password, request.name);
    if (!parsed) {
        return std::unexpected(parsed.error());
    }
    for (const ByteBuffer& der : request.keyPassword ? parsed->chain : parsed->trusted) {
        if (!addDerCertificate(der, store)) {
            return unreadableStore(request, takeOpenSslReason());
        }
    }
    if (!request.keyPassword || parsed->protectedKey.empty()) {
        return {};
    }
    for (const JavaKeyStore::KeyEntry& entry : parsed->otherKeys) {
        KeyStore own;
        const auto key = recoverJavaKey(entry.protectedKey, *request.keyPassword, request.name);
        if (key && std::ranges::all_of(entry.chain, [&own](ByteView der) { return addDerCertificate(der, own); })) {
            addOtherIdentity(newKeyOfDer(*key), own.certificates, store);
        }
    }
    return recoverJavaKey(parsed->protectedKey, *request.keyPassword, request.name)
        .transform([&store](const ByteBuffer& der) { store.key.reset(newKeyOfDer(der), EVP_PKEY_free); });
}

// PKCS12_parse() returns the first key alone. Keys are encrypted one by one, in safes that are not.
void addOtherPkcs12Keys(const PKCS12* file, const std::string& password, KeyStore& store) {
    bool isFirst = true;
    STACK_OF(PKCS7)* safes = PKCS12_unpack_authsafes(file);
    for (int i = 0; i < sk_PKCS7_num(safes); ++i) {
        STACK_OF(PKCS12_SAFEBAG)* bags = PKCS12_unpack_p7data(sk_PKCS7_value(safes, i));
        for (int j = 0; j < sk_PKCS12_SAFEBAG_num(bags); ++j) {
            const PKCS12_SAFEBAG* bag = sk_PKCS12_SAFEBAG_value(bags, j);
            if (PKCS12_SAFEBAG_get_nid(bag) == NID_pkcs8ShroudedKeyBag && !std::exchange(isFirst, false)) {
                const OpenSslHandle<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> info(
                    PKCS12_decrypt_skey(bag, password.c_str(), -1));
                addOtherIdentity(info ? EVP_PKCS82PKEY(info.get()) : nullptr, store.certificates, store);
            }
        }
        sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
    }
    sk_PKCS7_pop_free(safes, PKCS7_free);
    ERR_clear_error();
}

// RC2 is in the legacy provider. A context of our own keeps that out of TLS. Keys refer to it, so it is never freed.
OSSL_LIB_CTX* legacyLibraryContext() {
    static OSSL_LIB_CTX* const s_context = [] {
        OSSL_LIB_CTX* context = OSSL_LIB_CTX_new();
        OSSL_PROVIDER_load(context, "default");
        OSSL_PROVIDER_load(context, "legacy");
        return context;
    }();
    return s_context;
}

// OpenSSL 3.0 decrypts the bags in the thread's default context.
Result<void> addPkcs12(PKCS12* file, const StoreRequest& request, KeyStore& store) {
    EVP_PKEY* key = nullptr;
    X509* leaf = nullptr;
    STACK_OF(X509)* others = nullptr;
    bool isRead = PKCS12_parse(file, request.password.c_str(), &key, &leaf, &others) == 1;
    if (!isRead && ERR_GET_REASON(ERR_peek_last_error()) == PKCS12_R_MAC_VERIFY_FAILURE) {
        ERR_clear_error();
        return wrongStorePassword(request.name, request.password);
    }
    if (!isRead) {
        ERR_clear_error();
        OSSL_LIB_CTX* const usual = OSSL_LIB_CTX_set0_default(legacyLibraryContext());
        isRead = PKCS12_parse(file, request.password.c_str(), &key, &leaf, &others) == 1;
        OSSL_LIB_CTX_set0_default(usual);
    }
    if (!isRead) {
        return unreadableStore(request, takeOpenSslReason());
    }
    const std::shared_ptr<EVP_PKEY> owned(key, EVP_PKEY_free);
    store.key = request.keyPassword ? owned : nullptr;
    if (leaf != nullptr) {
        store.certificates.emplace_back(leaf);
    }
    while (X509* certificate = sk_X509_shift(others)) {
        store.certificates.emplace_back(certificate);
    }
    sk_X509_free(others);
    if (store.key != nullptr) {
        addOtherPkcs12Keys(file, request.password, store);
    }
    return {};
}

Result<void> addStoreFile(const std::string& content, const StoreRequest& request, KeyStore& store) {
    const ByteView bytes = asBytes(content);
    if (isJavaKeyStore(bytes)) {
        return addJks(bytes, request, store);
    }
    const auto text = decodeText(content, NonUtf8::Latin1);
    if (text && text->find("-----BEGIN ") != std::string::npos) {
        return addPem(*text, request, store);
    }
    const unsigned char* at = bytes.data();
    if (const OpenSslHandle<PKCS12, PKCS12_free> file(d2i_PKCS12(nullptr, &at, static_cast<long>(bytes.size())));
        file) {
        return addPkcs12(file.get(), request, store);
    }
    const bool isCertificate = addDerCertificate(bytes, store);
    ERR_clear_error();
    return isCertificate ? Result<void>()
                         : unreadableStore(request, text ? "not a certificate or keystore" : text.error().text());
}

// Like OpenSSL, it passes over what is no certificate; unlike it, it needs no hashed names.
void addCertificateFolder(const std::string& folder, KeyStore& store) {
    std::error_code error;
    for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
        std::error_code ignored;
        if (const auto content = at->is_regular_file(ignored) ? readSecurityFile(at->path().string()) : std::string()) {
            std::ignore = addStoreFile(*content, {}, store);
        }
    }
}

}  // namespace

Result<KeyStore> loadKeyStore(const StoreSource& source, const std::optional<std::string>& keyPassword) {
    ERR_clear_error();
    if (source.location.find("-----BEGIN") != std::string::npos) {
        return securityError(MessageId::BadConfig, "A location setting contains PEM text instead of a path",
                             "Inline PEM goes into ssl.ca.pem, ssl.certificate.pem or ssl.key.pem.");
    }
    KeyStore store;
    StoreRequest request{source.location, source.password, keyPassword};
    if (keyPassword && keyPassword->empty()) {
        request.keyPassword = source.password;
    }
    Result<void> added;
    if (std::error_code ignored; std::filesystem::is_directory(source.location, ignored)) {
        addCertificateFolder(source.location, store);
    } else if (!source.location.empty()) {
        added = readSecurityFile(source.location).and_then([&](const std::string& content) {
            return addStoreFile(content, request, store);
        });
    }
    if (added && !source.pem.empty()) {
        request.name = "the inline PEM text";
        added = addPem(source.pem, request, store);
    }
    return added.transform([&store] { return std::move(store); });
}

std::vector<Certificate> chainOfKey(evp_pkey_st* key, std::vector<Certificate> certificates) {
    std::vector<Certificate> chain;
    auto next = std::ranges::find_if(certificates, [key](const Certificate& certificate) {
        return X509_check_private_key(certificate.get(), key) == 1;
    });
    while (next != certificates.end()) {
        X509* const last = chain.emplace_back(*next).get();
        std::erase_if(certificates, [last](const Certificate& other) { return X509_cmp(other.get(), last) == 0; });
        // A store may still hold the expired predecessor of a renewed CA certificate.
        std::ranges::stable_partition(certificates, &Certificate::isValidNow);
        next = std::ranges::find_if(certificates, [last](const Certificate& issuer) {
            return X509_self_signed(last, 0) != 1 && X509_check_issued(issuer.get(), last) == X509_V_OK;
        });
    }
    ERR_clear_error();
    return chain;
}

}  // namespace brokerscope
