// Applications' configurations: YAML, JSON, variables, JAAS files, profiles, imports and placeholders.
#include "core/workbench/config/config_reader.h"

#include <QDir>
#include <QTemporaryDir>

#include <fstream>

namespace {

// Form feeds separate the named file from the files around it. Returns their folder; empty: there is only one, or an
// import could name a file elsewhere.
std::string writeOtherConfigFiles(std::string_view text) {
    static const QTemporaryDir s_temporary;
    if (text.find('\f') == std::string_view::npos || text.find_first_of("/\\") != std::string_view::npos) {
        return {};
    }
    const std::string folder = s_temporary.path().toStdString();
    QDir(s_temporary.path()).mkdir(QStringLiteral("config"));
    for (const char* name :
         {"/application.yml", "/kafka.yml", "/application-prod.properties", "/config/application.properties"}) {
        const std::string_view part = text.substr(0, text.find('\f'));
        std::ofstream(folder + name, std::ios::binary) << part;
        text.remove_prefix(std::min(part.size() + 1, text.size()));
    }
    return folder;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string_view text = asText({data, size});
    std::ignore = isConfigText(text);
    const std::string folder = writeOtherConfigFiles(text);
    ConfigAnswers answers;
    if (size % 2 == 1) {
        answers[kSavedAddressKey] = "b:1";
    }
    for (int round = 0; round < 3; ++round) {
        const auto reading = folder.empty() ? readConfigText(text, "fuzz", {}, answers)
                                            : readConfigFile(folder + "/application.yml", answers);
        if (!reading || !reading->question) {
            break;
        }
        const auto& choices = reading->question->choices;
        answers[reading->question->key] = choices.empty() ? "value" : choices.back();
    }
    return 0;
}
