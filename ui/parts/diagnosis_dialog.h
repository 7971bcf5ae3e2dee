#pragma once

#include "core/workbench/connecting/connection_diagnosis.h"
#include "ui/models/base/pool_work.h"

#include <QDialog>

class QTreeWidget;

namespace brokerscope {

class MessageBar;

// Tests a connection in the background and shows its steps, with the cause and the next step of a failure. Deletes
// itself when it is closed, which cancels the test. GUI thread.
class DiagnosisDialog : public QDialog {
    Q_OBJECT

public:
    DiagnosisDialog(Result<ClusterSettings> settings, QWidget* parent);

    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void diagnosed(const brokerscope::ConnectionDiagnosis& diagnosis);  // once it is shown

private:
    void showDiagnosis(const ConnectionDiagnosis& diagnosis);
    QString asPlainText() const;

    MessageBar* m_messages;
    QTreeWidget* m_steps;
    LatestWork m_work;
};

// Opens the dialog for an address from a log. No profile's credentials go there.
void diagnoseAddress(QWidget* parent, const QString& address);

}  // namespace brokerscope
