// The part of StatePanel for moments that the rows do not cover.
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/search_summary.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/state/folded_state.h"
#include "ui/pages/topics/state/moment_bar.h"
#include "ui/pages/topics/state/state_models.h"
#include "ui/pages/topics/state/state_panel.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QPushButton>
#include <QSlider>

namespace brokerscope {

void StatePanel::offerHistory() {
    m_work.cancel();
    m_history.reset();
    m_moments->setMoment(0, 0, 0);
    take(nullptr, tr("The state needs the earlier records of partition %1.").arg(m_place.batch().partition));
    m_moments->setEnabled(true);
    showOffer();
}

void StatePanel::showOffer() {
    const bool usesRows = m_coverage.hasHistory() && m_folded == nullptr;
    m_moments->scrubber().setEnabled(m_coverage.hasHistory());
    m_moments->mark().setEnabled(usesRows);
    m_comparison->setVisible(usesRows);
    const std::int64_t bytes = m_place.isValid() && m_partitions.bytes ? m_partitions.bytes(m_place.batch().partition)
                                                                       : m_coverage.partitionBytes;
    QString text;
    if (m_fold.isRunning()) {
        text = tr("Stop");
    } else if (!m_place.isValid() && m_coverage.progress == RowProgress::Reading) {
        text.clear();
    } else if (!m_coverage.hasHistory() && m_folded == nullptr && (m_place.isValid() || !m_coverage.group.isEmpty())) {
        text = withSize(tr("Read the partition"), bytes);
    } else if (m_place.isValid() && !m_coverage.isWhole() && (m_folded == nullptr || !m_folded->moment().isNow())) {
        text = withSize(tr("State at the end"), bytes);
    }
    m_offer->setText(text);
    m_offer->setVisible(!text.isEmpty());
}

void StatePanel::takeOffer() {
    if (m_fold.isRunning()) {
        work();
    } else if (m_coverage.hasHistory() || m_folded != nullptr) {
        fold({});
    } else if (!m_place.isValid() || (!m_coverage.group.isEmpty() && !m_hasDroppedRows)) {
        Q_EMIT historyRequested();
    } else {
        fold({.partition = {}, .offset = m_offset});
    }
}

void StatePanel::fold(StateMoment moment) {
    if (!m_partitions.read) {
        return;
    }
    m_work.cancel();
    showProblem({});
    take(nullptr, {});
    m_moments->setEnabled(true);
    moment.partition = m_place.batch().partition;
    m_folded = std::make_shared<FoldedState>(m_context, moment);
    m_fold.start(*m_context.registry, m_partitions.read(*moment.partition),
                 [folded = m_folded](const TopicEntry& entry) { return folded->take(entry); });
}

void StatePanel::showFoldProgress() {
    m_bar->setFacts(tr("reading the partition %1 %").arg(m_fold.status().percent()));
    showOffer();
}

void StatePanel::finishFold() {
    const TopicReadingStatus& status = m_fold.status();
    const std::int32_t partition = m_place.batch().partition;
    QString failure = problemsText(status);
    if (failure.isEmpty() && hasUnreadEnd(status) && !m_folded->fold().isPassed(partition)) {
        failure = tr("reading ended early");
    }
    if (!failure.isEmpty()) {
        endFold();
        m_bar->setFacts(tr("Cannot read the partition: %1").arg(failure));
        showOffer();
        return;
    }
    m_hasJumped = true;
    showObjects(m_folded->finish());
    m_bar->setHeading(
        QStringLiteral("%1-%2 @ %3").arg(QString::fromStdString(m_context.topic)).arg(partition).arg(m_moment->offset));
    QStringList facts = caveats();
    facts.append(countText(m_moment->objects.size(), tr("object"), tr("objects")));
    facts.append(m_moment->offset >= 0 ? momentText(m_folded->fold().latestMs())
                                       : tr("no record is at or before that point"));
    if (const std::uint64_t faults = m_folded->fold().faults().count(); faults > 0) {
        facts.append(countText(faults, tr("error in the data"), tr("errors in the data")));
    }
    m_bar->setFacts(facts.join(QStringLiteral(" · ")));
    showOffer();
}

void StatePanel::endFold() {
    m_fold.clear();
    m_folded.reset();
}

}  // namespace brokerscope
