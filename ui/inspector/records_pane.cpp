#include "ui/inspector/records_pane.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/batch_checker.h"
#include "core/exchange/document/record_node.h"
#include "ui/inspector/record_full_text.h"
#include "ui/inspector/record_row_delegate.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/copied_values.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/models/message/record_table_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QHeaderView>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr std::size_t kMostSets = 200;
constexpr int kHeaderBorders = 3;  // pixels
constexpr int kMostSpans = 1000;   // rows of remarks that are drawn over several columns

QTableView* makeTable(RecordTableModel& model, QWidget* parent) {
    QTableView* table = makePlainTable(model, "records", RecordsPane::tr("Records"), parent);
    table->setFrameShape(QFrame::NoFrame);
    useCompactRows(*table);
    table->setItemDelegate(new RecordRowDelegate(table));
    growColumns(*table).setStretchedColumn(RecordTableModel::ValueColumn);
    return table;
}

// At the right end of the header of Value, where it costs no row.
void placeRecordFormat(const QTableView& table, QWidget& format) {
    const QHeaderView& header = *table.horizontalHeader();
    const int column = RecordTableModel::ValueColumn;
    const int right = std::min(header.sectionViewportPosition(column) + header.sectionSize(column), header.width());
    const int width = format.minimumSizeHint().width() + Metrics::Spacing;
    const QPoint corner =
        header.mapTo(format.parentWidget(), QPoint(std::max(0, right - width - (Metrics::Spacing / 2)), 1));
    format.setGeometry({corner, QSize(width, header.height() - kHeaderBorders)});
    format.raise();
}

QString controlSentence(const RecordList::Row& row) {
    const QStringList words{QString::fromStdString(row.name), QString::fromStdString(row.says)};
    return RecordsPane::tr("%1, never delivered to consumers").arg(words.join(QLatin1Char(' ')));
}

}  // namespace

RecordsPane::RecordsPane(SelectionLink& link, QWidget* parent)
    : QWidget(parent)
    , m_link(link)
    , m_bar(new TitleBar({}, TitleBar::Height::Header))
    , m_model(new RecordTableModel(this))
    , m_table(makeTable(*m_model, this))
    , m_placeholder(new ListPlaceholder(*m_table, {}))
    , m_chooser(new QComboBox(this))
    , m_form(new SegmentedControl({tr("Text"), tr("JSON"), tr("Hex")}, this))
    , m_controls(new QCheckBox(tr("Control records"), this))
    , m_hideAborted(new QCheckBox(tr("Hide aborted"), this)) {
    setUpBar(*m_bar);
    m_model->setCopySource([this](const QModelIndex& cell) { return wholeContent(cell); });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_table, 1);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &RecordsPane::chooseRecord);
    m_table->installEventFilter(this);
    // The header also emits these while the pane is being destroyed.
    const auto place = [table = m_table, format = m_form] { placeRecordFormat(*table, *format); };
    connect(m_table->horizontalHeader(), &QHeaderView::sectionResized, m_form, place);
    connect(m_table->horizontalHeader(), &QHeaderView::geometriesChanged, m_form, place);
    connect(m_table->horizontalScrollBar(), &QScrollBar::valueChanged, m_form, place);
    connect(m_table, &QTableView::activated, this, &RecordsPane::recordOpened);
    connect(&link, &SelectionLink::selectionChanged, this, [this](const LinkedSelection&, const QObject* origin) {
        if (origin != this) {
            followSelection();
        }
    });
}

void RecordsPane::setUpBar(TitleBar& bar) {
    m_chooser->setAccessibleName(tr("Record set"));
    m_chooser->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_chooser->setMinimumWidth(controlHeight());  // a long topic name must not widen the window
    m_form->setAccessibleName(tr("Key and value format"));
    bar.addBefore(m_chooser);
    m_controls->setToolTip(tr("Show transaction markers and other control records"));
    m_hideAborted->setToolTip(
        tr("The broker also returns aborted records. A consumer with isolation.level=read_committed drops them."));
    m_controls->hide();
    m_hideAborted->hide();
    bar.addAfter(m_controls);
    bar.addAfter(m_hideAborted);
    bar.hide();
    connect(m_controls, &QCheckBox::toggled, this, &RecordsPane::showWhich);
    connect(m_hideAborted, &QCheckBox::toggled, this, &RecordsPane::showWhich);
    connect(m_chooser, &QComboBox::currentIndexChanged, this, &RecordsPane::readSet);
    connect(m_form, &SegmentedControl::currentIndexChanged, this, [this](int form) {
        m_model->setForm(static_cast<RecordText>(form));
        showChosen();
    });
}

void RecordsPane::setDocument(std::shared_ptr<OpenDocument> document) {
    if (m_document != nullptr) {
        disconnect(m_document.get(), nullptr, this, nullptr);
    }
    m_document = std::move(document);
    m_reading.cancel();
    m_sets.clear();
    m_set = -1;
    m_wanted.reset();
    m_chosen.reset();
    m_record = {};
    m_isRead = false;
    m_model->setList(nullptr);
    showChosen();
    if (m_document != nullptr) {
        connect(m_document.get(), &OpenDocument::opened, this, &RecordsPane::selectWanted);
        connect(m_document.get(), &OpenDocument::secretsShown, this, [this] {
            if (m_set >= 0) {
                readSet(m_set);
            }
            m_record = {};
            followSelection();
        });
    }
    if (isVisible()) {
        findSets();
    }
}

void RecordsPane::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!m_isRead) {
        findSets();
    }
}

void RecordsPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitToWidth();
}

bool RecordsPane::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Move) {
        placeRecordFormat(*m_table, *m_form);
    }
    return QWidget::eventFilter(watched, event);
}

// A narrow pane gives its width to the values, and the name of the partition a row of its own if the bar is full.
void RecordsPane::fitToWidth() {
    constexpr int kLettersWithTimeAndHeaders = 95;
    constexpr int kLettersOfAllColumns = 125;
    const int letters = width() / fontMetrics().averageCharWidth();
    const bool isNarrow = letters < kLettersWithTimeAndHeaders;
    m_table->setColumnHidden(RecordTableModel::TimestampColumn, isNarrow);
    m_table->setColumnHidden(RecordTableModel::HeadersColumn, isNarrow);
    m_table->setColumnHidden(RecordTableModel::SizeColumn, letters < kLettersOfAllColumns);
    const RecordTableModel::Counts& counts = m_model->counts();
    m_table->setColumnHidden(RecordTableModel::StateColumn,
                             counts.aborted + (isNarrow ? 0 : counts.controls + counts.remarks) == 0);
    const bool needsRow = isNarrow && counts.aborted + counts.controls > 0;
    if (m_model->list() != nullptr && std::exchange(m_hasChooserRow, needsRow) != needsRow) {
        needsRow ? static_cast<QVBoxLayout*>(layout())->insertWidget(0, m_chooser) : m_bar->addBefore(m_chooser);
        m_chooser->setVisible(m_sets.size() > 1);
    }
    if (std::exchange(m_isNarrow, isNarrow) != isNarrow) {
        spanRemarks();
    }
}

void RecordsPane::findSets() {
    m_isRead = true;
    m_sets.clear();
    {
        const QSignalBlocker quiet(m_chooser);
        m_chooser->clear();
        for (const NodeRef& set : recordSetsOf(m_document != nullptr ? m_document->message() : nullptr, kMostSets)) {
            addSet(set);
        }
    }
    m_chooser->setVisible(m_sets.size() > 1);
    m_bar->setVisible(m_sets.size() > 1);
    readSet(m_sets.empty() ? -1 : 0);
    followSelection();
}

void RecordsPane::addSet(const NodeRef& set) {
    m_sets.push_back(set);
    const std::string path = set.path().empty() ? "batches" : set.path();
    const std::string name = m_document->recordsName(set);
    m_chooser->addItem(tr("%1 · %2").arg(visibleText(QString::fromStdString(name.empty() ? path : name)),
                                         countText(recordSetBytes(set).size(), tr("byte"), tr("bytes"))));
    m_chooser->setItemData(m_chooser->count() - 1, QString::fromStdString(path), Qt::ToolTipRole);
}

void RecordsPane::chooseSet(const NodeRef& wanted) {
    const auto isSet = [&wanted](const NodeRef& set) { return set.span() == wanted.span(); };
    const auto set = std::ranges::find_if(m_sets, isSet) - m_sets.begin();
    if (set == std::ssize(m_sets)) {
        addSet(wanted);
    }
    m_chooser->setCurrentIndex(static_cast<int>(set));
}

void RecordsPane::showRecord(const std::string& setPath, RecordList::Place place) {
    const auto set = m_document != nullptr ? bodyOf(m_document->message()).find(setPath) : std::nullopt;
    if (!set) {
        return;
    }
    if (!m_isRead) {
        findSets();
    }
    m_hideAborted->setChecked(false);  // it may be an aborted record
    chooseSet(*set);
    m_chosen = m_wanted = Wanted{place.first, place.second, false};
    m_record = {};
    showChosenRow();
    selectWanted();
}

// The record's text follows the selection even where the table was never shown.
void RecordsPane::followSelection() {
    const auto place =
        m_document != nullptr ? recordAround(*m_document, m_document->nodeOf(m_link.selection())) : std::nullopt;
    if (!place) {
        if (!m_isRead && std::exchange(m_record, {}).isValid()) {
            showChosen();
        }
        return;
    }
    if (place->node == m_record) {
        return;
    }
    if (m_isRead) {
        chooseSet(place->set);
    }
    m_wanted.reset();
    m_chosen = Wanted{place->entry, place->record, false};
    m_record = place->node;
    showChosenRow();
    showChosen();
}

// Leaves the selection of the other views as it is: it may be a field of that record.
void RecordsPane::showChosenRow() {
    const QScopedValueRollback following(m_isFollowing, true);
    if (const RecordList* list = m_model->list();
        m_chosen && list != nullptr && list->omits({m_chosen->entry, m_chosen->record})) {
        m_model->setList(nullptr);
        readRows({m_chosen->entry, m_chosen->record});
    }
    m_table->setCurrentIndex(m_chosen ? m_model->indexOf(m_chosen->entry, m_chosen->record) : QModelIndex());
    m_table->doItemsLayout();  // the scroll range must include rows that have just come
    m_table->scrollTo(m_table->currentIndex());
}

void RecordsPane::readSet(int set) {
    m_set = set;
    m_reading.cancel();
    m_wanted.reset();
    m_chosen.reset();
    m_record = {};
    m_model->setList(nullptr);
    showChosen();
    m_controls->hide();
    m_hideAborted->hide();
    showWhich();
    if (set < 0) {
        m_placeholder->setText(tr("No records"));
        return;
    }
    m_model->setProduced(produceVersionOf(*m_document->message()).has_value());
    readRows({});
}

void RecordsPane::readRows(RecordList::Place around) {
    const NodeRef& set = m_sets[static_cast<std::size_t>(m_set)];
    m_bar->setFacts({});
    m_placeholder->setText(tr("Reading…"));
    m_reading.start(
        this,
        [set, around, mask = maskOfSet(), origin = originOfSet(), limits = m_document->context().limits,
         aborted = abortsOfSet(set).value_or(AnsweredAborts()).transactions](const CancelToken& cancel) {
            return cancel.isCancelled() ? nullptr
                                        : std::make_shared<const RecordList>(readRecordList(
                                              recordSetBytes(set), mask, aborted, limits, origin, around));
        },
        [this](const std::shared_ptr<const RecordList>& list) { showList(list); });
}

MaskRecord RecordsPane::maskOfSet() const {
    return m_document->recordMask(m_sets[static_cast<std::size_t>(m_set)]);
}

RecordsOrigin RecordsPane::originOfSet() const {
    return m_document->recordsOrigin(m_sets[static_cast<std::size_t>(m_set)]);
}

void RecordsPane::showList(std::shared_ptr<const RecordList> list) {
    m_placeholder->setText(tr("No records to show"));
    m_model->setList(std::move(list));
    spanRemarks();
    showFacts();
    showChosenRow();
}

// A remark is a sentence: it has the room from the second column up to the sizes.
void RecordsPane::spanRemarks() {
    m_table->clearSpans();
    if (m_isNarrow) {
        return;  // that column is hidden, and the value column has the same text
    }
    int spans = 0;
    for (int row = 0; row < m_model->rowCount() && spans < kMostSpans; ++row) {
        const QModelIndex index = m_model->index(row, RecordTableModel::TimestampColumn);
        if (m_model->row(index)->kind == RecordList::Kind::Remark) {
            m_table->setSpan(row, RecordTableModel::TimestampColumn, 1,
                             RecordTableModel::HeadersColumn - RecordTableModel::TimestampColumn);
            ++spans;
        }
    }
}

// The chosen row stays chosen where it is still shown, or is shown again.
void RecordsPane::showWhich() {
    m_model->setShown({.controls = m_controls->isChecked(), .aborted = !m_hideAborted->isChecked()});
    spanRemarks();
    showFacts();
    const QModelIndex again = m_chosen ? m_model->indexOf(m_chosen->entry, m_chosen->record) : QModelIndex();
    if (again.isValid()) {
        m_table->setCurrentIndex(again);
    } else {
        m_wanted.reset();
        m_record = {};
        showChosen();
    }
}

void RecordsPane::showFacts() {
    const RecordList* list = m_model->list();
    if (list == nullptr) {
        return;
    }
    const RecordTableModel::Counts& counts = m_model->counts();
    const ShownRecords& shown = m_model->shown();
    const QString count = countText(counts.records, tr("record"), tr("records"));
    // The count of a whole message is in its headline or row.
    QStringList facts;
    if (list->isCut || m_sets.size() > 1) {
        facts = {list->isCut ? tr("first %1").arg(count) : count};
    }
    if (list->skipped > 0) {
        facts = {tr("%1 after the first %2%3")
                     .arg(count, grouped(static_cast<std::int64_t>(list->skipped)),
                          list->isCut ? tr(", more follow") : QString())};
    }
    const auto add = [&facts](std::uint64_t number, const QString& one, const QString& many) {
        if (number > 0) {
            facts.append(countText(number, one, many));
        }
    };
    if (shown.aborted) {
        add(counts.aborted, tr("aborted"), tr("aborted"));
    } else {
        add(counts.aborted, tr("aborted record hidden"), tr("aborted records hidden"));
    }
    if (!shown.controls) {
        add(counts.controls, tr("control record hidden"), tr("control records hidden"));
    } else {
        add(counts.controls, tr("control record"), tr("control records"));
    }
    add(counts.remarks, tr("diagnostic"), tr("diagnostics"));
    m_bar->setFacts(facts.join(QStringLiteral(" · ")));
    m_controls->setVisible(counts.controls > 0);
    m_hideAborted->setVisible(counts.aborted > 0);
    m_bar->setVisible(!facts.isEmpty());
    fitToWidth();
}

void RecordsPane::chooseRecord() {
    if (m_isFollowing) {
        return;
    }
    const RecordList::Row* row = m_model->row(m_table->currentIndex());
    const bool isRemark = row != nullptr && row->kind == RecordList::Kind::Remark;
    m_wanted = row != nullptr ? std::optional(Wanted{row->entry, row->record, isRemark}) : std::nullopt;
    m_chosen = m_wanted;
    m_record = {};
    showChosen();
    selectWanted();
}

// Again and again, until everything on the way to the record is open.
void RecordsPane::selectWanted() {
    if (!m_wanted || m_document == nullptr || m_set < 0) {
        return;
    }
    const NodeRef& set = m_sets[static_cast<std::size_t>(m_set)];
    const NodeRef record = m_wanted->isEntry ? entryNode(*m_document, set, m_wanted->entry)
                                             : recordNode(*m_document, set, m_wanted->entry, m_wanted->record);
    if (!record.isValid()) {
        return;
    }
    m_wanted.reset();
    m_record = record;
    showChosen();
    m_link.select(m_document->linkedTo(record), this);
}

void RecordsPane::showChosen() {
    const RecordList::Row* row = m_model->row(m_table->currentIndex());
    if (row != nullptr && row->kind == RecordList::Kind::Remark) {
        Q_EMIT recordTextChanged(QString::fromStdString(row->says));
        return;
    }
    const auto place = m_record.isValid() ? recordAround(*m_document, m_record) : std::nullopt;
    if (!place) {
        Q_EMIT recordTextChanged({});
        return;
    }
    const RecordView record = recordViewOf(m_record);
    const MaskRecord mask = m_document->recordMask(place->set);
    const auto masked = mask ? mask(record) : std::nullopt;
    const RecordsOrigin origin = place->isControl ? RecordsOrigin() : m_document->recordsOrigin(place->set);
    // There is room to format JSON here, and what is not JSON stays text.
    auto form = static_cast<RecordText>(m_form->currentIndex());
    if (form == RecordText::Text && !origin.isDecoded()) {
        form = RecordText::Json;
    }
    const QString text = recordFullText(record, masked ? masked->view : record, form, origin);
    const bool isControlRow = row != nullptr && row->kind == RecordList::Kind::Control;
    Q_EMIT recordTextChanged(isControlRow ? controlSentence(*row) + QStringLiteral("\n\n") + text : text);
}

QVariant RecordsPane::wholeContent(const QModelIndex& cell) const {
    const RecordList::Row& row = *m_model->row(cell);
    const bool isKey = cell.column() == RecordTableModel::KeyColumn;
    const bool isHex = static_cast<RecordText>(m_form->currentIndex()) == RecordText::Hex;
    if (row.kind != RecordList::Kind::Record || (isKey && !isHex && !row.about.empty() && originOfSet().isDecoded())) {
        return {};  // the cell has its whole text
    }
    if (!m_record.isValid() || cell.row() != m_table->currentIndex().row()) {
        return QStringLiteral("");  // its batch is still being opened, and a part must not pass for the value
    }
    const RecordView record = recordViewOf(m_record);
    if (!isHex && !originOfSet().isDecoded() && !(isKey ? row.about : row.deciphered).empty()) {
        return copiedPayload(record, isKey, originOfSet(), m_document->context().limits);
    }
    if (!isKey && !isHex && !row.deciphered.empty() && !record.value.isNull) {
        return copiedDecodedValue(record, originOfSet(), m_document->context().limits);
    }
    const MaskRecord mask = maskOfSet();
    const auto masked = mask ? mask(record) : std::nullopt;
    const RecordView& shown = masked ? masked->view : record;
    const NullableBytes& content = isKey ? shown.key : shown.value;
    return content.isNull ? QVariant() : isHex ? copiedHex(content.bytes) : copiedContent(content.bytes);
}

}  // namespace brokerscope
