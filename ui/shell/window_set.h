#pragma once

#include "ui/workspace/window_settings.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <vector>

class QMenu;

namespace brokerscope {

class MainWindow;
class ProfilesDialog;

// The windows of the program: one for each profile that is connected, and one of nobody's. Each has its own connection,
// definitions, history and drafts; look and shortcuts are those of all (docs/development/decisions/0015). GUI thread.
class WindowSet : public QObject {
    Q_OBJECT

public:
    // `settings`: what windows begin with; profiles have folders within its data folder. `schemas`: as --schemas,
    // before those of a profile.
    WindowSet(WindowSettings settings, QStringList schemas, QString profilesFile);
    ~WindowSet() override;

    // The window of a profile, connecting; of one without a name, not connected. Not shown yet, unless it was there.
    // One that had other definitions is replaced. Errors: as SchemaRegistry::load().
    Result<MainWindow*> open(const Profile& profile);
    // The window of the profile that was used last, not connected; nobody's if there is none, or it cannot be opened.
    Result<MainWindow*> openLast();
    const std::vector<MainWindow*>& windows() const { return m_open; }
    // Every window reports why the settings were not saved; empty: they were.
    void setUnsavedSettings(const QString& reason);
    bool eventFilter(QObject* watched, QEvent* event) override;

Q_SIGNALS:
    // Every few seconds, and when a window is left or closed: a crash loses little.
    void settingsTold(const brokerscope::WindowSettings& settings);

private:
    MainWindow* windowOf(const Profile& profile) const;  // null: none is open
    QString dataFolderOf(const Profile& profile) const;  // empty: nothing is stored
    static QString profileFolderIn(const QString& dataFolder, const Profile& profile);
    void removeStarsOfDeleted(const QList<Profile>& before, const QList<Profile>& now) const;
    Result<MainWindow*> openUnconnected(const Profile& profile);
    Result<std::shared_ptr<const SchemaRegistry>> registryOf(const Profile& profile) const;
    void connectProfile(MainWindow& window, const Profile& profile);  // after completeProfile()
    // Asks over the window what the profile's file leaves open, and for its secrets. Nothing: the user has cancelled.
    void completeProfile(MainWindow& window, const Profile& profile,
                         const std::function<void(const std::optional<Profile>&)>& done);
    Result<QList<Profile>> profilesWithLocks() const;
    // Nothing for a profile that is not saved. A failure is reported over the window.
    void saveValue(MainWindow& window, const QString& id, const QString& key, const ProfileValue& value);
    void offerProfiles(MainWindow& window);  // on its start page, and as second clusters
    // Brings the profile's window to the front, in place of `from` if that is unused.
    Result<MainWindow*> show(const Profile& profile, MainWindow& from);
    void showOrReport(const Profile& profile, MainWindow& from);
    void listProfiles(QMenu& menu, MainWindow& window);
    ProfilesDialog& askForProfile(MainWindow& window);
    void remember(const MainWindow& window);
    void retire(MainWindow& window);

    WindowSettings m_settings;
    QString m_dataFolder;
    QString m_localDataFolder;
    QStringList m_schemas;
    QString m_profilesFile;
    std::vector<std::unique_ptr<MainWindow>> m_all;  // closed ones too: work on the pool may still borrow from them
    std::vector<MainWindow*> m_open;
    std::map<const MainWindow*, WindowSettings> m_told;  // last
    QTimer m_remembering;
};

}  // namespace brokerscope
