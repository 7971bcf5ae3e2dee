// The keychain on Windows: generic credentials in Credential Manager.
#ifdef _WIN32
#include "core/workbench/connecting/keychain.h"

#include <QObject>
#include <QTimer>

#include <windows.h>

#include <wincred.h>

namespace brokerscope::keychain {
namespace {

std::wstring targetOf(const QString& profileId, const QString& key) {
    return QStringLiteral("Brokerscope/%1/%2").arg(profileId, key).toStdWString();
}

}  // namespace

void read(const QString& profileId, const QString& key, QObject* context,
          std::function<void(const QString& value, const QString& problem)> done) {
    QString value;
    QString problem;
    if (PCREDENTIALW stored = nullptr;
        CredReadW(targetOf(profileId, key).c_str(), CRED_TYPE_GENERIC, 0, &stored) != 0) {
        value = QString::fromUtf8(reinterpret_cast<const char*>(stored->CredentialBlob), stored->CredentialBlobSize);
        CredFree(stored);
    } else {
        const DWORD error = GetLastError();
        problem = error == ERROR_NOT_FOUND ? QObject::tr("not found in the keychain")
                                           : QObject::tr("the keychain is not available (error %1)").arg(error);
    }
    QTimer::singleShot(0, context, [value, problem, done = std::move(done)] { done(value, problem); });
}

void write(const QString& profileId, const QString& key, const QString& value, QObject* context,
           std::function<void(const QString& problem)> done) {
    std::wstring target = targetOf(profileId, key);
    std::wstring user = key.toStdWString();
    QByteArray bytes = value.toUtf8();
    CREDENTIALW credential{};
    credential.Type = CRED_TYPE_GENERIC;
    credential.TargetName = target.data();
    credential.UserName = user.data();
    credential.CredentialBlob = reinterpret_cast<LPBYTE>(bytes.data());
    credential.CredentialBlobSize = static_cast<DWORD>(bytes.size());
    credential.Persist = CRED_PERSIST_LOCAL_MACHINE;
    QString problem;
    if (CredWriteW(&credential, 0) == 0) {
        const DWORD error = GetLastError();
        problem = bytes.size() > CRED_MAX_CREDENTIAL_BLOB_SIZE
                      ? QObject::tr("the keychain takes at most %1 bytes").arg(CRED_MAX_CREDENTIAL_BLOB_SIZE)
                      : QObject::tr("the keychain is not available (error %1)").arg(error);
    }
    QTimer::singleShot(0, context, [problem, done = std::move(done)] { done(problem); });
}

void remove(const QString& profileId, const QString& key) {
    CredDeleteW(targetOf(profileId, key).c_str(), CRED_TYPE_GENERIC, 0);
}

}  // namespace brokerscope::keychain
#endif
