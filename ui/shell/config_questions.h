#pragma once

#include "core/workbench/connecting/config_import.h"

#include <functional>

class QLineEdit;
class QWidget;

namespace brokerscope {

// Calls `take` with the answer, or else `cancelled`. GUI thread.
void askConfigQuestion(
    QWidget& parent, const ConfigQuestion& question, const std::function<void(const QString&)>& take,
    const std::function<void()>& cancelled = [] {});

// Asks over `parent` what the configuration leaves open, one question at a time, and then calls `done`: at once if
// there is no question or the configuration is invalid, and never if the user cancels. GUI thread.
void withConfigAnswers(QWidget& parent, const ConfigSource& source, const ConfigAnswers& answers,
                       const std::function<void(const ConfigAnswers&)>& done);

// A configuration that is pasted or dropped into the field goes to `take`, and the field keeps its text.
void divertConfigText(QLineEdit& field, const std::function<void(const QString&)>& take);

}  // namespace brokerscope
