#include "ui/workspace/status_line.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

namespace brokerscope {

StatusLine::StatusLine(QWidget* parent)
    : QWidget(parent)
    , m_left(new QLabel(this))
    , m_right(new QLabel(this))
    , m_warnings(new QToolButton(this))
    , m_background(new QToolButton(this)) {
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, 1, Metrics::Margin, 0);
    layout->setSpacing(Metrics::Margin);
    for (QLabel* label : {m_left, m_right}) {
        label->setTextFormat(Qt::PlainText);
        label->setForegroundRole(QPalette::PlaceholderText);
    }
    // Their names are their texts, which are what is to be read.
    m_left->setAccessibleDescription(tr("Status"));
    m_left->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(m_left, 1);
    layout->addWidget(m_background);
    layout->addWidget(m_right);
    layout->addWidget(m_warnings);
    m_warnings->setObjectName(QStringLiteral("warnings"));
    m_warnings->setAutoRaise(true);
    m_warnings->setIcon(icon(QStringLiteral("warning"), IconRole::Warning));
    m_warnings->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_warnings->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    m_warnings->setToolTip(tr("Show the exchanges with an error, a diagnostic or no response"));
    m_warnings->hide();
    connect(m_warnings, &QToolButton::clicked, this, &StatusLine::warningsClicked);
    m_background->setObjectName(QStringLiteral("background"));
    m_background->setAutoRaise(true);
    m_background->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    m_background->setToolTip(tr("The traffic for watching the cluster's groups and their lag"));
    m_background->hide();
    connect(m_background, &QToolButton::clicked, this, &StatusLine::pauseClicked);
    followFont(*this, [this] {
        setFixedHeight(statusLineHeight());
        m_warnings->setFont(smallFont());
        m_background->setFont(smallFont());
        for (QLabel* label : {m_left, m_right}) {
            label->setFont(smallFont());
        }
    });
    setActivity(tr("Ready"));
    m_right->setAccessibleDescription(tr("Open files"));
    setOpened({});
}

void StatusLine::setPath(const QString& path) {
    m_path = path;
    showLeft();
}

void StatusLine::setActivity(const QString& sentence) {
    m_activity = sentence;
    showLeft();
}

void StatusLine::setProblem(const QString& sentence) {
    m_problem = sentence;
    showLeft();
}

void StatusLine::showLeft() {
    const QString& sentence = m_problem.isEmpty() ? m_activity : m_problem;
    m_left->setText(m_path.isEmpty() ? sentence : m_path);
}

void StatusLine::setBackground(qint64 bytesPerSecond, bool isPaused) {
    const QString rate = bytesCountText(static_cast<std::uint64_t>(std::max<qint64>(bytesPerSecond, 0)));
    m_background->setText(isPaused ? tr("Background paused · Resume") : tr("Background %1/s · Pause").arg(rate));
    m_background->setVisible(bytesPerSecond >= 0);
}

void StatusLine::setWarnings(std::uint64_t count) {
    m_warnings->setText(countText(count, tr("warning"), tr("warnings")));
    m_warnings->setVisible(count > 0);
}

void StatusLine::setOpened(const QString& sentence) {
    m_right->setText(sentence);
    m_right->setVisible(!sentence.isEmpty());
}

void StatusLine::paintEvent(QPaintEvent*) {
    const Palette& palette = Palette::of(this->palette());
    QPainter painter(this);
    painter.fillRect(rect(), palette.surface);
    painter.fillRect(0, 0, width(), 1, palette.border);
}

void StatusLine::showJob(QObject& owner, const QString& text, std::function<void()> cancel) {
    if (text.isEmpty()) {
        if (const auto job = m_jobs.find(&owner); job != m_jobs.end()) {
            job->second->hide();
        }
        return;
    }
    QToolButton*& button = m_jobs[&owner];
    if (button == nullptr) {
        button = new QToolButton(this);
        button->setAutoRaise(true);
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
        static_cast<QHBoxLayout*>(layout())->insertWidget(1, button);
        connect(button, &QToolButton::clicked, &owner, std::move(cancel));
        connect(&owner, &QObject::destroyed, this,
                [this](QObject* gone) { m_jobs.extract(gone).mapped()->deleteLater(); });
    }
    button->setFont(smallFont());
    button->setText(tr("%1 · Cancel").arg(text));
    button->show();
}

}  // namespace brokerscope
