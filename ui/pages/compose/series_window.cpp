#include "ui/pages/compose/series_window.h"

#include "core/workbench/workbench.h"
#include "ui/forms/whole_number_box.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/draft/draft_document.h"
#include "ui/parts/preview_pane.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"

#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace brokerscope {

SeriesWindow::SeriesWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_workbench(workbench)
    , m_context(context)
    , m_series(workbench)
    , m_bar(new QHBoxLayout)
    , m_title(new ElidedLabel({}, ElidedLabel::Rank::Heading, this))
    , m_progress(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_start(new QPushButton(this))
    , m_messages(new MessageBar(this))
    , m_question(new PreviewPane(this)) {
    m_start->setDefault(true);
    m_bar->addWidget(m_title);
    m_bar->addWidget(m_progress, 1);
    m_bar->addWidget(m_start);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    rows->setSpacing(Metrics::Spacing);
    rows->addLayout(m_bar);
    rows->addWidget(m_messages);
    rows->addWidget(m_question, 1);
    connect(m_question, &PreviewPane::focusReleased, m_start, qOverload<>(&QWidget::setFocus));
    connect(m_question, &PreviewPane::confirmed, this, [this] { start(true); });
    connect(new QShortcut(QKeySequence::Cancel, this), &QShortcut::activated, this, &QWidget::close);
    connect(m_start, &QPushButton::clicked, this, &SeriesWindow::startOrStop);
    connect(&m_series, &RequestSeries::answered, this, &SeriesWindow::take);
    connect(&m_series, &RequestSeries::ended, this, &SeriesWindow::showState);
    connect(&m_series, &RequestSeries::notSent, this, &SeriesWindow::tellRefusal);
    showState();
}

void SeriesWindow::addControl(const QString& caption, QWidget* control) {
    auto* label = new QLabel(caption, this);
    label->setForegroundRole(QPalette::PlaceholderText);
    control->setAccessibleName(caption);
    connect(m_question, &PreviewPane::askingChanged, control, &QWidget::setDisabled);
    m_bar->insertWidget(m_bar->indexOf(m_start), label);
    m_bar->insertWidget(m_bar->indexOf(m_start), control);
}

void SeriesWindow::setContent(QWidget* content) {
    static_cast<QVBoxLayout*>(layout())->addWidget(content, 1);
    connect(m_question, &PreviewPane::askingChanged, content, &QWidget::setHidden);
}

void SeriesWindow::setProgress(const QString& text) {
    m_progress->setText(text);
    showState();
}

void SeriesWindow::open(SeriesRequest request) {
    m_series.stop();
    m_question->withdraw();
    m_wanted = std::move(request);
    m_title->setText(m_wanted.name);
    m_messages->clear();
    clearResults();
    show();
    raise();
    activateWindow();
}

void SeriesWindow::closeEvent(QCloseEvent* event) {
    m_series.stop();
    m_question->withdraw();
    QWidget::closeEvent(event);
}

SendRequest SeriesWindow::requestAt(int version) const {
    const ComposedRequest& composed = m_wanted.request;
    SendRequest made;
    made.apiKey = composed.apiKey;
    made.target = m_wanted.target;
    made.timeout = m_wanted.timeout;
    made.delivery = composed.delivery;
    made.rawFrame = composed.raw;
    made.straySecrets = m_wanted.straySecrets;
    if (!composed.raw) {
        DraftDocument document(m_context.registry(), composed.header->clone(), composed.body->clone(),
                               composed.version);
        if (auto carried = document.carriedBody(version, topicIdMapping(m_wanted.names))) {
            document.expandedBody() = std::move(*carried);
        }
        document.setVersion(version);
        made.version = static_cast<std::int16_t>(version);
        made.body = document.writtenBody().clone();
        made.header = document.header().clone();
    }
    return made;
}

void SeriesWindow::startOrStop() {
    if (!isRunning()) {
        start(false);
        return;
    }
    m_series.stop();
    if (Workbench::isMutating(m_wanted.request.apiKey)) {
        m_messages->showMessage(StatusKind::Warning, tr("Stopped. The requests in flight may have been applied."),
                                tr("All that were sent are in Traffic."));
    }
}

// Each request is judged by its own bytes, and by the lock as it is then.
void SeriesWindow::tellRefusal(const Error& error) {
    if (error.id != MessageId::ChangeNotAllowed) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(error.text()),
                                tr("No further requests were sent."));
        return;
    }
    ask();
}

PreviewSource SeriesWindow::previewSource() const {
    return {&m_workbench, m_workbench.settings(), m_wanted.cluster};
}

void SeriesWindow::ask() {
    std::vector<PlannedRequest> planned;
    for (std::size_t number = 0; number < (hasEqualRequests() ? 1 : count()); ++number) {
        PlannedRequest& one = planned.emplace_back(PlannedRequest{request(number)});
        if (!hasEqualRequests()) {
            one.origin.label = 'v' + std::to_string(one.request.version.value_or(-1));
        }
    }
    const QString headline =
        (hasEqualRequests() ? tr("Send %1 %2 times?") : tr("Send %1 at %2 versions?")).arg(m_wanted.name).arg(count());
    m_question->ask({.source = previewSource(),
                     .requests = plannedList(std::move(planned)),
                     .button = tr("Send %1 times").arg(count()),
                     .headline = [headline](const std::vector<WritePreview>& /*previews*/) { return headline; }});
}

void SeriesWindow::start(bool mayChange) {
    m_question->withdraw();
    if (const WholeNumberBox* box = firstInvalidBox(*this)) {
        m_messages->showMessage(StatusKind::Error, tr("Nothing was sent. %1").arg(box->problem()));
        return;
    }
    if (!m_wanted.isCurrent()) {
        m_messages->showMessage(StatusKind::Warning, tr("Nothing was sent: the request has changed in Compose."));
        connect(m_messages->addAction(tr("Use the changed request")), &QPushButton::clicked, this, m_wanted.reload);
        return;
    }
    m_messages->clear();
    clearResults();
    if (count() == 0) {
        return;
    }
    const auto make = [this, mayChange](std::size_t number) {
        SendRequest made = request(number);
        made.mayChange = mayChange;
        return made;
    };
    m_series.start(make, count(), inFlight());
    showState();
}

void SeriesWindow::showState() {
    tellJob(*this, isRunning() ? tr("sending %1 of %2").arg(m_series.sentCount()).arg(count()) : QString(),
            [this] { m_series.stop(); });
    m_start->setText(isRunning() ? tr("Stop") : tr("Send"));
    m_start->setIcon(icon(isRunning() ? QStringLiteral("stop") : QStringLiteral("send"), IconRole::OnAccent));
}

}  // namespace brokerscope
