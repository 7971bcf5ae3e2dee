#include "ui/inspector/search/find_bar.h"

#include "core/records/record_formats.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kProgressMs = 100;  // a quick search is over before it says anything
constexpr int kLeastLetters = 8;
constexpr int kLettersForOneLine = 68;  // a narrower bar needs its first line for the text
constexpr int kPerMilleToPercent = 10;

}  // namespace

FindBar::FindBar(QWidget* parent)
    : QWidget(parent)
    , m_mode(new QComboBox)
    , m_text(new QLineEdit)
    , m_answer(new ElidedLabel({}, ElidedLabel::Rank::Muted))
    , m_longAnswer(new ElidedLabel({}, ElidedLabel::Rank::Muted)) {
    m_mode->addItems({tr("Text"), tr("Hex"), tr("Field"), tr("Value"), tr("Offset")});
    m_mode->setAccessibleName(tr("Search mode"));
    m_text->setAccessibleName(tr("Find"));
    m_text->setClearButtonEnabled(true);
    followFont(*m_text, [this] { m_text->setMinimumWidth(kLeastLetters * m_text->fontMetrics().averageCharWidth()); });
    setUpButtons();
    connect(m_mode, &QComboBox::currentIndexChanged, this, [this] { updatePlaceholder(); });
    connect(m_text, &QLineEdit::textChanged, this, &FindBar::forget);
    connect(&m_progressTimer, &QTimer::timeout, this, &FindBar::showProgress);
    m_progressTimer.setInterval(kProgressMs);
    updatePlaceholder();
    hide();
}

void FindBar::setUpButtons() {
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Metrics::Margin, 2, Metrics::Margin, 2);
    rows->setSpacing(2);
    auto* layout = new QHBoxLayout;
    rows->addLayout(layout);
    rows->addWidget(m_longAnswer);
    m_answer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(m_mode);
    layout->addWidget(m_text, 1);
    const auto addButton = [&](const QString& iconName, const QString& name, auto clicked) {
        auto* button = new QToolButton;
        button->setIcon(icon(iconName));
        button->setToolTip(name);
        button->setAccessibleName(name);
        button->setAutoRaise(true);
        connect(button, &QToolButton::clicked, this, clicked);
        layout->addWidget(button);
    };
    addButton(QStringLiteral("chevron-up"), tr("Previous (Shift+Return)"), [this] { search(true); });
    addButton(QStringLiteral("chevron-down"), tr("Next (Return)"), [this] { search(false); });
    layout->addWidget(m_answer, 1);
    m_stop = new QToolButton;
    m_stop->setText(tr("Stop"));
    m_stop->setToolTip(tr("Stop searching"));
    m_stop->setAutoRaise(true);
    m_stop->hide();
    connect(m_stop, &QToolButton::clicked, this, &FindBar::stop);
    layout->addWidget(m_stop);
    addButton(QStringLiteral("close"), tr("Close (Escape)"), [this] { close(); });
}

void FindBar::open(SearchMode mode) {
    m_mode->setCurrentIndex(static_cast<int>(mode));
    forget();
    show();
    m_text->setFocus();
    m_text->selectAll();
}

void FindBar::setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer) {
    m_buffer = buffer;
    if (document != m_document) {
        m_document = std::move(document);
        m_position.clear();
        forget();
    }
}

void FindBar::setTexts(FieldTexts texts) {
    m_texts = std::move(texts);
}

void FindBar::setPosition(const LinkedSelection& selection) {
    const NodeRef node = m_document != nullptr ? m_document->nodeOf(selection) : NodeRef();
    if (!node.isValid()) {
        m_position.clear();
        return;
    }
    // A hit selects the field around it, and the next search must begin at the hit.
    const BufferId buffer = m_document->partOf(node)->buffer;
    const SearchPlace begin = searchPlaceOf(*m_document, buffer, node.span().offset);
    const SearchPlace end = searchPlaceOf(*m_document, buffer, node.span().end());
    if (m_position < begin || m_position >= end) {
        m_position = begin;
    }
}

void FindBar::updatePlaceholder() {
    const QString texts[] = {tr("Text in the bytes"), tr("Hex bytes such as 00 0b 6? (? matches any digit)"),
                             tr("Part of a field name"), tr("Number or part of a displayed value"),
                             tr("Offset such as 43 or 0x2b")};
    m_text->setPlaceholderText(texts[m_mode->currentIndex()]);
    forget();
}

// What was asked is no longer asked.
void FindBar::forget() {
    m_work.cancel();
    say({});
}

void FindBar::say(const QString& text) {
    // What does not fit beside the text gets a line of its own.
    const bool isLong =
        !text.isEmpty() && (m_answer->isHidden() || fontMetrics().horizontalAdvance(text) > m_answer->width());
    m_answer->setText(isLong ? QString() : text);
    m_longAnswer->setText(isLong ? text : QString());
    m_longAnswer->setVisible(isLong);
    const bool isBusy = isSearching();
    m_stop->setVisible(isBusy && !text.isEmpty());
    if (!isBusy) {
        m_progressTimer.stop();
    }
}

QString FindBar::answer() const {
    return m_answer->text() + m_longAnswer->text();
}

void FindBar::showProgress() {
    if (isSearching()) {
        say(tr("searching… %1 %").arg(*m_progress / kPerMilleToPercent));
    }
}

void FindBar::stop() {
    if (isSearching()) {
        m_work.cancel();
        say(tr("stopped at %1 %, no matches so far").arg(*m_progress / kPerMilleToPercent));
    }
}

void FindBar::search(bool backwards) {
    forget();
    if (m_document == nullptr || m_text->text().isEmpty()) {
        return;
    }
    const auto mode = static_cast<SearchMode>(m_mode->currentIndex());
    if (mode == SearchMode::Offset) {
        take(searchOffset(*m_document, m_buffer, m_text->text()));
        return;
    }
    m_progress = std::make_shared<SearchProgress>(0);
    const SearchQuery query{mode, m_text->text(), m_position, backwards, m_texts};
    m_work.start(
        this,
        [searchable = searchableCopy(*m_document), query, progress = m_progress](const CancelToken& cancel) {
            return searchMessage(*searchable, query, cancel, progress.get());
        },
        [this](const Result<SearchResult>& result) { take(result); });
    m_progressTimer.start();
}

void FindBar::take(const Result<SearchResult>& result) {
    if (!result) {
        say(QString::fromStdString(result.error().text()));
        return;
    }
    // Topics and Files show one batch at a time.
    const auto& layouts = m_document->message()->layouts;
    const bool isBatch = !layouts.empty() && layouts.back() == RecordFormats::embedded().recordSet();
    QString text = isBatch ? tr("no matches in this batch") : tr("no matches");
    if (const auto& hit = result->hit) {
        m_position = hit->place;
        Q_EMIT found(*hit);
        text = hit->record.isEmpty() ? tr("at byte %1").arg(hit->place.back()) : hit->record;
    }
    if (result->skippedParts > 0) {
        text = tr("%1; %2 not searched (cut off or not decodable)")
                   .arg(text, countText(result->skippedParts, tr("part"), tr("parts")));
    }
    say(text);
}

void FindBar::close() {
    forget();
    hide();
    Q_EMIT closed();
}

void FindBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_answer->setVisible(width() >= kLettersForOneLine * fontMetrics().averageCharWidth());
    say(answer());
}

void FindBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        close();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        search((event->modifiers() & Qt::ShiftModifier) != 0);
    } else {
        QWidget::keyPressEvent(event);
    }
}

}  // namespace brokerscope
