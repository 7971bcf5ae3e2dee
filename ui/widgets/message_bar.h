#pragma once

#include "ui/widgets/status_kind.h"

#include <QFrame>

#include <optional>

class QCheckBox;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace brokerscope {

// A sentence where the work is, instead of a modal box: what happened and why, what to do next, and buttons that do it.
// Hidden until it has something to say.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent = nullptr);

    // For narrow places: buttons stand below the sentences.
    void setNarrow();
    // The cause has at most two lines, with the actions at its right end; the next step and links are below it. No text
    // changes the bar's minimum width.
    void setHeadline();
    void emphasizeErrors() { m_emphasizesErrors = true; }  // their cause is bold
    // For a message that needs one of its buttons pressed: neither the cross nor Escape dismisses it.
    void hideCloseButton();
    // Shows a message and forgets the buttons of the one before. `nextStep` may be empty.
    void showMessage(StatusKind kind, const QString& cause, const QString& nextStep = {});
    // Adds a button that offers the next step; the caller connects to its clicked().
    QPushButton* addAction(const QString& text);
    QPushButton* addLink(const QString& text);  // the same, less prominent
    QCheckBox* addOption(const QString& text);  // beside the buttons, and removed with them
    // As addAction(), for taking back what the message tells of.
    QPushButton* addUndo();
    bool offersUndo() const { return m_undo != nullptr; }
    // Presses that button of the bar of the nearest panel around `widget` that offers it. False: none does, or null.
    static bool undoAround(const QWidget* widget);
    void takeUndoOf(QWidget& panel);  // it is the bar of that panel, wherever it is placed
    // In a dialog, which the window's Undo does not reach: the key for undoing presses that button.
    void takeUndoKey();
    void setCause(const QString& cause);        // other words for what is shown, said to nobody anew
    void setNextStep(const QString& nextStep);  // the same
    void setKind(StatusKind kind);
    void clear();
    // The current message may be a mere effect of a connection problem: it is hidden while the window reports that
    // problem. Never for the outcome of a write.
    enum class AfterOutage : std::uint8_t { Show, Forget };
    void markAsEffect(AfterOutage afterwards = AfterOutage::Show);
    // Sets the problem that `window` reports: the addresses concerned, of which an empty one stands for all.
    static void setReportedOutage(QWidget& window, const QStringList& addresses);
    // Whether the window of `part` reports the connection problem behind `message`.
    static bool isReportedOutage(const QWidget& part, const QString& message);

    StatusKind kind() const { return m_kind; }
    QString cause() const;
    QString nextStep() const;
    QSize sizeHint() const override;

Q_SIGNALS:
    void cleared();  // dismissed, or about to say something else

protected:
    void keyPressEvent(QKeyEvent* event) override;  // Escape dismisses
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildContents();
    void updateLook();
    void showCause();

    QLabel* m_icon;
    QLabel* m_cause;
    QLabel* m_nextStep;
    QVBoxLayout* m_sentences;
    QHBoxLayout* m_actions;
    QHBoxLayout* m_links = m_actions;
    QToolButton* m_close;
    QPushButton* m_undo = nullptr;
    QString m_causeText;
    bool m_isHeadline = false;
    bool m_emphasizesErrors = false;
    std::optional<AfterOutage> m_effect;
    StatusKind m_kind = StatusKind::Neutral;
};

}  // namespace brokerscope
