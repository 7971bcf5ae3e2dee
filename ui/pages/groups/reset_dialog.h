#pragma once

#include "core/workbench/groups/offset_reset.h"
#include "ui/models/base/pool_work.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QLineEdit;

namespace brokerscope {

class MessageBar;
class TextTable;

// Previews and applies a reset of a group's offsets. The result and its Undo go to `outcome`. Deletes itself when
// closed. Borrows its arguments. GUI thread.
class ResetDialog : public QDialog {
    Q_OBJECT

public:
    ResetDialog(Workbench& workbench, const SchemaRegistry& registry, const QString& cluster, OffsetReset reset,
                MessageBar& outcome);
    ~ResetDialog() override { m_applying.cancel(); }

    void reject() override;  // while it applies, the outcome goes to the bar

private:
    QLayout* makeTarget();
    void chooseFile();
    // Fills in the other group or the file's offsets. False: a message says what is missing.
    bool readSource(OffsetReset& reset);
    void preview();
    void showPlan(const Result<ResetPlan>& plan);
    void updateApply();
    void apply();
    void showRefusal(const ResetOutcome& outcome);
    void setApplying(bool isApplying);
    ResetPlan checkedPlan() const;

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    OffsetReset m_reset;
    MessageBar& m_outcome;
    ResetPlan m_plan;
    std::string m_fileNotice;
    LatestWork m_work;
    CancelToken m_applying;
    QComboBox* m_target;
    QLineEdit* m_number;
    QLineEdit* m_time;
    QLabel* m_timeAsRead;
    QLineEdit* m_group;
    QLineEdit* m_file;
    QPushButton* m_browse;
    QLineEdit* m_topic;
    TextTable* m_changes;
    MessageBar* m_messages;
    QWidget* m_view = nullptr;
    QPushButton* m_refresh = nullptr;
    QPushButton* m_apply = nullptr;
};

}  // namespace brokerscope
