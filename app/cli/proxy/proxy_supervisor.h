#pragma once

#include "app/cli/proxy/rule_source.h"
#include "core/proxy/proxy.h"

#include <atomic>
#include <mutex>

namespace brokerscope {

// What a script relies on while the proxy runs: the ready file, the command and reloaded rules. Has a thread of its
// own, because printing blocks when nobody reads the output. Borrows the proxy and the source.
class ProxySupervisor {
public:
    struct Options {
        std::string readyFile;
        std::vector<std::string> command;
        std::chrono::milliseconds timeout;  // for the cluster, before the command
    };
    struct Outcome {
        int status = 0;                // the command's, or that of a failure to start
        std::vector<FaultRule> rules;  // those that were removed too
        std::vector<std::uint64_t> hits;
    };

    // `rules` are those that the proxy has.
    ProxySupervisor(Proxy& proxy, RuleSource& source, std::vector<FaultRule> rules, Options options);
    ~ProxySupervisor();
    ProxySupervisor(const ProxySupervisor&) = delete;
    ProxySupervisor& operator=(const ProxySupervisor&) = delete;

    bool isFinished() const { return m_thread->isFinished(); }
    void printMessages(const CommandContext& context);
    // After Ctrl+C, which the terminal also sent to the command: gives it time to clean up.
    void awaitCommand();
    // Ends the command if it still runs, and removes the ready file.
    const Outcome& stop();

private:
    struct Message {
        std::string text;
        bool isProblem = true;
    };

    void run();
    bool awaitCluster();
    void runCommand();
    void reloadRules();
    void replaceRules(std::vector<FaultRule> rules);
    void post(Message message);
    void fail(int status, std::string text);

    Proxy& m_proxy;
    RuleSource& m_source;
    std::vector<FaultRule> m_rules;
    const Options m_options;
    Outcome m_outcome;
    std::atomic<bool> m_isStopping = false;
    std::atomic<bool> m_hasStartedCommand = false;
    std::mutex m_mutex;  // guards m_messages
    std::vector<Message> m_messages;
    std::unique_ptr<QThread> m_thread;
};

// Removes the ready file of an earlier run. Errors: the path holds something else.
Result<void> removeReadyFile(const std::string& path);

}  // namespace brokerscope
