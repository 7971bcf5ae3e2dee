#pragma once

#include "core/investigation/investigation_snapshot.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {

// Counts the findings that no group of the list shows, such as those of producers. Hidden while there are none. GUI
// thread.
class UnlistedFindingsBar : public MessageBar {
    Q_OBJECT

public:
    using MessageBar::MessageBar;

    void setSnapshot(const InvestigationSnapshot& snapshot);

Q_SIGNALS:
    void findingsWanted();

private:
    std::ptrdiff_t m_count = 0;  // a dismissed bar returns when it changes
};

}  // namespace brokerscope
