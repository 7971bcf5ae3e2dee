#pragma once

#include "core/base/cancel_token.h"

#include <deque>
#include <string>

namespace brokerscope {

// While one lives, Ctrl+C (SIGINT, SIGTERM) does not end the program but is noted: whoever follows something stops,
// says the rest and ends well. One at a time; the handlers from before come back with its end. From SIGTERM on, an
// output that nobody reads is discarded.
class Interruption {
public:
    Interruption();
    ~Interruption();
    Interruption(const Interruption&) = delete;
    Interruption& operator=(const Interruption&) = delete;

    bool isAsked() const;
    bool isCtrlC() const;

    // For code without access to the object: one lives, and whether it was asked.
    static bool isActive();
    static bool isActiveAndAsked();

private:
    void (*m_interrupt)(int);
    void (*m_terminate)(int);
};

// The Interruption of a command that changes the cluster, which must never end without its outcome. While it lives, a
// closed pipe does not end the program, and SIGHUP is an interrupt too. An interrupted program still ends by its
// signal, so that a shell's loop stops.
class WriteInterruption {
public:
    // Starts with endAtOnce(outcome).
    explicit WriteInterruption(const std::string& outcome);
    ~WriteInterruption();

    // From now on a signal prints "bscope: interrupted: OUTCOME" and ends the program.
    void endAtOnce(const std::string& outcome);
    // From now on a signal cancels token(). The command reports the outcome, and endByDeferredSignal() ends the
    // program.
    void defer();
    const CancelToken& token() const { return m_token; }

private:
    std::deque<std::string> m_notices;  // a handler on another thread may still read an earlier one
    CancelToken m_token;
    [[maybe_unused]] void (*m_hangUp)(int) = nullptr;
    Interruption m_interruption;
};

// From now on, a signal that ends the program leaves no temporary file of an output behind.
void removeOutputsOnSignals();

// Returns if no WriteInterruption has deferred a signal.
void endByDeferredSignal();

}  // namespace brokerscope
