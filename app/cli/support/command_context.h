#pragma once

#include "app/cli/streams/cli_streams.h"
#include "app/cli/support/cli_options.h"
#include "app/cli/support/exit_status.h"
#include "core/base/files/output_kind.h"
#include "core/base/limits.h"
#include "core/schema/schema_registry.h"
#include "core/security/client_config.h"
#include "core/text/readable_value.h"
#include "core/text/record_secrets.h"
#include "core/value/json_writer.h"

#include <functional>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>

namespace CLI {
class App;
}

namespace brokerscope {

class PayloadSession;

inline const std::initializer_list<std::string_view> kUsualFormats{"text", "json"};

// What a command gets: its streams, the options that all commands share, and the definitions. One a run.
class CommandContext {
public:
    explicit CommandContext(const CliStreams& runStreams);
    // The same with other streams, for printing.
    CommandContext(const CommandContext& other, const CliStreams& otherStreams);

    const CliStreams& streams;
    GlobalOptions global;
    ConnectionOptions connection;
    Limits limits;
    // Of the profile, --config and -X. An error ends only the commands that connect.
    Result<ClientConfig> clientConfig;
    std::shared_ptr<PayloadSession> payloads;  // not null
    std::vector<std::string> childCommand;     // what follows `proxy --`

    // Reads the limits and the definitions of --schemas, and checks --release. Errors: as those say.
    Result<void> prepare();

    const SchemaRegistry& registry() const { return *m_registry; }
    // The definitions as workbench settings want them; null: the embedded ones.
    std::shared_ptr<const SchemaRegistry> loadedRegistry() const { return m_loaded; }
    SchemaChoice choice() const { return {global.release, global.preview}; }
    ReadableOptions readable() const { return {m_registry, !global.unmask, 120}; }
    // How JSON of messages is written: on one line, secrets masked unless --unmask is given, those of records too.
    JsonOptions json() const;
    // Null: secrets are shown.
    const RecordSecrets* recordSecrets() const { return m_recordSecrets.get(); }
    bool colours() const;

    // The chosen output format: the first of `known` where none was asked for. Errors: InvalidValue.
    Result<std::string> format(std::initializer_list<std::string_view> known) const;

    // Errors: FileUnwritable where writing `output` would destroy `input` or a file of the connection options.
    Result<void> checkOutput(const std::string& output, const OutputKind& kind, const std::string& input = {}) const;

    void line(std::string_view text) const;    // to stdout
    void remark(std::string_view text) const;  // to stderr, unless --quiet
    // Says "bscope: …" on stderr and returns `status`.
    int fail(int status, std::string_view sentence) const;
    int fail(const Error& error) const;  // status 2
    // As fail(), for work that ends after the command has chosen its status. The first one replaces a status of 0.
    void failAfterCommand(int status, std::string_view sentence) const;
    int finalStatus(int commandStatus) const { return commandStatus != kDone ? commandStatus : m_laterStatus; }

    // Messages show "user:***@host" for the password of this address, even if it is mistyped.
    void hidePasswordOf(std::string_view address);

private:
    // Escapes the text and masks passwords, for remark() and fail().
    void printMessage(std::string_view text) const;

    std::vector<std::string> m_passwords;  // each as ":password@"
    mutable int m_laterStatus = kDone;
    const SchemaRegistry* m_registry = nullptr;
    std::shared_ptr<const SchemaRegistry> m_loaded;
    std::shared_ptr<const RecordSecrets> m_recordSecrets;
};

// An error about a value (its first argument is the value's name), as one of the option that gave it.
std::unexpected<Error> ofOption(const std::string& option, Error error);

// What the parser found is to be done; returns the exit status.
using CommandAction = std::function<int()>;

}  // namespace brokerscope
