#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace brokerscope {

// Names some values of an option that also takes others, for the completions.
void suggestWords(CLI::Option* option, const std::vector<std::string>& words);

// The values that its validator accepts, or those of suggestWords().
std::vector<std::string> wordsOf(const CLI::Option& option);
std::string valueNameOf(const CLI::Option& option);  // "FILE"; empty: it is a flag
std::string rangeOf(const CLI::Option& option);      // "1 to 9"; empty: it has none
// With their dashes, the short ones first.
std::vector<std::string> namesOf(const CLI::Option& option);

// The options of a command without those of the program, and without hidden ones.
std::vector<const CLI::Option*> ownOptions(const CLI::App& command);

}  // namespace brokerscope
