#pragma once

// QCustomPlot, for the sources of this folder. Its header uses the words that the project's builds leave undefined.
#define signals Q_SIGNALS
#define slots Q_SLOTS
#define foreach(variable, container) for (variable : container)
#include <qcustomplot.h>
#undef signals
#undef slots
#undef foreach
