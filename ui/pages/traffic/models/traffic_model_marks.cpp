// The pins and notes of the rows of Traffic.
#include "core/groups/events/event_evidence.h"
#include "core/investigation/delivery/delivery_report.h"
#include "ui/pages/traffic/models/traffic_model.h"

namespace brokerscope {

void TrafficModel::setPinned(const QModelIndex& index, bool pinned) {
    if (const Row row = exchange(index)) {
        m_marks.isUnsaved = true;
        m_marks.pinned.erase(row->id);
        if (pinned) {
            m_marks.pinned.emplace(row->id, row);
            m_store->exemptFromExpiry(row->id);
        }
        Q_EMIT dataChanged(index.siblingAtColumn(0), index.siblingAtColumn(SummaryColumn));
    }
}

bool TrafficModel::showsAllMarks() const {
    return std::ranges::all_of(
        m_marks.notes, [this](const auto& note) { return note.second.isEmpty() || indexOf(note.first).isValid(); });
}

void TrafficModel::setNote(const QModelIndex& index, const QString& note) {
    if (const Row row = exchange(index)) {
        m_marks.isUnsaved = true;
        m_marks.notes[row->id] = note;
        m_store->exemptFromExpiry(row->id);
        m_texts.forget(row->id);
        Q_EMIT dataChanged(index.siblingAtColumn(0), index.siblingAtColumn(SummaryColumn));
    }
}

QString TrafficModel::note(ExchangeId id) const {
    const auto found = m_marks.notes.find(id);
    return found == m_marks.notes.end() ? QString() : found->second;
}

std::vector<std::shared_ptr<const Exchange>> TrafficModel::shownWithMarks() const {
    std::vector<Row> rows = shown();
    std::ranges::transform(rows, rows.begin(), std::bind_front(&TrafficMarks::putOn, &m_marks));
    return rows;
}

void TrafficModel::copyMarks(const std::shared_ptr<const ExchangeStore>& from,
                             const std::shared_ptr<const ExchangeStore>& to) {
    m_otherMarks[to] = from == m_store ? m_marks : m_otherMarks[from];
}

bool TrafficModel::hasUnsavedMarks(const std::shared_ptr<const ExchangeStore>& store) const {
    return store == m_store ? m_marks.isUnsaved : m_otherMarks.contains(store) && m_otherMarks.at(store).isUnsaved;
}

std::shared_ptr<const Exchange> TrafficModel::withMarks(const Row& exchange) const {
    const Row own = m_store->find(exchange->id);
    return own != nullptr && own->times.wallMs == exchange->times.wallMs &&
                   own->correlationId == exchange->correlationId
               ? m_marks.putOn(exchange)
               : exchange;
}

std::pair<std::shared_ptr<const ExchangeStore>, std::shared_ptr<const FrameNumbers>> TrafficModel::source() const {
    return {m_store, m_frames};
}

void TrafficModel::setDelivery(const DeliveryReport* report) {
    std::map<ExchangeId, QString> notes;
    if (report != nullptr) {
        for (const auto& [cited, note] : report->notes) {
            notes[storedExchangeId(cited)] = QString::fromStdString(note);
        }
    }
    if (notes == m_deliveryNotes) {
        return;
    }
    for (const auto& [id, note] : notes) {
        m_texts.forget(id);
    }
    m_deliveryNotes = std::move(notes);
    if (rowCount() > 0) {
        Q_EMIT dataChanged(index(0, SummaryColumn), index(rowCount() - 1, SummaryColumn));
    }
}

}  // namespace brokerscope
