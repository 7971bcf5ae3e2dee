#pragma once

#include "ui/inspector/comparison_view.h"

#include <QDialog>

namespace brokerscope {

// A window of its own for a comparison. GUI thread.
class ComparisonWindow : public QDialog {
    Q_OBJECT

public:
    explicit ComparisonWindow(QWidget* parent = nullptr);

    void compare(ComparedMessage left, ComparedMessage right);  // and shows itself
    ComparisonView& view() const { return *m_view; }

private:
    ComparisonView* m_view;
};

}  // namespace brokerscope
