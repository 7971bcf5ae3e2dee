#include "core/base/strings/utc_time.h"
#include "core/capture/log_lines/log_time.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kThirdOfJanuary2026 = 1'767'398'400'000;

TEST(LogTime, ReadsWhatLayoutsWriteAndGuessesNoDate) {
    using enum LogTime::Form;
    for (const auto& [text, expected, form] :
         {std::tuple{"26/01/02 03:04:05 INFO", "2026-01-02T03:04:05.000Z", NoZone},
          {"02.01.2026 03:04:05,6", "2026-01-02T03:04:05.600Z", NoZone},
          {"12/31/2025 12:04:05 AM", "2025-12-31T00:04:05.000Z", NoZone},
          {"01/02/2026 3:04:05 PM", "1970-01-01T15:04:05.000Z", Clock},
          {"[2025-11-17] [19:30:00.125] INFO", "2025-11-17T19:30:00.125Z", NoZone},
          {"2025-11-17 | 19:30:00 | INFO", "2025-11-17T19:30:00.000Z", NoZone},
          {"Dec 31 03:04:05 host", "2025-12-31T03:04:05.000Z", NoYear},
          {"2026-01-02 03:04:05 - INFO", "2026-01-02T03:04:05.000Z", NoZone},
          {"2026-01-02 03:04:05 GMT+02:00", "2026-01-02T01:04:05.000Z", Complete},
          {R"({"epochSecond":1767398400,"nanoOfSecond":7000000})", "2026-01-03T00:00:00.007Z", Complete},
          {"1767398400123456789,", "2026-01-03T00:00:00.123Z", Complete}}) {
        const LogTime time = findLogTime(text, kThirdOfJanuary2026).value_or(LogTime());
        EXPECT_EQ(utcTime(time.ms), expected) << text;
        EXPECT_EQ(time.form, form) << text;
    }
    EXPECT_FALSE(findLogTime("worker-1767398400 25:04:05", kThirdOfJanuary2026));
}

}  // namespace
}  // namespace brokerscope
