#include "core/net/login/gss_library.h"

#include "core/security/security_error.h"

#include <QLibrary>

namespace brokerscope::gss {
namespace {

#if defined(Q_OS_WIN)
constexpr const char* kInstallAdvice =
    "Install MIT Kerberos for Windows (64-bit), and add the folder of gssapi64.dll to PATH.";
#elif defined(Q_OS_MACOS)
constexpr const char* kInstallAdvice =
    "Install MIT Kerberos (Homebrew: krb5), and add its lib folder to DYLD_LIBRARY_PATH.";
#else
constexpr const char* kInstallAdvice = "Install MIT Kerberos (Debian and Ubuntu: libgssapi-krb5-2; Fedora: krb5-libs).";
#endif

Result<Library> loadGssLibrary() {
    for (const char* name : {"libgssapi_krb5.so.2", "libgssapi.so.3", "libgssapi_krb5.dylib", "gssapi64"}) {
        QLibrary file(QString::fromLatin1(name));
        const auto resolve = [&file]<typename Function>(Function& function, const char* symbol) {
            function = reinterpret_cast<Function>(file.resolve(symbol));
            return function != nullptr;
        };
        Library library;
        resolve(library.acquireCredFrom, "gss_acquire_cred_from");
        if (resolve(library.importName, "gss_import_name") && resolve(library.initSecContext, "gss_init_sec_context") &&
            resolve(library.wrap, "gss_wrap") && resolve(library.unwrap, "gss_unwrap") &&
            resolve(library.displayStatus, "gss_display_status") &&
            resolve(library.releaseBuffer, "gss_release_buffer") && resolve(library.releaseName, "gss_release_name") &&
            resolve(library.releaseCred, "gss_release_cred") &&
            resolve(library.deleteSecContext, "gss_delete_sec_context")) {
            return library;
        }
    }
    return securityError(MessageId::Kerberos, "No GSS-API library is installed", kInstallAdvice);
}

}  // namespace

std::string Library::take(Buffer& buffer) const {
    std::string bytes =
        buffer.length == 0 ? std::string() : std::string(static_cast<const char*>(buffer.value), buffer.length);
    Status ignored = 0;
    releaseBuffer(&ignored, &buffer);
    return bytes;
}

std::string Library::describe(Status major, Status minor) const {
    constexpr int kGeneralCode = 1;
    constexpr int kMechanismCode = 2;
    Status ignored = 0;
    std::uint32_t position = 0;
    Buffer text;
    displayStatus(&ignored, minor != 0 ? minor : major, minor != 0 ? kMechanismCode : kGeneralCode, nullptr, &position,
                  &text);
    return take(text);
}

const Result<Library>& systemLibrary() {
    static const Result<Library> s_library = loadGssLibrary();
    return s_library;
}

}  // namespace brokerscope::gss
