#pragma once

#include "core/text_logs/text_logs.h"

#include <QString>

namespace brokerscope {

// What was read of text logs and assumed about them, in a few sentences however many they are.
QString logSourcesText(const std::vector<TextLogReport>& logs);

}  // namespace brokerscope
