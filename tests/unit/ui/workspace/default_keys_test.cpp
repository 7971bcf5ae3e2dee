#include "ui/widgets/behaviour/default_keys.h"

#include "ui/widgets/tables/row_keys.h"
#include "ui/workspace/action_specs.h"

#include <gtest/gtest.h>

#include <set>

namespace brokerscope {
namespace {

TEST(DefaultKeys, OnAMacEveryKeyExistsAndNoneTypesACharacter) {
    std::set<std::string> written;
    for (const ActionSpec& spec : actionSpecs()) {
        written.insert(spec.shortcut);
    }
    for (const RowKeys::Spec& spec : RowKeys::specs()) {
        written.insert(spec.usual);
    }
    written.erase("");
    const std::set<Qt::Key> missing{Qt::Key_Insert,   Qt::Key_Delete, Qt::Key_PageUp,
                                    Qt::Key_PageDown, Qt::Key_Home,   Qt::Key_End};
    std::set<QKeySequence> taken;
    for (const std::string& text : written) {
        const QKeySequence keys = defaultKeys(text.c_str(), QOperatingSystemVersion::MacOS);
        ASSERT_EQ(keys.count(), 1) << text;
        EXPECT_FALSE(missing.contains(keys[0].key())) << text;
        const bool isCharacter = keys[0].key() < Qt::Key_Escape;
        EXPECT_TRUE(!isCharacter || keys[0].keyboardModifiers().testAnyFlags(Qt::ControlModifier | Qt::MetaModifier))
            << text;
        EXPECT_TRUE(taken.insert(keys).second) << text;
        EXPECT_EQ(defaultKeys(text.c_str(), QOperatingSystemVersion::Windows),
                  QKeySequence(QString::fromStdString(text)));
    }
}

}  // namespace
}  // namespace brokerscope
