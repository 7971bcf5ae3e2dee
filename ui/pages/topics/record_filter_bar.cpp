#include "ui/pages/topics/record_filter_bar.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/unknown_results_bar.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kTypingMs = 250;
constexpr int kMaxGroupListWidth = 420;

}  // namespace

RecordFilterBar::RecordFilterBar(TopicRowsModel& model, QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_groups(new QComboBox(this))
    , m_field(new FilterField(tr("Filter records"), topicRowVocabulary(), this))
    , m_folding(new QCheckBox(tr("Fold runs of commits"), this))
    , m_count(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_offer(new QPushButton(this))
    , m_unknown(new UnknownResultsBar(this)) {
    m_groups->setAccessibleName(tr("Group"));
    m_groups->setToolTip(tr("Show the records of one group"));
    m_groups->addItem(tr("All groups"));
    m_folding->setChecked(true);
    m_typing.setSingleShot(true);
    m_typing.setInterval(kTypingMs);
    connect(m_field, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &RecordFilterBar::apply);
    connect(m_groups, &QComboBox::activated, this,
            [this] { setFilter(m_search.isGroupTyped ? QString() : m_field->text(), group()); });
    connect(m_folding, &QCheckBox::toggled, &model, &TopicRowsModel::setFolding);
    connect(m_offer, &QPushButton::clicked, this, &RecordFilterBar::takeOffer);
    connect(m_unknown, &UnknownResultsBar::filterRequested, this,
            [this](const QString& text) { setFilter(text, group()); });
    connect(&model, &TopicRowsModel::lookedOn, this, &RecordFilterBar::listLoadedGroups);
    connect(&model, &TopicRowsModel::lookedOn, this, &RecordFilterBar::showCount);
    connect(&model, &TopicRowsModel::coverageChanged, this, &RecordFilterBar::showCount);
    auto* controls = new QHBoxLayout;
    controls->addWidget(m_groups);
    controls->addWidget(m_field, 1);
    controls->addWidget(m_folding);
    auto* result = new QHBoxLayout;
    result->addWidget(m_count, 1);
    result->addWidget(m_offer);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing / 2);
    layout->addLayout(controls);
    layout->addLayout(result);
    layout->addWidget(m_unknown);
}

void RecordFilterBar::begin() {
    const TopicRowContext& context = m_model.context();
    // A group may be selected before its topic is read.
    if (const std::string previous = std::exchange(m_topic, context.topic);
        previous != m_topic && (!previous.empty() || m_topic.empty())) {
        m_groups->setCurrentIndex(0);
        m_groups->model()->removeRows(1, m_groups->count() - 1);
        m_groupNames.clear();
        m_field->setVocabulary(topicRowVocabulary());
    }
    const bool isOffsets = context.decodedAs == kOffsetsTopic;
    m_groups->setVisible(isOffsets);
    m_folding->setVisible(isOffsets);
    const QString example =
        isOffsets ? QStringLiteral("topic:orders value.offset>100") : QStringLiteral("topic:orders offset>100");
    m_field->setPlaceholderText(
        tr("Filter: %1, any text")
            .arg(context.decodedAs.empty() ? QStringLiteral("value.status:FAILED key~17") : example));
    apply();
}

void RecordFilterBar::setFilter(const QString& text, const QString& group) {
    if (!group.isEmpty()) {
        addGroups({group});
    }
    m_groups->setCurrentIndex(static_cast<int>(m_groupNames.indexOf(group)) + 1);
    m_field->setText(text);
    apply();
}

QString RecordFilterBar::group() const {
    return m_groups->currentData().toString();
}

QString RecordFilterBar::query() const {
    if (group().isEmpty()) {
        return m_field->text();
    }
    const QString ofGroup = QStringLiteral("group:") + quotedForFilter(group());
    return m_field->text().trimmed().isEmpty() ? ofGroup : QStringLiteral("%1 (%2)").arg(ofGroup, m_field->text());
}

void RecordFilterBar::addGroups(const QStringList& groups) {
    int width = m_groups->view()->minimumWidth();
    for (const QString& name : groups) {
        const auto place = std::ranges::lower_bound(m_groupNames, name) - m_groupNames.begin();
        if (!name.isEmpty() && m_groupNames.value(place) != name) {
            m_groupNames.insert(place, name);
            m_groups->insertItem(static_cast<int>(place) + 1, visibleText(name), name);
            width = std::max(width, fontMetrics().horizontalAdvance(name) + (2 * controlHeight()));
        }
    }
    m_groups->view()->setMinimumWidth(std::min(width, scaledToFont(kMaxGroupListWidth)));
    Q_EMIT groupsChanged(m_groupNames);
}

void RecordFilterBar::listLoadedGroups() {
    const auto& loaded = m_model.contents().groups;
    if (std::exchange(m_loadedGroups, loaded.size()) != loaded.size()) {
        QStringList names;
        std::ranges::transform(loaded, std::back_inserter(names), &QString::fromStdString);
        addGroups(names);
    }
}

void RecordFilterBar::apply() {
    m_typing.stop();
    auto filter = parseRowFilter(m_field->text().toStdString(), m_model.context());
    m_field->setProblem(filter ? nullptr : &filter.error());
    m_bareColumn = filter ? QString::fromStdString(bareColumnOf(*filter)) : QString();
    if (filter) {
        m_search = m_model.context().decodedAs == kOffsetsTopic
                       ? RecordSearch::ofOffsets(*filter, m_field->text(), group())
                       : RecordSearch::ofText(*filter, m_field->text());
        if (m_search.isGroupTyped) {
            m_groups->setCurrentIndex(0);
        }
        Q_EMIT applied(*filter);
        m_model.setFilter(std::move(*filter), group().isEmpty() ? std::nullopt : std::optional(group().toStdString()));
    }
    m_groups->setFixedWidth(std::min(fontMetrics().horizontalAdvance(m_groups->currentText()) + (2 * controlHeight()),
                                     scaledToFont(kMaxGroupListWidth)));
    showCount();
}

QString RecordFilterBar::countText() const {
    return m_count->text();
}

void RecordFilterBar::takeOffer() {
    if (!m_bareColumn.isEmpty()) {
        searchAsText();
        return;
    }
    switch (m_summary.offer) {
        case SearchOffer::Stop:
            Q_EMIT stopRequested();
            break;
        case SearchOffer::Continue:
            Q_EMIT continueRequested();
            break;
        case SearchOffer::SearchPartition:
            Q_EMIT searchRequested(m_model.coverage().partition);
            break;
        case SearchOffer::SearchTopic:
            Q_EMIT searchRequested(std::nullopt);
            break;
        case SearchOffer::None:
            break;
    }
}

void RecordFilterBar::searchAsText() {
    const QRegularExpression word(QStringLiteral(R"((?<!\S)(%1)(?!\S))").arg(m_bareColumn),
                                  QRegularExpression::CaseInsensitiveOption);
    setFilter(m_field->text().replace(word, QStringLiteral("text~\\1")), group());
}

void RecordFilterBar::showCount() {
    m_summary = summarizeSearch(m_model, m_search, m_groupNames);
    m_unknown->report(m_search.filter, m_summary.unknown);
    QStringList parts = m_summary.parts;
    if (!m_bareColumn.isEmpty()) {
        parts.append(tr("\"%1\" is a column's name").arg(m_bareColumn));
    }
    m_count->setText(m_field->problem().isEmpty() ? parts.join(QStringLiteral(" · ")) : QString());
    m_count->setVisible(!m_count->text().isEmpty());
    m_offer->setVisible(!m_bareColumn.isEmpty() || m_summary.offer != SearchOffer::None);
    m_offer->setText(m_bareColumn.isEmpty() ? m_summary.offerText : tr("Search as text"));
}

}  // namespace brokerscope
