#include "ui/pages/compose/encode_dialog.h"

#include "core/base/text_scan.h"
#include "core/payloads/detail/payload_decoder.h"
#include "core/text/indented_json.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/pages/compose/payload_text.h"
#include "ui/parts/format_field.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/message_bar.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>

namespace brokerscope {

EncodeDialog::EncodeDialog(const ReadingContext& context, const QString& topic, RecordSide side,
                           const QByteArray& present, QWidget* parent)
    : QDialog(parent)
    , m_context(context.frozen())
    , m_side(side)
    , m_topic(new QLineEdit(topic, this))
    , m_format(new FormatField(tr("Schema"), *PayloadChoice::parse("latest"), this))
    , m_text(new QPlainTextEdit(this))
    , m_messages(new MessageBar(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(side == RecordSide::Key ? tr("Encode key") : tr("Encode value"));
    if (const PayloadChoice chosen = context.payloads()->choices(topic.toStdString())[static_cast<std::size_t>(side)];
        chosen != PayloadChoice()) {
        m_format->setChoice(chosen);
    }
    followMonospaceFont(*m_text);
    m_text->setTabChangesFocus(true);
    m_topic->setToolTip(tr("The schema \"latest\" is that of this topic's subject"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(tr("Encode"), QDialogButtonBox::AcceptRole);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* layout = new QFormLayout(this);
    layout->addRow(tr("Topic"), m_topic);
    layout->addRow(tr("Schema"), m_format);
    layout->addRow(tr("JSON"), m_text);
    layout->addRow(m_messages);
    layout->addRow(buttons);
    m_text->setFocus();
    offer(present);
}

void EncodeDialog::offer(const QByteArray& present) {
    m_work.start(
        this,
        [context = m_context, side = m_side, topic = m_topic->text().toStdString(),
         bytes = present.toStdString()](const CancelToken& cancel) {
            RecordView record;
            (side == RecordSide::Key ? record.key : record.value) = NullableBytes{asBytes(bytes), bytes.empty()};
            Payload payload;
            const bool isDecoded =
                PayloadDecoder(context.payloads(), topic, context.limits(), cancel).decode(record, side, payload) &&
                payload.error() == nullptr;
            const PayloadChoice schema{PayloadFormat::Unknown, payload.framing.key,
                                       std::string(payload.format == PayloadFormat::Protobuf ? payload.typeName : "")};
            return std::pair(isDecoded ? indentedJson(payload.json) : isPlainText(asBytes(bytes)) ? bytes : "", schema);
        },
        [this](const std::pair<std::string, PayloadChoice>& found) {
            if (m_text->document()->isEmpty() && !found.first.empty()) {
                m_text->setPlainText(QString::fromStdString(found.first));
                if (found.second.schema.kind == SchemaKey::Kind::Id) {
                    m_format->setChoice(found.second);
                }
            }
        });
}

void EncodeDialog::accept() {
    m_messages->showMessage(StatusKind::Info, tr("Encoding…"));
    m_work.start(
        this,
        [codec = PayloadTextCodec(m_context, m_topic->text().toStdString(), m_side), choice = m_format->choice(),
         text = m_text->toPlainText().toStdString()](const CancelToken& cancel) {
            return choice.and_then([&](const PayloadChoice& valid) { return codec.encode({text, valid}, cancel); });
        },
        [this](const Result<ByteBuffer>& bytes) {
            if (!bytes) {
                m_messages->showMessage(StatusKind::Error, QString::fromStdString(bytes.error().text()));
                return;
            }
            Q_EMIT encoded(arrayOf(*bytes));
            QDialog::accept();
        });
}

}  // namespace brokerscope
