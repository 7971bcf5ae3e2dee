#pragma once

#include "ui/shell/main_window.h"

#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {

inline void waitUntilOpened(MainWindow& window) {
    EXPECT_TRUE(QTest::qWaitFor([&window] { return !window.workspace().isOpening(); }, 60'000));
}

// Returns when the page has the source; it may still be reading.
inline void openSource(MainWindow& window, const QStringList& paths, Page page) {
    window.workspace().open(paths, page);
    waitUntilOpened(window);
}

}  // namespace brokerscope
