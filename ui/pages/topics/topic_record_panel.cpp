#include "ui/pages/topics/topic_record_panel.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/record_groups_panel.h"
#include "ui/pages/topics/ruler/ruler_batches.h"
#include "ui/pages/topics/state/key_history_panel.h"
#include "ui/pages/topics/tab_row.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/json_colours.h"
#include "ui/widgets/segmented_control.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalBlocker>

namespace brokerscope {

TopicRecordPanel::TopicRecordPanel(const SchemaRegistry& registry, const TopicRowsModel& rows, QWidget* parent)
    : QWidget(parent)
    , m_rows(rows)
    , m_tabs(new TabRow({tr("Fields"), tr("JSON"), tr("Batch"), tr("History of this key"), tr("Committed past")},
                        tr("Record view"), this))
    , m_writing(new SegmentedControl({tr("Text"), tr("JSON"), tr("Hex")}, m_tabs))
    , m_location(new ElidedLabel({}, ElidedLabel::Rank::Muted, m_tabs))
    , m_ruler(new BatchRuler(this))
    , m_batchFacts(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_openCommitted(new QPushButton(this))
    , m_inspector(new RecordInspector(registry, this))
    , m_text(new QPlainTextEdit(this))
    , m_history(new KeyHistoryPanel(this))
    , m_groups(new RecordGroupsPanel(this)) {
    setUpText();
    m_location->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    m_tabs->row().addWidget(m_writing);
    m_tabs->row().addWidget(m_location);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_tabs);
    layout->addWidget(m_ruler);
    layout->addWidget(m_batchFacts);
    for (QWidget* view : QWidgetList{m_inspector, m_text, m_history, m_groups}) {
        view->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);  // or the tabs would move with the view
        layout->addWidget(view, 1);
    }
    m_batchFacts->setContentsMargins(Metrics::Margin, 0, Metrics::Margin, 0);
    m_openCommitted->setAccessibleName(tr("Open the record at the committed offset"));
    m_inspector->bytesPane().strip().addButton(m_openCommitted);
    connect(m_openCommitted, &QPushButton::clicked, this,
            [this] { Q_EMIT committedRecordRequested(CommittedRecord(*m_reading.committed)); });
    connect(&m_tabs->tabs(), &QTabBar::currentChanged, this, &TopicRecordPanel::showView);
    connect(m_inspector, &RecordInspector::batchNeeded, this, [this] { setView(View::Batch); });
    connect(m_ruler, &BatchRuler::batchChosen, this, [this](const SharedTopicPiece& piece, quint32 row) {
        if (row < piece->rows.size()) {
            Q_EMIT placeRequested({piece, &piece->rows[row]});
        }
    });
    show({});
}

void TopicRecordPanel::setUpText() {
    m_writing->setAccessibleName(tr("Key and value format"));
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    followMonospaceFont(*m_text);
    addJsonColours(*m_text);
    m_text->document()->setDocumentMargin(Metrics::Margin);
    m_text->setAccessibleName(tr("Selected record"));
    m_text->setPlaceholderText(tr("Select a record to see its key, value and headers."));
    connect(m_writing, &SegmentedControl::currentIndexChanged, this, &TopicRecordPanel::showText);
    connect(m_writing, &SegmentedControl::currentIndexChanged, this, [this] { m_isWritingChosen = true; });
}

void TopicRecordPanel::setView(View view) {
    m_tabs->tabs().setCurrentIndex(static_cast<int>(view));
}

TopicRecordPanel::View TopicRecordPanel::view() const {
    return static_cast<View>(m_tabs->tabs().currentIndex());
}

void TopicRecordPanel::showView() {
    const bool isBatch = view() == View::Batch;
    const bool hasBytes = isBatch || view() == View::Fields;
    m_inspector->setVisible(hasBytes);
    m_ruler->setVisible(isBatch);
    m_text->setVisible(view() == View::Json);
    m_writing->setVisible(view() == View::Json);
    m_history->setVisible(view() == View::History);
    m_groups->setVisible(view() == View::Groups);
    m_inspector->setWholeBatch(isBatch);
    RulerBatches around = isBatch ? batchesAround(m_rows, m_place) : RulerBatches();
    m_ruler->setBatches(std::move(around.batches), around.current);
    // The batch is opened when it is looked at.
    if (hasBytes && m_reading.batch != nullptr && m_inspector->document() == nullptr) {
        const TopicRowContext& topic = m_rows.context();
        DocumentContext context{.registry = topic.registry, .limits = topic.limits};
        context.topic = topic.decodedAs.empty() ? topic.topic : topic.decodedAs;
        context.payloads = topic.payloads;
        m_inspector->showRecord(std::make_shared<OpenDocument>(m_reading.batch, context), m_place.row->record,
                                !topic.decodedAs.empty());
    }
    showBatchFacts();
}

void TopicRecordPanel::showBatchFacts() {
    constexpr int kMaxNameWidth = 330;
    const bool isBatch = m_place.isValid() && (view() == View::Batch || m_place.batch().isFaulty);
    m_batchFacts->setText(isBatch ? batchSentence(m_place.batch(), m_rows.state(m_place.batch())) : QString());
    m_batchFacts->setVisible(isBatch);
    m_openCommitted->setVisible(m_reading.committed && !isBatch);
    if (const auto& record = m_reading.committed) {
        QString topic =
            fontMetrics().elidedText(visibleText(record->topic), Qt::ElideMiddle, scaledToFont(kMaxNameWidth));
        m_openCommitted->setText(tr("Open %1-%2 @ %3")
                                     .arg(topic.replace(u'&', QStringLiteral("&&")), QString::number(record->partition),
                                          QString::number(record->offset)));
    }
}

std::shared_ptr<SharedHistory> TopicRecordPanel::historyOf(const TopicRowsModel::Place& place) {
    if (!place.isValid() || m_rows.context().decodedAs.empty()) {
        m_shared.reset();
    } else if (m_shared == nullptr || !m_shared->holds(place, m_rows.context(), m_rows.pieces())) {
        m_shared = std::make_shared<SharedHistory>(m_rows.context(), place.batch().partition, m_rows.pieces());
    }
    return m_shared;
}

void TopicRecordPanel::showHistory() {
    m_history->setCoverage(m_rows.coverage(), m_rows.evictedCount() > 0);
    m_history->show(m_place, historyOf(m_place));
}

QString TopicRecordPanel::group() const {
    return m_place.isValid() ? QString::fromUtf8(m_place.piece->text(m_place.row->group)) : QString();
}

QString TopicRecordPanel::text() const {
    return m_text->toPlainText();
}

void TopicRecordPanel::show(const TopicRowsModel::Place& place) {
    const TopicRowContext& context = m_rows.context();
    m_work.cancel();
    m_isWritingChosen = std::exchange(m_topic, context.topic) == context.topic && m_isWritingChosen;
    m_place = place;
    m_reading = {};
    m_inspector->showRecord(nullptr, 0, false);
    m_inspector->setEmptyText(place.isValid() ? QString() : tr("Select a record to see its fields and bytes."));
    m_text->clear();
    showHistory();
    constexpr int kHistoryTab = static_cast<int>(View::History);
    if (const bool hasHistory = !context.decodedAs.empty(); hasHistory != m_tabs->tabs().isTabVisible(kHistoryTab)) {
        setView(View::Fields);
        m_tabs->tabs().setTabVisible(kHistoryTab, hasHistory);
        m_tabs->tabs().setTabVisible(static_cast<int>(View::Groups), !hasHistory);
        m_tabs->tabs().updateGeometry();
    }
    m_groups->showRecord({context.topic, place.isValid() ? place.batch().partition : -1},
                         place.isValid() ? place.row->offset : -1);
    m_location->setText(place.isValid()
                            ? QStringLiteral("%1-%2 @ %3")
                                  .arg(QString::fromStdString(context.topic), QString::number(place.batch().partition),
                                       QString::number(place.row->offset))
                            : QString());
    showView();
    if (place.isValid()) {
        m_work.start(
            this, [place, context](const CancelToken& cancel) { return readTopicRecord(place, context, cancel); },
            [this](const TopicRecordReading& reading) { showReading(reading); });
    }
}

void TopicRecordPanel::showReading(const TopicRecordReading& reading) {
    m_reading = reading;
    if (!m_isWritingChosen) {
        const QSignalBlocker detected(m_writing);
        const bool isStructured = reading.isJson || reading.hasSchema || !m_rows.context().decodedAs.empty();
        m_writing->setCurrentIndex(static_cast<int>(isStructured ? RecordWriting::Json : RecordWriting::Text));
    }
    m_inspector->setEmptyText(reading.failure);
    showText();
    showView();
}

void TopicRecordPanel::showText() {
    m_text->setPlainText(m_reading.failure.isEmpty()
                             ? m_reading.texts[static_cast<std::size_t>(m_writing->currentIndex())]
                             : m_reading.failure);
}

}  // namespace brokerscope
