#include "core/workbench/connecting/keychain.h"

#ifndef _WIN32  // keychain_windows.cpp
#include <qt6keychain/keychain.h>

namespace brokerscope::keychain {
namespace {

// A job deletes itself when it has finished.
template <typename KeychainJob>
KeychainJob* newKeychainJob(const QString& profileId, const QString& key) {
    auto* job = new KeychainJob(QStringLiteral("Brokerscope"));
    job->setInsecureFallback(false);
    job->setKey(profileId + u'/' + key);
    return job;
}

QString keychainProblem(const QKeychain::Job& job) {
    if (job.error() == QKeychain::NoError) {
        return {};
    }
    return job.error() == QKeychain::EntryNotFound
               ? QObject::tr("not found in the keychain")
               : QObject::tr("the keychain is not available (%1)").arg(job.errorString());
}

}  // namespace

void read(const QString& profileId, const QString& key, QObject* context,
          std::function<void(const QString& value, const QString& problem)> done) {
    auto* job = newKeychainJob<QKeychain::ReadPasswordJob>(profileId, key);
    QObject::connect(job, &QKeychain::Job::finished, context,
                     [job, done = std::move(done)] { done(job->textData(), keychainProblem(*job)); });
    job->start();
}

void write(const QString& profileId, const QString& key, const QString& value, QObject* context,
           std::function<void(const QString& problem)> done) {
    auto* job = newKeychainJob<QKeychain::WritePasswordJob>(profileId, key);
    job->setTextData(value);
    QObject::connect(job, &QKeychain::Job::finished, context,
                     [job, done = std::move(done)] { done(keychainProblem(*job)); });
    job->start();
}

void remove(const QString& profileId, const QString& key) {
    newKeychainJob<QKeychain::DeletePasswordJob>(profileId, key)->start();
}

}  // namespace brokerscope::keychain
#endif
