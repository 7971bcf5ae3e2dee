#include "core/text/exchanges/exchange_report.h"

#include "core/base/strings/text_conversion.h"
#include "core/exchange/exchange_annotation.h"
#include "tests/support/decoding.h"
#include "tests/support/literal_samples.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

Exchange exchangeToReport(std::int16_t apiKey, std::int16_t version, std::shared_ptr<const ByteBuffer> request,
                          const std::string& note = {}) {
    Exchange exchange;
    exchange.apiKey = apiKey;
    exchange.apiVersion = version;
    exchange.request = std::move(request);
    exchange.annotation = std::make_shared<const ExchangeAnnotation>(ExchangeAnnotation{.target = {}, .note = note});
    return exchange;
}

std::string bugReportOf(const Exchange& exchange) {
    return exchangeReport(SchemaRegistry::embedded(), exchange);
}

TEST(ExchangeReport, LeadsWithTheMistakeAndMarksItsByte) {
    // Metadata v9, where the length of "orders" is 6 instead of 7.
    Exchange exchange = exchangeToReport(
        3, 9, testing::bytesOf("00000018 0003 0009 00000000 0000 00 02 06 6f7264657273 00 01 00 00 00"), "since 1.2");
    exchange.requestDiagnostics = 1;
    exchange.malformed = Diagnostic{Severity::Error, MessageId::Other, {"malformed"}, {}, std::string(kRequestPath)};
    const std::string report = bugReportOf(exchange);
    EXPECT_THAT(report,
                StartsWith("## Metadata v9: Malformed request: the length of topics\\[0\\].name lacks the + 1"));
    EXPECT_THAT(report,
                AllOf(HasSubstr("- **Note:** since 1.2\n"), HasSubstr("- **Hint:** "), HasSubstr("marks byte 16.")));
    EXPECT_THAT(report, ContainsRegex("\n    16  06 [^\n]*\n        \\^\\^\n"));
}

TEST(ExchangeReport, TextOfPeersStaysText) {
    Exchange exchange = exchangeToReport(3, 9, testing::hostileRequest()->bytes, "a\n# b <img> http://c www.d.e");
    exchange.clientSoftware = std::make_shared<const std::string>("```\n[x](y)");
    const std::string report = bugReportOf(exchange);
    EXPECT_THAT(report, HasSubstr(R"(- **Note:** a\\x0a\# b \<img\> http\://c www\.d.e)"));
    EXPECT_THAT(report, HasSubstr(R"(- **Software named on this connection:** \`\`\`\\x0a\[x\](y))"));
    const auto isFence = [](const std::string& line) { return line.starts_with("```"); };
    EXPECT_EQ(std::ranges::count_if(splitList(report, "\r\n"), isFence), 2) << report;
}

TEST(ExchangeReport, MasksSecrets) {
    const auto login = testing::bytesOf("0000001a 0024 0001 00000000 0000 0000000c 006170700068756e74657232");
    Exchange token = exchangeToReport(36, 1, testing::bytesOf("0000000c 006170700068756e74657232"));
    token.apiKey.reset();
    token.saslMechanism = "PLAIN";
    for (const Exchange& exchange : {exchangeToReport(36, 1, login), token}) {
        EXPECT_THAT(bugReportOf(exchange),
                    AllOf(HasSubstr("Secrets are masked."), Not(HasSubstr("68 75")), Not(HasSubstr("hunter"))));
    }
}

TEST(ExchangeReport, ShowsAnExcerptOfALargeMessage) {
    Exchange exchange = exchangeToReport(18, 0, testing::bytesOf("0000000a 0012 0000 00000007 ffff"));
    exchange.response = testing::responseWithApis(2000)->bytes;
    EXPECT_THAT(bugReportOf(exchange), AllOf(HasSubstr("12014 bytes, of which 0 to 191 are shown.\n"),
                                             HasSubstr("apiKeys[0].apiKey"), Not(HasSubstr("apiKeys[40]"))));

    ByteBuffer longer = *exchange.response;
    longer.push_back(0);
    exchange.response = testing::sizedSample(longer);
    EXPECT_THAT(bugReportOf(exchange), AllOf(HasSubstr("marks byte 12014."), HasSubstr("apiKeys[1999].apiKey"),
                                             Not(HasSubstr("apiKeys[0].apiKey"))));
}

}  // namespace
}  // namespace brokerscope
