#pragma once

#include "core/schema/definitions/api_keys.h"
#include "core/value/node_lookup.h"
#include "tests/gui/connected_window.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/models/base/roles.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/widgets/message_bar.h"
#include <QApplication>
#include <QLineEdit>
#include <QTest>
#include <QTreeView>
#include <algorithm>
#include <stdexcept>

namespace brokerscope {

// A connected window whose Compose page is edited with the keyboard.
class TypingWindow : public ConnectedWindow {
protected:
    static constexpr const char* kOffsetPath = "topics[0].partitions[0].fetchOffset";
    static constexpr const char* kRecordsPath = "topicData[0].partitionData[0].records";
    static constexpr const char* kValuePath = "topicData[0].partitionData[0].records[0].records[0].value";

    // Replaces the text of an editor, key by key. QTest::keyClicks() takes only ASCII.
    static void type(QWidget& editor, const QString& text) {
        QTest::keyClick(&editor, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&editor, Qt::Key_Backspace);
        for (const QChar character : text) {
            QKeyEvent press(QEvent::KeyPress, Qt::Key_unknown, Qt::NoModifier, character);
            QCoreApplication::sendEvent(&editor, &press);
        }
        if (QWidget* completions = QApplication::activePopupWidget()) {
            completions->hide();
        }
    }

    static void typeIntoCell(QAbstractItemView& view, const QModelIndex& cell, const QString& text,
                             Qt::Key end = Qt::Key_Return) {
        view.setCurrentIndex(cell);
        QTest::keyClick(&view, Qt::Key_F2);
        QWidget* editor = view.indexWidget(cell);
        ASSERT_NE(editor, nullptr);
        type(editor->focusProxy() != nullptr ? *editor->focusProxy() : *editor, text);
        QTest::keyClick(editor, end);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        ASSERT_EQ(view.indexWidget(cell), nullptr);
    }

    template <typename Widget>
    static Widget& named(const QWidget& parent, const char* name) {
        const auto all = parent.findChildren<Widget*>();
        const auto found = std::ranges::find_if(
            all, [name](const Widget* one) { return one->accessibleName().startsWith(QLatin1String(name)); });
        if (found == all.end()) {
            throw std::invalid_argument(name);
        }
        return **found;
    }

    static NodeRef findPath(const NodeRef& node, const char* path) {
        NodeRef found = node.path() == path ? node : NodeRef();
        for (std::size_t i = 0; i < node.childCount() && !found.isValid(); ++i) {
            found = findPath(node.child(i), path);
        }
        return found;
    }

    ComposePage& page() { return m_edited->compose(); }
    QTreeView& form() { return *page().request().form().view(); }
    QModelIndex field(const char* path) {
        return page().draft().indexOfPath(QLatin1String(path)).siblingAtColumn(TreeColumn::Value);
    }
    std::string shown(const char* path) { return field(path).data().toString().toStdString(); }
    std::string entered(const char* path) { return field(path).data(Qt::EditRole).toString().toStdString(); }
    void open(const char* api, int version) { compose(m_window.registry().apiByName(api)->key, version); }

    void typeIntoField(const char* path, const QString& text, Qt::Key end = Qt::Key_Return) {
        page().request().form().goTo(QLatin1String(path));
        typeIntoCell(form(), form().currentIndex(), text, end);
    }

    // Why the request cannot be sent; empty: it can.
    std::string blocker() { return page().makeRequest() ? std::string() : shownBlocker(); }
    // A problem of the JSON is shown in its view.
    std::string shownBlocker() {
        const MessageBar& json = page().request().json().messages();
        return (json.isVisible() ? QStringLiteral("JSON: ") + json.cause() : page().messages().cause()).toStdString();
    }

    MainWindow* m_edited = &m_window;  // a test of restarts has windows of its own
};

}  // namespace brokerscope
