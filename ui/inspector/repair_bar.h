#pragma once

#include "core/capture/identify/encoding_repair.h"
#include "ui/models/base/pool_work.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {

class Inspector;
class OpenDocument;

// Names the encoding mistake of an inspector's message, or else its first fault. It selects those bytes, and switches
// to the repaired message and back. The search runs on the pool. Borrows the registry. GUI thread.
class RepairBar : public MessageBar {
    Q_OBJECT

public:
    RepairBar(const SchemaRegistry& registry, Inspector& inspector);

    // After the inspector got another document.
    void followDocument();
    bool hasFault() const;  // in the message that is shown
    void selectFault();

Q_SIGNALS:
    void faultShown();

private:
    QPushButton* addFlatAction(const QString& text);
    void markFault();
    void showHint(bool selects = true);
    void showRepaired();

    const SchemaRegistry& m_registry;
    Inspector& m_inspector;
    std::shared_ptr<OpenDocument> m_original;
    std::shared_ptr<OpenDocument> m_repaired;
    EncodingRepairs m_repairs;  // without a hint, one entry that states the fault
    std::size_t m_current = 0;
    bool m_hasUserSelected = false;  // while the search ran
    LatestWork m_search;
};

}  // namespace brokerscope
