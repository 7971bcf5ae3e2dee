#pragma once

#include "ui/parts/cluster_preview.h"

#include <QCheckBox>
#include <QFrame>
#include <QPushButton>

class QBoxLayout;

namespace brokerscope {

// "Before you send": the one question before a write, with a part for each cluster that gets it. Hidden unless it asks.
// GUI thread.
class PreviewPane : public QFrame {
    Q_OBJECT

public:
    explicit PreviewPane(QWidget* parent);

    // Replaces an open one. With two clusters, confirmed() is about those whose part has no refusal.
    void ask(WriteQuestion question, std::optional<WriteQuestion> ofSecondCluster = {});
    void withdraw();
    bool isAsking() const { return m_isAsking; }
    // These three are of the last question.
    const ClusterPreview& first() const { return *m_first; }
    const ClusterPreview* second() const { return m_hasSecond ? m_second : nullptr; }
    const std::vector<WritePreview>& previews() const { return m_first->previews(); }  // empty until read

    TitleBar& titleBar() const { return *m_title; }
    MessageBar& banner() const { return m_first->banner(); }
    QTableView& table() const { return m_first->table(); }
    QLabel& destination() const { return m_first->destination(); }
    QPushButton& sendButton() const { return *m_send; }
    QCheckBox& waiver() const { return *m_waiver; }  // hidden unless its owner shows it

Q_SIGNALS:
    void askingChanged(bool isAsking);  // while it is hidden, so that another widget can make room
    void focusReleased();               // it was withdrawn while it had the focus
    void confirmed();                   // after it is hidden
    void incrementalRequested();        // the same settings, without resetting the others

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    ClusterPreview* addPart();
    std::vector<const ClusterPreview*> writtenParts() const;
    void followReview();
    void updateButton();

    TitleBar* m_title;
    QBoxLayout* m_parts;
    ClusterPreview* m_first;
    ClusterPreview* m_second = nullptr;  // created when first needed
    QPushButton* m_send;
    QPushButton* m_cancel;
    QCheckBox* m_waiver;
    bool m_hasSecond = false;
    bool m_isAsking = false;
};

}  // namespace brokerscope
