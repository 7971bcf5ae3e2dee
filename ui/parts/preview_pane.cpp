#include "ui/parts/preview_pane.h"

#include "core/base/strings/diagnostic_line.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/effect_rows.h"
#include "ui/style/destructive_button.h"
#include "ui/style/metrics.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/text_table.h"
#include "ui/widgets/title_bar.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>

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
        all = all.first(maxOfRun) << PreviewPane::tr("%1 more in the tooltips of the Request column.").arg(more);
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

PreviewPane::PreviewPane(QWidget* parent)
    : QFrame(parent)
    , m_title(new TitleBar(tr("Before you send"), TitleBar::Height::Panel, this))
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
    , m_incremental(new QLabel(this))
    , m_send(new QPushButton(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_waiver(new QCheckBox(tr("Don't ask again"), this)) {
    setFrameShape(QFrame::StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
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
    m_delay.callOnTimeout(this, &PreviewPane::review);
    connect(m_incremental, &QLabel::linkActivated, this, &PreviewPane::incrementalRequested);
    setUpButtons();
    setUpLayout();
    hide();
}

void PreviewPane::setUpButtons() {
    m_send->setDefault(true);
    m_waiver->hide();
    connect(m_cancel, &QPushButton::clicked, this, &PreviewPane::withdraw);
    connect(m_send, &QPushButton::clicked, this, [this] {
        if (m_isAsking) {
            withdraw();
            Q_EMIT confirmed();
        }
    });
    setTabOrder(m_send, m_cancel);
}

void PreviewPane::setUpLayout() {
    auto* footer = new QVBoxLayout;
    footer->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing);
    footer->setSpacing(Metrics::Spacing);
    footer->addWidget(m_incremental);
    footer->addWidget(m_destination);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    buttons->setSpacing(Metrics::Spacing);
    buttons->addWidget(m_send);
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_waiver);
    buttons->addStretch();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(m_title);
    layout->addWidget(m_banner);
    layout->addWidget(m_table, 1);
    layout->addLayout(footer);
    layout->addLayout(buttons);  // last, so that they stay in place when the preview arrives
}

void PreviewPane::ask(WriteQuestion question) {
    m_question = std::move(question);
    m_review.cancel();
    m_delay.stop();
    m_previews.clear();
    m_isRead = false;
    if (m_question.refusal.isEmpty()) {
        m_delay.start(m_question.delayMs);
    }
    showPreviews();
    if (!std::exchange(m_isAsking, true)) {
        Q_EMIT askingChanged(true);
        show();
        (m_send->isEnabled() ? m_send : m_cancel)->setFocus(Qt::OtherFocusReason);
    }
}

void PreviewPane::withdraw() {
    if (!std::exchange(m_isAsking, false)) {
        return;
    }
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    hide();
    m_delay.stop();
    m_review.cancel();
    m_banner->clear();
    Q_EMIT askingChanged(false);
    if (hadFocus) {
        Q_EMIT focusReleased();
    }
}

void PreviewPane::review() {
    m_review.start(
        this,
        [source = m_question.source, requests = std::move(m_question.requests)](const CancelToken& cancel) {
            return reviewWrites(source, requests, ReviewDepth::Effects, cancel);
        },
        [this](const Result<std::vector<WritePreview>>& previews) { takeReview(previews); });
}

void PreviewPane::takeReview(const Result<std::vector<WritePreview>>& previews) {
    const bool wasWaiting = !m_send->isEnabled();
    if (previews) {
        m_previews = *previews;
        m_isRead = true;
    } else {
        m_question.refusal = effectText(errorLine(previews.error()));
        m_waiver->hide();
    }
    showPreviews();
    // A key that is pressed too early must not write to another cluster.
    const bool staysInCluster = destinationWarnings(m_previews).empty();
    if (wasWaiting && m_send->isEnabled() && window()->focusWidget() == m_cancel && staysInCluster) {
        m_send->setFocus(Qt::OtherFocusReason);
    }
}

bool PreviewPane::hasCountedAction() const {
    return m_question.countsEffects && m_previews.size() == 1 && !m_previews[0].action.empty();
}

QString PreviewPane::action() const {
    return hasCountedAction() ? QString::fromStdString(m_previews[0].action) : m_question.button;
}

bool PreviewPane::hasImplicitEffects() const {
    return std::ranges::any_of(m_previews, [](const WritePreview& preview) {
        return std::ranges::any_of(preview.effects, &WriteEffect::isImplicit);
    });
}

void PreviewPane::showBanner() {
    constexpr qsizetype kMaxBannerSentences = 4;
    if (!m_question.refusal.isEmpty()) {
        m_banner->showMessage(StatusKind::Error, tr("Nothing can be sent."), m_question.refusal);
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

void PreviewPane::showPreviews() {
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
    updateButton();
}

void PreviewPane::showFooter(std::size_t omittedRows) {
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

void PreviewPane::updateButton() {
    const bool isRefused = !m_question.refusal.isEmpty();
    const bool isDestructive = hasImplicitEffects() || std::ranges::any_of(m_previews, [](const WritePreview& preview) {
                                   return preview.isIrreversible || !preview.destination.warning.empty();
                               });
    m_send->setText(action());
    m_send->setEnabled(!isRefused && (m_isRead || m_question.mayConfirmUnread));
    m_send->setProperty(kDestructiveProperty, !isRefused && isDestructive);
    m_send->update();
}

void PreviewPane::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        withdraw();
    } else {
        QFrame::keyPressEvent(event);
    }
}

}  // namespace brokerscope
