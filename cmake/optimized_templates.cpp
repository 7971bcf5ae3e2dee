// An unoptimized program spends its start-up in the JSON parser, and much of the rest in strings and vectors. The
// linker keeps the first copy of a template, so brokerscope_program() puts these optimized ones before the libraries.
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::uint8_t>;
template class std::vector<std::int32_t>;
template class std::vector<std::int64_t>;
template class std::vector<std::uint64_t>;
template class std::vector<std::string>;

namespace brokerscope {

// Never called.
bool instantiateJsonParsers(std::string_view text) {
    return nlohmann::json::parse(text).empty() && nlohmann::ordered_json::parse(text).empty();
}

}  // namespace brokerscope
