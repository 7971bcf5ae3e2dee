#pragma once

#include "core/exchange/frame_fault.h"
#include "core/workbench/workbench.h"
#include "ui/inspector/copy_formats.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/series_window.h"

#include <QPushButton>

#include <optional>

namespace brokerscope {

class AllVersionsWindow;
class ComposePage;
class DeliveryBar;
class RepeatWindow;
struct PastedRequest;

// What can be done with the request of the Compose page beside sending it once, as a button with a menu. What comes of
// it is said in the page's messages. GUI thread. Page, workbench and registry must outlive it.
class RequestTools : public QPushButton {
    Q_OBJECT

public:
    RequestTools(ComposePage& page, Workbench& workbench, const ReadingContext& context);

    void setCluster(const ClusterView& view) { m_view = view; }
    void leaveCluster();    // what was meant for it is not sent to the next one
    void resetToExample();  // the current tab; the message offers Undo
    void paste();           // the clipboard, as readPastedRequest() takes it
    void malform(FrameFault fault);
    const QMenu& faults() const { return *m_faults; }  // an action for each
    void showFaults();
    void sendAtAllVersions();
    void askToRepeat();
    void askForDelivery();
    // Whether texts of the form have variables, about which it asks: the bytes that are shown are those that are sent.
    bool askAboutVariables();
    DeliveryBar& delivery() const { return *m_delivery; }  // the page gives it its place
    AllVersionsWindow& allVersions();                      // made when it is first asked for
    RepeatWindow& repeat();                                // the same

private:
    void fillCopies(QMenu& menu);
    void addFaults(QMenu& menu);
    void takePasted(const Result<PastedRequest>& pasted);
    void remarkOn(const SendResult& result);
    void refreshAndSend();
    std::optional<SeriesRequest> seriesRequest();

    ComposePage& m_page;
    std::string m_asTyped;  // the body as JSON whose variables are to be none
    Workbench& m_workbench;
    ReadingContext m_context;
    ClusterView m_view;
    LatestWork m_pasting;
    Copying m_copying{this};
    DeliveryBar* m_delivery;
    QMenu* m_faults = nullptr;
    AllVersionsWindow* m_allVersions = nullptr;
    RepeatWindow* m_repeat = nullptr;
};

}  // namespace brokerscope
