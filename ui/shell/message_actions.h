#pragma once

#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The actions on the message that the current page shows: find, bookmarks, copying, comparing, undo. GUI thread.
class MessageActions : public QObject {
    Q_OBJECT

public:
    MessageActions(PageContext& context, std::function<PageController&()> page);

    ComparisonWindow& comparison();  // created at first use

Q_SIGNALS:
    void comparisonCreated();

private:
    void selectForComparison();
    void compareWithSelected();
    void undo(bool isRedo);

    PageContext& m_context;
    std::function<PageController&()> m_page;
    ComparedMessage m_compared;
    ComparisonWindow* m_comparison = nullptr;
};

}  // namespace brokerscope
