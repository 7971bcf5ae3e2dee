#include "tests/bench/turn_meter.h"

#include <QAbstractEventDispatcher>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <utility>

namespace brokerscope::bench {

double threadMillis() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    const auto spent = std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
    return std::chrono::duration<double, std::milli>(spent).count();
}

// Each pass of a dispatcher emits at least one of the two, whether it sleeps or not.
TurnMeter::TurnMeter() {
    const QAbstractEventDispatcher* dispatcher = QAbstractEventDispatcher::instance();
    connect(dispatcher, &QAbstractEventDispatcher::aboutToBlock, this, &TurnMeter::endTurn);
    connect(dispatcher, &QAbstractEventDispatcher::awake, this, &TurnMeter::endTurn);
}

double TurnMeter::takeLongestMs() {
    endTurn();
    return std::exchange(m_longestMs, 0);
}

void TurnMeter::endTurn() {
    const double now = threadMillis();
    m_longestMs = std::max(m_longestMs, now - std::exchange(m_turnBeganMs, now));
}

}  // namespace brokerscope::bench
