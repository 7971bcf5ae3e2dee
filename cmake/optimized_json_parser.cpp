// Parsing the embedded tables is most of the start-up of an unoptimized program. The linker keeps the first copy of a
// template, so brokerscope_program() puts this optimized one ahead of the libraries' own.
#include <nlohmann/json.hpp>
#include <string_view>

namespace brokerscope {

// Never called.
bool instantiateJsonParsers(std::string_view text) {
    return nlohmann::json::parse(text).empty() && nlohmann::ordered_json::parse(text).empty();
}

}  // namespace brokerscope
