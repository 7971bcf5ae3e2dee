// Applications' configurations: YAML, JSON, variables, JAAS files, profiles and placeholders.
#include "core/workbench/config/detail/config_reader.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace brokerscope;
    const std::string_view text = asText({data, size});
    std::ignore = detail::isConfigText(text);
    detail::ConfigAnswers answers;
    for (int round = 0; round < 3; ++round) {
        const auto reading = detail::readConfigText(text, "fuzz", {}, answers);
        if (!reading || !reading->question) {
            break;
        }
        const auto& choices = reading->question->choices;
        answers[reading->question->key] = choices.empty() ? "value" : choices.back();
    }
    return 0;
}
