#pragma once

#include "core/exchange/exchange.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

class TrafficModel;

// Positions in trafficColumns(). Settings store them, so a new column goes directly before SummaryColumn.
struct TrafficColumnIds {
    enum Column : int {
        TimeColumn = 0,
        ConnectionColumn = 1,
        BrokerColumn = 2,
        ApiColumn = 3,
        VersionColumn = 4,
        CorrelationColumn = 5,
        RequestColumn = 6,
        ResponseColumn = 7,
        LatencyColumn = 8,
        ThrottleColumn = 9,
        ErrorColumn = 10,
        ClientIdColumn = 11,
        ClientColumn = 12,  // its address
        SoftwareColumn = 13,
        FrameColumn = 14,
        SummaryColumn,
        ColumnCount
    };
};

struct TrafficRow {
    const Exchange& exchange;
    const SchemaRegistry& registry;
    const TrafficModel& model;
};

struct TrafficColumnTraits {
    const char* usualText = "";  // estimates the width, to decide which columns are shown
    int hidingOrder = 0;         // 1 is hidden first to make room for Info; 0: never
    int position = -1;           // on the screen; -1: after the previous column
    bool isOfClient = false;     // shown only where there are other clients
    bool isOptional = false;     // shown only if the user chooses it
    // The filter for rows like this one. Null, or an empty result: a search for the cell's text.
    QString (*filter)(const Exchange& exchange, const QString& text) = nullptr;
    double (*sortValue)(const TrafficRow& row) = nullptr;  // null: it sorts by its text
    // A number that alone decides the text, so that searches can cache it. Null, or a negative result: there is none.
    std::int64_t (*cacheKey)(const Exchange& exchange) = nullptr;
};

struct TrafficColumn : TableColumn<TrafficRow>, TrafficColumnTraits {};

// Everything about each column of the Traffic list. GUI thread.
const std::vector<TrafficColumn>& trafficColumns();

// `widths`, in pixels by column, with 0 for the columns that are hidden so that the sum fits into `room`.
std::vector<int> fitTrafficColumns(std::vector<int> widths, int room);

}  // namespace brokerscope
