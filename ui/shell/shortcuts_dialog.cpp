#include "ui/shell/shortcuts_dialog.h"

#include "ui/widgets/first_size.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/text_table.h"

#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kShortcutsSize(620, 620);
constexpr int kKeysColumn = 2;

// Others are needed for typing and for moving about.
bool mayBeShortcut(QKeyCombination keys) {
    return (keys.keyboardModifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) != 0 ||
           (keys.key() >= Qt::Key_F1 && keys.key() <= Qt::Key_F35);
}

// Takes the first combination at once, and leaves Return and Escape to the dialog.
class ShortcutField : public QKeySequenceEdit {
public:
    // `usual`: the keys that the chosen action has by itself, which are taken whatever they are.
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

ShortcutsDialog::ShortcutsDialog(std::vector<Shortcut> shortcuts, QWidget* parent)
    : QDialog(parent)
    , m_shortcuts(std::move(shortcuts))
    , m_rows(new TextTable({tr("Menu"), tr("Action"), tr("Keys")}, 0, 0, this))
    , m_messages(new MessageBar(this)) {
    setWindowTitle(tr("Shortcuts"));
    m_messages->takeUndoKey();
    for (const Shortcut& shortcut : m_shortcuts) {
        m_rows->addTexts({shortcut.menu, shortcut.name, shortcut.keys.toString(QKeySequence::NativeText)});
    }
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(makeFilter());
    m_table = m_rows->makeView(tr("Actions"), this);
    m_table->selectRow(0);
    layout->addWidget(m_table, 1);
    layout->addLayout(makeEditor());
    layout->addWidget(m_messages);
    auto* buttons =
        new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel | QDialogButtonBox::RestoreDefaults, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons->button(QDialogButtonBox::RestoreDefaults), &QPushButton::clicked, this, [this] {
        m_messages->showMessage(StatusKind::Info, tr("All actions have their usual keys."));
        offerUndo(m_shortcuts);
        for (int row = 0; row < m_rows->rowCount(); ++row) {
            setKeys(row, m_shortcuts[static_cast<std::size_t>(row)].usual);
        }
    });
    layout->addWidget(buttons);
    resize(firstSize(kShortcutsSize, *this));
}

QWidget* ShortcutsDialog::makeFilter() {
    auto* filter = new SearchField(tr("Filter by action or keys"), this);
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

QLayout* ShortcutsDialog::makeEditor() {
    auto* field = new ShortcutField(
        [this] { return m_shortcuts[static_cast<std::size_t>(m_table->currentIndex().row())].usual; }, this);
    field->setAccessibleName(tr("New keys"));
    field->setToolTip(tr("With Ctrl or Alt, or a function key"));
    connect(field, &QKeySequenceEdit::editingFinished, this, [this, field] {
        if (const QKeySequence keys = field->keySequence(); !keys.isEmpty()) {
            field->clear();
            assign(keys);
        }
    });
    auto* none = new QPushButton(tr("No keys"), this);
    none->setAutoDefault(false);
    connect(none, &QPushButton::clicked, this, [this] { assign({}); });
    auto* row = new QHBoxLayout;
    row->addWidget(new QLabel(field->accessibleName(), this));
    row->addWidget(field, 1);
    row->addWidget(none);
    return row;
}

void ShortcutsDialog::setKeys(int row, const QKeySequence& keys) {
    m_shortcuts[static_cast<std::size_t>(row)].keys = keys;
    m_rows->item(row, kKeysColumn)->setText(keys.toString(QKeySequence::NativeText));
}

void ShortcutsDialog::assign(const QKeySequence& keys) {
    const int chosen = m_table->currentIndex().row();
    const bool isUsual = keys == m_shortcuts[static_cast<std::size_t>(chosen)].usual;
    const std::vector<Shortcut> before = m_shortcuts;
    QStringList others;
    for (int row = 0; row < m_rows->rowCount() && !keys.isEmpty(); ++row) {
        const Shortcut& other = m_shortcuts[static_cast<std::size_t>(row)];
        // A command of rows may share its usual keys with an action.
        if (other.keys == keys && row != chosen && !(isUsual && other.usual == keys)) {
            others.append(other.name);
            setKeys(row, {});
        }
    }
    if (others.isEmpty()) {
        m_messages->showMessage(StatusKind::Info,
                                tr("The keys of “%1” are changed.").arg(before[static_cast<std::size_t>(chosen)].name));
    } else {
        const QString said = others.size() == 1 ? tr("“%1” had these keys, and has none now.")
                                                : tr("“%1” had these keys, and have none now.");
        m_messages->showMessage(StatusKind::Warning, said.arg(others.join(tr("” and “"))));
    }
    offerUndo(before);
    setKeys(chosen, keys);
}

void ShortcutsDialog::offerUndo(const std::vector<Shortcut>& before) {
    connect(m_messages->addUndo(), &QPushButton::clicked, this, [this, before] {
        m_messages->clear();
        for (int row = 0; row < m_rows->rowCount(); ++row) {
            setKeys(row, before[static_cast<std::size_t>(row)].keys);
        }
    });
}

ChangedShortcuts ShortcutsDialog::changed() const {
    ChangedShortcuts all;
    for (const Shortcut& shortcut : m_shortcuts) {
        if (shortcut.keys != shortcut.usual) {
            all.insert(shortcut.id, shortcut.keys.toString());
        }
    }
    return all;
}

}  // namespace brokerscope
