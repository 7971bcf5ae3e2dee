// Prints a JSON object for each sample frame, with its bytes as "hex" and its literal under the name of each language.
#include "core/text/field_literal.h"
#include "core/value/json_object.h"
#include "tests/support/literal_samples.h"

#include <iostream>

namespace brokerscope {
namespace {

void printLiterals(const std::shared_ptr<const ValueTree>& tree) {
    using enum SourceLanguage;
    std::string line;
    {
        JsonObject object(line);
        object.add("hex", toHex(*tree->bytes));
        for (const auto& [name, language] :
             {std::pair{"go", Go}, {"java", Java}, {"python", Python}, {"rust", Rust}, {"c", C}}) {
            object.add(name, fieldLiteral({tree, {BufferId::Main, 0, tree->bytes->size()}}, {}, language));
        }
    }
    std::cout << line << '\n';
}

void printSamples() {
    constexpr std::uint16_t kApisInOneJavaArray = 680;
    constexpr std::uint16_t kApisBeyondJavaMethod = 2000;
    constexpr std::size_t kDigitsOfCutFrame = 180;
    printLiterals(testing::hostileRequest());
    printLiterals(testing::responseWithApis(kApisInOneJavaArray));
    printLiterals(testing::responseWithApis(kApisBeyondJavaMethod));
    for (const std::string_view hex : {testing::kPlainProduceHex, testing::kGzipProduceHex,
                                       testing::kPlainProduceHex.substr(0, kDigitsOfCutFrame)}) {
        printLiterals(
            decodeRequestFrame(SchemaRegistry::embedded(), std::make_shared<const ByteBuffer>(fromHex(hex).value())));
    }
}

}  // namespace
}  // namespace brokerscope

int main() {  // NOLINT(bugprone-exception-escape): an exception fails the test
    brokerscope::printSamples();
}
