#include "ui/workspace/quick_go.h"
#include "core/investigation/pasted_text.h"

#include "ui/models/base/value_format.h"
#include "ui/style/icons.h"
#include "ui/widgets/behaviour/popup_click.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QScrollBar>
#include <QStandardItemModel>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kVisibleEntries = 14;
constexpr std::size_t kMostOffered = 200;

}  // namespace

QuickGo::QuickGo(QWidget* parent)
    : SearchField(tr("Search everywhere"), parent)
    , m_entries(new QStandardItemModel(this))
    , m_completer(new QCompleter(m_entries, this)) {
    m_completer->setWidget(this);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_completer->setMaxVisibleItems(kVisibleEntries);
    passClicksThrough(*m_completer->popup());
    connect(m_completer, qOverload<const QModelIndex&>(&QCompleter::activated), this,
            [this](const QModelIndex& index) { take(index.row()); });
    connect(this, &SearchField::resultsWanted, this,
            [this] { take(std::max(m_completer->popup()->currentIndex().row(), 0)); });
    connect(this, &QLineEdit::textChanged, this, [this] {
        if (!std::exchange(m_isTyping, !text().isEmpty())) {
            Q_EMIT destinationsWanted();
        }
        offer();
    });
}

void QuickGo::setDestinations(std::vector<Destination> destinations) {
    m_destinations = std::move(destinations);
    offer();
}

QStringList QuickGo::offers() const {
    QStringList texts;
    for (int row = 0; row < std::ssize(m_offered); ++row) {
        texts.append(m_entries->item(row)->text());
    }
    return texts;
}

void QuickGo::offer() {
    const QString typed = text().simplified();
    const QStringList words = typed.split(u' ', Qt::SkipEmptyParts);
    m_offered.clear();
    for (const Destination& one : m_destinations) {
        const auto has = [&one](const QString& word) {
            return one.name.contains(word, Qt::CaseInsensitive) || one.detail.contains(word, Qt::CaseInsensitive);
        };
        const bool hasRequiredWord =
            one.requiredWord.isEmpty() || words.contains(one.requiredWord, Qt::CaseInsensitive);
        if (!words.isEmpty() && hasRequiredWord && std::ranges::all_of(words, has)) {
            m_offered.push_back(&one);
        }
    }
    std::ranges::stable_sort(m_offered, std::greater(), [&](const Destination* one) {
        const bool begins = one->name.startsWith(typed, Qt::CaseInsensitive);
        return std::tuple{(begins && one->name.size() == typed.size()) || one->detail.endsWith(u' ' + typed), begins,
                          one->name.contains(typed, Qt::CaseInsensitive),
                          words.contains(one->name, Qt::CaseInsensitive)};
    });
    m_offered.resize(std::min(m_offered.size(), kMostOffered));
    if (m_offered.empty() && isKnownErrorText(SchemaRegistry::embedded(), typed.toStdString())) {
        m_explanation = {tr("Explain this error"), tr("known error"), QStringLiteral("search"),
                         [this, typed] { Q_EMIT explanationWanted(typed); }};
        m_offered.push_back(&m_explanation);
    }
    QList<QStandardItem*> items;
    for (const Destination* one : m_offered) {
        items.append(new QStandardItem(icon(one->icon, IconRole::Muted),
                                       visibleText(QStringLiteral("%1 · %2").arg(one->name, one->detail))));
    }
    if (items.isEmpty() && !words.isEmpty()) {
        items.append(new QStandardItem(tr("No matches")));
        items.last()->setEnabled(false);
    }
    m_entries->clear();
    m_entries->appendColumn(items);
    if (items.isEmpty() || !hasFocus()) {
        m_completer->popup()->hide();
    } else {
        const QAbstractItemView& list = *m_completer->popup();
        QRect place = rect();
        place.setLeft(
            std::min(0, width() - list.sizeHintForColumn(0) - 2 * list.verticalScrollBar()->sizeHint().width()));
        m_completer->complete(place);
        m_completer->popup()->setCurrentIndex(m_completer->completionModel()->index(0, 0));
    }
}

void QuickGo::take(int row) {
    if (row >= 0 && row < std::ssize(m_offered)) {
        // When the list has closed, and has given the keyboard back.
        QMetaObject::invokeMethod(this, m_offered[static_cast<std::size_t>(row)]->go, Qt::QueuedConnection);
        clear();
        clearFocus();
    }
}

}  // namespace brokerscope
