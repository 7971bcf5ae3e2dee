#include "ui/pages/compose/records_window.h"

#include "ui/forms/record_composer.h"
#include "ui/forms/severity_kind.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/node_link.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/roles.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_record_table_model.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/encode_dialog.h"
#include "ui/parts/titled_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/problem_list.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kFirstSize{1280, 800};
constexpr int kComposerShare = 600;  // of the height
constexpr int kBytesShare = 260;
constexpr int kProblemsWidth = 530;
constexpr int kBytesWidth = 730;

ByteBuffer bytesOf(const QModelIndex& field) {
    const QByteArray bytes = field.siblingAtColumn(TreeColumn::Value).data(Qt::EditRole).toByteArray();
    return {bytes.begin(), bytes.end()};
}

}  // namespace

RecordsWindow::RecordsWindow(const ReadingContext& context, DraftModel& draft, QWidget* parent)
    : QDialog(parent, Qt::Window)
    , m_context(context)
    , m_draft(draft)
    , m_set(context)
    , m_composer(new RecordComposer(m_set, this))
    , m_bytes(new BytesPane(context.registry(), m_link, this))
    , m_problems(new ProblemList(this)) {
    setUpLayout();
    setUpHistory();
    connect(&m_set, &DraftRecordSet::edited, this, &RecordsWindow::write);
    connect(&m_set, &DraftRecordSet::batchChanged, this, [this](int batch) {
        if (batch == m_composer->currentBatch()) {
            showBatch(batch);
        }
    });
    connect(&m_set, &DraftRecordSet::remarksCame, this, &RecordsWindow::showRemarks);
    connect(m_composer, &RecordComposer::batchShown, this, &RecordsWindow::showBatch);
    connect(m_composer, &RecordComposer::nodeSelected, this, &RecordsWindow::selectNode);
    connect(&draft, &DraftModel::draftChanged, this, &RecordsWindow::read);
}

void RecordsWindow::setUpLayout() {
    auto* below = new QSplitter(Qt::Horizontal);
    below->setChildrenCollapsible(false);
    below->setHandleWidth(Metrics::Spacing);
    below->addWidget(makeProblems());
    m_bytes->setTitle(tr("Batch bytes"));
    auto* box = new QFrame;
    box->setFrameShape(QFrame::StyledPanel);
    auto* boxLayout = new QVBoxLayout(box);
    boxLayout->setContentsMargins(1, 1, 1, 1);
    boxLayout->addWidget(m_bytes);
    below->addWidget(box);
    below->setSizes({kProblemsWidth, kBytesWidth});
    below->setStretchFactor(0, kProblemsWidth);
    below->setStretchFactor(1, kBytesWidth);
    keepSizes(*below, "recordsWindow/below");
    auto* rows = new QSplitter(Qt::Vertical);
    rows->setChildrenCollapsible(false);
    rows->setHandleWidth(Metrics::Spacing);
    rows->addWidget(m_composer);
    rows->addWidget(below);
    rows->setSizes({kComposerShare, kBytesShare});
    rows->setStretchFactor(0, kComposerShare);
    rows->setStretchFactor(1, kBytesShare);
    keepSizes(*rows, "recordsWindow/rows");
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    layout->addWidget(rows, 1);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);
    buttons->button(QDialogButtonBox::Close)->setToolTip(tr("Changes are already applied to the request"));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (const bool isKey : {true, false}) {
        QPushButton* button =
            buttons->addButton(isKey ? tr("Encode key…") : tr("Encode value…"), QDialogButtonBox::ActionRole);
        button->setAutoDefault(false);
        button->setToolTip(tr("Write JSON into the selected record as Avro, Protobuf or another format"));
        connect(button, &QPushButton::clicked, this, [this, isKey] { encode(isKey); });
    }
    layout->addWidget(buttons);
    resize(firstSize(kFirstSize, *this));
}

QWidget* RecordsWindow::makeProblems() {
    m_problems->setAccessibleName(tr("Record validation results"));
    connect(m_problems, &ProblemList::placeWanted, this,
            [this](const QVariant& batch) { m_composer->chooseBatch(batch.toInt()); });
    return new TitledPanel(tr("Validation"), m_problems);
}

// The form's history, not one of its own.
void RecordsWindow::setUpHistory() {
    const auto add = [this](const QString& name, const QList<QKeySequence>& keys, void (DraftModel::*run)()) {
        auto* action = new QAction(name, this);
        action->setShortcuts(keys);
        connect(action, &QAction::triggered, &m_draft, run);
        addAction(action);
    };
    add(tr("Undo"), {QKeySequence::Undo}, &DraftModel::undo);
    add(tr("Redo"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), QKeySequence(Qt::CTRL | Qt::Key_Y)},
        &DraftModel::redo);
}

void RecordsWindow::edit(const QModelIndex& field) {
    m_field = field.siblingAtColumn(TreeColumn::Field);
    m_path = field.data(PathRole).toString();
    setWindowTitle(tr("Records of %1").arg(m_path));
    m_draft.endTyping();
    show();
    read();
    showBatch(m_composer->currentBatch());
    raise();
    activateWindow();
}

// A step back or another draft makes new rows; then the field is found by its path.
QModelIndex RecordsWindow::field() {
    if (!m_field.isValid()) {
        m_field = m_draft.indexOfPath(m_path);
    }
    if (m_field.isValid() && !m_draft.holdsRecords(m_field)) {
        m_field = QPersistentModelIndex();
    }
    if (m_field.isValid()) {
        m_path = m_field.data(PathRole).toString();
    }
    return m_field;
}

void RecordsWindow::read() {
    if (m_isWriting || m_path.isEmpty() || !isVisible()) {
        return;
    }
    const QModelIndex shown = field();
    if (!shown.isValid()) {
        m_path.clear();
        hide();
        return;
    }
    m_step.clear();
    m_set.setBytes(bytesOf(shown));
    m_set.setInvalidCells(shown.data(InvalidInputRole).value<InvalidInput>().cells.value<InvalidCells>());
    showRemarks();
}

void RecordsWindow::write(const QString& step) {
    const QModelIndex written = field();
    if (!written.isValid()) {
        return;
    }
    const QScopedValueRollback writing(m_isWriting, true);
    if (step.isEmpty() || step != m_step) {
        m_draft.endTyping();
    }
    m_step = step;
    const ByteBuffer& bytes = m_set.bytes();
    m_draft.setData(written.siblingAtColumn(TreeColumn::Value), arrayOf(bytes));
    if (const InvalidCells& cells = m_set.invalidCells(); !cells.inputs.empty()) {
        const auto& [cell, first] = *cells.inputs.begin();
        const InvalidInput input{first.text, tr("%1: %2").arg(cell.name(), first.reason), 0,
                                 QVariant::fromValue(cells)};
        m_draft.setData(written, QVariant::fromValue(input), InvalidInputRole);
    }
}

void RecordsWindow::showBatch(int batch) {
    const auto tree = batch < 0 ? nullptr : m_set.tree(batch);
    m_bytes->setDocument(tree != nullptr ? std::make_shared<OpenDocument>(tree, m_context.document()) : nullptr);
}

void RecordsWindow::showRemarks() {
    QList<ProblemList::Problem> found;
    for (const auto& [cell, input] : m_set.invalidCells().inputs) {
        found.append({StatusKind::Error, tr("%1: %2").arg(cell.name(), input.reason), cell.rows.front()});
    }
    for (const DraftRecordSet::Remark& remark : m_set.remarks()) {
        const QString path = QString::fromStdString(remark.diagnostic.path);
        const QString place =
            path.isEmpty() ? tr("Batch %1").arg(remark.batch) : tr("Batch %1, %2").arg(remark.batch).arg(path);
        found.append({kindOf(remark.diagnostic.severity),
                      QStringLiteral("%1: %2").arg(place, QString::fromStdString(remark.diagnostic.text())),
                      remark.batch});
    }
    if (found.isEmpty() && m_set.count() > 0) {
        found.append({StatusKind::Ok, tr("Checksums, lengths and counts are valid."), {}});
    }
    m_problems->setProblems(found);
}

void RecordsWindow::encode(bool isKey) {
    const QPersistentModelIndex cell =
        m_composer->recordModel().index(std::max(m_composer->records().currentIndex().row(), 0),
                                        isKey ? DraftRecordTableModel::KeyColumn : DraftRecordTableModel::ValueColumn);
    if (!cell.isValid() || !m_composer->isEnabled() || m_context.payloads() == nullptr) {
        m_problems->setProblems({{StatusKind::Warning, tr("Add a batch with a record first."), {}}});
        return;
    }
    const auto shownName = [this](const char* field) {
        return m_draft.indexOfPath(m_path.section(u'.', 0, 0) + QLatin1String(field))
            .siblingAtColumn(TreeColumn::Value);
    };
    const bool hasId = shownName(".topicId").data().toString().contains(QChar(kMeaningSeparator)) &&
                       shownName(".topicId").flags().testFlag(Qt::ItemIsEditable);
    const QString topic = hasId ? shownName(".topicId").data().toString().section(QChar(kMeaningSeparator), 0, 0)
                                : shownName(".name").data(Qt::EditRole).toString();
    auto* dialog = new EncodeDialog(m_context.ofCluster(), topic, isKey ? RecordSide::Key : RecordSide::Value,
                                    cell.data(Qt::EditRole).toByteArray(), this);
    connect(dialog, &EncodeDialog::encoded, this,
            [this, cell](const QByteArray& bytes) { m_composer->recordModel().setData(cell, bytes); });
    dialog->open();
}

void RecordsWindow::selectNode(const NodeRef& node) {
    m_link.select(linkedTo(node), m_composer);
}

}  // namespace brokerscope
