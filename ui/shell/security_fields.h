#pragma once

#include "core/workbench/connecting/profile.h"

#include <QObject>

#include <vector>

class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace brokerscope {

// The rows of the profile dialog for TLS, SASL and the schema registry. Only those that apply are shown. An
// empty field takes its value from the profile's client configuration, and shows that as its placeholder. GUI thread.
class SecurityFields : public QObject {
    Q_OBJECT

public:
    explicit SecurityFields(QFormLayout& form);

    void load(const Profile& profile);
    void select(const QString& key, const QString& value);  // in a row with choices
    // Sets config, properties, secrets and secretValues. A password that is needed and left empty is asked for later.
    void store(Profile& profile) const;

private:
    struct Spec;
    struct Row {
        const Spec* spec = nullptr;
        QWidget* editor = nullptr;
    };

    void addRow(const Spec& spec);
    void addConfigRows();
    QLineEdit* addTextRow(const QString& label, bool isPath);
    void readConfigFile();
    void showProviderSources();
    void updateRows();
    QString ownValue(const Row& row) const;
    QString effectiveValue(const QString& key) const;
    bool applies(const Row& row) const;

    QFormLayout& m_form;
    QLineEdit* m_config = nullptr;
    QLabel* m_providerSources = nullptr;
    std::vector<Row> m_rows;
    QPlainTextEdit* m_others = nullptr;
    QString m_bootstrap;  // of the loaded profile; it may select one of the file's profiles
    QMap<QString, QString> m_fromFile;
    QStringList m_secrets;                  // of the loaded profile, less those that were cleared
    QMap<QString, QString> m_otherSecrets;  // imported or typed ones that have no row
};

}  // namespace brokerscope
