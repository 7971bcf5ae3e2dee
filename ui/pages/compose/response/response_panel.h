#pragma once

#include "core/workbench/send_request.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/entity_names.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/tabs/request_tab_bar.h"
#include "ui/widgets/status_kind.h"

#include <QFrame>
#include <QLabel>

#include <map>
#include <optional>

namespace brokerscope {

class AnswerViews;
class MessageBar;
class OpenDocument;

// What came of the last request: one line of result, and the answer in an inspector; or why there is none. GUI thread.
class ResponsePanel : public QFrame {
    Q_OBJECT

public:
    explicit ResponsePanel(const ReadingContext& context, QWidget* parent = nullptr);

    // The response that the tab has selected, or its placeholder. `isNew`: it has just arrived.
    void showTab(RequestTab& tab, const RequestTabBar& tabs, bool isNew);
    // `when` it was sent, where that was not just now.
    void showResult(const SendResult& result, const QString& when = {});
    void showWarning(const QString& cause, const QString& detail);  // overrules what the error codes suggest
    void addNote(const QString& note);                              // to the outcome
    void showFailedAssertions(std::size_t count);                   // in the headline; 0 restores it
    bool isShowing(const Exchange& exchange) const { return m_exchange.get() == &exchange; }
    // There is no response to show, and why.
    void clear(const QString& reason);
    void setNames(const EntityNames& names);
    // What would be sent now. An answer to something else is still shown, but steps back and says so.
    void setFormRequest(int apiKey, int version);
    bool isOfEarlierRequest() const;
    bool isOfSecondCluster() const { return m_exchange != nullptr && m_cluster.isSecond(); }
    void restoreSize();  // if it has maximized itself for the differences between two clusters
    Inspector& inspector() const { return *m_inspector; }
    MessageBar& outcome() const { return *m_meaning; }  // what the response means; the next steps go here
    AnswerViews& views() const { return *m_views; }

Q_SIGNALS:
    void pathHovered(const QString& text);
    void stepRequested(int by);  // through the responses of the tab

private:
    struct Request {
        int apiKey = -1;
        int version = -1;
        bool operator==(const Request&) const = default;
    };
    struct Headline {
        StatusKind kind = StatusKind::Neutral;
        QString text;
    };
    std::string summaryOf(const SendResult& result, LatestWork& work);
    void showMeaning(const SendResult& result);
    void showTitle();
    void showClusters(const TabResponse& shown, const TabResponse* counterpart);
    void makeRoom();
    void setUpStepper();
    void offerBaselines(const RequestTab& tab, std::size_t shown, const RequestTabBar& tabs);
    Inspector::View viewFor(const OpenDocument& document) const;

    ReadingContext m_context;
    Inspector* m_inspector = nullptr;
    AnswerViews* m_views = nullptr;
    MessageBar* m_meaning = nullptr;
    QLabel* m_position = nullptr;
    QToolButton* m_older = nullptr;
    QToolButton* m_newer = nullptr;
    LatestWork m_summary;
    LatestWork m_counterpartSummary;
    Request m_inForm;
    std::optional<Request> m_answered;           // nothing: there is no result
    std::shared_ptr<const Exchange> m_exchange;  // of that result
    bool m_isPrevious = false;
    QString m_when;
    ClusterLabel m_cluster;      // of the response that is shown
    bool m_prefersDiff = false;  // that has a counterpart
    bool m_mayMaximize = false;  // and has just arrived
    bool m_hasMaximized = false;
    std::optional<Headline> m_withoutAssertions;   // while failed ones change the headline
    std::map<int, Inspector::View> m_chosenViews;  // by API key
    bool m_isShowingResult = false;                // a change of view is then not the user's
};

}  // namespace brokerscope
