#include "ui/pages/traffic/proxy/rule_file.h"

#include "core/base/files/output_file.h"
#include "core/base/files/text_decoder.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>
#include <QVariant>

namespace brokerscope {
namespace {

constexpr int kRuleLockTimeoutMs = 2000;

}  // namespace

QString RuleFile::path() const {
    return m_folder + QStringLiteral("/proxy.rules");
}

Result<QStringList> RuleFile::read() const {
    if (m_folder.isEmpty() || !QFile::exists(path())) {
        return QStringList();
    }
    const auto unreadable = [this](const std::string& reason) {
        return failure(MessageId::FileUnreadable, {path().toStdString(), reason});
    };
    if (!QFileInfo(path()).isFile()) {
        return unreadable("it is not a regular file");
    }
    QFile file(path());
    const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFile::NoError) {
        return unreadable(file.errorString().toStdString());
    }
    const auto text = decodeText(bytes.toStdString(), NonUtf8::Refuse);
    if (!text) {
        return unreadable(text.error().text());
    }
    return QString::fromStdString(*text).replace(u'\r', u'\n').split(u'\n', Qt::SkipEmptyParts);
}

Result<QStringList> RuleFile::load() {
    return read().transform([this](const QStringList& rules) { return m_known = rules; });
}

Result<void> RuleFile::save(QStringList rules) {
    for (QString& rule : rules) {
        rule.replace(u'\n', u' ').remove(u'\r');
    }
    rules.removeAll(QString());
    if (m_folder.isEmpty() || rules == m_known) {
        return {};
    }
    QDir().mkpath(m_folder);
    // Without the lock the folder is not writable, or another program hangs. Saving is tried all the same.
    QLockFile lock(path() + QStringLiteral(".lock"));
    lock.tryLock(kRuleLockTimeoutMs);
    return read().and_then([&](const QStringList& stored) {
        std::string text;
        for (const QString& rule : std::as_const(rules)) {
            if (stored.contains(rule) || !m_known.contains(rule)) {
                text += rule.toStdString() + '\n';
            }
        }
        for (const QString& rule : stored) {
            if (!rules.contains(rule) && !m_known.contains(rule)) {
                text += rule.toStdString() + '\n';
            }
        }
        return saveFile(path().toStdString(), asBytes(text), FileAccess::OwnerOnly).transform([&] { m_known = rules; });
    });
}

void moveRulesFromSettings(WindowSettings& settings, const QString& dataFolder) {
    QJsonObject state = QJsonDocument::fromJson(settings.layouts.value(kProxyState)).object();
    const QJsonValue rules = state.take(u"rules");
    if (!rules.isUndefined() && !dataFolder.isEmpty() && RuleFile(dataFolder).save(rules.toVariant().toStringList())) {
        settings.layouts.insert(kProxyState, QJsonDocument(state).toJson(QJsonDocument::Compact));
    }
}

}  // namespace brokerscope
