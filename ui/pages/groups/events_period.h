#pragma once

#include <functional>

namespace brokerscope {

class EventTable;
class TimeView;

// Limits the table to the period of the view. `reload` follows once a bounded period has come to rest: earlier events
// may have to be generated first, which must not slow down a drag.
void followPeriod(TimeView& view, EventTable& table, std::function<void()> reload);

}  // namespace brokerscope
