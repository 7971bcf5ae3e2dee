#include "ui/pages/traffic/models/traffic_marks.h"

#include "core/exchange/exchange_annotation.h"

namespace brokerscope {

void TrafficMarks::adopt(const std::vector<Row>& rows) {
    for (const Row& row : rows) {
        if (row->id <= adopted) {
            continue;
        }
        adopted = row->id;
        if (row->annotation != nullptr && row->annotation->isPinned) {
            pinned.emplace(row->id, row);
        }
        if (row->annotation != nullptr && !row->annotation->note.empty()) {
            notes.emplace(row->id, QString::fromStdString(row->annotation->note));
        }
    }
}

TrafficMarks::Row TrafficMarks::putOn(const Row& row) const {
    const ExchangeAnnotation before = row->annotation != nullptr ? *row->annotation : ExchangeAnnotation();
    ExchangeAnnotation now = before;
    const auto note = notes.find(row->id);
    now.note = note != notes.end() ? note->second.toStdString() : std::string();
    now.isPinned = pinned.contains(row->id);
    if (now == before) {
        return row;
    }
    auto marked = std::make_shared<Exchange>(*row);
    marked->annotation = std::make_shared<const ExchangeAnnotation>(std::move(now));
    return marked;
}

}  // namespace brokerscope
