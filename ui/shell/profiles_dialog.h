#pragma once

#include "core/workbench/connecting/config_import.h"

#include <QDialog>

#include <functional>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace brokerscope {

class DiagnosisDialog;
class MessageBar;
struct ConnectionDiagnosis;
class SecurityFields;

// The profiles of a file: a list, and the chosen one's fields. Save and Connect write the file once all of them are
// right; what is not is said in the dialog. A file that cannot be read is not written over. GUI thread.
class ProfilesDialog : public QDialog {
    Q_OBJECT

public:
    // `bootstrap`: what a new profile begins with.
    ProfilesDialog(QString path, QString bootstrap, QWidget* parent = nullptr);

    void choose(const QString& name);
    // To the selected profile if it has those bootstrap servers, else to a new one.
    void addMappings(const QString& bootstrap, const QStringList& mappings);
    // As a new profile unless the selected one has no name yet. What the configuration leaves open is asked first.
    void importAsNew(const ConfigSource& source);
    // Into the selected profile.
    void importText(const QString& text);
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void saved(const QList<brokerscope::Profile>& profiles);
    void connectWanted(const brokerscope::Profile& profile);  // the dialog stays: whoever connects closes it

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeList();
    QWidget* makeFields();
    QWidget* makeButtons();
    QPushButton* makeImportButton();
    void importConfig(const ConfigSource& source);
    void takeImported(const Result<ImportedProfile>& imported);
    QString unusedName(const QString& bootstrap) const;
    void testConnection();
    void offerCorrection(DiagnosisDialog& dialog, const ConnectionDiagnosis& diagnosis);
    void removeUnusedSecrets();
    void writeSecrets(const std::function<void()>& done);
    void add(const Profile& profile);
    void addNew();
    void removeChosen();
    void restore(int row, const Profile& profile);
    void showProfile(int row);
    void takeFields();
    bool saveFile();
    // Calls `done` once all is stored. If the keychain refuses a secret, that takes a second call.
    void save(const std::function<void()>& done);

    QString m_path;
    QString m_firstBootstrap;
    QList<Profile> m_stored;    // as the file had them
    QList<Profile> m_profiles;  // by row
    // The secrets that the keychain has taken or refused, by profile id and key.
    QMap<std::pair<QString, QString>, QString> m_offeredSecrets;
    int m_shown = -1;  // whose values the fields have
    QListWidget* m_list = nullptr;
    QWidget* m_fields = nullptr;
    QLineEdit* m_name = nullptr;
    QComboBox* m_colour = nullptr;
    QLineEdit* m_bootstrap = nullptr;
    QLineEdit* m_socks5 = nullptr;
    QLineEdit* m_socks5Password = nullptr;
    QLineEdit* m_clientId = nullptr;
    QLineEdit* m_environment = nullptr;
    QPlainTextEdit* m_resolve = nullptr;
    QPlainTextEdit* m_schemas = nullptr;
    SecurityFields* m_security = nullptr;
    QCheckBox* m_readOnly = nullptr;
    QCheckBox* m_noRecords = nullptr;
    QPushButton* m_connect = nullptr;
    QPushButton* m_save = nullptr;
    MessageBar* m_messages;
};

// The first warning about these profiles, with the number of further ones; empty if there is none.
QString profileWarnings(const QList<Profile>& profiles);

}  // namespace brokerscope
