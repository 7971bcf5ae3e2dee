#include "ui/pages/topics/decode_as_dialog.h"

#include "core/workbench/topics/schema_sources.h"
#include "ui/parts/format_field.h"
#include "ui/widgets/message_bar.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace brokerscope {

DecodeAsDialog::DecodeAsDialog(const QString& topic, const PayloadChoices& choices, const QString& location,
                               QWidget* parent)
    : QDialog(parent)
    , m_key(new FormatField(tr("Key format"), choices[0], this))
    , m_value(new FormatField(tr("Value format"), choices[1], this))
    , m_location(new QLineEdit(location, this))
    , m_messages(new MessageBar(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Decode %1 as").arg(topic));
    m_location->setAccessibleName(tr("Schema registry"));
    m_location->setPlaceholderText(tr("URL or folder (default: schema.registry.url, or _schemas)"));
    m_location->setToolTip(tr("For all topics of this source"));
    auto* browse = new QPushButton(tr("Folder…"), this);
    browse->setAutoDefault(false);
    connect(browse, &QPushButton::clicked, this, [this] {
        if (const QString path = QFileDialog::getExistingDirectory(this, tr("Folder of schemas")); !path.isEmpty()) {
            m_location->setText(path);
        }
    });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* registry = new QHBoxLayout;
    registry->addWidget(m_location, 1);
    registry->addWidget(browse);
    auto* layout = new QFormLayout(this);
    layout->addRow(tr("Key"), m_key);
    layout->addRow(tr("Value"), m_value);
    layout->addRow(tr("Schema registry"), registry);
    layout->addRow(m_messages);
    layout->addRow(buttons);
    m_value->setFocus();
}

PayloadChoices DecodeAsDialog::choices() const {
    return {m_key->choice().value_or(PayloadChoice()), m_value->choice().value_or(PayloadChoice())};
}

QString DecodeAsDialog::location() const {
    return m_location->text().trimmed();
}

void DecodeAsDialog::accept() {
    if (const auto valid = m_key->choice() ? m_value->choice() : m_key->choice(); !valid) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(valid.error().text()));
    } else if (isRegistryUrl(location().toStdString()) && location().contains(u'@')) {
        m_messages->showMessage(StatusKind::Error, tr("This URL would be stored with its password."),
                                tr("Enter it as the profile's Registry login (basic.auth.user.info) instead."));
    } else if (isAddressWithoutScheme(location().toStdString())) {
        m_messages->showMessage(StatusKind::Error, tr("No such folder."), tr("A URL starts with http:// or https://."));
    } else {
        QDialog::accept();
    }
}

}  // namespace brokerscope
