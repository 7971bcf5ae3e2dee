#include "tests/gui/connected_window.h"

#include "tests/support/spoken_step.h"
#include "ui/forms/draft_tree.h"
#include "ui/hexview/hex_view.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/workspace/actions.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QAction>
#include <QButtonGroup>
#include <QMenu>
#include <QTableView>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

#include <gmock/gmock.h>

#include <set>

namespace brokerscope {
namespace {

// What a user can put the keyboard focus on now. Parts of a box or field hand theirs on.
std::vector<QWidget*> focusableWidgets(const QWidget& window) {
    std::vector<QWidget*> found;
    for (QWidget* widget : window.findChildren<QWidget*>()) {
        if (widget->isVisible() && widget->isEnabled() && widget->focusPolicy() != Qt::NoFocus &&
            widget->focusProxy() == nullptr && !widget->objectName().startsWith(QLatin1String("qt_"))) {
            found.push_back(widget);
        }
    }
    return found;
}

// Of buttons that exclude each other Tab reaches the chosen one, the arrow keys the others.
bool isReachedByArrows(const QWidget& widget) {
    const auto* button = qobject_cast<const QAbstractButton*>(&widget);
    return button != nullptr && button->isCheckable() && !button->isChecked() &&
           (button->autoExclusive() || (button->group() != nullptr && button->group()->exclusive()));
}

std::string described(const QWidget& widget) {
    return std::string(widget.metaObject()->className()) + " below " +
           (widget.parentWidget() != nullptr ? widget.parentWidget()->metaObject()->className() : "nothing");
}

QString accessibleName(QWidget& widget) {
    QAccessibleInterface* interface = QAccessible::queryAccessibleInterface(&widget);
    return interface != nullptr ? interface->text(QAccessible::Name) : QString();
}

class AccessibleWindow : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        compose(3, 9);
        const auto sent = sendAndWait();
        ASSERT_TRUE(sent);
        ASSERT_TRUE(waitUntil([&] { return m_window.traffic().model().indexOf(sent->id).isValid(); }));
        m_window.traffic().choose(sent->id);
    }
};

TEST_F(AccessibleWindow, EveryWidgetThatTakesTheFocusHasAName) {
    for (const Page page : kPages) {
        m_window.showPage(page);
        const auto widgets = focusableWidgets(m_window);
        EXPECT_GT(widgets.size(), 5U);
        for (QWidget* widget : widgets) {
            EXPECT_FALSE(accessibleName(*widget).isEmpty())
                << described(*widget) << " on " << pageName(page).toStdString();
        }
    }
}

// Orca takes a border for a window, and ignores the focus in a window that is not active.
TEST_F(AccessibleWindow, NoControlIsInsideABorder) {
    for (const Page page : kPages) {
        m_window.showPage(page);
        for (QWidget* widget : focusableWidgets(m_window)) {
            for (auto* part = QAccessible::queryAccessibleInterface(widget); part != nullptr; part = part->parent()) {
                EXPECT_NE(part->role(), QAccessible::Border) << described(*widget);
            }
        }
    }
}

TEST_F(AccessibleWindow, FieldsAndBytesAreSpokenWithTheirValues) {
    m_window.showPage(Page::Compose);
    const QAccessibleInterface* form = QAccessible::queryAccessibleInterface(m_window.findChild<DraftTree*>());
    QStringList cells;
    for (int index = 0; index < form->childCount(); ++index) {
        cells.append(form->child(index)->text(QAccessible::Name));
    }
    EXPECT_TRUE(cells.contains(u"AllowAutoTopicCreation: false")) << cells.join(u'|').toStdString();
    m_window.findChild<Actions*>()->action(ActionId::FocusBytes)->trigger();
    auto* bytes = qobject_cast<HexView*>(m_window.focusWidget());
    ASSERT_NE(bytes, nullptr);
    bytes->goTo(0);
    QTest::keyClick(bytes, Qt::Key_Right);
    EXPECT_EQ(testing::spokenStep(*bytes), "byte 1: 00, size");
}

TEST_F(AccessibleWindow, WhatActionsBringUpHasNames) {
    const auto expectNames = [this] {
        for (QWidget* widget : focusableWidgets(m_window)) {
            EXPECT_FALSE(accessibleName(*widget).isEmpty()) << described(*widget);
        }
    };
    const AnswerViews& views = m_window.compose().response().views();
    for (const Inspector::View view :
         {Inspector::View::Json, views.tableView(), views.diffView(), views.timingView()}) {
        m_window.compose().response().inspector().setView(view);
        expectNames();
    }
    using enum ActionId;
    for (const ActionId id :
         {ShowHistory, ShowCollection, EditJson, SendAtAllVersions, RepeatRequest, EditBytes, FindInMessage,
          ShowStatistics, ReplayRecording, EditShortcuts, EditSettings, ShowUserGuide}) {
        m_window.findChild<Actions*>()->action(id)->trigger();
        expectNames();
    }
}

TEST_F(AccessibleWindow, AnExchangeLeadsToItsLayoutInTheReference) {
    m_window.showPage(Page::Traffic);
    QTest::keyClick(&m_window, Qt::Key_F1, Qt::ShiftModifier);
    ReferenceDefinition& definition = m_window.reference().definition();
    EXPECT_EQ(definition.version(), 9);
    definition.showField(QStringLiteral("IsrNodes"), true);
    EXPECT_EQ(definition.layoutView().currentIndex().data().toString(), QStringLiteral("IsrNodes"));
}

TEST_F(AccessibleWindow, EveryPartOfTheReferenceHasNames) {
    m_window.showPage(Page::Reference);
    for (const char* part : {"api:Metadata", "definition:RecordBatch", "errors", "records:__consumer_offsets",
                             "primitives:ARRAY", "partition", "lesson:tag-section"}) {
        m_window.reference().showTarget(*ReferenceTarget::fromText(QString::fromLatin1(part)));
        for (QWidget* widget : focusableWidgets(m_window)) {
            EXPECT_FALSE(accessibleName(*widget).isEmpty()) << described(*widget) << " of " << part;
        }
    }
}

TEST_F(AccessibleWindow, TabReachesEveryWidgetThatTakesIt) {
    m_window.activateWindow();
    for (const Page page : kPages) {
        m_window.showPage(page);
        std::set<const QWidget*> missing;
        for (const QWidget* widget : focusableWidgets(m_window)) {
            if ((widget->focusPolicy() & Qt::TabFocus) != 0 && !isReachedByArrows(*widget)) {
                missing.insert(widget);
            }
        }
        for (std::size_t presses = 4 * missing.size(); presses > 0 && !missing.empty(); --presses) {
            QWidget* focused = m_window.focusWidget() != nullptr ? m_window.focusWidget() : &m_window;
            QTest::keyClick(focused, Qt::Key_Tab);
            missing.erase(m_window.focusWidget());
        }
        for (const QWidget* widget : missing) {
            ADD_FAILURE() << described(*widget) << " is not reached on " << pageName(page).toStdString();
        }
    }
}

TEST_F(AccessibleWindow, AWholeRoundWithoutAMouse) {
    QTest::keyClick(&m_window, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
    QTest::keyClicks(m_window.focusWidget(), QStringLiteral("ListGroups"));
    QTest::keyClick(m_window.focusWidget(), Qt::Key_Down);
    QTest::keyClick(m_window.focusWidget(), Qt::Key_Down);
    EXPECT_EQ(m_window.compose().apiKey(), 16);
    std::shared_ptr<const Exchange> answered;
    QObject::connect(&m_window.compose(), &ComposePage::answered, &m_window,
                     [&answered](const SendResult& result) { answered = result.exchange; });
    QTest::keyClick(&m_window, Qt::Key_Return, Qt::ControlModifier);
    ASSERT_TRUE(waitUntil([&answered] { return answered != nullptr; }));
    EXPECT_EQ(answered->apiKey, 16);
    QTest::keyClick(&m_window, Qt::Key_3, Qt::ControlModifier);
    EXPECT_EQ(m_window.page(), Page::Traffic);
}

}  // namespace
}  // namespace brokerscope
