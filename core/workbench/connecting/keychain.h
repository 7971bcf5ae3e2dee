#pragma once

#include <QString>

#include <functional>

class QObject;

// The secrets of profiles in the system's keychain, one entry for each profile id and key. Nothing is ever stored in
// plain text. Call these in the main thread; `done` runs there from the event loop, unless `context` is gone by then.
namespace brokerscope::keychain {

// `problem` is empty on success.
void read(const QString& profileId, const QString& key, QObject* context,
          std::function<void(const QString& value, const QString& problem)> done);
void write(const QString& profileId, const QString& key, const QString& value, QObject* context,
           std::function<void(const QString& problem)> done);
void remove(const QString& profileId, const QString& key);

}  // namespace brokerscope::keychain
