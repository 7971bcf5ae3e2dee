#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/comparison_window.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/message/comparison_model.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/traffic/statistics_panel.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/workspace/status_line.h"

#include <QApplication>
#include <QClipboard>
#include <QTest>
#include <QThreadPool>
#include <QTimer>

#include <QTableView>
#include <QToolButton>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// The inspector's work on what a real broker answers, by keys alone.
class Inspecting : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        compose(api_key::kMetadata, 12);
        ASSERT_NE(sendAndWait(), nullptr);
    }
    void press(Qt::Key key, Qt::KeyboardModifiers more = {}) {
        QTest::keyClick(&m_window, key, Qt::ControlModifier | more);
    }
    // Ctrl+F or Ctrl+G, the text, Return; what the line says then.
    std::string ask(Qt::Key key, const QString& text, const FindBar& bar) {
        press(key);
        QTest::keyClicks(m_window.focusWidget(), text);
        QTest::keyClick(m_window.focusWidget(), Qt::Key_Return);
        waitUntil([&] { return !bar.isSearching(); });
        return bar.answer().toStdString();
    }
    QStringList comparedFields() {
        const ComparisonModel& rows = m_window.comparison().view().model();
        waitUntil([&] { return rows.rowCount() > 0; });
        QStringList fields;
        for (const QModelIndex& row : rows.leaves()) {
            fields.append(row.data().toString());
        }
        return fields;
    }

    Inspector& m_answer = m_window.compose().response().inspector();
    RequestPane& m_request = m_window.compose().request();
};

TEST_F(Inspecting, APlaceIsFoundMarkedAndComeBackTo) {
    const FindBar& bar = m_answer.navigator().findBar();
    EXPECT_THAT(ask(Qt::Key_F, QStringLiteral("127.0.0.1"), bar), ::testing::StartsWith("1 of 1 · at byte"));
    EXPECT_EQ(selectedPath(m_answer), QStringLiteral("brokers[0].host"));
    QTest::keyClick(&m_window, Qt::Key_B, Qt::AltModifier);
    EXPECT_EQ(ask(Qt::Key_G, QStringLiteral("0x5"), bar), "at byte 5");
    EXPECT_EQ(selectedPath(m_answer), QStringLiteral("header.correlationId"));
    press(Qt::Key_Down, Qt::ShiftModifier);
    EXPECT_EQ(selectedPath(m_answer), QStringLiteral("brokers[0].host"));
}

TEST_F(Inspecting, ABookmarkIsUndoneUntilSomethingElseIsChanged) {
    const auto count = [this] { return m_answer.navigator().bookmarks().all().size(); };
    DraftModel& draft = m_window.compose().draft();
    m_answer.goToPath(QStringLiteral("brokers[0].host"));
    QTest::keyClick(&m_window, Qt::Key_B, Qt::AltModifier);
    QTest::keyClick(&m_window, Qt::Key_B, Qt::AltModifier);
    ASSERT_EQ(count(), 0U);
    press(Qt::Key_Z);
    EXPECT_EQ(count(), 1U);
    press(Qt::Key_Z);
    EXPECT_EQ(count(), 0U);
    press(Qt::Key_Z, Qt::ShiftModifier);
    EXPECT_EQ(count(), 1U);
    const ByteBuffer before = m_request.frame();
    draft.editor().addElement(draft.indexOfPath(QStringLiteral("topics")));
    ASSERT_NE(m_request.frame(), before);
    press(Qt::Key_Z);
    EXPECT_EQ(m_request.frame(), before);
    QTest::keyClick(&m_window, Qt::Key_B, Qt::AltModifier);
    m_request.editFrame(ByteBuffer(before.begin(), before.end() - 1));
    press(Qt::Key_Z);
    EXPECT_EQ(m_request.frame(), before);
    EXPECT_EQ(count(), 0U);
}

TEST_F(Inspecting, TheRequestIsMeantWhereTheKeyboardIsInItsBytes) {
    trigger(m_window, ActionId::FocusRequest);
    trigger(m_window, ActionId::FocusBytes);
    EXPECT_EQ(ask(Qt::Key_F, QStringLiteral("brokerscope"), m_request.navigator().findBar()), "1 of 1 · at byte 14");
    EXPECT_FALSE(m_answer.navigator().findBar().isVisible());
    QTest::keyClick(&m_window, Qt::Key_B, Qt::AltModifier);
    EXPECT_EQ(m_request.navigator().bookmarks().all().size(), 1U);
    press(Qt::Key_M);
    m_window.compose().setVersion(9);
    press(Qt::Key_M, Qt::ShiftModifier);
    EXPECT_TRUE(comparedFields().contains(QStringLiteral("Version")));
}

TEST_F(Inspecting, WhatAVersionChangesInTheBytesIsMarkedUntilTheNextEdit) {
    const std::vector<ByteSpan>& marked = m_request.bytes().changed();
    press(Qt::Key_Left);
    press(Qt::Key_Left);
    ASSERT_TRUE(waitUntil([&] { return !marked.empty(); }));
    const auto isMarked = [&](std::uint64_t offset) {
        return std::ranges::any_of(marked,
                                   [&](const ByteSpan& span) { return span.offset <= offset && offset < span.end(); });
    };
    EXPECT_TRUE(isMarked(7)) << "the version";
    EXPECT_FALSE(isMarked(14)) << "the client id";
    EXPECT_TRUE(isMarked(m_request.frame().size() - 3)) << "includeClusterAuthorizedOperations, up to version 10";
    m_window.compose().setVersion(8);
    ASSERT_TRUE(waitUntil([&] { return !marked.empty(); }));
    EXPECT_TRUE(isMarked(25)) << "the count of topics, which is no longer compact";
    m_window.compose().setVersion(12);
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    EXPECT_TRUE(marked.empty()) << "where it began";
    m_window.compose().setVersion(8);
    ASSERT_TRUE(waitUntil([&] { return !marked.empty(); }));
    DraftModel& draft = m_window.compose().draft();
    draft.setData(draft.indexOfPath(QStringLiteral("header.clientId")), QStringLiteral("other"));
    EXPECT_TRUE(marked.empty());
}

TEST_F(Inspecting, TheAnswersOfTwoVersionsAreCompared) {
    press(Qt::Key_M);
    press(Qt::Key_Right);
    ASSERT_EQ(sendAndWait()->apiVersion, 13);
    press(Qt::Key_M, Qt::ShiftModifier);
    EXPECT_TRUE(comparedFields().contains(QStringLiteral("ErrorCode"))) << "which version 13 has added";
}

// Results come by the event loop, which does not run between asking and cancelling.
TEST_F(Inspecting, ComparingAndCountingAreCancelledFromTheStatusLine) {
    const auto cancel = [this](const char16_t* activity) {
        for (QToolButton* job : m_window.statusLine().findChildren<QToolButton*>()) {
            if (job->text().startsWith(QStringView(activity)) && !job->isHidden()) {
                job->click();
                QThreadPool::globalInstance()->waitForDone();
                QCoreApplication::processEvents();
                return job->isHidden();
            }
        }
        return false;
    };
    ComparisonView& comparison = m_window.comparison().view();
    comparison.compare({{}, m_request.bytes().document()}, {{}, m_answer.document()});
    EXPECT_TRUE(cancel(u"comparing"));
    EXPECT_FALSE(comparison.isComparing());
    EXPECT_EQ(comparison.model().rowCount(), 0);

    m_window.traffic().tools().showStatistics();
    EXPECT_TRUE(cancel(u"counting"));
    EXPECT_EQ(m_window.traffic().tools().statistics().table().model()->rowCount(), 0);
}

TEST_F(Inspecting, RowsAndOffsetsAreChosenAndBytesCopied) {
    m_window.setHexOptions({});
    QTest::keyClick(&m_window, Qt::Key_F9);
    const int first = hexOf(m_answer).options().columns;
    QTest::keyClick(&m_window, Qt::Key_F9);
    QTest::keyClick(&m_window, Qt::Key_F9, Qt::ShiftModifier);
    EXPECT_EQ(hexOf(m_answer).options(), (HexOptions{(first + 8) % 40, HexOffsets::Decimal}));
    EXPECT_EQ(hexOf(m_request).options(), hexOf(m_answer).options());
    m_answer.goToPath(QStringLiteral("header.correlationId"));
    QTimer::singleShot(0, &m_window, [this] {
        chooseEntry(m_answer.bytesPane(), "Base64");
        QApplication::activePopupWidget()->close();
    });
    press(Qt::Key_C, Qt::ShiftModifier);
    EXPECT_EQ(QGuiApplication::clipboard()->text(), QStringLiteral("AA9CQQ==")) << "1 000 001";
}

TEST_F(Inspecting, TheEvidenceOfAGroupIsSearchedAsWell) {
    m_window.showPage(Page::Groups);
    GroupTables& tables = m_window.groups().tables();
    tables.showEvidence(QStringLiteral("an answer"), m_answer.document());
    tables.setTable(GroupTables::Table::Members);
    press(Qt::Key_G);
    EXPECT_EQ(tables.table(), GroupTables::Table::Evidence);
    EXPECT_FALSE(tables.inspector().navigator().findBar().isHidden());
}

}  // namespace
}  // namespace brokerscope
