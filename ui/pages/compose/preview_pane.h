#pragma once

#include "core/workbench/preview/detail/write_preview.h"
#include <QCheckBox>
#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QTableView>

namespace brokerscope {

class MessageBar;
class TextTable;

// "Before you send": a question, the effects of the request, and the buttons. It only shows them. GUI thread.
class PreviewPane : public QFrame {
    Q_OBJECT

public:
    explicit PreviewPane(QWidget* parent);

    // `preview` is null while it is being read.
    void showQuestion(const QString& question, const QString& api, const WritePreview* preview);

    MessageBar& banner() const { return *m_banner; }
    QTableView& table() const { return *m_table; }
    QLabel& destination() const { return *m_destination; }
    QPushButton& sendButton() const { return *m_send; }
    QCheckBox& waiver() const { return *m_waiver; }

Q_SIGNALS:
    void cancelled();
    void incrementalRequested();  // the same settings, without resetting the others

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void showEffects(const WritePreview& preview);
    void fitColumns();

    MessageBar* m_banner;
    TextTable* m_effects;
    QTableView* m_table;
    QLabel* m_destination;
    QPushButton* m_send;
    QCheckBox* m_waiver;
    QLabel* m_incremental;
};

}  // namespace brokerscope
