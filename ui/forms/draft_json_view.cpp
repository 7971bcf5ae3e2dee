#include "ui/forms/draft_json_view.h"

#include "core/records/writing/editable_body.h"
#include "ui/forms/json_editor.h"
#include "ui/models/draft/draft_model.h"
#include "ui/widgets/behaviour/whole_text.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"

#include <QScopedValueRollback>
#include <QVBoxLayout>

#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxJsonLineBytes = 64'000;  // the editor lays out a whole line again at each key

bool hasLongJsonLine(const ValueDraft& body) {
    const std::string text = editableBodyToJson(body).text;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        end = std::min(text.find('\n', begin), text.size());
        if (end - begin > kMaxJsonLineBytes) {
            return true;
        }
    }
    return false;
}

}  // namespace

DraftJsonView::DraftJsonView(DraftModel& model, QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_editor(new JsonEditor(this))
    , m_cover(new EmptyPage({}, {}, tr("The JSON is hidden because the message contains a secret."), tr("Show secrets"),
                            this))
    , m_longLine(new EmptyPage({}, {}, tr("The JSON has a line of more than 64 kB, which is slow to show and edit."),
                               tr("Show anyway"), this))
    , m_messages(new MessageBar(this)) {
    m_editor->setFrameShape(QFrame::NoFrame);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_editor, 1);
    layout->addWidget(m_cover, 1);
    layout->addWidget(m_longLine, 1);
    layout->addWidget(m_messages);
    m_longLine->setPrimary(false);
    m_longLine->hide();
    connect(m_longLine, &EmptyPage::actionWanted, this, [this] {
        m_showsLongLines = true;
        follow();
        m_editor->setFocus();
    });
    connect(&model, &DraftModel::stepped, this, [this] { m_showsLongLines = false; });
    m_cover->setPrimary(false);
    m_cover->hide();
    connect(m_cover, &EmptyPage::actionWanted, this, [this] {
        m_model.showSecrets(true);
        m_editor->setFocus();
    });
    connect(&model, &DraftModel::secretsShown, this, &DraftJsonView::cover);
    connect(&model, &DraftModel::draftChanged, this, &DraftJsonView::follow);
    connect(m_editor, &JsonEditor::draftRead, this, &DraftJsonView::take);
    connect(m_editor, &JsonEditor::problemChanged, this, &DraftJsonView::showProblem);
}

void DraftJsonView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    follow();
    cover();
}

// Masks in the text would be read as the value with the next key.
void DraftJsonView::cover() {
    const bool isCovered = !m_model.showsSecrets() && m_model.holdsSecrets();
    m_editor->setVisible(!isCovered && !m_isWithheld);
    m_longLine->setVisible(!isCovered && m_isWithheld);
    m_cover->setVisible(isCovered);
}

std::string DraftJsonView::fingerprint() const {
    const ValueDraft& body = m_model.storedBody();
    return body.spec->release + body.spec->name + draftToJson(body, -1).text;
}

void DraftJsonView::follow() {
    m_isSameStep = m_isTaking;
    if (!isVisible() || m_model.isEmpty()) {
        return;
    }
    const std::string before = std::exchange(m_shown, fingerprint());
    const InvalidFields fields = m_model.invalidFields();
    const auto body = std::ranges::find(fields, QString(), &InvalidField::path);
    const auto invalid = body != fields.end() ? std::optional(body->input) : std::nullopt;
    const bool isSameText = invalid ? invalid->text == typedText(*m_editor) : m_editor->isReadable();
    if (!m_isWithheld && (m_isTaking || (before == m_shown && isSameText))) {
        m_editor->setVersion(m_model.version());
        return;
    }
    m_isWithheld =
        !invalid && !m_showsLongLines && m_shown.size() > kMaxJsonLineBytes && hasLongJsonLine(m_model.storedBody());
    if (m_isWithheld) {
        m_messages->clear();
        cover();
    } else {
        m_editor->showDraft(m_model.storedBody(), m_model.version());
        if (invalid) {
            const QScopedValueRollback restoring(m_isRestoring, true);
            m_editor->setPlainText(invalid->text);
        }
        cover();
    }
}

void DraftJsonView::take(const ValueDraft* body) {
    const QScopedValueRollback taking(m_isTaking, true);
    m_model.adopt(m_model.writtenHeader().clone(), body->clone(), m_model.version(), m_isSameStep);
}

void DraftJsonView::storeInvalidText(const QString& reason) {
    if (m_isRestoring) {
        return;
    }
    if (!m_isSameStep) {
        take(&m_model.storedBody());  // begins the undo step
    }
    const QScopedValueRollback taking(m_isTaking, true);
    m_model.setInvalidFields({{QString(), {typedText(*m_editor), reason}}});
}

void DraftJsonView::showProblem(const QString& sentence) {
    if (!m_editor->isReadable()) {
        storeInvalidText(sentence);
        m_messages->showMessage(StatusKind::Error, sentence,
                                m_model.isResponse() ? tr("Correct the JSON to use the response.")
                                                     : tr("Correct the JSON to send the request."));
    } else if (!sentence.isEmpty()) {
        m_messages->showMessage(StatusKind::Warning, sentence);
    } else if (const auto& problems = m_model.problems(); !problems.empty()) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(problems.front().text()));
    } else {
        m_messages->clear();
    }
}

}  // namespace brokerscope
