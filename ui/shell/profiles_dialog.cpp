#include "ui/shell/profiles_dialog.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tint_box.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QUuid>

namespace brokerscope {
namespace {

constexpr QSize kProfilesSize(780, 460);
constexpr int kProfileListWidth = 200;

QStringList filledLines(const QPlainTextEdit& edit) {
    QStringList lines = edit.toPlainText().split(u'\n');
    std::ranges::transform(lines, lines.begin(), [](const QString& line) { return line.trimmed(); });
    lines.removeAll(QString());
    return lines;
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
    m_messages->takeUndoKey();
    auto* layout = new QGridLayout(this);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(makeList(), 0, 0);
    layout->addWidget(makeFields(), 0, 1);
    layout->addWidget(m_messages, 1, 0, 1, 2);
    layout->addWidget(makeButtons(), 2, 0, 1, 2);
    resize(firstSize(kProfilesSize, *this));
    const auto profiles = loadProfiles(m_path);
    if (!profiles) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(profiles.error().text()),
                                tr("Mend the file, and open this dialog again."));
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
    m_name = field(new QLineEdit, tr("Name"), tr("such as staging"));
    m_colour = field(makeTintBox(m_fields), tr("Colour"), {});
    m_bootstrap = field(new QLineEdit, tr("Bootstrap"), tr("HOST:PORT, several with commas"));
    m_clientId = field(new QLineEdit, tr("Client id"), QString::fromStdString(ClusterSettings().clientId));
    m_environment = field(new QLineEdit, tr("Environment"), tr("of collections: NAME of environments/NAME.json"));
    m_resolve = field(new QPlainTextEdit, tr("Address mapping"),
                      tr("advertised=reachable, a line each: kafka-1:9092=127.0.0.1:19092"));
    m_schemas = field(new QPlainTextEdit, tr("Definitions"), tr("folders, jars or source checkouts, a line each"));
    m_resolve->setTabChangesFocus(true);
    m_schemas->setTabChangesFocus(true);
    m_readOnly = new QCheckBox(tr("Read-only: refuse what changes the cluster"));
    form->addRow(QString(), m_readOnly);
    connect(m_name, &QLineEdit::textChanged, this, &ProfilesDialog::takeFields);
    connect(m_colour, &QComboBox::activated, this, &ProfilesDialog::takeFields);
    return m_fields;
}

QWidget* ProfilesDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_connect = buttons->addButton(tr("Connect"), QDialogButtonBox::AcceptRole);
    m_connect->setDefault(true);
    m_connect->setToolTip(tr("Save, and connect in the profile's own window"));
    m_save = buttons->addButton(tr("Save"), QDialogButtonBox::AcceptRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, [this] {
        if (save()) {
            accept();
        }
    });
    connect(m_connect, &QPushButton::clicked, this, [this] {
        if (save()) {
            Q_EMIT connectWanted(m_profiles.at(m_shown));
        }
    });
    return buttons;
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
    m_messages->showMessage(StatusKind::Info, tr("“%1” is removed.").arg(removed.name),
                            tr("That is for good once you save."));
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
    m_schemas->setPlainText(profile.schemas.join(u'\n'));
    m_readOnly->setChecked(profile.readOnly);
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
               .unknownKeys = profile.unknownKeys};
    m_list->item(m_shown)->setText(profile.name);
    m_list->item(m_shown)->setIcon(tintIcon(profile.colour, palette()));
}

bool ProfilesDialog::save() {
    takeFields();
    for (int row = 0; row < m_list->count(); ++row) {
        const QString& name = m_profiles.at(row).name;
        const bool isNamed = !name.isEmpty() && std::ranges::count(m_profiles, name, &Profile::name) == 1;
        if (const auto settings = m_profiles.at(row).clusterSettings(); !isNamed || !settings) {
            m_messages->showMessage(StatusKind::Error, isNamed ? QString::fromStdString(settings.error().text())
                                                               : tr("A profile needs a name of its own."));
            m_list->setCurrentRow(row);
            return false;
        }
    }
    if (loadProfiles(m_path) != m_stored) {
        m_messages->showMessage(StatusKind::Error,
                                tr("The profiles were changed elsewhere meanwhile; nothing was saved."),
                                tr("Open this dialog again."));
        return false;
    }
    // A file that somebody wrote by hand keeps its comments while nothing changes.
    if (const auto written = m_stored == m_profiles ? Result<void>() : saveProfiles(m_path, m_profiles); !written) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(written.error().text()));
        return false;
    }
    m_stored = m_profiles;
    Q_EMIT saved(m_profiles);
    return true;
}

}  // namespace brokerscope
