#include "ui/inspector/search/find_bar.h"

#include "core/records/record_formats.h"
#include "ui/inspector/search/byte_search.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/elided_label.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
#include <QToolButton>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kProgressMs = 150;  // a quick search is over before it reports anything
constexpr int kPerMilleToPercent = 10;
constexpr int kShareOfTitle = 255;  // the greatest stretch, which leaves nothing to the title's empty texts
constexpr int kFindBarGap = 2;      // pixels
constexpr int kRoomForCursor = 24;  // pixels between the typed text and the count

}  // namespace

FindBar::FindBar(QWidget* parent)
    : QWidget(parent)
    , m_mode(new QComboBox)
    , m_text(new QLineEdit)
    , m_answer(new QLabel(m_text))
    , m_note(new ElidedLabel({}, ElidedLabel::Rank::Plain, this)) {
    m_mode->addItems({tr("Text"), tr("Hex"), tr("Field"), tr("Value"), tr("Offset")});
    m_mode->setAccessibleName(tr("Search mode"));
    m_text->setAccessibleName(tr("Find"));
    m_text->installEventFilter(this);
    m_answer->setForegroundRole(QPalette::PlaceholderText);
    m_answer->setAttribute(Qt::WA_TransparentForMouseEvents);
    followFont(*this, [this] { m_answer->setFont(smallFont()); });
    setUpLayout();
    connect(m_mode, &QComboBox::currentIndexChanged, this, &FindBar::followText);
    connect(m_text, &QLineEdit::textChanged, this, &FindBar::followText);
    connect(&m_progressTimer, &QTimer::timeout, this, &FindBar::showProgress);
    m_progressTimer.setInterval(kProgressMs);
    forget();
    hide();
}

void FindBar::setUpLayout() {
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Ignored);  // it must not widen the pane
    policy.setHorizontalStretch(kShareOfTitle);
    setSizePolicy(policy);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, 0, 0);
    layout->setSpacing(kFindBarGap);
    m_mode->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Ignored);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layout->addWidget(m_mode);
    layout->addWidget(m_text, 1);
    const auto addButton = [&](const QString& iconName, const QString& name, auto clicked) {
        auto* button = new QToolButton;
        button->setIcon(icon(iconName));
        button->setToolTip(name);
        button->setAccessibleName(name);
        button->setAutoRaise(true);
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
        button->setFixedWidth(Metrics::IconSize + kFindBarGap);
        connect(button, &QToolButton::clicked, this, clicked);
        layout->addWidget(button);
    };
    addButton(QStringLiteral("chevron-up"), tr("Previous (Shift+Return)"), [this] { search(true); });
    addButton(QStringLiteral("chevron-down"), tr("Next (Return)"), [this] { search(false); });
    addButton(QStringLiteral("close"), tr("Close (Escape)"), [this] { close(); });
}

void FindBar::open(SearchMode mode) {
    {
        const QSignalBlocker blocker(m_mode);  // the text of an earlier search must not move the selection
        m_mode->setCurrentIndex(static_cast<int>(mode));
    }
    m_isOpen = true;
    Q_EMIT opened();
    show();
    m_text->setFocus();
    m_text->selectAll();
    countAgain();
}

void FindBar::close() {
    m_isOpen = false;
    forget();
    hide();
    Q_EMIT closed();
}

void FindBar::setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer) {
    m_buffer = buffer;
    if (document == m_document) {
        return;
    }
    if (m_document != nullptr) {
        disconnect(m_document.get(), nullptr, this, nullptr);
    }
    m_document = std::move(document);
    if (m_document != nullptr) {
        connect(m_document.get(), &OpenDocument::secretsShown, this, &FindBar::countAgain);
    }
    m_position.clear();
    countAgain();
}

void FindBar::setTexts(FieldTexts texts) {
    m_texts = std::move(texts);
}

void FindBar::setPosition(const LinkedSelection& selection) {
    const NodeRef node = m_document != nullptr ? m_document->nodeOf(selection) : NodeRef();
    if (node.isValid()) {
        // A hit selects the field around it, and the next search must begin at the hit.
        const BufferId buffer = m_document->partOf(node)->buffer;
        const SearchPlace begin = searchPlaceOf(*m_document, buffer, node.span().offset);
        const SearchPlace end = searchPlaceOf(*m_document, buffer, node.span().end());
        if (m_position < begin || m_position >= end) {
            m_position = begin;
        }
    } else {
        m_position.clear();
    }
    if (m_isOpen) {
        showResult();
    }
}

SearchMode FindBar::mode() const {
    return static_cast<SearchMode>(m_mode->currentIndex());
}

SearchQuery FindBar::query() const {
    SearchQuery query{.mode = mode(), .text = m_text->text(), .from = m_position, .texts = m_texts};
    if (query.mode == SearchMode::Hex) {
        // Every second key leaves half a byte.
        const auto pattern = hexPattern(query.text.toStdString());
        if (!pattern && pattern.error().id == MessageId::HexOddDigits) {
            query.text = query.text.trimmed() + u'?';
        }
    }
    return query;
}

void FindBar::forget() {
    m_search.cancel();
    m_counting.cancel();
    m_hit.reset();
    m_matches.reset();
    m_error.clear();
    const QStringList examples{tr("Text in the bytes"), tr("Hex such as 00 0b 6?"), tr("Part of a field name"),
                               tr("Number or part of a value"), tr("Offset such as 43 or 0x2b")};
    m_text->setPlaceholderText(examples.at(m_mode->currentIndex()));
    showResult();
}

// An offset waits for Return, because its first digits are another place.
void FindBar::followText() {
    forget();
    if (mode() != SearchMode::Offset) {
        search(false);
    }
}

void FindBar::countAgain() {
    forget();
    count();
}

void FindBar::search(bool backwards) {
    if (m_document == nullptr || m_text->text().isEmpty()) {
        return;
    }
    if (mode() == SearchMode::Offset) {
        take(searchOffset(*m_document, m_buffer, m_text->text()));
        return;
    }
    SearchQuery wanted = query();
    wanted.backwards = backwards;
    wanted.includesFrom = !backwards && !isAtHit();
    m_progress = std::make_shared<SearchProgress>(0);
    m_search.start(
        this,
        [searchable = searchableCopy(*m_document), wanted, progress = m_progress](const CancelToken& cancel) {
            return searchMessage(*searchable, wanted, cancel, progress.get());
        },
        [this](const Result<SearchResult>& result) { take(result); });
    m_progressTimer.start();
}

void FindBar::take(const Result<SearchResult>& result) {
    m_error = result ? QString() : QString::fromStdString(result.error().text());
    m_hit = result ? result->hit : std::nullopt;
    if (const std::optional<SearchHit> hit = m_hit) {
        m_position = hit->place;
        if (!m_matches && !m_counting.isRunning()) {
            count();
        }
        Q_EMIT found(*hit);
    } else if (result) {
        m_matches = SearchMatches{.places = {}, .skippedParts = result->skippedParts};
    }
    showResult();
}

void FindBar::count() {
    if (!m_isOpen || m_document == nullptr || m_text->text().isEmpty() || mode() == SearchMode::Offset) {
        return;
    }
    m_progress = std::make_shared<SearchProgress>(0);
    m_counting.start(
        this,
        [searchable = searchableCopy(*m_document), wanted = query(), progress = m_progress](const CancelToken& cancel) {
            return countMatches(*searchable, wanted, cancel, progress.get());
        },
        [this](const Result<SearchMatches>& matches) {
            if (matches) {
                m_matches = *matches;
            } else {
                m_error = QString::fromStdString(matches.error().text());
            }
            showResult();
        });
    m_progressTimer.start();
}

// Empty while the count is not known.
QString FindBar::matchesText() const {
    if (!m_matches) {
        return {};
    }
    const std::vector<SearchPlace>& places = m_matches->places;
    if (places.empty()) {
        return tr("no matches");
    }
    const QString total = grouped(std::ssize(places)) + (m_matches->isCut ? QStringLiteral("+") : QString());
    const auto at = std::ranges::lower_bound(places, m_position);
    if (isAtHit() && at != places.end() && *at == m_position) {
        return tr("%1 of %2").arg(grouped(at - places.begin() + 1), total);
    }
    return places.size() == 1 ? tr("1 match") : tr("%1 matches").arg(total);
}

void FindBar::showResult() {
    const QString matches = matchesText();
    m_answers = QStringList{matches};
    if (m_hit && isAtHit() && (m_matches || mode() == SearchMode::Offset)) {
        const QString place = m_hit->record.isEmpty() ? tr("at byte %1").arg(m_hit->place.back()) : m_hit->record;
        const QString withoutPartition = place.section(QStringLiteral(", "), -1);
        const QString before = matches.isEmpty() ? QString() : matches + QStringLiteral(" · ");
        m_answers = QStringList{before + place, before + withoutPartition, matches};
    } else if (m_matches) {
        // Topics and Files show one batch at a time.
        const auto& layouts = m_document->message()->layouts;
        if (!layouts.empty() && layouts.back() == RecordFormats::embedded().recordSet()) {
            m_answers.prepend(tr("%1 in this batch").arg(matches));
        } else if (mode() == SearchMode::Text && m_matches->places.empty()) {
            m_answers.prepend(tr("no matches; try Field or Value"));
        }
    }
    fitAnswer();
    QString note = m_error;
    if (m_matches && m_matches->skippedParts > 0) {
        note = tr("%1 not searched (cut off or not decodable)")
                   .arg(countText(m_matches->skippedParts, tr("part"), tr("parts")));
    }
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
    m_text->setAccessibleDescription(QStringList{answer(), note}.join(u' ').trimmed());
}

void FindBar::showProgress() {
    if (!isSearching()) {
        m_progressTimer.stop();
        return;
    }
    const QString percent = tr("%1 %").arg(*m_progress / kPerMilleToPercent);
    const QString activity = m_search.isRunning() ? tr("searching… %1") : tr("counting… %1");
    m_answers = QStringList{activity.arg(percent), percent};
    fitAnswer();
}

// The longest answer that leaves the typed text in view.
void FindBar::fitAnswer() {
    const int room = m_text->width() - m_text->fontMetrics().horizontalAdvance(m_text->text()) - kRoomForCursor;
    const QFontMetrics metrics = m_answer->fontMetrics();
    QString shown;
    for (const QString& candidate : std::as_const(m_answers)) {
        shown = candidate;
        if (metrics.horizontalAdvance(candidate) <= room) {
            break;
        }
    }
    const int width = shown.isEmpty() ? 0 : metrics.horizontalAdvance(shown) + Metrics::Spacing;
    m_answer->setText(shown);
    m_answer->setGeometry(m_text->width() - width, 0, width, m_text->height());
    m_text->setTextMargins(0, 0, width, 0);
    m_text->setToolTip(answer());
}

bool FindBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) {
        fitAnswer();
    }
    return QWidget::eventFilter(watched, event);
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
