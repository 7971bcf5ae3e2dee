#include "app/cli/live/profile_secrets.h"

#include "app/cli/live/qt_application.h"
#include "core/base/control_characters.h"
#include "core/security/security_error.h"
#include "core/workbench/connecting/keychain.h"

#include <QEventLoop>

#include <fmt/format.h>
#include <istream>
#include <ostream>
#ifndef _WIN32
#include <termios.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

// Nothing where the terminal cannot hide what is typed.
std::optional<std::string> askWithoutEcho([[maybe_unused]] const CliStreams& streams,
                                          [[maybe_unused]] const std::string& prompt) {
#ifndef _WIN32
    if (termios usual{}; streams.inIsTerminal && tcgetattr(STDIN_FILENO, &usual) == 0) {
        termios hidden = usual;
        hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
        tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
        streams.err << escapedControls(prompt, LineBreaks::Escaped) << std::flush;
        std::string line;
        std::getline(streams.in, line);
        tcsetattr(STDIN_FILENO, TCSANOW, &usual);
        streams.err << '\n';
        return line;
    }
#endif
    return std::nullopt;
}

Result<std::string> secretOf(const CommandContext& context, const Profile& profile, const QString& key) {
    const auto application = qtApplicationUnlessPresent();
    QEventLoop loop;
    std::string secret;
    std::string problem;
    keychain::read(profile.id, key, &loop, [&](const QString& value, const QString& failed) {
        secret = value.toStdString();
        problem = failed.toStdString();
        loop.quit();
    });
    loop.exec();
    const std::string what = fmt::format("{} of profile \"{}\"", key.toStdString(), profile.name.toStdString());
    if (const auto known = problem.empty() ? secret : askWithoutEcho(context.streams, what + ": ")) {
        return *known;
    }
    return securityError(message::kBadConfig, fmt::format("{} is required, but {}", what, problem),
                         "Run this in a terminal to be prompted for it, or set it in a --config file.");
}

}  // namespace

Result<void> addProfileSecrets(const CommandContext& context, const Profile& profile, ClientConfig& config) {
    for (const QString& key : profile.secrets) {
        // The profile's own file comes before its secrets, the command line after.
        const ClientConfig::Entry* given = config.find(key.toStdString());
        if (given != nullptr &&
            (profile.config.isEmpty() || !given->origin.starts_with(profile.config.toStdString()))) {
            continue;
        }
        auto added = secretOf(context, profile, key).and_then([&](const std::string& value) {
            return config.set(key.toStdString(), value, "profile");
        });
        if (!added) {
            return added;
        }
    }
    return {};
}

}  // namespace brokerscope
