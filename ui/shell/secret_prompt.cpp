#include "ui/shell/secret_prompt.h"

#include "core/workbench/connecting/keychain.h"

#include <QCoreApplication>
#include <QInputDialog>

namespace brokerscope {
namespace {

void askForSecret(QWidget& parent, const QString& label, const std::function<void(const QString&)>& take,
                  const std::function<void()>& cancelled) {
    auto* dialog = new QInputDialog(&parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(QCoreApplication::translate("SecretPrompt", "Enter secret"));
    dialog->setLabelText(label);
    dialog->setTextEchoMode(QLineEdit::Password);
    QObject::connect(dialog, &QInputDialog::textValueSelected, &parent, take);
    QObject::connect(dialog, &QDialog::rejected, &parent, cancelled);
    dialog->open();
}

}  // namespace

void withSecrets(QWidget& parent, Profile profile, std::function<void(const Profile&)> done,
                 const std::function<void()>& cancelled) {
    const auto missing = std::ranges::find_if(
        profile.secrets, [&profile](const QString& key) { return !profile.secretValues.contains(key); });
    if (missing == profile.secrets.end()) {
        done(profile);
        return;
    }
    const QString& key = *missing;
    const auto take = [&parent, profile, key, done = std::move(done), cancelled](const QString& value) {
        Profile more = profile;
        more.secretValues.insert(key, value);
        withSecrets(parent, std::move(more), done, cancelled);
    };
    keychain::read(
        profile.id, key, &parent,
        [&parent, take, cancelled, key, name = profile.name](const QString& value, const QString& problem) {
            if (problem.isEmpty()) {
                take(value);
            } else {
                askForSecret(
                    parent,
                    QCoreApplication::translate("SecretPrompt", "Enter %1 for “%2”;\n%3.").arg(key, name, problem),
                    take, cancelled);
            }
        });
}

}  // namespace brokerscope
