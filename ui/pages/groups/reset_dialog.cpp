#include "ui/pages/groups/reset_dialog.h"

#include "core/base/strings/utc_time.h"
#include "ui/models/base/local_zone.h"
#include "ui/models/base/value_format.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/text_table.h"

#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QStandardItem>
#include <QTableView>
#include <QVBoxLayout>
#include <QWidget>
#include <QWidgetList>

namespace brokerscope {

namespace {

QString resetSentence(const std::string& text) {
    const QString plain = visibleText(QString::fromStdString(text));
    return plain.left(1).toUpper() + plain.mid(1) + u'.';
}

std::optional<std::int64_t> resetTimeOf(const QString& text) {
    const auto time = readTime(text.trimmed().toStdString(), localZone());
    return time && !time->isOfAnyDay && time->fromMs >= 0 ? std::optional(time->fromMs) : std::nullopt;
}

// Green only if all is applied; an unknown outcome is a warning.
void showResetOutcome(MessageBar& bar, const QString& group, const ResetOutcome& outcome) {
    if (!outcome.error) {
        const QString count =
            countText(outcome.applied.size(), ResetDialog::tr("partition"), ResetDialog::tr("partitions"));
        bar.showMessage(StatusKind::Ok, ResetDialog::tr("Reset %1 of %2.").arg(count, group));
        return;
    }
    bar.showMessage(outcome.mayHaveChanged() ? StatusKind::Warning : StatusKind::Error,
                    resetSentence(outcome.summary() + ": " + outcome.error->text()),
                    outcome.mayHaveChanged()
                        ? ResetDialog::tr("Check the offsets of %1 before its consumers start.").arg(group)
                        : QString());
}

// Takes back a reset. It outlives the dialog, in the page's bar.
struct ResetUndo {
    Workbench& workbench;
    const SchemaRegistry& registry;
    MessageBar& bar;
    ResetPlan plan;

    // For the partitions of the plan that may have changed.
    ResetUndo of(const ResetOutcome& outcome) const {
        ResetPlan changed{plan.group, plan.clusterId, outcome.applied};
        std::ranges::copy(outcome.unknown, std::back_inserter(changed.changes));
        return {workbench, registry, bar, changed.reversed()};
    }

    void offer() const {
        // A plain button: Ctrl+Z must not write to a cluster.
        QPushButton* button = bar.addAction(ResetDialog::tr("Undo"));
        QObject::connect(&workbench, &Workbench::aboutToLeaveCluster, button, [button] { button->setEnabled(false); });
        QObject::connect(button, &QPushButton::clicked, &bar, [undo = *this] { undo.start(); });
    }

    void start() const {
        CancelToken cancel;
        const auto leaving = QObject::connect(&workbench, &Workbench::aboutToLeaveCluster, &bar,
                                              [cancel]() mutable { cancel.cancel(); });
        bar.showMessage(StatusKind::Info,
                        ResetDialog::tr("Restoring the offsets of %1…").arg(QString::fromStdString(plan.group)));
        const OffsetResetter resetter(workbench, registry, cancel);
        const auto timeout = workbench.settings().timeout;
        whenDone(onPool([resetter, changes = plan, timeout] { return resetter.apply(changes, timeout); }), &bar,
                 [undo = *this, leaving, cancel](const ResetOutcome& outcome) {
                     QObject::disconnect(leaving);
                     undo.show(outcome);
                     if (outcome.error && !cancel.isCancelled()) {
                         undo.offer();
                     }
                 });
    }

    void show(const ResetOutcome& outcome) const {
        const QString group = QString::fromStdString(plan.group);
        if (!outcome.error) {
            bar.showMessage(StatusKind::Ok, ResetDialog::tr("Restored the offsets of %1.").arg(group));
            return;
        }
        const QString text = outcome.mayHaveChanged() ? ResetDialog::tr("The undo for %1 may have been applied: %2.")
                                                      : ResetDialog::tr("Nothing was undone for %1: %2.");
        bar.showMessage(StatusKind::Warning, text.arg(group, QString::fromStdString(outcome.error->text())));
    }
};

}  // namespace

ResetDialog::ResetDialog(Workbench& workbench, const SchemaRegistry& registry, const QString& cluster,
                         OffsetReset reset, MessageBar& outcome)
    : QDialog(outcome.parentWidget())
    , m_workbench(workbench)
    , m_registry(registry)
    , m_reset(std::move(reset))
    , m_outcome(outcome)
    , m_target(new QComboBox(this))
    , m_number(new QLineEdit(this))
    , m_time(new QLineEdit(this))
    , m_timeAsRead(new QLabel(this))
    , m_group(new QLineEdit(this))
    , m_file(new QLineEdit(this))
    , m_browse(new QPushButton(tr("Browse…"), this))
    , m_topic(new QLineEdit(this))
    , m_changes(new TextTable({{"partition", tr("Partition")},
                               {"current", tr("Current")},
                               {"new", tr("New")},
                               {"change", tr("Change")},
                               {"note", tr("Note")}},
                              1, 4, this))
    , m_messages(new MessageBar(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Reset offsets"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_apply = buttons->addButton(tr("Reset"), QDialogButtonBox::AcceptRole);
    m_refresh = buttons->addButton(tr("Refresh"), QDialogButtonBox::ResetRole);
    connect(m_refresh, &QPushButton::clicked, this, &ResetDialog::preview);
    connect(buttons, &QDialogButtonBox::accepted, this, &ResetDialog::apply);
    connect(buttons, &QDialogButtonBox::rejected, this, &ResetDialog::reject);
    connect(m_changes, &TextTable::itemChanged, this, &ResetDialog::updateApply);
    connect(&workbench, &Workbench::aboutToLeaveCluster, this, [this] {
        m_work.cancel();
        reject();
    });
    m_messages->hideCloseButton();
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(new ElidedLabel(visibleText(tr("%1 on %2").arg(QString::fromStdString(m_reset.group), cluster)),
                                      ElidedLabel::Rank::Heading, this));
    layout->addLayout(makeTarget());
    m_view = m_changes->makeView("old-and-new-offsets", tr("Old and new offsets"), this);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_messages);
    layout->addWidget(buttons);
    m_refresh->setDefault(true);  // Enter must not write
    resize(scaledToFont(900), scaledToFont(440));
    preview();
}

QLayout* ResetDialog::makeTarget() {
    m_target->addItems({tr("Log start"), tr("Log end"), tr("Offset"), tr("Shift by"), tr("First record since"),
                        tr("What was committed at"), tr("Offsets of group"), tr("Offsets in file")});
    m_target->setCurrentIndex(static_cast<int>(m_reset.target));
    m_target->setAccessibleName(tr("Reset to"));
    m_number->setAccessibleName(tr("Offset or shift"));
    m_time->setToolTip(tr("Local time, unless it ends with a zone such as Z or +01:00"));
    m_time->setAccessibleName(tr("Local time"));
    const QDateTime time =
        m_reset.value > 0 ? QDateTime::fromMSecsSinceEpoch(m_reset.value) : QDateTime::currentDateTime();
    m_time->setText(time.toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")));
    // The hour that repeats in autumn needs its zone.
    if (resetTimeOf(m_time->text()) != time.toMSecsSinceEpoch()) {
        m_time->setText(time.toOffsetFromUtc(time.offsetFromUtc()).toString(Qt::ISODateWithMs));
    }
    m_group->setAccessibleName(tr("Other group"));
    m_file->setAccessibleName(tr("File of offsets"));
    m_browse->setAutoDefault(false);
    connect(m_browse, &QPushButton::clicked, this, &ResetDialog::chooseFile);
    m_topic->setPlaceholderText(tr("All with committed offsets"));
    m_topic->setAccessibleName(tr("Topic"));
    for (const auto& [topic, partition] : m_reset.partitions) {
        m_topic->setText(QString::fromStdString(topic) + u':' + QString::number(partition));
    }
    connect(m_target, &QComboBox::currentIndexChanged, this, &ResetDialog::preview);
    for (const QLineEdit* field : {m_time, m_number, m_group, m_file, m_topic}) {
        connect(field, &QLineEdit::textChanged, this, &ResetDialog::preview);
    }
    auto* row = new QHBoxLayout;
    for (QWidget* part : QWidgetList{new QLabel(tr("Reset to"), this), m_target, m_number, m_time, m_timeAsRead,
                                     m_group, m_file, m_browse, new QLabel(tr("Topic"), this), m_topic}) {
        row->addWidget(part);
    }
    return row;
}

void ResetDialog::chooseFile() {
    if (const QString path = QFileDialog::getOpenFileName(this, tr("Offsets in file"), m_file->text());
        !path.isEmpty()) {
        m_file->setText(path);
    }
}

bool ResetDialog::readSource(OffsetReset& reset) {
    if (reset.target == ResetTarget::Group) {
        reset.otherGroup = m_group->text().toStdString();
        m_messages->showMessage(StatusKind::Info, tr("Enter the group whose offsets are to be copied."));
        return !reset.otherGroup.empty();
    }
    QFile file(m_file->text());
    if (!QFileInfo(file).isFile()) {
        m_messages->showMessage(StatusKind::Info,
                                tr("Select a plan that bscope groups reset --format json has printed, "
                                   "or the CSV file of kafka-consumer-groups --export."));
        return false;
    }
    if (!file.open(QIODevice::ReadOnly)) {
        m_messages->showMessage(StatusKind::Error, tr("Cannot read the file: %1.").arg(file.errorString()));
        return false;
    }
    auto offsets = parseOffsetFile(file.read(kMaxOffsetFileBytes + 1).toStdString(), reset.group);
    if (!offsets) {
        m_messages->showMessage(StatusKind::Error,
                                tr("Cannot use the file: %1.").arg(QString::fromStdString(offsets.error().text())));
        return false;
    }
    reset.fileOffsets = std::move(offsets->offsets);
    m_fileNotice = offsets->notice;
    return true;
}

void ResetDialog::preview() {
    OffsetReset reset{m_reset.group, static_cast<ResetTarget>(m_target->currentIndex())};
    const bool takesNumber = reset.target == ResetTarget::Offset || reset.target == ResetTarget::Shift;
    const bool takesTime = reset.target == ResetTarget::Time || reset.target == ResetTarget::AsOf;
    const auto time = resetTimeOf(m_time->text());
    m_number->setVisible(takesNumber);
    m_time->setVisible(takesTime);
    m_group->setVisible(reset.target == ResetTarget::Group);
    m_file->setVisible(reset.target == ResetTarget::File);
    m_browse->setVisible(reset.target == ResetTarget::File);
    m_timeAsRead->setVisible(takesTime && time);
    m_timeAsRead->setText(QStringLiteral("= ") + QString::fromStdString(utcTime(time.value_or(0))));
    bool isValid = true;
    reset.value = takesNumber ? m_number->text().toLongLong(&isValid) : time.value_or(0);
    if (const QString topic = m_topic->text().trimmed(); !topic.isEmpty()) {
        bool hasPartition = false;
        const int partition = topic.section(u':', 1).toInt(&hasPartition);
        hasPartition = hasPartition && partition >= 0;
        reset.partitions.emplace((hasPartition ? topic.section(u':', 0, 0) : topic).toStdString(),
                                 hasPartition ? partition : -1);
    }
    m_work.cancel();
    m_fileNotice.clear();
    showPlan(ResetPlan());
    if (takesTime && !time) {
        m_messages->showMessage(StatusKind::Info, tr("Enter a time such as 2026-11-30 10:41:07."));
        return;
    }
    if (!isValid || (reset.target == ResetTarget::Offset && reset.value < 0)) {
        m_messages->showMessage(StatusKind::Info, reset.target == ResetTarget::Offset
                                                      ? tr("Enter an offset.")
                                                      : tr("Enter a whole number, such as -100."));
        return;
    }
    if (reset.isCopy() && !readSource(reset)) {
        return;
    }
    m_messages->showMessage(StatusKind::Info, tr("Reading offsets…"));
    m_work.start(
        this,
        [&workbench = m_workbench, &registry = m_registry, reset](const CancelToken& cancel) {
            return OffsetResetter(workbench, registry, cancel).plan(reset);
        },
        [this](const Result<ResetPlan>& plan) { showPlan(plan); });
}

void ResetDialog::showPlan(const Result<ResetPlan>& plan) {
    m_plan = {};
    m_changes->setRowCount(0);
    const ResetPlan shown = plan.value_or(ResetPlan());
    const auto text = [](std::int64_t offset) { return offset < 0 ? tr("none") : QString::number(offset); };
    for (const OffsetChange& change : shown.changes) {
        const qint64 by = change.to.offset - change.from.offset;
        m_changes->addTexts({QString::fromStdString(change.topic) + u'-' + QString::number(change.partition),
                             text(change.from.offset),
                             change.isImpossible ? QStringLiteral("?") : text(change.to.offset),
                             change.from.offset < 0 || change.to.offset < 0 || by == 0
                                 ? QString()
                                 : (by < 0 ? tr("%1 read again") : tr("%1 skipped")).arg(std::abs(by)),
                             QString::fromStdString(change.note)});
        QStandardItem& name = *m_changes->item(m_changes->rowCount() - 1);
        name.setCheckState(change.isImpossible ? Qt::Unchecked : Qt::Checked);
        name.setCheckable(!change.isImpossible);
    }
    m_plan = shown;
    m_messages->clear();
    if (!plan || !shown.refusal.empty()) {
        m_messages->showMessage(StatusKind::Error, resetSentence(plan ? shown.refusal : plan.error().text()));
    } else if (m_workbench.settings().readOnly) {
        m_messages->showMessage(StatusKind::Warning, tr("This window is read-only."),
                                tr("Cancel, and switch off Read-only in the top bar."));
    } else if (std::ranges::any_of(shown.changes, &OffsetChange::isImpossible)) {
        m_messages->showMessage(StatusKind::Warning, tr("Partitions marked ? cannot be reset, and keep their offsets."),
                                m_fileNotice.empty() ? QString() : resetSentence(m_fileNotice));
    } else if (!m_fileNotice.empty()) {
        m_messages->showMessage(StatusKind::Info, resetSentence(m_fileNotice));
    }
    updateApply();
}

ResetPlan ResetDialog::checkedPlan() const {
    ResetPlan checked{m_plan.group, m_plan.clusterId};
    for (int row = 0; const OffsetChange& change : m_plan.changes) {
        if (m_changes->item(row++)->checkState() == Qt::Checked && change.needsWrite()) {
            checked.changes.push_back(change);
        }
    }
    return checked;
}

void ResetDialog::updateApply() {
    const std::size_t count = checkedPlan().changes.size();
    m_apply->setText(tr("Reset %1").arg(countText(count, tr("partition"), tr("partitions"))));
    m_apply->setEnabled(count > 0 && m_plan.refusal.empty() && !m_workbench.settings().readOnly);
}

void ResetDialog::reject() {
    m_applying.cancel();
    QDialog::reject();
}

void ResetDialog::setApplying(bool isApplying) {
    for (QWidget* part :
         QWidgetList{m_target, m_number, m_time, m_group, m_file, m_browse, m_topic, m_view, m_refresh, m_apply}) {
        part->setEnabled(!isApplying);
    }
}

void ResetDialog::apply() {
    const ResetPlan plan = checkedPlan();
    setApplying(true);
    m_messages->showMessage(StatusKind::Info, tr("Resetting…"),
                            tr("Cancel stops waiting. The page then shows whether the reset may have been applied."));
    const OffsetResetter resetter(m_workbench, m_registry, m_applying);
    const auto timeout = m_workbench.settings().timeout;
    // The page's bar is the context: Cancel or leaving the cluster closes this dialog, and the outcome must still be
    // shown.
    whenDone(onPool([resetter, plan, timeout] { return resetter.apply(plan, timeout); }), &m_outcome,
             [dialog = QPointer(this), cancel = m_applying,
              undo = ResetUndo{m_workbench, m_registry, m_outcome, plan}](const ResetOutcome& outcome) {
                 const bool isOpen = dialog != nullptr && !cancel.isCancelled();
                 if (isOpen && outcome.error && !outcome.mayHaveChanged()) {
                     dialog->showRefusal(outcome);
                     return;
                 }
                 showResetOutcome(undo.bar, QString::fromStdString(undo.plan.group), outcome);
                 if (outcome.mayHaveChanged()) {
                     undo.of(outcome).offer();
                 }
                 if (isOpen) {
                     dialog->accept();
                 }
             });
}

void ResetDialog::showRefusal(const ResetOutcome& outcome) {
    setApplying(false);
    showResetOutcome(*m_messages, QString::fromStdString(m_reset.group), outcome);
    m_messages->setNextStep(tr("Refresh to see the current offsets."));
}

}  // namespace brokerscope
