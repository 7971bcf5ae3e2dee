#include "app/gui/command_line.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr int kUsageStatus = 2;

QString text(const char* source) {
    return QCoreApplication::translate("CommandLine", source);
}

QString helpText() {
    return text(
        "Usage: brokerscope [options] [FILE or FOLDER …]\n"
        "\n"
        "Opens segments, indexes, snapshots, checkpoints, log directories and packet captures.\n"
        "A capture is followed while it grows, also from a pipe or from standard input (-).\n"
        "\n"
        "  --bootstrap HOST:PORT[,…]    bootstrap servers; connects to the first that responds\n"
        "  --profile NAME               connect with a saved profile\n"
        "  --config FILE                connect with a client configuration: properties, YAML, JSON or variables\n"
        "  --config-profile NAME        with --config: select one of several profiles in the file\n"
        "  --page NAME                  open on cluster, compose, traffic, groups, topics, files, reference or proxy\n"
        "  --theme NAME                 colour theme: light, dark, high-contrast-light, high-contrast-dark or system\n"
        "  --schemas PATH               additional message definitions: a folder, jar or source checkout (repeatable)\n"
        "  --first-steps                send a Metadata request, print the request and response, and exit\n"
        "  --picture FILE               with --first-steps: save a screenshot of the response\n"
        "  --pictures DIR               save screenshots of every page, light and dark, and exit\n"
        "  --size WIDTHxHEIGHT          with --pictures: window size (default 1440x900)\n"
        "  --timing                     print the time taken to show the first window\n"
        "  --help, --version\n");
}

CommandLine usageError(const QString& sentence) {
    CommandLine line;
    line.answer = text("brokerscope: %1\nTry brokerscope --help.\n").arg(sentence);
    line.exitStatus = kUsageStatus;
    return line;
}

void addOptions(QCommandLineParser& parser) {
    parser.addOptions({{QStringLiteral("bootstrap"), {}, QStringLiteral("addresses")},
                       {QStringLiteral("profile"), {}, QStringLiteral("name")},
                       {QStringLiteral("config"), {}, QStringLiteral("file")},
                       {QStringLiteral("config-profile"), {}, QStringLiteral("name")},
                       {QStringLiteral("page"), {}, QStringLiteral("name")},
                       {QStringLiteral("theme"), {}, QStringLiteral("theme")},
                       {QStringLiteral("schemas"), {}, QStringLiteral("path")},
                       {QStringLiteral("picture"), {}, QStringLiteral("file")},
                       {QStringLiteral("pictures"), {}, QStringLiteral("folder")},
                       {QStringLiteral("size"), {}, QStringLiteral("size")},
                       {QStringLiteral("first-steps"), {}},
                       {QStringLiteral("timing"), {}},
                       {QStringLiteral("help"), {}},
                       {QStringLiteral("version"), {}}});
}

// Reads --theme and --page. Returns the error message; empty: both are valid.
QString readLook(const QCommandLineParser& parser, CommandLine& line) {
    if (parser.isSet(QStringLiteral("theme"))) {
        const QHash<QString, Theme> themes{{QStringLiteral("light"), Theme::Light},
                                           {QStringLiteral("dark"), Theme::Dark},
                                           {QStringLiteral("high-contrast-light"), Theme::HighContrastLight},
                                           {QStringLiteral("high-contrast-dark"), Theme::HighContrastDark},
                                           {QStringLiteral("system"), Theme::System}};
        const QString name = parser.value(QStringLiteral("theme"));
        if (!themes.contains(name)) {
            return text("Unknown theme \"%1\". Use light, dark, high-contrast-light, high-contrast-dark or system.")
                .arg(name);
        }
        line.theme = themes.value(name);
    }
    if (parser.isSet(QStringLiteral("page"))) {
        const QString name = parser.value(QStringLiteral("page"));
        line.page = pageNamed(name);
        if (!line.page) {
            return text("Unknown page \"%1\".").arg(name);
        }
    }
    return {};
}

// What cannot be together, as a sentence; empty where all is well.
QString contradiction(const CommandLine& line) {
    if (!line.profile.isEmpty() && !line.bootstrap.isEmpty()) {
        return text("--profile cannot be used with --bootstrap: a profile has its own addresses.");
    }
    if (!line.profile.isEmpty() && !line.config.isEmpty()) {
        return text("--profile cannot be used with --config: a profile has its own settings.");
    }
    if (!line.configProfile.isEmpty() && line.config.isEmpty()) {
        return text("--config-profile requires --config.");
    }
    if (line.isUnattended() && line.bootstrap.isEmpty() && line.profile.isEmpty() && line.config.isEmpty()) {
        return text("--first-steps and --pictures require a broker: use --bootstrap HOST:PORT.");
    }
    if (!line.picture.isEmpty() && !line.firstSteps) {
        return text("--picture requires --first-steps.");
    }
    if (line.firstSteps && !line.files.isEmpty()) {
        return text("--first-steps does not open files: remove \"%1\".").arg(line.files.front());
    }
    if (line.firstSteps && !line.pictures.isEmpty()) {
        return text("--first-steps cannot be used with --pictures.");
    }
    return {};
}

}  // namespace

CommandLine parseCommandLine(const QStringList& arguments) {
    QCommandLineParser parser;
    addOptions(parser);
    if (!parser.parse(arguments)) {
        return usageError(parser.errorText());
    }
    CommandLine line;
    if (parser.isSet(QStringLiteral("help")) || parser.isSet(QStringLiteral("version"))) {
        line.answer =
            parser.isSet(QStringLiteral("help")) ? helpText() : QStringLiteral("brokerscope " BROKERSCOPE_VERSION "\n");
        return line;
    }
    line.bootstrap = parser.value(QStringLiteral("bootstrap"));
    line.profile = parser.value(QStringLiteral("profile"));
    line.config = parser.value(QStringLiteral("config"));
    line.configProfile = parser.value(QStringLiteral("config-profile"));
    line.schemas = parser.values(QStringLiteral("schemas"));
    line.files = parser.positionalArguments();
    line.firstSteps = parser.isSet(QStringLiteral("first-steps"));
    line.picture = parser.value(QStringLiteral("picture"));
    line.pictures = parser.value(QStringLiteral("pictures"));
    line.timing = parser.isSet(QStringLiteral("timing"));
    if (parser.isSet(QStringLiteral("size"))) {
        const QString size = parser.value(QStringLiteral("size"));
        const auto match = QRegularExpression(QStringLiteral("^([0-9]{3,5})x([0-9]{3,5})$")).match(size);
        if (!match.hasMatch() || line.pictures.isEmpty()) {
            return usageError(text("--size takes WIDTHxHEIGHT, such as 1280x800, and requires --pictures."));
        }
        line.pictureSize = QSize(match.captured(1).toInt(), match.captured(2).toInt());
    }
    if (const QString invalid = readLook(parser, line); !invalid.isEmpty()) {
        return usageError(invalid);
    }
    const QString wrong = contradiction(line);
    return wrong.isEmpty() ? line : usageError(wrong);
}

}  // namespace brokerscope
