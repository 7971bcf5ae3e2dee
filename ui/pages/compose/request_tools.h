#pragma once

#include "core/exchange/frame_fault.h"
#include "ui/inspector/copy_formats.h"
#include "ui/pages/compose/series_window.h"
#include "ui/pages/compose/tabs/request_sender.h"

#include <QToolButton>

#include <optional>

namespace brokerscope {

class AllVersionsWindow;
class CollectionPanel;
class DeliveryBar;
class InputGuard;
class RepeatWindow;
class RequestPane;
class ResponsePanel;
class TabController;
class TargetBox;
struct PastedRequest;

// What can be done with the request of the Compose page beside sending it once, as a button with a menu. What comes of
// it is said in the page's messages. GUI thread. It borrows its arguments.
class RequestTools : public QToolButton {
    Q_OBJECT

public:
    struct Parts {
        TabController& tabs;
        InputGuard& guard;
        CollectionPanel& collection;
        RequestPane& request;
        TargetBox& target;
        DeliveryBar& delivery;
        ResponsePanel& response;
        MessageBar& messages;
    };

    RequestTools(CurrentTab& current, RequestSender& sender, const Parts& parts, QWidget* parent);

    void leaveCluster();    // what was meant for it is not sent to the next one
    void resetToExample();  // the current tab; the message offers Undo
    void paste();           // the clipboard, as readPastedRequest() takes it
    void copyReport();      // of the exchange whose response is shown
    void malform(FrameFault fault);
    const QMenu& faults() const { return *m_faults; }  // an action for each
    void showFaults();
    // Is asked before a series of requests opens. True holds it back until `retry`.
    using SeriesGuard = std::function<bool(const QString& name, const std::function<void()>& retry)>;
    void setSeriesGuard(SeriesGuard guard) { m_holdsSeriesBack = std::move(guard); }
    void sendAtAllVersions();
    void askToRepeat();
    void askForDelivery();
    // Whether texts of the form have variables, about which it asks: the bytes that are shown are those that are sent.
    bool askAboutVariables();
    DeliveryBar& delivery() const { return m_parts.delivery; }
    AllVersionsWindow& allVersions();  // made when it is first asked for
    RepeatWindow& repeat();            // the same

Q_SIGNALS:
    void sendRequested();
    void requestPasted();
    void originalRequested();  // of a response, in place of an example
    void configPasted(const QString& text);
    void conversationSaveRequested();

private:
    void fillCopies(QMenu& menu);
    void addFormats(QMenu& menu, const std::shared_ptr<const ValueTree>& frame,
                    const std::vector<ByteSpan>& maskedSpans, bool isMasked);
    void addFaults(QMenu& menu);
    void takePasted(const Result<PastedRequest>& pasted);
    void remarkOn(const SharedTab& tab, const SendResult& result);
    void refreshAndSend();
    std::optional<SeriesRequest> seriesRequest();

    CurrentTab& m_current;
    RequestSender& m_sender;
    Parts m_parts;
    std::string m_asTyped;  // the body as JSON whose variables are to be none
    Workbench& m_workbench;
    ReadingContext m_context;
    SeriesGuard m_holdsSeriesBack = [](const QString&, const auto&) { return false; };
    LatestWork m_pasting;
    Copying m_copying{this};
    QMenu* m_faults = nullptr;
    AllVersionsWindow* m_allVersions = nullptr;
    RepeatWindow* m_repeat = nullptr;
};

}  // namespace brokerscope
