#include "ui/shell/config_questions.h"

#include <QInputDialog>
#include <QLabel>

namespace brokerscope {

void askConfigQuestion(QWidget& parent, const ConfigQuestion& question, const std::function<void(const QString&)>& take,
                       const std::function<void()>& cancelled) {
    const QString key = QString::fromStdString(question.key);
    const QString prompt = question.key == kConfigProfileKey ? QInputDialog::tr("Profile") : key;
    auto* dialog = new QInputDialog(&parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(QInputDialog::tr("Client configuration"));
    dialog->setLabelText(QStringLiteral("%1.\n\n%2:").arg(QString::fromStdString(question.problem), prompt));
    if (question.choices.empty()) {
        dialog->setTextEchoMode(ClientConfig::isSecret(question.key) ? QLineEdit::Password : QLineEdit::Normal);
    } else {
        QStringList choices;
        std::ranges::transform(question.choices, std::back_inserter(choices), &QString::fromStdString);
        dialog->setOption(QInputDialog::UseListViewForComboBoxItems);
        dialog->setComboBoxItems(choices);
    }
    dialog->findChild<QLabel*>()->setWordWrap(true);
    QObject::connect(dialog, &QInputDialog::textValueSelected, &parent, take, Qt::QueuedConnection);
    QObject::connect(dialog, &QDialog::rejected, &parent, cancelled);
    dialog->open();
}

void withConfigAnswers(QWidget& parent, const ConfigSource& source, const ConfigAnswers& answers,
                       const std::function<void(const ConfigAnswers&)>& done) {
    const auto reading = readConfig(source, answers);
    if (!reading || !reading->question) {
        done(answers);
        return;
    }
    askConfigQuestion(parent, *reading->question,
                      [&parent, source, answers, done, key = reading->question->key](const QString& value) {
                          ConfigAnswers more = answers;
                          if (!value.isEmpty()) {
                              more[key] = value.toStdString();
                          }
                          withConfigAnswers(parent, source, more, done);
                      });
}

// textEdited comes before textChanged, so `before` is still the earlier text.
void divertConfigText(QLineEdit& field, const std::function<void(const QString&)>& take) {
    const auto before = std::make_shared<QString>(field.text());
    QObject::connect(&field, &QLineEdit::textEdited, &field, [&field, before, take](const QString& text) {
        const bool isTyped = std::abs(text.size() - before->size()) <= 1;
        // A copy, since setText() changes the argument.
        const QString inserted = text.startsWith(*before) ? text.mid(before->size()) : text;
        if (!isTyped && isConfigText(inserted.toStdString())) {
            field.setText(QString(*before));
            take(inserted);
        }
    });
    QObject::connect(&field, &QLineEdit::textChanged, &field, [&field, before] { *before = field.text(); });
}

}  // namespace brokerscope
