#include "ui/pages/groups/reset_dialog.h"

#include "ui/models/base/value_format.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text_table.h"

#include <QComboBox>
#include <QDateTime>
#include <QDateTimeEdit>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QStandardItem>
#include <QTableView>
#include <QTimeZone>
#include <QVBoxLayout>
#include <QWidget>
#include <QWidgetList>

namespace brokerscope {

namespace {

QString resetSentence(const std::string& text) {
    const QString plain = QString::fromStdString(text);
    return plain.left(1).toUpper() + plain.mid(1) + u'.';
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

void showUndoOutcome(MessageBar& bar, const QString& group, const ResetOutcome& outcome) {
    if (!outcome.error) {
        bar.showMessage(StatusKind::Ok, ResetDialog::tr("Restored the offsets of %1.").arg(group));
        return;
    }
    // The message stays, so that Undo can be pressed again.
    const QString reason = QString::fromStdString(outcome.error->text());
    bar.setNextStep(outcome.mayHaveChanged() ? ResetDialog::tr("The undo may have been applied: %1.").arg(reason)
                                             : ResetDialog::tr("Not undone: %1.").arg(reason));
}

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
    , m_time(new QDateTimeEdit(this))
    , m_zone(new QLabel(this))
    , m_topic(new QLineEdit(this))
    , m_changes(new TextTable({tr("Partition"), tr("Current"), tr("New"), tr("Change"), tr("Note")}, 1, 4, this))
    , m_messages(new MessageBar(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Reset offsets"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_apply = buttons->addButton(tr("Reset"), QDialogButtonBox::AcceptRole);
    QPushButton* refresh = buttons->addButton(tr("Refresh"), QDialogButtonBox::ResetRole);
    connect(refresh, &QPushButton::clicked, this, &ResetDialog::preview);
    connect(buttons, &QDialogButtonBox::accepted, this, &ResetDialog::apply);
    connect(buttons, &QDialogButtonBox::rejected, this, &ResetDialog::reject);
    connect(m_changes, &TextTable::itemChanged, this, &ResetDialog::updateApply);
    connect(&workbench, &Workbench::aboutToLeaveCluster, this, [this] {
        m_work.cancel();
        m_applying.cancel();
        QDialog::reject();
    });
    m_messages->hideCloseButton();
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(new ElidedLabel(tr("%1 on %2").arg(QString::fromStdString(m_reset.group), cluster),
                                      ElidedLabel::Rank::Heading, this));
    layout->addLayout(makeTarget());
    layout->addWidget(m_changes->makeView(tr("Old and new offsets"), this), 1);
    layout->addWidget(m_messages);
    layout->addWidget(buttons);
    refresh->setDefault(true);  // Enter must not write
    resize(scaledToFont(820), scaledToFont(440));
    preview();
}

QLayout* ResetDialog::makeTarget() {
    m_target->addItems({tr("Log start"), tr("Log end"), tr("Offset"), tr("Shift by"), tr("First record since"),
                        tr("What was committed at")});
    m_target->setCurrentIndex(static_cast<int>(m_reset.target));
    m_target->setAccessibleName(tr("Reset to"));
    m_number->setAccessibleName(tr("Offset or shift"));
    m_time->setDisplayFormat(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz"));
    m_time->setAccessibleName(tr("Local time"));
    m_reset.value = m_reset.value > 0 ? m_reset.value : QDateTime::currentMSecsSinceEpoch();
    m_time->setDateTime(QDateTime::fromMSecsSinceEpoch(m_reset.value));
    m_topic->setPlaceholderText(tr("All with committed offsets"));
    m_topic->setAccessibleName(tr("Topic"));
    for (const auto& [topic, partition] : m_reset.partitions) {
        m_topic->setText(QString::fromStdString(topic) + u':' + QString::number(partition));
    }
    connect(m_target, &QComboBox::currentIndexChanged, this, &ResetDialog::preview);
    connect(m_time, &QDateTimeEdit::dateTimeChanged, this, [this](const QDateTime& time) {
        m_reset.value = time.toMSecsSinceEpoch();
        preview();
    });
    connect(m_number, &QLineEdit::textChanged, this, &ResetDialog::preview);
    connect(m_topic, &QLineEdit::textChanged, this, &ResetDialog::preview);
    auto* row = new QHBoxLayout;
    for (QWidget* part : QWidgetList{new QLabel(tr("Reset to"), this), m_target, m_number, m_time, m_zone,
                                     new QLabel(tr("Topic"), this), m_topic}) {
        row->addWidget(part);
    }
    return row;
}

void ResetDialog::preview() {
    OffsetReset reset{m_reset.group, static_cast<ResetTarget>(m_target->currentIndex()), m_reset.value};
    const bool takesNumber = reset.target == ResetTarget::Offset || reset.target == ResetTarget::Shift;
    m_number->setVisible(takesNumber);
    m_time->setVisible(reset.target >= ResetTarget::Time);
    m_zone->setVisible(reset.target >= ResetTarget::Time);
    m_zone->setText(QTimeZone::systemTimeZone().displayName(m_time->dateTime(), QTimeZone::OffsetName));
    bool isValid = true;
    reset.value = takesNumber ? m_number->text().toLongLong(&isValid) : reset.value;
    if (const QString topic = m_topic->text().trimmed(); !topic.isEmpty()) {
        bool hasPartition = false;
        const int partition = topic.section(u':', 1).toInt(&hasPartition);
        hasPartition = hasPartition && partition >= 0;
        reset.partitions.emplace((hasPartition ? topic.section(u':', 0, 0) : topic).toStdString(),
                                 hasPartition ? partition : -1);
    }
    m_work.cancel();
    showPlan(ResetPlan());
    if (!isValid || (reset.target == ResetTarget::Offset && reset.value < 0)) {
        m_messages->showMessage(StatusKind::Info, reset.target == ResetTarget::Offset
                                                      ? tr("Enter an offset.")
                                                      : tr("Enter a whole number, such as -100."));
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
        m_messages->showMessage(StatusKind::Warning,
                                tr("Partitions marked ? cannot be reset, and keep their offsets."));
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
    if (isEnabled()) {
        QDialog::reject();
    }
}

void ResetDialog::apply() {
    const ResetPlan plan = checkedPlan();
    setEnabled(false);
    const OffsetResetter resetter(m_workbench, m_registry, m_applying);
    const auto timeout = m_workbench.settings().timeout;
    // The page's bar is the context: leaving the cluster closes this dialog, and the outcome must still be shown.
    whenDone(onPool([resetter, plan, timeout] { return resetter.apply(plan, timeout); }), &m_outcome,
             [dialog = QPointer(this), &bar = m_outcome, plan, cancel = m_applying](const ResetOutcome& outcome) {
                 if (dialog != nullptr && !cancel.isCancelled()) {
                     dialog->finish(plan, outcome);
                 } else {
                     showResetOutcome(bar, QString::fromStdString(plan.group), outcome);
                 }
             });
}

void ResetDialog::finish(const ResetPlan& plan, const ResetOutcome& outcome) {
    const QString group = QString::fromStdString(plan.group);
    setEnabled(true);
    if (outcome.error && !outcome.mayHaveChanged()) {
        showResetOutcome(*m_messages, group, outcome);
        m_messages->setNextStep(tr("Refresh to see the current offsets."));
        return;
    }
    showResetOutcome(m_outcome, group, outcome);
    ResetPlan changed{plan.group, plan.clusterId, outcome.applied};
    std::ranges::copy(outcome.unknown, std::back_inserter(changed.changes));
    offerUndo(changed.reversed());
    accept();
}

void ResetDialog::offerUndo(const ResetPlan& plan) {
    // A plain button: Ctrl+Z must not write to a cluster.
    QPushButton* undo = m_outcome.addAction(tr("Undo"));
    CancelToken cancel;
    connect(&m_workbench, &Workbench::aboutToLeaveCluster, undo, [undo, cancel]() mutable {
        cancel.cancel();
        undo->setEnabled(false);
    });
    connect(undo, &QPushButton::clicked, undo,
            [&bar = m_outcome, resetter = OffsetResetter(m_workbench, m_registry, cancel), plan,
             timeout = m_workbench.settings().timeout] {
                whenDone(onPool([resetter, plan, timeout] { return resetter.apply(plan, timeout); }), &bar,
                         [&bar, group = QString::fromStdString(plan.group)](const ResetOutcome& outcome) {
                             showUndoOutcome(bar, group, outcome);
                         });
            });
}

}  // namespace brokerscope
