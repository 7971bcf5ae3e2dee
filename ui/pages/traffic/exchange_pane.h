#pragma once

#include "core/capture/record_search.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/assumed_request.h"

#include <QFrame>

#include <map>

class QMenu;
class QPushButton;
class QSplitter;

namespace brokerscope {

class AssumedRequestBox;
class ExchangeStore;
class SegmentedControl;
class TrafficSources;

// One exchange of the current source, decoded on the pool: its request or its response, or both side by side in a wide
// window. GUI thread.
class ExchangePane : public QFrame {
    Q_OBJECT

public:
    static constexpr int kMinWindowWidthForBoth = 1600;  // pixels, at the standard font size

    ExchangePane(ReadingContext context, const TrafficSources& sources, QWidget* parent);

    void showExchange(const std::shared_ptr<const Exchange>& chosen);  // null: none
    void showField(const QString& path);                               // as in a Citation; as soon as it is decoded
    void showFaultySide();
    void decode();  // again, with the limits as they are now
    // An exchange opens on the record that `hitOf` gives for it, if there is one.
    void setRecordHits(std::function<std::optional<RecordHit>(ExchangeId)> hitOf) { m_hitOf = std::move(hitOf); }
    void showRecordHit();  // of the chosen exchange, unless it is still being decoded
    void setNames(const EntityNames& names);
    // The current side. Where both are shown, it is the one that had the focus last.
    bool showsRequest() const;
    void showSide(bool isRequest);
    bool showsBoth() const { return m_showsBoth; }
    const std::shared_ptr<const Exchange>& chosen() const { return m_chosen; }
    // For Compose, which hides nothing: without its secrets unless they are shown here. Null: none.
    std::shared_ptr<const Exchange> chosenAsShown() const;
    Inspector& inspector() const;                                  // of the current side
    Inspector& responseInspector() const { return *m_inspector; }  // in a narrow window it shows requests too
    void clearBookmarkChanges();
    AssumedRequestBox& assumedRequest() const { return *m_assumedBox; }
    QPushButton& compose() const { return *m_compose; }

Q_SIGNALS:
    void pathHovered(const QString& text);
    void fieldMenuOpening(QMenu& menu, const brokerscope::NodeRef& node);  // of the current side
    void statisticsWanted();
    void deliveryWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    Inspector* makeInspector();
    QWidget* makeAnalysisButtons();
    void setShowsBoth(bool showsBoth);
    void takeSideOf(const Inspector* inspector);
    void assume();
    std::optional<AssumedRequest> assumedOfChosen() const;
    void showNothing();
    void showTrees();
    void showMessage(Inspector& inspector, bool isRequest);

    ReadingContext m_context;
    const TrafficSources& m_sources;
    SegmentedControl* m_side = nullptr;
    QSplitter* m_sides = nullptr;
    Inspector* m_inspector = nullptr;         // the current side; where both are shown, the response
    Inspector* m_requestInspector = nullptr;  // made when both are first shown
    bool m_showsBoth = false;
    std::optional<bool> m_showedRequest;  // before a malformed exchange chose the side
    EntityNames m_names;
    QPushButton* m_compose = nullptr;
    AssumedRequestBox* m_assumedBox = nullptr;
    std::shared_ptr<const Exchange> m_chosen;
    QString m_citedField;                     // of m_chosen, until it is decoded
    std::shared_ptr<const Exchange> m_shown;  // the same, or with the assumed request
    std::function<std::optional<RecordHit>(ExchangeId)> m_hitOf;
    LatestWork m_decoding;
    std::shared_ptr<OpenDocument> m_request;
    std::shared_ptr<OpenDocument> m_response;
    // The requests that the user assumes for responses, for each store as long as it is open.
    std::map<std::weak_ptr<const ExchangeStore>, std::map<ExchangeId, AssumedRequest>, std::owner_less<>> m_assumed;
};

}  // namespace brokerscope
