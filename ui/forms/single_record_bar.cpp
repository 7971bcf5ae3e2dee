#include "ui/forms/single_record_bar.h"

#include "ui/models/base/byte_arrays.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_records.h"
#include "ui/style/metrics.h"
#include "ui/widgets/whole_text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxInlineBytes = 16'384;

// Empty for null. Nothing: the bytes would not survive a line edit.
std::optional<QString> asOneLine(const DraftValue& value) {
    const auto* bytes = std::get_if<ByteBuffer>(&value);
    if (bytes == nullptr) {
        return QString();
    }
    const QString text = QString::fromUtf8(arrayOf(*bytes));
    const bool hasControl = std::ranges::any_of(*bytes, [](std::uint8_t byte) { return byte < ' '; });
    return !hasControl && text.toUtf8() == arrayOf(*bytes) ? std::optional(text) : std::nullopt;
}

}  // namespace

SingleRecordBar::SingleRecordBar(DraftModel& draft, QWidget* parent)
    : QWidget(parent), m_draft(draft), m_key(new QLineEdit(this)), m_value(new QLineEdit(this)) {
    auto* more = new QPushButton(tr("More…"), this);
    more->setToolTip(tr("Edit headers, timestamps, compression and more records"));
    m_key->setAccessibleName(tr("Record key"));
    m_value->setAccessibleName(tr("Record value"));
    keepWholeText(*m_key);
    keepWholeText(*m_value);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing / 2, Metrics::Spacing / 2, Metrics::Spacing / 2);
    layout->addWidget(new QLabel(tr("Key"), this));
    layout->addWidget(m_key, 1);
    layout->addWidget(new QLabel(tr("Value"), this));
    layout->addWidget(m_value, 2);
    layout->addWidget(more);
    connect(m_key, &QLineEdit::textEdited, this, [this](const QString& text) { write("key", text); });
    connect(m_value, &QLineEdit::textEdited, this, [this](const QString& text) { write("value", text); });
    connect(more, &QPushButton::clicked, this, [this] { Q_EMIT recordsWanted(m_field); });
    connect(&draft, &DraftModel::draftChanged, this, &SingleRecordBar::read);
    read();
}

void SingleRecordBar::read() {
    if (m_isWriting) {
        return;
    }
    const QModelIndexList fields = recordsFields(m_draft, 2);
    // Writing the field would discard its invalid input.
    m_field = fields.size() == 1 && !fields.front().data(InvalidInputRole).isValid() ? fields.front() : QModelIndex();
    const bool isSmall = m_field.isValid() && m_field.data(Qt::EditRole).toByteArray().size() <= kMaxInlineBytes;
    const auto batches = isSmall ? batchesOf(m_field, {}) : std::vector<DraftBatch>();
    const auto show = [&batches](QLineEdit& edit, const char* name) {
        const DraftValue& value = draftField(batches.front().record(0), name);
        const auto text = asOneLine(value);
        if (text && *text != edit.text()) {
            edit.setText(*text);
        }
        edit.setPlaceholderText(std::holds_alternative<ByteBuffer>(value) ? QString() : tr("null"));
        return text.has_value();
    };
    setVisible(batches.size() == 1 && batches.front().recordCount() == 1 && show(*m_key, "key") &&
               show(*m_value, "value"));
}

// An emptied key is null, as producers send it. An emptied value is not: that would be a tombstone.
void SingleRecordBar::write(const char* name, const QString& text) {
    std::vector<DraftBatch> batches = batchesOf(m_field, {});
    if (batches.size() != 1 || batches.front().recordCount() != 1) {
        return;
    }
    const QByteArray bytes = text.toUtf8();
    const bool isKey = std::string_view(name) == "key";
    setDraftField(batches.front().record(0), name,
                  isKey && bytes.isEmpty() ? DraftValue(DraftNull{})
                                           : DraftValue(ByteBuffer(bytes.begin(), bytes.end())));
    (isKey ? m_key : m_value)->setPlaceholderText(isKey ? tr("null") : QString());
    const QScopedValueRollback writing(m_isWriting, true);
    setBatches(m_draft, m_field, batches);
}

}  // namespace brokerscope
