#pragma once

#include "ui/inspector/inspector.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/assumed_request.h"

#include <QFrame>

#include <map>

class QPushButton;

namespace brokerscope {

class AssumedRequestBox;
class ExchangeStore;
class SegmentedControl;
class TrafficSources;

// The request or response of one exchange of the current source, decoded on the pool. GUI thread.
class ExchangePane : public QFrame {
    Q_OBJECT

public:
    ExchangePane(ReadingContext context, const TrafficSources& sources, QWidget* parent);

    void showExchange(const std::shared_ptr<const Exchange>& chosen);  // null: none
    void showField(const QString& path);                               // as in a Citation; as soon as it is decoded
    void decode();                                                     // again, with the limits as they are now
    bool showsRequest() const;
    const std::shared_ptr<const Exchange>& chosen() const { return m_chosen; }
    // For Compose, which hides nothing: without its secrets unless they are shown here. Null: none.
    std::shared_ptr<const Exchange> chosenAsShown() const;
    Inspector& inspector() const { return *m_inspector; }
    AssumedRequestBox& assumedRequest() const { return *m_assumedBox; }
    QPushButton& compose() const { return *m_compose; }

private:
    void assume();
    std::optional<AssumedRequest> assumedOfChosen() const;
    void showNothing();
    void showTree();

    ReadingContext m_context;
    const TrafficSources& m_sources;
    SegmentedControl* m_side = nullptr;
    Inspector* m_inspector = nullptr;
    QPushButton* m_compose = nullptr;
    AssumedRequestBox* m_assumedBox = nullptr;
    std::shared_ptr<const Exchange> m_chosen;
    QString m_citedField;                     // of m_chosen, until it is decoded
    std::shared_ptr<const Exchange> m_shown;  // the same, or with the assumed request
    LatestWork m_decoding;
    std::shared_ptr<OpenDocument> m_request;
    std::shared_ptr<OpenDocument> m_response;
    // The requests that the user assumes for responses, for each store as long as it is open.
    std::map<std::weak_ptr<const ExchangeStore>, std::map<ExchangeId, AssumedRequest>, std::owner_less<>> m_assumed;
};

}  // namespace brokerscope
