#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/response/response_copy.h"
#include "ui/pages/compose/tabs/current_tab.h"

namespace brokerscope {

class ComposeHeader;
class ComposePanes;
class InputGuard;
class MessageBar;
class RequestPane;
class ResponseChanges;
class TabController;

// Opens the tabs that edit a response, and adapts the Compose page to them. A copy is made in the background, and
// dropped if another tab is selected meanwhile. GUI thread. It borrows its arguments.
class ResponseEditing : public QObject {
    Q_OBJECT

public:
    struct Parts {
        TabController& tabs;
        ComposeHeader& header;
        ComposePanes& panes;
        RequestPane& editor;
        InputGuard& guard;
        MessageBar& messages;
    };

    ResponseEditing(CurrentTab& current, const Parts& parts, QObject* parent);

    void openCopy(const std::shared_ptr<const ValueTree>& response);
    void showApi(int apiKey, int version);  // the latest tab with such a response, or an example
    void resetToOriginal();                 // the current tab; Undo takes it back
    ResponseChanges& changes() const { return *m_changes; }

Q_SIGNALS:
    void ruleMade(const QString& rule, const QString& previous);  // of the same tab

private:
    using MakeCopy = std::function<Result<ResponseCopy>(const ReadingContext& context)>;

    void open(MakeCopy make, const SharedTab& request = nullptr);
    void showTab();
    void showRequest();
    void showResponse();
    bool isOpen(const SharedTab& tab) const;

    CurrentTab& m_current;
    Parts m_parts;
    ResponseChanges* m_changes;
    LatestWork m_copying;
};

}  // namespace brokerscope
