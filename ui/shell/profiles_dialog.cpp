#include "ui/shell/profiles_dialog.h"

#include "core/workbench/client_settings.h"
#include "core/workbench/connecting/keychain.h"
#include "core/workbench/connecting/suggested_setting.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/shell/config_questions.h"
#include "ui/shell/secret_prompt.h"
#include "ui/shell/security_fields.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/form_heading.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tint_box.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QUuid>

namespace brokerscope {
namespace {

constexpr QSize kProfilesSize(860, 700);
constexpr int kProfileListWidth = 200;
constexpr int kProfileListEditHeight = 56;

QStringList filledLines(const QPlainTextEdit& edit) {
    QStringList lines = edit.toPlainText().split(u'\n');
    std::ranges::transform(lines, lines.begin(), [](const QString& line) { return line.trimmed(); });
    lines.removeAll(QString());
    return lines;
}

QList<Profile> withoutSecretValues(QList<Profile> profiles) {
    for (Profile& profile : profiles) {
        profile.secretValues.clear();
    }
    return profiles;
}

// A password that is typed into the address goes to the keychain too.
void setSocks5(Profile& profile, const QString& address, const QString& password) {
    const auto proxy = Socks5Proxy::parse({}, address.toStdString());
    profile.socks5 = proxy ? QString::fromStdString(proxy->toString()) : address;
    profile.secrets.removeAll(kSocks5PasswordKey);
    profile.secretValues.remove(kSocks5PasswordKey);
    if (!proxy || proxy->user.empty()) {
        return;
    }
    profile.secrets.append(kSocks5PasswordKey);
    if (const QString typed = proxy->password.empty() ? password : QString::fromStdString(proxy->password);
        !typed.isEmpty()) {
        profile.secretValues.insert(kSocks5PasswordKey, typed);
    }
}

// Secrets that are not known yet count as given. A missing file must not keep other profiles from being saved.
Result<ClusterSettings> settingsToCheck(Profile profile, const QList<Profile>& stored) {
    if (!profile.config.isEmpty() && stored.contains(profile)) {
        return {};
    }
    for (const QString& key : profile.secrets) {
        profile.secretValues.insert(key, profile.secretValues.value(key, QStringLiteral("?")));
    }
    return profile.clusterSettings();
}

}  // namespace

QString profileWarnings(const QList<Profile>& profiles) {
    QStringList texts;
    for (const Profile& profile : profiles) {
        for (const Diagnostic& warning : profile.warnings()) {
            texts.append(QString::fromStdString(warning.text()));
        }
    }
    return texts.size() > 1
               ? ProfilesDialog::tr("%1 (and %2 more)").arg(texts.first(), QString::number(texts.size() - 1))
               : texts.value(0);
}

ProfilesDialog::ProfilesDialog(QString path, QString bootstrap, QWidget* parent)
    : QDialog(parent)
    , m_path(std::move(path))
    , m_firstBootstrap(std::move(bootstrap))
    , m_messages(new MessageBar(this)) {
    setWindowTitle(tr("Profiles"));
    setAcceptDrops(true);
    m_messages->takeUndoKey();
    auto* layout = new QGridLayout(this);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(makeList(), 0, 0);
    auto* scrolled = new QScrollArea(this);
    scrolled->setFrameShape(QFrame::NoFrame);
    scrolled->setWidgetResizable(true);
    scrolled->setWidget(makeFields());
    layout->addWidget(scrolled, 0, 1);
    layout->addWidget(m_messages, 1, 0, 1, 2);
    layout->addWidget(makeButtons(), 2, 0, 1, 2);
    resize(firstSize(kProfilesSize, *this));
    const auto profiles = loadProfiles(m_path);
    if (!profiles) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(profiles.error().text()),
                                tr("Fix the file, then reopen this dialog."));
        m_list->parentWidget()->setEnabled(false);
        m_save->setEnabled(false);
        showProfile(-1);
    } else if (profiles->isEmpty()) {
        addNew();
    } else {
        m_stored = *profiles;
        std::ranges::for_each(*profiles, std::bind_front(&ProfilesDialog::add, this));
        m_list->setCurrentRow(0);
        if (const QString warnings = profileWarnings(*profiles); !warnings.isEmpty()) {
            m_messages->showMessage(StatusKind::Warning, warnings);
        }
    }
}

QWidget* ProfilesDialog::makeList() {
    auto* side = new QWidget(this);
    side->setFixedWidth(scaledToFont(kProfileListWidth));
    m_list = new QListWidget(side);
    m_list->setAccessibleName(tr("Profiles"));
    auto* another = new QPushButton(tr("New"), side);
    auto* remove = new QPushButton(tr("Remove"), side);
    connect(m_list, &QListWidget::currentRowChanged, this, &ProfilesDialog::showProfile);
    connect(m_list, &QListWidget::doubleClicked, this, [this] { m_connect->click(); });
    connect(another, &QPushButton::clicked, this, &ProfilesDialog::addNew);
    connect(remove, &QPushButton::clicked, this, &ProfilesDialog::removeChosen);
    auto* layout = new QGridLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_list, 0, 0, 1, 2);
    layout->addWidget(another, 1, 0);
    layout->addWidget(remove, 1, 1);
    return side;
}

QWidget* ProfilesDialog::makeFields() {
    m_fields = new QWidget(this);
    auto* form = new QFormLayout(m_fields);
    form->setContentsMargins(0, 0, 0, 0);
    const auto field = [form](auto* edit, const QString& name, const QString& hint) {
        edit->setAccessibleName(name);
        edit->setPlaceholderText(hint);
        form->addRow(name, edit);
        return edit;
    };
    addFormHeading(*form, tr("Cluster"));
    m_name = field(new QLineEdit, tr("Name"), tr("e.g. staging"));
    m_colour = field(makeTintBox(m_fields), tr("Colour"), {});
    m_bootstrap = field(new QLineEdit, tr("Bootstrap servers"), tr("host:port, …"));
    m_readOnly = new QCheckBox(tr("Read-only: block requests that modify the cluster"));
    form->addRow(QString(), m_readOnly);
    m_noRecords = new QCheckBox(tr("Do not read records in the background"));
    m_noRecords->setToolTip(tr("The ages of unread records are then unknown. __consumer_offsets is still read."));
    form->addRow(QString(), m_noRecords);
    m_security = new SecurityFields(*form);
    m_clientId = field(new QLineEdit, tr("Client ID"), QString::fromStdString(ClusterSettings().clientId));
    m_environment = field(new QLineEdit, tr("Collection environment"), tr("Environment name, such as staging"));
    m_resolve = field(new QPlainTextEdit, tr("Address mapping"),
                      tr("advertised=reachable, one per line: kafka-1:9092=127.0.0.1:19092"));
    m_socks5 = field(new QLineEdit, tr("SOCKS5 proxy"), tr("Optional: host:port or user@host:port, as for ssh -D"));
    m_socks5Password = field(new QLineEdit, tr("SOCKS5 password"), tr("From the keychain, or prompted"));
    m_socks5Password->setEchoMode(QLineEdit::Password);
    form->setRowVisible(m_socks5Password, false);
    connect(m_socks5, &QLineEdit::textChanged, form,
            [this, form](const QString& text) { form->setRowVisible(m_socks5Password, text.contains(u'@')); });
    m_schemas = field(new QPlainTextEdit, tr("Definitions"), tr("Folders, jars or source checkouts, one per line"));
    m_resolve->setTabChangesFocus(true);
    m_schemas->setTabChangesFocus(true);
    for (QPlainTextEdit* edit : m_fields->findChildren<QPlainTextEdit*>()) {
        edit->setFixedHeight(scaledToFont(kProfileListEditHeight));
    }
    for (QLineEdit* edit : {m_name, m_bootstrap}) {
        divertConfigText(*edit, [this](const QString& text) { importAsNew({.text = text}); });
    }
    connect(m_name, &QLineEdit::textChanged, this, &ProfilesDialog::takeFields);
    connect(m_colour, &QComboBox::activated, this, &ProfilesDialog::takeFields);
    return m_fields;
}

QWidget* ProfilesDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_connect = buttons->addButton(tr("Connect"), QDialogButtonBox::AcceptRole);
    m_connect->setDefault(true);
    m_connect->setToolTip(tr("Save and connect in the profile's own window"));
    m_save = buttons->addButton(tr("Save"), QDialogButtonBox::AcceptRole);
    buttons->addButton(makeImportButton(), QDialogButtonBox::ResetRole);
    connect(buttons->addButton(tr("Test connection"), QDialogButtonBox::ResetRole), &QPushButton::clicked, this,
            &ProfilesDialog::testConnection);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, [this] { save([this] { accept(); }); });
    connect(m_connect, &QPushButton::clicked, this,
            [this] { save([this] { Q_EMIT connectWanted(m_profiles.at(m_shown)); }); });
    return buttons;
}

QPushButton* ProfilesDialog::makeImportButton() {
    auto* button = new QPushButton(tr("Import…"), this);
    button->setToolTip(
        tr("Import the configuration of a Kafka client or application: properties, YAML, JSON or variables"));
    auto* menu = new QMenu(button);
    menu->addAction(tr("From file…"), this, [this] {
        if (const QString path = QFileDialog::getOpenFileName(this, tr("Import client configuration"));
            !path.isEmpty()) {
            importConfig({.path = path});
        }
    });
    menu->addAction(tr("From clipboard"), this, [this] { importText(QGuiApplication::clipboard()->text()); });
    button->setMenu(menu);
    return button;
}

void ProfilesDialog::importAsNew(const ConfigSource& source) {
    if (m_save->isEnabled() && (!m_name->text().isEmpty() || !m_resolve->toPlainText().isEmpty())) {
        addNew();
    }
    // The address of the window's cluster must not get another cluster's login unasked.
    m_bootstrap->clear();
    importConfig(source);
}

void ProfilesDialog::importText(const QString& text) {
    importConfig({.text = text});
}

void ProfilesDialog::importConfig(const ConfigSource& source) {
    m_messages->clear();
    withConfigAnswers(*this, source, {}, [this, source](const ConfigAnswers& answers) {
        takeFields();
        takeImported(brokerscope::importConfig(m_profiles.value(m_shown), source, answers));
    });
}

void ProfilesDialog::dragEnterEvent(QDragEnterEvent* event) {
    event->setAccepted(event->mimeData()->hasText() && event->source() == nullptr);
}

void ProfilesDialog::dropEvent(QDropEvent* event) {
    const QString path = event->mimeData()->urls().value(0).toLocalFile();
    importAsNew({.path = path, .text = event->mimeData()->text()});
}

void ProfilesDialog::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Paste)) {
        importAsNew({.text = QGuiApplication::clipboard()->text()});
    } else {
        QDialog::keyPressEvent(event);
    }
}

void ProfilesDialog::addMappings(const QString& bootstrap, const QStringList& mappings) {
    if (mappings.isEmpty() || !m_save->isEnabled()) {
        return;
    }
    if (m_bootstrap->text() != bootstrap) {
        addNew();
    }
    QStringList all = filledLines(*m_resolve) + mappings;
    all.removeDuplicates();
    m_resolve->setPlainText(all.join(u'\n'));
    if (m_name->text().isEmpty()) {
        m_name->setText(unusedName(bootstrap));
    }
}

QString ProfilesDialog::unusedName(const QString& bootstrap) const {
    // What is no address may be a secret.
    const QString host = parseBootstrapServers(bootstrap.toStdString()) ? bootstrap.section(u',', 0, 0) : QString();
    QString name = host;
    for (int number = host.isEmpty() ? 1 : 2;
         name.isEmpty() || std::ranges::count(m_profiles, name, &Profile::name) > 0; ++number) {
        name = QStringLiteral("%1 (%2)").arg(host, QString::number(number)).trimmed();
    }
    return name;
}

void ProfilesDialog::takeImported(const Result<ImportedProfile>& imported) {
    if (!m_save->isEnabled()) {
        return;
    }
    if (!imported) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(imported.error().text()));
        return;
    }
    Profile profile = imported->profile;
    if (m_shown < 0) {
        addNew();
        profile.id = m_profiles[m_shown].id;
    }
    if (profile.name.isEmpty()) {
        profile.name = unusedName(profile.bootstrap);
    }
    const int row = std::exchange(m_shown, -1);
    m_profiles[row] = profile;
    showProfile(row);
    takeFields();
    QString outcome = tr("Imported.");
    if (!profile.config.isEmpty()) {
        outcome = tr("Imported. The file is read on each connect; its secrets are not copied.");
    } else if (!profile.secretValues.isEmpty()) {
        outcome = tr("Imported. Secrets go into the system keychain when you save.");
    }
    m_messages->showMessage(imported->warnings.isEmpty() ? StatusKind::Ok : StatusKind::Warning, outcome,
                            imported->warnings.join(u'\n'));
    m_connect->setFocus();
}

void ProfilesDialog::testConnection() {
    takeFields();
    if (m_shown >= 0) {
        withSecrets(*this, m_profiles.at(m_shown), [this](const Profile& profile) {
            auto* dialog = new DiagnosisDialog(profile.clusterSettings(), this);
            connect(dialog, &DiagnosisDialog::diagnosed, this,
                    [this, dialog](const ConnectionDiagnosis& diagnosis) { offerCorrection(*dialog, diagnosis); });
            dialog->open();
        });
    }
}

void ProfilesDialog::offerCorrection(DiagnosisDialog& dialog, const ConnectionDiagnosis& diagnosis) {
    const auto offer = [&](const QString& text, const std::function<void()>& fill) {
        connect(dialog.messages().addAction(text), &QPushButton::clicked, this, [&dialog, fill] {
            dialog.close();
            fill();
        });
    };
    QStringList mappings;
    std::ranges::transform(stepDetail(diagnosis, ConnectionStep::Brokers, "mappings"), std::back_inserter(mappings),
                           &QString::fromStdString);
    if (const auto setting = suggestedSetting(diagnosis)) {
        const QString value = QString::fromStdString(setting->value);
        offer(tr("Use %1").arg(value),
              [this, key = QString::fromStdString(setting->key), value] { m_security->select(key, value); });
    } else if (!mappings.isEmpty()) {
        offer(tr("Use the address mapping"), [this, mappings] { addMappings(m_bootstrap->text(), mappings); });
    }
}

void ProfilesDialog::removeUnusedSecrets() {
    for (const Profile& before : m_stored) {
        const auto now = std::ranges::find(m_profiles, before.id, &Profile::id);
        for (const QString& key : before.secrets) {
            if (now == m_profiles.end() || !now->secrets.contains(key)) {
                keychain::remove(before.id, key);
            }
        }
    }
}

// One at a time. After a refusal the others are written too, so that one message is enough.
void ProfilesDialog::writeSecrets(const std::function<void()>& done) {
    for (const Profile& profile : std::as_const(m_profiles)) {
        for (auto secret = profile.secretValues.begin(); secret != profile.secretValues.end(); ++secret) {
            const QString& key = secret.key();
            if (std::exchange(m_offeredSecrets[{profile.id, key}], *secret) == *secret) {
                continue;
            }
            setEnabled(false);
            keychain::write(profile.id, key, *secret, this, [this, profile, key, done](const QString& problem) {
                setEnabled(true);
                if (problem.isEmpty()) {
                    writeSecrets(done);
                    return;
                }
                // The earlier secret must not be used in its place.
                keychain::remove(profile.id, key);
                m_messages->showMessage(StatusKind::Warning,
                                        tr("%1 of “%2” was not saved: %3.").arg(key, profile.name, problem),
                                        tr("Click the button again to continue; you will be asked for the secret after "
                                           "a restart. A private key cannot be typed, so keep it in a file."));
                writeSecrets([] {});
            });
            return;
        }
    }
    done();
}

void ProfilesDialog::choose(const QString& name) {
    for (QListWidgetItem* item : m_list->findItems(name, Qt::MatchExactly)) {
        m_list->setCurrentItem(item);
    }
}

void ProfilesDialog::add(const Profile& profile) {
    m_profiles.append(profile);
    m_list->addItem(new QListWidgetItem(tintIcon(profile.colour, palette()), profile.name));
}

void ProfilesDialog::addNew() {
    Profile profile;
    profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    profile.colour = 0;
    while (profile.colour + 1 < Palette::TintCount &&
           std::ranges::count(m_profiles, profile.colour, &Profile::colour) > 0) {
        ++profile.colour;
    }
    profile.bootstrap = m_firstBootstrap;
    add(profile);
    m_list->setCurrentRow(m_list->count() - 1);
    m_name->setFocus();
}

void ProfilesDialog::removeChosen() {
    takeFields();
    const int row = std::exchange(m_shown, -1);
    if (row < 0) {
        return;
    }
    const QSignalBlocker blocker(m_list);
    const Profile removed = m_profiles.takeAt(row);
    delete m_list->takeItem(row);
    showProfile(m_list->currentRow());
    m_messages->showMessage(StatusKind::Info, tr("Removed “%1”.").arg(removed.name),
                            tr("Saving makes this permanent."));
    connect(m_messages->addUndo(), &QPushButton::clicked, this, [this, row, removed] { restore(row, removed); });
}

void ProfilesDialog::restore(int row, const Profile& profile) {
    m_messages->clear();
    takeFields();
    m_shown = -1;
    const QSignalBlocker blocker(m_list);
    m_profiles.insert(row, profile);
    m_list->insertItem(row, new QListWidgetItem(tintIcon(profile.colour, palette()), profile.name));
    m_list->setCurrentRow(row);
    showProfile(row);
}

void ProfilesDialog::showProfile(int row) {
    takeFields();
    m_shown = -1;
    const Profile profile = m_profiles.value(row);
    m_name->setText(profile.name);
    m_colour->setCurrentIndex(std::max(profile.colour, 0) % m_colour->count());
    m_bootstrap->setText(profile.bootstrap);
    m_clientId->setText(profile.clientId);
    m_environment->setText(profile.environment);
    m_resolve->setPlainText(profile.resolve.join(u'\n'));
    m_socks5->setText(profile.socks5);
    m_socks5Password->setText(profile.secretValues.value(kSocks5PasswordKey));
    m_schemas->setPlainText(profile.schemas.join(u'\n'));
    m_readOnly->setChecked(profile.readOnly);
    m_noRecords->setChecked(profile.noRecords);
    m_security->load(profile);
    m_fields->setEnabled(row >= 0);
    m_connect->setEnabled(row >= 0);
    m_shown = row;
}

void ProfilesDialog::takeFields() {
    if (m_shown < 0) {
        return;
    }
    Profile& profile = m_profiles[m_shown];
    profile = {.name = m_name->text().trimmed(),
               .id = profile.id,
               .colour = m_colour->currentIndex(),
               .bootstrap = m_bootstrap->text().trimmed(),
               .clientId = m_clientId->text(),
               .schemas = filledLines(*m_schemas),
               .resolve = filledLines(*m_resolve),
               .environment = m_environment->text().trimmed(),
               .readOnly = m_readOnly->isChecked(),
               .unknownKeys = profile.unknownKeys,
               .noRecords = m_noRecords->isChecked(),
               .isMetered = profile.isMetered};
    m_security->store(profile);
    setSocks5(profile, m_socks5->text().trimmed(), m_socks5Password->text());
    m_list->item(m_shown)->setText(profile.name);
    m_list->item(m_shown)->setIcon(tintIcon(profile.colour, palette()));
}

void ProfilesDialog::save(const std::function<void()>& done) {
    if (saveFile()) {
        writeSecrets(done);
    }
}

bool ProfilesDialog::saveFile() {
    takeFields();
    for (int row = 0; row < m_list->count(); ++row) {
        const QString& name = m_profiles.at(row).name;
        const bool isNamed = !name.isEmpty() && std::ranges::count(m_profiles, name, &Profile::name) == 1;
        if (const auto settings = settingsToCheck(m_profiles.at(row), m_stored); !isNamed || !settings) {
            m_messages->showMessage(StatusKind::Error, isNamed ? QString::fromStdString(settings.error().text())
                                                               : tr("Enter a unique profile name."));
            m_list->setCurrentRow(row);
            return false;
        }
    }
    if (loadProfiles(m_path) != m_stored) {
        m_messages->showMessage(StatusKind::Error, tr("The profiles were modified elsewhere, so nothing was saved."),
                                tr("Reopen this dialog."));
        return false;
    }
    const QList<Profile> toSave = withoutSecretValues(m_profiles);
    // A file that somebody wrote by hand keeps its comments while nothing changes.
    if (const auto written = m_stored == toSave ? Result<void>() : saveProfiles(m_path, toSave); !written) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(written.error().text()));
        return false;
    }
    removeUnusedSecrets();
    m_stored = toSave;
    Q_EMIT saved(m_profiles);
    return true;
}

}  // namespace brokerscope
