#include "core/net/cluster/round_flow.h"

namespace brokerscope {

FlowStep RoundFlow::nextStep() {
    if (const std::int64_t waitMs = m_requests.empty() ? planRound() : 0; waitMs > 0) {
        return flow_step::Wait{waitMs};
    }
    if (m_requests.empty()) {
        return flow_step::Done{};
    }
    m_current = std::move(m_requests.front());
    m_requests.pop_front();
    return flow_step::Prepare{m_current.broker};
}

FlowStep RoundFlow::stepPrepared(const PreparedResult& result) {
    std::optional<flow_step::Ask> ask = m_current.make(result);
    return ask ? FlowStep(std::move(*ask)) : nextStep();
}

FlowStep RoundFlow::stepAnswered(const AnsweredResult& result) {
    m_current.take(result);
    return nextStep();
}

FlowStep RoundFlow::stepStalled() {
    avoid(m_current.broker);
    return nextStep();
}

void RoundFlow::abandonRound() {
    m_requests.clear();
    ++m_abandonedRounds;
}

}  // namespace brokerscope
