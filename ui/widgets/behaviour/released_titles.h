#pragma once

#include <QStringList>

namespace brokerscope {

// Column widths are stored under the name of their table and the title of their column. Returns `title`, followed by
// the titles that it replaced, under which an earlier release may have stored a width. Add a pair when rewording one.
QStringList storedTitlesOf(const QString& title);

}  // namespace brokerscope
