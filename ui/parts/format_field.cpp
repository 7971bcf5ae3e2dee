#include "ui/parts/format_field.h"

#include <QComboBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QPushButton>

namespace brokerscope {

FormatField::FormatField(const QString& name, const PayloadChoice& choice, QWidget* parent)
    : QWidget(parent), m_text(new QComboBox(this)) {
    constexpr int kShownLetters = 36;
    m_text->setEditable(true);
    m_text->setCompleter(nullptr);
    m_text->setMinimumContentsLength(kShownLetters);
    m_text->setAccessibleName(name);
    for (int i = 0; i <= static_cast<int>(PayloadFormat::Protobuf); ++i) {
        m_text->addItem(QString::fromUtf8(payloadFormatName(static_cast<PayloadFormat>(i))));
    }
    m_text->addItem(QStringLiteral("latest"));
    m_text->setToolTip(tr("A format, a schema file, id:N, or latest for the topic's subject. Append :MESSAGE to select "
                          "a Protobuf message."));
    setChoice(choice);
    auto* browse = new QPushButton(tr("Schema file…"), this);
    browse->setAutoDefault(false);
    connect(browse, &QPushButton::clicked, this, [this] {
        if (const QString path =
                QFileDialog::getOpenFileName(this, tr("Schema file"), {}, tr("Schemas (*.avsc *.avro *.proto)"));
            !path.isEmpty()) {
            m_text->setCurrentText(path);
        }
    });
    connect(m_text, &QComboBox::editTextChanged, this, &FormatField::edited);
    setFocusProxy(m_text);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_text, 1);
    layout->addWidget(browse);
}

void FormatField::setChoice(const PayloadChoice& choice) {
    m_text->setCurrentText(QString::fromStdString(choice.toString()));
}

Result<PayloadChoice> FormatField::choice() const {
    auto choice = PayloadChoice::parse(m_text->currentText().trimmed().toStdString());
    if (choice && choice->schema.kind == SchemaKey::Kind::File) {
        choice->schema.text = QFileInfo(QString::fromStdString(choice->schema.text)).absoluteFilePath().toStdString();
    }
    return choice;
}

}  // namespace brokerscope
