#pragma once

#include <QObject>

namespace brokerscope::bench {

double threadMillis();  // the processor time of the calling thread

// The longest turn of the GUI thread's event loop, in processor time, so that other programs do not count. Code that
// runs between two calls of the loop is a turn too.
class TurnMeter : public QObject {
public:
    TurnMeter();

    double takeLongestMs();  // since the previous call

private:
    void endTurn();

    double m_turnBeganMs = threadMillis();
    double m_longestMs = 0;
};

}  // namespace brokerscope::bench
