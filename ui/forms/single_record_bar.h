#pragma once

#include <QPersistentModelIndex>
#include <QWidget>

class QLineEdit;

namespace brokerscope {

class DraftModel;

// Key and value as two text fields below the form. Shown while the draft has exactly one record, and its key and value
// are one line of UTF-8 each. GUI thread. The model must outlive it.
class SingleRecordBar : public QWidget {
    Q_OBJECT

public:
    explicit SingleRecordBar(DraftModel& draft, QWidget* parent = nullptr);

Q_SIGNALS:
    void recordsWanted(const QModelIndex& field);  // the full editor

private:
    void read();
    void write(const char* name, const QString& text);

    DraftModel& m_draft;
    QPersistentModelIndex m_field;
    QLineEdit* m_key;
    QLineEdit* m_value;
    bool m_isWriting = false;
};

}  // namespace brokerscope
