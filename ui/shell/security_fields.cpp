#include "ui/shell/security_fields.h"

#include "core/security/client_config.h"
#include "core/workbench/connecting/profile_answers.h"
#include "ui/style/icons.h"
#include "ui/widgets/form_heading.h"

#include <QAction>
#include <QComboBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>

namespace brokerscope {

struct SecurityFields::Spec {
    enum Kind : std::uint8_t { Text, Path, Secret, Choice };

    const char* key;
    const char* label;
    Kind kind;
    const char* shownFor;  // a part of the protocol's or the mechanism's name; alternatives with "|"
    const char* hint;      // of a Choice: its values, the default first
};

namespace {

QString fieldText(const char* source) {
    return SecurityFields::tr(source);
}

bool isSecretSetting(const QString& key, const QString& value) {
    return ClientConfig::isSecret(key.toStdString()) || (key == u"schema.registry.url" && value.contains(u'@'));
}

// A value may have line ends (inline PEM), which the editor has as "\n".
QString otherSettingsText(const QMap<QString, QString>& properties) {
    QStringList lines;
    for (const auto& [key, value] : properties.asKeyValueRange()) {
        lines.append(key + u'=' + QString(value).replace(u'\n', QStringLiteral("\\n")));
    }
    return lines.join(u'\n');
}

}  // namespace

constexpr const char* kSecurityProtocols = "PLAINTEXT SSL SASL_PLAINTEXT SASL_SSL";

SecurityFields::SecurityFields(QFormLayout& form) : QObject(&form), m_form(form) {
    static constexpr auto kSpecs = std::to_array<Spec>({
        {"security.protocol", QT_TR_NOOP("Security protocol"), Spec::Choice, "", kSecurityProtocols},
        {"ssl.truststore.location", QT_TR_NOOP("Truststore"), Spec::Path, "SSL",
         QT_TR_NOOP("PEM, PKCS#12 or JKS; default: system roots")},
        {"ssl.truststore.password", QT_TR_NOOP("Truststore password"), Spec::Secret, "SSL", ""},
        {"ssl.endpoint.identification.algorithm", QT_TR_NOOP("Hostname verification"), Spec::Choice, "SSL",
         "https none"},
        {"ssl.keystore.location", QT_TR_NOOP("Client certificate"), Spec::Path, "SSL",
         QT_TR_NOOP("Optional: PEM, PKCS#12 or JKS")},
        {"ssl.key.location", QT_TR_NOOP("Private key"), Spec::Path, "KEYSTORE", QT_TR_NOOP("If in a separate file")},
        {"ssl.keystore.password", QT_TR_NOOP("Keystore password"), Spec::Secret, "KEYSTORE", ""},
        {"ssl.key.password", QT_TR_NOOP("Key password"), Spec::Secret, "KEYSTORE", ""},
        {"sasl.mechanism", QT_TR_NOOP("SASL mechanism"), Spec::Choice, "SASL",
         "GSSAPI PLAIN SCRAM-SHA-256 SCRAM-SHA-512 OAUTHBEARER AWS_MSK_IAM"},
        {"sasl.username", QT_TR_NOOP("Username"), Spec::Text, "=PLAIN|SCRAM", ""},
        {"sasl.password", QT_TR_NOOP("Password"), Spec::Secret, "=PLAIN|SCRAM",
         QT_TR_NOOP("Leave empty to be prompted")},
        {"sasl.oauthbearer.token.endpoint.url", QT_TR_NOOP("Token endpoint"), Spec::Text, "OAUTH",
         QT_TR_NOOP("https://… or file:…")},
        {"sasl.oauthbearer.client.id", QT_TR_NOOP("OAuth client ID"), Spec::Text, "OAUTH", ""},
        {"sasl.oauthbearer.client.secret", QT_TR_NOOP("OAuth client secret"), Spec::Secret, "OAUTH", ""},
        {"sasl.oauthbearer.scope", QT_TR_NOOP("Scope"), Spec::Text, "OAUTH", ""},
        {"sasl.oauthbearer.token.command", QT_TR_NOOP("Token command"), Spec::Text, "OAUTH",
         QT_TR_NOOP("Instead of the endpoint")},
        {"sasl.kerberos.service.name", QT_TR_NOOP("Service name"), Spec::Text, "GSSAPI", "kafka"},
        {"sasl.kerberos.principal", QT_TR_NOOP("Principal"), Spec::Text, "GSSAPI", ""},
        {"sasl.kerberos.keytab", QT_TR_NOOP("Keytab"), Spec::Path, "GSSAPI", QT_TR_NOOP("Default: the ticket cache")},
        {"sasl.aws.profile", QT_TR_NOOP("AWS profile"), Spec::Text, "AWS", QT_TR_NOOP("Default: from the environment")},
        {"sasl.aws.credentials.command", QT_TR_NOOP("Credentials command"), Spec::Text, "AWS",
         "aws configure export-credentials"},
        {"schema.registry.url", QT_TR_NOOP("Schema registry"), Spec::Text, "",
         QT_TR_NOOP("Optional: http://host:8081")},
        {"basic.auth.user.info", QT_TR_NOOP("Registry login"), Spec::Secret, "REGISTRY",
         QT_TR_NOOP("Optional: user:password")},
        {"schema.registry.ssl.truststore.location", QT_TR_NOOP("Registry truststore"), Spec::Path, "HTTPS",
         QT_TR_NOOP("PEM, PKCS#12 or JKS; default: system roots")},
    });
    addConfigRows();
    addFormHeading(form, tr("Security"));
    for (const Spec& spec : kSpecs) {
        if (std::string_view(spec.key) == "schema.registry.url") {
            addFormHeading(form, tr("Payloads"));
        }
        addRow(spec);
    }
    addFormHeading(form, tr("Advanced"));
    m_others = new QPlainTextEdit;
    m_others->setAccessibleName(tr("Other settings"));
    m_others->setPlaceholderText(tr("key=value, one per line"));
    m_others->setTabChangesFocus(true);
    form.addRow(tr("Other settings"), m_others);
}

void SecurityFields::addRow(const Spec& spec) {
    const QString key = QLatin1String(spec.key);
    if (spec.kind == Spec::Choice) {
        auto* box = new QComboBox;
        box->setAccessibleName(fieldText(spec.label));
        box->addItem({});
        box->addItems(QString::fromLatin1(spec.hint).split(u' '));
        m_form.addRow(fieldText(spec.label), box);
        connect(box, &QComboBox::currentIndexChanged, this, &SecurityFields::updateRows);
        m_rows.push_back({&spec, box});
    } else {
        QLineEdit* edit = addTextRow(fieldText(spec.label), spec.kind == Spec::Path);
        edit->setEchoMode(spec.kind == Spec::Secret ? QLineEdit::Password : QLineEdit::Normal);
        connect(edit, &QLineEdit::textEdited, this, [this, key] {
            m_secrets.removeAll(key);
            m_otherSecrets.remove(key);
        });
        connect(edit, &QLineEdit::textChanged, this, &SecurityFields::updateRows);
        m_rows.push_back({&spec, edit});
    }
    m_rows.back().editor->setObjectName(key);
    m_rows.back().editor->setToolTip(key);
}

void SecurityFields::addConfigRows() {
    m_config = addTextRow(tr("Client configuration"), true);
    m_config->setPlaceholderText(tr("Optional: client.properties, application.yml, .env, …"));
    connect(m_config, &QLineEdit::editingFinished, this, &SecurityFields::readConfigFile);
    m_providerSources = new QLabel;
    m_providerSources->setObjectName(QStringLiteral("config.providers"));
    m_providerSources->setTextFormat(Qt::PlainText);
    m_providerSources->setWordWrap(true);
    m_providerSources->setToolTip(tr("Read when the profile is saved, tested or used. The values are not stored."));
    m_form.addRow(tr("Config providers"), m_providerSources);
}

QLineEdit* SecurityFields::addTextRow(const QString& label, bool isPath) {
    auto* edit = new QLineEdit;
    edit->setAccessibleName(label);
    m_form.addRow(label, edit);
    if (isPath) {
        QAction* browse = edit->addAction(icon(QStringLiteral("open")), QLineEdit::TrailingPosition);
        browse->setText(tr("Browse…"));
        connect(browse, &QAction::triggered, edit, [edit, label] {
            if (const QString path = QFileDialog::getOpenFileName(edit, label, edit->text()); !path.isEmpty()) {
                edit->setText(path);
                Q_EMIT edit->editingFinished();
            }
        });
    }
    return edit;
}

void SecurityFields::readConfigFile() {
    m_fromFile.clear();
    const QString path = m_config->text().trimmed();
    Profile own;
    own.bootstrap = m_bootstrap;
    store(own);
    const ClientConfig config =
        brokerscope::readConfigFile(path.toStdString(), answersOf(own)).value_or(ConfigReading()).config;
    for (const auto& [key, entry] : config.entries()) {
        m_fromFile.insert(QString::fromStdString(key),
                          isSecretSetting(QString::fromStdString(key), QString::fromStdString(entry.value))
                              ? QStringLiteral("••••")
                              : QString::fromStdString(entry.value));
    }
    const QString hostCheck = QStringLiteral("ssl.endpoint.identification.algorithm");
    if (m_fromFile.contains(hostCheck) && m_fromFile[hostCheck].isEmpty()) {
        m_fromFile[hostCheck] = QStringLiteral("none");
    }
    updateRows();
    showProviderSources();
}

void SecurityFields::showProviderSources() {
    Profile profile;
    profile.bootstrap = m_bootstrap;
    store(profile);
    const auto sources = profile.clientConfig().value_or(ClientConfig()).providerSources();
    QStringList lines;
    for (const std::string& source : sources.value_or(std::vector<std::string>())) {
        lines.append(tr("Reads the %1").arg(QString::fromStdString(source)));
    }
    m_providerSources->setText(sources ? lines.join(u'\n') : QString::fromStdString(sources.error().text()));
    m_form.setRowVisible(m_providerSources, !m_providerSources->text().isEmpty());
}

QString SecurityFields::ownValue(const Row& row) const {
    if (const auto* box = qobject_cast<QComboBox*>(row.editor)) {
        return box->currentIndex() > 0 ? box->currentText() : QString();
    }
    const QString text = static_cast<QLineEdit*>(row.editor)->text();
    return row.spec->kind == Spec::Secret ? text : text.trimmed();
}

QString SecurityFields::effectiveValue(const QString& key) const {
    const auto row = std::ranges::find(m_rows, key, [](const Row& one) { return one.editor->objectName(); });
    const QString own = row != m_rows.end() ? ownValue(*row) : QString();
    return own.isEmpty() ? m_fromFile.value(key) : own;
}

bool SecurityFields::applies(const Row& row) const {
    QString active = effectiveValue(QStringLiteral("security.protocol")).toUpper();
    const bool hasInlineKey =
        m_secrets.contains(u"ssl.keystore.key") || m_fromFile.contains(QStringLiteral("ssl.keystore.key"));
    if (active.contains(u"SSL") &&
        (hasInlineKey || !effectiveValue(QStringLiteral("ssl.keystore.location")).isEmpty())) {
        active += QStringLiteral(" KEYSTORE");
    }
    if (const QString mechanism = effectiveValue(QStringLiteral("sasl.mechanism")).toUpper();
        active.contains(u"SASL")) {
        active += u'=' + (mechanism.isEmpty() ? QStringLiteral("GSSAPI") : mechanism);
    }
    // A stored login stays visible, since a hidden secret is dropped.
    const QString login = QStringLiteral("basic.auth.user.info");
    if (!(effectiveValue(QStringLiteral("schema.registry.url")) + effectiveValue(login)).isEmpty() ||
        m_secrets.contains(u"schema.registry.url") || m_secrets.contains(login)) {
        active += QStringLiteral(" REGISTRY");
    }
    if (effectiveValue(QStringLiteral("schema.registry.url")).contains(u"https:") ||
        m_secrets.contains(u"schema.registry.url")) {
        active += QStringLiteral(" HTTPS");
    }
    return std::ranges::any_of(QString::fromLatin1(row.spec->shownFor).split(u'|'),
                               [&active](const QString& part) { return part.isEmpty() || active.contains(part); });
}

void SecurityFields::updateRows() {
    for (const Row& row : m_rows) {
        const QString key = row.editor->objectName();
        const QString inherited =
            m_fromFile.contains(key) ? tr("%1 (from the file)").arg(m_fromFile.value(key)).trimmed() : QString();
        if (auto* box = qobject_cast<QComboBox*>(row.editor)) {
            box->setItemText(0, inherited.isEmpty() ? tr("%1 (default)").arg(box->itemText(1)) : inherited);
        } else {
            const QString hint = inherited.isEmpty() ? fieldText(row.spec->hint) : inherited;
            static_cast<QLineEdit*>(row.editor)
                ->setPlaceholderText(m_secrets.contains(key) ? tr("From the keychain, or prompted") : hint);
        }
        m_form.setRowVisible(row.editor, applies(row));
    }
}

void SecurityFields::select(const QString& key, const QString& value) {
    for (const Row& row : m_rows) {
        if (auto* box = qobject_cast<QComboBox*>(row.editor); box != nullptr && box->objectName() == key) {
            box->setCurrentText(value);
            box->setFocus();
        }
    }
}

void SecurityFields::load(const Profile& profile) {
    m_config->setText(profile.config);
    m_bootstrap = profile.bootstrap;
    m_secrets = profile.secrets;
    m_otherSecrets = profile.secretValues;
    QMap<QString, QString> others = profile.properties;
    for (const Row& row : m_rows) {
        const QString key = row.editor->objectName();
        if (auto* box = qobject_cast<QComboBox*>(row.editor)) {
            // A value that is not among the choices stays under "Other settings".
            const int index = others.value(key).isEmpty() ? -1 : box->findText(others.value(key), Qt::MatchFixedString);
            box->setCurrentIndex(std::max(index, 0));
            if (index > 0) {
                others.remove(key);
            }
        } else {
            static_cast<QLineEdit*>(row.editor)
                ->setText((row.spec->kind == Spec::Secret ? m_otherSecrets : others).take(key));
        }
    }
    m_others->setPlainText(otherSettingsText(others));
    readConfigFile();
}

void SecurityFields::store(Profile& profile) const {
    profile.config = m_config->text().trimmed();
    profile.properties.clear();
    profile.secrets = m_secrets;
    profile.secretValues = m_otherSecrets;
    const auto set = [&profile](const QString& key, const QString& value) {
        (isSecretSetting(key, value) ? profile.secretValues : profile.properties).insert(key, value);
    };
    for (const QString& line : m_others->toPlainText().split(u'\n')) {
        if (const QString key = line.section(u'=', 0, 0).trimmed(); !key.isEmpty()) {
            set(key, line.section(u'=', 1).trimmed());
        }
    }
    // What a config provider supplies is unknown here: it may be the password, or make a hidden secret necessary.
    const auto isProvided = [&](const char* name) {
        const QString key = QLatin1String(name);
        return profile.properties.value(key, effectiveValue(key)).contains(u"${");
    };
    const bool isLoginKnown = !isProvided("security.protocol") && !isProvided("sasl.mechanism");
    for (const Row& row : m_rows) {
        const QString key = row.editor->objectName();
        if (row.spec->kind == Spec::Secret && isLoginKnown && !applies(row)) {
            profile.secrets.removeAll(key);
        } else if (const QString value = ownValue(row); !value.isEmpty()) {
            set(key, value);
        } else if (key == u"sasl.password" && isLoginKnown && !m_fromFile.contains(key) &&
                   !isProvided("sasl.jaas.reference")) {
            profile.secrets.append(key);
        }
    }
    profile.secrets += profile.secretValues.keys();
    profile.secrets.removeDuplicates();
}

}  // namespace brokerscope
