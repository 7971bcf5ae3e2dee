#pragma once

#include "core/workbench/send_request.h"

#include <QObject>

#include <functional>

namespace brokerscope {

class Workbench;

// Sends requests one after the other, some of them in flight at once: each answer lets the next one go. Ends early with
// a request that could not be sent. Lives in the workbench's own thread, which needs an event loop; the workbench must
// outlive it.
class RequestSeries : public QObject {
    Q_OBJECT

public:
    using MakeRequest = std::function<SendRequest(std::size_t number)>;  // from 0

    explicit RequestSeries(Workbench& workbench, QObject* parent = nullptr) : QObject(parent), m_workbench(workbench) {}

    // In the place of one that runs. `count` and `inFlight` are 1 or more.
    void start(MakeRequest make, std::size_t count, std::size_t inFlight);
    // Nothing more is sent and nothing more told but ended(), at once; what is in flight is given up.
    void stop();
    bool isRunning() const { return m_make != nullptr; }

    std::size_t sentCount() const { return m_sent; }

Q_SIGNALS:
    void answered(const brokerscope::SendResult& result);  // or failed after it was sent
    void notSent(const brokerscope::Error& error);
    void ended();

private:
    void sendNext();
    void take(const Result<SendResult>& result);

    Workbench& m_workbench;
    MakeRequest m_make;  // empty: none runs
    std::size_t m_count = 0;
    std::size_t m_sent = 0;
    std::size_t m_done = 0;
};

}  // namespace brokerscope
