#pragma once

#include "core/value/node_ref.h"
#include "core/value/value_tree.h"
#include "ui/models/base/entity_names.h"
#include "ui/selection/selection_link.h"

#include <QWidget>

#include <memory>
#include <optional>

class QAction;
class QStackedWidget;

namespace brokerscope {

class BytesPane;
class EmptyPage;
class FieldTree;
class JsonPane;
class MessageNavigator;
class OpenDocument;
class RecordsPane;
class RepairBar;
class SchemaRegistry;
class SegmentedControl;
class TitleBar;
class ValueTreeModel;

// Tree, bytes and explanation of one message, joined both ways: a row frames its bytes, a byte opens and selects its
// deepest row; its records as a table. Finds text, hex and names of fields, and goes to offsets. The same widget on
// every page. GUI thread.
class Inspector : public QWidget {
    Q_OBJECT

public:
    enum class View { TreeAndHex, Json, Records };

    // The registry must outlive it.
    explicit Inspector(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setDocument(std::shared_ptr<OpenDocument> document);  // null: as clear()
    const std::shared_ptr<OpenDocument>& document() const;
    std::shared_ptr<const ValueTree> tree() const;
    void clear();
    void setNames(const EntityNames& names);
    // The line above the views, left of their switch: what is shown, how it went and what more is known of it.
    TitleBar& titleBar() const { return *m_bar; }
    SegmentedControl& viewSwitch() const { return *m_switch; }
    void setEmptyText(const QString& text);  // shown while there is no message
    EmptyPage& emptyPage() const { return *m_empty; }
    void setView(View view);
    View view() const;
    void focusView();
    void showNextView();  // around the end
    void addBelowTitle(QWidget* widget);
    View addView(const QString& name, QWidget* view, std::optional<View> before = {});  // takes it over
    void keepWithoutMessage(View view);  // that one has something to show even where there is none

    SelectionLink* link() const { return m_link; }
    BytesPane& bytesPane() { return *m_bytes; }
    MessageNavigator& navigator() const { return *m_navigator; }
    FieldTree& fieldTree() { return *m_tree; }
    RecordsPane& recordsPane() { return *m_records; }
    // Selects the field of that path; nothing happens where there is none.
    void goToPath(const QString& path);
    // Selects the first error: an error code in an answer, else what could not be read. Nothing happens without one.
    void goToFirstError();
    // Secrets of this and of later messages are shown, or hidden again; at first they are hidden.
    void showSecrets(bool shown);
    bool showsSecrets() const;

Q_SIGNALS:
    // For the status line: path, offset and size of what is under the mouse; empty where there is nothing.
    void pathHovered(const QString& text);
    void shownChanged();  // another message, or another view of it

private:
    void setUpViews();
    void setUpActions();
    void updateFirstError();
    void updateShownPage();
    NodeRef firstError() const;

    const SchemaRegistry& m_registry;
    SelectionLink* m_link = nullptr;
    ValueTreeModel* m_model = nullptr;
    FieldTree* m_tree = nullptr;
    BytesPane* m_bytes = nullptr;
    JsonPane* m_json = nullptr;
    RecordsPane* m_records = nullptr;
    MessageNavigator* m_navigator = nullptr;
    QStackedWidget* m_stack = nullptr;
    SegmentedControl* m_switch = nullptr;
    TitleBar* m_bar = nullptr;
    RepairBar* m_repairs = nullptr;
    EmptyPage* m_empty = nullptr;
    QAction* m_secrets = nullptr;
    QAction* m_firstError = nullptr;
    std::optional<View> m_keptView;
    QList<View> m_order{View::TreeAndHex, View::Json, View::Records};  // in the switch
};

}  // namespace brokerscope
