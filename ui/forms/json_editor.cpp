#include "ui/forms/json_editor.h"

#include "core/records/writing/editable_body.h"
#include "core/requests/files/json_completion.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_edits/text_place.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/popup_click.h"
#include "ui/widgets/behaviour/whole_text.h"
#include "ui/widgets/json_colours.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStringListModel>

namespace brokerscope {
namespace {

int positionOfByte(const std::string& text, std::size_t byte) {
    return static_cast<int>(QString::fromStdString(text.substr(0, byte)).size());
}

}  // namespace

JsonEditor::JsonEditor(QWidget* parent)
    : QPlainTextEdit(parent), m_offers(new QStringListModel(this)), m_completer(new QCompleter(m_offers, this)) {
    setAccessibleName(tr("Fields as JSON"));
    setTabChangesFocus(true);
    setLineWrapMode(NoWrap);
    followMonospaceFont(*this);
    addJsonColours(*this);
    m_completer->setWidget(this);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    passClicksThrough(*m_completer->popup());
    connect(m_completer, qOverload<const QString&>(&QCompleter::activated), this, &JsonEditor::takeOffer);
    connect(this, &QPlainTextEdit::textChanged, this, &JsonEditor::read);
}

void JsonEditor::showDraft(const ValueDraft& draft, int version) {
    const QScopedValueRollback showing(m_isShowing, true);
    m_layout = MessageLayout::make(draft.spec, static_cast<std::int16_t>(version));
    const DraftJson json = editableBodyToJson(draft);
    setPlainText(QString::fromStdString(json.text));
    setExtraSelections({});
    m_isReadable = true;
    Q_EMIT problemChanged(
        json.lost.empty()
            ? QString()
            : tr("%1 is not valid UTF-8 and cannot be represented in JSON. Editing here changes its bytes.")
                  .arg(QString::fromStdString(json.lost.front())));
}

void JsonEditor::setVersion(int version) {
    m_layout = MessageLayout::make(m_layout->spec, static_cast<std::int16_t>(version));
}

void JsonEditor::read() {
    if (m_isShowing || m_layout == nullptr) {
        return;
    }
    const std::string text = typedText(*this).toStdString();
    const auto json = CommentedJson::parse(text);
    const auto draft =
        json.and_then([this](const CommentedJson& read) { return editableBodyFromJson(m_layout->spec, read.plain()); });
    m_isReadable = draft.has_value();
    QString problem = draft ? QString() : QString::fromStdString(draft.error().text());
    if (draft) {
        setExtraSelections({});
        Q_EMIT draftRead(&draft->draft);
    } else if (json) {
        const JsonPart& part = json->nearestPart(draft.error().path);
        const bool isName = draft.error().id == MessageId::UnknownField;
        const TextPlace place = placeOf(text, isName ? part.nameBegin : part.begin);
        underline(text, isName ? part.nameBegin : part.begin, isName ? part.nameEnd : part.end);
        problem = tr("line %1, column %2: %3").arg(place.line).arg(place.column).arg(problem);
    } else {
        const std::size_t at = json.error().where.value_or(ByteSpan()).offset;
        underline(text, at, at + 1);
    }
    Q_EMIT problemChanged(problem);
}

void JsonEditor::underline(const std::string& text, std::size_t begin, std::size_t end) {
    QTextEdit::ExtraSelection mark{QTextCursor(document()), {}};
    mark.cursor.setPosition(positionOfByte(text, begin));
    mark.cursor.setPosition(positionOfByte(text, end), QTextCursor::KeepAnchor);
    mark.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
    mark.format.setUnderlineColor(Palette::of(palette()).error);
    setExtraSelections({mark});
}

void JsonEditor::offer(bool isAskedFor) {
    const std::string before = toPlainText().left(textCursor().position()).toStdString();
    const JsonCompletion completion = completeJson(*m_layout, before);
    QStringList offers;
    if (isAskedFor || completion.begin < before.size()) {
        std::ranges::transform(completion.offers, std::back_inserter(offers), &QString::fromStdString);
    }
    m_offerBegin = positionOfByte(before, completion.begin);
    m_offers->setStringList(offers);
    QAbstractItemView* popup = m_completer->popup();
    if (offers.isEmpty()) {
        popup->hide();
        return;
    }
    QRect place = cursorRect();
    place.setWidth(popup->sizeHintForColumn(0) + popup->verticalScrollBar()->sizeHint().width());
    m_completer->complete(place);
    popup->setCurrentIndex(popup->model()->index(0, 0));
}

void JsonEditor::takeOffer(const QString& offer) {
    QTextCursor cursor = textCursor();
    cursor.setPosition(m_offerBegin, QTextCursor::KeepAnchor);
    cursor.insertText(offer);
}

void JsonEditor::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool isOffering = m_completer->popup()->isVisible();
    if (isOffering && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab || key == Qt::Key_Escape)) {
        event->ignore();  // the completer takes what its widget leaves
        return;
    }
    const bool isAskedFor =
        key == Qt::Key_Space && (event->modifiers() & (Qt::ControlModifier | Qt::MetaModifier)) != 0;
    if (!isAskedFor) {
        QPlainTextEdit::keyPressEvent(event);
    }
    if (m_layout != nullptr &&
        (isAskedFor || isOffering || (!event->text().isEmpty() && event->text().front().isPrint()))) {
        offer(isAskedFor);
    }
}

// Where the text has no steps of its own, the keys are the window's, whose history began before it.
bool JsonEditor::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && !document()->isUndoAvailable() && !document()->isRedoAvailable()) {
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (key.matches(QKeySequence::Undo) || key.matches(QKeySequence::Redo)) {
            return false;
        }
    }
    return QPlainTextEdit::event(event);
}

}  // namespace brokerscope
