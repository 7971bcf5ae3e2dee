#pragma once

#include <QWidget>

#include <string>

namespace brokerscope {

class DraftModel;
class EmptyPage;
class JsonEditor;
class MessageBar;
struct ValueDraft;

// The body of a request as JSON, in step with its form: each text that can be read becomes the draft, what is typed in
// one go as one step of its history. The text stays as it was typed until the body is changed elsewhere. A text with
// secrets that the draft hides is covered, unless they have just been typed here. Does no work while it is hidden. GUI
// thread. The model must outlive it.
class DraftJsonView : public QWidget {
    Q_OBJECT

public:
    explicit DraftJsonView(DraftModel& model, QWidget* parent = nullptr);

    JsonEditor& editor() const { return *m_editor; }
    MessageBar& messages() const { return *m_messages; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void follow();
    void cover();
    void take(const ValueDraft* body);
    void storeInvalidText(const QString& reason);
    void showProblem(const QString& sentence);
    std::string fingerprint() const;

    DraftModel& m_model;
    JsonEditor* m_editor;
    EmptyPage* m_cover;
    EmptyPage* m_longLine;
    MessageBar* m_messages;
    std::string m_shown;        // fingerprint of the body that the text stands for
    bool m_isWithheld = false;  // for a long line; the editor then has an older text
    bool m_showsLongLines = false;
    bool m_isTaking = false;
    bool m_isRestoring = false;  // invalid text from the model is being shown
    bool m_isSameStep = false;   // the last change of the draft was one of the text
};

}  // namespace brokerscope
