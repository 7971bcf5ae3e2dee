#include "app/cli/live/profile_secrets.h"

#include "app/cli/live/qt_application.h"
#include "app/cli/streams/console.h"
#include "core/base/strings/control_characters.h"
#include "core/security/security_error.h"
#include "core/workbench/connecting/keychain.h"

#include <QEventLoop>

#include <fmt/format.h>
#include <istream>
#include <ostream>

namespace brokerscope {
namespace {

// Nothing where the terminal cannot hide what is typed.
std::optional<std::string> askWithoutEcho(const CliStreams& streams, const std::string& prompt) {
    std::string line;
    const auto ask = [&] {
        streams.err << escapedControls(prompt, LineBreaks::Escaped) << std::flush;
        std::getline(streams.in, line);
        streams.err << '\n';
    };
    return streams.inIsTerminal && withoutEcho(ask) ? std::optional(line) : std::nullopt;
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
    return securityError(MessageId::BadConfig, fmt::format("{} is required, but {}", what, problem),
                         fmt::format("Run this in a terminal to be prompted for it, or set it {}.",
                                     key == kSocks5PasswordKey ? "with --socks5" : "in a --config file"));
}

}  // namespace

Result<std::string> profileSocks5(const CommandContext& context, const Profile& profile) {
    const std::string proxy = profile.socks5.toStdString();
    const std::size_t at = proxy.rfind('@');
    if (at == std::string::npos || !profile.secrets.contains(kSocks5PasswordKey)) {
        return proxy;
    }
    return secretOf(context, profile, kSocks5PasswordKey).transform([&](const std::string& password) {
        return proxy.substr(0, at) + ':' + password + proxy.substr(at);
    });
}

Result<void> addProfileSecrets(const CommandContext& context, const Profile& profile, ClientConfig& config) {
    for (const QString& key : profile.secrets) {
        if (key == kSocks5PasswordKey) {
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
