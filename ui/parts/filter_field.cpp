#include "ui/parts/filter_field.h"

#include "core/value/filter/filter.h"
#include "core/value/filter/filter_completion.h"
#include "ui/models/base/value_format.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/behaviour/popup_click.h"
#include "ui/widgets/problem_label.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QKeyEvent>
#include <QRegularExpression>
#include <QStandardItemModel>

namespace brokerscope {
namespace {

constexpr std::size_t kMostOffers = 30;
constexpr qsizetype kMaxRecentFilters = 20;
constexpr int kTextRole = Qt::UserRole + 1;

}  // namespace

FilterField::FilterField(const QString& placeholder, FilterVocabulary vocabulary, QWidget* parent)
    : SearchField(placeholder, parent)
    , m_vocabulary(std::move(vocabulary))
    , m_completer(new QCompleter(this))
    , m_items(new QStandardItemModel(this))
    , m_outline(new ProblemOutline(*this))
    , m_problem(new ProblemLabel(*this)) {
    m_completer->setModel(m_items);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_completer->setCompletionRole(kTextRole);
    m_completer->setWidget(this);
    m_completer->setMaxVisibleItems(kMaxRecentFilters);
    passClicksThrough(*m_completer->popup());
    connect(this, &QLineEdit::editingFinished, this, &FilterField::addToRecent);
    connect(this, &QLineEdit::textEdited, this, &FilterField::offer);
    connect(m_completer, qOverload<const QModelIndex&>(&QCompleter::activated), this,
            [this](const QModelIndex& index) { insert(index.data(kTextRole).toString()); });
}

QStringList FilterField::offers() const {
    QStringList texts;
    for (int row = 0; row < m_items->rowCount(); ++row) {
        texts.append(m_items->index(row, 0).data(kTextRole).toString());
    }
    return texts;
}

// The language counts in bytes, the field in UTF-16 units.
void FilterField::offer() {
    const QByteArray text = this->text().toUtf8();
    const auto cursor = static_cast<std::size_t>(this->text().left(cursorPosition()).toUtf8().size());
    const FilterCompletion completion =
        completeFilter({text.constData(), static_cast<std::size_t>(text.size())}, cursor, m_vocabulary, kMostOffers);
    m_begin = static_cast<int>(QString::fromUtf8(text.left(static_cast<qsizetype>(completion.begin))).size());
    m_offersRecent = false;
    m_items->clear();
    for (const FilterOffer& one : completion.offers) {
        const QString offered = QString::fromStdString(one.text);
        const QString about = QString::fromStdString(one.about);
        auto* item =
            new QStandardItem(visibleText(about.isEmpty() ? offered : QStringLiteral("%1  %2").arg(offered, about)));
        item->setData(offered, kTextRole);
        m_items->appendRow(item);
    }
    const bool isTyped = cursor > completion.begin;
    if (m_items->rowCount() == 0 || !isTyped || !hasFocus()) {
        m_completer->popup()->hide();
        return;
    }
    QRect place = cursorRect();
    place.setWidth(m_completer->popup()->sizeHintForColumn(0) + 30);
    m_completer->complete(place);
}

QString FilterField::recentKey() const {
    return m_vocabulary.hasMessagePaths ? QStringLiteral("filters/records") : QStringLiteral("filters/exchanges");
}

QStringList FilterField::recent() const {
    const KeptSizes* stored = KeptSizes::above(*this);
    return stored != nullptr ? QString::fromUtf8(stored->all().value(recentKey())).split(u'\n', Qt::SkipEmptyParts)
                             : QStringList();
}

void FilterField::addToRecent() {
    const QString filter = text().trimmed();
    KeptSizes* stored = KeptSizes::above(*this);
    if (stored == nullptr || filter.isEmpty() || filter.contains(u'\n') ||
        !Filter::parse(filter.toStdString(), m_vocabulary)) {
        return;
    }
    QStringList filters = recent();
    filters.removeAll(filter);
    filters.prepend(filter);
    stored->keep(recentKey(), filters.mid(0, kMaxRecentFilters).join(u'\n').toUtf8());
}

void FilterField::offerRecent() {
    m_offersRecent = true;
    m_items->clear();
    for (const QString& filter : recent()) {
        auto* item = new QStandardItem(filter);
        item->setData(filter, kTextRole);
        m_items->appendRow(item);
    }
    if (m_items->rowCount() > 0) {
        m_completer->complete();
    }
}

void FilterField::mouseReleaseEvent(QMouseEvent* event) {
    SearchField::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && text().isEmpty()) {
        offerRecent();
    }
}

void FilterField::insert(const QString& text) {
    if (m_offersRecent) {
        setText(text);
        return;
    }
    const QString before = this->text().left(m_begin) + text;
    setText(before + this->text().mid(cursorPosition()));
    setCursorPosition(static_cast<int>(before.size()));
    offer();
}

// The offers go first; the text stays.
void FilterField::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && m_completer->popup()->isVisible()) {
        m_completer->popup()->hide();
    } else if (event->key() == Qt::Key_Down && event->modifiers().testFlag(Qt::AltModifier)) {
        offerRecent();
    } else {
        SearchField::keyPressEvent(event);
    }
}

void FilterField::setProblem(const Error* error) {
    QString problem = error != nullptr ? QString::fromStdString(error->text()) : QString();
    if (error != nullptr && error->where) {
        const QString before = QString::fromUtf8(text().toUtf8().left(static_cast<qsizetype>(error->where->offset)));
        problem = tr("column %1: %2").arg(before.size() + 1).arg(problem);
    }
    m_outline->setProblem(problem);
    m_problem->setProblem(problem);
}

QString quotedForFilter(const QString& text) {
    QString escaped = text;
    escaped.replace(QLatin1Char('\\'), QLatin1String("\\\\")).replace(QLatin1Char('"'), QLatin1String("\\\""));
    return QLatin1Char('"') + escaped + QLatin1Char('"');
}

QString narrowedBy(const QString& filter, const QString& test) {
    const bool hasOr = filter.contains(QRegularExpression(QStringLiteral("(?i)\\bor\\b|\\|\\|")));
    const QString before = hasOr ? u'(' + filter.trimmed() + u')' : filter.trimmed();
    return (before + u' ' + test).trimmed();
}

}  // namespace brokerscope
