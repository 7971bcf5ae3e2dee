#include "ui/pages/traffic/record_search_bar.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/models/traffic_model.h"

#include <QPushButton>

namespace brokerscope {

RecordSearchBar::RecordSearchBar(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent)
    : MessageBar(parent), m_registry(registry), m_model(model) {}

void RecordSearchBar::refresh(const QString& filter) {
    const bool isNewFilter = std::exchange(m_filter, filter) != filter;
    if (isNewFilter) {
        m_recordFilter = withWordsInRecords(m_registry, filter);
    }
    // New exchanges that wait must not make the offer flicker.
    const QString offer = tr("No row has this text. Keys, values and headers of records were not searched.");
    const bool isSettled = m_model.waitingCount() == 0 || (!isNewFilter && m_message == offer);
    const bool isOffered = !m_recordFilter.isEmpty() && isSettled && m_model.shownCount() == 0 &&
                           m_model.foldedCount() == 0 && m_model.hiddenCount() > 0;
    const QString message = isOffered ? offer : omissions();
    const QString previous = std::exchange(m_message, message);
    if (message == previous && !isNewFilter) {
        return;
    }
    if (message.isEmpty()) {
        clear();
    } else if (isOffered) {
        showMessage(StatusKind::Info, message);
        connect(addAction(tr("Search records")), &QPushButton::clicked, this,
                [this] { Q_EMIT filterRequested(QString(m_recordFilter)); });
    } else if (isNewFilter || previous.isEmpty() || previous == offer) {
        showMessage(StatusKind::Warning, message);
    } else {
        setCause(message);
    }
}

QString RecordSearchBar::omissions() const {
    const TrafficModel::RecordMatches* matches = m_model.recordMatches();
    if (matches == nullptr || matches->unlisted == 0) {
        return {};
    }
    return tr("Not listed: %1 among background requests or other clients.")
        .arg(countText(matches->unlisted, tr("match"), tr("matches")));
}

}  // namespace brokerscope
