#pragma once

#include "core/schema/definitions/message_layout.h"
#include "core/value/draft/value_draft.h"

#include <QPlainTextEdit>

#include <memory>

class QCompleter;
class QStringListModel;

namespace brokerscope {

// A draft as JSON text. Each change is read by the definition at once; names and words are offered while one types,
// and by Ctrl+Space. The place of a problem is underlined. GUI thread.
class JsonEditor : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit JsonEditor(QWidget* parent = nullptr);

    // Replaces the text; the fields of `version` are those that are offered.
    void showDraft(const ValueDraft& draft, int version);
    void setVersion(int version);
    bool isReadable() const { return m_isReadable; }

Q_SIGNALS:
    void draftRead(const brokerscope::ValueDraft* draft);  // of a text that was edited; valid within the call
    // Why the text is no draft, with line and column; or what of the draft it does not say. Empty: all is well.
    void problemChanged(const QString& sentence);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void read();
    void underline(const std::string& text, std::size_t begin, std::size_t end);
    void offer(bool isAskedFor);
    void takeOffer(const QString& offer);

    std::shared_ptr<const MessageLayout> m_layout;
    QStringListModel* m_offers;
    QCompleter* m_completer;
    int m_offerBegin = 0;  // in the text
    bool m_isShowing = false;
    bool m_isReadable = true;
};

}  // namespace brokerscope
