#include "ui/pages/compose/request/payload_editor.h"

#include "ui/parts/format_field.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/whole_text.h"
#include "ui/widgets/message_bar.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QStringDecoder>

namespace brokerscope {

PayloadEditor::PayloadEditor(const ReadingContext& context, const std::string& topic, RecordSide side,
                             const NewRecord* record, QWidget* parent)
    : QWidget(parent)
    , m_codec(context, topic, side)
    , m_format(new FormatField(side == RecordSide::Key ? tr("Key format") : tr("Value format"), {}, this))
    , m_null(new QCheckBox(tr("null"), this))
    , m_text(new QPlainTextEdit(this))
    , m_messages(new MessageBar(this)) {
    const bool isKey = side == RecordSide::Key;
    const NewRecord start = record != nullptr ? *record : NewRecord();
    m_original = isKey ? start.key : start.value;
    setUpLayout(isKey ? tr("Key") : tr("Value"));
    // A new value is not null: that would be a tombstone.
    m_null->setChecked(!m_original && (isKey || record != nullptr));
    m_text->setPlaceholderText(tr("Loading the schema…"));
    setEnabled(false);
    m_loading.start(
        this, [codec = m_codec, start](const CancelToken& cancel) { return codec.decode(start, cancel); },
        [this](const PayloadText& text) { showLoaded(text); });
}

void PayloadEditor::setUpLayout(const QString& name) {
    constexpr int kMinLines = 3;
    followMonospaceFont(*m_text);
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(name);
    m_text->setMinimumHeight(kMinLines * fontMetrics().lineSpacing());
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_null->setAccessibleName(tr("%1 is null").arg(name));
    m_messages->hideCloseButton();
    setFocusProxy(m_text);
    auto* heading = new QHBoxLayout;
    heading->addWidget(new QLabel(name, this), 1);
    auto* caption = new QLabel(tr("Format"), this);
    caption->setForegroundRole(QPalette::PlaceholderText);
    heading->addWidget(caption);
    heading->addWidget(m_format);
    heading->addWidget(m_null);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(heading);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_messages);
}

void PayloadEditor::showLoaded(const PayloadText& text) {
    constexpr std::size_t kMaxEditedBytes = 512 * 1024;  // a longer line stalls the editor
    const bool isTooLong = text.text.size() > kMaxEditedBytes;
    m_format->setChoice(text.format);
    m_format->setEnabled(!isTooLong);
    m_text->setReadOnly(isTooLong);
    QStringDecoder fromUtf8(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom);
    QString shown = fromUtf8(isTooLong ? QByteArrayView() : QByteArrayView(text.text));
    m_showsCarriageReturns = usesCarriageReturnSymbol(shown);
    if (m_showsCarriageReturns) {
        shown.replace(u'\r', kCarriageReturnSymbol);
        m_messages->showMessage(StatusKind::Info, tr("%1 stands for a carriage return.").arg(kCarriageReturnSymbol));
    }
    m_text->setPlainText(shown);
    m_text->setPlaceholderText(isTooLong ? tr("Too large to edit. It is sent unchanged.") : text.hint);
    m_loaded = {editedText(), m_format->choice().value_or(text.format)};
    if (!text.warning.isEmpty()) {
        m_messages->showMessage(StatusKind::Warning, text.warning);
    }
    connect(m_text, &QPlainTextEdit::textChanged, this, [this, startsNull = m_null->isChecked()] {
        m_null->setChecked(startsNull && m_text->document()->isEmpty());
        Q_EMIT edited();
    });
    connect(m_null, &QCheckBox::clicked, this, [this](bool isNull) {
        m_text->setEnabled(!isNull || m_text->document()->isEmpty());
        Q_EMIT edited();
    });
    connect(m_format, &FormatField::edited, this, &PayloadEditor::edited);
    connect(this, &PayloadEditor::edited, this, &PayloadEditor::cancelEncoding);
    setEnabled(true);
    Q_EMIT loaded();
}

std::string PayloadEditor::editedText() const {
    QString text = typedText(*m_text);
    if (m_showsCarriageReturns) {
        text.replace(kCarriageReturnSymbol, u'\r');
    }
    return text.toStdString();
}

void PayloadEditor::cancelEncoding() {
    if (m_encoding.isRunning()) {
        m_encoding.cancel();
        m_messages->clear();
    }
}

void PayloadEditor::showError(const Error& error) {
    m_messages->showMessage(StatusKind::Error, QString::fromStdString(error.text()));
    m_text->setFocus();
}

void PayloadEditor::encode(const std::function<void(const Bytes&)>& done) {
    if (m_loading.isRunning()) {
        return;
    }
    m_messages->clear();
    if (m_null->isChecked()) {
        done(std::nullopt);
        return;
    }
    const auto format = m_format->choice();
    if (!format) {
        showError(format.error());
        return;
    }
    const PayloadText typed{editedText(), *format};
    if (m_original && typed.text == m_loaded.text && typed.format == m_loaded.format) {
        done(m_original);
        return;
    }
    m_messages->showMessage(StatusKind::Info, tr("Encoding…"));
    m_encoding.start(
        this, [codec = m_codec, typed](const CancelToken& cancel) { return codec.encode(typed, cancel); },
        [this, done](const Result<ByteBuffer>& bytes) {
            m_messages->clear();
            bytes ? done(*bytes) : showError(bytes.error());
        });
}

}  // namespace brokerscope
