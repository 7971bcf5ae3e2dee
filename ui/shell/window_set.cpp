#include "ui/shell/window_set.h"

#include "core/workbench/connecting/profile_answers.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/cluster/start_page.h"
#include "ui/pages/groups/stars/star_folder.h"
#include "ui/pages/traffic/proxy/rule_file.h"
#include "ui/shell/config_questions.h"
#include "ui/shell/main_window.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/secret_prompt.h"
#include "ui/shell/source_switcher.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/status_line.h"

#include <QEvent>
#include <QMenu>
#include <QMessageBox>
#include <QUrl>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kRememberedEvery{3};
constexpr int kNewWindowOffset = 48;

// Without a name if there is none.
Profile profileWithId(const QString& profilesFile, const QString& id) {
    const QList<Profile> profiles = loadProfiles(profilesFile).value_or(QList<Profile>());
    const auto found = std::ranges::find(profiles, id, &Profile::id);
    return found != profiles.end() ? *found : Profile();
}

}  // namespace

WindowSet::WindowSet(WindowSettings settings, QStringList schemas, QString profilesFile)
    : m_settings(std::move(settings))
    , m_dataFolder(m_settings.dataFolder)
    , m_localDataFolder(m_settings.localDataFolder)
    , m_schemas(std::move(schemas))
    , m_profilesFile(std::move(profilesFile)) {
    const QByteArray proxyState = m_settings.layouts.value(kProxyState);
    moveRulesFromSettings(m_settings, dataFolderOf(profileWithId(m_profilesFile, m_settings.lastProfile)));
    // Others can read the settings, so the rules leave them even if no window becomes active.
    if (m_settings.layouts.value(kProxyState) != proxyState) {
        QTimer::singleShot(0, this, [this] { Q_EMIT settingsTold(m_settings); });
    }
    m_remembering.callOnTimeout(this, [this] {
        if (const auto active = std::ranges::find_if(m_open, &QWidget::isActiveWindow); active != m_open.end()) {
            remember(**active);
        }
    });
    m_remembering.start(kRememberedEvery);
}

// All give up their work before the first one waits for the pool.
WindowSet::~WindowSet() {
    while (!m_open.empty()) {
        retire(*m_open.back());
    }
}

MainWindow* WindowSet::windowOf(const Profile& profile) const {
    const auto found =
        std::ranges::find(m_open, profile.id, [](const MainWindow* one) { return one->settings().profile.id; });
    return found == m_open.end() ? nullptr : *found;
}

QString WindowSet::dataFolderOf(const Profile& profile) const {
    return profileFolderIn(m_dataFolder, profile);
}

QString WindowSet::profileFolderIn(const QString& dataFolder, const Profile& profile) {
    if (dataFolder.isEmpty() || profile.id.isEmpty()) {
        return dataFolder;
    }
    return dataFolder + QStringLiteral("/profile-") + QString::fromLatin1(QUrl::toPercentEncoding(profile.id));
}

void WindowSet::removeStarsOfDeleted(const QList<Profile>& before, const QList<Profile>& now) const {
    for (const Profile& profile : before) {
        if (!profile.id.isEmpty() && std::ranges::count(now, profile.id, &Profile::id) == 0) {
            StarFolder::removeAll(dataFolderOf(profile));
        }
    }
}

// Null and no error: the embedded definitions.
Result<std::shared_ptr<const SchemaRegistry>> WindowSet::registryOf(const Profile& profile) const {
    std::vector<std::string> paths;
    std::ranges::transform(m_schemas + profile.schemas, std::back_inserter(paths), &QString::toStdString);
    return paths.empty() ? nullptr : SchemaRegistry::load(paths, m_settings.limits);
}

Result<MainWindow*> WindowSet::openUnconnected(const Profile& profile) {
    MainWindow* window = windowOf(profile);
    if (window == nullptr || window->settings().profile.schemas != profile.schemas) {
        auto registry = registryOf(profile);
        if (!registry) {
            return std::unexpected(registry.error());
        }
        if (window != nullptr) {
            retire(*window);
        }
        WindowSettings settings = m_settings;
        settings.profile = profile;
        settings.dataFolder = dataFolderOf(profile);
        settings.localDataFolder = profileFolderIn(m_localDataFolder, profile);
        window = m_all.emplace_back(std::make_unique<MainWindow>(std::move(*registry), std::move(settings))).get();
        m_open.push_back(window);
        m_told[window] = window->settings();
        window->setReadOnly(profile.readOnly);
        connect(window, &MainWindow::locked, this, [this, window] {
            saveValue(*window, window->session().profile().id, QStringLiteral("readOnly"), true);
        });
        connect(&window->session(), &ClusterSession::meteredChosen, this, [this, window](bool isMetered) {
            saveValue(*window, window->session().profile().id, QStringLiteral("metered"), isMetered);
        });
        window->installEventFilter(this);
        offerProfiles(*window);
        connect(window, &MainWindow::profilesWanted, this, [this, window] { askForProfile(*window); });
        connect(window, &MainWindow::importWanted, this,
                [this, window](const ConfigSource& source) { askForProfile(*window).importAsNew(source); });
        connect(&window->sources(), &SourceSwitcher::profilesWanted, this,
                [this, window](QMenu& menu) { listProfiles(menu, *window); });
    }
    return window;
}

Result<MainWindow*> WindowSet::open(const Profile& profile) {
    return openUnconnected(profile).transform([this, &profile](MainWindow* window) {
        if (!profile.name.isEmpty()) {
            connectProfile(*window, profile);
        }
        return window;
    });
}

void WindowSet::connectProfile(MainWindow& window, const Profile& profile) {
    completeProfile(window, profile, [&window](const std::optional<Profile>& complete) {
        if (!complete) {
            Q_EMIT window.session().loginCancelled();
            return;
        }
        window.connectAs(*complete);
        window.statusLine().setProblem(profileWarnings({*complete}));
    });
}

void WindowSet::completeProfile(MainWindow& window, const Profile& profile,
                                const std::function<void(const std::optional<Profile>&)>& done) {
    const auto cancelled = [this, &window, done] {
        if (std::ranges::count(m_open, &window) > 0) {
            done(std::nullopt);
        }
    };
    const auto question =
        readConfigFile(profile.config.toStdString(), answersOf(profile)).value_or(ConfigReading()).question;
    // A placeholder is not asked for: a saved answer would override its variable from then on.
    if (!question || question->choices.empty()) {
        withSecrets(window, profile, done, cancelled);
        return;
    }
    const auto take = [this, &window, profile, done, key = question->key](const QString& value) {
        Profile answered = profile;
        answered.properties.insert(QString::fromStdString(key), value);
        saveValue(window, profile.id, QStringLiteral("properties"), answered.properties);
        completeProfile(window, answered, done);
    };
    askConfigQuestion(window, *question, take, cancelled);
}

Result<QList<Profile>> WindowSet::profilesWithLocks() const {
    return loadProfiles(m_profilesFile).transform([this](QList<Profile> profiles) {
        for (Profile& profile : profiles) {
            const MainWindow* own = windowOf(profile);
            profile.readOnly = profile.readOnly || (own != nullptr && own->session().isReadOnly());
        }
        return profiles;
    });
}

void WindowSet::saveValue(MainWindow& window, const QString& id, const QString& key, const ProfileValue& value) {
    if (id.isEmpty()) {
        return;
    }
    if (const auto saved = saveProfileValue(m_profilesFile, id, key, value); !saved) {
        auto* box = new QMessageBox(QMessageBox::Warning, tr("Profiles"),
                                    tr("The profile was not saved, so the change applies only to this window."),
                                    QMessageBox::Ok, &window);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->setInformativeText(QString::fromStdString(saved.error().text()));
        box->open();
    }
    for (MainWindow* one : m_open) {
        offerProfiles(*one);
    }
}

Result<MainWindow*> WindowSet::openLast() {
    const Profile last = profileWithId(m_profilesFile, m_settings.lastProfile);
    const auto opened = !last.name.isEmpty() ? openUnconnected(last).value_or(nullptr) : nullptr;
    if (opened == nullptr) {
        return open({});
    }
    opened->session().awaitProfile();
    connect(&opened->session(), &ClusterSession::profileNeeded, this,
            [this, opened, profile = last](const QString& bootstrap) {
                if (bootstrap == profile.bootstrap) {
                    // As it is now: it may have been edited since.
                    showOrReport(loadProfile(m_profilesFile, profile.name).value_or(profile), *opened);
                } else if (const auto other = show({}, *opened)) {
                    (*other)->connectTo(bootstrap);
                }
            });
    return opened;
}

void WindowSet::showOrReport(const Profile& profile, MainWindow& from) {
    if (const auto shown = show(profile, from); !shown) {
        from.cluster().showUnreadableAddress(QString::fromStdString(shown.error().text()), false);
        from.showPage(Page::Cluster);
    }
}

void WindowSet::listProfiles(QMenu& menu, MainWindow& window) {
    for (const Profile& profile : loadProfiles(m_profilesFile).value_or(QList<Profile>())) {
        const QString name = QString(profile.name).replace(u'&', QStringLiteral("&&"));
        menu.addAction(tr("Connect to %1").arg(name), this,
                       [this, &window, profile] { showOrReport(profile, window); });
    }
    menu.addSeparator();
}

void WindowSet::offerProfiles(MainWindow& window) {
    const auto profiles = loadProfiles(m_profilesFile);
    std::vector<StartPage::Entry> entries{{profiles ? QStringLiteral("add") : QStringLiteral("warning"),
                                           tr("Manage profiles…"),
                                           profiles ? tr("Set up TLS and SASL, or paste a client's configuration here")
                                                    : QString::fromStdString(profiles.error().text()),
                                           [this, &window] { askForProfile(window); }}};
    for (const Profile& profile : profiles.value_or(QList<Profile>())) {
        entries.push_back({pageIcon(Page::Cluster), profile.name,
                           profile.bootstrap.isEmpty() ? profile.config : profile.bootstrap,
                           [this, &window, profile] { showOrReport(profile, window); }});
    }
    window.cluster().start().setEntries(StartPage::Section::Profiles, entries);
    window.session().setProfiles(
        {.load = [this] { return profilesWithLocks(); },
         .complete = [this, &window](const Profile& profile,
                                     const auto& done) { completeProfile(window, profile, done); }});
}

Result<MainWindow*> WindowSet::show(const Profile& profile, MainWindow& from) {
    remember(from);
    return open(profile).transform([&from](MainWindow* window) {
        // A new window has the stored geometry, and would seem to have replaced the tabs of the one below it.
        if (window != &from && !window->isVisible() && !from.isUnused()) {
            window->setWindowState(Qt::WindowNoState);
            window->setGeometry(from.geometry().adjusted(kNewWindowOffset, kNewWindowOffset, 0, 0));
        }
        window->show();
        window->raise();
        window->activateWindow();
        if (window != &from && from.isUnused()) {
            QTimer::singleShot(0, &from, &QWidget::close);
        }
        return window;
    });
}

ProfilesDialog& WindowSet::askForProfile(MainWindow& window) {
    remember(window);
    auto* dialog = new ProfilesDialog(m_profilesFile, window.settings().bootstrap, &window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->choose(window.settings().profile.name);
    dialog->addMappings(window.settings().bootstrap, window.unsavedMappings());
    const auto stored = std::make_shared<QList<Profile>>(loadProfiles(m_profilesFile).value_or(QList<Profile>()));
    connect(dialog, &ProfilesDialog::saved, this, [this, stored](const QList<Profile>& profiles) {
        removeStarsOfDeleted(std::exchange(*stored, profiles), profiles);
        for (MainWindow* one : m_open) {
            offerProfiles(*one);
        }
        // A lock holds at once; all else from the next connection on.
        for (const Profile& profile : profiles) {
            MainWindow* own = windowOf(profile);
            if (own != nullptr && profile.readOnly && !own->settings().profile.readOnly) {
                own->setReadOnly(true);
            }
        }
    });
    connect(dialog, &ProfilesDialog::connectWanted, this, [this, dialog, &window](const Profile& profile) {
        if (const auto opened = show(profile, window)) {
            dialog->accept();
            (*opened)->activateWindow();
        } else {
            dialog->messages().showMessage(StatusKind::Error, QString::fromStdString(opened.error().text()));
        }
    });
    dialog->open();
    return *dialog;
}

void WindowSet::remember(const MainWindow& window) {
    const WindowSettings others = std::exchange(m_settings, window.settings());
    // What this window has not changed stays as another one left it.
    const WindowSettings before = std::exchange(m_told[&window], m_settings);
    if (changedLimits(before.limits) == changedLimits(m_settings.limits)) {
        m_settings.limits = others.limits;
    }
    for (const auto& [name, layout] : others.layouts.asKeyValueRange()) {
        if (before.layouts.value(name) == m_settings.layouts.value(name)) {
            m_settings.layouts.insert(name, layout);
        }
    }
    // A window that is being replaced must not take the place of the one that replaces it.
    const bool isReplaced = window.isUnused() && m_open.size() > 1;
    m_settings.lastProfile = isReplaced ? others.lastProfile : m_settings.profile.id;
    if (!m_settings.profile.name.isEmpty()) {
        m_settings.bootstrap = others.bootstrap;  // a profile's address is not offered without its lock
    }
    for (MainWindow* other : m_open) {
        other->takeLook(m_settings);
    }
    Q_EMIT settingsTold(m_settings);
}

void WindowSet::setUnsavedSettings(const QString& reason) {
    const QString sentence = tr("Settings are not saved: %1.").arg(reason);
    for (const MainWindow* window : m_open) {
        window->statusLine().setProblem(reason.isEmpty() ? profileWarnings({window->settings().profile}) : sentence);
    }
}

void WindowSet::retire(MainWindow& window) {
    window.removeEventFilter(this);
    std::erase(m_open, &window);
    window.retire();
}

bool WindowSet::eventFilter(QObject* watched, QEvent* event) {
    auto* window = static_cast<MainWindow*>(watched);
    if (event->type() == QEvent::Close && !window->mayClose()) {
        event->ignore();
        return true;
    }
    if (event->type() == QEvent::Close || event->type() == QEvent::WindowDeactivate) {
        remember(*window);
    }
    if (event->type() == QEvent::Close) {
        QTimer::singleShot(0, this, [this, window] { retire(*window); });
    }
    return false;
}

}  // namespace brokerscope
