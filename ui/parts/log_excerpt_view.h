#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/investigation/text_logs/log_excerpt.h"
#include "ui/models/base/pool_work.h"

#include <QPlainTextEdit>

namespace brokerscope {

// A line of a text log among its neighbours, with the matched values highlighted. It reads the file again, in the pool.
// GUI thread.
class LogExcerptView : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit LogExcerptView(QWidget* parent = nullptr);

    // `savedText`: the line as a saved workspace has it; its file is not read then.
    void showLine(const LogPlace& line, const std::optional<std::string>& savedText = {});

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showExcerpt(const LogExcerpt& excerpt);

    LatestWork m_work;
};

}  // namespace brokerscope
