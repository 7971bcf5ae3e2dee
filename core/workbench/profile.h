#pragma once

#include "core/cluster/cluster_settings.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace brokerscope {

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

    // Without definitions and limits. Errors: InvalidValue.
    Result<ClusterSettings> clusterSettings() const;
    bool operator==(const Profile&) const = default;
};

// "HOST:PORT=HOST:PORT". Errors: InvalidValue of `what`.
Result<std::pair<Endpoint, Endpoint>> parseAddressMapping(const std::string& what, const std::string& text);

// The file is {"profiles":[{…}]}, its keys the names above. All functions wait for the disk; any thread.

// $BROKERSCOPE_PROFILES, else brokerscope/profiles.json in the user's folder for settings.
QString profilesPath();
// A file that is not there has none. Errors: FileUnreadable with line and column, also for a key that means nothing
// and a value of another type: a misspelled "readOnly" must not go unnoticed.
Result<QList<Profile>> loadProfiles(const QString& path);
// Errors: as loadProfiles(); Other, which lists the names that there are.
Result<Profile> loadProfile(const QString& path, const QString& name);
// Whole or not at all. Errors: FileUnwritable.
Result<void> saveProfiles(const QString& path, const QList<Profile>& profiles);

}  // namespace brokerscope
