#include "ui/parts/cluster_preview.h"

#include "core/base/strings/diagnostic_line.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/effect_rows.h"
#include "ui/style/metrics.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/text_table.h"

#include <QBoxLayout>
#include <QHeaderView>

#include <algorithm>

namespace brokerscope {
namespace {

// The distinct ones of all previews. A run may have many, and the table needs the room.
template <typename Select>
QStringList distinctSentences(const std::vector<WritePreview>& previews, const Select& select, qsizetype maxOfRun) {
    QStringList all;
    for (const WritePreview& preview : previews) {
        std::ranges::transform(select(preview), std::back_inserter(all), effectText);
    }
    all.removeDuplicates();
    if (const qsizetype more = all.size() - maxOfRun; more > 0 && previews.size() > 1) {
        all = all.first(maxOfRun) << ClusterPreview::tr("%1 more in the tooltips of the Request column.").arg(more);
    }
    return all;
}

// "No value would change" is about one request, and stands in its row if there are several.
std::vector<std::string> bannerSentences(const WritePreview& preview) {
    return preview.effects.empty() && !preview.origin.label.empty() && preview.problems.empty() ? preview.warnings
                                                                                                : preview.sentences();
}

// The keys and values of a single Produce to a few partitions, for which a cell is too narrow.
QStringList producedRecordLines(const std::vector<WritePreview>& previews) {
    constexpr std::size_t kMaxPartitionsInBanner = 3;
    QStringList lines;
    if (previews.size() != 1 || previews[0].api != "Produce" || previews[0].effects.size() > kMaxPartitionsInBanner) {
        return lines;
    }
    for (const WriteEffect& effect : previews[0].effects) {
        if (!effect.note.empty()) {
            lines << effectText(previews[0].effects.size() > 1 ? effect.resource + ": " + effect.note : effect.note);
        }
    }
    return lines;
}

}  // namespace

ClusterPreview::ClusterPreview(QWidget* parent)
    : QWidget(parent)
    , m_banner(new MessageBar(this))
    , m_effects(new TextTable({{"resource", tr("Resource")},
                               {"name", tr("Name")},
                               {"now", tr("Now")},
                               {"after", tr("After")},
                               {"note", tr("Note")},
                               {"request", tr("Request")}},
                              0, 0, this))
    , m_table(m_effects->makeView("effects-of-the-request", tr("Effects of the request"), this))
    , m_destination(new QLabel(this))
    , m_incremental(new QLabel(this)) {
    m_banner->hideCloseButton();
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_table->setTextElideMode(Qt::ElideMiddle);
    m_table->horizontalHeader()->moveSection(EffectRequest, 0);
    m_destination->setTextFormat(Qt::PlainText);
    m_destination->setWordWrap(true);
    m_destination->setForegroundRole(QPalette::PlaceholderText);
    m_incremental->setTextFormat(Qt::RichText);
    m_incremental->setWordWrap(true);
    m_incremental->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_incremental->setText(
        QStringLiteral("<a href='#'>%1</a>").arg(tr("Keep the other settings, with IncrementalAlterConfigs")));
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &ClusterPreview::review);
    connect(m_incremental, &QLabel::linkActivated, this, &ClusterPreview::incrementalRequested);
    setUpLayout();
}

void ClusterPreview::setUpLayout() {
    auto* footer = new QVBoxLayout;
    footer->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing);
    footer->setSpacing(Metrics::Spacing);
    footer->addWidget(m_incremental);
    footer->addWidget(m_destination);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_banner);
    layout->addWidget(m_table, 1);
    layout->addLayout(footer);
}

void ClusterPreview::ask(WriteQuestion question) {
    m_question = std::move(question);
    m_review.cancel();
    m_delay.stop();
    m_previews.clear();
    m_isRead = false;
    if (refusal().isEmpty()) {
        m_delay.start(m_question.delayMs);
    }
    showPreviews();
}

void ClusterPreview::withdraw() {
    m_delay.stop();
    m_review.cancel();
    m_banner->clear();
}

void ClusterPreview::review() {
    m_review.start(
        this,
        [source = m_question.source, requests = std::move(m_question.requests)](const CancelToken& cancel) {
            return reviewWrites(source, requests, ReviewDepth::Effects, cancel);
        },
        [this](const Result<std::vector<WritePreview>>& previews) {
            if (previews) {
                m_previews = *previews;
                m_isRead = true;
            } else {
                m_question.refusal = effectText(errorLine(previews.error()));
            }
            showPreviews();
            Q_EMIT reviewed();
        });
}

bool ClusterPreview::hasCountedAction() const {
    return m_question.countsEffects && m_previews.size() == 1 && !m_previews[0].action.empty();
}

QString ClusterPreview::action() const {
    return hasCountedAction() ? QString::fromStdString(m_previews[0].action) : m_question.button;
}

bool ClusterPreview::hasImplicitEffects() const {
    return std::ranges::any_of(m_previews, [](const WritePreview& preview) {
        return std::ranges::any_of(preview.effects, &WriteEffect::isImplicit);
    });
}

bool ClusterPreview::isDestructive() const {
    return hasImplicitEffects() || std::ranges::any_of(m_previews, [](const WritePreview& preview) {
               return preview.isIrreversible || !preview.destination.warning.empty();
           });
}

void ClusterPreview::showBanner() {
    constexpr qsizetype kMaxBannerSentences = 4;
    if (!refusal().isEmpty()) {
        m_banner->showMessage(StatusKind::Error, tr("Nothing can be sent."), refusal());
        return;
    }
    QString headline = tr("Send these writes?");
    if (m_question.headline) {
        headline = m_question.headline(m_previews);
    } else if (m_isRead) {
        headline = tr("Send %1?").arg(effectText(writeCountsText(m_previews)));
    }
    m_table->setColumnHidden(EffectResource, false);
    if (hasCountedAction()) {
        const QString resource = effectText(m_previews[0].onlyResource());
        headline = resource.isEmpty() ? tr("%1?").arg(action()) : tr("%1 of %2?").arg(action(), resource);
        m_table->setColumnHidden(EffectResource, !resource.isEmpty());
    }
    QStringList lines;
    std::ranges::transform(destinationWarnings(m_previews), std::back_inserter(lines), effectText);
    const StatusKind kind = lines.isEmpty() ? StatusKind::Warning : StatusKind::Error;
    lines << headline << m_question.warning << producedRecordLines(m_previews)
          << (m_isRead ? distinctSentences(m_previews, bannerSentences, kMaxBannerSentences).join(u' ')
                       : tr("Reading the current values…"));
    lines.removeAll(QString());
    m_banner->showMessage(kind, lines.value(0), lines.mid(1).join(u'\n').trimmed());
}

void ClusterPreview::showPreviews() {
    showBanner();
    const std::size_t omitted = fillEffectRows(*m_effects, m_previews, palette());
    const bool hasValues = std::ranges::any_of(m_previews, [](const WritePreview& preview) {
        return std::ranges::any_of(preview.effects, [](const WriteEffect& one) { return !one.name.empty(); });
    });
    for (const int column : {EffectName, EffectFrom, EffectTo}) {
        m_table->setColumnHidden(column, !hasValues);
    }
    const bool hasNotes = m_effects->findItems({}, Qt::MatchExactly, EffectNote).size() < m_effects->rowCount();
    m_table->setColumnHidden(EffectNote, !hasNotes || !producedRecordLines(m_previews).isEmpty());
    m_table->setColumnHidden(EffectRequest, m_previews.empty() || m_previews[0].origin.label.empty());
    m_table->horizontalHeader()->setVisible(m_effects->rowCount() > 0);
    m_incremental->setVisible(hasImplicitEffects() && m_question.countsEffects && m_previews[0].api == "AlterConfigs");
    showFooter(omitted);
}

void ClusterPreview::showFooter(std::size_t omittedRows) {
    constexpr qsizetype kMaxFooterSentences = 4;
    QStringList footer = distinctSentences(m_previews, std::mem_fn(&WritePreview::caveats), kMaxFooterSentences);
    if (omittedRows > 0) {
        footer.prepend(tr("%1 more changes are not listed; bscope --dry-run prints all.").arg(omittedRows));
    }
    // Of a run, the tooltips name each broker.
    const auto isInCluster = [](const WritePreview& preview) { return preview.destination.warning.empty(); };
    QString destination;
    if (m_previews.size() == 1) {
        destination = effectText(m_previews[0].destination.description);
    } else if (m_isRead ? std::ranges::any_of(m_previews, isInCluster) : m_question.mayConfirmUnread) {
        destination = tr("Cluster: %1.").arg(effectText(m_question.source.clusterName()));
    }
    m_destination->setText((footer << destination).join(u'\n').trimmed());
}

}  // namespace brokerscope
