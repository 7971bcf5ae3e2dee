#pragma once

#include "core/base/diagnostic.h"
#include "core/net/cluster/cluster_settings.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

#include <variant>

namespace brokerscope {

class ClientConfig;

// A cluster by name, with how to reach it and how to behave there; for the window and `bscope --profile`. A value, its
// parts as they were written.
struct Profile {
    QString name;
    QString id;           // names what is kept of it, whatever it is called later; in a file without one, the name
    int colour = 0;       // number of a tint of the window
    QString bootstrap;    // HOST:PORT[,HOST:PORT]
    QString clientId;     // empty: the program's own
    QStringList schemas;  // as --schemas
    QStringList resolve;  // as --resolve: HOST:PORT=HOST:PORT
    QString environment;  // of collections that are opened in the window; empty: none
    bool readOnly = false;
    // Keys of the file, perhaps from a later release, with their JSON. They are saved again unchanged.
    QMap<QString, std::string> unknownKeys = {};
    QString config = {};  // a Java or librdkafka client configuration, read at each connect; empty: none
    QMap<QString, QString> properties = {};    // canonical keys of ClientConfig that override it; never a secret
    QStringList secrets = {};                  // the keys whose values are in the keychain, or are asked for
    QMap<QString, QString> secretValues = {};  // those values, as far as they are known; never saved
    QString socks5 = {};                       // [USER@]HOST:PORT; empty: none
    bool noRecords = false;                    // as --no-records
    bool isMetered = false;                    // the window reads little in the background

    // A warning for each unknown key.
    std::vector<Diagnostic> warnings() const;
    // The file, overridden by the properties and the known secrets. Errors: BadConfig, also if the file's address
    // has changed since the import, and for another spelling of a key that says where to connect.
    Result<ClientConfig> clientConfig() const;
    // Without definitions and limits; reads `config`. Errors: InvalidValue, BadConfig.
    Result<ClusterSettings> clusterSettings() const;
    bool operator==(const Profile&) const = default;
};

// In Profile::secrets, beside the keys of ClientConfig.
inline constexpr QLatin1String kSocks5PasswordKey("socks5.password");

// The file is {"version":1,"profiles":[{…}]}, its keys the names above; one without "version" is read as version 1. All
// functions wait for the disk; any thread.

// $BROKERSCOPE_PROFILES, else brokerscope/profiles.json in the user's folder for settings.
QString profilesPath();
// A file that is not there has none. Errors: FileUnreadable with line and column, also for a later version, a value of
// another type, and another spelling of "readOnly" such as "read_only": ignoring that one would allow writes.
Result<QList<Profile>> loadProfiles(const QString& path);
// Errors: as loadProfiles(); Other, which lists the names that there are.
Result<Profile> loadProfile(const QString& path, const QString& name);
// Whole or not at all. Errors: FileUnwritable.
Result<void> saveProfiles(const QString& path, const QList<Profile>& profiles);
using ProfileValue = std::variant<bool, QMap<QString, QString>>;
// Sets one key of the profile with this id, and leaves the rest of the file as it is, comments included. Errors: as
// loadProfiles() and saveProfiles(); Other, if the file no longer has the profile.
Result<void> saveProfileValue(const QString& path, const QString& id, const QString& key, const ProfileValue& value);

}  // namespace brokerscope
