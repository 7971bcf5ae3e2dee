#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/recordings/run_recording.h"
#include "core/workbench/workbench.h"

#include <QCoreApplication>

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// The workbench of one command, with the application object that Qt wants. Only commands that talk to brokers make one.
class LiveCluster {
public:
    // `kept` bounds what stays of the exchanges.
    explicit LiveCluster(const ExchangeStoreLimits& kept = {});
    // Ends the recording of --record, and says on stderr what it lacks.
    ~LiveCluster();

    // Connects as the options say, or only takes the settings where ApiVersions is not to be asked. A cluster that
    // answers ApiVersions and not Metadata is ready too, with a remark and a view without snapshot. With --record
    // every exchange is kept in its file, from the first one on; a file that cannot be made is status 2. Says what went
    // wrong on stderr, and as JSON where that is the format, and returns its status; 0: ready.
    int connect(const CommandContext& context);

    // Why connect() could not; empty: it could.
    const std::string& failure() const { return m_failure; }

    Workbench& workbench() { return *m_workbench; }
    // What was found when connecting; without pointers where nothing was asked.
    const ClusterView& view() const { return m_view; }

    // Connects and asks every broker for its versions; those that did not answer are said on stderr and left out.
    // Status as connect().
    int readVersions(const CommandContext& context, std::vector<std::shared_ptr<const BrokerVersions>>& versions);

    // Says that a command ends with `error`, as connect() does; status 1 for an answer that does not decode, else 3.
    int fail(const CommandContext& context, const Error& error) const;

    // The exchanges that failed with this error, with what came of their answers; of NoBroker those of every address.
    std::vector<std::shared_ptr<const Exchange>> failedWith(const Error& error) const;
    // Of an error that ended a command: the sentence, with the address that it is about.
    std::string sentenceOf(const Error& error) const;
    // What could be read of the answers of failed exchanges, on stderr.
    void tellAnswers(const CommandContext& context, const std::vector<std::shared_ptr<const Exchange>>& failed) const;

    // What brokers sent that nobody had asked for: exchanges without a request.
    std::vector<std::shared_ptr<const Exchange>> unasked() const;
    // Says it on stderr, --quiet or not. Gives `status`, or 1 where it is better than that and something was said.
    int tellUnasked(const CommandContext& context, int status) const;
    // The same of brokers that answered ApiVersions with an error code, or whose answer was not read whole.
    int tellRefusals(const CommandContext& context, const std::vector<std::shared_ptr<const BrokerVersions>>& brokers,
                     int status) const;

private:
    int beginRecording(const CommandContext& context, const ClusterSettings& settings);
    void endRecording();
    void reportMissingAcls() const;
    void reportVersionFallbacks();  // those that were not yet
    // Questions for versions that were not answered before one was (C005), and addresses of no use, on stderr.
    void tellFallbacks(const CommandContext& context) const;
    // An exchange's remarks and what could be read of its answer, on stderr.
    void tellAnswer(const CommandContext& context, const Exchange& exchange) const;

    std::unique_ptr<QCoreApplication> m_application;  // null: there was one already
    std::unique_ptr<Workbench> m_workbench;
    ClusterView m_view;
    std::string m_failure;
    std::set<std::string> m_reportedFallbacks;
    std::unique_ptr<RunRecording> m_recording;  // null: none was asked for
    const CommandContext* m_context = nullptr;  // null: nothing was connected
};

// Waits for the file, and reports on stderr and in the exit status what it lacks.
void finishRecording(const CommandContext& context, RunRecording& recording);
void warnOfUnverifiedTls(const CommandContext& context, const ClusterSettings& settings);

// 3 for an error of connecting or waiting, 1 for an answer that does not decode, 2 for wrong usage.
int statusOfError(const Error& error);

}  // namespace brokerscope
