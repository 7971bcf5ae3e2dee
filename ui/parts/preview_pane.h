#pragma once

#include "ui/parts/cluster_preview.h"

#include <QCheckBox>
#include <QFrame>
#include <QPushButton>

namespace brokerscope {

// "Before you send": the one question before a write. Hidden unless it asks. GUI thread.
class PreviewPane : public QFrame {
    Q_OBJECT

public:
    explicit PreviewPane(QWidget* parent);

    void ask(WriteQuestion question);  // replaces an open one
    void withdraw();
    bool isAsking() const { return m_isAsking; }
    // These two are of the last question.
    const WriteQuestion& question() const { return m_preview->question(); }
    const std::vector<WritePreview>& previews() const { return m_preview->previews(); }  // empty until read

    TitleBar& titleBar() const { return *m_title; }
    MessageBar& banner() const { return m_preview->banner(); }
    QTableView& table() const { return m_preview->table(); }
    QLabel& destination() const { return m_preview->destination(); }
    QPushButton& sendButton() const { return *m_send; }
    QCheckBox& waiver() const { return *m_waiver; }  // hidden unless its owner shows it

Q_SIGNALS:
    void askingChanged(bool isAsking);  // while it is hidden, so that another widget can make room
    void focusReleased();               // it was withdrawn while it had the focus
    void confirmed();                   // after it is hidden
    void incrementalRequested();        // the same settings, without resetting the others

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void followReview();
    void updateButton();

    TitleBar* m_title;
    ClusterPreview* m_preview;
    QPushButton* m_send;
    QPushButton* m_cancel;
    QCheckBox* m_waiver;
    bool m_isAsking = false;
};

}  // namespace brokerscope
