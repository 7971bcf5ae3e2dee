#pragma once

#include <QKeySequence>
#include <QOperatingSystemVersion>

namespace brokerscope {

// A default shortcut on a system. `portable` is how it is written for Linux and Windows.
QKeySequence defaultKeys(const char* portable,
                         QOperatingSystemVersion::OSType system = QOperatingSystemVersion::currentType());

}  // namespace brokerscope
