#include "core/text/annotated_hex.h"
#include "tests/unit/ui/models/fetched_records.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/visible_parts.h"

#include <QPushButton>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <map>
#include <random>
#include <regex>

namespace brokerscope {
namespace {

using TreePointer = std::shared_ptr<const ValueTree>;

std::string hexWithLength(const std::string& hex) {
    return fmt::format("{:08x}{}", hex.size() / 2, hex);
}

std::string mixedBatches() {
    return testing::batchHex(0, 0, {"one", "two"}) + testing::batchHex(1, 2, {"three"}) +
           std::string(testing::kC051_0) + testing::batchHex(0, 9, {"a longer value, over several rows of bytes"});
}

// The field that `--format annotated` names for each byte of the message itself. A structure's version has no node,
// so it belongs to the field around it.
std::map<std::uint64_t, std::string> annotatedFields(const TreePointer& tree) {
    const NestedOpener opener(SchemaRegistry::embedded(), {}, {});
    const std::regex line(R"(^ *(\d+)([ >]) ((?:[0-9a-f]{2} ?)+) *(\S*(?: > \S+)*)( \(tags\))?.*)");
    std::map<std::uint64_t, std::string> fields;
    std::string label;
    writeAnnotatedHexWithRecords(NodeRef::root(tree), {}, {},
                                 [&](std::string_view view) {
                                     const std::string text(view);
                                     std::smatch parts;
                                     if (!std::regex_match(text, parts, line)) {
                                         return;
                                     }
                                     label = parts.length(4) > 0 ? parts.str(4) : label;
                                     const bool isDecompressed =
                                         parts.str(2) == ">" && label.find(" > ") == std::string::npos;
                                     if (isDecompressed || label.ends_with(" > version")) {
                                         return;
                                     }
                                     for (std::int64_t i = 0; i < (parts.length(3) + 1) / 3; ++i) {
                                         fields[std::stoull(parts.str(1)) + i] =
                                             std::regex_replace(label, std::regex(" > "), ".");
                                     }
                                 },
                                 {&opener});
    return fields;
}

class UnopenedBytes : public ::testing::Test {
protected:
    UnopenedBytes() {
        inspector.resize(1100, 600);
        inspector.show();
        EXPECT_TRUE(QTest::qWaitForWindowExposed(&inspector));
    }
    void TearDown() override { QThreadPool::globalInstance()->waitForDone(); }

    void show(const TreePointer& tree) {
        inspector.clear();
        inspector.setDocument(testing::documentOf(tree));
    }
    void settle() {
        EXPECT_TRUE(QTest::qWaitFor([this] { return !inspector.bytesPane().isOpening(); }));
    }
    HexView& hex() { return inspector.bytesPane().hexView(); }
    const OpenDocument& visible() { return *hex().findChild<VisibleParts*>()->document(); }
    NodeRef selected() { return inspector.document()->nodeOf(inspector.link()->selection()); }

    // The annotated format leaves out the records field before a batch, and the batch's own before a record.
    std::string selectedAsAnnotated() {
        const std::string path = inspector.document()->fullPath(selected());
        return std::regex_replace(std::regex_replace(path, std::regex(R"(.*\.batches\[)"), "batches["),
                                  std::regex(R"(\.records\.records)"), ".records");
    }

    void expectClicksToAgree(const TreePointer& tree, const std::string& innerField) {
        constexpr int kClicks = 25;
        const auto fields = annotatedFields(tree);
        ASSERT_EQ(fields.size(), tree->bytes->size());
        std::vector<std::uint64_t> offsets{
            std::ranges::find_if(fields, [&](const auto& field) { return field.second == innerField; })->first};
        std::mt19937 random(static_cast<unsigned>(fields.size()));
        std::generate_n(std::back_inserter(offsets), kClicks, [&] { return random() % fields.size(); });
        for (const std::uint64_t offset : offsets) {
            show(tree);
            hex().ensureVisible(offset);
            QTest::mouseClick(hex().viewport(), Qt::LeftButton, {}, hex().byteRect(offset).center());
            settle();
            EXPECT_EQ(selectedAsAnnotated(), fields.at(offset)) << "byte " << offset;
        }
    }

    // The bytes are found by their hex.
    void expectAClickToSelectVersion(const TreePointer& tree, std::string_view versionAndMore) {
        show(tree);
        const std::uint64_t offset = asText(*tree->bytes).find(asText(*fromHex(versionAndMore)));
        hex().ensureVisible(offset + 1);
        QTest::mouseClick(hex().viewport(), Qt::LeftButton, {}, hex().byteRect(offset + 1).center());
        settle();
        EXPECT_EQ(hex().framed().offset, offset);
        EXPECT_EQ(hex().framed().length, 2U);
        EXPECT_EQ(inspector.fieldTree().currentIndex().siblingAtColumn(0).data().toString().toStdString(), "version");
        EXPECT_THAT(inspector.bytesPane().strip().explanation().toPlainText().toStdString(),
                    ::testing::StartsWith("version"));
    }

    Inspector inspector{SchemaRegistry::embedded()};
};

TEST_F(UnopenedBytes, AClickInAFetchResponseSelectsTheAnnotatedField) {
    expectClicksToAgree(testing::fetched("orders", mixedBatches()), "batches[0].records[1].headers[0].key");
}

TEST_F(UnopenedBytes, AClickInAProduceRequestSelectsTheAnnotatedField) {
    expectClicksToAgree(
        testing::decodeBody("ProduceRequest", 3,
                            "ffff ffff 00007530 00000001 000174 00000001 00000000" + hexWithLength(mixedBatches())),
        "batches[3].records[0].value");
}

TEST_F(UnopenedBytes, AClickInAJoinGroupRequestSelectsTheAnnotatedField) {
    const std::string subscription =
        "0001 00000001 00066f7264657273 ffffffff 00000001 000174 00000002 00000000 00000001";
    expectClicksToAgree(testing::decodeBody("JoinGroupRequest", 0,
                                            "000167 00002710 0000 0008636f6e73756d6572 00000001 000572616e6765" +
                                                hexWithLength(toHex(*fromHex(subscription)))),
                        "protocols[0].metadata.ownedPartitions[0].partitions[1]");
}

TEST_F(UnopenedBytes, AClickInASyncGroupResponseSelectsTheAnnotatedField) {
    expectClicksToAgree(testing::decodeBody("SyncGroupResponse", 5,
                                            "00000000 0000 09636f6e73756d6572 0672616e6765"
                                            "1f 0000 00000001 00066f7264657273 00000002 00000000 00000001 ffffffff 00"),
                        "assignment.assignedPartitions[0].topic");
}

TEST_F(UnopenedBytes, AClickOnTheVersionOfANestedStructureSelectsTheVersion) {
    expectAClickToSelectVersion(
        testing::decodeBody("SyncGroupResponse", 5,
                            "00000000 0000 09636f6e73756d6572 0672616e6765"
                            "1f 0000 00000001 00066f7264657273 00000002 00000000 00000001 ffffffff 00"),
        "0000 00000001 00066f");
    expectAClickToSelectVersion(testing::decodeBody("JoinGroupRequest", 0,
                                                    "000167 00002710 0000 0008636f6e73756d6572 00000001 000572616e6765"
                                                    "00000012 0000 00000001 00066f7264657273 ffffffff"),
                                "0000 00000001 00066f");
}

TEST_F(UnopenedBytes, WhatIsInViewIsHighlightedWithoutBeingKept) {
    std::string batches;
    for (int i = 0; i < 300; ++i) {
        batches += testing::batchHex(0, i, {"value"});
    }
    show(testing::fetched("orders", batches));
    ASSERT_TRUE(QTest::qWaitFor([this] { return inspector.document()->parts().size() == 2; }));
    const std::string_view bytes = asText(*inspector.tree()->bytes);
    for (const std::uint64_t offset :
         {bytes.find("value"), bytes.find("value", bytes.size() / 2), bytes.rfind("value")}) {
        hex().ensureVisible(offset);
        settle();
        EXPECT_EQ(visible().nodeAt(BufferId::Main, offset).path(), "records[0].value");
        EXPECT_LT(visible().parts().size(), 40U);
    }
    EXPECT_EQ(inspector.document()->parts().size(), 2U);
}

TEST_F(UnopenedBytes, ACompressedBatchIsDecompressedByOneClickOnly) {
    show(testing::fetched("orders", testing::batchHex(1, 5, {"value"})));
    ASSERT_TRUE(QTest::qWaitFor([this] { return inspector.document()->parts().size() == 2; }));
    settle();
    EXPECT_EQ(visible().buffers().size(), 1U);
    const auto buttons = hex().findChildren<QPushButton*>();
    const auto shown = std::ranges::find_if(buttons, &QWidget::isVisible);
    ASSERT_NE(shown, buttons.end());
    EXPECT_EQ((*shown)->text(), QStringLiteral("Decompress gzip"));
    QTest::mouseClick(*shown, Qt::LeftButton);
    settle();
    EXPECT_NE(inspector.bytesPane().buffer(), BufferId::Main);
    EXPECT_EQ(selected().path(), "records[0]");
}

TEST_F(UnopenedBytes, OnlyTheMessageAndOneBatchHaveATab) {
    std::string batches;
    for (int i = 0; i < 4; ++i) {
        batches += testing::batchHex(1, i, {"value"});
    }
    show(testing::fetched("orders", batches));
    const NodeRoute set = routeTo(*inspector.document(), testing::nodeAt(inspector.tree(), testing::kRecordsPath));
    for (const std::size_t batch : {0U, 1U, 3U, 2U}) {
        constexpr std::size_t kRecordsField = 13;
        inspector.bytesPane().selectField({set.front(), {0, batch, kRecordsField}, {0, 0}});
        settle();
    }
    const QTabBar& tabs = *inspector.bytesPane().findChild<QTabBar*>();
    EXPECT_EQ(tabs.count(), 2);
    EXPECT_EQ(tabs.tabText(tabs.currentIndex()), QStringLiteral("Batch at offset 2 · gzip"));
}

TEST_F(UnopenedBytes, ABatchThatGivesNoBytesStaysInView) {
    const std::string batch = testing::batchHex(4, 0, {"value"});
    show(testing::fetched("orders", batch.substr(0, 2 * (61 + 6))));
    ASSERT_TRUE(QTest::qWaitFor([this] { return inspector.document()->parts().size() == 2; }));
    settle();
    ASSERT_FALSE(hex().findChildren<QPushButton*>().isEmpty());
    hex().findChildren<QPushButton*>().last()->click();
    settle();
    EXPECT_EQ(inspector.bytesPane().buffer(), BufferId::Main);
    EXPECT_EQ(selected().path(), "batches[0].records");
    EXPECT_EQ(hex().findChildren<QPushButton*>().last()->text(), QStringLiteral("Cut off or damaged"));
}

TEST_F(UnopenedBytes, AHoverEndsWithItsDocument) {
    show(testing::fetched("orders", testing::kC028_0));
    const QSignalSpy paths(&inspector, &Inspector::pathHovered);
    Q_EMIT hex().byteHovered(10);
    ASSERT_FALSE(inspector.link()->hovered().isEmpty());
    inspector.setDocument(testing::documentOf(testing::fetched("others", testing::kC028_0)));
    EXPECT_TRUE(inspector.link()->hovered().isEmpty());
    EXPECT_EQ(paths.last().first().toString(), QString());
}

}  // namespace
}  // namespace brokerscope
