#include "ui/shell/shortcuts_panel.h"

#include "ui/widgets/message_bar.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/text_table.h"

#include <QKeyEvent>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kKeysColumn = 2;

// Others are needed for typing and for moving about.
bool mayBeShortcut(QKeyCombination keys) {
    return (keys.keyboardModifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) != 0 ||
           (keys.key() >= Qt::Key_F1 && keys.key() <= Qt::Key_F35);
}

// Takes the first combination at once, and leaves Return and Escape to the dialog.
class ShortcutField : public QKeySequenceEdit {
public:
    // `usual`: the keys that the selected action has by itself, which are taken whatever they are.
    ShortcutField(std::function<QKeySequence()> usual, QWidget* parent)
        : QKeySequenceEdit(parent), m_usual(std::move(usual)) {}

protected:
    void keyPressEvent(QKeyEvent* event) override {
        if (mayBeShortcut(event->keyCombination()) || QKeySequence(event->keyCombination()) == m_usual()) {
            QKeySequenceEdit::keyPressEvent(event);
        } else {
            event->ignore();
        }
        if (!keySequence().isEmpty()) {
            Q_EMIT editingFinished();
        }
    }

private:
    std::function<QKeySequence()> m_usual;
};

}  // namespace

ShortcutsPanel::ShortcutsPanel(std::vector<Shortcut> shortcuts, QWidget* parent)
    : QWidget(parent)
    , m_shortcuts(std::move(shortcuts))
    , m_rows(new TextTable({{"menu", tr("Menu")}, {"action", tr("Action")}, {"shortcut", tr("Shortcut")}}, 0, 0, this))
    , m_messages(new MessageBar(this)) {
    m_messages->takeUndoKey();
    for (const Shortcut& shortcut : m_shortcuts) {
        m_rows->addTexts({shortcut.menu, shortcut.name, shortcut.keys.toString(QKeySequence::NativeText)});
    }
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(makeFilter());
    m_table = m_rows->makeView("actions", tr("Actions"), this);
    m_table->selectRow(0);
    layout->addWidget(m_table, 1);
    layout->addLayout(makeEditor());
    layout->addWidget(m_messages);
}

void ShortcutsPanel::restoreDefaults() {
    m_messages->showMessage(StatusKind::Info, tr("Default shortcuts restored."));
    offerUndo(m_shortcuts);
    for (int row = 0; row < m_rows->rowCount(); ++row) {
        setKeys(row, m_shortcuts[static_cast<std::size_t>(row)].usual);
    }
}

QWidget* ShortcutsPanel::makeFilter() {
    auto* filter = new SearchField(tr("Filter by action or shortcut"), this);
    connect(filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        for (int row = m_rows->rowCount() - 1; row >= 0; --row) {
            const Shortcut& one = m_shortcuts[static_cast<std::size_t>(row)];
            const bool isFound =
                (one.menu + one.name + m_rows->item(row, kKeysColumn)->text()).contains(text, Qt::CaseInsensitive);
            m_table->setRowHidden(row, !isFound);
            if (isFound) {
                m_table->selectRow(row);
            }
        }
    });
    return filter;
}

QLayout* ShortcutsPanel::makeEditor() {
    auto* field = new ShortcutField(
        [this] { return m_shortcuts[static_cast<std::size_t>(m_table->currentIndex().row())].usual; }, this);
    field->setAccessibleName(tr("New shortcut"));
    field->setToolTip(tr("Press a key with Ctrl or Alt, or a function key"));
    connect(field, &QKeySequenceEdit::editingFinished, this, [this, field] {
        if (const QKeySequence keys = field->keySequence(); !keys.isEmpty()) {
            field->clear();
            assign(keys);
        }
    });
    auto* none = new QPushButton(tr("Remove shortcut"), this);
    none->setAutoDefault(false);
    connect(none, &QPushButton::clicked, this, [this] { assign({}); });
    auto* row = new QHBoxLayout;
    row->addWidget(new QLabel(field->accessibleName(), this));
    row->addWidget(field, 1);
    row->addWidget(none);
    return row;
}

void ShortcutsPanel::setKeys(int row, const QKeySequence& keys) {
    m_shortcuts[static_cast<std::size_t>(row)].keys = keys;
    m_rows->item(row, kKeysColumn)->setText(keys.toString(QKeySequence::NativeText));
}

void ShortcutsPanel::assign(const QKeySequence& keys) {
    const int selected = m_table->currentIndex().row();
    const bool isUsual = keys == m_shortcuts[static_cast<std::size_t>(selected)].usual;
    const std::vector<Shortcut> before = m_shortcuts;
    QStringList others;
    for (int row = 0; row < m_rows->rowCount() && !keys.isEmpty(); ++row) {
        const Shortcut& other = m_shortcuts[static_cast<std::size_t>(row)];
        // A command of rows may share its usual keys with an action.
        if (other.keys == keys && row != selected && !(isUsual && other.usual == keys)) {
            others.append(other.name);
            setKeys(row, {});
        }
    }
    if (others.isEmpty()) {
        m_messages->showMessage(StatusKind::Info,
                                tr("Shortcut of “%1” changed.").arg(before[static_cast<std::size_t>(selected)].name));
    } else {
        m_messages->showMessage(StatusKind::Warning, tr("Shortcut removed from “%1”.").arg(others.join(tr("” and “"))));
    }
    offerUndo(before);
    setKeys(selected, keys);
}

void ShortcutsPanel::offerUndo(const std::vector<Shortcut>& before) {
    connect(m_messages->addUndo(), &QPushButton::clicked, this, [this, before] {
        m_messages->clear();
        for (int row = 0; row < m_rows->rowCount(); ++row) {
            setKeys(row, before[static_cast<std::size_t>(row)].keys);
        }
    });
}

ChangedShortcuts ShortcutsPanel::changed(ChangedShortcuts all) const {
    for (const Shortcut& shortcut : m_shortcuts) {
        all.remove(shortcut.id);
        if (shortcut.keys != shortcut.usual) {
            all.insert(shortcut.id, shortcut.keys.toString());
        }
    }
    return all;
}

}  // namespace brokerscope
