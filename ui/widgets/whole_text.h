#pragma once

#include <QLineEdit>

#include <limits>

namespace brokerscope {

// A line edit cuts what it is given after 32 767 characters, and says nothing. One that holds a value must not.
inline void keepWholeText(QLineEdit& line) {
    line.setMaxLength(std::numeric_limits<int>::max());
}

}  // namespace brokerscope
